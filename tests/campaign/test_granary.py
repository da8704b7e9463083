"""The granary accepts correct locks, leases, fences and compare-and-set, and explains each failure."""

from dataclasses import replace
from itertools import pairwise, product
from operator import eq, gt, ne
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.language.setup import FaultModel, HandlerId, Line
from levels.cards.explain.diagnosis import explain
from levels.cards.tricks import next_delay, tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import against, random_orders
from tests.soak import larger

pytestmark = pytest.mark.usefixtures("shared_verdicts")

LOCK, LEASE, AIRTIGHT, FENCE, DUCK = NIGHTS = nights_of(shipped().level("granary-key"))
CAPTAINS = ("Anna", "Bruno", "Carla")
DEATHS = FaultModel(reorders=True, crashes=1, victims=CAPTAINS, restarts=False)
STRONGER = {
    LOCK: [FaultModel(reorders=True, holds=2)],
    LEASE: [replace(DEATHS, crashes=3)],
    FENCE: [replace(DEATHS, holds=1), FaultModel(reorders=True, delays=2)],
    DUCK: [replace(DEATHS, crashes=2, victims=(*CAPTAINS, "Keeper"))],
}
"""Each faces three captains, with no more late letters than the night's rule allows."""


def title(night):
    return night.title


def written(night, changes):
    """The night's solution with other blocks, whose lines are written as in the file."""

    def line(text):
        card, _, setting = text.partition(": ")
        return Line(card, night.cards[card].settings.index(setting))

    return night.solution | {
        HandlerId(*name.split(".")): tuple(map(line, texts)) for name, texts in changes.items()
    }


def survives_more(night, orders):
    setup = replace(night.setups[0], cast=LOCK.setups[-1].cast, latecomers=(), targets={})
    return verdict([against(setup, enemy) for enemy in STRONGER[night]], orders).holds


@pytest.mark.soak
@pytest.mark.parametrize(
    ("night", "changes"),
    [
        (FENCE, {"captain.REFUSED": ["back", "ask"]}),
        (FENCE, {"store.READ": ["refuse: below", "note: always", "tell"]}),
        (FENCE, {"store.WRITE": ["note: if higher", "refuse: below", "store"]}),
        (DUCK, {"store.WRITE": ["refuse: at most", "note: always", "store"]}),
        (DUCK, {"captain.SAVED": ["back"]}),
    ],
)
def test_other_correct_orders_win_too(night, changes):
    assert night.verdict(written(night, changes)).holds


@pytest.mark.parametrize(
    ("night", "design", "goal", "cause"),
    [
        (LOCK, "return the key on sending", "lost", "before the sack was in"),
        (LEASE, "remind the dead", "buried", "The dead do not answer"),
        (LEASE, "time only the first loan", "buried", "on reading BACK, and dozed off"),
        (LEASE, "give up, and lend to nobody", "waiting", "still in line"),
        (FENCE, "the count may never fall", "lost", "did not lower the count"),
        (FENCE, "no number on the letters", "lost", "There was none"),
        (FENCE, "fence only the writes", "lost", "so both passed"),
        (FENCE, "the refused captain gives up", "waiting", "was REFUSED"),
        (FENCE, "no number on the read", "lost", "READ, and found none"),
        (FENCE, "an old read lowers the number", "lost", "lowered the noted number"),
        (DUCK, "the loser asks the keeper", "waiting", "The keeper is dead"),
        (DUCK, "the old fence", "lost", "read 0, but the count was 1 when the WRITE came"),
        (DUCK, "write again without reading", "waiting", "the same old #0"),
    ],
)
def test_a_classic_mistake_is_refuted_for_its_own_reason(night, design, goal, cause):
    attack = night.verdict(night.wrong[design]).attack
    assert attack.failure.goal == goal
    assert cause in explain(night, attack).cause


