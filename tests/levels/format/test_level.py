"""The level format: valid levels, and the error messages for invalid ones."""

import json
from functools import reduce
from operator import getitem
from typing import Any

import pytest

from engine.protocols import PROTOCOLS
from levels.format.io.errors import LevelErrors
from levels.format.json_schema import scenario_schema
from levels.format.level import Level
from levels.format.level_schema import schema
from levels.format.load import loads
from tests.levels import samples

pytestmark = pytest.mark.slow


def errors_of(text: str) -> list[str]:
    with pytest.raises(LevelErrors) as caught:
        loads(text, "a.toml")
    return [str(error) for error in caught.value.errors]


def changed(old: str, new: str, text: str = samples.LEVEL) -> str:
    assert old in text
    return text.replace(old, new, 1)


@pytest.mark.parametrize("text", [samples.LEVEL, samples.STAGED, samples.TABLE, samples.DAWN, samples.LAW])
def test_the_samples_are_valid_levels(text: str) -> None:
    assert isinstance(loads(text), Level)


def test_a_single_stage_level() -> None:
    level = loads(samples.LEVEL, "x.toml")
    (stage,) = level.stages
    assert (level.id, level.file, level.twin, level.slow) == ("the-fourth-general", "x.toml", None, False)
    assert level.bet is not None
    assert level.bet.options == ("yes", "no")
    assert (stage.goal.verb, stage.goal.name, stage.goal.expect) == ("break", "agreement", "impossible")
    assert (stage.scenario.processes, stage.scenario.defaults) == (4, ("retreat",) * 4)
    assert stage.player.seats == (3,)
    assert stage.undo
    assert stage.title is None


def test_a_two_stage_level() -> None:
    level = loads(samples.STAGED)
    first, second = level.stages
    assert (first.title, second.title) == ("Four letters", "Five letters")
    assert (first.undo, second.undo) == (True, False)
    assert second.text is not None
    assert second.text.before == "One more, to be sure."
    assert level.hints_for(0) == ()
    assert [hint.text for hint in level.hints_for(1)] == ["Take the last."]


def test_a_level_is_immutable() -> None:
    level = loads(samples.LEVEL)
    for thing, name in ((level, "id"), (level.stages[0], "undo"), (level.stages[0].goal, "par")):
        with pytest.raises((AttributeError, ValueError)):
            setattr(thing, name, 1)


def test_the_digest_depends_on_content_not_layout() -> None:
    level = loads(samples.LEVEL)
    same = samples.LEVEL.replace("generals = 4", "generals   =  0x4 # four").replace("\n", "\r\n")
    assert loads(same).digest == level.digest
    assert loads(changed("number = 2", "number = 3")).digest != level.digest


def test_all_errors_are_reported_in_line_order() -> None:
    text = samples.LEVEL
    for old, new in (
        ("generals = 4", "genrals = 4"),
        ('answer = "no"', 'answer = "maybe"'),
        ("seats = [3]", 'seats = ["x"]'),
        ('measure = "lies"', 'measure = "lise"'),
    ):
        text = changed(old, new, text)
    found = errors_of(text)
    assert [error.split(":")[1:3] for error in found] == [["10", "1"], ["17", "10"], ["21", "11"], ["35", "10"]]
    assert "did you mean “generals”?" in found[0]
    assert "did you mean “lies”?" in found[2]


def test_an_error_shows_the_source_line_and_a_caret() -> None:
    with pytest.raises(LevelErrors) as caught:
        loads(changed("depth = 1", "depth = true"), "a.toml")
    assert str(caught.value) == (
        "a.toml:11:9: “depth” must be a whole number, not true\n    depth = true\n            ^"
    )


