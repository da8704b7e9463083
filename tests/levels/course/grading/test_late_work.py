"""Marks for generated submissions, time zones and decisions, checked by counting calendar days."""

from datetime import UTC, datetime, timedelta
from functools import cache
from itertools import combinations, count
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.best_results import results_of
from levels.course.grading.marking.decisions import Decisions, _extension
from levels.course.grading.marking.marks import Marks
from levels.course.pack import Pack, PackTables
from tests.levels.course.grading.plays import shipped
from tests.soak import scaled

LEVELS = ("the-order", "last-word")
DAY, MINUTE = timedelta(days=1), timedelta(minutes=1)
CLOCK_CHANGES = [
    ("Europe/Berlin", "2027-03-28"),
    ("Europe/Berlin", "2027-10-31"),
    ("America/New_York", "2027-03-14"),
    ("America/New_York", "2027-11-07"),
    ("Australia/Lord_Howe", "2027-04-04"),
    ("America/Havana", "2027-03-14"),
    ("Asia/Kolkata", "2027-03-28"),
]
quick = settings(max_examples=scaled(120), derandomize=True, deadline=None)


@cache
def homework(due, zone):
    keys = {"format": 1, "id": "lab", "title": "Lab", "due": due, "time_zone": zone}
    levels = {id: shipped(id) for id in LEVELS}
    pack = Pack("lab", PackTables.model_validate(keys), levels, dict.fromkeys(LEVELS, ""))
    return Homework("Lab", LEVELS, pack)


@st.composite
def homeworks(draw):
    """Homework that is due shortly before the clocks change."""
    zone, change = draw(st.sampled_from(CLOCK_CHANGES))
    day = datetime.fromisoformat(change) - draw(st.integers(1, 3)) * DAY
    return homework(f"{day:%F}T{draw(st.sampled_from(['00:30', '01:45', '02:30', '12:00', '23:59']))}", zone)


minutes = st.builds(lambda day, off: day * 1440 + off, st.integers(-1, 5), st.sampled_from(range(-75, 90, 15)))
stars = st.dictionaries(st.sampled_from(LEVELS), st.integers(0, 3), min_size=1)
uploads = st.lists(st.tuples(minutes, stars), min_size=1, max_size=4)
sources = st.sampled_from(["clock", "gradescope", "moodle", "blackboard", "brightspace"])


def moment(work, minutes):
    return work.due.astimezone(UTC) + minutes * MINUTE


def days_on_the_calendar(work, when, extension=0):
    """Count the deadlines that the city's clock has passed for good, which takes a second look in a fold."""
    zone, due = work.due.tzinfo, work.due.replace(tzinfo=None) + extension * DAY
    hour = [(when + step * MINUTE).astimezone(zone).replace(tzinfo=None) for step in range(61)]
    # After the clocks go forward, a skipped deadline lasts as long as it would have without the change.
    unchanged = when.replace(tzinfo=None) + work.due.utcoffset()

    def has_passed(end):
        exists = end.replace(tzinfo=zone).astimezone(UTC).astimezone(zone).replace(tzinfo=None) == end
        return (min(hour) if exists else unchanged) > end

    return next(days for days in count() if not has_passed(due + days * DAY))


def submission(work, minutes, stars, name="x", source="clock"):
    when = moment(work, minutes)
    local = when.astimezone(work.due.tzinfo)
    began = (when if source == "clock" else when - 30 * DAY).isoformat()
    attempts = tuple(
        Attempt(id, "ok", "", n > 0, n, counts=True, began=began, fingerprint=f"{id[0]}{n} {minutes}")
        for id, n in stars.items()
    )
    file = {
        "blackboard": f"Lab_ada_attempt_{local:%Y-%m-%d-%H-%M-%S}_{name}",
        "brightspace": f"5-6 - Ada - {local:%b %d, %Y %I%M %p}/{name}",
    }.get(source, name)
    return Graded(file, "ada", attempts=attempts, submitted=when.isoformat() if source == "gradescope" else "")


def result(work, files, own=None, per_day=1, status="", last=False):
    marks = Marks(work, last=last)
    for number, file in enumerate(files):
        marks.add(number, file)
    [found] = results_of(marks, {"ada": own or Decisions()}, {"ada": status}, per_day)
    return found


