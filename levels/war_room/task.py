"""The task "cluster": poke a running Raft cluster, one move at a time.

After each move, the clock runs until the cluster has settled. All messages take equally long, so the player
can foresee what a move does.

Needs `raft` with up to 5 servers. A message takes 20 ms, a heartbeat is sent every 100 ms, and a move costs one
step. The result `overwrite` is reached if one of the `entries` is overwritten in some log, `survival` if none
is, `service` if every write is made and committed, and `leaderless` if no running server leads at the end.
"""

import re
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Annotated, Any, ClassVar, Final, Literal, Self

from pydantic import Field

from engine.model.cluster.clock import ClusterClock, poke, without_limits
from engine.model.cluster.moment import ImpossiblePoke, Moment, Poke
from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.run import Run
from engine.oracle.explore import explore
from engine.protocols.raft.machine import Raft
from levels.format.build_model import build
from levels.format.clock_table import parse_poke
from levels.format.field_types import Label
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.scenario import Scenario
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.key_text import KeyText
from levels.phrases import format_sentence
from levels.stage.task import Judgement, OracleHint, Repaired, Task, Tier
from levels.war_room.task_goals import RESULTS, ClusterProgress, Standing, verdict

PLAYER: Final = Owner("scheduler")
LATENCY, HEARTBEAT = 20, 100
"""In milliseconds, like all times here."""
MAX_SERVERS: Final = 5

Picks = tuple[str, ...]
_Script = Annotated[tuple[Label, ...], Field(max_length=40)]


class ClusterTables(TaskTables):
    """`[task]` with kind = "cluster"."""

    unit: ClassVar[str] = "moves"
    kind: Literal["cluster"]
    moves: tuple[Label, ...] = Field(
        min_length=1,
        max_length=8,
        description="The pokes to choose from, such as `write to S1`, `crash leader`, `restart S2`, `time out "
        "S3`, `cut off S1 S2`, `heal` or `wait`. Each write can be made once, and a new cut "
        "replaces the old one. The scenario's `crashes` limits how many servers can be down.",
    )
    turns: int = Field(ge=1, le=8, description="How many moves the player has.")
    start: _Script = Field(
        (),
        description="The pokes before the first move. They take no time, and impossible ones are skipped. "
        "`wait` lets the cluster settle, and `wait 40` lets 40 ms pass.",
    )
    ending: _Script = Field((), description="The same, after the last move.")
    settle: int = Field(
        1_000,
        ge=0,
        le=3_000,
        description="The longest time that passes after a move, in ms. 0 stops the clock between moves.",
    )
    timeouts: tuple[Annotated[int, Field(ge=150, le=1_000)], ...] | None = Field(
        None,
        description="The election timeout of all servers, or of each, in ms. With [], only a poke starts an "
        "election, in a term that is new on the candidate's side. Default: random, which slows "
        "`check`.",
    )
    entries: Standing = Field(
        "written",
        description="The entries that `overwrite` and `survival` are about: all, those that a majority held, "
        "or the committed ones.",
    )


@dataclass(frozen=True)
class State:
    """The position after some moves. Two are equal if they have the same future, so a search merges them."""

    picks: Picks = field(compare=False)
    progress: ClusterProgress = field(compare=False)
    key: Hashable


def _parse(text: str, names: Sequence[str]) -> Poke | int | None:
    """A poke, the time of "wait 40", or None for "wait", which lasts until the cluster has settled."""
    if not text.lower().startswith("wait"):
        return parse_poke(text, names)
    if found := re.fullmatch(r"wait(?: +([0-9]{1,4}) *(?:ms)?)?", text.lower()):
        return int(found[1]) if found[1] else None
    raise ValueError("write “wait”, or up to 9999 milliseconds as in “wait 40”")