ONE_FAULT: list[tuple[str, str, str]] = [
    ("format = 1", "format = 2", "1:10: “format” must be 1, not 2; this file is in a newer format: upgrade "
     "Strategikon to use it"),
    ("format = 1", "", "1:1: “format” is missing"),
    ('id = "the-fourth-general"', 'id = "The Fourth"', "lower-case words joined by hyphens"),
    ('title = "The fourth general"', 'title = " "', "3:9: “title” must not be empty"),
    ('idea = "Four', 'idae = "Four', "unknown key “idae”; did you mean “idea”?"),
    ("depth = 1", "depth = 1.0", "11:9: “depth” must be a whole number, not 1.0"),
    ("depth = 1", "depth = 31", "11:9: “depth” must be at most 30 here, not 31"),
    ("depth = 1", "depth = -1", "11:9: “depth” must be at least 0 here, not -1"),
    ("depth = 1", "depth = nan", "11:9: “nan” and “inf” are not allowed"),
    ("depth = 1", "depth = inf", "11:9: “nan” and “inf” are not allowed"),
    ("depth = 1", "depth = 99999999999999999999", "11:9: numbers beyond 1,000,000,000"),
    ("depth = 1", "depth = 2026-01-01", "11:9: a date or time is not allowed here"),
    ("depth = 1", "", "9:1: “depth” is missing: how many times the order is relayed, m in OM(m)"),
    ("depth = 1", "depth = 1\ncopies = 2", "12:1: oral-messages has no key “copies”; its keys are generals"),
    ("depth = 1", "depth = 1\nedges = [[0, 1]]", "12:1: oral-messages has no key “edges”"),
    ("generals = 4", "generals = 31", "10:12: “generals” must be at most 30 here, not 31"),
    ('order = "attack"', 'order = "atack"', "must be “attack” or “retreat”, not “atack”"),
    ('order = "attack"', 'inputs = ["attack"]', "12:1: oral-messages has no key “inputs”"),
    ("traitors = [3]", "traitors = [3, 4]", "13:16: there is no general 4: they are numbered from 0 to 3"),
    ("traitors = [3]", "traitors = [3, 3]", "13:16: 3 is listed twice"),
    ("traitors = [3]", "traitors = 3", "13:12: “traitors” must be a list, not 3: write [3]"),
    ("traitors = [3]", 'traitors = ["L3"]', "must be a whole number, not “L3”; use a general's number"),
    ("seats = [3]", "seats = [3]\nslow = true", "“slow” belongs at the top of the file"),
    ("seats = [3]", 'seats = [3]\nhint = "Count."', "“hint” is a separate table: write [[hint]]"),
    ("traitors = [3]", "traitors = []", "17:10: general 3 is loyal: [scenario] has traitors = []"),
    ("traitors = [3]", 'traitors = [3]\ndefault = ["attack"]', "4 generals need 4 orders here, not 1"),
    ("traitors = [3]", 'traitors = [3]\ndefault = ["attack", "x"]', "14:22: item 2 of “default” must be"),
    ("traitors = [3]", 'traitors = [3]\ndefault = "x"', "14:11: “default” must be “attack” or “retreat”"),
    ('role = "traitor"', 'role = "tratior"', "did you mean “traitor”?"),
    ('role = "traitor"', 'role = "city"', "17:1: the city has no seat among the generals"),
    ('role = "traitor"', 'role = "general"', "17:10: general 3 is a traitor: the role “general”"),
    ("seats = [3]", "seats = []", "15:2: a traitor needs either “seats” or “choose”"),
    ("seats = [3]", "seats = [3]\nsends = true", "18:1: “sends” is only for generals"),
    ("seats = [3]", "seats = [7]", "17:10: there is no general 7"),
    ('break = "agreement"', "", "19:2: a goal needs exactly one of “break”, “keep” and “make”"),
    ('break = "agreement"', 'break = ""', "oral-messages has no property “”"),
    ('break = "agreement"', 'break = "agreement"\nkeep = "validity"', "19:2: a goal needs exactly one of"),
    ('break = "agreement"', 'break = "worlds"', '20:9: “worlds” needs a [task] with kind = "dawn"'),
    ('expect = "impossible"', 'expect = "impossible"\npar = 3', "23:7: an impossible goal has no par"),
    ('measure = "lies"', 'measure = "none"\nwithin = 3', "22:10: “within” needs a “measure”"),
    ('[claim]\nasks = "sure-votes"\ninside = 1', "", "[claim] table is missing"),
    ("inside = 1", "inside = 0", "26:10: the commander does not vote"),
    ("inside = 1", "inside = 9", "26:10: there is no general 9"),
    ("number = 2", "", "28:2: “claim” and “number” must be used together: “number” is missing"),
    ("number = 2", "number = 2\nstrikes = []\nseat = 1", "32:8: the player cannot take this seat: choose = []"),
    ("number = 2", "number = 2\ncells = {}", '31:1: “cells” needs a [task] with kind = "table"'),
    ('options = ["yes", "no"]', 'options = ["no"]', "34:11: “options” has 1 entry: at least 2 are needed"),
    ('options = ["yes", "no"]', 'options = ["no", "no"]', "34:11: two options are the same"),
    ('text = "Count the votes."', 'text = "Count."\nstage = 2', "39:9: there is no stage 2: this level has 1"),
    ('text = "Count the votes."', 'text = ""', "38:8: “text” must not be empty"),
    ('won = "So it is."', f'won = "{"so " * 101}"', "42:7: “won” has 101 words: at most 100 fit on one screen"),
    (
        'won = "So it is."',
        'won = "' + r"so\n" * 17 + '"',
        "42:7: “won” has 17 lines: at most 16 fit on one screen",
    ),
    ('won = "So it is."', f'won = "{"x" * 4_001}"', "42:7: this text has 4,001 characters: at most 4,000"),
    ('won = "So it is."', "won = []", "42:7: “won” must be text, not a list"),
    ("[bet]", "[cast.traitr]\nagent = \"loyal\"\n[bet]", "32:7: unknown role “traitr”"),
    ("[bet]", "[cast.'traitor:1']\nagent = \"loyal\"\n[bet]", "32:7: general 1 is loyal"),
    ("[bet]", "[cast.'network:1']\nagent = \"loyal\"\n[bet]", "32:7: unknown role “network:1”"),
    ("[bet]", "[cast.network]\nagent = \"flip\"\n[bet]", "33:9: the agent of “network” must be loyal, script"),
    ("[bet]", "[cast.traitor]\n[bet]", "32:7: “agent” is missing"),
    ("[bet]", "[cast.traitor]\ncapture = [1]\n[bet]", "33:1: “capture” belongs to “network”, not"),
    ("[bet]", "[cast.network]\ncapture = [0]\n[bet]", "33:12: item 1 of “capture” must be at least 1, not 0"),
    ("[bet]", "[cast.network]\ncapture = [2, 2]\n[bet]", "33:15: message 2 is listed twice"),
    ("[bet]", "[cast.network]\nagent = \"loyal\"\ncapture = [2]\n[bet]", "34:1: “capture” is for agent"),
    ("[bet]", "[cast.scheduler]\nsteps = [{}]\n[bet]", "33:10: a step needs exactly one of “deliver”, “crash”"),
    ("[bet]", "[cast.scheduler]\nsteps = [{ crash = 9 }]\n[bet]", "33:20: there is no general 9"),
    ("[bet]", "[task]\nkind = \"tabel\"\n[bet]", "33:8: “kind” must be “accuse”,"),
    ("[bet]", "[task]\nof = 1\n[bet]", "32:2: “kind” is missing"),
    ("[bet]", "[task]\nkind = \"table\"\nfil = 1\nof = 1\n[bet]", "34:1: unknown key “fil”; did you mean"),
    ("[bet]", "[task]\nkind = \"law\"\ngenerals = 4\n[bet]", "34:12: “generals” must be 3, not 4"),
]  # fmt: skip


