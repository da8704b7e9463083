"""Typed owners and actions still work as the strings that programs and files use."""

import json
import pickle

import pytest

from engine.model.actions import Capture, Choose
from engine.model.configuration import Choice, Option, Owner, Subject


@pytest.mark.parametrize(
    ("name", "role", "seat"),
    [
        ("traitor:3", "traitor", 3),
        ("general:0", "general", 0),
        ("network", "network", None),
        ("general:x", "general", None),
    ],
)
def test_an_owner_equals_its_name(name: str, role: str, seat: int | None) -> None:
    owner = pickle.loads(pickle.dumps(Owner.of(name)))
    assert (owner.role, owner.seat) == (role, seat)
    assert {owner} == {name}
    assert json.dumps(owner) == json.dumps(name)


def test_strings_in_a_choice_are_converted_to_types() -> None:
    choice = Choice("general:2", Subject("decision"), (Option("attack"), Option("retreat")), 0)
    assert choice.owner.seat == 2
    assert choice.find(Choose("retreat")) == 1
    assert choice.find(Capture()) is None
    assert Option("capture", 1, Capture()) == Option("capture", 1)
