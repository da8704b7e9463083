"""A plan for two generals, letter by letter, and what the city does to it."""

from collections import Counter
from dataclasses import dataclass
from typing import Any, Final

from engine.model.orders import ATTACK
from levels.tasks.judges.oracle import plan_of
from tui.view.draw.lines import Place
from tui.view.stages.scenes.hills import valley
from tui.view.stages.scenes.hills.valley import Camp
from tui.view.stages.scenes.knobs import Draft, PlanView
from tui.view.stages.scenes.plans.props import controls
from tui.view.stages.scenes.sketch import Sketch

_RIDE: Final = 0.5
"""The fraction of the animation that takes place before dawn."""
_TONES: Final = {"delivered": "loyal bold", "captured": "lie bold", "": "gold"}
_MAX_LETTERS: Final = 12


@dataclass(frozen=True, kw_only=True)
class PlannedLetters(PlanView):
    """`letters` has each letter's sender and fate. The fate is "" unless it was sent in a test."""

    camps: tuple[Camp, ...]
    letters: tuple[tuple[int, str], ...]

    def min_height(self, width: int) -> int:
        return 8 + len(self.dials)

    def paint(self, sheet: Sketch) -> None:
        gap, count = int(sheet.height >= 20), len(self.letters)
        y = sheet.height - len(self.dials) - 2 - gap
        valley.paint(sheet, y - gap, self.camps, (self.progress - _RIDE) / (1 - _RIDE))
        pitch = min(6, sheet.width // count)
        for at, (sender, fate) in enumerate(self.letters):
            if at >= count * self.progress / _RIDE:
                fate = ""
            end = "×" if fate == "captured" else "→←"[sender]
            x = (sheet.width + pitch * (2 * at + 1 - count)) // 2
            sheet.centre(x, y + sender, f"{end}[{at + 1}]" if sender else f"[{at + 1}]{end}", _TONES[fate])
        controls(sheet, y + 2 + gap, self.dials)

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """Each knob has its own line, so up and down select one, and left and right change it."""
        return (cursor[0] + dy, 0) if dy and 0 <= cursor[0] + dy < len(self.dials) else None


def _needs(letters: int) -> str:
    return f"needs {letters} letter{'s' if letters > 1 else ''}" if letters else "marches anyway"


def _cause(letters: list[tuple[int, str]], camps: tuple[Camp, ...]) -> str:
    """Explain a lone march after the loss of the last letter or of all; "" for any other run."""
    taken = [number for number, (_, fate) in enumerate(letters, 1) if fate == "captured"]
    sender = letters[-1][0]
    if not camps[sender].marches or camps[1 - sender].marches:
        return ""
    name = camps[sender].name
    if taken == [len(letters)]:
        return f"The city took letter {taken[0]}. To {name}, it looked as if all was well, so he marched alone."
    if len(taken) == len(letters):
        return f"The city took every copy, and thanks you for the horses. {name} marched alone."
    return ""


def build(draft: Draft) -> PlannedLetters | None:
    """None unless the city attacks a plan of a few letters."""
    task = draft.task
    if task.terms.judge != "oracle" or set(draft.setting.enemy) != {"captures"}:
        return None
    try:
        machine: Any = plan_of(draft.setting).machine
    except ValueError:
        return None
    if machine.id != "messengers" or not 0 < len(machine.order) <= _MAX_LETTERS:
        return None
    fields, run = draft.fields(), draft.example()
    fates = Counter((e.payload.bundle, str(e.kind)) for e in (run.journal if run else ()) if e.kind in _TONES)
    letters = []
    for at, bundle in enumerate(machine.bundles):
        known = [fate for fate in _TONES for _ in range(fates[at, fate])]
        letters += [(bundle.sender, fate) for fate in known or [""] * bundle.copies]
    camps = tuple(
        Camp(task.stage.names.get(name, name), _needs(needs), run.now.decisions[p] == ATTACK if run else None)
        for p, (name, needs) in enumerate(zip(machine.names, machine.marches, strict=True))
    )
    fields["cause"] = fields["cause"] and (_cause(letters, camps) or fields["cause"])
    return PlannedLetters(camps=camps, letters=tuple(letters), **fields)
