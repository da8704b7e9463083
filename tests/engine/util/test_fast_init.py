"""The fast constructor behaves like the standard library's."""

import dataclasses
import inspect

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.util.fast_dataclasses import fast_init


@dataclasses.dataclass(frozen=True, slots=True)
class Slow:
    """A dataclass with the standard constructor."""

    sender: int
    payload: object = dataclasses.field(compare=False)
    words: tuple[str, ...] = ()
    serial: int = 0


@fast_init
@dataclasses.dataclass(frozen=True, slots=True)
class Quick:
    """The same record with the fast constructor."""

    sender: int
    payload: object = dataclasses.field(compare=False)
    words: tuple[str, ...] = ()
    serial: int = 0


GIVEN = st.fixed_dictionaries(
    {"sender": st.integers(), "payload": st.text()},
    optional={"words": st.tuples(st.text()), "serial": st.integers()},
)


@given(GIVEN, GIVEN)
def test_it_matches_the_standard_library(one, other):
    quick_one, quick_other, slow_one, slow_other = Quick(**one), Quick(**other), Slow(**one), Slow(**other)
    assert dataclasses.astuple(quick_one) == dataclasses.astuple(slow_one)
    assert (quick_one == quick_other) == (slow_one == slow_other)
    assert hash(quick_one) == hash(slow_one)
    assert dataclasses.replace(quick_one, serial=7) == Quick(**{**one, "serial": 7})


def test_it_takes_the_same_arguments_and_names_a_missing_one():
    arguments = [(each.name, each.default) for each in inspect.signature(Slow).parameters.values()]
    assert [(each.name, each.default) for each in inspect.signature(Quick).parameters.values()] == arguments
    with pytest.raises(TypeError, match="missing 1 required positional argument: 'payload'"):
        Quick(1)
    with pytest.raises(dataclasses.FrozenInstanceError):
        Quick(1, "attack").sender = 2


def test_it_calls_post_init():
    @fast_init
    @dataclasses.dataclass(frozen=True, slots=True)
    class Checked:
        number: int

        def __post_init__(self):
            assert self.number

    assert Checked(1).number == 1
    with pytest.raises(AssertionError):
        Checked(0)


def test_an_unsupported_class_is_refused():
    listed = dataclasses.make_dataclass(
        "Listed", [("names", list, dataclasses.field(default_factory=list))], frozen=True, slots=True
    )
    with pytest.raises(TypeError, match="is not a plain dataclass"):
        fast_init(listed)
