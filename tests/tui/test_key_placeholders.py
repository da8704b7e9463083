"""Texts name the player's own keys."""

import ast
import io
import pickle
import re
from pathlib import Path

import pytest

from levels.format import campaign
from levels.format.load import load
from levels.game import opening
from levels.key_text import DEFAULT_KEYS, KeyText, fill_keys, template, without_keys
from levels.store.home import Home
from tests.earlier_levels import earlier_level
from tests.sources import nodes_of
from tests.tui.app.screens.player import Player
from tui.app.input.key_bindings import KeyBindings
from tui.app.main import StrategikonApp
from tui.plain.console import Ended, without_pointing
from tui.plain.game import PlainGame
from tui.view.game_board import board_of
from tui.view.hall.pages import paragraphs

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
HARD_CODED = re.compile(
    r"(?<![\w'’{-])(?:"
    r"(?:[Ee]nter|[Ss]pace|[Tt]ab|[Ee]sc|[chilruvwxU]) (?!is\b|writes to)(?:[a-z]+s|again|to)\b"
    r"|(?:[Pp]ress|After) (?:enter|space|tab|esc|[b-z])\b|[ae] or (?:r|export)\b"
    r"|\[ and \] step|[Ll]eft and right)"
)


@pytest.mark.parametrize(
    ("text", "filled"),
    [
        ("{Act} sends it; {act} again.", "Enter sends it; enter again."),
        ("{Undo} goes back.", "u goes back."),
        *((text, text) for text in ("{attack}", "{A, R}", "{", "{}", "{0}", "{{undo}}", "{undo.real}")),
    ],
)
def test_only_placeholders_are_filled(text, filled):
    assert fill_keys(text) == KeyText(text) == filled


def test_placeholders_survive_exceptions_and_pickling():
    text = KeyText("{undo} goes back")
    for copy in (str(opening.Refused(text)), pickle.loads(pickle.dumps(text))):
        assert fill_keys(copy, {"undo": "z"}) == "z goes back"


def test_the_defaults_match_the_keymap():
    assert KeyBindings().names == DEFAULT_KEYS


def texts_in(file):
    if file.suffix == ".toml":
        return file.read_text("utf-8").splitlines()
    nodes = nodes_of(file)
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    return [str(node.value) for node in nodes if isinstance(node, ast.Constant) and node not in docstrings]


def test_no_text_hard_codes_a_key():
    patterns = (
        "levels/*/**/*.py",
        "levels/campaign/[0-9]*/*.toml",
        "levels/codex/*.toml",
        "tui/**/*.py",
    )
    files = [file for pattern in patterns for file in ROOT.glob(pattern)]
    phrases = {text for file in files for text in texts_in(file) if " " in text}
    found = set(filter(HARD_CODED.search, phrases))
    # The two extra keys of a phone vote cannot be rebound.
    assert found == {"On any page, c shows the QR code. On a vote, v clears the phone votes and asks again."}


@pytest.mark.soak
def test_no_first_board_loses_or_leaks_a_placeholder():
    keys = dict.fromkeys(DEFAULT_KEYS, "F9")
    for file in ROOT.glob("levels/campaign/[0-9]*/*.toml"):
        if file.stem == "chapter":
            continue
        session = opening.open_session(load(file))
        if session.status == "betting":
            session.bet(0)
        texts = [board_of(session).status, *board_of(session).describe]
        for panel in board_of(session).panels:
            texts += [panel.help, *(row.why for row in panel.body.choices().values())]
        for text in texts:
            assert not HARD_CODED.search(fill_keys(text, keys)), file.stem
            assert not any(f"{{{id}}}" in text.lower() for id in keys), file.stem


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "screens"),
    [
        ("one-bad-day", ("F9 lets them strike", "F9 ", "Backspace changes the one")),
        ("columns-of-truth", ("", "backspace change", "press F9 to check them")),
        ("columns-of-truth", ("", "F9 run", "z Changes what the traitor's row says")),
    ],
)
@pytest.mark.usefixtures("unpainted")
async def test_briefing_board_and_help_show_rebound_keys(tmp_path, level, screens):
    keys = {"act": "f9", "cycle": "backspace", "letter-x": "z"}
    app = StrategikonApp(
        matches=opening, home=Home(tmp_path), pack=campaign.shipped(), level=earlier_level(level), keys=keys
    )
    async with app.run_test(size=(120, 36)) as pilot:
        player = Player(app, pilot)
        for key, expected in zip(("", "enter", "?"), screens, strict=True):
            await player.press(key)
            shown = " ".join(strip.text for strip in app.screen._compositor.render_strips())
            assert expected in " ".join(shown.replace("│", " ").split())
            assert "{" not in shown


def test_plain_mode_names_commands_and_a_presentation_names_no_keys():
    level, out = earlier_level("one-bad-day"), io.StringIO()
    with pytest.raises(Ended):
        PlainGame(io.StringIO("1\nhelp\n"), out, opening.Refused).play(opening.open_session(level))
    printed = " ".join(out.getvalue().split())
    assert '"go" lets them strike' in printed
    assert '"go" submits the plan' in printed
    slide = paragraphs(level.text.before)[-1]
    assert slide.lines == ("Lay each before another office. Ruin four of the five.",)


def test_a_refusal_keeps_its_placeholders():
    session = opening.open_session(campaign.shipped().level("last-word"))
    with pytest.raises(opening.Refused) as refused:
        session.dispatch()
    keys = KeyBindings({"letter-x": "z"}).names
    assert fill_keys(str(refused.value), keys) == "Decide first: z captures, c lets through."


def test_clauses_are_dropped_by_their_placeholders():
    text = KeyText("Your letters; {cycle} changes one. {pointing}Select one. {Act} sends the selected one.")
    assert text == "Your letters; space changes one. Select one. Enter sends the selected one."
    assert without_keys(text) == "Your letters."
    assert template(without_pointing(text)) == "Your letters. {Act} sends the selected one."
