"""The night watch accepts the right orders, says what went wrong with others, and its lessons are true."""

from dataclasses import replace
from itertools import combinations, product
from pathlib import Path

import pytest

import levels
from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.outcome_table import outcome_table
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from tests.soak import soak
from tui.view.cards.run import NightRun

LEVEL = shipped().level("watchtowers")
FOG, ARCHER, ARROWS, WINTER, COMMITTEE = nights_of(LEVEL)
SHEEP_WIN = "believe: if it says sheep, tell"
DEPUTY = "leader, deputy, tell"  # A rotating coordinator.
EARLY = "believe: if it says wolves, tell, wait, act"


def title(value):
    return getattr(value, "number", None)


def on_news(night, lines):
    """The solution with other lines for NEWS."""
    parts = (each.partition(": ") for each in lines.split(", "))
    block = tuple(Line(card, night.cards[card].settings.index(setting)) for card, _, setting in parts)
    return night.solution | {HandlerId("captain", "NEWS"): block}


@pytest.mark.parametrize(
    ("night", "news"),
    [
        (FOG, "leader, wait, act"),
        (FOG, "majority, wait, act"),
        (ARCHER, DEPUTY),
        soak(ARCHER, SHEEP_WIN),
        soak(ARCHER, EARLY),
        soak(WINTER, EARLY),
    ],
    ids=title,
)
def test_other_correct_orders_are_accepted(night, news):
    assert night.verdict(on_news(night, news)).holds


def test_the_card_for_the_majority_does_not_promise_to_wait():
    found = diagnose(FOG, FOG.verdict(on_news(FOG, "majority, act")).attack)
    assert FOG.text(Line("majority")).startswith("If ")
    assert found.cause.startswith("Anna had no letter from Carla yet, so there was no majority")
    assert "never waits" in found.assumption


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (FOG, "believe everybody", "How polite"),
        (FOG, "one letter is enough", "Carla acted before any letter had come from Anna"),
        (FOG, "only the last letter", "never picked it up again"),
        (ARCHER, "one round", "Anna wrote “wolves” to Bruno, and fell. That word never reached Carla."),
        (ARCHER, "majority", "Carla fell, and took a vote along"),
        (ARCHER, "silence means wolves", "took that for wolves"),
        (WINTER, "wait for all", "Anna fell before writing to Bruno"),
        soak(WINTER, "time for one letter", "second-hand news"),
        soak(WINTER, "turned only once", "Nobody turned the hourglass"),
        soak(WINTER, "to be on the safe side", "45 minutes at dusk"),
    ],
    ids=title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_captains_who_gave_in_are_the_two_who_disagree():
    found = diagnose(ARCHER, ARCHER.verdict(on_news(ARCHER, "believe: always, tell")).attack)
    assert found.consequence == "Anna hunts what Bruno is trying to shear."
    assert "Bruno gave in to “sheep”, and Anna to “wolves”" in found.cause


def test_the_majority_includes_a_letter_at_which_the_captain_stopped():
    assert FOG.verdict(on_news(FOG, "wait, majority, act")).holds


@pytest.mark.soak
def test_a_letter_that_keeps_the_promised_time_is_not_late():
    night = nights_of(LEVEL)[3]
    assert not any(
        each.late for each in NightRun(night, night.verdict(night.wrong["15 quiet minutes"]).attack).journeys
    )


def test_the_orders_are_not_replaced_while_the_player_writes():
    assert not any(night.given for night in (ARCHER, ARROWS))
    assert list(WINTER.given) == [HandlerId("captain", "dawn")]
    assert not any(block.event == "dawn" for block in WINTER.headings)
    assert set(FOG.hand) <= set(ARCHER.hand) <= set(ARROWS.hand) <= set(WINTER.hand)


def can_split(alive, knowing, arrows, rounds):
    """Flooding without the engine: in each round, any captains may fall, and each reaches any others."""
    if not rounds:
        return set() < knowing < alive
    for fallen in (set(each) for count in range(arrows + 1) for each in combinations(alive, count)):
        left = alive - fallen
        for reached in product((False, True), repeat=len(left)):
            told = {each for each, got in zip(left, reached, strict=True) if got and knowing & fallen}
            if can_split(left, left if knowing & left else told, arrows - len(fallen), rounds - 1):
                return True
    return False


def test_flooding_needs_one_more_round_than_there_are_crashes():
    for arrows, rounds in product((0, 1, 2), (1, 2, 3)):
        assert can_split({0, 1, 2, 3}, {0}, arrows, rounds) is (rounds <= arrows)


