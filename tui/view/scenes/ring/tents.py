"""The captions of the tents, and the headline that describes the outcome."""

from typing import Any

from engine.machine import Machine
from engine.orders import ATTACK, ORDERS, RETREAT
from levels.phrases import format_sentence, join_names, number_word, shown
from tui.view.boards.visibility import Visibility
from tui.view.scenes.people import given_name
from tui.view.scenes.ring._account import Account
from tui.view.scenes.ring._protocols import Broadcast, Computers, Kings, Seals
from tui.view.scenes.ring._votes import Votes
from tui.view.scenes.ring.picture import Caption, Tent

DecisionReason = tuple[Caption, ...]
"""The lines below a tent that say why it decides as it does."""
_ACCOUNTS: dict[str, type[Account]] = {
    "signed-messages": Seals,
    "phase-king": Kings,
    "reliable-broadcast": Broadcast,
    "majority-vote": Computers,
}


def is_army(sight: Visibility) -> bool:
    return sight.model.machine.names[0] in ("C", "G0", "G1", "L1") and sight.model.machine.verdicts == ORDERS


def account_of(sight: Visibility, after: int | None = None) -> Account:
    """The evidence after a round; by default, as far as the player may look ahead."""
    machine = sight.model.machine
    votes = sight.has_commander and type(machine).ballots is not Machine.ballots
    kind = _ACCOUNTS.get(machine.id, Votes if votes else Account)
    if after is None and kind is Kings and sight.ahead is not sight.run:
        # Phase king recounts in each phase, so the final count would not show the effect of a draft.
        after = sight.round
    if after is None:
        return kind(sight, sight.ahead.now, machine.rounds if sight.ahead.over else sight.rounds_over)
    return kind(sight, next((c for c in sight.ahead.configurations if c.round > after), sight.ahead.now), after)


def tents(sight: Visibility, after: int | None = None) -> tuple[Tent, ...]:
    """The tents now, or as they were after an earlier round."""
    account = account_of(sight, after)
    return tuple(_tent(account, process, verdict=after is None) for process in sight.processes)


def _tent(account: Account, process: int, verdict: bool) -> Tent:
    sight = account.sight
    name, kind, rank = sight.name(process), sight.kind(process), _rank(sight, process)
    mine, given = process in sight.seats, sight.model.inputs[process]
    if kind == "traitor":
        faulty = "traitor" if is_army(sight) else "faulty"
        told = () if sight.run.over else _told(account, process, 0, "was told")
        captions = ((f"you, {faulty}" if mine else faulty,), *told)
        return Tent(name, "gold" if mine else "lie", rank, captions)
    if kind == "unknown":
        told = _told(account, sight.seats[0], process, "told you") if sight.seats else ()
        return Tent(name, "muted", rank, (), evidence=told)
    if kind == "crashed":
        return Tent(name, "muted", rank, (("crashed",),))
    order = sight.decided[process] or sight.leaning[process]
    if rank == "commander":
        return Tent(name, "gold" if mine else given, rank, ((f"orders {shown(given)}", shown(given)),), order)
    if any(choice.subject.kind == "seat" for choice in sight.scene.batch):
        role = (f"plans to {shown(given)}", shown(given)) if given else ("lieutenant",)
        return Tent(name, "loyal", rank, (role,))
    order *= verdict
    return Tent(
        name,
        "gold" if mine else order if order in ORDERS else "loyal",
        rank,
        _verdict(account, process, order) if verdict else (),
        order,
        account.detail(process),
        evidence=account.evidence(process),
    )


def _told(account: Account, receiver: int, sender: int, verb: str) -> DecisionReason:
    """The order in the first letter from one general to another, once it has arrived."""
    letters = account.sight.messages_to.get(receiver, ()) if not account.sight.stepwise else ()
    last = min(account.rounds, account.sight.rounds_over) if account.sight.has_commander else 0
    order = next((t.order for t in letters if t.sender == sender and t.round <= last), "")
    return ((f"{verb} {shown(order)}", shown(order)),) if order in ORDERS else ()


def _rank(sight: Visibility, process: int) -> str:
    machine: Any = sight.model.machine
    if hasattr(machine, "king"):
        if not sight.round and process <= machine.faults:
            return "last king" if process == machine.faults else "later king" if process else "first king"
        return "king" if machine.king(min(sight.round, machine.rounds)) == process else ""
    if process in getattr(machine, "stolen", ()):
        return "seal stolen"
    return "commander" if process == 0 and sight.has_commander and is_army(sight) else ""


def _verdict(account: Account, process: int, order: str) -> DecisionReason:
    sight = account.sight
    if not order and not (sight.run.over and is_army(sight)):
        return ()
    if order and order not in ORDERS:
        return ((sight.model.machine.decision_text(sight.ahead.now.decisions[process]), order),)
    if process in _voted_out(sight):
        verb = "is voted out"
    elif order and not sight.decided[process]:
        verb = f"will {order}"
    else:
        verb = f"{order}s" if order else "waits forever"
    return ((*(f"{reason} {verb}" for reason in account.reason(process)), verb),)


def _voted_out(sight: Visibility) -> tuple[int, ...]:
    """The working computers that the first working one votes to exclude."""
    vote = getattr(sight.model.machine, "voted_out", None)
    voter = next((p for p in sight.loyal if p), None)
    if vote is None or voter is None or sight.viewers is not None or not sight.ahead.over:
        return ()
    return tuple(p for p in vote(sight.ahead.now.states[voter]) if p in sight.loyal)


def outcome(sight: Visibility, without: str = "") -> str:
    """Describe the loyal processes' decisions, except those equal to `without`; "" if unknown."""
    if sight.viewers is not None or not sight.ahead.over or not any(sight.leaning):
        return ""
    groups: dict[Any, list[int]] = {}
    for process in sight.loyal:
        if process or not sight.has_commander:
            groups.setdefault(sight.ahead.now.decisions[process], []).append(process)
    if out := _voted_out(sight):
        return f"{_names(sight, list(out))} {'are' if out[1:] else 'is'} healthy, but voted out"
    groups.pop(without, None)
    parts = []
    for decision, group in sorted(groups.items(), key=lambda item: (item[0] is None, str(item[0]))):
        many = len(group) > 1
        action = (
            "never decide" + "s" * (not many)
            if decision is None
            else sight.model.machine.decision_text(decision, many)
        )
        parts.append(f"{_names(sight, group)} {action}")
    return "; ".join(parts)


def headline(sight: Visibility) -> str:
    text = outcome(sight) if sight.run.over else ""
    orders = {sight.decided[p] for p in sight.loyal}
    if not text or not is_army(sight):
        return text and format_sentence(text)
    attackers = [p for p in sight.loyal if sight.decided[p] == ATTACK]
    if orders == {ATTACK}:
        return "All loyal generals attack together, and the city falls."
    if orders == {RETREAT}:
        return "All loyal generals stay in camp."
    if sight.has_commander and (order := sight.decided[0]):
        return format_sentence(
            f"{_names(sight, [0])} ordered {shown(order)}, but {outcome(sight, without=order)}"
        )
    if len(attackers) == 1 and "" not in orders:
        return format_sentence(f"{_names(sight, attackers)} marches alone and is beaten")
    return format_sentence(text)


def _names(sight: Visibility, group: list[int]) -> str:
    if len(group) > 3:
        return f"{number_word(len(group))} {'generals' if is_army(sight) else 'of them'}"
    # The forecast has to fit on one line.
    return join_names([given_name(sight.name(p)) if sight.run.over else sight.name(p) for p in group])
