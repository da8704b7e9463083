"""The view of the task "law": all decision rules (laws), the player's, and a counterexample (a strike)."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import ClassVar, Literal

from engine.configuration import Configuration
from engine.model import Faults, Model
from engine.orders import ATTACK, ORDERS, RETREAT, Order
from engine.play_out import play
from engine.protocols.oral.oral_messages import OralMessages
from engine.run import Run
from engine.scripted_agents import Says, Script
from engine.timing.synchronous import Rounds
from levels.phrases import initial, join_names, shown
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from levels.tasks.law import (
    CELLS,
    LAWS,
    NAMES,
    SPINNERS,
    VIEWS,
    Law,
    LawDesign,
    LawState,
    LawWorld,
    surviving_laws,
)
from tui.view.board import Board, Panel
from tui.view.boards import goal
from tui.view.boards.assemble import as_tab, assemble_board
from tui.view.boards.history import log, map, timeline
from tui.view.boards.rows import choice_row
from tui.view.boards.visibility import Visibility
from tui.view.panels.body import RenderContext
from tui.view.panels.chronicle import Event
from tui.view.panels.drawing import Drawing, Line, Spot
from tui.view.panels.grid import Cell, Grid, GridRow
from tui.view.panels.lines import Place
from tui.view.panels.prose import Prose
from tui.view.panels.rows import Rows
from tui.view.panels.scene import Scene, nearest
from tui.view.scenes.art import Siege
from tui.view.scenes.decide.camps import Animated, Camp, Label, Map, Road, nameplate, paste
from tui.view.scenes.decide.worlds import TRAITOR

HELP = (
    "Each row is a case: what the commander told a lieutenant, and what the other lieutenant reports. "
    "Choose what each does in that case. Your law must survive the worlds that you have already used."
)
WORLD_HELP = (
    "A world says which of the three lies, and how. If it breaks your law, a strike knocks out every law that "
    "fails in it."
)
ELIMINATED_HELP = "The worlds that you have used, and how many of the 256 laws each one broke."
WHO, FIRST, SECOND = ((CELLS + part, 0) for part in range(3))
TABLE = 39


@dataclass(frozen=True, slots=True)
class Draft:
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

    def decision_of(self, general: int) -> Order:
        """A lieutenant's decision in this world, under this law."""
        return self.law[self.world.seen(general)]


def draft(scene: Snapshot, task: LawDesign) -> Draft:
    now: LawState = scene.run.now
    if not scene.batch:
        last = now.struck[-1] if now.struck else LawWorld(0, ATTACK, ATTACK)
        return Draft(task, scene, now.law, last)
    labels = [c.option(scene.drafts.get(p)).label for p, c in enumerate(scene.batch)]
    world = LawWorld(NAMES.index(labels[CELLS]), labels[CELLS + 1], labels[CELLS + 2])
    return Draft(task, scene, tuple(labels[:CELLS]), world)


