"""The plain mode: the same match, line by line."""

import io
import os
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from levels.format.campaign import shipped
from levels.game import opening
from levels.game.move_rules import Refused
from levels.game.moves import Restart
from levels.game.opening import open_session
from levels.store.home import Home
from levels.war_room import example, open_war_room
from tests.soak import soak
from tests.tui.boards import BOARDS
from tests.tui.keyboard_input import Typed
from tests.tui.small_pack import PACK, leave_unfinished
from tests.tui.view.generals.panels.reading import opened_earlier
from tui.plain import Ended, PlainGame, play_level
from tui.plain.campaign import campaign
from tui.plain.console import Console
from tui.plain.game import WORDS
from tui.plain.options import options
from tui.view.board.as_text import panel_lines

pytestmark = pytest.mark.slow


def played(lines: str, id: str) -> tuple[str, str]:
    """What was printed, and how it ended."""
    out = io.StringIO()
    game = PlainGame(Typed(lines), out, Refused)
    try:
        ended = game.play(open_session(PACK.level(id) if PACK.has(id) else shipped().level(id)))
    except Ended:
        ended = "kept"
    return out.getvalue(), ended


def test_a_level_is_won_with_numbers_and_words() -> None:
    out, ended = played("1\n2\ndispatch\n", "lies")
    assert ended == "won"
    assert "How many lies will it take?" in out
    assert "to L2 “C said”: RETREAT (current)" in out
    assert "Won. L3 and L4 attack; L2 retreats." in out


def test_eof_saves_the_game() -> None:
    out, ended = played("1\n2\n", "lies")
    assert ended == "kept"
    assert out.endswith("\n")


def test_refusal_is_printed_and_the_game_continues() -> None:
    out, ended = played("1\nundo\n2\ndispatch\n", "lies")
    assert "There is nothing to undo." in out
    assert ended == "won"


@pytest.mark.parametrize("match", ["level", "war room"])
def test_every_command_gets_a_response_in_every_mode(match: str) -> None:
    if match == "level":
        play = open_session(shipped().level("last-word"))
    else:
        play = open_war_room(example("oral-messages").setting)
    words = [
        word.strip().replace(" N", " 0").replace("finish", "finish\nundo")
        for word in WORDS.split(",")
        if "quit" not in word
    ]
    out = io.StringIO()
    game = PlainGame(Typed("\n".join(words) + "\n"), out, Refused)
    with pytest.raises(Ended):
        game.play(play)
    assert ("This only works in the war room." in out.getvalue()) == (match == "level")


@pytest.mark.soak
@pytest.mark.usefixtures("number_claims")
def test_a_claim_is_argued_with_a_number() -> None:
    out, _ = played("1\nimpossible\nmany\n7\nimpossible\n4\n", "three-all")
    assert "A whole number, please." in out
    assert out.count("Not 7. Count again") == 1
    assert "Stage 1 is won." in out


def test_lost_level_can_return_to_the_losing_move() -> None:
    out, ended = played("1\ndispatch\nback\n2\ndispatch\n", "lies")
    assert "Not yet. You told no lie" in out
    assert ended == "won"


def test_the_screens_letter_keys_work_in_plain_mode() -> None:
    out, ended = played("c\nback\nx\nskip\nc\nu\nc\nx\nc\nc\nx\n", "last-word")
    assert "Stage 2." in out
    assert ended == "won"


def test_immediate_letter_keys_also_dispatch() -> None:
    out, ended = played("1\ncapture\n" + "skip\n1 let\n2 x\n" + "1 let\n2 let\n3 x\n", "last-word")
    assert "Stage 2." in out
    assert ended == "won"


@pytest.mark.parametrize(
    "nonsense", ["99", "", "goto 9", "²", *map(soak, ("-1", "abc", "forge", "9" * 30, "\x1b[A"))]
)
def test_invalid_input_gets_a_response_and_changes_nothing(nonsense: str) -> None:
    _, ended = played(f"1\n{nonsense}\n2\ndispatch\n", "lies")
    assert ended == "won"


def test_the_campaign_offers_levels_by_number(tmp_path: Path) -> None:
    out = io.StringIO()
    game = PlainGame(Typed("2\n1\n2\ndispatch\n"), out, Refused)
    with pytest.raises(Ended):
        campaign(game, opening, Home(tmp_path), PACK, "")
    assert "2  Three lies" in out.getvalue()


@pytest.mark.parametrize("name", BOARDS)
def test_every_kind_of_panel_has_lines(name: str) -> None:
    board = BOARDS[name]()
    for panel in board.panels:
        lines = panel_lines(panel)
        assert lines[0] == panel.title
        assert len(lines) > 1
    places = {option.place for option in options(board)}
    assert ("set" in board.moves) == bool(places)


@pytest.mark.parametrize("answer", ["-5", "9" * 5000, "²", "١"])
def test_non_numeric_claim_answer_is_rejected(answer: str) -> None:
    out, ended = played(f"1\nimpossible\n{answer}\n2\n", "lies")
    assert "A whole number, please." in out or "It can be done." in out
    assert ended in ("won", "kept")


def test_rejected_claim_answer_is_explained_and_asked_again() -> None:
    out, ended = played("1\nimpossible\n9999999\nback\n2\ndispatch\n", "lies")
    assert "The answer is a number from 0 to 1,000,000." in out
    assert ended == "won"


