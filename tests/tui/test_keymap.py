"""One table of commands feeds the bindings, the footer, the help and the palette."""

import re
from collections import Counter

import pytest

from levels.game.session import LevelSession
from tests.docs.pages import ROOT
from tests.tui.small_pack import PACK
from tui.app.input.key_bindings import KeyBindings
from tui.app.input.keymap import BY_ID, COMMANDS, LETTERS, Scope, bindings, fit, scope_commands, shown
from tui.app.input.own_keys import validate_bindings
from tui.view.board.key_action import KeyAction
from tui.view.game_board import board_of

SCOPES: tuple[Scope, ...] = ("campaign", "briefing", "play", "debrief")


def test_every_id_is_defined_once() -> None:
    assert len(BY_ID) == len(COMMANDS)


@pytest.mark.parametrize("scope", SCOPES)
def test_no_key_is_bound_twice_on_one_screen(scope: Scope) -> None:
    keys = Counter(key for command in scope_commands(scope) for key in command.keys)
    assert [key for key, times in keys.items() if times > 1] == []


@pytest.mark.parametrize("scope", SCOPES)
def test_bindings_footer_and_help_come_from_the_same_commands(scope: Scope) -> None:
    ids = {command.id for command in scope_commands(scope)}
    assert {binding.id for binding in bindings(scope)} == ids
    helped = {line.help for line in KeyBindings().lines(scope)}
    for command in scope_commands(scope):
        if not command.letter and not command.family:
            assert command.help in helped
    footer = {words for _, words in KeyBindings().footer(scope)}
    assert footer <= {command.words for command in scope_commands(scope)}


def test_primary_keys_work_in_every_terminal() -> None:
    special = {"enter", "space", "tab", "shift+tab", "escape", "up", "down", "left", "right", "ctrl+p",
               "left_square_bracket", "right_square_bracket", "question_mark", "equals_sign", "plus", "minus",
               "less_than_sign", "greater_than_sign", "asterisk", "left_parenthesis", "right_parenthesis",
               "full_stop", "slash", "ctrl+g", "ctrl+o", "ctrl+f", "ctrl+l", "ctrl+underscore"}  # fmt: skip
    for command in COMMANDS:
        first = command.keys[0]
        assert len(first) == 1 or first in special or first.startswith("f"), command.id


def test_brackets_question_mark_and_ctrl_p_have_alternative_keys() -> None:
    for id in ("earlier", "later", "help", "palette"):
        assert any(key.startswith("f") for key in BY_ID[id].keys)


def test_the_footer_lists_the_boards_letters_and_moves_only() -> None:
    session = LevelSession(PACK.level("last-word"))
    board = board_of(session)
    footer = KeyBindings().footer("play", board=board)
    assert footer[:2] == [("x", "capture"), ("c", "let through")]
    assert ("h", "hint") in footer
    keys = [key for key, _ in footer]
    assert "i" not in keys
    assert "u" not in keys


def test_a_changed_key_shows_everywhere() -> None:
    keyring = KeyBindings({"undo": "z", "letter-x": "k", "nonsense": "q"})
    session = LevelSession(PACK.level("lies"))
    session.bet(0)
    session.set(0, "RETREAT")
    assert ("z", "undo") in keyring.footer("play", board=board_of(session))
    lines = keyring.lines("play", (KeyAction("x", "captured", "capture", True),))
    assert "z" in [line.keys for line in lines]
    assert "k" in [line.keys for line in lines]


def test_all_letter_keys_are_in_the_command_table() -> None:
    assert set(LETTERS) <= set(BY_ID)
    assert {"a", "r", "s", "=", "x", "c", "n", "b"} <= set(LETTERS.values())


def test_the_footer_keeps_help_when_it_has_to_drop_something() -> None:
    items = [("enter", "dispatch"), ("u", "undo"), ("w", "worlds"), ("?", "help")]
    assert fit(items, 80) == items
    assert fit(items, 24) == [("enter", "dispatch"), ("?", "help")]
    assert fit([], 10) == []


def test_keys_are_shown_as_they_are_typed() -> None:
    assert [shown(key) for key in ("question_mark", "f1", "escape", "U", "enter")] == [
        "?",
        "F1",
        "esc",
        "U",
        "enter",
    ]


@pytest.mark.parametrize(
    ("changed", "used", "why"),
    [
        ({"undo": "u, backspace", "hint": "F7"}, {"undo": "u,backspace", "hint": "f7"}, ""),
        ({"undo": "h", "hint": "u"}, {"undo": "h", "hint": "u"}, ""),
        ({"undo": "h"}, {"undo": "h"}, ""),
        (
            {"undo": "z", "hint": "z"},
            {"undo": "z"},
            "settings.json: key.hint cannot be z, the key of “Undo”; it stays h.",
        ),
        ({"hint": "?", "undo": "slash"}, {"hint": "question_mark", "undo": "slash"}, ""),
        ({"undo": "F77"}, {}, "settings.json: key.undo = “F77” names no key; it stays u."),
        ({"undoo": "z"}, {}, "settings.json: there is no command “undoo”."),
    ],
)
def test_custom_bindings_are_validated(changed: dict[str, str], used: dict[str, str], why: str) -> None:
    assert validate_bindings(changed) == (used, why)


def test_a_newer_command_gives_way_to_a_key_from_the_settings() -> None:
    keyring = KeyBindings(validate_bindings({"undo": "z"})[0])
    assert [keyring.key(id) for id in ("undo", "letter-z", "letter-k")] == ["z", "Z", "k"]


def test_every_command_has_its_method_or_is_named_by_an_editor():
    """A screen calls `do_<id>`, unless it first hands the command to a helper that compares the ID."""
    files = (file for file in (ROOT / "tui/app").rglob("*.py") if "input" not in file.parts)
    source = "".join(file.read_text("utf-8") for file in files)
    methods = {name.replace("_", "-") for name in re.findall(r"def do_(\w+)", source)} - {"letter", "panel"}
    ids = {id for id in BY_ID if not id.startswith(("letter-", "panel-"))}
    assert methods <= ids
    assert [id for id in ids - methods if f'"{id}"' not in source] == []
