"""The board of an attack with a forecast: Messages, Votes and Outcome side by side, and no code."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.cached import cached_property
from engine.checker._by_hand.position import Position
from engine.checker._by_hand.rules import readers
from engine.checker._readable import readable
from engine.checker.parse.program import Program
from levels.format.page._attack import ForecastTable
from levels.page._attack.forecast import lies_in
from tui.view.page._board.attack import frame_of
from tui.view.page._board.board import WIDE
from tui.view.page._board.boxes import GAP, Box, Row, joined
from tui.view.page._board.frame import PLAIN_DEEDS, Process
from tui.view.page.wrapping import _paragraph
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.glyphs import Glyphs, spell
from tui.view.panels.lines import InkLine, Span

_TALL: Final = 28


@dataclass(frozen=True)
class ForecastView:
    """Shows the run up to `now`, above the `paragraphs`. While a receiver is `selected`, it is a forecast."""

    table: ForecastTable
    program: Program
    now: Position
    paragraphs: Sequence[Sequence[Span]]
    selected: int | None = None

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
        """Draw the board. If it is too tall, the row of faces is dropped first, and then the last messages."""
        is_tall, text = height >= _TALL, list[InkLine]()
        for each in self.paragraphs:
            text += [()] * bool(text)
            text += _paragraph([(spell(words, glyphs), style) for words, style in each], width)
        left, right = width * 3 // 10 + 1, width // 4
        middle = width - left - right - 2 * GAP
        boxes = [
            Box("Messages", left, self._messages(left, is_tall, glyphs)),
            Box("Votes", middle, Drawing(list(self._votes(is_tall, width >= WIDE)))),
            Box("Outcome", right, Drawing(list(self._outcome(right, is_tall)))),
        ]
        room = height - len(text) - 2
        rows = min(room, max(len(each.drawing.lines) for each in boxes) + is_tall)
        top = [*[()] * is_tall, *self._cast(width), *[()] * is_tall]
        top *= len(top) <= room - rows
        board = joined([Row(rows, boxes)], False, glyphs)
        lines = [*top, *board.lines, ((glyphs.rule * width, "line"),), *text]
        return Drawing(lines, [replace(each, y=each.y + len(top)) for each in board.spots])

    def _cast(self, width: int) -> Iterator[InkLine]:
        now, columns = self.now, list[tuple[Span, ...]]()
        voters = {each.number for each in self._voters}
        for number, (name, role) in sorted(enumerate(now.setup.cast.items()), key=lambda e: e[0] in voters):
            face = "(O_O)" if now.is_broken and number in voters else "(o_o)"
            if number in now.world.traitors:
                columns.append((("(-_o)", "lie bold"), (f"{name} (you)", "lie bold"), (role, "muted")))
            else:
                columns.append(((face, "loyal"), (name, "plain bold"), (role, "muted")))
        for row in zip(*columns, strict=True):
            yield tuple((text.center(width // len(columns)), style) for text, style in row)

    def _messages(self, width: int, is_tall: bool, glyphs: Glyphs) -> Drawing:
        now, lines, spots = self.now, list[InkLine](), list[Spot]()
        lies, (traitor,) = lies_in(now, self.table.lie), now.world.traitors
        for kind, heading in self.table.letters.items():
            lines += [()] * (is_tall and bool(lines))
            lines += ((heading, "muted"),), *self._loyal_messages(kind, glyphs)
            for each in self._voters * (kind == self.table.lie):
                route, said = (
                    f"{now.names[traitor]} {glyphs.right} {each.name}",
                    lies.get(each.number, "silence"),
                )
                spots.append(Spot((each.number, 0), len(lines), 0, width))
                if each.number == self.selected:
                    lines.append(((f"{glyphs.cursor}{route} [{said}]", "gold bold"),))
                else:
                    lines.append(((f" {route} ", "plain"), (f"[{said}]", "lie")))
        return Drawing(lines, spots)

    def _loyal_messages(self, kind: str, glyphs: Glyphs) -> Iterator[InkLine]:
        """The rows for the messages of one kind that loyal processes have sent. A broadcast takes one row."""
        now, receivers = self.now, dict[tuple[str, str], list[str]]()
        for event in (each.act.event for each in now.steps if isinstance(each.act.event, int)):
            sender, to, letter = now.world.envelope(event)
            if letter.kind == kind and sender not in now.world.traitors:
                key = now.names[sender], " ".join(map(readable, letter.values))
                receivers.setdefault(key, []).append(now.names[to])
        for (who, said), names in receivers.items():
            whom = "all" if names == [each.name for each in self._voters] else ", ".join(names)
            yield (f" {who} {glyphs.right} {whom}  ", "plain"), (said, "plain bold")

    def _votes(self, is_tall: bool, is_wide: bool) -> Iterator[InkLine]:
        votes = [each.values[self.table.votes] for each in self._voters]
        senders = [name for name in self.now.names if any(name in each for each in votes)]
        rows: list[list[Span]] = [[(each, "muted") for each in ("from", *senders, "pick")]]
        for voter, own in zip(self._voters, votes, strict=True):
            cells = (
                (readable(own.get(each)), "lie" if each in self.now.setup.enemy.traitors else "plain")
                for each in senders
            )
            pick = readable(voter.values[self.table.pick].get(voter.name))
            rows.append([(f"at {voter.name}", "plain"), *cells, (pick, "gold bold")])
        sizes = [max(len(text) for text, _ in each) for each in zip(*rows, strict=True)]
        for (label, tone), *rest in rows:
            padded = (
                (text.rjust(n + 1 + is_wide), style) for (text, style), n in zip(rest, sizes[1:], strict=True)
            )
            yield from (((label.ljust(sizes[0]), tone), *padded), *[()] * is_tall)

    def _outcome(self, width: int, is_tall: bool) -> Iterator[InkLine]:
        yield (("If you send this:" * (self.selected is not None), "muted"),)
        for voter in self._voters:
            done: list[Span] = []
            for deed, words in self.table.deeds.items():
                done += ((f"{words} {readable(each)}", "plain") for each in voter.values.get(f"{deed}()", ()))
                done += [(words, "lie bold")] * (deed in voter.values.get(PLAIN_DEEDS, ()))
            yield from [()] * is_tall
            yield from _paragraph([(voter.name, "plain"), *(done or [("has not decided", "muted")])], width)
