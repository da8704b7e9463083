"""Each wrong sample of `chronicle` has a run that proves it wrong, and the enemy finds one by itself."""

import pytest

from engine.checker.liveness.fault_free import fault_free_move
from engine.checker.world.trace import Trace
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.typed.certify import summary
from levels.typed.rulings import read, rule, scores_if_won, tidied
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.sentences import assert_is_true, assert_steps_explain_every_change
from tests.levels.typed.service.samples import NAMES, RIGHT, WRONG, text_of
from tests.levels.typed.service.worlds import PAGE, Game, verdict_in
from tests.soak import larger, soak, soak_except
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

LAST = PAGE.weathers[-1].title
WHOLE_VERDICT = ("slots-right", "backup-wrong-read-alone", "raft-wrong-commits-an-old-term")
"""`make soak` tries these in every weather. The milder ones take most of the time."""


@pytest.mark.parametrize("name", WRONG)
def test_the_stored_run_proves_a_sample_wrong(name):
    world = Game(LAST, text_of(name)).world
    states, moves, calm_since = [world.initial()], [], 0
    for label in WRONG[name].labels:
        assert not world.violation(states[-1])
        move = {each.label: each for each in world.moves(states[-1])}[label]
        if move != fault_free_move(world, states[-1]):
            calm_since = len(states)
        moves.append(move)
        states.append(world.after(states[-1], move))
    failure = world.violation(states[-1])
    if failure:
        trace = Trace(world, tuple(moves), tuple(states), "violation", failure)
        assert_steps_explain_every_change(Narrator(PAGE, Story(read(PAGE, tidied(text_of(name))), trace)))
    else:
        assert states[-1] in states[calm_since:-1]
        failure = world.unmet(states[-1])
    assert failure.goal == WRONG[name].goal


@pytest.mark.parametrize("name", RIGHT)
def test_a_right_sample_serves_calm_clients_and_survives_a_death(name):
    assert scores_if_won(PAGE, text_of(name)).keys() == PAGE.records.keys()


@pytest.mark.parametrize("name", soak_except(WRONG, "raft-wrong-always-truncates"))
def test_the_enemy_refutes_a_wrong_sample_in_the_last_weather(name):
    verdict = verdict_in(LAST, text_of(name))
    assert verdict.holds is False
    assert_is_real(verdict.attack)


@pytest.mark.parametrize(
    "name", [*map(soak, WHOLE_VERDICT), *larger(*(e for e in NAMES if e not in WHOLE_VERDICT))]
)
def test_a_sample_gets_the_verdict_in_its_name(name):
    ruling = rule(PAGE, tidied(text_of(name)))
    assert ruling.verdict.holds is (name in RIGHT), summary(ruling)
    if name in WRONG:
        assert_is_real(ruling.verdict.attack)
        assert_is_true(narrator_of(ruling))
