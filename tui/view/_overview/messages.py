"""The Messages section: who sent what in each round, with equal messages on one line."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Final

from engine.signatures.chain import TODAY
from levels.phrases import amount, shown
from tui.view._overview.scene import Section
from tui.view.boards.visibility import Visibility, VisibleMessage
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing, Line
from tui.view.panels.lines import InkLine, prose
from tui.view.protocols import presenter_of

_MARGIN: Final = len("Round 1 ")
_NARROW, _WIDE, _WITH_SEALS = 20, 30, 40
_KINDS: Final = ("orders", "notes", "rows")


def names(sight: Visibility, group: Iterable[int]) -> str:
    """The names of a group of generals, with consecutive lieutenants as ranges: "C L1 L5-L7"."""
    parts: list[str] = []
    for _, members in groupby(enumerate(sorted(group)), lambda at: (at[1] - at[0], at[1] == 0)):
        run = [sight.name(p) for _, p in members]
        parts += [f"{run[0]}-{run[-1]}"] if run[2:] else run
    return " ".join(parts)


@dataclass(frozen=True)
class Rounds(Body):
    """Lists the messages round by round.

    A round's number is in the margin, or in a heading if the section is narrow. Rounds after the `current` one
    are a forecast.
    """

    rounds: tuple[tuple[Line, ...], ...]
    current: int = 0

    def draw(self, room: RenderContext) -> Drawing:
        lines: list[InkLine] = []
        margin = _MARGIN * (room.width >= _WIDE)
        for number, messages in enumerate(self.rounds, 1):
            label, style = f"Round {number}", "gold bold" if number == self.current else "muted"
            if number > self.current > 0:
                label = f"then {number}"
            if not margin:
                lines.append(((": ".join((label, *_KINDS[number - 1 : number])), style),))
            wrapped = (
                line for message in messages for line in prose(message, room.width - margin, room.glyphs)
            )
            for index, line in enumerate(wrapped):
                lines.append(((("" if index else label).ljust(margin)[:margin], style), *line))
        return Drawing(lines)

    def text(self) -> list[str]:
        return [f"Round {number}: {line.text}" for number, lines in enumerate(self.rounds, 1) for line in lines]


def section(
    sight: Visibility, messages: Sequence[VisibleMessage], current: int = 0, none: str = "none"
) -> Section:
    """The Messages section, which lists `messages` by round.

    It ends with the last round that has any, or with `current` if that is later. An empty round shows the text
    `none`.
    """
    last = max((each.round for each in messages), default=current)
    rounds = (
        _lines(sight, [each for each in messages if each.round == n]) for n in range(1, max(last, current) + 1)
    )
    body = Rounds(tuple(tuple(lines) or (Line(none, "muted"),) for lines in rounds), current)
    machine = sight.model.machine
    width = _WITH_SEALS if presenter_of(machine).signed else _WIDE if machine.processes <= 3 else _NARROW
    clock = f": round {current} of {machine.rounds}" * (bool(current) and machine.rounds > 1 and width >= _WIDE)
    return Section(f"Messages{clock}", (body,), width)


def _lines(sight: Visibility, messages: Sequence[VisibleMessage]) -> Iterator[Line]:
    if sight.relays_orders and messages and messages[0].round > 2:
        # Reports about notes are too many to list.
        lies = [each for each in messages if each.lie]
        senders, receivers = ({getattr(each, end) for each in lies} for end in ("sender", "receiver"))
        if lies:
            yield Line(
                f"{names(sight, senders)} → {names(sight, receivers)} {amount(len(lies), 'lies')}", "lie"
            )
        if len(messages) > len(lies):
            yield Line(amount(len(messages) - len(lies), "true reports"))
        return
    readers: dict[tuple[int, str], set[int]] = {}
    for each in sorted(messages, key=lambda each: (each.sender, each.order)):
        readers.setdefault((each.sender, _content(sight, each)), set()).add(each.receiver)
    writers: dict[tuple[str, str, bool], list[int]] = {}
    for (sender, content), group in readers.items():
        to_all = len(group) > 2 and group >= set(sight.processes) - {0, sender}
        key = "all" if to_all else names(sight, group), content, sight.kind(sender) == "traitor"
        writers.setdefault(key, []).append(sender)
    for (to, content, by_traitor), group_of_senders in writers.items():
        yield Line(f"{names(sight, group_of_senders)} → {to} {content}", "lie" if by_traitor else "plain")


def _content(sight: Visibility, message: VisibleMessage) -> str:
    if message.payload is None:
        return "nothing"
    seals = "+".join(map(sight.name, sight.model.machine.seals(message.payload)))
    return f"{'old ' * is_old(message)}{shown(message.order)}{seals and f', sealed {seals}'}"


def is_old(message: VisibleMessage) -> bool:
    """Whether a message is replayed from an earlier day, and the player may know that."""
    return message.lie and getattr(message.payload, "day", TODAY) != TODAY
