"""Two Generals in detail: names, texts, verdicts, and plans that are refused."""

from dataclasses import replace
from typing import Any

import pytest

from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.scripted_agents import Script
from engine.model.timing.synchronous import Rounds
from engine.model.verdict import PropertyVerdict
from engine.protocols import machine
from engine.protocols.two_generals.messengers import Bundle, BundleMessage, Messengers
from tests.engine.worlds import two


def judged(run: Run[Any], promise: str) -> PropertyVerdict:
    assert isinstance(run.model, Rounds)
    return find_property(run.model, promise).judge(run.model, run.now)


def lost(*captured: int, protocol: str = "acknowledgements", wish: str = ATTACK, **plan: Any) -> Run[Any]:
    return play(two(protocol, wish, **plan), {"network": Script.of(capture=captured)})


class TestMessages:
    def test_the_messages_of_a_chain(self) -> None:
        plan = machine("acknowledgements", depth=4)
        assert isinstance(plan, Messengers)
        assert plan.names == ("Belisarius", "Narses")
        assert [plan.words(BundleMessage(i)) for i in range(4)] == [
            "“March at dawn”",
            "“I have your 1”",
            "“I have your 2”",
            "“I have your 3”",
        ]
        assert plan.marches == (2, 2)
        assert machine("acknowledgements", depth=5).marches == (2, 3)

    def test_the_messages_of_the_lectures_strategies(self) -> None:
        flood = machine("flooding-messengers", copies=3)
        assert isinstance(flood, Messengers)
        assert flood.bundles == (Bundle(0, 3, None, "March at dawn"),)
        answer = machine("act-on-acknowledgement", copies=3, acks=2)
        assert isinstance(answer, Messengers)
        assert answer.bundles == (Bundle(0, 3, None, "March at dawn"), Bundle(1, 2, 0, "I have it"))

    def test_the_messages_of_a_custom_plan(self) -> None:
        """The two messages that nothing waits for form a bundle.

        The third is waited for, so it stands alone.
        """
        plan = machine("messenger-plan", messages=((0, 0), (0, 0), (0, 0), (1, 3), (1, 3)), marches=(1, 1))
        assert isinstance(plan, Messengers)
        assert plan.bundles == (
            Bundle(0, 2, None, "March at dawn"),
            Bundle(0, 1, None, "March at dawn"),
            Bundle(1, 2, 1, "I have your 3"),
        )
        assert plan.order == (0, 0, 1, 2, 2)
        assert plan.rounds == 2

    def test_no_messages_at_all(self) -> None:
        plan = machine("messenger-plan", messages=(), marches=(0, 0))
        assert plan.rounds == 0

    def test_identical_messages_are_counted(self) -> None:
        run = play(two("flooding-messengers", captures=1, copies=3), {"network": Script.of(capture=[2])})
        assert run.now.states[1] == (None, (2,))


class TestRefusals:
    @pytest.mark.parametrize(
        ("messages", "number", "why"),
        [
            (((0, 0), (1, 2)), 1, "message 2 waits for message 2, which is not sent before it"),
            (((0, 1),), 0, "message 1 waits for message 1, which is not sent before it"),
            (((0, 0), (1, 1), (1, 2)), 2, "message 3 waits for message 2, which its sender does not receive"),
        ],
    )
    def test_waiting_for_an_impossible_message_is_refused(self, messages: Any, number: int, why: str) -> None:
        with pytest.raises(InvalidParameters) as caught:
            machine("messenger-plan", messages=messages, marches=(1, 1))
        assert str(caught.value) == why
        assert caught.value.place == ("messages", number, "after")

    def test_three_thresholds_are_refused(self) -> None:
        with pytest.raises(InvalidParameters) as caught:
            machine("messenger-plan", messages=((0, 0),), marches=(0, 1, 1))
        assert str(caught.value) == "two generals need two numbers, not 3"
        assert caught.value.place == ("marches",)


class TestExplanations:
    def test_all_properties_hold(self) -> None:
        run = lost(depth=3)
        assert judged(run, "validity") == PropertyVerdict(True, "every message arrived and both march")
        assert judged(run, "agreement").why == "Belisarius and Narses march"
        assert judged(run, "termination") == PropertyVerdict(True, "everybody decided by round 3")

    def test_one_marches_alone(self) -> None:
        run = lost(1, protocol="flooding-messengers", copies=1)
        assert judged(run, "agreement") == PropertyVerdict(False, "Belisarius marches, Narses stays")
        taken = judged(run, "validity")
        assert taken == PropertyVerdict(True, "a message was captured, so nothing is promised", stated=False)

    def test_no_attack_was_planned(self) -> None:
        run = lost(wish=RETREAT, depth=2)
        assert judged(run, "validity") == PropertyVerdict(True, "the order was RETREAT, and nobody marches")

    @pytest.mark.parametrize(("marches", "who"), [((1, 0), "Narses"), ((9, 0), "Narses")])
    def test_a_general_attacks_without_an_order(self, marches: tuple[int, int], who: str) -> None:
        run = lost(protocol="messenger-plan", wish=RETREAT, messages=((0, 0),), marches=marches)
        assert judged(run, "validity") == PropertyVerdict(False, f"{who} marches though the order was RETREAT")

    def test_a_general_that_attacks_without_an_order_is_named(self) -> None:
        """This includes Belisarius, although it never attacks against its own order."""
        run = lost(wish=RETREAT, depth=2)
        for decisions, who in (((ATTACK, RETREAT), "Belisarius"), ((RETREAT, ATTACK), "Narses")):
            run.now = replace(run.now, decisions=decisions)
            assert judged(run, "validity") == PropertyVerdict(
                False, f"{who} marches though the order was RETREAT"
            )

    @pytest.mark.parametrize(
        ("marches", "who"), [((0, 2), "Narses"), ((1, 1), "Belisarius"), ((1, 2), "Belisarius")]
    )
    def test_a_general_stays_although_every_message_arrived(self, marches: tuple[int, int], who: str) -> None:
        run = lost(protocol="messenger-plan", messages=((0, 0),), marches=marches)
        assert judged(run, "validity") == PropertyVerdict(False, f"{who} stays though every message arrived")

    def test_the_goals(self) -> None:
        agreement = find_property(two("acknowledgements", depth=1), "agreement")
        assert agreement.kept == "both armies march, or neither"
        assert agreement.broken == "one army marches alone"

    def test_before_the_end_nobody_has_decided(self) -> None:
        model = Rounds(machine("acknowledgements", depth=2), (ATTACK, None), Faults(captures=None))
        verdict = find_property(model, "termination").judge(model, model.initial())
        assert verdict == PropertyVerdict(False, "Belisarius and Narses have not decided")
