"""Two towers and one runway: each rule's guarantees, checked by search and by an independent count."""

from itertools import product
from typing import Any

import pytest

from engine.model.day import Fault, day
from engine.model.faults import Faults
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.question import Question
from engine.oracle.search import answer
from engine.protocols import machine
from engine.protocols.middleware.landing_slots import SlotMessage, circling

NOBODY = (None, None)


def towers(captures: int = 0, **keys: Any) -> Asynchronous:
    return Asynchronous(machine("landing-slots", **keys), NOBODY, Faults(captures=captures))


def given(model: Asynchronous, *mishaps: Fault) -> list[tuple[int, ...]]:
    return [state.given for state in day(model, mishaps).run.now.states]


def test_both_towers_assign_the_first_free_slot_and_tell_each_other() -> None:
    assert given(towers(planes=(2, 2))) == [(1, 3), (2, 4)]
    assert given(towers(planes=(2, 2), rule="ask")) == [(1, 3), (2, 4)]
    assert given(towers(planes=(2, 2), rule="own", north=5)) == [(1, 2), (6, 7)]


def test_one_late_message_puts_two_planes_into_one_slot() -> None:
    model = towers(planes=(2, 2))
    clashes = [number for number in range(1, 5) if len({*sum(given(model, Fault(number, "delay")), ())}) < 4]
    # Nobody gives a slot after the last message.
    assert clashes == [1, 2, 3]


@pytest.mark.parametrize(
    ("keys", "captures", "safe"),
    [
        ({"rule": "tell"}, 0, False),
        ({"rule": "tell", "planes": (3, 0)}, 3, True),
        ({"rule": "ask"}, 4, True),
        ({"rule": "own", "north": 2}, 0, True),
    ],
)
def test_whether_two_planes_can_ever_get_one_slot(keys: dict[str, Any], captures: int, safe: bool) -> None:
    model = towers(captures, **{"slots": 4, "planes": (2, 2), **keys})
    found = answer(Question(Run(model), "one-a-slot", False, frozenset(("scheduler", "network"))))
    assert found.verdict == ("impossible" if safe else "winnable")


def test_with_partitioned_slots_planes_circle_as_counted() -> None:
    for north, one, other in product(range(5), repeat=3):
        model = towers(rule="own", slots=4, north=north, planes=(one, other))
        expected = max(0, one - north) + max(0, other - (4 - north))
        assert circling(day(model).run.now) == expected


def test_a_plane_that_gets_no_slot_circles() -> None:
    model = towers(4, rule="ask", planes=(1, 2))
    assert circling(day(model, [Fault(1, "capture"), Fault(2, "capture")]).run.now) == 2
    full = towers(rule="ask", slots=1, planes=(1, 1))
    done = day(full)
    assert [full.machine.words(line.message.payload) for line in done.lines] == [
        "which slot may I give?",
        "there is none left",
    ]
    assert given(full) == [(1,), ()]


def test_invalid_parameters_are_refused() -> None:
    with pytest.raises(InvalidParameters, match="two towers"):
        machine("landing-slots", planes=(1, 2, 3))
    with pytest.raises(InvalidParameters, match="North cannot have 5 of 4 slots"):
        machine("landing-slots", rule="own", slots=4, north=5)


def test_display_texts() -> None:
    model = towers(planes=(1, 1), rule="own", slots=1, north=1)
    now = day(model).run.now
    assert model.machine.facts(0, now.states[0]) == (("gave slots", "1"), ("planes circling", "0"))
    assert model.machine.facts(1, now.states[1]) == (("gave slots", "none"), ("planes circling", "1"))
    assert model.machine.words(SlotMessage("taken", 3)) == "slot 3 is taken"
    assert model.machine.words(SlotMessage("yes", 3)) == "give slot 3"
    assert model.machine.report(model, now) == {"slots": [[1], []], "circling": 1}
