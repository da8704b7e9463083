"""A pack's `time_zone`."""

import zoneinfo

import pytest

from levels.course.assignment import assignment_of
from levels.course.instructions import Access, course_instructions
from levels.course.pack import open_pack
from levels.format.io.errors import LevelErrors


@pytest.fixture
def pack(tmp_path):
    def opened(due, zone='"Europe/Berlin"'):
        text = f'format = 1\nid = "a"\ntitle = "A"\norder = ["the-order"]\ndue = {due}\ntime_zone = {zone}\n'
        (tmp_path / "pack.toml").write_text(text, encoding="utf-8")
        return open_pack(tmp_path)

    return opened


@pytest.mark.parametrize(
    ("due", "moment"),
    [
        ("2027-01-15T23:59:00", "2027-01-15T23:59:00+01:00"),
        ("2027-07-15T23:59:00+02:00", "2027-07-15T23:59:00+02:00"),
        ("2027-07-15", "2027-07-15T23:59:59+02:00"),
        ("2027-10-31T02:30:00+01:00", "2027-10-31T02:30:00+01:00"),
    ],
)
def test_the_deadline_reaches_the_student(pack, tmp_path, due, moment):
    (tmp_path / "ada.assignment").write_bytes(assignment_of(pack(due), b"key", "ada"))
    own = open_pack(tmp_path / "ada.assignment")
    assert own.due.isoformat() == moment
    assert f"2027, {moment[11:16]} Europe/Berlin." in course_instructions(own, Access())


@pytest.mark.parametrize(
    ("due", "zone", "line", "message"),
    [
        ("2027-07-15T23:59:00+01:00", '"Europe/Berlin"', 5, "is 2027-07-16T00:59:00 in Europe/Berlin"),
        ("2027-03-28T02:30:00", '"Europe/Berlin"', 5, "does not exist in Europe/Berlin"),
        ("2027-10-31T02:30:00", '"Europe/Berlin"', 5, "occurs twice in Europe/Berlin"),
        ('"2027-01-15+01:00"', '"Europe/Berlin"', 5, "must be a date and a time"),
        ("2027-01-15", '"new york"', 6, 'such as "America/New_York"'),
        ("2027-01-15", '"EST"', 6, "must name a region and a city"),
        ("2027-01-15", '"Etc/GMT+1"', 6, "must name a region and a city"),
        ("2027-01-15", "1", 6, "must be a name"),
    ],
)
def test_a_mistake_is_reported_once_with_its_line(pack, due, zone, line, message):
    with pytest.raises(LevelErrors) as raised:
        pack(due, zone)
    [error] = raised.value.errors
    assert (error.line, message in error.message) == (line, True)


def test_the_system_needs_no_time_zone_database(pack):
    zoneinfo.reset_tzpath([])
    try:
        assert pack("2027-01-15", '"Pacific/Chatham"').due.isoformat().endswith("+13:45")
    finally:
        zoneinfo.reset_tzpath()
