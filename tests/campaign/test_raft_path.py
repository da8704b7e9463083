"""The second path ends in Raft: the handlers of the paper's Figure 2 win, and wrong ones lose."""

from dataclasses import replace

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.cards.text.file import text_of
from levels.cards.text.program import program_of
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.cards.whole_enemy_helpers import assert_is_a_failing_run
from tests.soak import soak

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_verdicts")]

ELECTION, BOOKS, OLD_CONSUL = (
    nights_of(shipped().level(id)) for id in ("one-vote-each", "law-books", "nobody-told-anna")
)
OTHERS = "[each for each in SENATE if each != me]"
NEWER_TERM = """
    if t > term:
        term = t
        voted = ''
        leading = False"""
STAND = f"""
    term += 1
    leading = False
    voted = me
    start_timer()
    send({OTHERS}, ELECT, t=term)"""
REQUEST_VOTE = f"""
senator, on ELECT(t):{NEWER_TERM}
    if t == term and voted in ('', sender):
        voted = sender
        start_timer()
        send(sender, VOTE, t=term)
"""
COUNT_VOTE = f"""
senator, on VOTE(t):{NEWER_TERM}
    if t == term and voted == me and not leading:
        leading = True
        cancel_timer()
        send({OTHERS}, HAIL, t=term)
"""
HEARTBEATS = f"""
senator, on timer():
    if leading:
        send({OTHERS}, HAIL, t=term)
        minutes = 20
        start_timer()
        stop(){STAND}

senator, on HAIL(t):{NEWER_TERM}
    if t < term: stop()
    leading = False
    start_timer()
"""
COMMIT = """
senator, on start():
    if me == Anna:
        leading = True
        book += ('WINE',)
        send(others, COPY, t=None, laws=book)

senator, on OK(t):
    books += 1
    if 2 * books > len(SENATE): announced = book
"""
RESTRICTION = f"""
senator, on ELECT(t, laws, last):{NEWER_TERM}
    if t == term and voted in ('', sender) and UP_TO_DATE:
        voted = sender
        send(sender, VOTE, t=term)
"""
APPEND_ENTRIES = """
senator, on COPY(t, laws, mark):
    if t < term: stop()
    if t > term:
        term = t
        leading = False
    book = laws
    start_timer()
    send(sender, OK, t=term, mark=mark)
"""
READ = """
senator, on ASK():
    if leading:
        asked = True
        send(others, COPY, t=term, laws=book, mark=sender)

senator, on OK(t, mark):
    if leading and t == term:
        if announced != book: send(Livia, NEWS)
        announced = book
        if mark == Livia: send(Livia, LAW, law=announced[-1])
"""
FIGURE_2 = {
    "one vote": (
        ELECTION[0],
        "senator, on ELECT(t):\n    if voted in ('', sender):\n        voted = sender\n"
        "        send(sender, VOTE, t=None)",
    ),
    "terms": (ELECTION[2], f"senator, on timer():{STAND}\n{REQUEST_VOTE}"),
    "late votes": (ELECTION[3], REQUEST_VOTE + COUNT_VOTE),
    "heartbeats": (ELECTION[4], HEARTBEATS),
    "commit": (BOOKS[0], COMMIT),
    "one term": (BOOKS[1], RESTRICTION.replace("UP_TO_DATE", "len(laws) >= len(book)")),
    "restriction": (
        BOOKS[3],
        RESTRICTION.replace("UP_TO_DATE", "(last or 0, len(laws)) >= (dated, len(book))"),
    ),
    "old leader": (OLD_CONSUL[1], APPEND_ENTRIES),
    "read": (OLD_CONSUL[3], READ),
}


def typed(night, text):
    program = program_of(text_of(f"night = {night.number}\n{text}", "orders.txt"), night)
    return program.night.verdict(program.orders)


def test_figure_2_covers_every_night_that_is_won_by_writing():
    nights = [night for night in (*ELECTION, *BOOKS, *OLD_CONSUL) if not night.attack_wins]
    assert [night for night, _ in FIGURE_2.values()] == nights


