"""`ink-and-pencil` and `north-or-south` lead to Paxos, and their puzzles take more than one move."""

from itertools import permutations, product

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.line_order import order_note
from levels.cards.tricks import tricks
from levels.format.campaign import FOLDER
from levels.format.load import load, loads
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

FIRST, SECOND = (FOLDER / "09-after-the-lecture" / f"{id}.toml" for id in ("ink-and-pencil", "north-or-south"))
QUORUM, TIE, ASKING = nights_of(load(FIRST))
LEFTOVER, RANKS, SLOW_POST, OLDER, PROMISES = nights_of(load(SECOND))
ASK, WRITE, PAGE = HandlerId("scribe", "ASK"), HandlerId("scribe", "WRITE"), HandlerId("general", "PAGE")


def follows_paxos(night, orders):
    """Whether a scribe, whatever he is sent, keeps his promises and reports the highest rank that he accepted.

    These are the acceptor's rules in "Paxos Made Simple". This interprets the cards without the engine.
    """

    def react(block, promise, page, rank):
        answers = False
        for card, setting in orders[block]:
            label = night.cards[card].settings[setting]
            refused = {"above": rank > promise, "at most": rank <= promise, "below": rank < promise}
            if (card == "junior" and promise and refused[label]) or (card == "older" and page > rank):
                break
            if card == "promise":
                promise = {"its rank": rank, "my page's rank": page, "the first rank I see": promise or rank}[
                    label
                ]
            page = rank if card == "write" else page
            answers |= card in ("show", "write")
        return promise, page, answers

    for letters in product(product((ASK, WRITE), (1, 2, 3)), repeat=4):
        promise = page = answered = accepted = 0
        for block, rank in letters:
            promise, page, answers = react(block, promise, page, rank)
            if answers and block == WRITE:
                if rank < answered:
                    return False
                accepted = max(accepted, rank)
            elif answers:
                if page != accepted:
                    return False
                answered = max(answered, rank)
    return True


@pytest.mark.parametrize("night", [TIE, LEFTOVER, SLOW_POST, OLDER])
def test_a_puzzle_takes_more_than_one_move(night):
    calm = board_run(World(night.setups[0], night.solution))
    assert calm.failure is None
    assert all(each.applied_to(calm).failure is None for each in tricks(calm))
    assert night.verdict(night.solution).holds is False


@pytest.mark.parametrize("name", RANKS.wrong)
def test_a_wrong_choice_of_order_fails_in_the_short_case_and_in_the_full_one(name):
    short, full = RANKS.setups
    assert RANKS.verdict(RANKS.wrong[name]).attack.world.setup.constants == short.constants
    assert verdict([full], RANKS.wrong[name]).holds is False


@pytest.mark.parametrize(("night", "adopts"), [(ASKING, Line("adopt", 1)), (RANKS, Line("ranked", 1))])
def test_the_shortest_winners_wait_for_two_pages_and_adopt(night, adopts):
    winners = [
        lines
        for first in permutations(night.offered(PAGE), 2)
        if night.verdict(night.solution | {PAGE: (lines := (*first, Line("propose", 0)))}).holds
    ]
    assert {frozenset(each[:2]) for each in winners} == {frozenset((Line("gather", 1), adopts))}


def test_the_last_night_agrees_with_the_rules_of_paxos():
    assert follows_paxos(PROMISES, PROMISES.solution)
    assert PROMISES.verdict(PROMISES.solution).holds
    for name in (
        "promise only on a WRITE",
        "a late ASK lowers the promise",
        "only the promise protects the page",
    ):
        assert not follows_paxos(PROMISES, PROMISES.wrong[name])
        assert PROMISES.verdict(PROMISES.wrong[name]).attack.failure[0] == "split"


@pytest.mark.parametrize(
    ("night", "name"), [(night, name) for night in (QUORUM, ASKING, RANKS) for name in night.wrong]
)
def test_the_last_night_refutes_the_mistakes_of_earlier_nights(night, name):
    changes = {block: lines for block, lines in night.wrong[name].bodies if lines != night.solution[block]}
    assert PROMISES.verdict(PROMISES.solution | changes).holds is False


@pytest.mark.parametrize("cards", [["write"], ["ink", "write"], ["older", "write"]])
def test_the_last_night_refutes_the_scribes_of_earlier_nights(cards):
    [ink] = (each for each in FIRST.read_text("utf-8").split("\n\n") if each.startswith("[cards.ink]"))
    night = nights_of(loads(f"{SECOND.read_text('utf-8')}\n{ink}"))[-1]
    assert night.verdict(night.solution | {WRITE: tuple(Line(each, 0) for each in cards)}).holds is False


def test_the_order_of_lines_is_not_blamed_if_the_replay_loses_the_attack():
    assert order_note(RANKS, RANKS.verdict(RANKS.wrong["the oldest order"]).attack) == ""
