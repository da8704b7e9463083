"""The night watch accepts the right orders, says what went wrong with others, and its lessons are true."""

from dataclasses import replace
from itertools import combinations, product

import pytest

from engine.standing_orders.search.verdicts import verdict
from engine.standing_orders.setup import Block, Line
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain.diagnosis import diagnose, explain, steps_of
from levels.standing_orders.explain.victory import victory_runs
from tests.campaign.lazy_player import lazy_wins
from tests.soak import soak
from tui.view.scenes.orders.run import Run

LEVEL = shipped().level("watchtowers")
FOG, ARCHER, ARROWS, WINTER, BOTH, FUNERAL = nights_of(LEVEL)
SHEEP_WIN = "believe: if it says sheep, tell"
DEPUTY = "leader, deputy, tell"  # A rotating coordinator.
EARLY = "believe: if it says wolves, tell, wait, act"


def title(value):
    return getattr(value, "number", None)


def on_news(night, lines):
    """The solution with other lines for NEWS."""
    parts = (each.partition(": ") for each in lines.split(", "))
    block = tuple(Line(card, night.cards[card].settings.index(setting)) for card, _, setting in parts)
    return night.solution | {Block("captain", "NEWS"): block}


@pytest.mark.sample(every=3)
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


def test_the_majority_includes_a_letter_at_which_the_captain_stopped():
    assert FOG.verdict(on_news(FOG, "wait, majority, act")).holds


def test_a_failure_without_a_fall_says_so():
    attack = BOTH.verdict(BOTH.solution | {Block("captain", "start"): ()}).attack
    assert attack.failure.goal not in BOTH.impossible
    assert "The archer did not even" in explain(BOTH, attack).text


@pytest.mark.soak
def test_a_letter_that_keeps_the_promised_time_is_not_late():
    night = nights_of(LEVEL)[3]
    assert not any(
        each.late for each in Run(night, night.verdict(night.wrong["15 quiet minutes"]).attack).journeys
    )


def test_the_orders_are_not_replaced_while_the_player_writes():
    assert not any(night.given for night in (ARCHER, ARROWS, BOTH))
    assert list(WINTER.given) == [Block("captain", "dawn")]
    assert not any(block.event == "dawn" for night in (WINTER, BOTH) for block in night.headings)
    assert set(FOG.hand) <= set(ARCHER.hand) <= set(ARROWS.hand) <= set(WINTER.hand) <= set(BOTH.hand)


@pytest.mark.soak
def test_no_single_edit_wins_a_night():
    assert not lazy_wins(LEVEL)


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
    enemy, constants = replace(setup.enemy, crashes=arrows), {**setup.constants, "LAST_ROUND": rounds}
    changed = replace(setup, enemy=enemy, rounds=rounds, constants=constants)
    assert verdict([changed], ARROWS.solution).holds is (rounds > arrows)


@pytest.mark.soak
@pytest.mark.parametrize("news", [SHEEP_WIN, DEPUTY, EARLY])
def test_two_arrows_beat_other_orders_that_beat_one(news):
    assert ARROWS.verdict(on_news(ARROWS, news)).attack.states[-1].crashes == 2


def seen_by(name, trace):
    """What happens to a captain, up to and including the act."""
    own = (step.fields for step in steps_of(trace) if step.fields["who"] == name)
    return [
        (step["event"], step.get("sender"), step.get("beast"), step["after"].fields["acts"])
        for step in own
        if not step["before"].fields["acts"]
    ]


@pytest.mark.parametrize("name", ["Anna", "Bruno"])
def test_the_survivors_cannot_tell_the_funeral_from_a_death(name):
    dead, slow = victory_runs(FUNERAL, FUNERAL.solution, None)
    assert (dead.states[-1].crashes, slow.states[-1].crashes) == (1, 0)
    assert seen_by(name, dead) == seen_by(name, slow)