@pytest.mark.parametrize(("old", "new", "expected"), ONE_FAULT)
def test_an_error_is_reported_at_its_location(old: str, new: str, expected: str) -> None:
    found = errors_of(changed(old, new))
    assert any(f"a.toml:{expected}" in error or expected in error for error in found), found


SAYS: list[tuple[str, str]] = [
    ("{ general = 3, heard = [0], to = 1, order = 'attack' }", ""),
    ("{ general = 1, heard = [0], to = 2, order = 'attack' }", "general 1 is loyal"),
    ("{ general = 3, heard = [0], to = 3, order = 'attack' }", "a general cannot send to himself"),
    ("{ general = 3, heard = [1], to = 2, order = 'attack' }", "every path starts with the commander"),
    ("{ general = 3, heard = [], to = 2, order = 'attack' }", "only the commander has heard = []"),
    ("{ general = 3, heard = [0, 1], to = 2, order = 'attack' }", "relayed at most once here"),
    ("{ general = 3, heard = [0], to = 0, order = 'attack' }", "general 0 sends or receives this line"),
    ("{ general = 3, heard = [9], to = 1, order = 'attack' }", "there is no general 9"),
    ("{ general = 3, heard = [0], to = 1, order = 'maybe' }", "“attack”, “retreat” or “silence”, not “maybe”"),
    ("{ general = 3, heard = [0], to = 1 }", "“order” is missing"),
    ("{ general = 3, herd = [0], to = 1, order = 'silence' }", "did you mean “heard”?"),
]


