"""The Gold panel, for levels in which messages are paid for from a budget."""

from collections import Counter

from engine.model.journal import Entry
from engine.util.grammar import amount
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Panel
from tui.view.draw.body import Row
from tui.view.draw.rows import Rows
from tui.view.stage.visibility import Visibility

HELP = (
    "The army's budget, and what each general pays in turn, including the letters that you are about to send. "
    "A letter that cannot be paid for is not sent."
)


def panels(snapshot: Snapshot, sight: Visibility | None) -> list[Panel]:
    if sight is None or snapshot.task or not sight.model.faults.roads.price:
        return []
    network, (paid, unpaid), turns = sight.model.faults.roads, _payments(sight), _turns(sight)
    what = "messengers" if network.paid == "packet" else "letters"
    rows = [Row(("the army has", amount(network.purse, "gold")))]
    for process in turns or sorted(paid | unpaid):
        cost = f"- {paid[process] * network.price}" if process in paid | unpaid or sight.run.over else "?"
        missing = f", {unpaid[process]} not paid" if unpaid[process] else ""
        turn = f"{turns[process]}: " if turns else ""
        rows.append(Row((f"{turn}{what} of {sight.name(process)}", cost + missing)))
    rows.append(Row((_remainder(sight), amount(_gold_left(sight), "gold"))))
    space = (39, sight.model.machine.processes + 2)
    return [Panel("purse", "Gold", Rows((), tuple(rows)), "side", HELP, plans=space)]


def balance(sight: Visibility) -> str:
    """Describe the gold left after the drafts; "" if messages are free."""
    network = sight.model.faults.roads
    return f"{_gold_left(sight)} of {network.purse} gold {_remainder(sight)}" if network.price else ""


def payment_notes(sight: Visibility) -> dict[int, str]:
    """For each general, his turn to pay and what he has paid, as far as the player knows; {} if nobody pays."""
    price = sight.model.faults.roads.price
    if not price:
        return {}
    (paid, unpaid), notes = _payments(sight), {}
    for process, turn in _turns(sight).items():
        has_paid = process in paid | unpaid or sight.run.over
        notes[process] = f"{turn}: {paid[process] * price} gold" if has_paid else f"pays {turn}"
    return notes


def _turns(sight: Visibility) -> dict[int, str]:
    """Each general's turn to pay, such as "2nd", in that order; {} if it would give a traitor away.

    A commander has the first round to himself. In any round, the loyal pay by seat, and then the traitors.
    """
    traitors = set(sight.ahead.now.traitors)
    if sight.viewers is not None and not (traitors and traitors == set(sight.seats)):
        return {}
    commander = [0] if sight.has_commander else []
    others = sorted(sight.processes[len(commander) :], key=lambda process: process in traitors)
    return {process: _ordinal(turn) for turn, process in enumerate([*commander, *others], 1)}


def _ordinal(number: int) -> str:
    suffixes = {} if 10 < number % 100 < 20 else {1: "st", 2: "nd", 3: "rd"}
    return f"{number}{suffixes.get(number % 10, 'th')}"


def _payments(sight: Visibility) -> tuple[Counter[int], Counter[int]]:
    """How many letters or messengers each general has paid for, and for how many there was no gold."""
    is_per_trip = sight.model.faults.roads.paid == "packet"
    known = [e for e in _journal(sight.scene) if sight.viewers is None or e.process in sight.viewers]
    sent = {(e.process, e.peer, e.round, 0 if is_per_trip else e.serial) for e in known if e.kind == "sent"}
    return Counter(process for process, *_ in sent), Counter(e.process for e in known if e.kind == "unpaid")


def _gold_left(sight: Visibility) -> int:
    network, (paid, _) = sight.model.faults.roads, _payments(sight)
    return network.purse - network.price * paid.total()


def _remainder(sight: Visibility) -> str:
    return "left" if sight.viewers is None else "left for other letters"


def _journal(snapshot: Snapshot) -> list[Entry]:
    """The journal so far, including the player's drafts."""
    run = snapshot.run.then(*picks_of(snapshot.batch, snapshot.drafts))
    # The other generals' later messages are not known yet.
    return [entry for entry in run.journal if not snapshot.batch or entry.round <= snapshot.run.now.round]