@pytest.mark.soak
@pytest.mark.parametrize(("arrows", "rounds"), [(1, 2), (2, 2), (2, 3)])
def test_the_enemy_agrees(arrows, rounds):
    setup = ARROWS.setups[0]
    enemy, constants = replace(setup.faults, crashes=arrows), {**setup.constants, "LAST_ROUND": rounds}
    changed = replace(setup, faults=enemy, rounds=rounds, constants=constants)
    assert verdict([changed], ARROWS.solution).holds is (rounds > arrows)


@pytest.mark.soak
@pytest.mark.parametrize("news", [SHEEP_WIN, DEPUTY, EARLY])
def test_two_arrows_beat_other_orders_that_beat_one(news):
    assert ARROWS.verdict(on_news(ARROWS, news)).attack.states[-1].crashes == 2


def committee_run(*held):
    """The run in which the first ballot's votes between these captains are held back."""
    trace = board_run(World(COMMITTEE.setups[0], COMMITTEE.solution))
    for route in held:
        holds = (each for each in tricks(trace) if each.move.kind == "hold")
        trace = next(each for each in holds if route in each.text(COMMITTEE, trace)).applied_to(trace)
    return trace


@pytest.mark.parametrize("held", [(), ("Carla to Anna", "Carla to Bruno"), ("Anna to Bruno", "Anna to Carla")])
def test_the_committee_decides_if_two_who_agree_can_talk(held):
    trace = committee_run(*held)
    assert not trace.failure
    assert {step.fields["who"] for step in steps_of(trace) if step.fields["after"].fields["acts"]} == {
        "Anna", "Bruno", "Carla",
    }  # fmt: skip


def test_the_stalled_committee_is_back_at_dusk_so_the_attack_can_be_repeated():
    trace = committee_run("Anna to Bruno", "Bruno to Anna")
    assert trace.failure.goal == "circle"
    last = {step.fields["who"]: step.fields["after"].fields for step in steps_of(trace)}
    assert [(each["ballot"], each["belief"], each["acts"]) for each in last.values()] == [
        (3, each["saw"], "") for each in last.values()
    ]
    # The held votes are for the first ballot, so they change nothing when they arrive.
    end = trace.states[-1]
    assert {trace.world.envelope(each).payload.values[0] for each in end.held} == {1}


def test_the_table_shows_the_circle():
    table = outcome_table(COMMITTEE, committee_run("Anna to Bruno", "Bruno to Anna"))
    assert [" ".join(each.split()[2:]) for each in table.sentences() if each.startswith("Anna")] == [
        "Ballot 1: sheep", "hears: Carla: wolves", "Ballot 2: wolves", "hears: Carla: sheep", "Ballot 3: sheep",
    ]  # fmt: skip


def test_one_arrow_also_stalls_the_committee_as_the_last_lesson_admits():
    setup = COMMITTEE.setups[0]
    enemy = replace(ARCHER.setups[0].faults, reorders=False)
    trace = board_run(World(replace(setup, faults=enemy), COMMITTEE.solution))
    falls = (each for each in tricks(trace) if (each.at, each.move.crash) == (0, 0))
    *_, last = steps_of(next(falls).applied_to(trace))
    assert (last.fields["after"].fields["ballot"] > 8, last.fields["after"].fields["acts"]) == (True, "")


@pytest.mark.soak
def test_the_committee_never_splits_in_fog_with_an_archer():
    """The captains are alike, so one input with a minority stands for all."""
    text = (Path(levels.__file__).parent / "archive/retired/watchtowers.toml").read_text("utf-8")
    for old, new in {
        'LAST_BALLOT = "9"': 'LAST_BALLOT = "2"',
        'goals = ["circle"]': 'goals = ["split"]',
        'late = 2, order = "sent"': 'order = "any", crashes = 1, restarts = false',
        'never = "{each.acts for each in captains if each.alive}': 'never = "{each.acts for each in voters}',
    }.items():
        assert text.count(old) == 1
        text = text.replace(old, new)
    night = nights_of(loads(text))[-1]
    assert night.verdict(night.solution).holds


def test_the_committees_rule_never_splits_in_any_number_of_ballots():
    """Without the engine: in each ballot, a captain gets the vote of either other one, or never gets any."""
    todo = [(beliefs, frozenset()) for beliefs in product(("wolves", "sheep"), repeat=3)]
    seen = set(todo)
    while todo:
        votes, acts = todo.pop()
        assert len(acts) < 2
        for heard in product(*((None, *votes[:at], *votes[at + 1 :]) for at in range(3))):
            pairs = list(zip(votes, heard, strict=True))
            beliefs = tuple(other if own and other != own else None for own, other in pairs)
            after = beliefs, acts | {own for own, other in pairs if own and own == other}
            if after not in seen:
                seen.add(after)
                todo.append(after)