@pytest.mark.parametrize(("row", "expected"), SAYS)
@pytest.mark.parametrize("table", ["cast.traitor", "reference"])
def test_errors_in_script_lines(row: str, expected: str, table: str) -> None:
    text = samples.LEVEL
    if table == "reference":
        text = changed("number = 2", f"number = 2\nsays = [{row}]", text)
    else:
        text = changed("[bet]", f"[cast.traitor]\nsays = [{row}]\n[bet]", text)
    if not expected:
        loads(text)
    else:
        assert any(expected in error for error in errors_of(text))


def test_a_stage_table_at_the_top_level_is_an_error() -> None:
    found = errors_of(samples.STAGED.replace("[[stage]]", '[player]\nrole = "city"\n[[stage]]', 1))
    assert found == ["a.toml:17:2: this level has [[stage]] tables, so “player” must be in one of them"]


def test_an_error_in_a_stage_is_reported_at_its_location() -> None:
    found = errors_of(samples.STAGED.replace("depth = 5", "depth = 0"))
    assert found == ["a.toml:40:9: “depth” must be at least 1 here, not 0"]
    found = errors_of(samples.STAGED.replace("capture = [4]", "capture = [3, 4]"))
    assert found == ["a.toml:31:11: this list is too long: [scenario] has captures = 1"]


def test_two_generals_needs_exactly_two_loyal_generals() -> None:
    text = samples.STAGED.replace("depth = 5", 'depth = 5\ngenerals = 3\ntraitors = [1]\ndefault = "attack"')
    assert [error.split(": ", 1)[0] for error in errors_of(text)] == [
        "a.toml:41:12",
        "a.toml:42:12",
        "a.toml:43:11",
    ]
    allowed = 'depth = 5\ngenerals = 2\ntraitors = []\ndefault = "retreat"\nseed = 3'
    loads(samples.STAGED.replace("depth = 5", allowed))