@pytest.mark.parametrize("name", [soak(name) if name in ("late votes", "read") else name for name in FIGURE_2])
def test_the_papers_handlers_win_as_a_file_of_orders(name):
    found = typed(*FIGURE_2[name])
    assert found.holds is True, (found.error, found.grew, found.attack and found.attack.failure)


@pytest.mark.parametrize(
    "voter",
    [
        REQUEST_VOTE + "    if t >= term: voted = ''\n",
        REQUEST_VOTE.replace("t > term", "t != term"),
        REQUEST_VOTE.replace("(t):", "(t):\n    if voted not in ('', me): stop()"),
    ],
    ids=["forgets her vote", "goes back to an older term", "refuses a newer term"],
)
@pytest.mark.soak
def test_the_wrong_voters_that_won_one_consul_lose_a_night(voter):
    nights = (ELECTION[2], f"senator, on timer():{STAND}\n{voter}"), (ELECTION[3], voter + COUNT_VOTE)
    assert any(typed(*each).holds is False for each in nights)


@pytest.mark.parametrize(("minutes", "holds"), [(10, True), (30, False)])
def test_a_heartbeat_may_be_faster_than_the_post_but_not_slower_than_the_timeout(minutes, holds):
    assert typed(ELECTION[4], HEARTBEATS.replace("minutes = 20", f"minutes = {minutes}")).holds is holds


@pytest.mark.parametrize("night", [BOOKS[1], BOOKS[3]], ids=lambda night: night.title)
def test_a_voter_must_not_refuse_a_longer_book(night):
    rule = "((last or 0) > dated or last in (None, dated) and len(laws) == len(book))"
    assert typed(night, RESTRICTION.replace("UP_TO_DATE", rule)).holds is False


def test_figure_2s_check_for_a_candidate_earns_the_star_for_short_orders():
    night = ELECTION[3]
    check = Line("dated", night.cards["dated"].settings.index("I am no candidate in its term"))
    orders = night.solution | {HandlerId("senator", "VOTE"): (check, Line("rule", 0))}
    assert night.verdict(orders).holds is True
    assert night.length(orders) <= night.best_lines


def test_a_double_vote_is_shown_in_a_short_run():
    night = ELECTION[0]
    attack = night.verdict(night.wrong["check, but never note"]).attack
    assert (attack.failure.goal, attack.fault_count) == ("two-consuls", 0)
    assert len(attack.moves) <= 10


def test_an_election_that_never_ends_fails_without_a_bound_on_terms():
    night = ELECTION[3]
    attack = night.verdict(night.wrong["an undated vote"]).attack
    assert (attack.ending, attack.failure.goal) == ("cut", "no-consul")
    assert len(attack.moves) <= 16
    assert_is_a_failing_run(night, attack)


def test_a_long_random_failure_gives_way_to_a_shorter_one():
    night = ELECTION[3]
    attack = night.verdict(night.wrong["only while I stand"]).attack
    assert len(attack.moves) <= 20
    assert_is_a_failing_run(night, attack)


@pytest.mark.soak
def test_the_election_is_safe_if_all_three_stand():
    night = ELECTION[3]
    setups = tuple(
        replace(setup, constants={**setup.constants, "RESTLESS": tuple(setup.cast)}) for setup in night.setups
    )
    assert replace(night, setups=setups).verdict(night.solution).holds is True


def test_the_textbooks_quorum_rule_earns_the_star_for_short_orders():
    night = BOOKS[0]
    three = night.cards["enough"].settings.index("three")
    lines = Line("count", 0), Line("enough", three), Line("announce", 0)
    orders = night.solution | {HandlerId("senator", "OK"): lines}
    assert night.verdict(orders).holds is True
    assert night.length(orders) <= night.best_lines


@pytest.mark.parametrize("night", [ELECTION[1], BOOKS[2], OLD_CONSUL[0], OLD_CONSUL[2]], ids=lambda n: n.title)
def test_a_puzzle_takes_more_than_one_move(night):
    calm = board_run(World(night.setups[0], night.solution))
    assert calm.failure is None
    assert not any(trick.applied_to(calm).failure for trick in tricks(calm))
    assert night.verdict(night.solution).holds is False
