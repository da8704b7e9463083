"""The fast `replace` agrees with the standard library's."""

import dataclasses

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.model.configuration import Configuration, Phase, Subject
from engine.util.fast_dataclasses import replace

FIELDS = [field.name for field in dataclasses.fields(Configuration)]


@given(st.dictionaries(st.sampled_from(FIELDS), st.integers()))
def test_it_matches_the_standard_library(changes: dict[str, int]) -> None:
    here = Configuration(1, Phase.WORDS, ((1,), (2,)), (0,), sent=3, steps=5, ticks=7)
    quick, slow = replace(here, **changes), dataclasses.replace(here, **changes)
    assert [getattr(quick, name) for name in FIELDS] == [getattr(slow, name) for name in FIELDS]
    assert (quick, hash(quick), repr(quick)) == (slow, hash(slow), repr(slow))


def test_the_original_is_unchanged_and_the_copy_is_frozen() -> None:
    old = Subject("word", 1, 2)
    new = replace(old, receiver=3)
    assert (old.receiver, new.receiver) == (2, 3)
    with pytest.raises(dataclasses.FrozenInstanceError):
        new.receiver = 4  # this is what must fail


def test_an_unknown_field_is_named() -> None:
    with pytest.raises(TypeError, match="Subject has no field 'reciever'"):
        replace(Subject("word"), reciever=1)  # this is what must fail


@dataclasses.dataclass(frozen=True)
class Checked:
    """A dataclass that checks its values when it is created."""

    number: int

    def __post_init__(self) -> None:
        if self.number < 0:
            raise ValueError("less than nothing")


def test_a_class_with_validation_uses_the_standard_library() -> None:
    assert replace(Checked(1), number=2) == Checked(2)
    with pytest.raises(ValueError, match="less than nothing"):
        replace(Checked(1), number=-1)
