"""The shipped levels load, fit on the screen, and pass the oracle's checks."""

import textwrap
from collections.abc import Iterator
from dataclasses import replace

import pytest

from levels.certification.reference_play import follow
from levels.codex import entries
from levels.explain.story import Story
from levels.format.campaign import FIRST_LESSON, shipped
from levels.format.io.sanitize import is_clean
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.game.session import LevelSession
from levels.stage.advice import claims
from levels.stage.playable import PlayableStage
from levels.typed.rulings import rule, tidied
from tests.earlier_levels import number_claim_pack
from tests.engine.checker.live.protocols_helpers import assert_plays_as_told
from tests.levels.typed.protocols_helpers import assert_is_real
from tests.levels.typed.sentences import assert_is_true
from tests.quick_wins import quick_wins
from tests.soak import soak, soak_except
from tui.view.campaign.cards import main_ids, main_path
from tui.view.reports.certification import certify
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

WIDTH = 74
"""What a frame leaves of 80 columns."""
LINES = 12
"""So many lines of a text leave room for the goal, the seat and the bet below it."""


def level(id: str) -> Level:
    return shipped().level(id)


def playing(id: str, number: int = 0) -> PlayableStage:
    return PlayableStage(level(id).stages[number])


def texts(each: Level) -> Iterator[str]:
    spoken = [each.text, *(stage.text for stage in each.stages if stage.text)]
    for part in spoken:
        yield from (text for text in (part.before, part.won, part.lost) if text)
    yield from (hint.text for hint in each.hints)


# Form.


def test_the_main_path_begins_with_the_lesson_which_needs_no_typing() -> None:
    ids = shipped().ids
    assert tuple(main_path(shipped())[:4]) == FIRST_LESSON
    assert not any(level(id).is_page for id in FIRST_LESSON)
    assert len(set(ids)) == len(ids)
    numbers = [chapter.number for chapter in shipped().chapters]
    assert numbers == sorted(set(numbers))


def test_every_shipped_level_loads() -> None:
    levels = shipped().levels
    assert [each.id for each in levels] == list(shipped().ids)
    assert all(chapter.summary for chapter in shipped().chapters)


@pytest.mark.parametrize("id", FIRST_LESSON)
def test_texts_fit_on_the_screen(id: str) -> None:
    for text in texts(level(id)):
        wrapped = [line for part in text.split("\n") for line in textwrap.wrap(part, WIDTH) or [""]]
        assert len(wrapped) <= LINES, text
        assert is_clean(text, lines=True)
        # Square brackets are left to the screens, which may take them for markup.
        assert not set("[]") & set(text), text


@pytest.mark.parametrize("id", shipped().ids)
def test_the_first_decision_comes_within_thirty_words(id: str) -> None:
    assert len(level(id).text.before.split()) <= 30


@pytest.mark.parametrize("id", FIRST_LESSON)
def test_a_lesson_level_is_short_and_has_no_opening_bet(id: str) -> None:
    each = level(id)
    assert each.bet is None
    assert each.free
    assert each.recap
    assert len(each.text.won.split()) <= 70
    assert all(0 < len((stage.goal.do or "").split()) <= 8 for stage in each.stages)


def test_a_level_has_at_most_one_prediction_and_asks_it_at_the_start_of_a_later_stage() -> None:
    for each in shipped().levels:
        assert [type(prediction.after) for prediction in each.predictions] in ([], [int]), each.id


def test_the_possible_and_impossible_stages_of_a_level_look_alike() -> None:
    from_l7, *chosen = level("three-all").stages
    assert from_l7.claim
    assert [stage.claim for stage in chosen] == [from_l7.claim] * 2
    assert playing("three-all", 0).sentence == playing("three-all", 1).sentence


# What the oracle says.


VERDICTS = {
    "one-last-letter": [("winnable", 1), ("winnable", 1), ("winnable", 1), ("impossible", None)],
    "the-fourth-general": [("impossible", None)],
    "seven-tents": [("winnable", 3), ("winnable", 156), ("impossible", None)],
}


@pytest.mark.parametrize("id", soak_except(VERDICTS, "the-fourth-general"))
def test_the_oracle_agrees_and_the_reference_earns_every_star(id: str) -> None:
    certificate = certify(level(id))
    assert certificate.findings == ()
    assert [(found.verdict, found.par) for found in certificate.verdicts] == VERDICTS[id]
    assert certificate.stars == 3


QUICK_NIGHTS = {
    "two-traitors": 1,
    "wolves-or-sheep": 2,
    "count-the-seals": 2,
    "granary-key": 3,
    "north-or-south": 2,
}
"""The later nights of these levels take several seconds. Only `make soak` certifies them."""


