"""The view of the task "law": all decision rules (laws), the player's, and a counterexample (a strike)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, Order
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import join_names
from levels.generals.tasks.law import (
    CELLS,
    NAMES,
    SPINNERS,
    VIEWS,
    Law,
    LawDesign,
    LawState,
    LawWorld,
    surviving_laws,
)
from levels.phrases import initial, shown
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Prose
from tui.view.draw.chronicle import Event
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.generals.panels import log, timeline
from tui.view.generals.tasks.law_editor import Forge, cells_used, law_name
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import Visibility

HELP = (
    "Each row is a case: what the commander told a lieutenant, and what the other lieutenant reports. "
    "Choose what each does in that case. Your law must survive the worlds that you have already used."
)
WORLD_HELP = (
    "A world says which of the three lies, and how. If it breaks your law, a strike knocks out every law that "
    "fails in it."
)
ELIMINATED_HELP = "The worlds that you have used, and how many of the 256 laws each one broke."


# The law and the world that the player is drafting, and what can be said about them.

_NEXT_WORLD = (
    "Your law survives so far. Now change the world: could a different traitor give a lieutenant the same "
    "letters, and break it?"
)


@dataclass(frozen=True, slots=True)
class LawDraft:
    """The law and the world that the player has set up for the next strike."""

    task: LawDesign
    scene: Snapshot
    law: Law
    world: LawWorld

    @property
    def now(self) -> LawState:
        now: LawState = self.scene.run.now
        return now

    @property
    def stands(self) -> bool:
        """Whether this law survives all the worlds used so far."""
        return not any(world.breaks(self.law) for world in self.now.struck)

    @property
    def earlier(self) -> LawWorld | None:
        """The first of the worlds used so far that breaks this law. The player must repair the law first."""
        return next((world for world in self.now.struck if self.open and world.breaks(self.law)), None)

    @property
    def revealed(self) -> bool:
        """Whether the board may show what the lieutenants do in the drafted world."""
        return self.scene.forecast or self.scene.tried_out or not self.open

    @property
    def left(self) -> int:
        """The number of surviving laws."""
        return len(surviving_laws(frozenset(self.now.struck)))

    @property
    def open(self) -> bool:
        """Whether the player can change anything."""
        return bool(self.scene.batch) and not self.scene.over


def draft(snapshot: Snapshot, task: LawDesign) -> LawDraft:
    now: LawState = snapshot.run.now
    if not snapshot.batch:
        last = now.struck[-1] if now.struck else LawWorld(0, ATTACK, ATTACK)
        return LawDraft(task, snapshot, now.law, last)
    labels = [c.option(snapshot.drafts.get(p)).label for p, c in enumerate(snapshot.batch)]
    world = LawWorld(NAMES.index(labels[CELLS]), labels[CELLS + 1], labels[CELLS + 2])
    return LawDraft(task, snapshot, tuple(labels[:CELLS]), world)


def status(drawn: LawDraft) -> str:
    """What to do next; "" on the first board. With a forecast, it is the verdict on the drafts."""
    struck = drawn.now.struck
    if not drawn.open:
        return ""
    if drawn.earlier:
        where = f"World {struck.index(drawn.earlier) + 1} breaks your law"
        return f"{where}: {drawn.earlier.outcome(drawn.law)}. Change the law so that it survives."
    if drawn.scene.forecast:
        return conflict(drawn) or f"That world breaks this law: {drawn.world.outcome(drawn.law)}."
    return _NEXT_WORLD if struck else ""


def conflict(drawn: LawDraft) -> str:
    return drawn.task.conflict(drawn.now, picks_of(drawn.scene.batch, drawn.scene.drafts)) or ""


def contradiction(drawn: LawDraft) -> tuple[int, str]:
    """The cell in which the last world contradicts the earlier ones, and a sentence that says so."""
    *earlier, last = drawn.now.struck
    cell = cells_used(last)[-1]

    def sides(worlds: Iterable[LawWorld]) -> set[Order]:
        return {law[cell] for law in surviving_laws(frozenset(worlds))}

    numbers = [str(n) for n, world in enumerate(earlier, 1) if len(sides(set(earlier) - {world})) > 1]
    need = f"Worlds {join_names(numbers)} need" if numbers[1:] else f"World {numbers[0]} needs"
    order, (other,) = drawn.law[cell], set(ORDERS) - {drawn.law[cell]}
    return cell, f"{need} {shown(order)} in the marked cell, but world {len(earlier) + 1} needs {shown(other)}."


def panel(drawn: LawDraft) -> Panel:
    fixed = drawn.task.fixed(drawn.now) if drawn.scene.forecast else {}
    rows = []
    for view, (told, other) in enumerate(VIEWS):
        cells = [GridCell(initial(other))]
        for general in (1, 2):
            place = view + 4 * (general - 1)
            order = drawn.law[place]
            cells.append(
                GridCell(
                    initial(order),
                    place=place if drawn.open else None,
                    options=ORDERS if drawn.open else (),
                    value=order,
                    mark=_mark(order, fixed.get(place)),
                    why=_why(drawn, general, told, other, order, place),
                    name=f"{NAMES[general]} on order {shown(told)}, report {shown(other)}",
                )
            )
        rows.append(GridRow(initial(told), tuple(cells)))
    columns = ("other's report", "L1 will", "L2 will")
    grid = Grid("C's order", columns, tuple(rows), below=tuple(_law_lines(drawn, fixed)))
    # The first law is given. After a strike, the player has to edit it.
    return Panel("law", "The law (8 cells)", grid, "main", HELP, first=bool(drawn.now.struck))


def _mark(order: Order, wanted: Order | None) -> Literal["", "fixed", "wrong"]:
    """Mark a cell on which all surviving laws agree as "fixed", or as "wrong" if this law differs."""
    if wanted is None:
        return ""
    return "fixed" if order == wanted else "wrong"


def _why(drawn: LawDraft, general: int, told: Order, other: Order, order: Order, place: int) -> str:
    other_name = NAMES[3 - general]
    text = f"If C orders {shown(told)} and {other_name} reports {shown(other)}, {NAMES[general]} {order}s."
    by = _fixed_by(drawn, place) if drawn.scene.forecast else None
    if by is None:
        return text
    number, wanted = by
    return f"{text} World {number} requires {shown(wanted)}."


def _fixed_by(drawn: LawDraft, place: int) -> tuple[int, Order] | None:
    """The number of the first strike that fixed this cell, and its order; None if the cell is not fixed."""
    struck = drawn.now.struck
    for number in range(1, len(struck) + 1):
        found = drawn.task.fixed(LawState(drawn.now.law, struck[:number])).get(place)
        if found is not None:
            return number, found
    return None


def _law_lines(drawn: LawDraft, fixed: dict[int, Order]) -> Iterable[Line]:
    name = law_name(drawn.law)
    if name:
        yield Line(f"This law: {name}.", "muted")
    if any(drawn.law[place] == order for place, order in fixed.items()):
        numbers = sorted({by[0] for place in fixed if (by := _fixed_by(drawn, place)) is not None})
        worlds = "world" if len(numbers) == 1 else "worlds"
        yield Line(f"! settled by {worlds} {join_names([str(number) for number in numbers])}.", "muted")
    if drawn.earlier:
        yield Line(f"World {drawn.now.struck.index(drawn.earlier) + 1}: {short(drawn.earlier)}.")


def world_panel(drawn: LawDraft) -> Panel:
    world = drawn.world
    if world.traitor == 0:
        texts = ("traitor", "he tells L1", "he tells L2")
        first, second = "C sends to L1", "C sends to L2"
    else:
        texts = ("traitor", "C tells both", "he says C said")
        first, second = "C sends to both", f"{NAMES[world.traitor]} claims to have received"
    values = (NAMES[world.traitor], world.first, world.second)
    whys = ("Choose the traitor.", f"The order that {first}.", f"The order that {second}.")
    rows = tuple(
        choice_row((text, shown(value)), CELLS + i, value, SPINNERS[i], why, drawn.open)
        for i, (text, value, why) in enumerate(zip(texts, values, whys, strict=True))
    )
    body = Rows((), rows, below=(Line(f"{world.outcome(drawn.law)}."),) if drawn.revealed else ())
    return Panel("world", "Your world", body, "side", WORLD_HELP, first=not drawn.now.struck)


def short(world: LawWorld) -> str:
    """A world in one clause."""
    first, second = shown(world.first), shown(world.second)
    if world.traitor == 0:
        return f"the traitor C sends {first} to L1 and {second} to L2"
    return f"C orders {first}, and the traitor {NAMES[world.traitor]} reports {second}"


def strikes(snapshot: Snapshot) -> list[tuple[LawWorld, Law, int]]:
    """The strikes so far: the world, the law that it broke, and the number of laws that it newly broke."""
    found = []
    before = 0
    for at in snapshot.run.configurations:
        if len(at.struck) > before:
            found.append((at.struck[-1], at.law, at.fell[-1]))
            before = len(at.struck)
    return found


def _events(snapshot: Snapshot) -> list[Event]:
    return [
        Event(f"World {number}", f"{short(world)}. {fell} laws fell.", True)
        for number, (world, _, fell) in enumerate(strikes(snapshot), 1)
    ]


def eliminated_panel(drawn: LawDraft) -> Panel:
    lines = tuple(Line(f"{event.moment}: {event.text}") for event in _events(drawn.scene))
    return Panel("fallen", "Worlds used", Prose(lines or (Line("None yet.", "muted"),)), "low", ELIMINATED_HELP)


def world_run(world: LawWorld) -> Run[Configuration]:
    if world.traitor == 0:
        says = [Says(0, (), 1, world.first), Says(0, (), 2, world.second)]
    else:
        says = [Says(world.traitor, (0,), 3 - world.traitor, world.second)]
    model = Rounds(OralMessages(3, 1), (world.first, None, None), Faults((world.traitor,)))
    return play(model, {"traitor": Script.of(says)})


def board(snapshot: Snapshot, task: LawDesign) -> Board:
    drawn = draft(snapshot, task)
    world = drawn.earlier or drawn.world
    run = world_run(world)
    deeds = (world.first, drawn.law[world.seen(1)], drawn.law[world.seen(2)])
    known = drawn.revealed or drawn.earlier
    decided = tuple(deed if known and p != world.traitor else "" for p, deed in enumerate(deeds))
    sight = Visibility(snapshot, run.protocol, run, run, (), None, decided, decided)
    left = ("standing", f"{drawn.left} of 256")
    panels = [
        panel(drawn),
        world_panel(drawn),
        eliminated_panel(drawn),
        as_tab(goal.panel(snapshot, None, (left,))),
        timeline.map_panel(sight, rounds=(1, 2)),
        timeline.timeline_panel(sight),
        log.of(_events(snapshot)),
    ]
    return assemble_board(snapshot, None, panels, status(drawn), told=f"worlds {len(drawn.now.struck)}")


def build_scene(snapshot: Snapshot, task: LawDesign) -> Scene:
    drafted, broken, headline = draft(snapshot, task), [], ""
    law, earlier = drafted.law, drafted.earlier
    panels = [panel(drafted)] if earlier else [panel(drafted), world_panel(drafted)]
    rows = (row for each in panels for row in each.body.choices().values())
    if not drafted.left:
        cell, headline = contradiction(drafted)
        broken = [cell]
    elif earlier and drafted.revealed:
        broken = cells_used(earlier)
    forge = Forge(
        law,
        earlier or drafted.world,
        drafted.now.struck,
        tuple(broken),
        bool(earlier) or drafted.revealed,
        rows={(row.place, 0): row for row in rows if row.place is not None},
    )
    return scene_of(
        forge,
        headline=headline,
        cause=conflict(drafted) if snapshot.tried_out else "",
        story=status(drafted),
        covers=("law", "world", "field"),
    )


VIEW = TaskView(board, build_scene=build_scene)
