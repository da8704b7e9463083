"""What the ring shows of a finished run: the tent to look at, or an example of a lie that fails."""

from engine.model.orders import ATTACK
from tui.view.accounts.base import Account, Cause
from tui.view.stages.scenes.ring.picture import Tent
from tui.view.verdicts.example import shows_example as shows_example
from tui.view.verdicts.example import with_lies as with_lies

_MAX_IN_FULL = 3
"""The number of loyal tents that can all list their senders and still be read at a glance."""


def focused(tents: tuple[Tent, ...], account: Account, cause: Cause | None) -> tuple[Tent, ...]:
    """Mark the deciding tent. In a large army, only it and one that decides otherwise keep their evidence."""
    marked = cause.process if cause else _odd_one(account)
    decided, followers = account.sight.decided, account.followers
    first = followers[0] if marked is None else marked
    compared = next((p for p in followers if decided[p] != decided[first]), first)
    brief = set(followers) - {first, compared} if len(followers) > _MAX_IN_FULL else set()
    return tuple(
        tent._replace(
            evidence=() if p in brief else tent.evidence,
            marked=p == marked,
            cross_check=account.cross_check(p) if p == marked and not account.idle else "",
        )
        for p, tent in enumerate(tents)
    )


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


def as_example(tents: tuple[Tent, ...], account: Account) -> tuple[Tent, ...]:
    """Say at the player's tents that the lies of `with_lies` are not their own."""
    liars = () if account.idle else account.sight.seats
    caption = f"{'lying' if any(t.payload for t in account.lies) else 'silent'}, as an example", "example"
    return tuple(t._replace(captions=(*t.captions, caption)) if p in liars else t for p, t in enumerate(tents))
