"""`the-siege` leads to Byzantine reliable broadcast, and only a correct protocol wins it."""

from dataclasses import replace
from itertools import product
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.edits import edits
from levels.cards.explain.diagnosis import diagnose
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import powers_used, tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.game import moves
from tests.levels.stages import at_stage
from tests.soak import times_scale

pytestmark = pytest.mark.slow

TRAITOR, FAINT, EVERYTHING = nights_of(shipped().level("the-siege"))
CAST = ("Caesar", "Geta", "Numa", "Otho")
ORDERS = ("ATTACK", "RETREAT")


def decisions(votes, lies, quorum):
    """What each loyal lieutenant may do once all loyal votes, and his own lies, have reached him."""
    return [{each for each in ORDERS if [*votes, *own].count(each) >= quorum} for own in lies]


def keeps_its_promises(quorum):
    for votes in product((*ORDERS, None), repeat=3):  # Caesar is the traitor.
        found = decisions(votes, [()] * 3, quorum)
        if len(found[0]) > 1:
            return False
    for wish, lies in product(ORDERS, product([(), *((each,) for each in ORDERS)], repeat=2)):
        if any(each != {wish} for each in decisions((wish, wish), lies, quorum)):
            return False
    return True


@pytest.mark.parametrize(("setting", "quorum"), enumerate((1, 2, 3)))
def test_the_checker_and_plain_counting_agree_that_only_two_votes_work(setting, quorum):
    orders = TRAITOR.solution
    for block in TRAITOR.open:
        lines = (each._replace(setting=setting) if each.card == "act" else each for each in orders[block])
        orders |= {block: tuple(lines)}
    assert TRAITOR.verdict(orders).holds == keeps_its_promises(quorum) == (quorum == 2)


@pytest.mark.parametrize("night", [TRAITOR, EVERYTHING])
def test_any_general_may_be_the_traitor_and_every_goal_always_applies(night):
    assert {setup.faults.traitors for setup in night.setups} == {(each,) for each in CAST}
    assert all(setup.faults.reorders and not setup.constants["SPLIT_ONLY"] for setup in night.setups)
    assert "all wait" in night.goal


def test_in_the_last_stage_any_letter_may_be_lost_and_anybody_may_faint():
    assert all((e.faults.captures, e.faults.victims) == (None, CAST) for e in EVERYTHING.setups)


@pytest.mark.usefixtures("shared_verdicts")
@pytest.mark.parametrize("night", [TRAITOR, EVERYTHING])
def test_each_wrong_design_has_its_own_cause_which_only_a_hint_shows(night):
    found = {name: diagnose(night, night.verdict(orders).attack) for name, orders in night.wrong.items()}
    causes = [each.assumption for each in found.values()]
    assert all(causes)
    assert len(set(causes)) == len(causes)
    assert not any(each.assumption in each.text for each in found.values())


def test_the_cause_of_a_failure_is_one_free_key_away():
    session = at_stage("the-siege", 1)
    session.play(moves.Draft(0, "run"))
    session.play(moves.Dispatch())
    assert session.step.position.next_hint_is_free
    assert "need not tell everybody the same" in session.play(moves.Hint()).hints[-1]


@pytest.mark.parametrize("power", ["lies", "crashes"])
def test_the_players_attack_needs_both_a_lie_and_a_faint(power):
    [setup] = FAINT.setups
    assert verdict([setup], FAINT.solution).attack
    weaker = replace(setup, faults=replace(setup.searched.faults, **{power: 0}), narrow=(), searched=None)
    assert verdict([weaker], FAINT.solution).holds


def test_the_win_shows_a_forgery_a_loss_and_a_faint_in_one_run_that_ends_in_silence():
    [run] = victory_runs(EVERYTHING, EVERYTHING.solution, None)
    used = powers_used(run)
    assert (used.lies, used.captures, used.crashes) == (1, 1, 1)
    assert (run.ending, run.failure) == ("quiet", None)
    assert {each.fields["did"] for each in run.world.view(run.states[-1])["lieutenants"]} == {"ATTACK"}


def can_break_a_goal(world):
    """A plain search of the transition relation, with no reduction."""
    seen, stack = {world.initial()}, [world.initial()]
    while stack:
        state = stack.pop()
        if world.violation(state):
            return True
        for move in world.moves(state):
            after = world.after(state, move)
            after = after._replace(in_flight=tuple(sorted(after.in_flight)), timers=tuple(sorted(after.timers)))
            if after not in seen:
                seen.add(after)
                stack.append(after)
    return False


@pytest.mark.parametrize("seed", range(times_scale(6)))
def test_the_search_with_restarts_agrees_with_a_plain_one(seed):
    """The search skips the moment before a restart, and states that the enemy reaches with fewer faints."""
    rng, orders = Random(seed), EVERYTHING.solution
    waking = HandlerId("lieutenant", "restart")
    orders |= {waking: tuple(map(Line, rng.sample(("turn", "tell", "flee"), rng.randint(1, 2))))}
    orders = rng.choice(list(edits(EVERYTHING, orders))).applied_to(orders)
    setup = EVERYTHING.setups[0]
    safety = tuple(each for each in setup.goals if each.when == "never")
    setup = replace(
        setup, faults=replace(setup.faults, lies=1), goals=safety, narrow=(), searched=None, capacity=12
    )
    assert verdict([setup], orders).holds != can_break_a_goal(World(setup, orders))


def test_a_faint_at_a_lie_sends_no_second_copy_of_it():
    trace = play(World(FAINT.setups[0], FAINT.solution))
    lied = next(each for each in tricks(trace) if "ORDER" in each.text(FAINT, trace)).applied_to(trace)
    for faint in (each for each in tricks(lied) if each.at == 0 and each.kind == "crash"):
        used = powers_used(faint.applied_to(lied))
        assert (used.lies, used.crashes) == (1, 1)