@quick
@given(homeworks(), minutes, sources, st.integers(0, 3), st.booleans())
def test_late_days_and_extensions_use_the_course_time_zone(work, minutes, source, extension, as_date):
    until = work.due.replace(tzinfo=None) + extension * DAY
    own = Decisions(extension=_extension(f"{until:%F %H:%M}" if as_date else str(extension), work))
    status = "Submitted"
    if source == "moodle" and minutes > 0:
        # Moodle rounds down.
        status += " - {} hours {} mins late".format(*divmod(minutes - 1, 60))
    file = submission(work, minutes, {LEVELS[0]: 3}, source=source)
    when = moment(work, minutes)
    if source in ("blackboard", "brightspace"):
        when = when.astimezone(work.due.tzinfo).replace(fold=0).astimezone(UTC)
    found = result(work, [file], own, status=status * (source == "moodle"))
    assert found.late_days == days_on_the_calendar(work, when, extension)


@pytest.mark.soak
@quick
@given(homeworks(), uploads, st.sampled_from(["clock", "gradescope"]), st.integers(0, 2), st.data())
def test_the_mark_is_the_best_of_all_submissions(work, uploads, source, extension, data):
    per_day, own = data.draw(st.sampled_from([0, 0.5, 2])), Decisions(extension=extension * DAY)
    dated = [(days_on_the_calendar(work, moment(work, at), extension), stars) for at, stars in uploads]
    best = max(
        sum(max(stars.get(id, 0) for _, stars in some) for id in LEVELS) - per_day * max(d for d, _ in some)
        for size in range(1, len(dated) + 1)
        for some in combinations(dated, size)
    )
    files = [submission(work, *each, data.draw(st.sampled_from("abc")), source) for each in uploads]
    found = result(work, data.draw(st.permutations(files)), own, per_day)
    assert found.total == max(0, best) == sum(row.points for row in found.rows) - found.penalty
    assert {row.level for row in found.rows if row.plays} == {id for _, stars in uploads for id in stars}


@pytest.mark.soak
@quick
@given(homeworks(), uploads, sources, st.none() | st.integers(0, 3), st.booleans(), st.data())
def test_names_and_order_never_matter_and_extra_submissions_never_hurt(work, uploads, source, late, last, data):
    def total(uploads, names):
        files = [submission(work, *each, name, source) for each, name in zip(uploads, names, strict=False)]
        return result(work, files, Decisions(late=late), last=last).total

    assert total(uploads, "abcd") == total(data.draw(st.permutations(uploads)), "dbba")
    assert last or total(uploads[:-1] or uploads, "abcd") <= total(uploads, "abcd")


@pytest.mark.soak
@quick
@given(homeworks(), minutes, minutes, st.integers(0, 3), st.sampled_from(["clock", "gradescope"]))
def test_a_lateness_decision_covers_only_its_own_submission(work, first, second, late, source):
    old = submission(work, first, {LEVELS[0]: 1}, "a", source)
    new = submission(work, second, dict.fromkeys(LEVELS, 3), "b", source)
    own = Decisions(late=late, work={"late": frozenset([old.attempts[0].fingerprint])})
    expected = max(1 - late / 4, 6 - days_on_the_calendar(work, moment(work, second)) / 4)
    # The row may be meant for a file that only the clock dates, so the lecturer is asked if that matters.
    is_asked = source == "clock" and expected != 6 - late / 4
    assert result(work, [old, new], own, per_day=0.25).total == (None if is_asked else expected)


def test_a_late_first_exam_attempt_does_not_make_the_second_count():
    work = homework("2027-01-15T12:00", "UTC")

    def exam(right, day, submitted):
        attempt = Attempt(LEVELS[0], "ok", "", counts=True, right=right, began=f"2027-01-{day}T10:00:00Z")
        return Graded(day, "ada", attempts=(attempt,), submitted=f"2027-01-{submitted}T10:00:00Z")

    assert result(work, [exam(9, "12", 14), exam(4, "11", 16)]).total == 3


def test_an_extension_may_have_its_own_offset():
    work = homework("2027-10-29T23:59", "Europe/Berlin")
    assert work.due.tzinfo == ZoneInfo("Europe/Berlin")
    assert _extension("2027-11-02T22:59Z", work) == 4 * DAY
