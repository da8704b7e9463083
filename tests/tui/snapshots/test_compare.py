"""The fixture `compare` fails where `snap_compare` alone would pass."""

import pytest

from tests.tui.snapshots.shots import Shot

pytestmark = pytest.mark.slow


def crash_in_a_handler(studio):
    studio.app.call_later(lambda: 1 / 0)


def test_a_crash_fails_the_test(compare):
    with pytest.raises(ZeroDivisionError):
        compare(Shot(crash_in_a_handler, over_title=True))


def test_a_crash_after_the_last_step_fails_the_test(compare):
    with pytest.raises(ZeroDivisionError):
        compare(Shot(check=lambda app: app.call_later(lambda: 1 / 0)))


def test_a_blank_screen_fails_the_test(compare):
    with pytest.raises(AssertionError, match="the screen is blank"):
        compare(Shot(lambda studio: None))
