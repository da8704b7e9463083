"""The level on the Two Generals accepts only orders that earn its lessons, and names each main mistake."""

from dataclasses import replace
from importlib.resources import files
from random import Random

import pytest

from engine.standing_orders.search import verdict
from engine.standing_orders.setup import Block, Line
from engine.standing_orders.trace import play
from engine.standing_orders.world import World
from levels.io.toml_source import source_of
from levels.standing_orders.explain import diagnose, steps_of
from levels.standing_orders.tricks import tricks
from levels.standing_orders.victory import victory_runs
from tests.levels.standing_orders.examples import nights_in, random_orders
from tests.soak import soak

FILE = files("levels") / "campaign/01-two-armies/march-at-dawn.toml"
NIGHTS = COPIES, ANSWERS, SILENCE, HAWKS, EXPERT, DIE, BET = nights_in(source_of(FILE.read_bytes(), FILE.name))


def title(value):
    return getattr(value, "title", None) if value in NIGHTS else None


def letters(trace):
    steps = (step.fields for step in steps_of(trace))
    return [(step["event"], step["captured"]) for step in steps if step["event"] in ("ORDER", "NOTE")]


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (COPIES, "one order", "still had a pigeon"),
        (COPIES, "two orders and an answer", "waited for a NOTE"),
        (COPIES, "decide, then read the omens", "before he looked at the omens"),
        (COPIES, "send, then read the omens", "in spite of the omens"),
        (ANSWERS, "a third order", "no pigeon for another"),
        (ANSWERS, "two answers", "captured both"),
        (SILENCE, "copies alone", "only Narses knew"),
        (SILENCE, "one complaint", "Narses still had a pigeon"),
        (SILENCE, "always complain", "as a warning"),
        (SILENCE, "nobody heeds the complaint", "still meant to march"),
        (DIE, "one pebble for each letter", "no pigeons left"),
        (DIE, "no head start", "from 0 to 2 pebbles"),
        (DIE, "copies", "Two ORDERs in a row"),
    ],
    ids=title,
)
def test_each_main_mistake_is_named(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def earns_the_lesson(night, orders):
    calm = play(World(night.setups[0], orders))
    kinds = [kind for kind, _ in letters(calm)]
    unanswered = play(World(night.setups[0], orders | {Block("leader", "NOTE"): ()}))
    if night is COPIES:
        return kinds.count("ORDER") == 2 and not unanswered.failure
    if night is ANSWERS:
        return kinds.count("NOTE") == 3 and unanswered.failure.goal == "partner-alone"
    if night is SILENCE:
        heard, unheard = victory_runs(HAWKS, orders, None)
        lost = {("ORDER", True), ("NOTE", True)}
        return set(letters(heard)) == {("ORDER", False)} and set(letters(unheard)) == lost
    [shown] = victory_runs(DIE, orders, None)
    return kinds == ["ORDER", "NOTE"] * 2 and letters(shown)[3:] == [("NOTE", True)]


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("count", [15, soak(1000)])
@pytest.mark.parametrize("night", [night for night in NIGHTS if not night.attack_wins], ids=title)
def test_random_orders_get_a_diagnosis_or_earn_the_lesson(night, count):
    rng = Random(count)
    for orders in dict.fromkeys((night.solution, *(random_orders(night, rng) for _ in range(count)))):
        if attack := night.verdict(orders).attack:
            assert 0 < len(diagnose(night, attack).cause) <= 150, orders
            if attack.failure.goal == "idle":
                assert verdict([replace(each, prompt=False) for each in night.setups], orders).attack, orders
        else:
            assert earns_the_lesson(night, orders), orders


def test_two_answers_to_each_of_two_orders_also_beat_two_captures():
    orders = ANSWERS.solution | {
        Block("leader", "start"): tuple(map(Line, ("omens", "order", "order"))),
        Block("partner", "ORDER"): tuple(map(Line, ("join", "note", "note"))),
    }
    assert ANSWERS.verdict(orders).holds


def test_an_unguarded_complaint_is_blamed_on_narses():
    found = diagnose(SILENCE, SILENCE.verdict(SILENCE.wrong["always complain"]).attack)
    assert found.block == Block("partner", "timer")


def every_run(night, trace=None, start=0):
    trace = trace or play(World(night.setups[0], night.solution))
    yield trace
    for trick in tricks(trace):
        if trick.at >= start:
            later = play(trace.world, [*trace.moves[: trick.at], trick.move])
            yield from every_run(night, later, trick.at + 1)


def captured(trace):
    return [step.fields["event"] for step in steps_of(trace) if step.fields["captured"]]


def at_dawn(trace, variable):
    end = trace.world.view(trace.states[-1])
    return [end[name].fields[variable] for name in ("Belisarius", "Narses")]


def test_only_one_cut_beats_the_expert():
    wins = {tuple(sorted(captured(trace))) for trace in every_run(EXPERT) if trace.failure}
    assert wins == {("CHEER", "CHEER", "SORRY", "SORRY")}


def test_each_comment_on_a_failed_attack_on_the_expert_is_true():
    for trace in every_run(EXPERT):
        assert min(at_dawn(trace, "pigeons")) >= 0
        if captured(trace) and not trace.failure:
            cause = diagnose(EXPERT, trace).cause.lower()
            assert ("both march" if all(at_dawn(trace, "marches")) else "stay in camp") in cause


def test_one_bet_in_eight_wins_and_the_others_point_towards_it():
    bets = {max(at_dawn(trace, "pebbles")): trace for trace in every_run(BET) if captured(trace)}
    assert sorted(bets) == list(range(1, 9))
    [roll] = [bet for bet, trace in bets.items() if trace.failure]
    for bet in bets.keys() - {roll}:
        cause = diagnose(BET, bets[bet]).cause
        assert f"a roll of {bet}." in cause
        assert ("snore" if bet < roll else "storm") in cause


def test_capturing_any_one_letter_splits_the_generals_on_just_that_roll():
    world = World(DIE.setups[0], DIE.solution)
    start, *deliveries = play(world).moves
    assert len(deliveries) == 4
    for at, move in enumerate(deliveries):
        end = world.view(play(world, [start, *deliveries[:at], move._replace(kind="capture")]).states[-1])
        assert sorted(end[name].fields["pebbles"] for name in ("Belisarius", "Narses")) == [at, at + 1]
