"""What the boards of asynchronous runs share: the steps, the rows, and a column for each process."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.day import DayMessage, FaultSchedule
from engine.model.orders import ORDERS
from engine.model.transitions import Model
from levels.phrases import shown
from tui.view.board import pixels
from tui.view.board.bands import HEADS
from tui.view.board.description import (
    LOYAL,
    UNKNOWN,
    Cell,
    Figure,
    Letter,
    Message,
    ShownRun,
    Table,
    TableRow,
    heaviest,
)
from tui.view.board.pixels import sprite_named
from tui.view.draw.body import RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Drawing, Place, Spot, fit, tone_of
from tui.view.draw.sketch import Sketch
from tui.view.stage.presenter import NOTHING, presenter_of

CRASHES: Final = "crashes"
RESTARTS: Final = "restarts"
_MOST_NOTES: Final = 3


def event(process: int, text: str, at: Place | None = None) -> Message:
    """Something that a process does or suffers, other than sending a letter."""
    letter, is_crash = Letter(process, text, at=at, is_open=at is not None), text.startswith(CRASHES)
    return Message(
        None, "", (letter,), tone="lie" if is_crash else "plain", weight="pinned" if is_crash else "story"
    )


def marked(row: Message, is_marked: bool = True) -> Message:
    return row._replace(is_marked=True, weight="pinned") if is_marked else row


def merged(rows: Iterable[Message]) -> list[Message]:
    """Put consecutive rows into one where they say the same."""
    found = list[Message]()
    for row in rows:
        if found and (letters := _joined(found[-1], row)):
            weight, is_marked = heaviest((found[-1], row)), found[-1].is_marked or row.is_marked
            found[-1] = found[-1]._replace(letters=letters, weight=weight, is_marked=is_marked)
        else:
            found.append(row)
    return found


def _joined(last: Message, row: Message) -> tuple[Letter, ...]:
    """For the copies of a letter, the same event at several processes, or a crash and its restart; else ()."""
    if not (last.letters and row.letters) or (last.sender, last.others, last.remark) != (
        row.sender,
        row.others,
        row.remark,
    ):
        return ()
    one, other, both = last.letters[0], row.letters[0], last.letters + row.letters
    if row.sender is None and (one.text, other.text) == (CRASHES, RESTARTS) and one.column == other.column:
        return (one._replace(text=f"{CRASHES} and {RESTARTS}"),)
    is_same = (one.text, one.fate, one.is_open, last.tone) == (other.text, other.fate, other.is_open, row.tone)
    is_apart = len({each.column for each in both}) == len(both)
    return both if is_same and is_apart and not (row.sender is None and one.is_open) else ()


def state_table(
    title: str, notes: Sequence[Sequence[str]] | None, size: int, lines: Iterable[str] = ()
) -> Table:
    """What each of `size` processes holds, the most important first; None until it is known. `lines` follow."""
    rows = [TableRow(dict.fromkeys(range(size), UNKNOWN))] if notes is None else []
    for n in range(min(_MOST_NOTES, max(map(len, notes or ()), default=0))):
        cells = {at: Cell(own[n], _style(own[n], n)) for at, own in enumerate(notes or ()) if own[n:]}
        rows.append(TableRow(cells, is_spare=n > 0))
    return Table(title, (*rows, *(TableRow({}, each) for each in lines)))


def _style(note: str, rank: int) -> str:
    tone = next((each for each in map(tone_of, note.split()) if each != "plain"), "plain")
    return tone if rank else f"{tone} bold"


def world_of(cast: Sequence[Figure], rows: Iterable[Message], outcome: Table, is_over: bool) -> ShownRun:
    """In the animation, each row appears in its turn."""
    in_turn = tuple(row._replace(sent=n, arrives=n) for n, row in enumerate(rows, 1))
    before = [each._replace(is_down=False) for each in cast]
    return ShownRun(
        tuple(cast),
        in_turn,
        (outcome,),
        is_scrolling=not is_over,
        has_long_labels=True,
        cast_before=lambda _: before,
    )


# The processes of an asynchronous run: their figures, and what each of them holds.


def figures(model: Model, now: Configuration, viewers: Collection[int] | None = None) -> list[Figure]:
    """The processes as `viewers` know them."""
    cast = []
    for process in range(model.machine.processes):
        name, is_known = model.name(process), viewers is None or process in viewers
        is_traitor = is_known and process in now.traitors
        figure = Figure(name, sprite_named(name), is_down=is_known and process in now.crashed)
        cast.append(
            figure._replace(tone="lie" if is_traitor else LOYAL, notes=("traitor",) if is_traitor else ())
        )
    return cast


def holdings(
    model: Model, now: Configuration, viewers: Collection[int] | None = None, usual: Configuration | None = None
) -> list[tuple[str, ...]]:
    """For each process, the protocol's summary, or else its facts. Those that differ from `usual` lead."""
    presenter, found = presenter_of(model.machine), []
    for process in range(model.machine.processes):
        is_summed_up = viewers is None and process not in now.crashed
        if is_summed_up and (summary := presenter.summary(process, now.states)) is not None:
            found.append(summary)
        else:
            is_known = viewers is None or process in viewers
            found.append(_notes(model, process, now, usual or now) if is_known else ("?",))
    return found


