"""What the driver needs from a simulator."""

from collections.abc import Sequence

from engine.checker.replay.counterexample import Counterexample
from engine.checker.search.verdicts import Reach
from engine.language.setup import Setup

SetupGroup = Sequence[Setup]
"""One fault model: a setup for each input."""


class Attacker:
    """Attacks one protocol with seeded runs. Each call tries new ones, and returns any that fails.

    This base class tries none, which leaves the verdict to the exact search.

    Attributes:
        steps: the number of steps simulated so far.
        reach: how far its runs have got.
        saturated: the counted outputs that have reached their limit.
    """

    def __init__(self) -> None:
        self.steps, self.reach, self.saturated = 0, Reach(), set[str]()

    @property
    def never_ran(self) -> tuple[int, ...]:
        """The lines of the protocol that no run has reached, if that is known."""
        return ()

    def glance(self, group: SetupGroup) -> Counterexample | None:
        """Try a few runs, which find most mistakes."""
        return None

    def test(self, group: SetupGroup) -> Counterexample | None:
        """Run the standard attack, which each fault model gets unless a small exact search has proved it."""
        return None

    def test_inputs(self, generated: SetupGroup, effort: int) -> Counterexample | None:
        """Attack with the inputs that a level generates."""
        return None

    def test_longer(self, group: SetupGroup, effort: int, has_failed: bool) -> Counterexample | None:
        """Simulate more runs under one fault model, and return a failing one, or None.

        It is for the hardest models that have passed so far without a proof. It takes fewer steps with
        `has_failed`, which is set after a failure under another model, and for edge cases.
        """
        return None

    def shortened(self, found: Counterexample) -> Counterexample:
        """A failing run without needless steps."""
        return found

    def in_setup(self, found: Counterexample, setup: Setup) -> Counterexample | None:
        """The same run with milder faults, shortened, if it still fails."""
        return None
