"""The checker finds that flooding needs one more round than there are crashes."""

from dataclasses import replace

import pytest

from engine.checker.search.verdicts import verdict
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of


@pytest.mark.soak
@pytest.mark.parametrize(("crashes", "rounds"), [(1, 2), (2, 2), (2, 3)])
def test_flooding_holds_exactly_if_the_rounds_outnumber_the_crashes(crashes, rounds):
    night = nights_of(shipped().level("watchtowers"))[2]
    setup = night.setups[0]
    faults, constants = replace(setup.faults, crashes=crashes), {**setup.constants, "LAST_ROUND": rounds}
    changed = replace(setup, faults=faults, rounds=rounds, constants=constants)
    assert verdict([changed], night.solution).holds is (rounds > crashes)