def test_action_without_a_command_is_not_offered() -> None:
    out, ended = played("\n", "last-word")
    assert "\n  , " not in out
    assert "\n  hint (may cost a star), " in out
    assert ended == "kept"


def test_warning_is_printed_once_and_immediately(tmp_path: Path) -> None:
    out, home = io.StringIO(), Home(tmp_path / "home")
    (tmp_path / "home").write_text("not a folder")
    game = PlainGame(Typed("1\n2\nboard\n"), out, Refused, home=home)
    with pytest.raises(Ended):
        game.play(open_session(PACK.level("lies"), home=home))
    assert game.begun
    assert " ".join(out.getvalue().split()).count("is not being saved") == 1


def test_unfinished_level_offers_to_resume(tmp_path: Path) -> None:
    out, home = io.StringIO(), leave_unfinished(Home(tmp_path), "lies")
    game = PlainGame(Typed("1\ndispatch\n"), out, Refused)
    assert play_level(game, opening, home, PACK, "", PACK.level("lies")) == "won"
    assert "You left Three lies after 4 moves." in out.getvalue()


def test_unfinished_games_are_offered_and_a_stale_one_is_reported(tmp_path: Path) -> None:
    out, home = io.StringIO(), leave_unfinished(Home(tmp_path), "lies", "last-word")
    left = [play.level_id for play in home.progress().unfinished]
    stale = Path(home.progress().unfinished[left.index("last-word")].path)
    stale.write_text(
        stale.read_text().replace(PACK.level("last-word").play_digest, PACK.level("lies").play_digest)
    )
    left = [play.level_id for play in home.progress().unfinished]
    game = PlainGame(Typed(f"{4 + left.index('last-word')}\n4\ndispatch\n"), out, Refused)
    with pytest.raises(Ended):
        campaign(game, opening, home, PACK, "")
    assert f"{4 + left.index('lies')}  resume Three lies" in out.getvalue()
    assert "The level has changed" in out.getvalue()
    assert "Won." in out.getvalue()


def typed(id: str, lines: str) -> tuple[str, Any]:
    """The output when these lines are typed in a level, and the game."""
    session, out = open_session(shipped().level(id)), io.StringIO()
    with suppress(Ended):
        PlainGame(Typed(lines), out, Refused).play(session)
    return out.getvalue(), session


def test_the_screens_keys_can_be_typed_as_lines() -> None:
    # Each letter at the gate in its turn, and the last answer lets them go.
    assert typed("the-pedlar", "c\nc\nx\nx\n")[1].stage == 1
    # Enter is a word; an empty line is too easily typed.
    out, session = typed("the-order", "a\n\nenter\n")
    assert "Instead of pressing enter, type: decide." in out
    assert session.status == "won"
    # Blanks are filled in one after the other.
    _, session = typed("columns-of-truth", "=\na\n")
    assert len(session.drafts) == 2
    # Steps in time, and the same stage again, which is asked first.
    assert typed("last-word", "x\nskip\nc\n[\n")[1].run.picks == ()
    assert typed("last-word", "x\nskip\nc\nR\nno\n")[1].run.picks == (0,)
    assert typed("last-word", "x\nskip\nc\nR\nyes\n")[1].run.picks == ()


def test_all_panels_agree_on_a_letter_at_the_gate() -> None:
    out = io.StringIO()
    with suppress(Ended):
        PlainGame(Typed("board\nd\n"), out, Refused).play(opened_earlier("last-word"))
    assert out.getvalue().count("Belisarius to Narses: ATTACK, at the gate") == 4
    assert "ATTACK, not yet sent" not in out.getvalue()


class Terminal(io.StringIO):
    """What is written to a terminal."""

    def isatty(self) -> bool:
        return True

    def fileno(self) -> int:
        return 1


def test_prose_is_wrapped_on_a_terminal_but_not_in_a_pipe(monkeypatch: pytest.MonkeyPatch) -> None:
    def told(out: io.StringIO, columns: int) -> list[str]:
        monkeypatch.setattr("os.get_terminal_size", lambda _: os.terminal_size((columns, 24)))
        # After a failed try, the list of commands also has the claim.
        session = open_session(level)
        while session.status == "playing":
            session.dispatch()
        session.play(Restart())
        with suppress(Ended):
            PlainGame(Typed("hint\nhelp\n"), out, Refused).play(session)
        # Nobody's enter ends the lines with a prompt.
        return out.getvalue().replace("\n> ", "\n> \n").splitlines()

    level = shipped().level("dead-mans-order")
    piped = told(io.StringIO(), 60)
    assert max(map(len, piped)) > 120
    for columns, width in ((60, 60), (80, 78), (200, 78), (0, 78)):
        lines = told(Terminal(), columns)
        assert max(map(len, lines)) <= width
        # Only spaces and the ends of lines differ.
        assert " ".join(lines).split() == " ".join(piped).split()


def test_long_choice_wraps_with_a_hanging_indent(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.get_terminal_size", lambda _: os.terminal_size((30, 24)))
    out = Terminal()
    Console(io.StringIO("1\n"), out).number("Which?", ["a choice with more words than fit", "none"])
    assert out.getvalue() == "Which?\n  1  a choice with more words\n     than fit\n  2  none\n> "
