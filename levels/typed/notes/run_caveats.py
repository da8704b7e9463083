"""Says what a failing run leaves out."""

from collections.abc import Iterator

from engine.checker.liveness.fault_free import MAX_LETTERS, MAX_TIMEOUTS, PATIENCE, PATIENT_STEPS
from engine.checker.liveness.recovery import SERVICE_HURRY
from engine.checker.world.trace import Trace


def run_caveats(attack: Trace) -> Iterator[str]:
    if attack.failure and attack.ending == "cut":
        hurry = SERVICE_HURRY if attack.world.enemy.clients else 1
        yield (
            f"The search waits for {PATIENCE * MAX_TIMEOUTS // hurry:,} timeouts or {PATIENCE * MAX_LETTERS:,} "
            f"letters in a row (more after a long fault), and at most {PATIENT_STEPS:,} steps in all."
        )
    if attack.world.enemy.twins and attack.states[-1].lies:
        yield "Steps that only the traitor's copies needed are left out."
