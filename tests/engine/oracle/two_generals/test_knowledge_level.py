"""Knowledge depth by counting, checked against its definition in every state of small plans."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.knowledge import depth_over_runs, is_message_plan, ladder
from engine.protocols import machine
from tests.engine.oracle.letters import plan, plans, positions
from tests.engine.worlds import two
from tests.soak import scaled

SMALL = [
    two("acknowledgements", depth=1),
    two("acknowledgements", depth=5),
    two("acknowledgements", depth=4, captures=1),
    two("acknowledgements", depth=3, captures=0),
    two("flooding-messengers", copies=4),
    two("flooding-messengers", copies=4, captures=2),
    two("act-on-acknowledgement", copies=2, acks=2),
    two("act-on-acknowledgement", copies=2, acks=2, captures=2),
    two("act-on-acknowledgement", copies=2, acks=3, captures=3),
    plan([(1, 0), (0, 1), (1, 2)], (1, 1)),
    plan([(1, 0), (0, 0), (0, 1), (1, 2)], (1, 1), captures=2),
    plan([], (0, 0)),
]


@pytest.mark.parametrize("model", SMALL)
def test_it_matches_the_definition_in_every_state_of_small_plans(model: Rounds) -> None:
    for run in positions(model):
        assert ladder(model, run) == depth_over_runs(model, run)


@settings(max_examples=scaled(80), deadline=None, derandomize=True)
@given(st.data())
def test_it_matches_the_definition_for_random_plans(data: st.DataObject) -> None:
    messages, marches = data.draw(plans(5, 2))
    model = plan(messages, marches, captures=data.draw(st.sampled_from([None, None, 0, 1, 2, 3])))
    run: Run[Configuration] = Run(model)
    for _ in range(data.draw(st.integers(0, 5))):
        if run.pending is not None:
            run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)))
    most = data.draw(st.sampled_from([2, 64]))
    assert ladder(model, run, most) == depth_over_runs(model, run, most)


class TestClosedForms:
    @pytest.mark.parametrize("k", [1, 6, 12, 30])
    def test_a_chain_gains_one_level_per_message(self, k: int) -> None:
        run = Run(two("acknowledgements", depth=k))
        assert ladder(run.model, run) == 0
        for letters in range(1, k + 1):
            run = run.then(0)
            assert ladder(run.model, run) == letters

    def test_twelve_messages_with_the_last_one_lost(self) -> None:
        for lost in range(12):
            run = Run(two("acknowledgements", depth=12)).then(*(0,) * lost, 1)
            assert ladder(run.model, run) == lost

    def test_copies_add_no_levels(self) -> None:
        model = two("act-on-acknowledgement", copies=20, acks=20)
        for orders in range(20):
            for receipts in (0, 5, 19, 20):
                assert ladder(model, Run(model, (orders, receipts))) == 1 + (receipts < 20)

    def test_limited_captures_can_give_common_knowledge(self) -> None:
        """If at most 2 of 20 copies are captured, an order always arrives."""
        model = two("act-on-acknowledgement", copies=20, acks=20, captures=2)
        assert ladder(model, Run(model, (1, 0))) == 64
        tired = two("act-on-acknowledgement", copies=2, acks=2, captures=2)
        assert ladder(tired, Run(tired, (1, 0))) == depth_over_runs(tired, Run(tired, (1, 0)))

    def test_there_is_no_knowledge_without_an_attack_order(self) -> None:
        model = two("acknowledgements", wish=RETREAT, depth=3)
        assert ladder(model, Run(model)) == depth_over_runs(model, Run(model)) == 0


def test_other_faults_and_protocols_use_the_definition() -> None:
    chain = machine("acknowledgements", depth=2)
    assert is_message_plan(Rounds(chain, (ATTACK, None), Faults(captures=None)))
    assert not is_message_plan(Rounds(chain, (ATTACK, None), Faults(captures=1, roads=NetworkFaults(delays=1))))
    assert not is_message_plan(Rounds(chain, (ATTACK, None), Faults(captures=1, crashes=1)))
    levels = Rounds(machine("information-levels", rounds=1), (ATTACK, ATTACK), Faults(captures=1))
    assert not is_message_plan(levels)
    run = Run(levels).finish_honestly()
    assert ladder(levels, run) == depth_over_runs(levels, run) == 1
