"""The base class of accounts, with the facts and wording that they share."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from typing import Any, ClassVar, NamedTuple

from engine.model.configuration import Choice
from engine.model.nicknames import label_of
from engine.model.orders import ORDERS
from engine.util.grammar import join_names, number_word, upper
from levels.phrases import initial, shown
from tui.view.draw.toned import YOU, Caption, joined
from tui.view.stage.visibility import Visibility, VisibleMessage

Vote = tuple[int, str]
"""A sender, and the order that is counted for him."""


class Cause(NamedTuple):
    """The tent to mark in the picture, and why the player's try failed there."""

    process: int
    sentence: str


@dataclass(frozen=True)
class Account(ABC):
    """The evidence in the configuration `now`, after `rounds` rounds."""

    sight: Visibility
    now: Any
    rounds: int

    recounts: ClassVar[bool] = False
    """Whether each phase has a count of its own, so that the final one would not show the effect of a draft."""

    @abstractmethod
    def evidence(self, process: int) -> tuple[Caption, ...]:
        """What a tent holds, by sender."""

    def detail(self, process: int) -> str:
        """What the evidence leaves out."""
        return ""

    def rank(self, process: int) -> str:
        """The label beside a tent, if the protocol gives it a special role."""
        return ""

    def voted_out(self) -> tuple[int, ...]:
        """The loyal processes that the others exclude."""
        return ()

    def reason(self, process: int) -> Caption:
        """The words before the decision, such as "2 : 1, so he"."""
        return ()

    def cross_check(self, process: int) -> str:
        """The lines of a count that settled one of the tent's votes."""
        return ""

    def routes(self, process: int) -> list[Caption]:
        """On a map, each copy of the order with the camps that it passed."""
        return []

    def unused_roads(self) -> str:
        """Why the commander sends fewer copies than he has roads; "" if he uses them all."""
        return ""

    def cause(self) -> Cause | None:
        """Why the finished run missed the goal; None if the protocol's own verdict has to say it."""
        return None

    def story(self) -> str:
        """What the player is asked to write in this round."""
        return ""

    def turn_story(self) -> str:
        """What to do now; "" until the player's first move in a level, while its own story applies."""
        snapshot = self.sight.scene
        if snapshot.refused and snapshot.batch and not snapshot.drafts:
            *_, why = snapshot.refused.values()
            return f"That forgery would be thrown away: {why}. So you keep the honest letter, for now."
        moved = any(each.subject.kind == "seat" or self.is_mine(each) for each in snapshot.run.choices)
        is_writing = snapshot.batch and snapshot.batch[0].subject.kind != "seat"
        return self.story() if snapshot.goal and is_writing and moved else ""

    # The report on a plan.

    def grounds(self, process: int) -> str:
        """What decided a tent, as a verb phrase; "" if it was its ballot."""
        return "" if self.sight.ballots(process) else f"is told {shown(self.sight.decided[process])}"

    def margin(self, process: int) -> int:
        """Low for a tent that nearly decided otherwise."""
        return sum(abs(2 * each.attacks - len(each.votes)) for each in self.sight.ballots(process)[:1])

    def odd_one(self) -> int | None:
        """The tent that went wrong under a traitorous commander; None for one of the minority."""
        return None

    def route_letters(self, process: int) -> list[VisibleMessage]:
        """On a map, the letters by which a tent got its orders."""
        return [t for t in self.sent if t.round == 1 or t.payload.to == process] if self.routes(process) else []

    # The run.

    @property
    def sent(self) -> list[VisibleMessage]:
        return [t for t in self.sight.visible_messages if t.payload is not None and t.state == "sent"]

    @property
    def machine(self) -> Any:
        return self.sight.model.machine

    @cached_property
    def followers(self) -> list[int]:
        """The loyal processes, without the commander."""
        return [p for p in self.sight.loyal if p or not self.sight.has_commander]

    @cached_property
    def lies(self) -> list[VisibleMessage]:
        """The player's lies to loyal processes."""
        mine = (t for t in self.sight.visible_messages if t.lie and (t.forged or t.sender in self.sight.seats))
        return [t for t in mine if t.receiver in self.followers]

    @property
    def united(self) -> bool:
        return len({self.now.decisions[p] for p in self.followers}) == 1

    @cached_property
    def changes(self) -> list[Choice]:
        """The letters that the player did not leave as they were."""
        made = zip(self.sight.run.choices, self.sight.run.picks, strict=True)
        return [choice for choice, pick in made if pick != choice.honest and self.is_mine(choice)]

    @property
    def idle(self) -> str:
        """The start of a cause if the player has changed nothing, or else ""."""
        if self.changes:
            return ""
        if self.sight.seats == (0,) and label_of(self.sight.name(0)) == "C":
            return "You changed no order"
        return "You told no lie" if self.sight.seats else "You did not interfere"

    def is_mine(self, choice: Choice) -> bool:
        """Whether a choice is one of the player's letters."""
        if self.sight.seats:
            return choice.subject.kind == "word" and choice.owner.seat in self.sight.seats
        return choice.subject.kind in ("fate", "replay")

    def mishap(self, message: VisibleMessage) -> str:
        """Why a message did not count in its round, or "" if it did."""
        if message.payload is None:
            return "silent"
        if message.state == "captured":
            return "lost"
        return "late" if message.round <= self.sight.rounds_over and message.arrived != message.round else ""

    def vote(self, message: VisibleMessage) -> Vote:
        return message.sender, self.sight.default(message.receiver) if self.mishap(message) else message.order

    # Wording.

    def label(self, process: int) -> str:
        """A process's name in the picture."""
        return YOU if self.sight.seats == (process,) else self.sight.name(process)

    def names(self, *group: int) -> str:
        """The processes' names in a sentence."""
        names = ["you" if self.sight.seats == (p,) else self.sight.name(p) for p in group]
        return join_names(sorted(names, key="you".__eq__))

    def does(self, process: int, many: bool = False) -> str:
        return str(self.machine.decision_text(self.now.decisions[process], many))

    def by_sender(self, votes: Iterable[Vote], notes: dict[int, str] | None = None) -> tuple[Caption, ...]:
        """One line for each order, such as "ATTACK from C, L2". `notes` are remarks about senders."""
        counted = sorted(votes)
        if counted[3:] and len({vote for _, vote in counted}) == 1 and not any((notes or {}).values()):
            order = shown(counted[0][1])
            return ((f"{order} from all {number_word(len(counted))}", f"all {order}", f"all {order[:1]}"),)
        groups = ((order, [p for p, vote in counted if vote == order]) for order in ORDERS)
        return tuple(self.listing(shown(order), group, notes or {}) for order, group in groups if group)

    def listing(self, what: str, senders: Sequence[int], notes: dict[int, str]) -> Caption:
        """Senders with a note come first, because a note at the end seems to apply to the whole list."""
        senders = sorted(senders, key=lambda p: (self.label(p) == "you", not notes.get(p)))
        labels = {p: joined(self.label(p), f" ({notes[p]})" if notes.get(p) else "") for p in senders}
        alone = {0, *self.sight.seats, *filter(notes.get, senders)}
        ranges: list[str] = []
        for _, group in groupby(enumerate(senders), lambda at: (at[1] - at[0], at[1] in alone and (at[1],))):
            run = [labels[p] for _, p in group]
            ranges += [f"{run[0]}-{run[-1]}"] if run[2:] else run
        return (
            joined(f"{what} from ", joined(*labels.values(), between=", ")),
            joined(f"{what} from", *labels.values(), between=" "),
            joined(f"{what} from ", joined(*ranges, between=", ")),
            joined(f"{what}:", *ranges, between=" "),
            f"{len(senders)} {what}",
            f"{len(senders)} {initial(what)}",
        )


