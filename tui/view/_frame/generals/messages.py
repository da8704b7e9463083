"""The rows of Messages for an army: who sent what in each round, with equal letters in one row."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from engine.signatures.chain import TODAY
from levels.given_names import given_name
from levels.phrases import amount, shown
from tui.view._frame.description import Letter
from tui.view._frame.generals.army import PROTOCOLS, SMALL
from tui.view.boards.visibility import Visibility, VisibleMessage


def name(sight: Visibility, process: int) -> str:
    return given_name(sight.name(process)) if len(sight.processes) <= SMALL else sight.name(process)


def names(sight: Visibility, group: Iterable[int]) -> str:
    """The names of a group of generals. In a large army, consecutive lieutenants are ranges: "C L1 L5-L7"."""
    if len(sight.processes) <= SMALL:
        return ", ".join(name(sight, p) for p in sorted(group))
    parts: list[str] = []
    for _, members in groupby(enumerate(sorted(group)), lambda at: (at[1] - at[0], at[1] == 0)):
        run = [sight.name(p) for _, p in members]
        parts += [f"{run[0]}-{run[-1]}"] if run[2:] else run
    return " ".join(parts)


def route(sight: Visibility, sender: int, receiver: int) -> str:
    you = sight.seats if len(sight.seats) == 1 else ()
    return " → ".join("you" if p in you else name(sight, p) for p in (sender, receiver))


def heading(text: str) -> Letter:
    return Letter("", text, tone="muted")


def queue(
    sight: Visibility, messages: Sequence[VisibleMessage], current: int = 0, drafts: Sequence[Letter] = ()
) -> tuple[Letter, ...]:
    """The rows of all rounds. From the `current` one on, letters wait, and the player's `drafts` lead it."""
    last = max((current, *(each.round for each in messages)))
    rows: list[Letter] = []
    for number in range(1, last + 1):
        own = list(drafts) if number == current else []
        own += _rows(sight, [e for e in messages if e.round == number], waits=0 < current <= number)
        if own and last > 1 and len(sight.processes) > 3 and not sight.stepwise:
            rows.append(heading(f"Round {number}"))
        rows += own
    return tuple(rows)


def _rows(sight: Visibility, messages: Sequence[VisibleMessage], waits: bool) -> Iterator[Letter]:
    usual = "waits" if waits else "read"
    if sight.relays_orders and messages and messages[0].round > 2:
        # Reports about notes are too many to list.
        for group in filter(None, ([e for e in messages if e.lie], [e for e in messages if not e.lie])):
            ends = (names(sight, {getattr(each, end) for each in group}) for end in ("sender", "receiver"))
            state, tone = ("false", "lie") if group[0].lie else (usual, "plain")
            yield Letter(" → ".join(ends), amount(len(group), "reports"), state, tone)
        return
    readers: dict[tuple[int, str, str], set[int]] = {}
    for each in sorted(messages, key=lambda each: (each.sender, each.order)):
        readers.setdefault((each.sender, content(sight, each), _state(sight, each, usual)), set()).add(
            each.receiver
        )
    writers: dict[tuple[str, str, str], list[int]] = {}
    for (sender, text, state), receivers in readers.items():
        if len(sight.processes) <= SMALL:
            for receiver in sorted(receivers):
                yield Letter(route(sight, sender, receiver), text, state, _tone(state), ends=(sender, receiver))
        else:
            to_all = len(receivers) > 2 and receivers >= set(sight.processes) - {0, sender}
            writers.setdefault(("all" if to_all else names(sight, receivers), text, state), []).append(sender)
    for (to, text, state), senders in writers.items():
        yield Letter(f"{names(sight, senders)} → {to}", text, state, _tone(state))


def _tone(state: str) -> str:
    return "plain" if state in ("read", "waits", "") else "lie"


def _state(sight: Visibility, message: VisibleMessage, usual: str) -> str:
    """Only a letter that is false is called a lie. A traitor's own order, or a true copy of it, is not."""
    if message.state == "captured":
        return "lost"
    if message.payload is None:
        return ""
    if sight.stepwise:
        usual = "waits" if message.arrived < 0 else "read"
    if is_old(message):
        return "old"
    if message.lie and message.round > 1 and sight.relays_orders:
        return "a lie"
    return "traitor" if sight.kind(message.sender) == "traitor" else usual


def content(sight: Visibility, message: VisibleMessage) -> str:
    """A letter's text. Its seals follow in brackets."""
    if message.payload is None:
        return "nothing"
    if sight.model.machine.id not in PROTOCOLS:
        return sight.message_text(message.payload)
    seals = " ".join(map(sight.name, sight.model.machine.seals(message.payload)))
    return f"{shown(message.order)} ({seals})" if seals else shown(message.order)


def is_old(message: VisibleMessage) -> bool:
    """Whether a message is replayed from an earlier day, and the player may know that."""
    return message.lie and getattr(message.payload, "day", TODAY) != TODAY
