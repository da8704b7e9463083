"""Finds lines of play: a short one from a failing run, or by trying every move, which proves if none wins."""

from collections import Counter, deque
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Final

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import attempt, crash_points, follow, verbs
from engine.checker.liveness.recovery import RecoveryCheck
from engine.checker.replay.counterexample import translated
from engine.checker.replay.run import AbandonedRunError, FailingRunError
from engine.checker.search.fault_models import is_timely
from engine.checker.world.acts import BELL, DEATH, HEAL, PARTITION, Act, act_of
from engine.checker.world.state import State
from engine.checker.world.trace import Trace
from engine.language.setup import DAWN, RESTART, START

Line = Sequence[Act | Decision]
"""A line of play: single steps and whole decisions, in order.

An act names its message by content, so it keeps its meaning when something before it changes.
"""

_CALM: Final = Decision("calm")
_MAX_WORK: Final = 30_000
"""The number of steps after which the search settles for the shortest line so far."""
MAX_MOVES: Final = 400
"""The most steps of a failing run that are followed."""
_MAX_LEFT_OUT: Final = 2
"""The most processes that a "talk" shortcut leaves out, unless it is between just two."""


def win_like(start: AttackPosition, trace: Trace) -> AttackPosition | None:
    """A short win that follows a failing run, but only until the protocol would fail without more faults."""
    steps = zip(trace.states, trace.moves[:MAX_MOVES], strict=False)
    acts = [
        act_of(trace.world, state, move)._replace(crash=move.crash)
        for state, move in steps
        if move.kind not in ("capture", "hold", "copy")
    ]
    line, now, search = translated(acts, trace.world, start.world), start, _Search()
    for at, act in enumerate(() if start.setup.rounds else line):
        if search.played(now, [_CALM]).is_broken and (win := search.shortest(start, line[:at])):
            return win
        if search.is_spent:
            break
        now = search.played(now, [act])
    return shortest_win(start, line)


def shortest_win(start: AttackPosition, line: Line) -> AttackPosition | None:
    """The winning position that a line leads to, in as few decisions as are easily found; or None."""
    return _Search().shortest(start, line)


class _Search:
    """Shortens winning lines within a limit on work.

    Its version of the move "calm" gives up on a protocol early, so each win must be confirmed.
    """

    def __init__(self) -> None:
        self._work, self._fails = 0, dict[object, bool]()

    @property
    def is_spent(self) -> bool:
        return self._work > _MAX_WORK

    def shortest(self, start: AttackPosition, line: Line) -> AttackPosition | None:
        made = len(start.decisions)
        if not self.played(start, line).is_broken:
            line = [*line, *([Decision("round")] * start.setup.rounds or [_CALM])]
        if not (wins := list(self._shorter_wins(start, line))):
            return None
        while more := list(self._shorter_wins(start, wins[-1].decisions[made:]))[1:]:
            wins += more
        confirmed = (follow(start, each.decisions[made:]) for each in reversed(wins))
        return next((each for each in confirmed if each.is_broken), None)

    def _shorter_wins(self, now: AttackPosition, line: Line) -> Iterator[AttackPosition]:
        """The end of a winning line, and then each improvement in one pass over it."""
        if not (best := self.played(now, line)).is_broken:
            return
        yield best
        while line and not now.is_broken and not self.is_spent:
            before, after = best, self.played(now, line[:1])
            for other in dict.fromkeys(map(tuple, _shortcuts(now, line, after))):
                if (end := self.played(now, other)).is_broken and len(end.path) < len(best.path):
                    line, best = other, end
            if best is before:
                now, line = after, line[1:]
            else:
                yield best

    def played(self, now: AttackPosition, line: Line) -> AttackPosition:
        steps = len(now.steps)
        for each in line:
            if now.is_over:
                break
            if each != _CALM:
                now = follow(now, _decisions_for(now, each) if isinstance(each, Act) else [each])
            elif _CALM.verb not in now.withheld and self._fails_without_faults(now):
                now = replace(now, is_broken=True, previous=now, decision=_CALM)
        self._work += len(now.steps) - steps
        return now

    def _fails_without_faults(self, now: AttackPosition) -> bool:
        key = now.state, now.setup.faults.asynchronous or now.in_flight
        if key not in self._fails:
            recovery = RecoveryCheck()
            try:
                self._fails[key] = bool(recovery.outcome(now.run.fork(), factor=1))
            except (FailingRunError, AbandonedRunError) as error:
                self._fails[key] = isinstance(error, FailingRunError)
            self._work += recovery.steps
        return self._fails[key]


