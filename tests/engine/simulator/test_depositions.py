"""The simulator holds a reply while its receiver is replaced, and delivers it after a new request."""

import pytest

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import follow
from engine.simulator import schedule
from engine.simulator.compiled import compiled_attacker
from levels.typed.rulings import read, rule, tidied
from tests.engine.simulator.late_reply_bugs import BUGS, MISSED, RIGHT, level_of, text_of
from tests.engine.simulator.simulated import weathers_of
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.samples import page_for
from tests.soak import larger_except

pytestmark = pytest.mark.slow

ONLY_THIS_STRATEGY_FINDS = ("bug-03", "bug-06", "bug-08", "bug-09", "bug-10", "bug-12", "bug-13")


@pytest.mark.parametrize("name", BUGS)
def test_an_attack_by_hand_breaks_each_bug_but_not_the_right_protocol(name):
    page, bug = page_for(level_of(name)), BUGS[name]
    setup = next(each for each in page.weathers if each.title == bug["weather"]).setups[0]

    def is_broken(text):
        program = read(page, tidied(text))
        return follow(
            AttackPosition.start(program.within(setup), program.handlers), parse_script(bug["attack"])
        ).is_broken

    assert is_broken(text_of(name))
    assert not is_broken(text_of(bug["right"]))


@pytest.mark.parametrize("name", ONLY_THIS_STRATEGY_FINDS)
def test_the_strategy_finds_a_run_that_the_referee_confirms(name):
    weathers, orders = weathers_of(page_for(level_of(name)), tidied(text_of(name)))
    with compiled_attacker(weathers[0][0], orders, lambda: False, lambda _: None) as attacker:
        jobs = [job for job in schedule.targeted(weathers[-1], 2) if job.strategy == "depositions"]
        assert attacker.shortened(attacker._first_failure(jobs)).path


@pytest.mark.soak
@pytest.mark.parametrize(
    "name",
    [*(each for each in BUGS if each not in MISSED), *larger_except(RIGHT, "chronicle-right-raft-pre-vote")],
)
@pytest.mark.usefixtures("first_failure")
def test_the_bugs_lose_and_the_right_protocols_win(name):
    ruling = rule(page_for(level_of(name)), tidied(text_of(name)), full_proof=False)
    assert ruling.verdict.holds is (name in RIGHT)
    if name in BUGS:
        assert_is_real(ruling.verdict.attack)
