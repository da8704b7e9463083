"""Generates the level files that are not on disk: exams such as `exam-17`, and the question of the day."""

import re
from datetime import date
from typing import Final

EXAM: Final = "exam"
"""The ID for an exam with a random number."""
MAX_EXAM_NUMBER: Final = 999_999
"""The last exam that also covers optional levels. `PATH_EXAMS` follow it."""
QUESTIONS: Final = 10

_ID: Final = re.compile(rf"{EXAM}-(0|[1-9][0-9]{{0,5}}|1[0-9]{{6}})")

BEFORE: Final = """\
Ten questions on the lecture, about 15 minutes. Everything you need is on the screen.

You get one try at each question, and see at once whether you were right. The solutions and their \
explanations come at the end. You can leave and continue later."""

_FILE: Final = '''\
format = 1
id = "{id}"
title = "Exam {seed}"
source = "The lecture “Challenges of Distributed Systems”"
idea = "Agreement has a price, and every repair has a limit."
theorem = "{theorem}"

[text]
before = """
{before}"""
rules = "Submitted answers are final, and there are no hints."
won = """
To get the same questions again: strategikon exam --seed {seed}"""

[[stage]]
undo = false
scenario = {{ protocol = "oral-messages", generals = 4, depth = 1, order = "attack" }}
player = {{ role = "student" }}
goal = {{ make = "answers" }}
task = {{ kind = "exam", seed = {seed}, edition = 1 }}
'''


def exam_id(seed: int) -> str:
    return f"{EXAM}-{seed}"


def exam_seed(id: str) -> int | None:
    """The number in an exam's ID; None for any other ID."""
    found = _ID.fullmatch(id)
    return None if found is None else int(found[1])


def exam_text(seed: int) -> str:
    theorem = "The main path teaches" if seed in PATH_EXAMS else "The engine has computed"
    return _FILE.format(id=exam_id(seed), seed=seed, before=BEFORE, theorem=f"{theorem} every answer.")


# An exam's number also selects its syllabus, so that released numbers keep their questions.

PATH_EXAMS: Final = range(1_000_000, 2_000_000)
"""The exams on the main path. Those with lower numbers also cover optional levels."""


# Generates the level file for the question of the day, such as `today-2026-12-22`.
#
# On weekdays it is an exam question, and at weekends a short campaign level. It depends only on the date.

PREFIX: Final = "today-"

ROTATIONS: Final = {
    date.min: (
        "twenty-envoys",
        "one-may-fall",
        "retreat-to-be-safe",
        "the-tired-city",
        "cowards-not-liars",
        "acting-on-the-ack",
        "the-fourth-general",
        "one-bad-day",
        "the-pedlar",
        "live-with-it",
        "keep-them-guessing",
        "three-tents",
    ),
    date(2027, 2, 1): (
        "twenty-envoys",
        "one-administrator",
        "ask-them-twice",
        "the-directory",
        "echo-ready",
        "never-changing",
        "the-fourth-general",
        "the-receipt",
        "four-computers",
        "duelling-proposers",
        "three-all",
        "change-of-view",
    ),
}
"""The first day of each rotation -> its weekend levels. Never edit a released one: dates keep their levels."""

_TODAY_FILE: Final = '''\
format = 1
id = "{id}"
title = "{title}"
source = "The lecture “Challenges of Distributed Systems”"
idea = "Agreement has a price, and every repair has a limit."
theorem = "The engine has computed the answer."

[text]
before = """
Everybody gets this question today. Everything you need is on the screen.

You can answer once. There are no hints."""
rules = "Submitted answers are final, and there are no hints."
won = """
The next question comes at midnight."""

[[stage]]
undo = false
scenario = {{ protocol = "oral-messages", generals = 4, depth = 1, order = "attack" }}
player = {{ role = "student" }}
goal = {{ make = "answers" }}
task = {{ kind = "today", day = "{day}" }}
'''


def today_id(day: date) -> str:
    return f"{PREFIX}{day.isoformat()}"


def today_day(id: str) -> date | None:
    """The date in a daily level's ID; None for any other ID."""
    if not id.startswith(PREFIX) or len(id) != len(PREFIX) + 10:
        return None
    try:
        day = date.fromisoformat(id.removeprefix(PREFIX))
    except ValueError:
        return None
    # Python also reads dates such as 2026-W52-2.
    return day if today_id(day) == id else None


def short_level(day: date) -> str:
    """The ID of the campaign level for this date; "" on weekdays."""
    return next(iter(short_levels(day)), "")


def short_levels(day: date) -> list[str]:
    """That level, and then those that releases with only the earlier rotations give on this date."""
    week, weekday = divmod(day.toordinal() - 1, 7)
    begun = [levels for first, levels in reversed(ROTATIONS.items()) if first <= day and weekday >= 5]
    return [levels[(2 * week + weekday - 5) % len(levels)] for levels in begun]


def day_in_words(day: date) -> str:
    """Format a date as in "22 December 2026", in every locale."""
    return f"{day.day} {_MONTHS[day.month - 1]} {day.year}"


_MONTHS: Final = (
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October",
    "November", "December",
)  # fmt: skip


def today_text(day: date) -> str:
    return _TODAY_FILE.format(id=today_id(day), title=f"Question for {day_in_words(day)}", day=day.isoformat())


def with_level_id(text: str, id: str, new: str) -> str:
    """Change the ID in the text of a level file."""
    return text.replace(f'id = "{id}"', f'id = "{new}"', 1)
