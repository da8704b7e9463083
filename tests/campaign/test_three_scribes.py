"""`three-scribes` leads to Paxos, accepts its usual forms, and says what happened when orders fail."""

from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.state import Move
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.explain.victory import victory_runs
from levels.cards.outcome_table import outcome_table
from levels.cards.tricks import Trick
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import random_orders
from tests.soak import exhaustive, soak

pytestmark = pytest.mark.slow

NIGHTS = nights_of(shipped().level("three-scribes"))
QUORUM, ASKING, RANKS, PROMISES, PAXOS, DUEL = NIGHTS


def design(night, **blocks):
    """The solution with other lines for some events."""

    def line(text):
        card, _, setting = text.partition(": ")
        return Line(card, night.cards[card].settings.index(setting))

    return night.solution | {
        HandlerId("scribe" if event in ("ASK", "WRITE") else "general", event): tuple(
            map(line, texts.split(", "))
        )
        for event, texts in blocks.items()
    }


def story(night, trace):
    return [each.partition(" / ")[2] for each in outcome_table(night, trace).sentences()]


@pytest.mark.parametrize(
    ("night", "wrong", "cause"),
    [
        (QUORUM, "scribes change their minds", "So S2 voted for both roads."),
        (ASKING, "adopt only a majority", "Bruno was told that a scribe holds NORTH, yet sent WRITE SOUTH."),
        (ASKING, "one report is enough", "Bruno sent SOUTH, with no idea that S2 held NORTH."),
        (ASKING, "wait for all reports", "Every living scribe has sent Bruno a REPORT"),
        (RANKS, "never overwrite", "The vote was tied before Carla came"),
        (RANKS, "first reported", "Carla heard of NORTH #1 and SOUTH #2, and sent NORTH. Bruno marches SOUTH."),
        (PROMISES, "note, but never refuse", "S1 had noted rank 2, and still wrote down Anna's NORTH #1."),
        (PROMISES, "first come, first served", "stays true to rank 1"),
        soak(PROMISES, "note the rank only on writes", "the higher ASK had left no trace"),
        soak(PROMISES, "write, then check", "He looked at his note only afterwards."),
        (PROMISES, "note the rank only when asked", "over SOUTH #2. He had seen no ASK of that higher rank."),
        (PAXOS, "share a rank", "Both generals sent WRITE with rank 2"),
        (PAXOS, "write again without asking", "Anna sent NORTH blind"),
        soak(PAXOS, "count an old promise", "answer to ASK 1 turned up, and counted it"),
        (DUEL, "retry at once", "Anna asked again as soon as she was refused."),
        soak(DUEL, "wait for exactly three letters", "when her timer ran out"),
    ],
)
def test_each_classic_mistake_is_explained(night, wrong, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[wrong]).attack).cause


@pytest.mark.parametrize(
    ("orders", "cause"),
    [
        (QUORUM.opening(QUORUM.solution), "So S1 voted for both roads."),
        (QUORUM.wrong["one scribe is enough"], "on the word of S2 alone."),
    ],
    ids=["the first run", "one scribe is enough"],
)
def test_a_lone_scribe_is_blamed_only_if_there_is_one(orders, cause):
    attack = QUORUM.verdict(orders).attack
    assert cause in diagnose(QUORUM, attack).cause


@pytest.mark.soak
@pytest.mark.parametrize(
    ("at", "count"),
    [
        *enumerate((15, 15, 8, 4, 4, 4)),
        *(exhaustive("three-scribes", *each) for each in enumerate((300, 100, 40, 40, 60), start=1)),
    ],
)
def test_every_diagnosis_runs_on_random_orders(at, count):
    night, rng = NIGHTS[at], Random(at + count)
    attacks = [attack for _ in range(count) if (attack := night.verdict(random_orders(night, rng)).attack)]
    assert attacks
    assert all(diagnose(night, each).consequence for each in attacks)


@pytest.mark.parametrize(
    ("night", "tricks", "goal"),
    [
        (ASKING, [(Move("capture"), "S2"), (Move("deliver", crash=0), "S3")], "last-marches"),
        (PROMISES, [(Move("hold"), "S1"), (Move("hold"), "S2")], "split"),
    ],
)
def test_the_player_can_attack_annas_writes(night, tricks, goal):
    trace = play(World(night.setups[0], night.opening(NIGHTS[night.number - 2].solution)))
    for move, scribe in tricks:
        steps = (each.fields for each in steps_of(trace))
        at = next(
            s["at"] for s in steps if (s["event"], s.get("sender"), s["who"]) == ("WRITE", "Anna", scribe)
        )
        trace = Trick(at, move).applied_to(trace)
    assert trace.failure.goal == goal


