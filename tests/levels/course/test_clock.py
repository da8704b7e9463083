"""Offsets from UTC are read as people mean them, or refused."""

import time

import pytest

from levels.course.clock import read_time


@pytest.mark.parametrize(
    ("written", "offset"),
    [
        *((each, "-05:00") for each in ("UTC-5", "UTC -5", "UTC - 5", "utc-05", "GMT-0500", "UTC\u22125")),
        *((each, "-05:00") for each in ("-05:00", "-0500 (EST)", "EST -0500", "PM UTC-5")),
        *((each, "+00:00") for each in ("UTC", "GMT", "Z", "UTC+0", "+00:00")),
        ("GMT+1", "+01:00"),
        ("UTC+05:30", "+05:30"),
        ("UTC+14", "+14:00"),
        ("", ""),
    ],
)
def test_an_offset_keeps_its_sign(written, offset):
    clock = "11:59" if "PM" in written else "23:59"
    assert read_time(f"15-JAN-2027 {clock} {written}").isoformat() == f"2027-01-15T23:59:00{offset}"


@pytest.mark.parametrize(
    "written",
    ["23:59 CST", "23:59 EST-5", "23:59 CET+1", "23:59 UTC+5.5", "23:59 UTC+25", "18:00-20:00", "UTC-5"],
)
def test_a_doubtful_zone_is_refused_even_if_this_computer_is_in_it(written, monkeypatch):
    monkeypatch.setattr(time, "tzname", ("CST", "CDT"))
    with pytest.raises(ValueError, match=r"offset|format"):
        read_time(f"2027-01-15 {written}")
