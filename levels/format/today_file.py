"""Generates the level file for the question of the day, such as `today-2026-12-22`.

On weekdays it is an exam question, and at weekends a short campaign level. It depends only on the date.
"""

from datetime import date
from typing import Final

PREFIX: Final = "today-"

WEEKEND_LEVELS: Final = (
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
)
"""The weekend levels, in rotation. Keep this order, so that everybody gets the same level."""

_FILE: Final = '''\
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
    week, weekday = divmod(day.toordinal() - 1, 7)
    return WEEKEND_LEVELS[(2 * week + weekday - 5) % len(WEEKEND_LEVELS)] if weekday >= 5 else ""


def day_in_words(day: date) -> str:
    """Format a date as in "22 December 2026", in every locale."""
    return f"{day.day} {_MONTHS[day.month - 1]} {day.year}"


_MONTHS: Final = (
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October",
    "November", "December",
)  # fmt: skip


def today_text(day: date) -> str:
    return _FILE.format(id=today_id(day), title=f"Question for {day_in_words(day)}", day=day.isoformat())


def with_level_id(text: str, id: str, new: str) -> str:
    """Change the ID in the text of a level file."""
    return text.replace(f'id = "{id}"', f'id = "{new}"', 1)
