"""All errors in a file are reported at once, including conflicts between tables when others are invalid."""

from pathlib import Path

import pytest

from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from tests.levels import samples
from tui.cli.commands.simulate import simulate


def told(text: str) -> list[tuple[int, str]]:
    with pytest.raises(LevelErrors) as caught:
        loads(text)
    return [(error.line, error.message) for error in caught.value.errors]


def changed(text: str, *changes: tuple[str, str]) -> str:
    for old, new in changes:
        assert old in text
        text = text.replace(old, new, 1)
    return text


def test_a_long_title_does_not_mask_a_wrong_seat() -> None:
    text = changed(
        samples.LEVEL,
        ('title = "The fourth general"', f'title = "{"x" * 61}"'),
        ("seats = [3]", "seats = [4]"),
        ("inside = 1", "inside = 0"),
    )
    assert told(text) == [
        (3, "“title” is too long: at most 60 characters are allowed"),
        (17, "there is no general 4: they are numbered from 0 to 3"),
        (26, "the commander does not vote: name a lieutenant"),
    ]


def test_out_of_range_numbers_are_reported_with_other_errors() -> None:
    text = changed(
        samples.STAGED,
        ("par = 1", "par = -1"),
        ("capture = [4]", "capture = [99]"),
        ("captures = 1", "captures = 0"),
    )
    lines = text.split("\n")
    found = told(text)
    assert [lines[line - 1] for line, _ in found] == ['role = "city"', "par = -1", "capture = [99]"]


def test_an_invalid_table_causes_no_follow_on_errors() -> None:
    """The number of generals is unknown, so seats cannot be checked."""
    text = changed(samples.LEVEL, ("generals = 4", "generals = 400"), ("seats = [3]", "seats = [7]"))
    assert told(text) == [(10, "“generals” must be at most 30 here, not 400")]


def test_a_misspelt_key_is_one_error() -> None:
    text = changed(samples.LEVEL, ("idea =", "ideas ="))
    assert told(text) == [(5, "unknown key “ideas”; did you mean “idea”?")]


def test_a_scenario_file_with_errors_in_two_tables(tmp_path: Path) -> None:
    file = tmp_path / "army.toml"
    scenario = '[scenario]\nprotocol = "oral-messages"\ngenerals = 4\ndepth = 1\norder = "attack"\n'
    more = '[cast.trator]\nagent = "flip"\n[goal]\nbreak = "agreement"\npar = -1\n'
    file.write_text(scenario + more, encoding="utf-8")
    with pytest.raises(LevelErrors) as caught:
        simulate(file)
    assert [error.line for error in caught.value.errors] == [6, 10]


def test_an_unreadable_value_neither_masks_nor_causes_other_errors() -> None:
    text = changed(
        samples.STAGED,
        ("[stage.player]", "[stage.player"),
        ("depth = 4", "depth = @"),
        ("capture = [4]", "capture = [4"),
        ("par = 1", "par = yes"),
    )
    found = told(text)
    assert [text.split("\n")[line - 1] for line, _ in found][:3] == ["depth = @", "[stage.player", "par = yes"]
    assert [message for _, message in found] == [
        "this is not a value: text needs quotation marks",
        "“]” is missing here",
        "“par” must be a whole number, not true",
        "the list before this is not closed: “]” is missing",
    ]


def test_a_misspelt_table_is_not_reported_as_missing() -> None:
    assert told(changed(samples.LEVEL, ("[claim]", "[cliam]"))) == [
        (24, "unknown key “cliam”; did you mean “claim”?"),
    ]


def test_an_empty_file_is_reported_as_empty() -> None:
    assert told("\n# nothing yet\n") == [(0, "this file is empty")]
