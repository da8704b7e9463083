"""What happened to a planned army in one run: who told whom what, and how the deciding tent counted."""

from dataclasses import dataclass, replace
from functools import cached_property

from engine.model.orders import ATTACK, ORDERS
from engine.oracle.plans.narrow_roads import describe_congestion
from engine.util.grammar import amount, join_names, number_word, upper, with_verb
from levels.phrases import shown
from tui.view.draw.toned import wording_for
from tui.view.generals.exhibits.ring import picture
from tui.view.generals.headline import account_of
from tui.view.stage.account import Account
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import Visibility, VisibleMessage

Block = tuple[str, ...]
"""A title and its lines."""
Leg = tuple[int, int, str]
"""A sender, a receiver, and the order that passed between them."""
WIDTH = 30
MAX_LINES = 4
"""The number of lines that may list the traitors' letters. Longer attacks are summarised."""


@dataclass(frozen=True)
class ArmyReport:
    """The account of a finished run. `broken` is whether the army failed in it."""

    sight: Visibility
    broken: bool

    @cached_property
    def marked(self) -> int | None:
        """The tent that went wrong, or else the one that came closest; None if there is nothing to explain."""
        decided, followers = self.sight.decided, self._account.followers
        if not followers or not self.sight.has_commander or not {decided[p] for p in followers} <= set(ORDERS):
            return None
        if not self.broken:
            at_risk = followers if self._how else filter(self._misread, followers)
            return min(at_risk, key=self._safety, default=None)
        orders = [decided[p] for p in followers]
        usual = decided[0] or max(orders, key=lambda order: (orders.count(order), order == ATTACK))
        if not decided[0] and (odd := self._account.odd_one()) is not None:
            return odd
        return min((p for p in followers if decided[p] != usual), key=self._safety, default=None)

    def sentence(self) -> str:
        """What the enemy did, and its effect at the marked tent; "" if that is not known."""
        traitors = sorted(self.sight.run.now.traitors)
        if traitors and not self.broken and all(t.sender not in traitors for t in self.sight.visible_messages):
            who = join_names([self.sight.name(p) for p in traitors])
            return f"No letter passes through {who}, so none is altered."
        if self.marked is None:
            return ""
        process, decided = self.marked, self.sight.decided
        name, does = self.sight.name(process), f"{decided[process]}s"
        why = self._why(process)
        if not self.broken:
            lead = ("No lies work. In this try, " if self._told else "") + (self._how and f"{self._how}, ")
            if lead:
                lead += "but "
            others = " with the others" if len(self._account.followers) > 1 else ""
            return upper(f"{lead}{name} still {why}, and {does}{others}.")
        other = next((p for p in self._account.followers if decided[p] != decided[process]), None)
        if decided[0]:
            contrast = f"against {self.sight.name(0)}'s order"
        elif other is not None:
            contrast = f"while {self.sight.name(other)} {decided[other]}s"
        else:
            return ""
        return upper(f"{self._how and f'{self._how}: '}{name} {why}, and {does} {contrast}.")

    def unused_roads(self) -> str:
        return self._account.unused_roads()

    def attack(self) -> Block:
        """What the traitors sent."""
        lines = self._lies()
        if len(lines) > MAX_LINES:
            senders = sorted({t.sender for t in self._told})
            lines = [f"{amount(len(self._told), 'lies')} from {', '.join(map(self.sight.name, senders))}"]
        if self._congestion:
            lines.append(f"{self._congestion}.")
        return ("The attack:" if self.broken else "An attack that fails:", *lines) if lines else ()

    def count(self) -> Block:
        """The votes or sealed orders at the marked tent, by sender."""
        if self.marked is None:
            return ()
        sight, account = self.sight, self._account
        tent = picture.tents(sight)[self.marked]
        captions = (*(account.routes(self.marked) or account.evidence(self.marked)), *tent.captions)
        lines = (wording_for(each, WIDTH) for each in captions)
        misread = self._misread(self.marked)
        return (f"At {sight.name(self.marked)}:", *([f"He misreads {misread}."] if misread else []), *lines)

    def legs(self) -> tuple[Leg, ...]:
        """On a map, each step of the routes by which the marked tent got its orders."""
        letters = () if self.marked is None else self._account.route_letters(self.marked)
        return tuple((t.sender, t.receiver, t.order) for t in letters)

    def cross_check(self) -> Block:
        """The count that settled one of the marked tent's votes."""
        if self.marked is None:
            return ()
        # The account prefers a note that its seats lied about. It would call a single seat "you".
        traitors = tuple(sorted(self.sight.run.now.traitors))
        account = account_of(replace(self.sight, seats=traitors if traitors[1:] else ()))
        return tuple(account.cross_check(self.marked).splitlines())

    @cached_property
    def _congestion(self) -> str:
        return "" if self.sight.model.faults.roads.capacity is None else describe_congestion(self.sight.run)

    @cached_property
    def _account(self) -> Account:
        return account_of(self.sight)

    @cached_property
    def _told(self) -> list[VisibleMessage]:
        return [t for t in self.sight.visible_messages if t.lie]

    def _misread(self, process: int) -> str:
        """The names of the senders whose words mean the opposite to this tent."""
        senders = dict.fromkeys(t.sender for t in self.sight.messages_to.get(process, ()))
        return join_names(
            [self.sight.name(p) for p in senders if self.sight.model.faults.roads.swaps(p, process)]
        )

    def _safety(self, process: int) -> tuple[int, bool]:
        """Low for a tent with a close vote or a late order, and for one that was lied to."""
        return self._account.margin(process), all(t.receiver != process for t in self._told)

    @cached_property
    def _how(self) -> str:
        """The faults of the run, as a clause; "" if there are none."""
        sight, name = self.sight, self.sight.name
        roads, parts = sight.model.faults.roads, []
        liars = sorted({t.sender for t in self._told if t.payload is not None and not t.forged})
        silent = sorted({t.sender for t in self._told if not t.forged} - set(liars))
        if 0 in liars:
            orders = {t.order for t in sight.visible_messages if t.round == 1}
            if len(orders) > 1:
                parts.append(f"{name(0)} sends different orders")
            liars = liars[len(orders) > 1 :]
        for group, verbs in ((liars, ("lies", "lie")), (silent, ("stays silent", "stay silent"))):
            parts += [with_verb([name(p) for p in group], *verbs)] if group else []
        if forged := sorted({name(t.sender) for t in self._told if t.forged}):
            parts.append(f"a traitor writes in the name of {join_names(forged)}")
        parts += [f"the road {name(cut.a)}-{name(cut.b)} is cut" for cut in roads.cuts]
        if self._congestion:
            parts.append(self._congestion[0].lower() + self._congestion[1:])
        return ", and ".join(parts)

    def _why(self, process: int) -> str:
        """What decided a tent, as a verb phrase."""
        if grounds := self._account.grounds(process):
            return grounds
        ballot = self.sight.ballots(process)[0]
        votes, result = ballot.votes, ballot.result
        won = votes.count(result)
        count = f"counts {number_word(won)} of {number_word(len(votes))} votes for {shown(result)}"
        if won == len(votes):
            count = f"counts every vote as {shown(result)}"
        elif ballot.tie:
            count = f"counts a tie, {number_word(won)} to {number_word(won)}"
        misread = self._misread(process)
        return f"misreads the letters from {misread}, {count}" if misread else count

    def _lies(self) -> list[str]:
        """One line for each false statement, with all its readers. A commander's other orders are included."""
        name, readers = self.sight.name, dict[tuple[str, str], list[str]]()
        split = any(t.round == 1 for t in self._told)
        for t in self.sight.visible_messages:
            if t.lie or (split and t.round == 1):
                said = "nothing" if t.payload is None else shown(t.order)
                if t.path[1:] and t.payload is not None and not presenter_of(self.sight.model.machine).signed:
                    said = f"{name(t.path[-1])} said {said}"
                readers.setdefault((("Forged, " if t.forged else "") + name(t.sender), said), []).append(
                    name(t.receiver)
                )
        senders: dict[str, list[str]] = {}
        for (sender, said), group in readers.items():
            senders.setdefault(f"{' '.join(dict.fromkeys(group))}: {said}", []).append(sender)
        return [f"{' '.join(group)} to {rest}" for rest, group in senders.items()]
