"""The cases of "timeouts" and "delays", against runs of the protocol heartbeats."""

import re
from functools import cache
from itertools import pairwise, product

from engine.model.run import Run
from engine.protocols.asynchronous.heartbeats import DEAD
from levels.format.build_model import build
from levels.format.campaign import shipped
from levels.generals.arguments.delays import NONE_SAFE, Delays
from levels.generals.arguments.timeouts import CRASH, Timeouts
from levels.generals.judges.watch import HOURS, WatchJudge
from tests.earlier_levels import earlier_level

FIRST, SECOND = shipped().level("crashed-or-slow").stages
DEALT = list(product(range(12), range(3)))


@cache
def gives_up(wait: int | None, arrival: int | None) -> bool:
    """Whether the watcher declares the tower dead. Each hour before the answer arrives is one timeout."""
    run = Run(build(FIRST.scenario.with_keys({"patience": wait or HOURS + 1})))
    for _ in range(HOURS if arrival is None else arrival - 1):
        if run.now.decisions[1] is None:
            run = run.then([option.label for option in run.pending.options].index("timeout 1"))
    return run.now.decisions[1] == DEAD


def test_an_answer_is_right_if_it_makes_the_watcher_wrong() -> None:
    cases = [Timeouts(FIRST).case(*at) for at in DEALT]
    assert {case.wait for case in cases} == {*range(1, HOURS), None}
    for case, target in product(cases, range(CRASH + 1)):
        crashed = target == CRASH
        fooled = gives_up(case.wait, None if crashed else target + 1) != crashed
        assert fooled == (not case.objection(frozenset({target})))
    assert not any(case.objection(case.answer) for case in cases)


def test_the_right_wait_is_the_shortest_that_survives_every_night_that_the_words_allow() -> None:
    for case in (Delays(SECOND).case(*at) for at in DEALT):
        limits = [int(found[1]) if (found := re.search(r"at most (\d)", leg)) else HOURS for leg in case.terms]
        arrivals = set(map(sum, product(*(range(1, limit + 1) for limit in limits))))
        safe = [wait for wait in range(1, HOURS) if not any(gives_up(wait, hour) for hour in arrivals)]
        right = [target for target in range(HOURS) if not case.objection(frozenset({target}))]
        assert right == [safe[0] - 1 if safe else NONE_SAFE]
        for wait in range(1, HOURS):
            shown = sum(case.slowest(wait - 1))
            assert (shown in arrivals, shown <= HOURS, gives_up(wait, shown)) == (True, True, wait not in safe)


def test_each_series_has_one_tower_without_a_limit_and_never_the_same_answer_twice() -> None:
    for series in range(12):
        answers = [min(Delays(SECOND).case(series, number).answer) for number in range(3)]
        assert answers.count(NONE_SAFE) == 1
        assert all(one != other for one, other in pairwise(answers))
        assert min(Delays(SECOND).case(series + 1, 0).answer) not in answers


def test_the_hall_votes_on_the_first_case() -> None:
    there, writing, back = Delays(SECOND).case(0, 0).hours
    assert there == back
    assert f"{there} hours each way, and writing the answer at most {writing}." in SECOND.hall.question


def test_timeouts_do_not_prove_anything_about_rides_with_a_limit() -> None:
    bounded = FIRST.model_copy(
        update={"task": FIRST.task.model_copy(update={"enemy": {"ride": 4, "write": 1}})}
    )
    assert (Timeouts.mismatch(FIRST), Timeouts.mismatch(bounded)) == ("", "rides without a time limit")


def test_an_older_file_can_still_ask_how_many_messages_differ() -> None:
    stage = earlier_level("crashed-or-slow").stages[0]
    assert WatchJudge(stage, stage.task).claim_answer("apart") == 0
