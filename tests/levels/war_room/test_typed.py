"""What can be typed into the war room's form."""

from typing import Any

import pytest

from engine.protocols import PROTOCOLS
from levels.format.network import KNOBS
from levels.format.parameter_values import engine_value, parameter_problems
from levels.war_room import Field, example, fields, with_value
from tests.soak import soak_except


def example_values(protocol: str) -> dict[str, Any]:
    return {key: value for key, value in example(protocol).setting.scenario.items() if key != "protocol"}


def typed(protocol: str, name: str, text: str, network: bool = False) -> Field:
    values = with_value(protocol, example_values(protocol), name, text, network)
    return next(each for each in fields(protocol, values) if (each.name, each.network) == (name, network))


@pytest.mark.parametrize("protocol", soak_except(PROTOCOLS, "raft", "signed-messages"))
def test_every_field_accepts_what_it_shows_its_example_and_other_spellings(protocol: str) -> None:
    for field in fields(protocol, example_values(protocol)):
        if field.fixed:
            continue
        name, network = field.name, field.network
        parameter = next(p for p in (KNOBS if network else PROTOCOLS[protocol].parameters) if p.name == name)
        same = typed(protocol, name, field.shown, network)
        assert (same.shown, same.error) == (field.shown, ""), name
        if same.value is not None:
            before = parameter.absent if field.value is None else field.value
            assert engine_value(parameter, same.value) == engine_value(parameter, before), name

        sample = typed(protocol, name, field.example, network)
        assert sample.value is not None, name
        assert not list(parameter_problems(parameter, sample.value)), name
        texts = (sample.shown, sample.text, sample.shown.upper(), sample.text.replace(":", "-"))
        for text in {*texts, *(text.replace(", ", gap) for text in texts for gap in (",", " "))}:
            assert typed(protocol, name, text, network).value == sample.value, (name, text)

        wrong = typed(protocol, name, "xyz", network)
        assert "xyz" in wrong.shown, name
        assert wrong.advice.endswith(f"Example: {field.example}"), name


@pytest.mark.parametrize(
    "text",
    [
        "S1-S2, S2-S3",
        "s1 - s2 s2–s3",
        "0-1,1-2",
        "0 1,1 2",
        "0,1,1,2",
        "0:1 1:2",
        "[[0,1],[1,2]]",
        "S1 S2; 1-2",
    ],
)
def test_spellings_of_links(text: str) -> None:
    field = typed("raft", "edges", text, network=True)
    assert (field.value, field.shown, field.error) == ([[0, 1], [1, 2]], "S1-S2, S2-S3", "")


@pytest.mark.parametrize(
    ("protocol", "name", "text", "value"),
    [
        ("raft", "edges", "none", None),
        ("raft", "mutant", "Forget vote", "forget-vote"),
        ("raft", "seed", "1,000,000", 10**6),
        ("longest-chain", "share", "25%", 25),
        ("lock-service", "fencing", "true", True),
        ("naming", "edges", "directory-old camp", [[0, 1]]),
        ("oral-messages", "traitors", "[C and L3]", [0, 3]),
        ("oral-messages", "cuts", "L1:-1:2", [{"a": 1, "b": -1, "since": 2}]),
        ("flood-set", "order", "a", "attack"),
    ],
)
def test_other_spellings(protocol: str, name: str, text: str, value: Any) -> None:
    field = typed(protocol, name, text, network=name in ("edges", "cuts"))
    assert (field.value, field.error) == (value, "")


@pytest.mark.parametrize(
    ("protocol", "name", "text", "advice"),
    [
        ("raft", "edges", "S1-S9", "There is no process “S9”: use S1 to S3, or 0 to 2. Example: S1-S2, S2-S3"),
        ("raft", "edges", "S1", "A link connects two processes. Example: S1-S2, S2-S3"),
        ("oral-messages", "interpreters", "L1", "A link connects two processes. Example: C-L1, L1-L2"),
        ("oral-messages", "cuts", "0:1:2:3:4", "Write each entry as a:b:since:until. Example: C:L1:2:3"),
        ("oral-messages", "purse", "lots", "“Budget in gold” must be a whole number, not “lots”. Example: 1"),
    ],
)
def test_bad_input_is_kept_and_explained(protocol: str, name: str, text: str, advice: str) -> None:
    field = typed(protocol, name, text, network=True)
    assert (field.shown, field.advice) == (text, advice)
