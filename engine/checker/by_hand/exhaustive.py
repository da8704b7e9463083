"""Tries every move that the attacker can still make. Unlike the simulator, this can prove that none wins.

The budget of a position's run limits each search, by raising `OutOfStepsError`.
"""

from collections import Counter, deque
from collections.abc import Hashable, Iterator
from dataclasses import replace
from itertools import combinations
from typing import Final

from engine.checker.by_hand import naming
from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import Position
from engine.checker.by_hand.rules import attempt, crash_points, verbs
from engine.checker.search.fault_models import is_timely
from engine.checker.world.state import State

_CALM_STEPS: Final = 100
"""The extra steps charged for the move "calm", whose run is watched for more steps than it counts itself."""


def is_enumerable(now: Position) -> bool:
    """Whether all moves can be listed. A traitor's lies cannot."""
    return "lie" not in verbs(now)


def win_within(start: Position, moves: int) -> Position | None:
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


def safe_states(start: Position) -> set[State] | None:
    """Prove that no number of moves wins: return a superset of the reachable states, or None without a proof.

    Talks, holds, and cuts at which messages only wait are left out, since single deliveries can do the same.
    Positions that differ only in their pools of messages are merged, which can only help the attacker.
    """
    shortcuts = {"talk", "hold"} if start.setup.enemy.partitions else {"talk", "hold", "cut", "heal"}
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


def _merged(known: Position, other: Position) -> Position:
    """A position with the messages of both. It is `known` itself if that has them all."""
    if not (missing := Counter(other.in_flight) - Counter(known.in_flight)):
        return known
    run = known.run.fork()
    run.network.in_flight += missing.elements()
    return replace(known, run=run)


def can_crash(now: Position) -> bool:
    return "crash" in verbs(now) and any(map(now.run.may_crash, now.loyal))


def _is_pool(now: Position) -> bool:
    """Whether the attacker picks each message that arrives, so that their order and spare ones don't matter."""
    enemy = now.setup.enemy
    in_order = {"talk", "round"} if enemy.asynchronous else {"talk", "round", "calm"}
    return bool(enemy.reorders) and not (verbs(now) & in_order or is_timely(now.setup) or can_crash(now))


def _key(now: Position, is_pool: bool) -> Hashable:
    """A key that equivalent positions share.

    It leaves out the messages in flight if they are a pool. While a crash is possible, the key is the whole
    list of moves, since a crash can rewrite the last steps.
    """
    if can_crash(now):
        return now.decisions
    in_flight = () if is_pool else now.in_flight
    sent = frozenset(now.run.network.sent if now.setup.enemy.asynchronous else ())
    return now.state, in_flight, sent, tuple(sorted(now.held)), now.apart


def _successors(now: Position, is_pool: bool) -> Iterator[Position]:
    for move in _moves(now, is_pool):
        now.run.budget.spend(_CALM_STEPS if move.verb == "calm" else 1)
        if after := attempt(now, move):
            yield after


def _is_ignored(now: Position, message: int) -> bool:
    return not now.world.line_count(now.run.cause(now.world.envelope(message).receiver, message))


def _moves(now: Position, is_pool: bool) -> Iterator[Decision]:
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
