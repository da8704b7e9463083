"""A shared verdict is never that of another search."""

from dataclasses import replace

from engine.language.setup import FaultModel
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import TEXTS
from tests.shared_verdicts import shared_verdict


def test_only_equal_setups_and_protocols_share_a_file(tmp_path):
    def judged(setups, orders):
        return shared_verdict(tmp_path, setups, orders, DEFAULT_LIMITS).holds, len(list(tmp_path.iterdir()))

    night, copy = (nights_of(loads(TEXTS["paymaster"]))[0] for _ in range(2))
    wrong = night.wrong["three copies, no receipt"]
    assert judged(night.setups, wrong) == judged(copy.setups, wrong) == (False, 1)
    assert judged(night.setups, night.solution) == (True, 2)
    assert judged([replace(night.setups[0], faults=FaultModel())], night.solution) == (True, 3)
    edited = nights_of(loads(TEXTS["paymaster"].replace("start_timer()", "cancel_timer()")))[0]
    assert judged(edited.setups, night.solution) == (False, 4)