def tally(votes: Sequence[str]) -> str:
    """Such as "2 : 1", in the order of the lines of `by_sender`."""
    return " : ".join(str(votes.count(order)) for order in sorted(ORDERS, key=lambda o: o not in votes))


def score(votes: Sequence[str], winner: str) -> str:
    """Such as "two to one"."""
    won = votes.count(winner)
    return f"{number_word(won)} to {number_word(len(votes) - won) if len(votes) > won else 'none'}"


class Facts(Account):
    """The account of any other protocol: the facts that its machine reports."""

    def evidence(self, process: int) -> tuple[Caption, ...]:
        """There is room for one fact, preferably a count."""
        facts = sorted(self._facts(process), key=lambda fact: not any(map(str.isdigit, fact[1])))
        return tuple((f"{key} {value}", value) for key, value in facts[:1])

    def detail(self, process: int) -> str:
        facts = self._facts(process)
        return upper("; ".join(map(" ".join, facts))) if facts[1:] else ""

    def _facts(self, process: int) -> list[tuple[str, str]]:
        facts = self.machine.facts(process, self.now.states[process])
        return [(key, shown(value)) for key, value in facts if value]


# Finds the reports that a general did not get in time, for which the default order is counted.


def missing_reports(account: "Account", process: int, about: tuple[int, ...]) -> dict[int, str]:
    """Sender -> "silent", "lost", "late" or "", for each report to `process` on the value at a path."""
    letters = account.sight.messages_to.get(process, ())
    return {t.sender: account.mishap(t) for t in letters if about in (t.path, (*t.path, t.sender))}
