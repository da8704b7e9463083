"""The par of an attack: the fewest tricks with which a player can break some orders on the board."""

from dataclasses import replace
from math import inf
from typing import Final

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import ANY
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.tricks import trick_towards, tricks
from levels.format.orders.night import Par
from levels.stage.turns import unless_stopped

_PROOF_STATES: Final = 8_000
"""The limit of the search that proves a par minimal, which is not worth a long wait."""


def par_of(attack: Trace, limit: float = inf, limits: SearchLimits = DEFAULT_LIMITS) -> Par | None:
    """The par in the situation of the enemy's attack; None if that cannot be made on the board.

    Counting stops once it exceeds `limit`, since each trick replays the whole run. Raises `Stopped` if `limits`
    cancel it.
    """
    if (known := _by_hand(attack, limit)) is None:
        return None
    setup = attack.world.setup
    if not known or setup.enemy.asynchronous or ANY in (setup.enemy.delays, setup.enemy.holds):
        return Par(known, proven=not known)
    # No run with more lies can beat the known one.
    enemy = replace(setup.enemy, lies=min(setup.enemy.lies, known))
    world = World(replace(setup, enemy=enemy, narrow=(), searched=None), attack.world.orders)
    simplest = unless_stopped(_simplest(world, limits.with_states(_PROOF_STATES)), limits)
    if simplest is None:
        return Par(known, proven=False)
    shorter = _by_hand(simplest, limit)
    best = known if shorter is None else min(known, shorter)
    return Par(best, proven=best == simplest.tricks)


def _simplest(world: World, limits: SearchLimits) -> Trace | None:
    try:
        return SimplestSearch(world, limits, 0).run()
    except CodeError:
        return None


def _by_hand(attack: Trace, limit: float) -> int | None:
    """The tricks that a player has used when the orders fail, if they imitate an attack; None if they cannot.

    On the board, a run goes on calmly after the last trick, while the enemy can keep choosing for ever.
    """
    trace = board_run(attack.world)
    for _ in range(2 * len(attack.moves)):
        if trace.failure or (trick := trick_towards(attack, trace)) is None or trick not in tricks(trace):
            break
        trace = trick.applied_to(trace)
        if trace.tricks > limit:
            return trace.tricks
    return trace.tricks if trace.failure else None
