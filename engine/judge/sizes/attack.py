"""Looks for a bug that hides behind a size, which short runs never reach.

1. If a copy of the protocol with twice the size fails without any fault, the number is a quorum or another
   exact count. It is left alone.
2. The simulator attacks a copy with a small number in place of the size. If that holds, the protocol is
   probably right for any number.
3. The small copy's failure is stretched to the real size, by `js/search/stretching.js`.

A failure of a copy refutes nothing. If it cannot be stretched, the verdict only says that the size matters.
"""

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import Final

from engine.checker.liveness.typed_runs import calm_run
from engine.checker.replay.counterexample import Counterexample
from engine.checker.search.edge_cases import edge_weather
from engine.checker.world.transitions import World
from engine.judge.sizes.numbers import resized, sizes_in
from engine.language.parse.syntax import CodeError
from engine.language.setup import Enemy, Orders, Setup
from engine.simulator.attacker import Weather
from engine.simulator.compiled import CompiledAttacker

SHARE: Final = 0.12
"""The steps for all of a protocol's sizes, as a share of those that its other attacks have taken."""
MAX_SIZES: Final = 4
"""How many sizes are attacked. The other attacks are least likely to reach the largest, so those are chosen."""
SMALL: Final = 3
"""The number in a small copy."""

type NewAttacker = Callable[[Setup], AbstractContextManager[CompiledAttacker]]
"""Starts an attacker for the protocol in another setup."""


class SizeAttack:
    """Attacks the sizes of a protocol that has survived all other attacks in this fault model."""

    def __init__(
        self, attacker: CompiledAttacker, weather: Weather, orders: Orders, new_attacker: NewAttacker
    ) -> None:
        self._attacker, self._weather, self._orders = attacker, weather, orders
        self._new_attacker = new_attacker
        self.needed: list[int] = []
        """The sizes with which no failure was found, although the protocol fails with `SMALL` instead."""

    def failure(self) -> Counterexample | None:
        """A failing run of the real protocol, if one is found."""
        first = self._weather[0]
        sizes = [size for size, _ in sizes_in(first)[-MAX_SIZES:] if not self._is_exact(size)]
        steps = int(SHARE * self._attacker.steps) // max(1, len(sizes))
        for size in sizes:
            small, used = self._attack_small_copy(size, steps)
            if not small:
                continue
            left = max(steps - used, steps // 3)
            if found := self._attacker.stretched(self._roomiest(small.setup), small.plan, size, SMALL, left):
                return found
            if size > len(first.cast):  # Otherwise it may be a quorum that only a fault brings into play.
                self.needed.append(size)
        return None

    def _is_exact(self, size: int) -> bool:
        [larger] = resized([replace(self._weather[0], enemy=Enemy())], size, 2 * size)
        try:
            return calm_run(World(larger, self._orders)).failure is not None
        except CodeError:
            return True

    def _attack_small_copy(self, size: int, steps: int) -> tuple[Counterexample | None, int]:
        """The copy's confirmed failure, with the real protocol's setup, and the steps that were taken."""
        copies = resized(self._weather, size, SMALL)
        try:
            with self._new_attacker(copies[0]) as attacker:
                found = attacker.glance(copies) or attacker.test_briefly(copies, steps)
                found = found and attacker.in_setup(found, found.setup)
        except CodeError:  # A variable's first value cannot be computed with the small number.
            return None, 0
        return found and found._replace(setup=self._weather[copies.index(found.setup)]), attacker.steps

    def _roomiest(self, setup: Setup) -> Setup:
        """This setup, or an edge case with more clients."""
        if not setup.service:
            return setup
        setups = setup, *edge_weather(self._weather, self._orders)
        return max(setups, key=lambda each: len(each.service.requests) if each.service else 0)