def test_the_first_lease_states_the_timing_that_makes_it_safe():
    assert not LEASE.faults.late
    assert "only once the road is empty" in LEASE.story


def test_no_night_takes_away_a_line_of_the_shortest_orders():
    for before, night in pairwise(NIGHTS):
        own = [block for block in before.open if block.event not in ("VALID", "EXPIRED")]
        opening = night.opening(before.solution)
        assert all(opening[block] == before.solution[block] for block in own if before.solution[block])


TAGS = {
    "my rank": lambda rank, read: rank,
    "old count": lambda rank, read: read,
    "new count": lambda rank, read: read + 1,
}
REFUSALS = {"above": gt, "equal to": eq, "not": ne}


@pytest.mark.parametrize(("tag", "refusal"), list(product(TAGS, REFUSALS)))
def test_the_last_night_is_won_just_if_every_stale_write_and_no_other_is_refused(tag, refusal):
    writes = (
        (rank, read, count) for rank, read, count in product((1, 2, 3), range(3), range(3)) if read <= count
    )
    exact = all(
        REFUSALS[refusal](TAGS[tag](rank, read), count) == (read < count) for rank, read, count in writes
    )
    changes = {"captain.COUNT": [f"tagged: {tag}"], "store.WRITE": [f"compare: {refusal}", "store"]}
    assert DUCK.verdict(written(DUCK, changes)).holds == exact


@pytest.mark.soak
@pytest.mark.parametrize("count", [15, *larger(400)])
@pytest.mark.parametrize("night", STRONGER, ids=title)
def test_random_orders_survive_a_stronger_enemy_or_get_an_explanation(night, count):
    rng = Random(night.number)
    for orders in {random_orders(night, rng) for _ in range(count)}:
        if attack := night.verdict(orders).attack:
            assert "cannot say why" not in explain(night, attack).cause, orders
        else:
            assert survives_more(night, orders), orders


def attacked(night, letters):
    """The run after delaying each of these letters in turn."""
    inherited = NIGHTS[night.number - 2].solution if night.number > 1 else night.solution
    trace, done = play(night.verdict(night.opening(inherited)).attack.world), -1
    for letter in letters.split():
        assert not trace.failure
        reactions = enumerate(map(trace.world.reaction, trace.states, trace.moves, strict=False))
        at = next(at for at, each in reactions if at > done and each and each.event == letter)
        trick = next_delay([each for each in tricks(trace) if each.at == at], trace)[0]
        trace, done = trick.applied_to(trace), trick.at
    return trace


@pytest.mark.parametrize(
    ("night", "letters", "cause"),
    [
        (LOCK, "WRITE", "both read 0"),
        (AIRTIGHT, "VALID VALID", "VALID when the keeper said so"),
    ],
)
def test_each_attack_takes_a_few_keys(night, letters, cause):
    """Delaying a held letter again makes it wait for the hourglass."""
    trace = attacked(night, letters)
    assert trace.failure.goal == "lost"
    assert cause in explain(night, trace).cause


@pytest.mark.parametrize(
    ("night", "letters", "comment"),
    [
        (LOCK, "SAVED", "it missed no sack"),
        (AIRTIGHT, "VALID", "no hourglass ran out"),
        (AIRTIGHT, "COUNT COUNT", "the CHECK caught it"),
    ],
)
def test_an_attack_that_nearly_works_gets_a_comment(night, letters, comment):
    trace = attacked(night, letters)
    assert not trace.failure
    assert comment in explain(night, trace).cause


@pytest.mark.parametrize(("block", "card"), [("captain.COUNT", "write"), ("captain.KEY", "read")])
def test_a_doubled_line_is_named_and_marked(block, card):
    at = HandlerId(*block.split("."))
    found = explain(LOCK, LOCK.verdict(LOCK.solution | {at: LOCK.solution[at] * 2}).attack)
    assert f"{card.upper()} goes out twice" in found.cause
    assert (found.block, found.line) == (at, 1)