@pytest.mark.soak
def test_the_acceptor_of_paxos_made_simple_wins():
    """It refuses an outranked ASK, notes ranks only when asked, and reports its highest accepted rank."""
    orders = design(
        PAXOS, ASK="junior: below, note, report", WRITE="junior: below, older, write: over anything, answer"
    )
    assert PAXOS.verdict(orders).holds


@pytest.mark.soak
@pytest.mark.parametrize("delay", ["set: 10", "set: 20", "set: 30", "double", "set: 20, double"])
def test_no_fixed_setting_outlasts_three_letters_but_doubling_does(delay):
    orders = design(DUEL, REFUSED=f"afresh: its rank + 1, {delay}, pause")
    assert DUEL.verdict(orders).holds is ("double" in delay)


def test_the_duel_rewords_no_card():
    assert all(DUEL.cards[each].texts == PAXOS.cards[each].texts for each in DUEL.hand)


@pytest.mark.parametrize(
    ("night", "point"),
    [
        soak(RANKS, "Carla's ASK #3: S1 showed NORTH #1. S2 showed SOUTH #2."),
        (PROMISES, "Anna's NORTH #1: S1 and S2 ignored it."),
        (PAXOS, "So: Bruno marched SOUTH. Anna marched SOUTH."),
        soak(DUEL, "Bruno's SOUTH #2: S1 and S2 wrote it down."),
    ],
)
def test_a_win_tells_a_short_story_with_the_point_of_its_night(night, point):
    [run] = victory_runs(night, night.solution, None)
    lines = story(night, run)
    assert len(lines) <= 8
    assert any(point in each for each in lines)


def test_the_duel_begins_with_every_line_but_those_for_resending():
    own = design(
        PAXOS, ASK="junior: below, note, report", WRITE="junior: below, older, write: over anything, answer"
    )
    assert DUEL.opening(own) == own | {
        HandlerId("general", "start"): (Line("ask"),),
        HandlerId("general", "timer"): (),
    }


@pytest.mark.soak
@pytest.mark.parametrize(
    "blocks",
    [
        {"ASK": "junior: below, note, report", "WRITE": "junior: below, older, write: over anything, answer"},
        {"ASK": "older, note, loyal, report"},
        {"ASK": "report, note", "WRITE": "note, junior: below, write: over anything, answer"},
    ],
)
def test_other_acceptors_can_win_the_duel_although_they_cannot_be_edited(blocks):
    assert DUEL.verdict(design(DUEL, **blocks)).holds


def test_the_table_of_a_failure_has_what_each_scribe_did_in_order():
    attack = RANKS.verdict(RANKS.wrong["first reported"]).attack
    assert story(RANKS, attack) == [
        "Anna's ASK #1: S1 and S2 showed a blank page.",
        "Anna's NORTH #1: S1 wrote it down. S2 and S3 missed it.",
        "Bruno's ASK #2: S2 and S3 showed a blank page.",
        "Bruno's SOUTH #2: S1 missed it. S2 and S3 wrote it down.",
        "Carla's ASK #3: S1 showed NORTH #1. S2 showed SOUTH #2.",
        "Carla's NORTH #3: S1 wrote it down. S2 and S3 wrote it over SOUTH.",
        "So: Bruno marched SOUTH. Carla marched NORTH.",
    ]


@pytest.mark.soak
@pytest.mark.parametrize("night", [RANKS, PROMISES, PAXOS, DUEL], ids=lambda night: night.title)
def test_every_classic_mistake_has_a_table_that_fits_a_small_screen(night):
    """The first two nights have no table, because their runs are short enough for Messages."""
    for name, orders in night.wrong.items():
        attack = night.verdict(orders).attack
        table = outcome_table(night, attack)
        assert len(table.rows) <= 12 if table else attack.failure.goal == "shared", name


@pytest.mark.soak
def test_the_table_shows_the_old_answers_that_a_general_counted():
    lines = story(PAXOS, PAXOS.verdict(PAXOS.wrong["count an old promise"]).attack)
    assert "For #3, Anna used: S2's old answer to ASK #1. S1's old answer to ASK #1." in lines