class Cluster(Task[State]):
    """Choose one of a few pokes in each turn."""

    kind = "cluster"
    tables = ClusterTables
    takes_turns = True
    roles = (PLAYER,)
    results = tuple(RESULTS)
    promises = True
    repairs = True
    shows_drafts = False
    act = "play"

    def __init__(self, stage: Stage, scenario: Scenario, terms: ClusterTables) -> None:
        self.stage, self.terms = stage, terms
        # Counting steps would select version 3 of the rules, in which heartbeats do not restart timers.
        self.model = without_limits(build(scenario.with_rules_at_most(4)))
        self.clock = ClusterClock(self.model, scenario.seed, (LATENCY, LATENCY), self._duration)
        self._most_crashed = scenario.value("crashes") or scenario.processes
        self._steps = {
            t: _parse(t, scenario.machine.names) for t in (*terms.start, *terms.moves, *terms.ending)
        }
        pokes = {move: step for move in terms.moves if isinstance(step := self._steps[move], Poke)}
        self.clients = {move: step.target for move, step in pokes.items() if step.kind == "request"}
        self.at = lru_cache(maxsize=4_096)(self._at)
        self._choice = lru_cache(maxsize=4_096)(self._offered)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        machine, terms = stage.scenario.machine, stage.task
        assert isinstance(terms, ClusterTables)
        if not isinstance(machine, Raft) or machine.processes > MAX_SERVERS:
            yield Problem(("task",), f"a cluster needs the protocol raft with at most {MAX_SERVERS} servers")
            return
        if len(terms.timeouts or ()) not in (0, 1, machine.processes):
            yield Problem(("task", "timeouts"), "give one timeout for all servers, one for each, or none")
        if len({move.lower() for move in terms.moves}) < len(terms.moves):
            yield Problem(("task", "moves"), "list each move only once")
        for key in ("start", "moves", "ending"):
            for at, text in enumerate(getattr(terms, key)):
                try:
                    _parse(text, machine.names)
                except ValueError as wrong:
                    yield Problem(("task", key, at), str(wrong))

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, ClusterTables)
        return cls(stage, stage.scenario, stage.task)

    # The clock.

    def _duration(self, process: int, key: str) -> tuple[int, int] | None:
        timeouts = self.terms.timeouts
        if key == "heartbeat":
            return HEARTBEAT, HEARTBEAT
        if key != "election" or timeouts is None:
            return self.model.machine.timer_duration(process, key)
        return (timeouts[process % len(timeouts)],) * 2 if timeouts else None

    def _poked(self, moment: Moment, wanted: Poke) -> Moment:
        """Without timers, a candidate cannot retry by itself, so it skips the terms that its side has used."""
        after = poke(self.clock, moment, wanted)
        assert after.last_poke is not None
        made = after.last_poke.poke
        if made.kind == "timeout" and self.terms.timeouts == ():
            side = after.running(after.side_of(made.target))
            own = side.pop(made.target)
            if own.role == "candidate" and any(state.term >= own.term for state in side.values()):
                return self._poked(after, made)
        return after

    def _settled(self, moment: Moment, since: int) -> bool:
        """Whether a heartbeat has changed nothing, and no side that can elect a leader is still without one."""
        changed = max([since, *(change.time for change in moment.changes[-1:])])
        if moment.now.wire or moment.time - changed < HEARTBEAT:
            return False
        sides = (up for side in moment.groups if len(up := moment.running(side)) > len(moment.sides) / 2)
        return self.terms.timeouts == () or None not in map(self.model.machine.current_leader, sides)

    def moments(self, moment: Moment, text: str) -> Iterator[Moment]:
        """The moments during a poke or a wait. A poke that is impossible is skipped."""
        step, since = self._steps.get(text), moment.time
        if isinstance(step, Poke):
            with suppress(ImpossiblePoke):
                moment = self._poked(moment, step)
        yield moment
        end = since + (0 if isinstance(step, Poke) else self.terms.settle if step is None else step)
        while moment.time < end and (step is not None or not self._settled(moment, since)):
            yield (moment := self.clock.run_until(moment, min(end, moment.time + LATENCY)))

    def script(self, picks: Picks) -> tuple[str, ...]:
        """The pokes and waits of the last turn."""
        if not picks:
            return self.terms.start
        waits = ("wait",) if isinstance(self._steps[picks[-1]], Poke) else ()
        return (picks[-1], *waits, *(self.terms.ending if len(picks) == self.terms.turns else ()))

    def _at(self, picks: Picks) -> State:
        progress = self.at(picks[:-1]).progress if picks else ClusterProgress(self.clock.start())
        for text in self.script(picks):
            *_, last = self.moments(progress.moment, text)
            progress = progress.then(last, self._steps.get(text))
        now, time = (moment := progress.moment).now, moment.time
        due = (
            *((m.sender, m.receiver, m.payload, moment.flights[m.serial].end - time) for m in now.wire),
            *(m.serial in moment.lost for m in now.wire),
            *((timer, span.end - time) for timer, span in moment.timers.items()),
        )
        # Random timeouts depend on the number of steps.
        dice = now.steps if self.terms.timeouts is None else 0
        written = frozenset(move for move in picks if move in self.clients)
        past = written, progress.standings, progress.erased, progress.writes, now.noted
        return State(picks, progress, (len(picks), now.states, now.crashed, moment.groups, due, dice, past))

    # The transition relation.

    def _allows(self, state: State, move: str) -> bool:
        """Whether a move is possible, and does something. Each client has only one write."""
        moment, step = state.progress.moment, self._steps[move]
        if not isinstance(step, Poke):
            return True
        if move in self.clients and move in state.picks:
            return False
        try:
            after = poke(self.clock, moment, step)
        except ImpossiblePoke:
            return False
        if step.kind in ("split", "heal"):
            return set(after.groups) != set(moment.groups)
        if step.kind == "timeout":
            return after.now.states != moment.now.states
        return len(after.now.crashed) <= self._most_crashed

    def _offered(self, picks: Picks) -> tuple[Choice, ...]:
        state, goal = self.at(picks), self.stage.goal
        stays_reached = goal.verb == "break" or goal.name in ("overwrite", "service")
        if len(picks) == self.terms.turns or (stays_reached and self.judge(state, over=True).reached):
            return ()
        options = tuple(Option(move, cost=1) for move in self.terms.moves if self._allows(state, move))
        subject = Subject("spinner", text=f"move {len(picks) + 1}")
        return (Choice(PLAYER, subject, options, 0, "steps"),) if options else ()

    def initial(self) -> State:
        return self.at(())

    def batch(self, configuration: State, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        return self._choice(configuration.picks) if owners is None or PLAYER in owners else ()

    def advance(self, configuration: State, option: int) -> tuple[State, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        return self.at((*configuration.picks, self.batch(configuration)[0].options[option].label)), ()

    # The goal and the oracle.

    def sentence(self) -> str:
        goal = self.stage.goal
        return RESULTS.get(goal.name) or f"{goal.verb} {goal.name}"

    def judge(self, now: State, over: bool) -> Judgement:
        if not over:
            return Judgement(None, "you have moves left")
        return verdict(self.model, now.progress, self.stage.goal, self.terms.entries, [*self.clients.values()])

    def repaired(self, now: State) -> Repaired | None:
        """The same moves in the repaired scenario, in which equal timeouts are random."""
        if (repair := self.stage.repair) is None:
            return None
        equal = len(self.terms.timeouts or ()) == 1
        terms = self.terms.model_copy(update={"timeouts": None} if equal else {})
        better = Cluster(self.stage, self.stage.scenario.with_keys(repair.scenario), terms)
        before, after = (task.judge(task.at(now.picks), over=True).why for task in (self, better))
        return Repaired(repair.says, before, after)

    def hint(self, run: Run[State], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier == 1:
            return OracleHint(1, "A leader needs a majority of all servers, both to be elected and to commit.")
        line = explore(run, lambda end: bool(self.judge(end, over=True).reached)).witness
        if line is None and run.picks:
            return OracleHint(
                tier, KeyText("You can no longer win from here. {Press} {undo} to take back a move.")
            )
        if line is None or run.over:
            return OracleHint(tier, "You are done." if line else "Nobody can reach this goal.")
        moves = line.now.picks[len(run.picks) :]
        if tier == 2:
            return OracleHint(2, format_sentence(f"One solution ends with “{moves[-1]}”"))
        return OracleHint(3, f"Play “{moves[0]}”.", place=0, label=moves[0])
