"""A finished run splits into rounds, even where a round has no choice."""

import pytest

from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds, by_round
from levels.format.campaign import shipped
from tui.view.reports.playback import slides_of


@pytest.mark.parametrize("faults", [Faults(), Faults((1,)), Faults(crashes=1), Faults(captures=1)])
def test_each_part_holds_the_journal_up_to_its_round(faults):
    machine = shipped().level("the-fourth-general").stages[0].scenario.machine
    run = Run(Rounds(machine, ("attack", None, None, None), faults))
    while run.pending:
        run.extend(len(run.pending.options) - 1)
    parts = list(by_round(run))
    assert [part.journal for part in parts] == [[e for e in run.journal if e.round <= r] for r in range(3)]
    assert [part.over for part in parts] == [False, False, True]
    assert [slide.board.header.clock for slide in slides_of(run, "")] == [
        "start",
        "round 1 of 2",
        "round 2 of 2",
    ]