def panel(drawn: Draft) -> Panel:
    fixed = drawn.task.fixed(drawn.now) if drawn.scene.forecast else {}
    rows = []
    for view, (told, other) in enumerate(VIEWS):
        cells = [Cell(initial(other))]
        for general in (1, 2):
            place = view + 4 * (general - 1)
            order = drawn.law[place]
            cells.append(
                Cell(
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


def _why(drawn: Draft, general: int, told: Order, other: Order, order: Order, place: int) -> str:
    other_name = NAMES[3 - general]
    text = f"If C orders {shown(told)} and {other_name} reports {shown(other)}, {NAMES[general]} {order}s."
    by = _fixed_by(drawn, place) if drawn.scene.forecast else None
    if by is None:
        return text
    number, wanted = by
    return f"{text} World {number} requires {shown(wanted)}."


def _fixed_by(drawn: Draft, place: int) -> tuple[int, Order] | None:
    """The number of the first strike that fixed this cell, and its order; None if the cell is not fixed."""
    struck = drawn.now.struck
    for number in range(1, len(struck) + 1):
        found = drawn.task.fixed(LawState(drawn.now.law, struck[:number])).get(place)
        if found is not None:
            return number, found
    return None


def _law_lines(drawn: Draft, fixed: dict[int, Order]) -> Iterable[Line]:
    name = law_name(drawn.law)
    if name:
        yield Line(f"This law: {name}.", "muted")
    if any(drawn.law[place] == order for place, order in fixed.items()):
        numbers = sorted({by[0] for place in fixed if (by := _fixed_by(drawn, place)) is not None})
        worlds = "world" if len(numbers) == 1 else "worlds"
        yield Line(f"! settled by {worlds} {join_names([str(number) for number in numbers])}.", "muted")
    if drawn.earlier:
        yield Line(f"World {drawn.now.struck.index(drawn.earlier) + 1}: {short(drawn.earlier)}.")


def law_name(law: Law) -> str:
    """The name of a simple law; "" for all others."""
    told = tuple(view[0] for view in VIEWS)
    other = tuple(view[1] for view in VIEWS)
    tie = tuple(ATTACK if view == (ATTACK, ATTACK) else RETREAT for view in VIEWS)
    brave = tuple(RETREAT if view == (RETREAT, RETREAT) else ATTACK for view in VIEWS)
    names = {
        told: "each obeys C",
        other: "each trusts the other",
        tie: "majority, ties retreat",
        brave: "majority, ties attack",
        (ATTACK,) * 4: "always attack",
        (RETREAT,) * 4: "always retreat",
    }
    return names.get(law[:4], "") if law[:4] == law[4:] else ""


def world_panel(drawn: Draft) -> Panel:
    world = drawn.world
    if world.traitor == 0:
        texts = ("traitor", "he tells L1", "he tells L2")
    else:
        texts = ("traitor", "C tells both", "he says C said")
    values = (NAMES[world.traitor], world.first, world.second)
    whys = (
        "Choose the traitor.",
        "The order that C sends to L1." if world.traitor == 0 else "The order that C sends to both.",
        "The order that C sends to L2."
        if world.traitor == 0
        else f"The order that {NAMES[world.traitor]} claims to have received.",
    )
    rows = tuple(
        choice_row((text, shown(value)), CELLS + i, value, SPINNERS[i], why, drawn.open)
        for i, (text, value, why) in enumerate(zip(texts, values, whys, strict=True))
    )
    body = Rows((), rows, below=(Line(f"{world.outcome(drawn.law)}."),) * drawn.revealed)
    return Panel("world", "Your world", body, "side", WORLD_HELP, first=not drawn.now.struck)


def short(world: LawWorld) -> str:
    """A world in one clause."""
    first, second = shown(world.first), shown(world.second)
    if world.traitor == 0:
        return f"the traitor C sends {first} to L1 and {second} to L2"
    return f"C orders {first}, and the traitor {NAMES[world.traitor]} reports {second}"


def strikes(scene: Snapshot) -> list[tuple[LawWorld, Law, int]]:
    """The strikes so far: the world, the law that it broke, and the number of laws that it newly broke."""
    found = []
    before = 0
    for at in scene.run.configurations:
        if len(at.struck) > before:
            found.append((at.struck[-1], at.law, at.fell[-1]))
            before = len(at.struck)
    return found


def _events(scene: Snapshot) -> list[Event]:
    return [
        Event(f"World {number}", f"{short(world)}. {fell} laws fell.", True)
        for number, (world, _, fell) in enumerate(strikes(scene), 1)
    ]


def eliminated_panel(drawn: Draft) -> Panel:
    lines = tuple(Line(f"{event.moment}: {event.text}") for event in _events(drawn.scene))
    return Panel("fallen", "Worlds used", Prose(lines or (Line("None yet.", "muted"),)), "low", ELIMINATED_HELP)


def status(drawn: Draft) -> str:
    """What to do next; "" on the first board. With a forecast, it is the verdict on the drafts."""
    struck = drawn.now.struck
    if not drawn.open:
        return ""
    if drawn.earlier:
        where = f"World {struck.index(drawn.earlier) + 1} breaks your law"
        return f"{where}: {drawn.earlier.outcome(drawn.law)}. Change the law so that it survives."
    if drawn.scene.forecast:
        return _conflict(drawn) or f"That world breaks this law: {drawn.world.outcome(drawn.law)}."
    return "Your law survives every world so far. Build a new world that breaks it." if struck else ""


def _conflict(drawn: Draft) -> str:
    return drawn.task.conflict(drawn.now, picks_of(drawn.scene.batch, drawn.scene.drafts)) or ""


def world_run(world: LawWorld) -> Run[Configuration]:
    order = world.first
    if world.traitor == 0:
        says = [Says(0, (), 1, world.first), Says(0, (), 2, world.second)]
    else:
        says = [Says(world.traitor, (0,), 3 - world.traitor, world.second)]
    model = Rounds(OralMessages(3, 1), (order, None, None), Faults((world.traitor,)))
    return play(model, {"traitor": Script.of(says)})


def board(scene: Snapshot, task: LawDesign) -> Board:
    drawn = draft(scene, task)
    world = drawn.earlier or drawn.world
    run = world_run(world)
    model = run.model
    assert isinstance(model, Model)
    deeds = (world.first, drawn.law[world.seen(1)], drawn.law[world.seen(2)])
    known = drawn.revealed or drawn.earlier
    decided = tuple(deed if known and p != world.traitor else "" for p, deed in enumerate(deeds))
    sight = Visibility(scene, model, run, run, (), None, decided, decided)
    left = ("standing", f"{drawn.left} of 256")
    panels = [
        panel(drawn),
        world_panel(drawn),
        eliminated_panel(drawn),
        as_tab(goal.panel(scene, None, (left,))),
        map.panel(sight, rounds=(1, 2)),
        timeline.panel(sight),
        log.of(_events(scene)),
    ]
    return assemble_board(scene, None, panels, status(drawn), told=f"worlds {len(drawn.now.struck)}")


def _cells_used(world: LawWorld) -> list[int]:
    return [world.seen(general) for general in (1, 2) if general != world.traitor]


@dataclass(frozen=True)
class Forge(Animated, Scene):
    """The law editor. Cursor positions are (index in the batch, 0).

    Attributes:
        world: the one that is drawn. It can be edited if `rows` has its choices.
        broken: the cells to mark with a cross.
        revealed: whether to show what the lieutenants do in this world.
    """

    MIN_WIDTH: ClassVar[int] = 76
    TICKS: ClassVar[int] = 9

    law: Law
    world: LawWorld
    struck: tuple[LawWorld, ...]
    broken: tuple[int, ...]
    revealed: bool = True

    def draw(self, room: RenderContext) -> Drawing:
        sketch = Siege(room, max(12, room.height))
        top = self._wall(sketch) + (room.height > 18)
        self._table(sketch, top + (room.height == 15))
        width = max(0, room.width - TABLE - 1)
        for y in range(top, sketch.height):
            sketch.put(TABLE, y, room.glyphs.wall, "line")
        x = TABLE + 1 + width // 2
        if WHO in self.rows:
            sketch.label(x - 3, top, f"World {len(self.struck) + 1}: the traitor is", "gold")
            Label(NAMES[self.world.traitor], style="lie bold", at=WHO).write(sketch, x + 12, top, 4)
            sketch.spots.append(Spot(WHO, top, x - 14, 28))
        elif self.world in self.struck:
            sketch.label(x, top, f"World {self.struck.index(self.world) + 1}", "gold")
        top += 1
        paste(sketch, self._map().draw(replace(room, width=width, height=sketch.height - top)), TABLE + 1, top)
        return sketch.drawing()

    def _wall(self, sketch: Siege) -> int:
        """Draw a brick for each law and return the height. The animation removes bricks from left to right."""
        glyphs, (rows, pitch) = sketch.glyphs, (8, 2) if sketch.height > 22 else (4, 1)
        before, after = (set(surviving_laws(frozenset(worlds))) for worlds in (self.struck[:-1], self.struck))
        count = 0
        for index, law in enumerate(LAWS):
            stands = law in (after if index < self.progress * len(LAWS) else before)
            count += stands
            sign, style = (glyphs.square, "network") if stands else (glyphs.dot, "line")
            if law == self.law and self.rows:
                sign, style = (glyphs.star, "gold bold") if stands else (glyphs.cross, "lie bold")
            column, row = divmod(index, rows)
            sketch.put(sketch.width // 2 - 32 + column * pitch + row % 2, 1 + row, sign, style)
        yours = f" Yours is {glyphs.star if self.law in after else glyphs.cross}" if self.rows else ""
        sketch.label(sketch.width // 2, 0, f"Each brick is a law: {count} of {len(LAWS)} still stand.{yours}")
        return rows + 1

    def _table(self, sketch: Siege, top: int) -> None:
        pitch = 2 if sketch.height - top > 12 else 1
        sketch.put(1, top, ": ".join(filter(None, ("Your law", law_name(self.law)))), "gold")
        sketch.put(1, top + pitch, "Order    Other's     L1        L2", "muted")
        sketch.put(1, top + pitch + 1, "from C   report     will      will", "muted")
        for cell, order in enumerate(self.law):
            general, case = divmod(cell, len(VIEWS))
            x, y = 23 + 10 * general, top + 1 + pitch * (case + 2)
            sketch.put(1, y, "".join(f"{word:9}" for word in VIEWS[case]), "plain")
            used = self.revealed and WHO in self.rows and cell in _cells_used(self.world)
            text, style = shown(order), "plain under" if used else "plain"
            if cell in self.broken:
                text, style = f"{text if self.rows else 'BOTH '}×", "lie bold"
            sketch.choice(x, y, text, (cell, 0), style)

    def _map(self) -> Map:
        """The map's second camp is on the right, so L2 comes before L1 to match the table."""
        world, camps, editable = self.world, [], WHO in self.rows
        for p in (0, 2, 1):
            role = Label("loyal", style="loyal")
            if p and self.revealed:
                order = self.law[world.seen(p)]
                role = Label(f"{order}s", style=order)
            lies = p == world.traitor
            camps.append(Camp((nameplate(NAMES[p]), TRAITOR if lies else role), "lie" if lies else "loyal"))
        first = Label(shown(world.first), at=FIRST if editable else None)
        second = Label(shown(world.second), at=SECOND if editable else None)
        if world.traitor == 0:
            honest = Road(1, 2, Label("true reports", "true", "muted"), arrow=False)
            return Map(tuple(camps), (Road(0, 2, first, "lie"), Road(0, 1, second, "lie"), honest))
        lie = Road(3 - world.traitor, world.traitor, second, "lie")
        return Map(tuple(camps), (Road(0, 1, first), Road(0, 2, first), lie))

    def start(self) -> Place | None:
        return WHO if WHO in self.rows else super().start()

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """Up and down stay in their half, so that aiming at the world never selects the law."""
        places = [at for at in self.rows if dx or (at < WHO) == (cursor < WHO)]
        return nearest(self.draw(RenderContext(80, 16, cursor=cursor)), places, cursor, dx, dy)

    def ticks(self, before: Scene) -> int:
        return self.TICKS if isinstance(before, Forge) and len(before.struck) < len(self.struck) else 0


def _contradiction(drawn: Draft) -> tuple[int, str]:
    """The cell in which the last world contradicts the earlier ones, and a sentence that says so."""
    *earlier, last = drawn.now.struck
    cell = _cells_used(last)[-1]

    def sides(worlds: Iterable[LawWorld]) -> set[Order]:
        return {law[cell] for law in surviving_laws(frozenset(worlds))}

    numbers = [str(n) for n, world in enumerate(earlier, 1) if len(sides(set(earlier) - {world})) > 1]
    need = f"Worlds {join_names(numbers)} need" if numbers[1:] else f"World {numbers[0]} needs"
    order, (other,) = drawn.law[cell], set(ORDERS) - {drawn.law[cell]}
    return cell, f"{need} {shown(order)} in the marked cell, but world {len(earlier) + 1} needs {shown(other)}."


def build_scene(snapshot: Snapshot, task: LawDesign) -> Scene:
    drafted, broken, headline = draft(snapshot, task), [], ""
    law, earlier = drafted.law, drafted.earlier
    panels = [panel(drafted)] if earlier else [panel(drafted), world_panel(drafted)]
    rows = (row for each in panels for row in each.body.choices().values())
    if not drafted.left:
        cell, headline = _contradiction(drafted)
        broken = [cell]
    elif earlier and drafted.revealed:
        broken = _cells_used(earlier)
    return Forge(
        law,
        earlier or drafted.world,
        drafted.now.struck,
        tuple(broken),
        bool(earlier) or drafted.revealed,
        rows={(row.place, 0): row for row in rows if row.place is not None},
        headline=headline,
        cause=_conflict(drafted) if snapshot.tried_out else "",
        story=status(drafted),
        covers=("law", "world", "field"),
    )
