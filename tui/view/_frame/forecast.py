"""The frame of a blank page's attack that has a forecast, with its story below it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.cached import cached_property
from engine.checker._by_hand.position import Position
from engine.checker._by_hand.rules import readers
from engine.checker._readable import readable
from engine.checker.parse.program import Program
from levels.format._art import sprite_for
from levels.format.page._attack import ForecastTable
from levels.page._attack.forecast import lies_in
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import CLAIM, Figure, Frame, Letter, Pane, World, waiting
from tui.view._frame.fixed_orders import FixedOrders
from tui.view._frame.layout import draw_frame
from tui.view.page._board.attack import frame_of
from tui.view.page._board.frame import PLAIN_DEEDS, Process
from tui.view.page._board.story import story_lines
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing, Line
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import Span
from tui.view.panels.prose import Prose

_RIDE: Final = 20
"""The ticks in which the letters of one kind travel."""


@dataclass(frozen=True)
class ForecastView:
    """Shows the run up to `now`, above the `paragraphs`. While a receiver is `selected`, it is a forecast.

    `tick` is a moment of the animation, in `range(ticks)`.
    """

    table: ForecastTable
    program: Program
    now: Position
    paragraphs: Sequence[Sequence[Span]]
    selected: int | None = None
    swapped: bool = False
    tick: int | None = None
    is_on_claim: bool = False

    @property
    def ticks(self) -> int:
        return _RIDE * len(self.table.letters)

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
        story = story_lines(self.paragraphs, width, glyphs)
        cursor = None if self.selected is None else CLAIM.at if self.is_on_claim else (self.selected, 0)
        room = RenderContext(width, height - len(story), glyphs, cursor, swapped=self.swapped)
        board = draw_frame(self._frame(), room)
        return Drawing([*board.lines, *story], board.spots)

    def _frame(self) -> Frame:
        kinds = [tuple(self._letters(kind)) for kind in self.table.letters]
        headings = (Letter("", each, tone="muted") for each in self.table.letters.values())
        letters = tuple(each for head, own in zip(headings, kinds, strict=True) for each in (head, *own))
        orders = FixedOrders(self.table.orders)
        frame = Frame(
            (World(self._cast(is_over=True), letters),), orders, letters, self._votes(), self._outcome()
        )
        if self.tick is None:
            return frame if self.selected is None else replace(frame, buttons=(CLAIM,))
        kind, part = divmod(self.tick, _RIDE)
        moving = (each._replace(progress=part / (_RIDE - 1)) for each in kinds[kind] if each.text != "silence")
        world = World(self._cast(is_over=False), tuple(moving))
        return replace(frame, scene=(world,), outcome=waiting("Outcome", "Running…"))

    @cached_property
    def _order(self) -> list[int]:
        """The processes from the left: the voters come last."""
        voters = {each.number for each in self._voters}
        return sorted(range(len(self.now.names)), key=lambda each: each in voters)

    def _cast(self, is_over: bool) -> tuple[Figure, ...]:
        now, cast = self.now, []
        given_up = {each.number for each in self._voters if is_over and each.values.get(PLAIN_DEEDS)}
        for number in self._order:
            name, sprite = now.names[number], sprite_for(now.setup.cast[now.names[number]])
            if number in now.world.traitors:
                cast.append(Figure(f"{name} (you)", sprite, "gold"))
            else:
                cast.append(Figure(name, sprite, "loyal", is_down=number in given_up))
        at_stake = self.table.sprites
        return (*cast, Figure("", at_stake[is_over and now.is_broken])) if at_stake else tuple(cast)

    def _letters(self, kind: str) -> Iterator[Letter]:
        """The letters of one kind. A loyal broadcast takes one row."""
        now, receivers = self.now, dict[tuple[int, str], list[int]]()
        state = "read" if self.selected is None else "waits"
        for event in (each.act.event for each in now.steps if isinstance(each.act.event, int)):
            sender, to, letter = now.world.envelope(event)
            if letter.kind == kind and sender not in now.world.traitors:
                receivers.setdefault((sender, " ".join(map(readable, letter.values))), []).append(to)
        for (sender, said), group in receivers.items():
            is_all = group == [each.number for each in self._voters]
            whom = "all" if is_all else ", ".join(now.names[each] for each in group)
            ends = self._order.index(sender), self._order.index(group[-1])
            yield Letter(f"{now.names[sender]} → {whom}", said, state, ends=ends)
        lies, (traitor,) = lies_in(now, self.table.lie), now.world.traitors
        for each in self._voters if kind == self.table.lie else ():
            number, ends = lies.get(each.number), (self._order.index(traitor), self._order.index(each.number))
            text, own_state = ("silence", "") if number is None else (str(number), state)
            yield Letter(f"you → {each.name}", text, own_state, "gold", (each.number, 0), "text", ends)

    def _votes(self) -> Pane:
        votes = [each.values[self.table.votes] for each in self._voters]
        senders = [name for name in self.now.names if any(name in each for each in votes)]
        rows = [tuple(Cell(each, "muted") for each in ("from", *senders, "pick"))]
        traitors = self.now.setup.enemy.traitors
        for voter, own in zip(self._voters, votes, strict=True):
            cells = (Cell(readable(own.get(each)), "lie" if each in traitors else "plain") for each in senders)
            pick = readable(voter.values[self.table.pick].get(voter.name))
            rows.append((Cell(f"at {voter.name}"), *cells, Cell(pick, "gold bold")))
        table = Cells(tuple(rows))
        return Pane("Votes", (table,), table.width)

    def _outcome(self) -> Pane:
        lines = [] if self.selected is None else [Line("As it stands:", "muted")]
        for voter in self._voters:
            done: list[Line] = []
            for deed, words in self.table.deeds.items():
                done += (Line(f"{voter.name} {words} {readable(e)}") for e in voter.values.get(f"{deed}()", ()))
                if deed in voter.values.get(PLAIN_DEEDS, ()):
                    done.append(Line(f"{voter.name} {words}", "lie"))
            lines += done or [Line(f"{voter.name} has not decided", "muted")]
        return Pane("Outcome", (Prose(tuple(lines)),))