SLOW_TO_WIN = (
    *("who-goes-there", "road", "archive", "same-page", "chronicle", "sealed-orders", "town-crier"),
    *("nine-towns", "one-gate", "the-audit", "ticket-office", "head-count", "council", "five-scribes"),
    *("senate", "hung-vote", "signed-update", "bad-sensor", "expired-lease", "stale-read", "high-watermark"),
    *("catching-up", "lost-entry", "forked-chain", "the-fast-track"),
)
SLOW_TO_CERTIFY = (
    *("the-directory", "split-brain", "one-bridge-burns", "buried-alive"),
    *("three-all", "twenty-envoys", "figure-eight", "duelling-proposers"),
    *("all-the-kings", "honest-for-profit"),
    *("count-the-seals", "treaty", "wolves-or-sheep", "granary-key", "chat-by-post"),
)
"""Proving a par or refuting every wrong design of these is slow, so outside `make soak` they are only won."""


def quick_part(id: str) -> Level:
    return replace(level(id), stages=level(id).stages[: QUICK_NIGHTS[id]]) if id in QUICK_NIGHTS else level(id)


@pytest.mark.parametrize("id", SLOW_TO_CERTIFY)
@pytest.mark.usefixtures("shared_verdicts")
@quick_wins()
def test_the_reference_wins(id: str) -> None:
    session = LevelSession(quick_part(id))
    follow(session)
    assert session.status == "won"


def assert_is_certified(checked: Level) -> None:
    certificate = certify(checked, plays=1)
    assert certificate.findings == ()
    assert certificate.stars == 3


PLAYED_LIVE = {
    **dict.fromkeys(("one-gate", "the-audit"), ("Calm", "Crowd", "Mud")),
    **{id: [each.title for each in page_of(level(id)).weathers] for id in ("sealed-orders", "town-crier")},
}
"""The weathers whose failing runs are also replayed in the live cluster."""


def assert_failures_are_told_truly(page: Page) -> None:
    """Check the failing run of the starter and of each wrong protocol. Certification has cached them."""
    wrong = [(each.text, each.fails) for each in page.file.protocol if each.fails]
    for text, weather in ((page.file.page.starter, None), *wrong):
        ruling = rule(page, tidied(text))
        assert_is_true(narrator_of(ruling))
        if weather in PLAYED_LIVE.get(page.file.id, ()):
            assert_is_real(ruling.verdict.attack)
            assert_plays_as_told(page, Story(ruling.program, ruling.verdict.attack))


@pytest.mark.usefixtures("few_shortcuts", "shared_verdicts")
@pytest.mark.parametrize(
    "id",
    [
        soak(id) if id in (*SLOW_TO_WIN, *SLOW_TO_CERTIFY, *QUICK_NIGHTS) else id
        for id in shipped().ids
        if id != "the-fourth-general"
    ],
)
def test_every_level_passes_certification(id: str) -> None:
    assert_is_certified(level(id))
    if level(id).is_page:
        assert_failures_are_told_truly(page_of(level(id)))


@pytest.mark.usefixtures("few_shortcuts", "shared_verdicts")
@pytest.mark.parametrize("id", [id for id in QUICK_NIGHTS if id not in SLOW_TO_CERTIFY])
def test_the_first_nights_pass_certification(id: str) -> None:
    assert_is_certified(quick_part(id))


@pytest.mark.parametrize(
    ("id", "number", "answer"),
    [
        ("retreat-to-be-safe", 0, 1),
        ("the-fourth-general", 0, 2),
        ("ask-them-twice", 0, 1),
        ("seven-tents", 2, 4),
        ("three-all", 0, 4),
        ("three-all", 1, 3),
        ("another-round", 0, 5),
    ],
)
def test_each_claim_has_the_right_number(id: str, number: int, answer: int) -> None:
    at = PlayableStage(number_claim_pack().level(id).stages[number])
    assert at.stage.claim is not None
    assert claims.answer(at, at.stage.claim) == answer


TOPICS = {
    "Two Generals": ("two-generals",),
    "crashes and FLP": ("failure-detectors", "flp"),
    "Byzantine generals": ("three-generals", "oral-messages"),
    "signatures": ("signed-messages",),
    "applications": ("voting-computers",),
    "the fallacies": ("eight-fallacies",),
    "middleware": ("middleware", "remote-calls"),
}
"""The codex entries for each topic of the lecture."""


def test_the_main_path_is_short_and_visits_every_chapter_of_the_lecture() -> None:
    assert len(main_path(shipped())) <= 15
    assert set(FIRST_LESSON) <= set(main_path(shipped()))
    assert [each.title for each in shipped().chapters if not main_ids(each)] == ["After the Lecture"]
    assert [id for id in main_path(shipped()) if level(id).is_page] == ["bad-sensor"]


@pytest.mark.parametrize("topic", TOPICS)
def test_the_main_path_teaches_every_topic(topic: str) -> None:
    known = {entry.id: entry for entry in entries()}
    assert all(set(known[id].levels) & set(main_path(shipped())) for id in TOPICS[topic])
