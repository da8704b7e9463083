"""The Gold panel, for levels in which messages are paid for from a budget."""

from collections import Counter

from engine.model.journal import Entry
from levels.phrases import amount
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.draw.body import Row
from tui.view.draw.rows import Rows
from tui.view.stage.visibility import Visibility

HELP = (
    "The army's budget and the cost of its letters, including those you are about to send. A letter that "
    "cannot be paid for is not sent."
)


def panels(scene: Snapshot, sight: Visibility | None) -> list[Panel]:
    if sight is None or scene.task or not sight.model.faults.roads.price:
        return []
    rows, left, gold = _account(sight)
    space = (34, sight.model.machine.processes + 2)
    return [Panel("purse", "Gold", Rows((), (*rows, Row((left, gold)))), "side", HELP, plans=space)]


def balance(sight: Visibility) -> str:
    """Describe the gold left after the drafts; "" if messages are free."""
    if not sight.model.faults.roads.price:
        return ""
    _, left, gold = _account(sight)
    return f"The army has {gold} {left}."


def _account(sight: Visibility) -> tuple[list[Row], str, str]:
    """The rows for the purse and the payments, what to call the remainder, and its amount."""
    network, viewers = sight.model.faults.roads, sight.viewers
    known = [e for e in _journal(sight.scene) if viewers is None or e.process in viewers]
    sent = [
        (e.process, e.peer, e.round, 0 if network.paid == "packet" else e.serial)
        for e in known
        if e.kind == "sent"
    ]
    paid = Counter(process for process, *_ in dict.fromkeys(sent))
    unpaid = Counter(e.process for e in known if e.kind == "unpaid")
    what = "messengers" if network.paid == "packet" else "letters"
    rows = [Row(("the army has", amount(network.purse, "gold")))]
    for process in sorted(paid | unpaid):
        missing = f", {unpaid[process]} not paid" if unpaid[process] else ""
        rows.append(Row((f"{what} of {sight.name(process)}", f"- {paid[process] * network.price}{missing}")))
    left = "left" if viewers is None else "left for other letters"
    return rows, left, amount(network.purse - network.price * paid.total(), "gold")


def _journal(snapshot: Snapshot) -> list[Entry]:
    """The journal so far, including the player's drafts."""
    run = snapshot.run.then(*picks_of(snapshot.batch, snapshot.drafts))
    # The other generals' later messages are not known yet.
    return [entry for entry in run.journal if not snapshot.batch or entry.round <= snapshot.run.now.round]
