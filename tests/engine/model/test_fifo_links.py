"""FIFO links, long and short timers, and history variables."""

from dataclasses import replace
from typing import Any

import pytest

from engine.model.events import Command, Event, Receive, Send, Start
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Script, ScriptError, ScriptStep
from engine.model.timing.asynchronous import Asynchronous
from tests.engine.machines import Patience
from tests.engine.worlds import entries, merged_ends, runs


class Counting(Machine):
    """P sends Q and R the numbers 1 to 3. Both store what arrives, in order."""

    id = "counting"
    timing = Timing.ASYNC

    def __init__(self) -> None:
        self.processes = 3
        self.rounds = 0
        self.names = ("P", "Q", "R")

    def begin(self, process: int) -> Any:
        return ()

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start) and process == 0:
            return state, tuple(Send(q, number) for number in (1, 2, 3) for q in (1, 2))
        if isinstance(event, Receive):
            return (*state, event.message.payload), ()
        return state, ()

    def history_variables(self, states: tuple[Any, ...]) -> tuple[Any, ...]:
        return ("both hold one",) if len(states[1]) == len(states[2]) == 1 else ()


def heard(faults: Faults, process: int = 1) -> set[tuple[int, ...]]:
    return {now.states[process] for now in merged_ends(Asynchronous(Counting(), (None,) * 3, faults))[0]}


class TestOrder:
    def test_without_fifo_messages_arrive_in_any_order(self) -> None:
        assert len(heard(Faults())) == 6

    def test_with_fifo_messages_arrive_in_sending_order(self) -> None:
        assert heard(Faults(fifo=True)) == {(1, 2, 3)}

    def test_two_links_can_still_interleave(self) -> None:
        """Six deliveries, three on each link in order: 6!/(3!3!) = 20 runs, 4 x 4 states."""
        model = Asynchronous(Counting(), (None,) * 3, Faults(fifo=True))
        assert sum(1 for _ in runs(model)) == 20
        assert merged_ends(model)[1] == 16 + 8, "the eight after (1, 1) are met with the note below and without"

    def test_a_lost_message_leaves_a_gap_but_keeps_the_order(self) -> None:
        lost = heard(Faults(fifo=True, captures=1))
        assert lost == {(1, 2, 3), (2, 3), (1, 3), (1, 2)}

    def test_only_the_oldest_message_on_a_link_can_be_picked(self) -> None:
        model = Asynchronous(Counting(), (None,) * 3, Faults(fifo=True))
        pending = Run(model).pending
        assert pending is not None
        assert [option.label for option in pending.options] == ["deliver 1", "deliver 2"]
        with pytest.raises(ScriptError, match="deliver 3"):
            play(model, {"scheduler": Script.of(steps=[ScriptStep("deliver", 3)])})

    def test_essence_keeps_only_the_order_within_each_link(self) -> None:
        model = Asynchronous(Counting(), (None,) * 3, Faults(fifo=True))
        now = model.initial()
        one, two, *rest = now.wire
        swapped = replace(now, wire=(two, one, *rest))
        assert swapped != now
        assert model.search_key(swapped) == model.search_key(now), "different roads"
        one, two, three, *rest = now.wire
        crossed = replace(now, wire=(three, two, one, *rest))
        assert model.search_key(crossed) != model.search_key(now), "the same road"


class Naps(Patience):
    """Q's first timer is long, and its second one short."""

    def timer_priority(self, key: Any) -> int:
        return 2 if key == "long" else 1


class TestTimers:
    def test_a_fair_scheduler_fires_the_shorter_timer_first(self) -> None:
        model = Asynchronous(Naps(("long", "short", "shorter")), (None, None))
        rung = [entry.payload for entry in entries(Run(model).finish_honestly(), "timeout")]
        assert rung == ["short", "shorter", "long"], "of equally long ones the older first"

    def test_other_schedulers_may_fire_either_first(self) -> None:
        pending = Run(Asynchronous(Naps(("long", "short")), (None, None)), (0,)).pending
        assert pending is not None
        assert {option.label for option in pending.options} == {"timeout 1 long", "timeout 1 short"}


class TestHistoryVariables:
    def test_a_transient_condition_stays_recorded(self) -> None:
        model = Asynchronous(Counting(), (None,) * 3, Faults(fifo=True))
        noted = [run.now.noted for run in runs(model)]
        assert noted.count(("both hold one",)) == 2 * 6, "first one each, in two orders; then 4!/(2!2!)"
        assert noted.count(()) == 20 - 12

    def test_history_variables_are_part_of_the_state(self) -> None:
        now = Asynchronous(Counting(), (None,) * 3).initial()
        assert replace(now, noted=("x",)) != now
