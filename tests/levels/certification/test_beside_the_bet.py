"""The panel that a level shows beside its bet has to exist, and has to fit on a small screen."""

import pytest

from levels.format.load import loads
from tests.earlier_levels import earlier_file
from tui.view.reports.certification import certify

LEVEL = earlier_file("live-with-it")


@pytest.mark.parametrize(
    ("right", "wrong", "why"),
    [
        ('shows = "plan"', 'shows = "prices"', "no panel “prices”; its panels are plan, "),
        (
            "You are the postmaster.",
            "You are the postmaster.\n\nIt is late.",
            "take 20 lines",
        ),
    ],
)
def test_check_explains_why_the_panel_cannot_be_shown(right: str, wrong: str, why: str) -> None:
    text = LEVEL.read_text(encoding="utf-8")
    assert right in text
    findings = certify(loads(text.replace(right, wrong)), plays=0).findings
    assert [finding.path for finding in findings] == [("bet", "shows")]
    assert why in findings[0].message
