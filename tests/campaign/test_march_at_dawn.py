"""The level on the Two Generals accepts only orders that earn its lessons, and names each main mistake."""

from dataclasses import replace
from importlib.resources import files
from itertools import pairwise
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import tricks
from levels.format.io.toml_source import source_of
from tests.levels.cards.examples import nights_in, random_orders
from tests.soak import larger

pytestmark = pytest.mark.usefixtures("shared_verdicts")

FILE = files("levels") / "campaign/01-two-armies/march-at-dawn.toml"
NIGHTS = COPIES, ANSWERS, SILENCE, HAWKS, EXPERT, DIE = nights_in(source_of(FILE.read_bytes(), FILE.name))


def title(value):
    return getattr(value, "title", None) if value in NIGHTS else None


def letters(trace):
    steps = (step.fields for step in steps_of(trace))
    return [(step["event"], step["captured"]) for step in steps if step["event"] in ("ORDER", "NOTE")]


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (COPIES, "two orders and an answer", "captured the only NOTE. Narses had no pigeon"),
        (COPIES, "decide, then read the omens", "only then looked at the omens"),
        (COPIES, "send, then read the omens", "in spite of the omens"),
        (ANSWERS, "two answers", "captured both NOTEs"),
        (ANSWERS, "a third order", "both ORDERs, and nobody told him. He had no pigeon for a third"),
        (SILENCE, "one complaint", "a hungry hawk for his only NOTE"),
        (SILENCE, "always complain", "as a warning"),
        (SILENCE, "nobody heeds the complaint", "ignored it"),
        (SILENCE, "march at midnight anyway", "just because it was midnight"),
        (DIE, "one pebble for each letter", "pigeons are all gone"),
        (DIE, "no head start", "from 0 to 2 pebbles"),
    ],
    ids=title,
)
def test_each_main_mistake_is_named(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_first_pebble_on_a_bad_day_is_blamed():
    orders = DIE.solution | {HandlerId("leader", "start"): (Line("order"), Line("pebble"))}
    assert diagnose(DIE, DIE.verdict(orders).attack).cause.startswith("At dusk, Belisarius reached for")


def claims(trace):
    """Phrases of the diagnoses, each with whether it is true of this run."""
    seen, (leader, partner) = letters(trace), at_dawn(trace, "marches")
    good, notes = trace.world.setup.constants["GOOD"], [lost for kind, lost in seen if kind == "NOTE"]
    return {
        "Narses had no ORDER": seen[:1] != [("ORDER", False)] and False in notes and leader,
        "Narses had his ORDER": ("ORDER", False) in seen and partner and not leader,
        "heard nothing": good and ("ORDER", False) not in seen,
        "in spite of the omens": not good and ("ORDER", False) in seen,
        "omens or no omens": not good,
        "just because it was midnight": partner,
        "Narses read an ORDER": ("ORDER", False) in seen,
        "Belisarius read a NOTE": False in notes and not leader,
        "Narses was already in armour": not partner,
        "Belisarius was already in armour": False in notes and not leader,
        "no NOTE came": not notes and not leader,
        "the only NOTE": notes == [True],
        "his only NOTE": notes == [True],
        "No ORDER came": ("ORDER", False) not in seen and leader,
        "his only ORDER": seen == [("ORDER", True)],
        "both ORDERs": seen == [("ORDER", True)] * 2,
        "both NOTEs": notes == [True, True],
        "no pigeon for another": at_dawn(trace, "pigeons")[1] == 0,
        "pigeons are all gone": at_dawn(trace, "pigeons") == [0, 0],
    }


def earns_the_lesson(night, orders):
    calm = play(World(night.setups[0], orders))
    kinds = [kind for kind, _ in letters(calm)]
    unanswered = play(World(night.setups[0], orders | {HandlerId("leader", "NOTE"): ()}))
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


@pytest.mark.parametrize("count", [15, *larger(1000)])
@pytest.mark.parametrize("night", [night for night in NIGHTS if not night.attack_wins], ids=title)
def test_random_orders_get_a_true_diagnosis_or_earn_the_lesson(night, count):
    rng = Random(count)
    for orders in dict.fromkeys((night.solution, *(random_orders(night, rng) for _ in range(count)))):
        if attack := night.verdict(orders).attack:
            cause = diagnose(night, attack).cause
            assert 0 < len(cause) <= 150, orders
            assert all(is_true for phrase, is_true in claims(attack).items() if phrase in cause), orders
            if attack.failure.goal == "idle":
                assert verdict([replace(each, prompt=False) for each in night.setups], orders).attack, orders
        else:
            assert earns_the_lesson(night, orders), orders


def test_two_answers_to_each_of_two_orders_also_beat_two_captures():
    orders = ANSWERS.solution | {
        HandlerId("leader", "start"): tuple(map(Line, ("omens", "order", "order"))),
        HandlerId("partner", "ORDER"): tuple(map(Line, ("join", "note", "note"))),
    }
    assert ANSWERS.verdict(orders).holds


def test_an_unguarded_complaint_is_blamed_on_narses():
    found = diagnose(SILENCE, SILENCE.verdict(SILENCE.wrong["always complain"]).attack)
    assert found.block == HandlerId("partner", "timer")


@pytest.mark.parametrize(("cards", "marked"), [(["march"], None), (["stay", "march"], 1)])
def test_a_leftover_line_that_ignores_a_complaint_is_blamed_on_belisarius(cards, marked):
    block = HandlerId("leader", "NOTE")
    found = diagnose(SILENCE, SILENCE.verdict(SILENCE.solution | {block: tuple(map(Line, cards))}).attack)
    assert (found.block, found.line) == (block, marked)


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


def test_one_more_letter_sways_at_most_one_general_so_some_cut_splits_them():
    cuts = {}
    for trace in every_run(EXPERT):
        steps = [step.fields for step in steps_of(trace) if step.fields["event"] not in ("start", "timer")]
        lost = [step["captured"] for step in steps]
        if lost == sorted(lost):
            cuts[lost.count(False)] = at_dawn(trace, "marches")
    chain = [cuts[delivered] for delivered in range(6)]
    assert (chain[0], chain[-1]) == ([False, False], [True, True])
    assert all(before[0] == after[0] or before[1] == after[1] for before, after in pairwise(chain))


def test_each_comment_on_a_failed_attack_on_the_expert_is_true():
    for trace in every_run(EXPERT):
        assert min(at_dawn(trace, "pigeons")) >= 0
        if captured(trace) and not trace.failure:
            cause = diagnose(EXPERT, trace).cause.lower()
            assert ("both march" if all(at_dawn(trace, "marches")) else "stay in camp") in cause
            if "out of his armour" in cause:
                assert "ORDER" not in captured(trace)
                assert captured(trace).count("SORRY") < 2
            assert ("never got the order" in cause) is ("ORDER" in captured(trace))


def test_capturing_any_one_letter_splits_the_generals_on_just_that_roll():
    world = World(DIE.setups[0], DIE.solution)
    start, *deliveries = play(world).moves
    assert len(deliveries) == 4
    for at, move in enumerate(deliveries):
        end = world.view(play(world, [start, *deliveries[:at], move._replace(kind="capture")]).states[-1])
        assert sorted(end[name].fields["pebbles"] for name in ("Belisarius", "Narses")) == [at, at + 1]


def test_the_second_night_is_won_with_a_run_in_which_both_armies_march():
    [shown] = victory_runs(ANSWERS, ANSWERS.solution, ANSWERS.verdict(COPIES.solution).attack)
    assert letters(shown).count(("NOTE", True)) == 2
    assert all(
        each.fields["marches"] for each in map(shown.world.view(shown.states[-1]).get, ANSWERS.setups[0].cast)
    )


def test_the_lesson_on_nacks_comes_with_a_run_that_has_one():
    for last_attack in (None, *(SILENCE.verdict(each).attack for each in SILENCE.wrong.values())):
        [shown] = victory_runs(SILENCE, SILENCE.solution, last_attack)
        assert ("NOTE", False) in letters(shown)
