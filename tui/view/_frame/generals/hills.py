"""The frames of the two generals: letters at the city's gate, a plan of letters, and a very long chain."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from engine.model import Model
from levels.key_text import KeyText
from levels.tasks.judges.oracle import plan_of
from tui.view._frame.description import Frame, Hills, Letter, Pane, World, waiting
from tui.view._frame.fixed_orders import FixedOrders
from tui.view._frame.generals import dials, orders
from tui.view._frame.generals.scene import Film, FramedScene
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.hills import letters as gate_letters
from tui.view.scenes.hills import valley
from tui.view.scenes.hills._planned import PlannedLetters
from tui.view.scenes.hills.gate import Gate
from tui.view.scenes.hills.valley import Camp
from tui.view.scenes.knobs import Draft
from tui.view.tasks.arguments._chains import ChainView

_RIDE, _DAWN, _ALL_RIDES = 12, 24, 60
"""The ticks of one letter's whole way, of the march, and the most for all letters together."""
_STATES: Final = {
    gate_letters.ARRIVED: "read",
    gate_letters.CAPTURED: "captured",
    gate_letters.RIDING: "waits",
    gate_letters.UNSENT: "unsent",
    gate_letters.NEVER: "unsent",
    "delivered": "read",
}
_Ride = tuple[int, float, float]
"""The index of a letter, and how far it has travelled before and after."""


def shows_hills(scene: Scene | None) -> bool:
    worlds = scene.content.scene if isinstance(scene, FramedScene) else None
    return isinstance(worlds, tuple) and any(isinstance(each.cast, Hills) for each in worlds)


def of_gate(gate: Gate, model: Model) -> FramedScene:
    waiting_at = {each.name: at for at, each in enumerate(gate.waiting)}
    letters = []
    for each in gate.letters:
        letter = _letter(gate.camps, each.sender, each.name, _STATES.get(each.fate, each.fate))
        letter = letter._replace(words=each.words, ends=letter.ends if each.fraction_travelled else None)
        if (at := waiting_at.get(each.name)) is not None:
            tone = "plain" if gate.rows[at].value == gate.rows[at].options[0] else "lie"
            letter = letter._replace(state=gate.answers[at], tone=tone, at=(at, 0), opens="state")
        letters.append(letter)
    names = [each.name for each in gate.camps]
    frame = _frame(gate.camps, gate.city or "", letters, orders.of_messengers(model.machine, names))
    if gate.forecast and gate.camps[0].marches is None:
        frame = replace(frame, outcome=Pane("Outcome", (Prose((Line(gate.forecast),)),)))

    def film(before: FramedScene) -> Film:
        old = (
            {e.name: e.fraction_travelled for e in before.source.letters}
            if isinstance(before.source, Gate)
            else {}
        )
        rides = ((at, old.get(e.name, 0), e.fraction_travelled) for at, e in enumerate(gate.letters))
        return _film(frame, [each for each in rides if each[1] < each[2]])

    return FramedScene(frame, {at: replace(row, why="") for at, row in gate.choices().items()}, film=film)


def of_plan(view: PlannedLetters, draft: Draft) -> FramedScene:
    letters = [
        _letter(view.camps, sender, str(number), _STATES.get(fate, "unsent" if draft.judged else "waits"))
        for number, (sender, fate) in enumerate(view.letters, 1)
    ]
    cells, rows = dials.of_plan(view.dials)
    plan = orders.of_messengers(plan_of(draft.setting).machine, [each.name for each in view.camps])
    frame = _frame(view.camps, "", letters, plan.with_dials(cells))
    return FramedScene(frame, rows, film=lambda _: _film(frame, _whole_ways(letters)))


