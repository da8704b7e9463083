"""The audit `two-edits` on small samples. `make audit` runs it whole."""

from random import Random

import pytest

from levels.certification.audits.two_edits import neighbours, problems_among
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.soak import times_scale


@pytest.mark.soak
@pytest.mark.parametrize(("id", "number"), [("payday", 3), ("the-voting-urn", 1), ("north-or-south", 2)])
def test_a_sample_near_a_shipped_solution_passes(id, number):
    night, rng = nights_of(shipped().level(id))[number - 1], Random(id)
    firsts = rng.choices(neighbours(night, night.solution), k=times_scale(60))
    assert list(problems_among(night, [rng.choice(neighbours(night, first)) for first in firsts])) == []
