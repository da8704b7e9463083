"""The board of a blank page's attack in which the traitor tells each receiver one number, with its story."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple

from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import readers
from engine.checker.world.state import Envelope
from engine.language.program import Program
from engine.language.readable import readable
from levels.format.art import sprite_for
from levels.format.page.attack import ForecastTable
from levels.typed.attack.progress import lies_in
from tui.view.board.bands import COLUMN_WIDTH
from tui.view.board.description import (
    LOYAL,
    SILENCE,
    UNKNOWN,
    Cell,
    Columns,
    Fate,
    Figure,
    Letter,
    Message,
    OrderBlock,
    OrderLine,
    ShownRun,
    Table,
    TableRow,
    outcome_table,
)
from tui.view.board.layout import draw_board, film_ticks
from tui.view.board.scene import tray_of
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Drawing, InkLine, Span
from tui.view.typed.board.attack import frame_of
from tui.view.typed.board.frame import PLAIN_DEEDS, Process
from tui.view.typed.board.story import story_lines

_STORY_HEIGHT: Final = 4
_SHORT: Final = 24
"""With fewer lines than this, a blank line or a divider would cost the sprites their legs."""
_TICKS_PER_FRAME: Final = 8
_WIDTH_BESIDE_ORDERS: Final = 6


class _Vote(NamedTuple):
    """What a voter counts for a sender. If it `is_missing`, the sender has sent nothing."""

    value: str
    sender: str
    is_missing: bool

    def text(self, width: int) -> str:
        """The sender's name is shortened to fit, if need be to its initial."""
        value, name = "no" if self.is_missing else self.value, self.sender
        if (room := width - len(value) - 1) < len(name):
            name = f"{name[: room - 1]}." if room > 3 else name[0]
        return f"{value} {name}"


