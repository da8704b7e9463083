"""The examples and figures on the page about the protocol language."""

import re

import pytest

from engine.language.library import (
    ARGUMENTS,
    EARLIER_SIGNING,
    FIND_SIGNER,
    FUNCTIONS,
    MAKE_SIGNATURE,
    NO_ORDER,
    TYPES,
)
from engine.language.parse.outline import MAX_CHARACTERS
from engine.language.parse.syntax import MAX_NUMBER, PROTOCOL_LIMITS
from engine.language.program import MAX_VARIABLES
from engine.language.run.typed_machine import TypedMachine
from levels.typed.rulings import rule
from tests.docs.pages import blocks, text
from tests.engine.language.harness import in_the_game, parsed
from tests.levels.typed.treaty import PAGE

FILE = "docs/reference/protocol-language.md"
TEXT = text(FILE)
PROTOCOL, SHARED = blocks(FILE, "python")


@pytest.mark.soak
def test_the_protocol_fails_only_with_crashes():
    ruling = rule(PAGE, PROTOCOL)
    assert (ruling.error, ruling.passed, ruling.verdict.holds) == (None, 2, False)


def test_the_headings_are_accepted():
    headings = re.findall(r"(?m)^\| `(city, .*:)` \|", TEXT)
    assert len(parsed("\n".join(headings)).headings) == len(headings) - 2 > 0


def test_every_function_is_listed():
    listed = TEXT.partition("**Functions:**")[2].partition("\n- ")[0]
    internal = {ARGUMENTS, NO_ORDER, MAKE_SIGNATURE, FIND_SIGNER, "count"}
    assert set(re.findall(r"`(\w+)`", listed)) == {"isinstance", *FUNCTIONS} - internal - {
        *EARLIER_SIGNING.values()
    }


def test_every_type_is_listed():
    listed = TEXT.partition("`isinstance` takes")[2].partition(".")[0]
    assert re.findall(r"`(\w+)`", listed) == list(TYPES)


@pytest.mark.parametrize(("example", "result"), re.findall(r"\| `([^`]*)` \| `([^`]*)` \|", TEXT))
def test_a_difference_from_python(example, result):
    found = in_the_game("x = 0; y = 0", f"x, y = {example}, {result}")
    assert repr(found["x"]) == repr(found["y"])


def test_the_shared_value_is_changed():
    program = parsed(SHARED)
    machine = TypedMachine(program.within(PAGE.scored), program.handlers)
    after, _ = machine.outcome(0, machine.begin(0), "VOTE", {"agrees": True, "sender": "Bruno"})
    assert {True: frozenset({"Bruno"})} in after


def test_the_limits():
    size, nesting, work = PROTOCOL_LIMITS
    limits = MAX_CHARACTERS, MAX_VARIABLES, size, nesting, MAX_NUMBER, work
    assert re.findall(r"\d[\d,]*\d", TEXT.partition("## Limits")[2]) == [f"{each:,}" for each in limits]
