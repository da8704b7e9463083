"""The computed explanation of a run of cards is true of it, and a marked line matters to it."""

import re
from dataclasses import replace
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.edits import edits
from levels.cards.explain.diagnosis import alters_run, explain, facts_of
from levels.cards.tricks import possible_part
from tests.levels.cards.examples import random_orders
from tests.levels.cards.whole_enemy_helpers import LEVELS, NIGHTS
from tests.soak import soak_except
from tui.view.cards.run import NightRun

EDITABLE = [
    name for name, night in NIGHTS.items() if name.rpartition("-")[0] in LEVELS and not night.attack_wins
]
each_night = pytest.mark.parametrize(
    "name", soak_except(EDITABLE, "payday-3", "payday-6", "the-voting-urn-1", "granary-key-1", "chat-by-post-1")
)


def attacks(name):
    night, rng = NIGHTS[name], Random(name)
    found = (night.verdict(random_orders(night, rng)).attack for _ in range(15))
    return night, [each for each in found if each]


@each_night
@pytest.mark.usefixtures("shared_verdicts")
def test_the_facts_and_the_marked_lines_are_true_of_random_failures(name):
    night, failing = attacks(name)
    assert failing
    assert_each_fact_happens_in_its_step(night, failing)
    assert_some_edit_of_a_marked_line_changes_the_run(night, failing)


def assert_each_fact_happens_in_its_step(night, failing):
    for attack in failing:
        run = NightRun(night, attack)
        for step, text, line, others in facts_of(night, attack):
            move, plain = attack.moves[step], re.sub("“.*?”", "", text)
            assert (" captures " in plain) is (move.kind == "capture") or "interfere" in text, text
            if re.search(r" captures (?!\d+ letters)", plain):
                assert set(others) == {at for at, each in enumerate(attack.moves) if each.kind == "capture"}
            if f" {night.words.crashes} " in plain:
                assert move.crash is not None, text
            if "a second time" in plain:
                letter = run.journey_ending(step)
                equal = [e for e in run.journeys if e.envelope == letter.envelope and not e.captured]
                assert sum(each.ended is not None and each.ended <= step for each in equal) == 2, text
            if "does not even interfere" in text:
                assert (
                    play(attack.world).moves[: len(attack.moves)]
                    == attack.moves[: len(play(attack.world).moves)]
                )
            if line is not None:
                assert f"“{night.text(attack.world.handlers[run.block(step)][line])}”" in text
                assert line < len(run.reactions[step].lines)


def history(world, moves):
    run = play(world, possible_part(world, moves))
    # A letter to a traitor is never on the road: he has `seen` it at once.
    return [(world.variables(e), [*map(world.envelope, e.in_flight)], e.timers, e.seen) for e in run.states]


def assert_some_edit_of_a_marked_line_changes_the_run(night, failing):
    for attack in failing:
        setup, orders = attack.world.setup, attack.world.handlers
        for told in (explain(night, attack), explain(replace(night, diagnoses=()), attack)):
            if told.line is not None and told.block in night.open:
                own = (e for e in edits(night, orders) if (e.block, e.at) == (told.block, told.line))
                changed = (World(setup, each.applied_to(orders)) for each in own if each.kind != "add")
                before = history(attack.world, attack.moves)
                assert any(history(each, attack.moves) != before for each in changed), told


@pytest.mark.soak
def test_a_useless_line_is_not_marked_even_if_a_crash_follows_it():
    night, block = NIGHTS["paymaster-4"], HandlerId("server", "PAY")
    orders = night.solution | {block: tuple(map(Line, ("listed", "pay", "last", "write", "done")))}
    attack = night.verdict(orders).attack
    assert [alters_run(attack, block, at) for at in (1, 2)] == [True, False]
