"""Plain mode prints at most 24 rows of 80 columns after any move, and the rest on request."""

import gc
import io
import os
import re
from collections import Counter
from contextlib import nullcontext, suppress
from random import Random

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from tests.campaign.plain_player import PlainPlayer, opened
from tests.levels.typed.ids import ATTACKS, ON_A_BOARD, PAGES
from tests.paths import BOTH_PATHS
from tests.released.scripts_helpers import WINS
from tests.soak import soak_except
from tests.tui.readable.moments import steps
from tests.tui.readable.prompts import words
from tui.cli.entry import run
from tui.plain import Ended, PlainGame
from tui.plain.console import Console
from tui.view.results.ending import ending

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

ON_THE_PATHS = [id for id in ON_A_BOARD if id in BOTH_PATHS]
BOARDS = [id for id in ON_A_BOARD if id in {*BOTH_PATHS, *ON_A_BOARD[::5]}]
"""Both paths, the level with the longest result, and a sample of the others. `scribes` takes minutes."""
OFFER = re.compile(r"^Type rest for [\d,]+ more lines?\b", re.MULTILINE)
EITHER_INPUT = pytest.mark.parametrize("is_typed", [True, False], ids=["typed", "piped"])


class Reader(io.StringIO):
    """Types lines, and checks each screen. `replies` has the screens for the opening and for each line."""

    def __init__(self, lines, is_typed=True, asks_for_rest=True):
        super().__init__()
        self._lines, self._is_typed, self._asks_for_rest = iter(lines), is_typed, asks_for_rest
        self.out, self.replies = io.StringIO(), [[]]

    def isatty(self):
        return self._is_typed

    def look(self):
        screen = self.out.getvalue()
        self.out.seek(self.out.truncate(0))
        assert sum(-(-len(line) // 80) or 1 for line in screen.splitlines()) <= 24, screen
        self.replies[-1].append(screen)
        return screen

    def readline(self):
        if OFFER.search(self.look()) and self._asks_for_rest:
            return "rest\n"
        self.replies.append([])
        line = next(self._lines, None)
        return "" if line is None else f"{line}\n"

    def play(self, session):
        with suppress(Ended), (game := PlainGame(self, self.out, Refused)).paged():
            game.play(session)
        self.look()
        return self.replies

    def run(self, monkeypatch, *arguments):
        with monkeypatch.context() as patch:
            patch.setattr("sys.stdin", self)
            patch.setattr("sys.stdout", self.out)
            assert run([*arguments, "--plain"]) == 0
        self.look()
        return self.replies


@pytest.fixture(autouse=True)
def _own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


@EITHER_INPUT
@pytest.mark.parametrize("id", soak_except(BOARDS, "third-round"))
def test_every_stage_fits_when_it_is_lost_and_along_its_solution(id, is_typed):
    session = LevelSession(shipped().level(id))
    for name, step in dict(steps(session)).items():
        session.commit(step)
        status = step.position.status
        lines = ["board", "describe", "help"] if status == "playing" else ["more"]
        first = Reader(lines, is_typed).play(session)[0][0]
        if status in ("won", "lost", "between"):
            assert words(ending(step).headline) in words(first), name
        if status == "playing" and not step.position.prediction:
            assert "describe, help, quit" in words(first), name


@EITHER_INPUT
@pytest.mark.parametrize("id", soak_except(ON_THE_PATHS, "one-last-letter"))
def test_random_moves_fit_in_every_stage(id, is_typed):
    def lines(session):
        player, random = PlainPlayer(session), Random(0)
        for _ in range(8):
            position = session.step.position
            yield player.random_line(random) if position.status == "playing" and session.batch else "back"

    for number in range(1, len(shipped().level(id).stages) + 1):
        session = opened(id, number)
        Reader(lines(session), is_typed).play(session)


@EITHER_INPUT
@pytest.mark.usefixtures("quick_pages")
@pytest.mark.parametrize("id", soak_except(dict.fromkeys(["treaty", *PAGES[::4], *ATTACKS[:3]]), "treaty"))
def test_a_page_fits_when_it_is_lost_and_won(id, is_typed, tmp_path, monkeypatch):
    page = page_of(shipped().level(id))
    attack = ["list", "show", "why", *map(str, page.target.solution)] if page.target else []
    if page.target and not page.target.table.fix:
        replies = Reader(attack, is_typed).run(monkeypatch, "play", id)
        assert "You win!" in words(replies[len(attack)][0])
        return
    (file := tmp_path / "right.txt").write_text(page.solutions[0], encoding="utf-8")
    lines = [*attack, "run", "steps", "why", "language", "show", f"run {file}"]
    replies = Reader(lines, is_typed).run(monkeypatch, "play", id)
    assert ": fails." in words(replies[len(attack) + 1][0])
    assert "You win!" in words(replies[len(lines)][0])


@EITHER_INPUT
@pytest.mark.parametrize(
    ("command", "lines"),
    [
        ("play", "lecture;back;search vote;back;w;1;help;board;1;go"),
        ("play exam-1", "1;go;" * 12),
        ("play lesson", "help;1;go"),
        ("play treaty", "live;wait 500;board;help;quit"),
        ("present third-round", ";3;4;" * 5),
    ],
)
def test_the_other_screens_fit(command, lines, is_typed, monkeypatch):
    assert len(Reader(lines.split(";"), is_typed).run(monkeypatch, *command.split())) > 3


def test_the_counts_of_a_slide_do_not_run_together(monkeypatch):
    answers = Reader([""] * 150, is_typed=False).run(monkeypatch, "present", "third-round")
    text = "\n".join(screen for screens in answers for screen in screens)
    assert re.search(r"\b\d to \d\b", text)
    assert not re.search(r"\d to \d\d to", text)


def test_rest_prints_every_line_that_was_left_out():
    whole = io.StringIO()
    with suppress(Ended):
        PlainGame(io.StringIO(), whole, Refused).play(opened("third-round", 1))
    screens = Reader([], is_typed=False).play(opened("third-round", 1))[0]
    assert len(screens) > 2
    assert set(whole.getvalue().splitlines()) <= {*"\n".join(screens).splitlines(), ""}


def test_the_choices_and_the_goal_come_before_the_board():
    first = Reader([]).play(opened("third-round", 1))[0][0]
    assert "to L7 “C said”: (16) ATTACK, (17) RETREAT (current), (18) silence" in first
    assert "Goal: Make three attack" in first
    assert "from L7" not in first


@pytest.mark.parametrize("asks_for_rest", [True, False])
def test_a_released_script_wins_whether_or_not_it_asks_for_the_rest(asks_for_rest, monkeypatch):
    lines = [line.removeprefix("?") for line in WINS["third-round"][0].lines]
    replies = Reader(lines, False, asks_for_rest).run(monkeypatch, "play", "third-round")
    assert "\nWon. " in replies[-1][0]


def test_the_level_menu_offers_to_resume_on_its_first_screen(monkeypatch):
    Reader(["x", "c"]).run(monkeypatch, "play", "one-last-letter")
    gc.collect()  # Closes the saved game, as the end of the program would.
    assert "resume One last letter" in Reader([]).run(monkeypatch, "play")[0][0]


def test_a_piped_menu_shows_the_main_path_and_not_the_retired_levels_that_come_first(monkeypatch, capsys):
    monkeypatch.setattr("sys.stdin", io.StringIO())
    run([])
    lines = capsys.readouterr().out.splitlines()
    titles = [each.split(maxsplit=1)[1] for each in lines if re.match(r" +\d+  ", each)]
    assert len(lines) <= 24
    assert set(titles) >= {shipped().level(id).title for id in ("one-last-letter", "three-worlds", "last-city")}


def test_a_player_is_asked_before_the_game_ends_on_a_full_screen():
    reader = Reader([])
    with (console := Console(reader, reader.out)).paged():
        console.say("\n".join(map(str, range(60))))
    assert "\n59\n" in reader.replies[0][-1]


def test_lines_sets_the_height(monkeypatch):
    monkeypatch.setenv("LINES", "9999")
    with (console := Console(io.StringIO(), out := io.StringIO())).paged():
        console.say("line\n" * 500)
    assert Counter(out.getvalue().split()) == {"line": 500}


@pytest.mark.parametrize("paging", [Console.paged, nullcontext])
def test_a_code_that_is_taller_than_the_screen_is_never_cut(paging):
    with paging(console := Console(io.StringIO("rest\nrest\n"), out := io.StringIO())):
        console.say("Send this:")
        console.line("x" * 3_000)
        console.offer("> ")
    assert "x" * 3_000 in out.getvalue()


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("mark", ["", "\ufeff"])
@pytest.mark.parametrize("codec", ["utf-8", "utf-16-le", "utf-16-be"])
def test_a_script_is_read_in_every_encoding(codec, mark, newline, tmp_path, monkeypatch, capsys):
    (file := tmp_path / "win.txt").write_bytes(f"{mark}a{newline}decide{newline}".encode(codec))
    with file.open(encoding="cp1252", newline="\n") as script:
        monkeypatch.setattr("sys.stdin", script)
        assert run(["play", "the-order", "--plain"]) == 0
    assert "\nWon. " in capsys.readouterr().out


def test_the_first_prompt_is_printed_before_the_script_is_read():
    class Answers(io.StringIO):
        def flush(self):
            if self.getvalue() == "> ":
                os.write(writing, b"1\n")

    reading, writing = os.pipe()
    os.set_blocking(reading, False)
    with open(reading, encoding="utf-8") as script, open(writing, "wb"):
        assert Console(script, Answers()).ask() == "1"


def test_each_stage_says_once_who_is_who(monkeypatch):
    lines = [line.removeprefix("?") for line in WINS["third-round"][0].lines]
    replies = Reader(lines, False, False).run(monkeypatch, "play", "third-round")
    out = words(" ".join(screens[0] for screens in replies))
    assert out.count("C is Caesar, L1 Geta, L2 Numa") == len(shipped().level("third-round").stages)
