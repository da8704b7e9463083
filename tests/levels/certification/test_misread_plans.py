"""A plan that the judge cannot read gives a finding with a location instead of a crash."""

import pytest

from levels.format.load import loads
from tests.earlier_levels import earlier_file
from tui.view.reports.certification import certify

pytestmark = pytest.mark.usefixtures("few_random_plays")

LEVEL = earlier_file("the-directory")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("enemy = {", 'enemy = { captures = "one",'),
        ('conditions = ["few-astray"]', 'conditions = ["few-lost"]'),
    ],
)
def test_the_error_is_reported_at_the_task(right: str, wrong: str) -> None:
    text = LEVEL.read_text(encoding="utf-8")
    assert right in text
    certificate = certify(loads(text.replace(right, wrong)), plays=1)
    assert any(finding.path[:1] == ("task",) for finding in certificate.findings), certificate.findings