def _notes(model: Model, process: int, now: Configuration, usual: Configuration) -> tuple[str, ...]:
    machine = model.machine
    if process in now.crashed:
        return ("crashed",)
    if (read := machine.reads(process, now.states[process])) is not None:
        return tuple(read) or ("has read nothing",)
    state = now.states[process]
    facts = machine.facts(process, state)
    if (own := presenter_of(machine).notes(state)) is not None:
        notes = own
    elif machine.ordered_facts:
        notes = tuple(f"{name}: {value}" for name, value in facts)
    else:
        expected = machine.facts(process, usual.states[process])
        ranked = sorted(facts, key=lambda fact: fact in expected)
        notes = tuple(f"{name}: {value}" for name, value in ranked if value not in NOTHING)
    decision = now.decisions[process]
    return (f"decides {shown(str(decision))}", *notes) if decision in ORDERS else notes


# The steps of a day, each with the state of the process that acts. The journal has no states.


@dataclass(frozen=True, eq=False)
class Step:
    """A process reads a message, or one of its timers fires.

    Attributes:
        before, after: its state.
        line, payload: the message; None for a timer.
    """

    number: int
    process: int
    before: Any
    after: Any
    line: DayMessage | None = None
    payload: Any = None


def trace(day: FaultSchedule) -> list[Step]:
    states = {each.steps: each.states for each in day.run.configurations}
    lines = {message.serial: line for line in day.lines for message in (line.message, *line.more)}
    steps = []
    for entry in day.run.journal:
        if entry.kind in ("delivered", "timeout"):
            line = lines[entry.serial] if entry.kind == "delivered" else None
            process = entry.peer if line else entry.process
            before, after = states[entry.round - 1][process], states[entry.round][process]
            steps.append(Step(entry.round, process, before, after, line, entry.payload if line else None))
    return steps


# A canvas for exhibits that have a column for each process, with its figure at the top.


class Sheet(Sketch):
    """A canvas whose texts are cut to the width of their lanes."""

    def __init__(self, room: RenderContext, least: int = 10) -> None:
        super().__init__(room, max(room.height, least))

    def clip(self, x: int, y: int, text: str, style: str, width: int) -> None:
        """Write text cut to a width, with orders in their colours unless it is muted."""
        text = fit(spell(text, self.glyphs), width, self.glyphs)
        (self.put if style == "muted" else self.write)(x, y, text, style)

    def in_lane(self, x: int, y: int, text: str, style: str, width: int) -> None:
        self.clip(x - min(cell_len(text), width) // 2, y, text, style, width)

    def heading(self, y: int, text: str, style: str) -> None:
        self.put(0, y, self.glyphs.lane_ahead * self.width, "line")
        self.clip(1, y, f" {text} ", style, self.width - 1)

    def button(self, x: int, y: int, text: str, style: str, at: Place | None) -> None:
        """Write selectable text starting at `x`. The cursor replaces its first and last characters."""
        if at is not None:
            self.spots.append(Spot(at, y, x, min(cell_len(text), self.width - x)))
            if at == self.room.cursor:
                text, style = f"‹{text[1:-1]}›", "gold bold chosen" if self.room.lit else "muted"
        self.clip(x, y, text, style, self.width - x)

    def people(self, cast: Sequence[Figure], lanes: Sequence[int], width: int, spare: int) -> int:
        """Draw each figure above a lane, in at most `spare` lines. Returns the number of lines used."""
        tall = next((each for each in (pixels.HEIGHT, HEADS) if each < spare), 0)
        for figure, x in zip(cast, lanes, strict=True):
            pixels.paint(self, x, tall, figure, 1, (width, tall))
            name = ", ".join((figure.name, *figure.notes))
            style = f"{'lie' if figure.tone == 'lie' else 'plain'} bold"
            self.in_lane(x, tall, name if cell_len(name) < width else figure.name, style, max(3, width - 1))
        return tall + 1

    def drawing(self) -> Drawing:
        return Drawing(self.lines(), self.spots, self.width)


def person(name: str, tone: str = LOYAL, *, crashed: bool = False, traitor: bool = False) -> Figure:
    notes = ("traitor",) if traitor else ()
    return Figure(name, pixels.sprite_named(name), "lie" if traitor else tone, notes, crashed)
