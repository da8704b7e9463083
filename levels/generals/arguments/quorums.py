"""Quorums: a group that is large enough to decide has more loyal members than there are traitors.

Those members refuse a second value, pass on their “ready” to everyone, and tell a new leader what was
prepared. Each case shows the votes that one member has collected, and asks what they mean for another.

Needs `pbft` or `reliable-broadcast`, with up to 7 generals.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from random import Random
from typing import Final

from engine.model.orders import ORDERS
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from engine.protocols.pbft.machine import Pbft
from engine.util.grammar import number_word, with_verb
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.generals.tasks.handover import NEW, OLD, HandoverTables
from levels.phrases import shown

MAX_MEMBERS: Final = 7
"""The most members that the picture can show."""
_NEWCOMERS: Final = ("Felix", "Greta", "Hugo")
"""Names for the members who join a group with names of its own."""
_BROADCAST_RULE: Final = (
    "A loyal general backs one order, and sends each of his letters to everyone. "
    "A traitor writes only to whom he likes."
)
_HANDOVER_RULE: Final = (
    "A loyal clerk commits only with proof. A traitor can hide a proof, but cannot forge one."
)


@dataclass(frozen=True)
class Vote:
    """A message in a member's column of the picture.

    Attributes:
        row: its index in `Inboxes.rows`; the row after those is the second inbox.
        why: why it belongs to the answer, or why not. Only targets have one.
    """

    member: int
    row: int
    text: str
    why: str = ""


@dataclass(frozen=True)
class Inboxes(Case):
    """One member's quorum, and the inbox of another. The targets are the first of `votes`.

    Attributes:
        titles: the headings of the two inboxes.
        rows: what each row of the first inbox holds.
        results: what each member adds to the second inbox in the end; "" for nothing.
        outcome: what the second member does with that.
    """

    names: tuple[str, ...]
    traitors: frozenset[int]
    titles: tuple[str, str]
    rows: tuple[str, ...]
    votes: tuple[Vote, ...]
    results: tuple[str, ...]
    outcome: str

    def mistake(self, marks: Marks) -> int | None:
        """The first target that is wrongly marked, or else the first that is missing."""
        return min(marks - self.answer or self.answer - marks, default=None)

    def objection(self, marks: Marks) -> str:
        at = self.mistake(marks)
        return "" if at is None else self.votes[at].why


@dataclass(frozen=True)
class _Army:
    """The members of one case. `loyal` is in random order, and the first traitor is the leader."""

    machine: Pbft | ReliableBroadcast
    names: tuple[str, ...]
    traitors: tuple[int, ...]
    loyal: tuple[int, ...]
    values: tuple[str, ...]

    def quorum(self, size: int) -> list[int]:
        """The quorum with the fewest loyal members."""
        return sorted((*self.traitors, *self.loyal[: size - len(self.traitors)]))

    def named(self, members: Collection[int]) -> list[str]:
        return [self.names[member] for member in sorted(members)]


class Quorums(Argument):
    name = "quorums"
    role = "the defender"
    goal = "Show that a second value never wins"
    rule = "A loyal member votes for one request per entry. A traitor can tell each member anything."
    hints = (
        "Think of the worst that a traitor could do to the second inbox.",
        "Count only on loyal members, and only on what the first inbox proves that they said.",
    )
    several = True

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        self._kinds: Sequence[Callable[[_Army], Inboxes]] = (_rival, _new_leader, _rival)
        if isinstance(stage.scenario.machine, ReliableBroadcast):
            self.rule, self._kinds = _BROADCAST_RULE, (_rival,)
        if stage.goal.name == "totality":
            self.goal, self._kinds = "Show that nobody is left out", (_relay, _rival, _relay)
        self._handover = isinstance(stage.task, HandoverTables)
        if self._handover:
            self.goal, self.rule = "Show that the entry survives", _HANDOVER_RULE
            self._kinds = (_new_leader,)

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        machine = stage.scenario.machine
        if not isinstance(machine, Pbft | ReliableBroadcast) or getattr(machine, "mutant", "none") != "none":
            return "the protocol reliable-broadcast, or pbft without a mutant"
        if not machine.faults or max(machine.processes, 3 * machine.faults + 1) > MAX_MEMBERS:
            return f"at most {MAX_MEMBERS} generals, who tolerate one or two traitors"
        proved = stage.goal.name in ("agreement", "totality") and machine.processes > 3 * machine.faults
        if stage.goal.expect == "impossible" and not proved:
            return "the goal of breaking agreement or totality, with more than three generals for each traitor"
        if isinstance(stage.task, HandoverTables) and isinstance(machine, Pbft):
            too_few = stage.goal.expect == "impossible" and stage.task.commits < machine.quorum
            return f"commits = {machine.quorum}, which is a quorum" if too_few else ""
        return ""

    def case(self, series: int, number: int) -> Inboxes:
        """Every third case, or second after a handover, has one more traitor and three more members."""
        period = 2 if self._handover else 3
        army = self._army(Random(f"{series} {number}"), grow=number % period == period - 1)
        return self._kinds[number % len(self._kinds)](army)

    def _army(self, random: Random, grow: bool) -> _Army:
        scenario, own = self.stage.scenario, self.stage.scenario.machine
        assert isinstance(own, Pbft | ReliableBroadcast)
        size = max(own.processes, 3 * own.faults + 1)
        more = grow and size + 3 <= MAX_MEMBERS
        machine = scenario.with_keys({"generals": size + 3 * more, "faults": own.faults + more}).machine
        assert isinstance(machine, Pbft | ReliableBroadcast)
        names = tuple(machine.names)
        if more and own.names[-1] in self.stage.names.values():
            names = (*names[:size], *_NEWCOMERS)
        members = random.sample(range(len(names)), len(names))
        if isinstance(machine, ReliableBroadcast):
            members.sort(key=bool)
        values = random.sample(("r1", "r2") if isinstance(machine, Pbft) else [*map(shown, ORDERS)], 2)
        if self._handover:
            values = [OLD, NEW]
        return _Army(machine, names, (*members[: machine.faults],), (*members[machine.faults :],), (*values,))


def _rival(army: _Army) -> Inboxes:
    """No second value gets a quorum of prepares, or of echoes."""
    machine, names, (value, rival) = army.machine, army.names, army.values
    size, kind = (machine.quorum, "vote") if isinstance(machine, Pbft) else (machine.echoes, "echo")
    kinds, quorum = f"{number_word(size)} {'votes' if kind == 'vote' else 'echoes'}", army.quorum(size)
    first, second = names[army.loyal[0]], names[army.loyal[-1]]
    bound = set(quorum) - set(army.traitors)
    free = frozenset(range(len(names))) - bound

    def why(member: int) -> str:
        if member in bound:
            return f"{names[member]} is loyal and has backed {value}, so will never back {rival}."
        if member in army.traitors:
            return f"{names[member]} is a traitor, and can back both {value} and {rival}."
        return f"Nothing shows that {names[member]} has backed {value}, so {names[member]} may back {rival}."

    return Inboxes(
        story=f"Could {second} still collect {kinds} for {rival}? "
        f"Mark everyone who might send one, including {second}.",
        targets=names,
        answer=free,
        lesson=f"Any {kinds} include a loyal member who has already backed {value}.",
        names=names,
        traitors=frozenset(army.traitors),
        titles=(f"{first} has {kinds} for {value}", f"{second} needs {kinds} for {rival}"),
        rows=(kind,),
        votes=(*(Vote(p, 1, rival, why(p)) for p in range(len(names))), *(Vote(p, 0, value) for p in quorum)),
        results=tuple(rival if p in free else "" for p in range(len(names))),
        outcome=f"At most {len(free)} of the {size} needed: {rival} cannot win",
    )


def _relay(army: _Army) -> Inboxes:
    """Enough of the “ready” messages that made one general act are sure to reach everyone else."""
    machine, names, value = army.machine, army.names, army.values[0]
    assert isinstance(machine, ReliableBroadcast)
    first, second = names[army.loyal[0]], names[army.loyal[-1]]
    echoes, readies = army.quorum(machine.echoes), army.quorum(machine.readies)
    loyal_echoes, needed = number_word(machine.echoes - machine.faults), number_word(machine.echoes)

    def why(member: int, kind: str) -> str:
        if member in army.traitors:
            return f"{names[member]} is a traitor, and need not send {second} anything."
        if kind == "echo":
            return f"The echoes do not help: {loyal_echoes} are loyal, and {second} would need {needed}."
        return f"{second} needs {number_word(machine.support)} “ready” messages, and your marks give him fewer."

    rows = ("echo", "ready")
    votes = [
        Vote(p, row, rows[row], why(p, rows[row])) for row, who in enumerate((echoes, readies)) for p in who
    ]
    helpers = set(readies) - set(army.traitors)
    joining = with_verb(army.named(set(army.loyal) - helpers), "says", "say")
    counted = f"Of {number_word(machine.readies)} who are ready, {number_word(len(helpers))} are loyal"
    return Inboxes(
        story=f"{first} has acted. Mark the fewest of his letters that are sure to reach {second} too, "
        "and make him ready.",
        targets=tuple(f"{vote.text} from {names[vote.member]}" for vote in votes),
        answer=frozenset(at for at, vote in enumerate(votes) if vote.row and vote.member in helpers),
        lesson=f"{counted}. That makes everyone ready, so all act.",
        names=names,
        traitors=frozenset(army.traitors),
        titles=(
            f"{first} got these letters for {value}, and acted",
            f"{second} says “ready” after {needed} echoes or {number_word(machine.support)} “ready” messages",
        ),
        rows=rows,
        votes=tuple(votes),
        results=tuple(
            "ready" if p in helpers else ("+ ready" if p in army.loyal else "") for p in range(len(names))
        ),
        outcome=f"{joining} “ready” too. That makes {number_word(len(army.loyal))}, so {second} acts",
    )


def _new_leader(army: _Army) -> Inboxes:
    """The quorum that a new leader asks shares a loyal member with the one that committed an entry."""
    machine, names, value = army.machine, army.names, army.values[0]
    assert isinstance(machine, Pbft)
    committed, size = army.quorum(machine.quorum), number_word(machine.quorum)
    asked = sorted((*army.traitors, *army.loyal[len(army.traitors) - machine.quorum :]))
    witnesses = set(committed) & set(asked) - set(army.traitors)
    first, second = names[army.loyal[0]], names[army.loyal[-1]]

    def why(member: int) -> str:
        if member in witnesses:
            return f"{names[member]} is loyal and sent a commit, so has proof of {value} and will show it."
        if member in army.traitors:
            return f"{names[member]} is a traitor, and can deny ever seeing {value}."
        return f"{names[member]} sent none of these commits, and may have no proof of {value}."

    return Inboxes(
        story=f"Suppose that {with_verb(army.named(army.traitors), 'lies', 'lie')} and {second} takes over. "
        f"Mark every report that is sure to show proof of {value}.",
        targets=tuple(army.named(asked)),
        answer=frozenset(at for at, member in enumerate(asked) if member in witnesses),
        lesson=f"{with_verb(army.named(witnesses), 'is', 'are')} loyal and in both groups, "
        f"so a new leader cannot miss {value}.",
        names=names,
        traitors=frozenset(army.traitors),
        titles=(f"{first} wrote {value} after {size} commits", f"{second} waits for only {size} reports"),
        rows=("commit",),
        votes=(*(Vote(p, 1, "report", why(p)) for p in asked), *(Vote(p, 0, "commit") for p in committed)),
        results=tuple(value if p in witnesses else "" for p in range(len(names))),
        outcome=f"One proof is enough: {second} must propose {value} again",
    )
