"""Armies, one to a row: the player's camps, the allied camps, and the two fixes."""

from dataclasses import dataclass

from engine.model.orders import Ballot
from levels.generals.arguments.mixtures import FIXES, TIES, Armies, MixedArmy, splits
from tui.view.draw.sketch import TENT, Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.plans import props

_WIDTH = 78
_OWN, _ALLIED, _FIXES = 9, 42, (58, 71)
"""The centres of the first camp of each kind, and of the targets."""
_PITCH = 6


@dataclass(frozen=True)
class ArmiesView(Sketched, CaseView[Armies]):
    def _armies(self) -> list[tuple[MixedArmy, tuple[Ballot, ...]]]:
        """The armies after the marked fixes, with their ballots once a possible plan is submitted."""
        judged = self.verdict != "open" and self.case.affordable(self.marks)
        shown = []
        for army in self.case.fixed(self.marks):
            worst, ballots = army.attacked() if judged else (army, ())
            shown.append((worst if splits(ballots) else army, ballots))
        return shown

    def paint(self, sketch: Sketch) -> None:
        armies = self._armies()
        gap = max(2, min(4, sketch.height // len(armies)))
        top = props.stage(sketch, gap * (len(armies) - 1) + 3)
        left = max(0, sketch.width - _WIDTH) // 2
        sketch.write(left + _OWN - 2, top, "your camps", "muted")
        sketch.write(left + _ALLIED - 2, top, "allies", "muted")
        for row, (army, ballots) in enumerate(armies):
            y = top + 1 + gap * row
            sketch.write(left, y, army.name, "plain bold")
            sketch.cutout(left + _ALLIED - 4, y, [sketch.glyphs.wall] * 2, "line")
            xs = [_OWN + _PITCH * at for at in range(len(army.own))]
            xs += [_ALLIED + _PITCH * at for at in range(len(army.allied))]
            for camp, (x, version) in enumerate(zip(xs, army.own + army.allied, strict=True)):
                style = TIES.get(version, "muted")
                sketch.sprite(left + x, y, TENT, ballots[camp].result if ballots else style)
                sketch.centre(left + x, y + 1, version, style)
            for at, (x, fix) in enumerate(zip(_FIXES, FIXES, strict=True)):
                self.target(sketch, left + x, y, len(FIXES) * row + at, fix)
            if ballots:
                style = "lie bold" if splits(ballots) else "loyal"
                sketch.write(left + _FIXES[0] - 5, y + 1, _result(ballots), style)

    def facts(self) -> list[str]:
        facts = []
        for army, ballots in self._armies():
            allies = ", ".join(army.allied).replace("?", "unknown") or "none"
            facts.append(f"{army.name}. Your camps: {', '.join(army.own)}. Allies: {allies}.")
            facts += [f"{army.name}'s {_result(ballots)}."] if ballots else []
        return facts


def _result(ballots: tuple[Ballot, ...]) -> str:
    first = ballots[0]
    end = "split" if splits(ballots) else f"all {first.result}"
    return f"vote {first.attacks} : {len(first.votes) - first.attacks}, {end}"
