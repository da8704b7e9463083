"""Turns wrong orders into a puzzle: an ordinary level file with one night, which the player's attack wins."""

import hashlib
from dataclasses import replace
from functools import lru_cache
from math import inf
from typing import Any, Final

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.world.goals import JAM
from engine.checker.world.trace import IDLE, Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import ANY, Handlers
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.tricks import trick_towards, tricks
from levels.cards.verdicts import verdicts_of
from levels.format.level import Level
from levels.format.orders.night import Night, Par
from levels.format.orders.reader import INHERITED
from levels.format.orders.stages import nights_of
from levels.stage.turns import unless_stopped

_COPIED: Final = ("source", "slow", "to_self", "words", "letters", "roles", "cards", "goals", "figure")
"""The keys that a puzzle takes from its level. The others have solutions, or are about other orders."""


class NoPuzzleError(Exception):
    """A protocol cannot become a puzzle. The message says why, in one sentence without a full stop."""


@lru_cache(maxsize=16)
def survive_calm(night: Night, orders: Handlers) -> bool:
    """Whether orders work in every situation, as long as nobody interferes."""
    try:
        return not any(board_run(World(setup, orders)).failure for setup in night.all_setups)
    except CodeError:
        return False


def puzzle_par(night: Night, orders: Handlers, limits: SearchLimits = DEFAULT_LIMITS) -> Par:
    """Search for an attack on orders, and return its par.

    Raises `NoPuzzleError`, or `Stopped` if the search is cancelled.
    """
    if night.attack_wins:
        raise NoPuzzleError("tonight's orders are already a puzzle")
    if not survive_calm(night, orders):
        raise NoPuzzleError("these orders fail even if nobody interferes")
    return attack_par(night, orders, limits=limits)


def attack_par(
    night: Night, orders: Handlers, limit: float = inf, limits: SearchLimits = DEFAULT_LIMITS
) -> Par:
    """The par of an attack on orders that are known to work without faults. For `limit`, see `par_of`."""
    verdict = verdicts_of(night).within(limits)(orders)
    if verdict.holds:
        raise NoPuzzleError("these orders hold, so there is no attack to find")
    if verdict.attack is None:
        raise NoPuzzleError("the search cannot tell whether these orders can be broken")
    if (par := par_of(verdict.attack, limit, limits)) is None:
        raise NoPuzzleError("the known attack on these orders cannot be made by hand")
    return par


def puzzle_file(
    level: Level, night: Night, orders: Handlers, origin: str, title: str, limits: SearchLimits = DEFAULT_LIMITS
) -> dict[str, Any]:
    """The content of the level file. `origin` says where the orders come from. Raises as `puzzle_par` does."""
    par, data = puzzle_par(night, orders, limits), level.data
    given = {
        str(block): [f"{card}: {night.cards[card].settings[at]}".removesuffix(": ") for card, at in lines]
        for block, lines in sorted(orders.bodies)
    }
    digest = hashlib.sha256(repr((level.play_digest, night.number, given)).encode()).hexdigest()
    earlier, tonight = data["night"][: night.number], _tonight(level, night)
    goals = {*tonight["goals"], JAM, IDLE}
    diagnoses = (
        {**each, "goal": [goal for goal in each["goal"] if goal in goals]} for each in data.get("diagnosis", ())
    )
    story = f"These orders come from {origin}. They work as long as nobody interferes."
    head = puzzle_head(level, digest, title, f"From “{level.title}”, night {night.number}.", "these orders")
    return {
        **head,
        "to_self": data["format"] > 1,
        "absent": sorted(_people(level) - {name for each in night.setups for name in each.cast}),
        **{key: data[key] for key in _COPIED if key in data},
        "cards": data["cards"] | {id_: card for each in earlier for id_, card in each.get("cards", {}).items()},
        "diagnosis": [each for each in diagnoses if each["goal"]],
        "night": [
            {
                **tonight,
                "title": night.title,
                "story": story,
                "goal": "Break these orders",
                # An impossible night's goal is about losing it.
                "attack": "Make them fail."
                if night.impossible
                else f"Make them miss their goal: “{night.goal}”.",
                "lesson": head["text"]["won"],
                "attack_wins": True,
                "par": par.tricks,
                "proven": par.proven,
                "new": list(night.hand),
                "given": given,
            }
        ],
    }


def puzzle_head(level: Level, digest: str, title: str, before: str, what: str) -> dict[str, Any]:
    lesson = f"A test without faults would have passed {what}. A protocol must survive every run."
    return {
        "format": 2,
        "id": f"break-{level.id[:24].rstrip('-')}-{digest[:8]}",
        "title": title[:60],
        "idea": "One failing run refutes a protocol, however many other runs succeed.",
        "theorem": "Testing can show the presence of bugs, but never their absence (Dijkstra).",
        "text": {"before": before, "won": lesson},
    }


def _tonight(level: Level, night: Night) -> dict[str, Any]:
    """The keys that a night has or inherits. The constants of other nights read as None."""
    earlier = level.data["night"][: night.number]
    replaced = ("enemies", "rule") if night.faults else ("faults",)
    keys = {key: each[key] for each in earlier for key in INHERITED if key in each and key not in replaced}
    setups = [setup for each in nights_of(level) for setup in each.all_setups]
    constants = dict.fromkeys(
        sorted({name for each in setups for name in each.constants} - _people(level)), "None"
    )
    constants |= {name: code for each in earlier for name, code in each.get("constants", {}).items()}
    return {**keys, "constants": constants}


def _people(level: Level) -> set[str]:
    casts = (setup.cast for night in nights_of(level) for setup in night.setups)
    return {name for cast in (*casts, level.data.get("absent", ())) for name in cast}


# The par of an attack: the fewest tricks with which a player can break some orders on the board.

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
    if not known or setup.faults.asynchronous or ANY in (setup.faults.delays, setup.faults.holds):
        return Par(known, proven=not known)
    # No run with more lies can beat the known one.
    enemy = replace(setup.faults, lies=min(setup.faults.lies, known))
    world = World(replace(setup, faults=enemy, narrow=(), searched=None), attack.world.handlers)
    simplest = unless_stopped(_simplest(world, limits.with_states(_PROOF_STATES)), limits)
    if simplest is None:
        return Par(known, proven=False)
    shorter = _by_hand(simplest, limit)
    best = known if shorter is None else min(known, shorter)
    return Par(best, proven=best == simplest.fault_count)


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
        if trace.fault_count > limit:
            return trace.fault_count
    return trace.fault_count if trace.failure else None
