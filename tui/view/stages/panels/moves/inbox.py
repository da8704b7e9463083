"""The inbox: the messages that the player's generals have received."""

from collections.abc import Iterable

from levels.phrases import NOTHING, join_names, received_text
from levels.rounds import round_label
from tui.view.board.model import Panel, Slot
from tui.view.draw.body import Row
from tui.view.draw.messages import OPEN
from tui.view.draw.rows import Rows
from tui.view.stages.panels.visibility import Visibility, VisibleMessage

HELP = "The letters that you received, round by round. You cannot change them."
FIXED = "You cannot change a letter that you received."


def panel(sight: Visibility, slot: Slot, sent: bool = False) -> Panel | None:
    """Return None if there are no messages. `sent` also lists the messages that these generals sent."""
    return sight.cached(("inbox", sight.seats, slot, sent), lambda: _panel(sight, slot, sent))


def _panel(sight: Visibility, slot: Slot, sent: bool) -> Panel | None:
    rows = [row for seat in sight.seats for row in _received_rows(sight, seat)]
    if sent:
        rows += list(_sent_rows(sight))
    if not rows:
        return None
    who = join_names([sight.name(p) for p in sight.seats])
    title = "Inbox" if sent else f"Inbox of {who}"
    return Panel("inbox", title, Rows((), tuple(rows)), slot, HELP)


def _received_rows(sight: Visibility, seat: int) -> Iterable[Row]:
    received = [t for t in sight.messages_to.get(seat, ()) if t.round <= sight.rounds_over]
    arrived = {(t.round, t.sender, t.path): t for t in received if t.state == "sent"}
    expected = [
        (len(ballot.about), ballot.about[-1], ballot.about[:-1])
        for ballot in sight.model.machine.ballots(seat, sight.run.now.states[seat])
        if seat not in ballot.about
    ]
    for key in sorted({*expected, *arrived}):
        if key[1] == sight.silenced and key[0] == sight.model.machine.rounds:
            continue
        yield _message_row(sight, key[0], f"from {sight.name(key[1])}", arrived.get(key))


def _message_row(sight: Visibility, round_: int, who: str, message: VisibleMessage | None) -> Row:
    payload = None if message is None else message.payload
    text = NOTHING if payload is None else received_text(sight.model, payload)
    why = FIXED if text != NOTHING else "No letter had arrived by the end of the round."
    return Row((round_label(sight.model.machine, round_), who, text), why=why)


def _sent_rows(sight: Visibility) -> Iterable[Row]:
    for message in sight.visible_messages:
        if message.sender not in sight.seats or message.state in OPEN:
            continue
        text = received_text(sight.model, message.payload) if message.payload is not None else NOTHING
        yield Row(
            (round_label(sight.model.machine, message.round), f"to {sight.name(message.receiver)}", text),
            state="sealed",
            why="You sent this: a loyal general passes on what he heard.",
        )
