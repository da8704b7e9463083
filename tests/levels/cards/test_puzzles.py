"""Wrong orders as a friend code, and as the puzzle that it opens."""

from dataclasses import replace

import pytest

from engine.language.setup import Handlers
from levels.cards import orders_code
from levels.cards.certify import problems_of
from levels.cards.orders_code import code_of
from levels.cards.puzzle import NoPuzzleError
from levels.course.level_finder import LevelFinder
from levels.format.campaign import shipped
from levels.format.friend_code import FriendCodeError, parse_friend_code
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.format.orders.night import Par
from levels.format.orders.stages import nights_of
from levels.format.upgrade.archived_levels import earlier_versions
from levels.game.fooled import open_sent
from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from levels.store.transcript import Header
from tests.levels.cards.puzzles_helpers import FIRST, LEVEL, NIGHTS, text_of

UNPROVEN = NIGHTS[2], NIGHTS[2].wrong["only the last number"]


def attacked(text, *labels):
    session = LevelSession(loads(text))
    for label in ("run", *labels):
        session.play(Draft(0, label))
        session.play(Dispatch())
    return session


def test_a_code_keeps_its_meaning():
    line = "BREAKIT-0J4K2-MZ827-RFMMH-S8R5N-069W3"
    [night] = nights_of(open_sent(f"try this:\n> {line[:17].lower()}\n> {line[17:]} :)", None))
    assert (night.opening(Handlers()), night.par) == (FIRST[1], Par(1, proven=True))


def test_a_puzzle_has_no_solution_hint_or_lesson_of_its_level():
    data = loads(text_of(*UNPROVEN)).data
    assert not {"solution", "wrong", "lessons"} & data["night"][0].keys()
    assert "hint" not in data
    assert all("near-miss" not in each["goal"] for each in data["diagnosis"])
    assert LEVEL.idea not in text_of(*UNPROVEN)


def test_a_saved_game_finds_its_puzzle_by_the_code():
    level = loads(text_of(*FIRST))
    assert LevelFinder([code_of(LEVEL, *FIRST).line]).level(Header(level.id, level.play_digest, 0, ""))


@pytest.mark.parametrize(
    ("par", "proven", "why", "star"),
    [
        (1, "true", "with 1 trick, the fewest possible", True),
        (1, "false", "with 1 trick, as few as the best known", True),
        (2, "false", "with 1 trick, which beats the best known, 2", True),
        (0, "true", "with 1 trick", False),
    ],
)
def test_a_win_is_compared_with_par(par, proven, why, star):
    text = text_of(*FIRST).replace("par = 1\nproven = true", f"par = {par}\nproven = {proven}")
    position = attacked(text, "step 3: capture 0").step.position
    assert position.snapshot.why.endswith(why)
    assert [each.earned for each in position.stars] == [True, star, True]


def test_an_asynchronous_search_proves_no_par():
    assert not nights_of(loads(text_of(*UNPROVEN)))[0].par.proven


def test_check_corrects_a_par():
    [night] = nights_of(loads(text_of(*FIRST).replace("par = 1", "par = 2")))
    assert [each.message for each in problems_of(night, Handlers())] == ["write par = 1 and proven = true"]
    with pytest.raises(LevelErrors, match="to use “par”, write attack_wins"):
        loads(text_of(*FIRST).replace("attack_wins = true", ""))


@pytest.mark.parametrize(("orders", "why"), [(NIGHTS[0].solution, "hold"), (Handlers(), "nobody interferes")])
def test_orders_that_hold_or_fail_by_themselves_are_refused_at_both_ends(orders, why, monkeypatch):
    with pytest.raises(NoPuzzleError, match=why):
        code_of(LEVEL, NIGHTS[0], orders)
    monkeypatch.setattr(orders_code, "puzzle_par", lambda *_: None)
    with pytest.raises(FriendCodeError, match=why):
        open_sent(code_of(LEVEL, NIGHTS[0], orders).line, None)


def test_a_level_of_your_own_has_no_code():
    with pytest.raises(NoPuzzleError, match="built-in"):
        code_of(replace(LEVEL, play_digest="0"), *FIRST)


@pytest.mark.parametrize(
    ("forged", "why"),
    [
        ({"level": "nowhere"}, "same release"),
        ({"level": "exam-17"}, "same release"),
        ({"level": "a" * 900}, "same release"),
        ({"version": 1}, "same release"),
        ({"night": 0}, "no game could have sent"),
        ({"night": 31}, "no game could have sent"),
        ({"lines": 7**1500}, "no game could have sent"),
    ],
)
def test_a_forged_code_is_refused(forged, why):
    with pytest.raises(FriendCodeError, match=why):
        open_sent(replace(code_of(LEVEL, *FIRST), **forged).line, None)


def test_a_damaged_code_is_refused():
    line = code_of(LEVEL, *FIRST).line
    for text in (line[:-1], line.replace("-", "-J", 1), "BREAKIT-" + "Z" * 500_000, "BREAKIT-" * 100):
        with pytest.raises(FriendCodeError, match=r"damaged.*from BREAKIT"):
            parse_friend_code(text)


@pytest.mark.soak
def test_a_code_for_an_earlier_version_opens():
    level = earlier_versions("march-at-dawn")[0]
    night = nights_of(level)[0]
    assert open_sent(code_of(level, night, night.opening(Handlers())).line, None).counts_tricks


@pytest.mark.soak
@pytest.mark.parametrize(
    "id_", [each for each in shipped().ids if "[[night]]" in shipped().source(each).read_text()]
)
@pytest.mark.usefixtures("shared_answers")
def test_every_night_makes_a_puzzle_with_the_same_attack(id_):
    level = shipped().level(id_)
    for night in nights_of(level):
        for orders in list(night.wrong.values())[:2]:
            try:
                code = code_of(level, night, orders)
            except NoPuzzleError:
                continue
            [puzzle] = nights_of(open_sent(code.line, None))
            assert puzzle.opening(Handlers()) == orders
            assert puzzle.verdict(orders).attack.moves == night.verdict(orders).attack.moves
            assert not list(problems_of(puzzle, Handlers()))
