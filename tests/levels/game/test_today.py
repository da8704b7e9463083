"""The daily question depends only on the date. The first answer counts, and streaks are tracked."""

from datetime import date, datetime, timedelta, timezone, tzinfo
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.format.exam_file import ROTATIONS, short_level, today_day, today_id
from levels.game.opening import open_session
from levels.game.session import LevelSession
from levels.game.today import has_begun, result_of
from levels.generals.tasks.today import KINDS, Today
from levels.store.home import Home

MONDAY = date(2027, 1, 4)


def answer(home: Home, day: date, wrong: int = 0) -> LevelSession:
    """Answer a question, with so many parts wrong."""
    session = open_session(shipped().level(today_id(day)), home=home)
    for place, choice in enumerate(session.batch):
        session.set(place, choice.options[(choice.honest + (place < wrong)) % len(choice.options)].label)
    session.dispatch()
    return session


@pytest.mark.soak
def test_a_year_of_days_has_every_kind_of_question_and_every_short_level() -> None:
    days = [max(ROTATIONS) + timedelta(n) for n in range(84)]
    levels = {short_level(day) for day in days} - {""}
    assert levels == set(ROTATIONS[max(ROTATIONS)])
    for day in filter(short_level, days):
        assert shipped().level(today_id(day)).title == shipped().level(short_level(day)).title
    questions = [Today(day).questions[0] for day in days if not short_level(day)]
    assert len(questions) == 60
    assert len({question.title.rstrip("0123456789") for question in questions}) >= len(KINDS)
    for before, after in pairwise(questions):
        assert before != after


@pytest.mark.parametrize("day", [MONDAY + timedelta(n) for n in range(7)])
def test_each_day_of_a_week_can_be_won(day: date) -> None:
    session = open_session(shipped().level(today_id(day)))
    follow(session)
    assert session.status == "won"


def test_the_question_of_a_date_stays_the_same() -> None:
    (question,) = Today(MONDAY).questions
    assert question.title == "What L4 knows"
    assert [ask.right for ask in question.asks] == [ask.right for ask in Today(MONDAY).questions[0].asks]
    assert short_level(date(2026, 12, 26)) == "cowards-not-liars"
    assert short_level(date(2027, 1, 31)) == "the-tired-city"
    assert short_level(date(2027, 2, 6)) == "echo-ready"


def test_the_newest_rotation_has_only_listed_levels() -> None:
    assert set(ROTATIONS[max(ROTATIONS)]) <= set(shipped().ids)


def test_a_day_that_was_won_in_a_release_without_its_rotation_keeps_its_result(tmp_path, monkeypatch) -> None:
    home, id = Home(tmp_path), today_id(date(2027, 2, 6))
    with monkeypatch.context() as older:
        older.setattr("levels.format.exam_file.ROTATIONS", {date.min: ROTATIONS[date.min]})
        played = shipped().level(id)
        follow(open_session(played, home=home))
    assert shipped().level(id).title != played.title
    assert result_of(shipped().level(id), home).line == "Strategikon, 6 February 2027: [+++]"


def test_the_first_answer_counts_and_days_in_a_row_are_counted(tmp_path: Path) -> None:
    home = Home(tmp_path)
    level = shipped().level(today_id(MONDAY))
    assert result_of(level, home) is None
    assert answer(home, MONDAY, wrong=2).debrief.headline == "3 of 5 are right."
    answer(home, MONDAY)
    result = result_of(level, home)
    assert result is not None
    assert result.line == "Strategikon, 4 January 2027: [--+++]"
    for n in (1, 2, 4):
        answer(home, MONDAY + timedelta(n))
    rows = {n: result_of(shipped().level(today_id(MONDAY + timedelta(n))), home) for n in range(5)}
    assert [found and found.row for found in rows.values()] == [1, 2, 3, None, 1]
    # Another student has days of his own.
    home.student = "ada"
    assert result_of(level, home) is None


def test_a_levels_marks_are_its_stars(tmp_path: Path) -> None:
    home, saturday = Home(tmp_path), MONDAY + timedelta(5)
    level = shipped().level(today_id(saturday))
    moves: list[dict[str, Any]] = []
    follow(LevelSession(level, record=moves.append))
    session = open_session(level, home=home)
    for move in ({"move": "hint"}, *moves):
        session.move(move)
    result = result_of(level, home)
    assert result is not None
    assert result.line == "Strategikon, 9 January 2027: [++-]"
    # The campaign's own level is not won by it.
    assert not home.progress().won(short_level(saturday))


@pytest.mark.parametrize("id", ["today-", "today-2026-13-01", "today-2026-W52-2", "today-20261222", "exam-1"])
def test_other_ids_are_not_dates(id: str) -> None:
    assert today_day(id) is None


@pytest.mark.parametrize(
    ("now", "day", "whether"),
    [
        ("2027-01-04T09:59+00:00", "2027-01-04", True),
        ("2027-01-04T09:59+00:00", "2027-01-05", False),
        # Midnight on the Line Islands.
        ("2027-01-04T10:00+00:00", "2027-01-05", True),
        ("2027-01-04T10:00+00:00", "2027-01-06", False),
        ("2027-01-04T10:00+00:00", "2024-02-29", True),
    ],
)
def test_a_day_begins_in_the_earliest_time_zone(
    now: str, day: str, whether: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Clock(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:
            # This computer stands where the day begins last.
            return datetime.fromisoformat(now).astimezone(tz or timezone(timedelta(hours=-12)))

    monkeypatch.setattr("levels.game.today.datetime", Clock)
    assert has_begun(date.fromisoformat(day)) == whether