@dataclass(frozen=True)
class ForecastView:
    """Shows the run up to `now`, above the `paragraphs`. The player can change the letter to the `selected`.

    Unless it `is_run`, its outcome is hidden. `tick` is a moment of the animation, in `range(ticks)`.
    `ending` draws the result in place of the paragraphs.
    """

    table: ForecastTable
    program: Program
    now: AttackPosition
    paragraphs: Sequence[Sequence[Span]]
    selected: int | None = None
    is_run: bool = True
    swapped: bool = False
    tick: int | None = None
    ending: Callable[[RenderContext, int], list[InkLine]] | None = None
    page: int = 0

    @property
    def ticks(self) -> int:
        return film_ticks(self.board) + _TICKS_PER_FRAME * len(self._frames[1:])

    @property
    def _frames(self) -> tuple[str, ...]:
        """The sprites of what is at stake. All but the first follow the letters of an attack that works."""
        return (self.table.sprites or ())[: None if self.is_run and self.now.is_broken else 1]

    @cached_property
    def _voters(self) -> list[Process]:
        processes = frame_of(self.program, self.now).processes
        return [processes[each] for each in readers(self.now, self.table.lie)]

    @property
    def suits_program(self) -> bool:
        """Whether the program still has the dictionaries that this board shows. A fix may have changed them."""
        table = self.table
        return all(isinstance(e.values.get(n), dict) for e in self._voters for n in (table.votes, table.pick))

    def draw(self, width: int, height: int, glyphs: Glyphs) -> Drawing:
        if self.ending:
            story = self.ending(RenderContext(width - 2, height - _SHORT, glyphs), _SHORT)
        else:
            story = story_lines(self.paragraphs, width, glyphs)
        story += [()] * (_STORY_HEIGHT - len(story))
        if self.is_run and self.selected is not None and height < _SHORT:
            del story[0]  # The outcome needs the divider's line.
        cursor = None if self.selected is None else (self.selected, 0)
        room = RenderContext(width, height - len(story), glyphs, cursor, swapped=self.swapped, page=self.page)
        board = draw_board(self.board if self.tick is None else self._board_at(self.tick), room)
        return Drawing([*board.lines, *story], board.spots)

    def _board_at(self, tick: int) -> Columns:
        (world,), film = self.board.worlds, film_ticks(self.board)
        frame = max(0, 1 + (tick - film) // _TICKS_PER_FRAME)
        world = replace(world, cast=self._cast(is_run=True, frames=self._frames[: frame + 1]))
        return replace(self.board, worlds=(world,), playhead=tick / film if tick < film else None)

    @cached_property
    def board(self) -> Columns:
        before, cast = self._cast(False, self._frames[:1]), self._cast(self.is_run, self._frames)
        rows = tuple(row for kind in self.table.letters for row in self._rows(kind))
        world = ShownRun(cast, rows, (self._votes(), self._outcome()), cast_before=lambda _: before)
        orders = (OrderBlock(heading, tuple(map(OrderLine, lines))) for heading, lines in self.table.orders)
        tray = None
        if self.selected is not None:
            texts, told = [SILENCE, *map(str, self.table.offers)], lies_in(self.now, self.table.lie)
            tray = tray_of(
                f"To {self.now.names[self.selected]}",
                dict(zip(texts, texts, strict=True)),
                str(told.get(self.selected, SILENCE)),
            )
        return Columns((world,), tuple(orders), tray, "spare")

    @cached_property
    def _order(self) -> list[int]:
        """The processes from the left: the voters come last."""
        voters = {each.number for each in self._voters}
        return sorted(range(len(self.now.names)), key=lambda each: each in voters)

    def _cast(self, is_run: bool, frames: Sequence[str]) -> tuple[Figure, ...]:
        """The processes, and the last of the `frames` as scenery."""
        now = self.now
        given_up = {each.number for each in self._voters if is_run and each.values.get(PLAIN_DEEDS)}
        cast = (
            Figure(
                now.names[at],
                sprite_for(now.setup.cast[now.names[at]]),
                "gold" if at in now.world.traitors else LOYAL,
                is_down=at in given_up,
            )
            for at in self._order
        )
        return *cast, *(Figure("", each, is_scenery=True) for each in frames[-1:])

    @cached_property
    def _delivered(self) -> list[Envelope]:
        now = self.now
        return [now.world.envelope(each.act.event) for each in now.steps if isinstance(each.act.event, int)]

    def _rows(self, kind: str) -> Iterator[Message]:
        """For the kind that the player forges, a row for each loyal sender, and then the player's."""
        now, sent, column = self.now, dict[int, list[Letter]](), self._order.index
        fate: Fate = "read" if self.is_run else "waits"
        if kind != self.table.lie:
            yield Message(None, f"← {self.table.letters[kind].lower()} →")  # Votes has what they say.
            return
        for sender, to, letter in self._delivered:
            if letter.kind == kind and sender not in (to, *now.world.traitors):
                sent.setdefault(sender, []).append(
                    Letter(column(to), " ".join(map(readable, letter.values)), fate)
                )
        for sender, letters in sent.items():
            yield Message(column(sender), kind.lower(), tuple(letters))
        lies, (traitor,), is_open = lies_in(now, kind), now.world.traitors, self.selected is not None
        own = (
            Letter(
                column(to),
                str(lies.get(to, SILENCE)),
                fate,
                at=(to, 0) if is_open else None,
                is_open=is_open,
            )
            for to in (each.number for each in self._voters)
        )
        yield Message(column(traitor), kind.lower(), tuple(own), tone="gold", weight="pinned")

    def _heard(self, voter: Process) -> list[_Vote]:
        """A voter's votes, from the smallest."""
        names, kind = self.now.names, self.table.lie
        senders = {
            names[at] for at, to, letter in self._delivered if to == voter.number and letter.kind == kind
        }
        silent = set(names) - senders - {voter.name}
        votes = sorted(voter.values[self.table.votes].items(), key=lambda each: _size(each[1]))
        return [_Vote(readable(value), str(sender), sender in silent) for sender, value in votes]

    def _votes(self) -> Table:
        """What each voter has heard from whom, and what it picks."""
        voters = {self._order.index(each.number): each for each in self._voters}
        if not self.is_run:
            return Table("Votes", (TableRow(dict.fromkeys(voters, UNKNOWN)),))
        heard = {at: self._heard(each) for at, each in voters.items()}
        picks = {at: readable(each.values[self.table.pick].get(each.name)) for at, each in voters.items()}
        ranks = [
            {at: own[n] for at, own in heard.items() if own[n:]}
            for n in range(max(map(len, heard.values()), default=0))
        ]
        # Picks that are all on one row mark that row.
        same = (n for n, votes in enumerate(ranks) if {at: e.value for at, e in votes.items()} == picks)
        picked = min(same, key=lambda n: abs(n - len(ranks) // 2), default=None)
        rows, width = [], _WIDTH_BESIDE_ORDERS if self.swapped else COLUMN_WIDTH
        for n, votes in enumerate(ranks):
            missing = " or ".join(sorted({each.value for each in votes.values() if each.is_missing}))
            labels = "picks" if n == picked else "", missing and f"a missing vote counts as {missing}"
            style = "plain bold" if n == picked else "muted"
            cells = {at: Cell(each.text(width), style) for at, each in votes.items()}
            rows.append(TableRow(cells, "; ".join(filter(None, labels))))
        if picked is None:
            rows.append(TableRow({at: Cell(each, "plain bold") for at, each in picks.items()}, "picks"))
        return Table("Votes, from smallest to largest", tuple(rows))

    def _outcome(self) -> Table:
        cells = {}
        for voter in self._voters:
            done = list[str]()
            for deed, words in self.table.deeds.items():
                done += (f"{words} {readable(each)}" for each in voter.values.get(f"{deed}()", ()))
                done += [words] if deed in voter.values.get(PLAIN_DEEDS, ()) else []
            cells[self._order.index(voter.number)] = (
                Cell(", ".join(done) or "waits", "plain bold") if self.is_run else UNKNOWN
            )
        return outcome_table(cells)


def _size(value: object) -> float:
    return value if isinstance(value, int | float) else 0
