"""The granary accepts correct locks, leases and fences, and no others, and names the cause of each failure."""

from dataclasses import replace
from random import Random

import pytest

from engine.standing_orders.search import verdict
from engine.standing_orders.setup import Block, Enemy, Line
from engine.standing_orders.trace import play
from levels.standing_orders.explain import explain
from levels.standing_orders.tricks import crash_before, next_delay, tricks
from tests.levels.standing_orders.examples import against, nights, random_orders
from tests.soak import soak

LOCK, LEASE, AIRTIGHT, FENCE, BY_THE_BOOK = NIGHTS = nights("granary")
CAPTAINS = ("Anna", "Bruno", "Carla")
DEATHS = Enemy(reorders=True, crashes=1, victims=CAPTAINS, restarts=False)
STRONGER = {
    LOCK: [Enemy(reorders=True, holds=2)],
    LEASE: [replace(DEATHS, crashes=3), Enemy(reorders=True, holds=1)],
    FENCE: [replace(DEATHS, holds=1)],
    BY_THE_BOOK: [Enemy(reorders=True, delays=2)],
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
        Block(*name.split(".")): tuple(map(line, texts)) for name, texts in changes.items()
    }


def survives_more(night, orders):
    setup = replace(night.setups[0], cast=LOCK.setups[-1].cast, latecomers=(), targets={})
    return verdict([against(setup, enemy) for enemy in STRONGER[night]], orders).holds


@pytest.mark.sample(every=9)
@pytest.mark.parametrize(
    ("night", "changes"),
    [
        (LEASE, {"keeper.timer": ["time", "ping", "mark", "expire"], "keeper.HERE": ["unmark", "time"]}),
        (FENCE, {"store.WRITE": ["refuse: at most", "store", "note: always"]}),
        (FENCE, {"captain.REFUSED": ["back", "ask"]}),
        (FENCE, {"store.READ": ["note: if higher", "tell"], "store.WRITE": ["refuse: below", "store"]}),
        (BY_THE_BOOK, {"captain.REFUSED": ["back", "ask"]}),
        (BY_THE_BOOK, {"store.READ": ["refuse: below", "note: always", "tell"]}),
        (BY_THE_BOOK, {"store.WRITE": ["note: if higher", "refuse: below", "store"]}),
    ],
)
def test_other_correct_orders_win_too(night, changes):
    assert night.verdict(written(night, changes)).holds


@pytest.mark.sample(every=6)
@pytest.mark.parametrize(
    ("night", "design", "goal", "cause"),
    [
        (LOCK, "return the key on sending", "lost", "while the sack was not yet in"),
        (LEASE, "give up at once", "lost", "a letter was only slow"),
        (LEASE, "wait for ever", "buried", "went on waiting"),
        (LEASE, "a longer timeout", "lost", "waited two hourglasses"),
        (LEASE, "ask, but do not wait", "lost", "his PING was still on the road"),
        (LEASE, "wait for the answer for ever", "buried", "never looked again"),
        (LEASE, "ignore the answer", "lost", "it made no difference"),
        (FENCE, "the count may never fall", "lost", "did not lower the count"),
        (FENCE, "the refused captain gives up", "waiting", "was REFUSED"),
        (BY_THE_BOOK, "fence only the writes", "lost", "in the order of their keys"),
        (BY_THE_BOOK, "an old read lowers the number", "lost", "lowered the noted number"),
    ],
)
def test_a_classic_mistake_is_refuted_for_its_own_reason(night, design, goal, cause):
    attack = night.verdict(night.wrong[design]).attack
    assert attack.failure.goal == goal
    assert cause in explain(night, attack).cause


@pytest.mark.parametrize("night", NIGHTS[1:], ids=title)
def test_the_player_cannot_write_how_a_request_or_a_release_changes_a_lease(night):
    """So no lease is left untimed, extended by a request, or ended by a stale release."""
    for event, cards in {
        "ASK": ["queue", "busy", "lend", "time"],
        "BACK": ["over", "end", "lend", "time"],
    }.items():
        assert Block("keeper", event) not in night.open
        assert [line.card for line in night.solution[Block("keeper", event)]] == cards


@pytest.mark.sample(every=4)
@pytest.mark.parametrize("count", [5, soak(400)])
@pytest.mark.parametrize("night", STRONGER, ids=title)
def test_random_orders_survive_a_stronger_enemy_or_get_a_short_diagnosis(night, count):
    rng = Random(night.number)
    for orders in {random_orders(night, rng) for _ in range(count)}:
        if attack := night.verdict(orders).attack:
            assert not attack.moves or 0 < len(explain(night, attack).cause) <= 150, orders
        else:
            assert survives_more(night, orders), orders


def attacked(night, letters):
    """The run after delaying each of these letters in turn. With `†`, its receiver falls before it arrives."""
    inherited = NIGHTS[night.number - 2].solution if night.number > 1 else night.solution
    trace, done = play(night.verdict(night.opening(inherited)).attack.world), -1
    for letter in letters.split():
        assert not trace.failure
        reactions = enumerate(map(trace.world.reaction, trace.states, trace.moves))
        at = next(at for at, each in reactions if at > done and each and each.event == letter.strip("†"))
        if "†" in letter:
            trick = crash_before(trace, at, list(tricks(trace)))
        else:
            trick = next_delay([each for each in tricks(trace) if each.at == at], trace)[0]
        trace, done = trick.applied_to(trace), trick.at
    return trace


@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    ("night", "letters", "cause"),
    [
        (LOCK, "WRITE", "both read 0"),
        (AIRTIGHT, "VALID VALID HERE VALID", "VALID when the keeper said so"),
        (AIRTIGHT, "VALID VALID PING VALID", "VALID when the keeper said so"),
        (FENCE, "SAVED† WRITE", "her WRITE outlived her"),
        (BY_THE_BOOK, "WRITE WRITE WRITE", "the fence let both through"),
    ],
)
def test_each_attack_takes_a_few_keys(night, letters, cause):
    """Delaying a held letter again makes it wait for the hourglass."""
    trace = attacked(night, letters)
    assert trace.failure.goal == "lost"
    assert cause in explain(night, trace).cause


@pytest.mark.sample(every=6)
@pytest.mark.parametrize(
    ("night", "letters", "comment"),
    [
        (LOCK, "SAVED", "it was still true"),
        (AIRTIGHT, "VALID", "no hourglass ran out"),
        (AIRTIGHT, "VALID VALID", "HERE reached him in time"),
        (AIRTIGHT, "VALID VALID HERE", "before his second hourglass"),
        (AIRTIGHT, "COUNT COUNT HERE COUNT", "the CHECK caught it"),
        (FENCE, "COUNT†", "before she had sent her sack"),
        (FENCE, "SAVED†", "already counted"),
        (BY_THE_BOOK, "WRITE WRITE", "refused key #1"),
    ],
)
def test_an_attack_that_nearly_works_gets_a_comment(night, letters, comment):
    trace = attacked(night, letters)
    assert not trace.failure
    assert comment in explain(night, trace).cause
