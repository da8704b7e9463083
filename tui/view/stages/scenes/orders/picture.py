"""The picture above the orders: each figure with what it holds, and the letters on the road."""

from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import accumulate, pairwise
from typing import Final

from engine.checker.world.state import Envelope, Failure, State
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run.interpreter import Record
from engine.language.setup import Enemy, Orders
from engine.util.grammar import without_article
from levels.cards.portraits import Portrait, portraits
from levels.cards.sprites import sprites_of
from levels.format.art import PERSON
from levels.format.orders.night import Night
from levels.phrases import count
from tui.view.draw.lines import wrap
from tui.view.stages.scenes.colours import colour
from tui.view.stages.scenes.orders.progress import timer_note
from tui.view.stages.scenes.orders.run import Run
from tui.view.stages.scenes.sketch import Sketch

HEIGHT: Final = 4
"""The picture's usual height: a line for the names, one for the faces, and two for the notes."""
_WALL: Final = (" █▄█▄█ ",)
_BYSTANDER_WIDTH: Final = 10


@dataclass(frozen=True)
class Picture:
    """The processes and bystanders at one moment, as faces with notes, and the messages in flight.

    `crashed` and `asleep` have names from the cast. `failure` is set once it has happened. `sprites` has
    one for each of the `people`.
    """

    world: World
    enemy: str
    people: tuple[Portrait, ...]
    road: tuple[Envelope, ...] = ()
    crashed: tuple[str, ...] = ()
    failure: Failure | None = None
    asleep: tuple[str, ...] = ()
    sprites: tuple[str, ...] = ()

    @property
    def height(self) -> int:
        """The lines that the picture needs: `HEIGHT`, less any that the notes leave empty."""
        return min(HEIGHT, 2 + max((len(each.notes) for each in self.people), default=0))

    def columns(self, width: int, split: int = 0) -> list[tuple[int, int]]:
        """The centre and width of each figure. With a `split`, the bystanders are to the right of it."""
        processes = sum(each.process is not None for each in self.people)
        bystanders = len(self.people) - processes
        narrow = min(_BYSTANDER_WIDTH, width // len(self.people), width // 7)
        narrow = (width - split) // max(1, bystanders) if split else narrow
        wide = (split or width - narrow * bystanders) // processes
        edges = accumulate((wide if each.process else narrow for each in self.people), initial=0)
        return [((left + right) // 2, right - left) for left, right in pairwise(edges)]

    def lanes(self, width: int, split: int = 0) -> tuple[int, ...]:
        """The column at which each process is centred, in the order of their numbers."""
        centres = {e.process: x for e, (x, _) in zip(self.people, self.columns(width, split), strict=True)}
        return tuple(centres[name] for name in self.world.machine.names)

    def heights(self, width: int, split: int, most: int) -> tuple[int, int]:
        """The lines that the processes and the bystanders need with their notes, up to `most`."""
        heights = [0, 0]
        for person, (_, size) in zip(self.people, self.columns(width, split), strict=True):
            group = person.process is None
            heights[group] = max(heights[group], 2 + len(_note_lines(person, size, most - 2)))
        return heights[0], heights[1]

    def draw(self, sketch: Sketch, split: int = 0, height: int = HEIGHT) -> None:
        """Draw each figure's name, face and notes.

        Notes that do not fit in `height` lines are left out. The State panel has them all.
        """
        for person, (x, size) in zip(self.people, self.columns(sketch.width, split), strict=True):
            face, tone = self._look(person)
            name = person.name if len(person.name) < size else without_article(person.name)
            sketch.centre(x, 0, name, f"{tone} bold", size - 1, tinted=False)
            sketch.centre(x, 1, face, f"{tone} bold", tinted=False)
            for y, line in enumerate(_note_lines(person, size, height - 2), 2):
                sketch.centre(x, y, line, "plain" if person.process else tone, size - 1, tinted=False)
        if len(lanes := self.lanes(sketch.width, split)) == 2:
            self._draw_road(sketch, *sorted(lanes))

    def _draw_road(self, sketch: Sketch, left: int, right: int) -> None:
        """Draw the link between two processes, with the messages in flight.

        Among more processes there is no room for it, and only the chart shows the messages.
        """
        middle, words = (left + right) // 2, self.world.machine.words
        sketch.road(left + 4, 1, right - 4, 1)
        if right - left > 2 * len(self.enemy) + 4:
            sketch.centre(middle, 0, self.enemy, "muted", tinted=False)
            sketch.sprite(middle, 1, _WALL, "muted")
        letters = [f"←{words(each.letter)}" if each.sender else f"{words(each.letter)}→" for each in self.road]
        if len(" ".join(letters)) > right - left - 8:
            letters = [count(len(letters), "letter")]
        if letters:
            sketch.centre(middle, 1, f" {' '.join(letters)} ".center(len(_WALL[0])), "gold", right - left - 6)

    def _look(self, person: Portrait) -> tuple[str, str]:
        """A face, and its tone."""
        if person.process in self.crashed:
            return "(x_x)", "lie"
        if person.process in self.world.enemy.traitors:
            return "(-_o)", "lie"
        if person.process in self.asleep:
            return "(-_-)", "muted"
        item = self.failure and self.failure.item
        if item is not None and (
            item.name == person.process if isinstance(item, Record) else item == person.item
        ):
            return "(O_O)", "lie"
        if person.happy:
            return "(^_^)", "loyal"
        return "(o_o)", colour(self.world.machine.names.index(person.process)) if person.process else "muted"

    def sentences(self) -> list[str]:
        """The notes in words, without the bystanders' drawings."""
        found = []
        for each in self.people:
            if notes := [note for note in each.notes if each.process or not _is_drawing(note)]:
                found.append(f"{each.name}{'' if each.name.endswith('?') else ':'} {'; '.join(notes)}")
        return found


def _is_drawing(note: str) -> bool:
    """Whether a note is ASCII art: most of its characters are symbols."""
    return 2 * sum(not (each.isalnum() or each.isspace()) for each in note) > len(note)


def _note_lines(person: Portrait, width: int, most: int) -> list[str]:
    """Wrap a figure's notes into at most `most` lines.

    Each note begins a new line if they all fit that way. Otherwise they share lines, and some may be left out.
    """
    longest = max((len(word) for note in person.notes for word in note.split()), default=1)
    width = max(1, width - 1)
    lines = [line for note in person.notes for line in wrap(note, width - (longest < width))]
    if len(lines) <= most:
        return lines
    lines = []
    for note in person.notes:
        shares = bool(lines) and len(lines[-1]) + 3 + len(note) <= width
        longer = [*lines[:-1], f"{lines[-1]} · {note}"] if shares else lines + wrap(note, width)
        lines = longer if len(longer) <= most or not lines else lines
    return lines[:most]


@lru_cache(maxsize=4)
def first_picture(night: Night) -> Picture:
    """The picture of a night's initial state.

    Nobody looks like a traitor, unless all of the night's enemies have the same ones.
    """
    setup = night.setups[0]
    if any(each.enemy.traitors != setup.enemy.traitors for each in night.setups):
        setup = replace(setup, enemy=Enemy())
    world = World(setup, Orders())
    return _picture(night, world, world.initial(), world.view(world.initial()))


def picture_in(run: Run, index: int) -> Picture:
    """The picture of a frame, or of the result after the last frame."""
    trace, world = run.trace, run.trace.world
    if index >= len(run.frames):
        return _picture(run.night, world, trace.states[-1], world.view(trace.states[-1]), failure=trace.failure)
    (step, lines), over = run.frames[index], run.places[run.frames[index].step][0] == index
    state, reaction = trace.states[step + over], run.reactions[step]
    variables = world.variables(state)
    if reaction and lines and not over:
        variables[reaction.process] = reaction.lines[lines - 1].variables
    crashing = reaction.process if reaction and over and trace.moves[step].crash is not None else None
    names = world.machine.view(variables, tuple(state.down), state.crashes)
    names |= {"now": state.round} if world.setup.clock else {}
    # The letter of this step is off the road as soon as a line has run.
    arrived = reaction and reaction.envelope and lines and not over and trace.moves[step].kind == "deliver"
    at = trace.moves[step].subject if arrived else len(state.road)
    return _picture(
        run.night, world, state._replace(road=state.road[:at] + state.road[at + 1 :]), names, crashing
    )


def _picture(
    night: Night,
    world: World,
    state: State,
    names: dict[str, object],
    crashing: int | None = None,
    failure: Failure | None = None,
) -> Picture:
    cast = world.machine.names
    try:
        people, sprites = portraits(night, world.setup.cast, names), sprites_of(night, world.setup.cast, names)
    except CodeError:
        people = tuple(Portrait(night.name(each), each, notes=("?",)) for each in world.setup.cast)
        sprites = (PERSON,) * len(people)
    # With a clock, `later` has no letters, but the timers that are not due yet.
    timers, later = (state.later, ()) if world.setup.clock else ((), state.later)
    running = {cast[process] for process in (*state.timers, *(world.envelope(each).sender for each in timers))}
    note = (timer_note(night),)
    people = tuple(
        each._replace(notes=each.notes + (note if each.process in running else ())) for each in people
    )
    crashed = tuple(name for process, name in enumerate(cast) if process in (*state.down, crashing))
    road = tuple(map(world.envelope, (*state.road, *later)))
    asleep = tuple(cast[process] for process in state.asleep)
    return Picture(world, night.words.enemy, people, road, crashed, failure, asleep, sprites)
