"""The task "blame": lie so that every loyal lieutenant notices, but could blame somebody else.

The protocol is oral messages with one relay round. The goal depends on whom the lieutenants suspect, not on
their decisions. They know the number of traitors; f traitors can hide among up to 3f generals.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from heapq import heappop, heappush
from itertools import combinations, count
from typing import Any, Literal, Self

from engine.model.configuration import Choice, Configuration
from engine.model.journal import Entry
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.epistemic.possible_traitors import (
    Contradiction,
    consistent_sets,
    contradictions,
    explains,
    received_orders,
)
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import join_names, number_word
from levels.format.build_model import build
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.phrases import shown
from levels.stage.solution import Solution, line_of
from levels.stage.task import Change, Judgement, OracleHint, Task, Tier, move_hint
from levels.stage.turns import Turns

Picks = tuple[int, ...]

MAX_GENERALS = 6
"""The largest army for which the search takes less than a second."""


class BlameTask(TaskTables):
    """`[task]` with kind = "blame"."""

    kind: Literal["blame"]


class Blame(Task[Picks]):
    """Choose the traitors' letters in a run of oral messages with one relay round."""

    kind = "blame"
    tables = BlameTask
    roles = ("traitor",)
    results = ("blame",)
    seat_keys = ()

    def __init__(self, model: Model) -> None:
        self.protocol = model
        self.seats = frozenset(model.faults.traitors)
        self._cached_search = cache(self._search)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        if stage.scenario.protocol != "oral-messages":
            yield Problem(("scenario", "protocol"), "this task needs the protocol oral-messages")
        elif stage.scenario.processes > MAX_GENERALS:
            yield Problem(("scenario", "generals"), f"this task supports at most {MAX_GENERALS} generals")
        elif stage.scenario.processes > 3 and stage.scenario.depth != 1:
            yield Problem(("scenario", "depth"), "more than 3 generals can only have one round of notes here")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        return cls(build(stage.scenario, stage.player, stage.cast))

    def at(self, picks: Picks) -> Run[Configuration]:
        return Run(self.protocol, picks)

    def minimal_suspects(self, run: Run[Configuration]) -> dict[int, tuple[frozenset[int], ...]]:
        """Loyal lieutenant -> the minimal sets of traitors that explain his letters."""
        found = {p: consistent_sets(run, p, len(self.seats)) or () for p in self.loyal(run)}
        return {p: tuple(s for s in sets if not any(t < s for t in sets)) for p, sets in found.items()}

    def loyal(self, run: Run[Configuration]) -> list[int]:
        return [p for p in self.protocol.loyal(run.now) if p]

    def can_blame(self, lies: Sequence[Contradiction]) -> bool:
        """Whether these contradictions can be explained without blaming the player."""
        pairs = {lie.suspects for lie in lies}
        others = sorted({p for pair in pairs for p in pair - self.seats})
        sizes = range(len(self.seats) + 1)
        return any(explains(traitors, pairs) for size in sizes for traitors in combinations(others, size))

    def hides_from(self, run: Run[Configuration], general: int) -> bool:
        """Whether a lieutenant knows of a lie, and can explain all his letters without the player."""
        lies = contradictions(received_orders(run, general))
        return bool(lies) and self.can_blame(lies)

    # The transition relation is that of the protocol.

    def initial(self) -> Picks:
        return ()

    def choice(self, configuration: Picks) -> Choice | None:
        return self.at(configuration).pending

    def batch(self, configuration: Picks, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        return self.protocol.batch(self.at(configuration).now, owners)

    def advance(self, configuration: Picks, option: int) -> tuple[Picks, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        return (*configuration, option), ()

    # The goal and the oracle.

    def sentence(self) -> str:
        return "the loyal lieutenants notice a lie, but cannot tell who told it"

    def judge(self, now: Picks, over: bool) -> Judgement:
        run = self.at(now)
        if not run.over:
            return Judgement(None, "you still have letters to send")
        loyal = self.loyal(run)
        exposed = [p for p in loyal if not self.hides_from(run, p)]
        if not exposed:
            if len(loyal) > 2:
                return Judgement(True, f"{self._names(loyal)} cannot tell who lied")
            suspicions = [f"{self.protocol.name(p)} suspects {self.suspects(run, p)}" for p in loyal]
            return Judgement(True, ", and ".join(suspicions))
        return Judgement(False, f"{self._names(exposed[:1])} {self.why(run, exposed[0])}")

    def suspects(self, run: Run[Configuration], general: int) -> str:
        """Each group of traitors that explains a lieutenant's letters: "C, or L3 and L4"."""
        groups = self.minimal_suspects(run)[general]
        return (", or " if any(len(group) > 1 for group in groups) else " or ").join(map(self._group, groups))

    def _group(self, traitors: Collection[int]) -> str:
        alone = len(self.seats) == 1
        names = ["you" if alone and p in self.seats else self.protocol.name(p) for p in sorted(traitors)]
        return join_names(names) or "nobody"

    def why(self, run: Run[Configuration], general: int) -> str:
        """Why a lieutenant does not blame somebody else, as a phrase that follows his name."""
        heard = received_orders(run, general)
        lies = contradictions(heard)
        if not lies:
            return f"sees no lie: all his letters say {shown(heard[0,])}"
        sets = self.minimal_suspects(run)[general]
        known = [p for p in sorted(self.seats) if all(p in traitors for traitors in sets)]
        if not known:
            who = " or ".join(self.protocol.name(p) for p in sorted(self.seats))
            return f"knows that {who} lied: they contradict each other"
        liar = known[0]
        who, whom = ("it was you", "you") if len(self.seats) == 1 else (f"{self._names([liar])} lied", "him")
        if any(lie.suspects == {liar} for lie in lies):
            return f"knows that {who}: a loyal general is never silent"
        against = sorted({p for lie in lies if liar in lie.suspects for p in lie.suspects - {liar}})
        most = len(self.seats)
        return (
            f"knows that {who}: {self._names(against)} contradict {whom}, and at most {number_word(most)}"
            f" {'lies' if most == 1 else 'lie'}"
        )

    def _names(self, generals: Collection[int]) -> str:
        return join_names([self.protocol.name(p) for p in generals])

    def best(self, start: Picks, drafts: Picks = ()) -> Run[Configuration] | None:
        """The cheapest winning run that begins with the picks sent (`start`) and then `drafts`, or None."""
        return self._cached_search((*start, *drafts))

    def _search(self, picks: Picks) -> Run[Configuration] | None:
        number = count()
        ahead = [(0, next(number), self.at(picks))]
        while ahead:
            cost, _, run = heappop(ahead)
            if run.pending is None:
                if all(self.hides_from(run, p) for p in self.loyal(run)):
                    return run
            elif all(self.can_blame(contradictions(received_orders(run, p))) for p in self.loyal(run)):
                # An exposed liar stays exposed, so other runs are pruned.
                for pick, option in enumerate(run.pending.options):
                    heappush(ahead, (cost + option.cost, next(number), run.then(pick)))
        return None

    def solve(self, turns: Turns, start: Run[Picks], limits: SearchLimits) -> Solution:
        best = self.best(start.picks)
        if best is None:
            because = Explanation(
                "every behaviour covered", "Whatever you write from here, somebody finds you out."
            )
            return Solution("impossible", "lies", None, because, 1, argument=(because.text,))
        end = start.then(*best.picks[len(start.picks) :])
        because = Explanation("least-cost search", "Fewer lies either go unnoticed or give you away.")
        par = lies_told(end) - lies_told(start)
        return Solution("winnable", "lies", par, because, 1, end, told=lambda: line_of(turns, start, end))

    def hint(self, run: Run[Picks], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        several = len(self.seats) > 1
        if tier == 1:
            if several:
                return OracleHint(1, "Pick a lieutenant you lie to. How many of his letters contradict you?")
            return OracleHint(1, "Read his letters from his point of view. Who else could be lying?")
        if tier == 2:
            if several:
                most = number_word(len(self.seats))
                return OracleHint(2, f"At most {most} lie. So each lieutenant needs {most} others to blame.")
            return OracleHint(2, "You can blame a false order on somebody else, but not a missing letter.")
        if self.best(run.picks) is None:
            return OracleHint(3, "Your letters have already given you away. Undo the last round.")
        batch = self.batch(run.now)
        drafted = [choice.option(drafts.get(place)).label for place, choice in enumerate(batch)]
        best = self._nearest(run.picks, batch, drafted)
        changes = [
            Change(place, label, f"{choice.subject.text}: {shown(label)}.")
            for place, choice in enumerate(batch)
            if (label := choice.options[best.picks[len(run.picks) + place]].label) != drafted[place]
        ]
        return move_hint(changes, "These letters are right: send them.")

    def _nearest(self, sent: Picks, batch: Sequence[Choice], drafted: Sequence[str]) -> Run[Configuration]:
        """The cheapest winning run that keeps the longest possible prefix of the drafts."""
        kept: Picks = ()
        for choice, label in zip(batch, drafted, strict=True):
            pick = choice.index(label)
            if pick is None or self.best(sent, (*kept, pick)) is None:
                break
            kept = (*kept, pick)
        best = self.best(sent, kept)
        assert best is not None
        return best

    def reference_answers(self, reference: Reference, done: int, run: Run[Picks]) -> Mapping[int, str]:
        # The two rounds can have different numbers of letters.
        first = len(run.picks)
        labels = reference.picks[first : first + len(self.batch(run.now))]
        if not labels:
            raise ValueError("the reference ends before the goal is reached")
        return dict(enumerate(labels))


def lies_told(run: Run[Picks]) -> int:
    return sum(choice.options[pick].cost for choice, pick in zip(run.choices, run.picks, strict=True))
