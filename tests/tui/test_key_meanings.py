"""A key that the boards of the main path show means one thing on all of them."""

from collections import defaultdict

import pytest
from textual.binding import Binding

from levels.certification.reference_play import _stage
from levels.format.campaign import shipped
from levels.game import moves
from levels.game.session import LevelSession
from tests.levels.typed.ids import PAGES
from tui.app.input.key_bindings import KeyBindings
from tui.app.input.keymap import BY_ID, LETTERS, scope_commands, shown
from tui.app.input.own_keys import validate_bindings
from tui.app.screens.board.keys.board_keys import REPLAY_COMMANDS
from tui.app.screens.typed.dialogs import Victory
from tui.view.campaign.cards import main_path
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

SYNONYMS = {
    "capture the letter": {"letter: capture", "letter: capture all", "remove", "attack-lose", "drop"},
    "delay the letter": {"letter: delay", "delay", "attack-hold", "hold"},
    "crash the process": {"letter: crash", "interrupt", "stop-process", "attack-crash", "crash"},
    "fire the timeout": {"attack-timeout", "timeout"},
    "read the code": {"code", "attack-code"},
    "claim that it is impossible": {"claim", "no-orders"},
    "undo": {"undo", "back-to-fatal"},
    "step through a run": {"last-run", "win: calm run", "attack-run"},
    "show another view of the run": {"timeline", "who-held-what", "attack-view"},
    "show what is left out": {"all-steps", "attack-all"},
    "step back in time": {"earlier", "attack-earlier"},
    "step forward in time": {"later", "attack-later"},
    "run it live": {"go-live", "play-run", "win: run live"},
    "send it to a friend": {"to-a-friend", "dare", "dare-protocol"},
    "save an animation": {"save-animation", "win: save"},
    "explain why a process acted as it did": {"worlds", "ask-why"},
    "read the details in words": {"describe", "win: details"},
    "read the story": {"story", "win: story"},
    "move the focus on": {"next-panel", "next-link"},
    "move the focus back": {"previous-panel", "previous-link"},
    "go back": {"leave", "close-run", "win: edit"},
}
"""Each board has its own commands. These are the ones that do the same for the player."""

EXCEPTIONS = {
    "enter": "It takes the main action of the moment, which the footer names.",
    "space": "It changes the selection. A result has none, so there it turns the page, as in any pager.",
    "s": "After a level is won, it opens the summary, as on the title screen. No letter is left to silence.",
}

INTERFERENCE = {
    "x": "capture the letter",
    "z": "delay the letter",
    "k": "crash the process",
    "o": "fire the timeout",
    "u": "undo",
    "h": "hint",
}


def meaning_of(command):
    return next((name for name, same in SYNONYMS.items() if command in same), command)


def advertised(scope):
    return [(shown(key), command.id) for command in scope_commands(scope) for key in command.advertised]


def classic_commands(level):
    """(key, command) for all that the stages of a level on the classic board offer, while it is won."""
    session, letters, never = LevelSession(level), set(), None
    commit = session.commit

    def note(*args):
        letters.update(board_of(session).letters)
        return commit(*args)

    session.commit = note
    while session.status != "won":
        if session.status == "between":
            session.play(moves.NextStage())
        never = set(session.never) if never is None else never & set(session.never)
        _stage(session, session.tables.reference)
    yield from ((KeyBindings().letter_key(each.key), f"letter: {each.words}") for each in letters)
    for command in scope_commands("play"):
        if command.id not in (*LETTERS, *REPLAY_COMMANDS) and command.needs not in never:
            yield from ((shown(key), command.id) for key in command.advertised)


def offered():
    """(key, command) for the classic board, standing orders, results, and a page's attack, run and win."""
    for level in map(shipped().level, main_path(shipped())):
        if not level.has_nights and level.id not in PAGES:
            yield from classic_commands(level)
    for scope in ("orders", "debrief", "page-run", "attack"):
        yield from advertised(scope)
    for keys, _, label in Victory.BINDINGS:
        yield shown(keys.split(",")[0]), f"win: {label}"


def test_no_key_of_the_main_path_has_two_meanings():
    meanings = defaultdict(set)
    for key, command in offered():
        meanings[key].add(meaning_of(command))
    assert meanings["x"] == {"capture the letter"}
    assert meanings["c"] == {"letter: let through"}
    clashes = {key: each for key, each in meanings.items() if len(each) > 1}
    assert clashes.keys() == EXCEPTIONS.keys(), clashes


def test_one_set_of_keys_interferes_on_every_board_and_in_the_live_cluster():
    pairs = {(key, meaning_of(command)) for key, command in (*offered(), *advertised("cluster"))}
    found = {
        (key, meaning) for key, meaning in pairs if key in INTERFERENCE or meaning in INTERFERENCE.values()
    }
    assert found == {*INTERFERENCE.items(), ("delete", INTERFERENCE["x"])}


@pytest.mark.parametrize(("scope", "keys"), [("attack", "xzkouh"), ("orders", "xzkuh"), ("cluster", "xzkou")])
def test_a_board_has_the_keys_for_its_moves(scope, keys):
    assert {*keys, "enter"} <= dict(advertised(scope)).keys()


@pytest.mark.parametrize(
    ("id", "key"),
    [
        ("code", "c"),
        ("stop-process", "x"),
        ("twin", "t"),
        ("forge", "f"),
        ("jump-back", "b"),
        ("drop", "m"),
        ("heal", "h"),
    ],
)
def test_a_released_key_is_still_bound_but_the_help_omits_it(id, key):
    command = BY_ID[id]
    [line] = [each for each in KeyBindings().lines(command.scopes[0]) if each.id == id]
    assert key in command.keys
    assert key not in line.keys.split()


def test_a_win_keeps_its_released_keys():
    bound = {each.key: each.description for each in Binding.make_bindings(Victory.BINDINGS)}
    assert [bound[key] for key in "ecf"] == ["edit", "calm run", "finale"]


@pytest.mark.parametrize(
    ("settings", "id", "key"),
    [
        ({"dare": "p"}, "last-run", "P"),
        ({"dare": "r"}, "last-run", "p"),
        ({"crash": "x", "drop": "m"}, "crash", "x"),
        ({"crash": "x"}, "drop", "X"),
        ({"pause": "k"}, "crash", "K"),
        ({"pause": "H"}, "heal", "h"),
        ({"hint": "y"}, "story", "Y"),
        ({"undo": "-"}, "delete-line", "F7"),
        ({"hint": "u"}, "undo", "ctrl+u"),
        ({"hint": "?"}, "help", "F1"),
        ({"code": "C", "add-line": "n"}, "add-line", "n"),
    ],
)
def test_settings_may_use_a_key_that_a_command_has_moved_to(settings, id, key):
    valid, why = validate_bindings(settings)
    assert (KeyBindings(valid).key(id), why) == (key, "")