@pytest.mark.parametrize(
    ("plan", "expected"),
    [
        ("messages = [{ from = 0, after = 0 }, { from = 1, after = 1 }]\nmarches = [1, 1]", ""),
        ("messages = [{ from = 0, after = 1 }]\nmarches = [1, 1]", "which is not sent before it"),
        ("messages = [{ from = 0, after = 0 }, { from = 0, after = 1 }]\nmarches = [1, 1]", "does not receive"),
        ("messages = [{ from = 2, after = 0 }]\nmarches = [1, 1]", "“from” must be at most 1 here, not 2"),
        ("messages = []\nmarches = [1]", "two generals need two numbers, not 1"),
        ("messages = []", "“marches” is missing"),
    ],
)
def test_errors_in_a_messenger_plan(plan: str, expected: str) -> None:
    text = samples.STAGED.replace('"acknowledgements"\ndepth = 5', f'"messenger-plan"\n{plan}')
    if expected:
        assert any(expected in error for error in errors_of(text))
    else:
        loads(text)


def test_a_choice_of_seats() -> None:
    text = samples.LEVEL.replace("seats = [3]", "choose = [0, 1]").replace("traitors = [3]", "")
    text = text.replace('claim = "impossible"\nnumber = 2', "seat = 1").replace('expect = "impossible"', "")
    assert loads(text).stages[0].player.choose == (0, 1)
    assert "the player cannot take this seat" in errors_of(text.replace("seat = 1", "seat = 2"))[0]
    assert "“seat” is missing" in errors_of(text.replace("seat = 1", ""))[0]


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("takes = 2", "takes = 8", "17:9: the player cannot take 8 seats: choose = [0, 1, 2, 3, 4, 5, 6]"),
        ("takes = 2", "takes = 0", "17:9: “takes” must be at least 1, not 0"),
        ("takes = 2", "", "29:8: the player takes 1 of the seats, not 2"),
        (
            "choose = [0, 1, 2, 3, 4, 5, 6]",
            "",
            "17:1: “takes” needs “choose”: the seats that the player can take",
        ),
        ('role = "traitor"', 'role = "general"\nseats = [1]', "18:1: “takes” is only for traitors"),
        ('role = "traitor"', 'role = "scheduler"', "17:1: the scheduler has no seat among the generals"),
        ("seat = [0, 6]", "seat = 6", "29:8: the player takes 2 of the seats, not 1"),
        ("seat = [0, 6]", "seat = [6, 6]", "29:12: 6 is listed twice"),
        ("seat = [0, 6]", "seat = [0, 7]", "29:12: the player cannot take this seat"),
        ("seat = [0, 6]", 'seat = "C"', "29:8: “seat” must be a whole number, not “C”"),
        ("seat = [0, 6]", 'seat = [0, "L6"]', "29:12: item 2 of “seat” must be a whole number, not “L6”"),
        ("seat = [0, 6]", "", "28:2: “seat” is missing: the 2 seats that the player takes"),
    ],
)
def test_a_choice_of_several_seats(old: str, new: str, expected: str) -> None:
    level = loads(samples.TWO_SEATS).stages[0]
    assert (level.player.takes, level.reference and level.reference.seat) == (2, (0, 6))
    found = errors_of(changed(old, new, samples.TWO_SEATS))
    assert any(expected in error for error in found), found


def test_a_scheduler_that_cannot_crash_anyone_is_an_error() -> None:
    scenario = 'protocol = "flood-set"\ngenerals = 3\nfaults = 1\ninputs = ["attack", "attack", "retreat"]\n'
    head, _, _ = samples.LEVEL.partition("[scenario]")
    rest = '[player]\nrole = "scheduler"\n[goal]\nbreak = "agreement"\n[text]\nbefore = "You."\nwon = "Yes."\n'
    (error,) = errors_of(f"{head}[scenario]\n{scenario}{rest}")
    assert "the scheduler cannot crash anyone: set crashes = 1 or more in [scenario]" in error
    assert loads(f"{head}[scenario]\n{scenario}crashes = 1\n{rest}").stages[0].player.role == "scheduler"


def test_long_error_lists_are_truncated() -> None:
    keys = "".join(f"{'k' * 60}{i} = 1\n" for i in range(900))
    found = errors_of(keys + samples.LEVEL)
    assert len(found) == 101
    assert found[-1] == "a.toml: and 800 more errors"