def _shortcuts(now: AttackPosition, line: Line, after: AttackPosition) -> Iterator[Line]:
    """Yield shorter variants of a line: without its first item, or with one decision in place of several.

    `after` is the position after that first item.
    """
    if after is now or after.decision is None:
        return
    yield line[1:]
    first = line[0]
    if after.decision.verb == "lie" and isinstance(first, Act) and isinstance(first.event, int):
        lie = now.world.envelope(first.event)
        copies = (Act(each, now.world.envelope_number(lie._replace(receiver=each))) for each in now.loyal)
        same = [each for each in copies if each in line]
        yield [naming.lie(now, lie.sender, (each.process for each in same), lie.payload), *_without(line, same)]
    elif after.decision.verb in ("deliver", "talk"):
        for talk, done in _talks(now, after.decision):
            if isinstance(first, Act):
                yield [talk, *_without(line, done)]
            else:
                yield from ([talk, *line[at:]] for at in (1, 2))


def _talks(now: AttackPosition, like: Decision) -> Iterator[tuple[Decision, tuple[Act, ...]]]:
    """The different talks that include the first two processes of a decision, each with its acts."""
    pair = {naming.process_of(now, each) for each in like.words[:2]}
    others, seen = [each for each in now.loyal if each not in pair], set[tuple[Act, ...]]()
    sizes = range(max(0, len(others) - _MAX_LEFT_OUT), len(others))
    groups = (sorted({*pair, *more}) for size in sizes for more in combinations(others, size))
    for group in ((), sorted(pair), *groups):
        if after := attempt(now, talk := naming.about(now, "talk", group)):
            done = tuple(after.run.acts[len(now.steps) :])
            if done not in seen:
                seen.add(done)
                yield talk, done


def _without(line: Line, acts: Iterable[Act]) -> Line:
    rest = list(line)
    for each in acts:
        if each in rest:
            rest.remove(each)
    return rest


def _decisions_for(now: AttackPosition, act: Act) -> Iterator[Decision]:
    whole = _decision_for(now, act._replace(crash=None))
    if whole and act.crash == 0 and whole.verb != "ask":
        yield naming.about(now, "crash", [act.process])
        return
    yield from filter(None, [whole])
    if act.crash is not None:
        yield naming.about(now, "crash", [act.process], str(act.crash))


def _decision_for(now: AttackPosition, act: Act) -> Decision | None:
    """The decision that causes a step, or None if the step happens by itself or cannot happen."""
    process, event, _ = act
    if event in (START, RESTART, DAWN):
        return None
    if event in (BELL, HEAL):
        return Decision("round" if event == BELL else "heal")
    if event == DEATH:
        return naming.about(now, "kill", [process])
    if event == PARTITION:
        return naming.about(now, "cut", sorted({*now.cut_off, process}))
    if isinstance(event, int):
        sender, _, message = now.world.envelope(event)
        if sender in now.world.traitors:
            return naming.lie(now, sender, [process], message)
        if event in now.in_flight:
            return naming.about_message(now, "deliver", now.in_flight, now.in_flight.index(event))
        if event in (earlier := now.repeatable):
            return naming.about_message(now, "repeat", earlier, earlier.index(event))
    choices = naming.timer_choices(now) | naming.client_choices(now)
    return next((decision for decision, each in choices.items() if each == act), None)


# Tries every move that the attacker can still make. Unlike the simulator, this can prove that none wins.
#
# The budget of a position's run limits each search, by raising `OutOfStepsError`.

_CALM_STEPS: Final = 100
"""The extra steps charged for the move "calm", whose run is watched for more steps than it counts itself."""


def is_enumerable(now: AttackPosition) -> bool:
    """Whether all moves can be listed. A traitor's lies cannot."""
    return "lie" not in verbs(now)


def win_within(start: AttackPosition, moves: int) -> AttackPosition | None:
    """The shortest win within `moves` more moves, or None if there is none."""
    is_pool = _is_pool(start)
    seen, layer = set[Hashable](), [start]
    for _ in range(moves):
        earlier, layer = layer, []
        for after in (each for now in earlier for each in _successors(now, is_pool)):
            if after.is_broken:
                return after
            if (key := (_key(after, is_pool), tuple(sorted(after.in_flight)))) not in seen:
                seen.add(key)
                layer.append(after)
    return None


