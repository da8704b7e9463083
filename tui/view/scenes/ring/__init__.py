"""The ring of tents. It needs only messages and decisions, so it fits any protocol."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from itertools import combinations

from engine.actions import Choose, Say
from engine.model import Model
from engine.orders import ATTACK, ORDERS
from levels.phrases import BOTH, format_sentence, initial
from levels.stage.snapshot import Snapshot
from tui.view.board import Board
from tui.view.boards.optional.purse import balance
from tui.view.boards.visibility import Visibility, run_visibility
from tui.view.panels.scene import Scene
from tui.view.scenes.ring import tents
from tui.view.scenes.ring._account import Account
from tui.view.scenes.ring._letters import letters
from tui.view.scenes.ring.picture import MAX_IN_RING, Rider
from tui.view.scenes.ring.scene import Ring

_MARKS = {BOTH: "A+R"} | {order: initial(order) for order in ORDERS}


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    model, goal = snapshot.model, snapshot.goal
    if not isinstance(model, Model) or snapshot.part.role == "general":
        return None
    example = bool(snapshot.over and not snapshot.run.over and goal and goal.expect == "impossible")
    sight = run_visibility(_with_lies(snapshot, model) if example else snapshot, model)
    kinds = {choice.subject.kind for choice in snapshot.batch}
    panel = next((panel for panel in board.panels if panel.first), board.panels[0])
    rows = [row for row in panel.body.choices().values() if row.place is not None] if kinds else []
    make: Callable[..., Ring]
    if kinds == {"seat"}:
        seats = tuple(
            (option.action.value, replace(row, at_once=True, act="take this tent"))
            for option, row in zip(snapshot.batch[0].options, rows, strict=True)
            if isinstance(option.action, Choose)
        )
        make = partial(Ring, seats=seats, covers=("field", panel.id))
    elif kinds <= {"word", "fate", "replay"} and not any(row.sets for row in rows):
        make = partial(Ring, letters=letters(sight, rows), covers=("field",))
    else:
        make = partial(Ring, menu=panel.body, covers=("field", panel.id))
    account, camps, over = tents.account_of(sight), list(tents.tents(sight)), sight.run.over
    open_end = over and sight.viewers is None and bool(account.followers)
    missed = over and goal is not None and (example or not snapshot.holds)
    cause = account.cause() if open_end and missed else None
    marked = cause.process if cause else _odd_one(account) if open_end else None
    if marked is not None:
        check = "" if account.idle else account.cross_check(marked)
        camps[marked] = camps[marked]._replace(marked=True, cross_check=check)
    for seat in sight.seats if example and not account.idle else ():
        camps[seat] = camps[seat]._replace(
            captions=(*camps[seat].captions, ("lying, as an example", "example"))
        )
    army, forecast = tents.is_army(sight), "" if over else tents.outcome(sight)
    small = len(sight.processes) <= MAX_IN_RING
    dawn = army and open_end and ATTACK in sight.decided
    moved_on = any(c.subject.kind == "seat" or account.is_mine(c) for c in sight.run.choices)
    return make(
        tuple(camps),
        roads=_roads(sight) if small else (),
        riders=_riders(sight) if small else (),
        clock=_clock(sight),
        army=army,
        march=float(dawn),
        united=dawn and all(sight.decided[p] == ATTACK for p in sight.loyal),
        mine=sight.seats,
        forecast=forecast and f"As it stands, {forecast}.",
        after=None if sight.stepwise else partial(tents.tents, sight),
        headline="" if example else tents.headline(sight),
        cause="" if example or not missed else cause.sentence if cause else format_sentence(snapshot.why),
        story=(board.status if "seat" in kinds else account.story()) if goal and moved_on and kinds else "",
    )


def _with_lies(snapshot: Snapshot, model: Model) -> Snapshot:
    """Finish the run with the player lying, to illustrate a correct claim that no lie works.

    A commander lies to every second lieutenant, since the same lie to all would be just another order.
    """
    run, seats = snapshot.run, snapshot.part.seats or tuple(snapshot.run.now.traitors)
    while (choice := run.pending) is not None:
        pick, subject = choice.honest, choice.subject
        if subject.kind == "seat":
            pick = len(choice.options) - 1
            seats = tuple(o.action.value for o in choice.options[pick:] if isinstance(o.action, Choose))
        elif (
            choice.owner.seat in seats
            and subject.receiver not in seats
            and (subject.process or subject.receiver % 2)
        ):
            lies = (
                at for at, o in enumerate(choice.options) if isinstance(o.action, Say) and o.label in ORDERS
            )
            pick = next((at for at in (*lies, *range(len(choice.options))) if at != choice.honest), pick)
        run = run.then(pick)
    return replace(snapshot, run=run, preview=None, matters=None, part=replace(snapshot.part, own_view=False))


def _odd_one(account: Account) -> int | None:
    """A loyal tent that differs from the commander or from most others; if possible, one that was lied to."""
    decided = account.sight.decided
    orders = [decided[p] for p in account.followers]
    commanded = decided[0] if account.sight.has_commander else ""
    usual = commanded or max(orders, key=lambda order: (orders.count(order), order == ATTACK))
    touched = {choice.subject.receiver for choice in account.changes}
    return min(
        (p for p in account.followers if decided[p] != usual), key=lambda p: p not in touched, default=None
    )


def _clock(sight: Visibility) -> str:
    """The round, unless the story says enough, and the army's gold."""
    machine, lines = sight.model.machine, [balance(sight)]
    # With a commander, the first round only brings his order.
    now, total = sight.round - sight.has_commander, machine.rounds - sight.has_commander
    if now > 0 and total > 1 and not (sight.run.over or sight.stepwise):
        lines.insert(0, f"{'Notes: round' if sight.has_commander else 'Round'} {now} of {total}")
    return ". ".join(filter(None, lines))


def _roads(sight: Visibility) -> tuple[tuple[int, int], ...]:
    pairs = list(combinations(sight.processes, 2))
    near, network = getattr(sight.model.machine, "neighbours", None), sight.model.faults.roads
    roads = tuple(
        (a, b) for a, b in pairs if (not near or b in near[a]) and network.connects(sight.round, a, b)
    )
    return roads if len(roads) < len(pairs) else ()


def _riders(sight: Visibility) -> tuple[Rider, ...]:
    """The messages sent so far, one per round and link."""
    last = sight.clock if sight.stepwise or sight.run.over else sight.rounds_over
    sent = {
        (t.round, t.sender, t.receiver): t
        for t in sight.visible_messages
        if t.round <= last and t.state in ("sent", "captured")
    }
    return tuple(Rider(*key, _MARKS.get(t.order, "="), t.state == "captured") for key, t in sent.items())