def test_control_characters_are_removed_from_levels_and_messages() -> None:
    level = loads(changed('won = "So it is."', 'won = "So \\u001b[31mit\\u202e is.\\u0085\\u200b"'))
    assert level.text.won == "So [31mit is."
    with pytest.raises(LevelErrors) as caught:
        loads(changed("depth = 1", '"de\\u001bpth" = "\\u009b"'), "evil\x1b.toml")
    assert all(character.isprintable() or character == "\n" for character in str(caught.value))


def test_the_schema_for_editors_names_every_key() -> None:
    document = schema()
    text = json.dumps(document)
    assert {"stage", "scenario", "text"} < set(document["properties"])
    assert document["else"]["required"] == ["goal", "player", "scenario"]
    for key in ("scenario", "from", "break", "hint", "stage", "crosses", "nights", "choose", "strikes"):
        assert f'"{key}"' in text
    assert '"break_"' not in text


@pytest.mark.parametrize(("path", "formats"), [("else", [1]), ("then else then", [1, 2]), ("then then", [2])])
def test_the_schema_has_the_formats_of_each_form(path, formats) -> None:
    form = reduce(getitem, path.split(), schema())
    allowed = form["allOf"][0]["properties"]["format"]
    assert (allowed.get("enum") or [allowed["const"]]) == formats


def walk(value: Any) -> Any:
    if isinstance(value, dict):
        yield value
        for inner in value.values():
            yield from walk(inner)
    elif isinstance(value, list):
        for inner in value:
            yield from walk(inner)


def test_the_schema_allows_no_unknown_key() -> None:
    for table in walk(schema()):
        if table.get("type") == "object" and "properties" in table:
            assert table["additionalProperties"] is False


@pytest.mark.parametrize("id", list(PROTOCOLS))
def test_the_schema_lists_each_protocols_parameters(id: str) -> None:
    """The schema has the same keys, bounds and values as the table that the loader checks."""
    document = scenario_schema()
    protocol = PROTOCOLS[id]
    (taken,) = (
        rule["then"] for rule in document["allOf"] if rule["if"]["properties"]["protocol"]["const"] == id
    )
    assert taken["propertyNames"]["enum"] == ["protocol", *protocol.names, "network"]
    assert set(protocol.names) < set(document["properties"])
    for parameter in protocol.parameters:
        said = taken["properties"][parameter.name]
        assert said["description"].lower().startswith(parameter.sentence[:20].lower())
        if parameter.kind == "number" and parameter.only is None:
            assert (said["minimum"], said["maximum"]) == (parameter.least, parameter.most)
        if parameter.kind == "word" and parameter.only is None:
            assert said["enum"] == list(parameter.words)
    assert json.loads(json.dumps(document)) == document


def test_single_and_double_brackets_mixed_up() -> None:
    hint = '\n[hint]\ntext = "Look at L3."\n'
    assert any("write [[hint]], with double brackets" in line for line in errors_of(samples.TWO_SEATS + hint))
    once = samples.TWO_SEATS.replace("[player]", "[[player]]")
    assert any("write [player], with single brackets" in line for line in errors_of(once))


def test_values_can_be_typed_as_the_game_displays_them() -> None:
    text = samples.LEVEL.replace('order = "attack"', 'order = "ATTACK "').replace('"agreement"', '"Agreement"')
    typed, plain = loads(text.replace('role = "traitor"', 'role = "Traitor"')), loads(samples.LEVEL)
    assert typed.stages == plain.stages
    assert typed.play_digest == plain.play_digest
    assert typed.title == "The fourth general"


def test_a_bets_answer_is_matched_to_its_options() -> None:
    bet = loads(changed('answer = "no"', 'answer = "No."')).bet
    assert bet is not None
    assert bet.answer == "no"
    assert errors_of(changed('answer = "no"', 'answer = "never"')) == [
        "a.toml:35:10: “answer” must be “yes” or “no”, not “never”"
    ]