def safe_states(start: AttackPosition) -> set[State] | None:
    """Prove that no number of moves wins: return a superset of the reachable states, or None without a proof.

    Talks, holds, and cuts at which messages only wait are left out, since single deliveries can do the same.
    Positions that differ only in their pools of messages are merged, which can only help the attacker.
    """
    shortcuts = {"talk", "hold"} if start.setup.faults.partitions else {"talk", "hold", "cut", "heal"}
    start = replace(start, held=(), apart=frozenset(), withheld=start.withheld | shortcuts)
    is_pool = _is_pool(start)
    reached, queue = {_key(start, is_pool): start}, deque([start])
    while queue:
        now = queue.popleft()
        if reached[_key(now, is_pool)] is not now:
            continue
        for after in _successors(now, is_pool):
            if after.is_broken:
                return None
            known = reached.get(key := _key(after, is_pool))
            reached[key] = _merged(known, after) if known else after
            if reached[key] is not known:
                queue.append(reached[key])
    return {each.state for each in reached.values()}


def _merged(known: AttackPosition, other: AttackPosition) -> AttackPosition:
    """A position with the messages of both. It is `known` itself if that has them all."""
    if not (missing := Counter(other.in_flight) - Counter(known.in_flight)):
        return known
    run = known.run.fork()
    run.network.in_flight += missing.elements()
    return replace(known, run=run)


def can_crash(now: AttackPosition) -> bool:
    return "crash" in verbs(now) and any(map(now.run.may_crash, now.loyal))


def _is_pool(now: AttackPosition) -> bool:
    """Whether the attacker picks each message that arrives, so that their order and spare ones don't matter."""
    faults = now.setup.faults
    in_order = {"talk", "round"} if faults.asynchronous else {"talk", "round", "calm"}
    return bool(faults.reorders) and not (verbs(now) & in_order or is_timely(now.setup) or can_crash(now))


def _key(now: AttackPosition, is_pool: bool) -> Hashable:
    """A key that equivalent positions share.

    It leaves out the messages in flight if they are a pool. While a crash is possible, the key is the whole
    list of moves, since a crash can rewrite the last steps.
    """
    if can_crash(now):
        return now.decisions
    in_flight = () if is_pool else now.in_flight
    sent = frozenset(now.run.network.sent if now.setup.faults.asynchronous else ())
    return now.state, in_flight, sent, tuple(sorted(now.held)), now.apart


def _successors(now: AttackPosition, is_pool: bool) -> Iterator[AttackPosition]:
    for move in _moves(now, is_pool):
        now.run.budget.spend(_CALM_STEPS if move.verb == "calm" else 1)
        if after := attempt(now, move):
            yield after


def _is_ignored(now: AttackPosition, message: int) -> bool:
    return not now.world.line_count(now.run.cause(now.world.envelope(message).receiver, message))


def _moves(now: AttackPosition, is_pool: bool) -> Iterator[Decision]:
    """Every possible move, and some that the rules refuse. In a pool, it never helps to waste a message."""
    for verb in sorted(verbs(now) - ({"hold", "lose"} if is_pool else set())):
        match verb:
            case "deliver" | "hold" | "lose" | "repeat":
                messages = now.repeatable if verb == "repeat" else now.in_flight
                for at, message in enumerate(messages):
                    if not (is_pool and _is_ignored(now, message)):
                        yield naming.about_message(now, verb, messages, at)
            case "talk" | "cut":
                everybody = range(len(now.names))
                groups = (group for size in everybody for group in combinations(everybody, size + 1))
                yield from (naming.about(now, verb, each) for each in groups)
            case "crash":
                for process in now.loyal:
                    yield naming.about(now, verb, [process])
                    yield from (
                        naming.about(now, verb, [process], str(at)) for at in crash_points(now, process)
                    )
            case "kill":
                yield from (naming.about(now, verb, [each]) for each in now.loyal)
            case "timeout":
                yield from naming.timer_choices(now)
            case "ask" | "done":
                yield from (each for each in naming.client_choices(now) if each.verb == verb)
            case _:
                assert verb in ("heal", "round", "calm"), f"a proof must try every {verb}"
                yield Decision(verb)
