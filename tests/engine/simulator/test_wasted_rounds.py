"""Shortening removes the rounds of a failing run that time out unused."""

import pytest

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.rules import decide
from engine.checker.replay.counterexample import Counterexample
from engine.checker.replay.paths import path_of_acts
from engine.simulator.compiled import compiled_attacker
from levels.typed.rulings import read, tidied
from tests.levels.typed.samples import page_for


def lease(worker, is_late):
    """A worker edits the file and checks its lease, which expires before or after that check."""
    check = [f"deliver {worker} Lock CHECK", "timeout Lock"]
    return [f"deliver Lock {worker} GRANT", f"talk {worker} Store", *(check[::-1] if is_late else check)]


@pytest.mark.parametrize("wasted", ["AB", "ABAB"])
def test_leases_that_expire_unused_are_left_out(wasted):
    page = page_for("expired-lease")
    program = read(page, tidied(page.solutions[0].replace("n < newest", "n < 0")))
    script = [line for worker in wasted for line in lease(worker, is_late=True)]
    script += [*lease("A", is_late=False), "talk B Store Lock", "talk"]
    now = page.target.start(program)
    for decision in parse_script("\n".join(script)):
        now = decide(now, decision)
    found = Counterexample(now.setup, path_of_acts(now.world, now.run.acts))
    with compiled_attacker(now.setup, program.handlers, lambda: False, lambda _: None) as attacker:
        events = [each.event for each in attacker.shortened(found).path]
    kinds = [each if isinstance(each, str) else each.payload.kind for each in events]
    assert (kinds.count("GRANT"), kinds.count("timer")) == (2, 1)