def of_chain(view: ChainView) -> FramedScene:
    case, taken = view.case, min(view.marks, default=None)
    marches = (None, None) if view.verdict == "open" or taken is None else case.marches(taken)
    camps = tuple(map(Camp, case.names, (f"needs letter {each}" for each in case.awaited), marches))
    letters = []
    for at, number in enumerate(case.letters):
        state = "read" if taken is None or at < taken else "captured" if at == taken else "unsent"
        letter = _letter(camps, 1 - number % 2, str(number), state)
        letters.append(letter._replace(at=(at, 0), opens="state") if view.rows else letter)
    lines = "Answer a letter with a receipt", "March if I get letter {}"
    blocks = (
        (name, (lines[0], lines[1].format(last))) for name, last in zip(case.names, case.awaited, strict=True)
    )
    frame = _frame(camps, "you", letters, FixedOrders(tuple(blocks)))
    return FramedScene(
        frame,
        {(at, 0): dials.switch(row) for at, row in enumerate(view.rows)},
        first=(taken or 0, 0) if view.rows else None,
        film=lambda _: _film(frame, _whole_ways(letters)) if view.verdict != "open" else (),
        unfinished=KeyText("Select a letter, and press {cycle} to capture it.")
        if view.rows and taken is None
        else "",
    )


def _letter(camps: Sequence[Camp], sender: int, number: str, state: str) -> Letter:
    route = f"{camps[sender].name} → {camps[1 - sender].name}"
    ends = None if state == "unsent" else (sender, 1 - sender)
    return Letter(
        route,
        f"#{number}",
        state,
        "lie" if state == "captured" else "plain",
        ends=ends,
        words=f"letter {number}",
    )


def _frame(camps: tuple[Camp, ...], city: str, letters: Sequence[Letter], plan: FixedOrders) -> Frame:
    state = Pane(
        "State",
        (
            Prose(
                tuple(line for e in camps if e.note for line in (Line(f"{e.name}:", "muted"), Line(_note(e))))
            ),
        ),
    )
    marches, outcome = [each.marches for each in camps], waiting("Outcome", "Not decided yet.")
    if None not in marches:
        text = valley.outcome([each.name for each in camps], list(map(bool, marches)))
        outcome = Pane("Outcome", (Prose((Line(text, "loyal" if len(set(marches)) == 1 else "lie"),)),))
    striking = tuple(each for each in letters if each.opens or each.tone == "lie")
    anchor = next((at for at, each in enumerate(letters) if each.tone == "lie"), 0)
    return Frame(
        (World(Hills(camps, 1.0, city), striking),), plan, tuple(letters), state, outcome, anchor=anchor
    )


def _note(camp: Camp) -> str:
    if camp.marches is None:
        return camp.note
    return "has marched" if camp.marches else camp.note.replace("needs", "needed")


def _whole_ways(letters: Sequence[Letter]) -> list[_Ride]:
    return [(at, 0, 0.5 if each.state == "captured" else 1) for at, each in enumerate(letters) if each.ends]


def _film(end: Frame, rides: Sequence[_Ride]) -> Film:
    """The letters travel one after the other. If the night is over, the armies then march."""
    assert isinstance(end.scene, tuple)
    world, hills = end.scene[0], end.scene[0].cast
    assert isinstance(hills, Hills)
    running = replace(end, buttons=(), outcome=waiting("Outcome", "Running…"))

    def riding(at: int, progress: float) -> Frame:
        moving = end.letters[at]._replace(progress=progress, at=None, opens="")
        return replace(running, scene=(World(replace(hills, dawn=0), (moving,)),), anchor=at)

    def marching(tick: int) -> Frame:
        return replace(running, scene=(world._replace(cast=replace(hills, dawn=(tick + 1) / _DAWN)),))

    ticks = max(2, min(_RIDE, _ALL_RIDES // max(1, len(rides))))
    frames = [
        partial(riding, at, start + (stop - start) * (n + 1) / ticks)
        for at, start, stop in rides
        for n in range(ticks)
    ]
    is_dawn = all(each.marches is not None for each in hills.camps)
    return [*frames, *(partial(marching, tick) for tick in range(_DAWN if is_dawn else 0))]
