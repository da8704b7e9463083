"""Dates as people and platforms write them, and deadlines in the course's local time."""

import re
from datetime import datetime, time, timedelta, timezone
from difflib import get_close_matches
from math import ceil
from typing import Final
from zoneinfo import ZoneInfo, available_timezones

DAY: Final = timedelta(days=1)
END_OF_DAY: Final = time(23, 59, 59)

_ZONE: Final = re.compile(r"UTC|(?!Etc/GMT)[A-Z][a-z]+(/[A-Z][\w+-]+){1,2}")
_UTC_AND_SIGN: Final = re.compile(r"(?i)(?<![a-z])(?:UTC|GMT|Z)\s*([-+\N{MINUS SIGN}\N{EN DASH}])\s*")


class AmbiguousDateError(ValueError):
    """The day and the month could be either way round. The message names both readings."""


def read_time(text: str) -> datetime:
    """A date, with or without a time and an offset. Raises `ValueError` unless it has exactly one reading."""
    from dateutil import parser  # Only homework has dates.

    def zone(name: str | None, seconds: int | None) -> timezone | None:
        # Left alone, dateutil takes a name such as CST from this computer, and reverses the sign in EST-5.
        if name not in (None, "UTC") and (seconds is None or re.search(f"{name}[-+]", text)):
            raise ValueError(f"{name} is not an offset from UTC")
        if seconds is not None and not -12 * 3600 <= seconds <= 14 * 3600:  # As in 18:00-20:00.
            raise ValueError("no time zone has this offset")
        return None if seconds is None else timezone(timedelta(seconds=seconds))

    # dateutil follows POSIX, where UTC-5 is ahead of UTC, so it gets the opposite sign.
    posix = _UTC_AND_SIGN.sub(lambda found: "UTC-" if found[1] == "+" else "UTC+", text)
    # Nobody writes the day between the year and the month, or the month first in a date with points.
    orders = (False,) if re.match(r"\d{4}", text) else (True,) if re.match(r"\d+\.", text) else (False, True)
    try:
        # A part that the text lacks comes from the default, so it differs between the two.
        first, second = (
            {parser.parse(posix, default=default, dayfirst=order, tzinfos=zone) for order in orders}
            for default in (datetime(2000, 1, 1), datetime(2004, 3, 3))
        )
    except OverflowError as error:
        raise ValueError(str(error)) from None
    if first != second:
        raise ValueError("the date is incomplete")
    if len(first) > 1:
        raise AmbiguousDateError(" or ".join(f"{each.day} {each:%B}" for each in sorted(first)))
    moment: datetime = first.pop()
    return moment


def zone_named(name: object) -> ZoneInfo:
    """The time zone of a city. Raises `ValueError` for other names: EST, for one, has no summer time."""
    if not isinstance(name, str):
        raise ValueError('must be a name, such as "Europe/Berlin"')
    try:
        return ZoneInfo(name if _ZONE.fullmatch(name) else "")
    except KeyError, ValueError, OSError:
        cities = {
            each.rpartition("/")[2]: each for each in sorted(available_timezones()) if _ZONE.fullmatch(each)
        }
        close = get_close_matches(name.rpartition("/")[2].title(), cities, 1, 0.75)
        example = cities[close[0]] if close else "Europe/Berlin"
        raise ValueError(f'must name a region and a city, such as "{example}"') from None


def local_deadline(due: datetime, zone: ZoneInfo) -> datetime:
    """A deadline in a time zone. Raises `ValueError` for a nonexistent or ambiguous time, or a wrong offset."""
    if not 1 < due.year < 9000:
        raise ValueError("has an impossible year: correct it")
    first, second = (due.replace(tzinfo=zone, fold=fold) for fold in (0, 1))
    if first.timestamp() > second.timestamp():
        raise ValueError(f"does not exist in {zone}, where the clocks go forward then: choose another time")
    if due.tzinfo is None:
        if first.timestamp() < second.timestamp():
            raise ValueError(f"occurs twice in {zone}: write {first.isoformat()} or {second.isoformat()}")
        return first
    local = due.astimezone(zone)
    if local.utcoffset() != due.utcoffset():
        raise ValueError(f"is {local:%Y-%m-%dT%H:%M:%S} in {zone}: write the local time, without an offset")
    return local


def end_of_minute(deadline: datetime) -> datetime:
    """Students see a deadline without its seconds, so it runs to the end of its minute."""
    return deadline.replace(second=59, microsecond=999_999)


def deadline_text(due: datetime) -> str:
    """A deadline for `pack.toml`. A needless offset would contradict a later change to the zone's rules."""
    repeated = due.replace(fold=0).utcoffset() != due.replace(fold=1).utcoffset()
    return (due.replace(tzinfo=None) if isinstance(due.tzinfo, ZoneInfo) and not repeated else due).isoformat()


def elapsed(due: datetime, moment: datetime) -> timedelta:
    """The real elapsed time. Within one zone, Python's subtraction ignores clock changes."""
    # Converting to UTC would overflow for a deadline such as 9999-12-31, which stands in for "never".
    return moment - due.replace(tzinfo=timezone(due.utcoffset() or timedelta()))


def days_rounded_up(delay: timedelta, extension: timedelta, due: datetime | None) -> int:
    """The late days at `delay` after the deadline. Each ends at the extended deadline's time of day."""
    days = max(0, ceil((delay - extension) / DAY))
    if due is None or not isinstance(due.tzinfo, ZoneInfo) or days > 3650:
        return days

    def end(day: int) -> timedelta:
        shift = extension + day * DAY
        # If the clocks skip or repeat that time, the student gets the later reading.
        return shift and max(elapsed(due, (due + shift).replace(fold=fold)) for fold in (0, 1))

    return next((day for day in (days - 1, days) if day >= 0 and delay <= end(day)), days + 1)
