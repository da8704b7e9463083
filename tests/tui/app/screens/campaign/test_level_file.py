"""A level file can be played, left, resumed and submitted like a campaign level."""

import gc
import io
import json
from pathlib import Path

import pytest

from levels.course.homework import open_homework, select_homework
from levels.store.home import Home
from levels.store.transcript import read_transcripts
from tests.levels.stages import win
from tests.tui.app.screens.player import CampaignScreen, PlayScreen, player
from tui.cli.commands.new_level import write_template
from tui.cli.entry import run


@pytest.fixture
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A home, and a folder with the level mine.toml to stand in."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    write_template("mine", out=io.StringIO(), err=io.StringIO())
    return tmp_path / "home"


@pytest.mark.soak
async def test_game_resumes_where_it_left_off(home: Path) -> None:
    mine = open_homework("mine.toml")
    async with player(home, pack=mine, level=mine.levels[0]) as author:
        # Nothing is unfinished, so it begins at once.
        assert isinstance(author.screen, PlayScreen)
        await author.press("down r")
        drafts = author.session.drafts
        assert drafts
    async with player(home, pack=mine, level=mine.levels[0]) as author:
        # A game that has barely begun is resumed at once.
        assert isinstance(author.screen, PlayScreen)
        assert author.session.drafts == drafts
        await author.press("a r")
    async with player(home, pack=mine, level=mine.levels[0]) as author:
        assert isinstance(author.screen, CampaignScreen)
        assert "mine.toml" in author.shown()
        await author.press("enter")
        assert isinstance(author.screen, PlayScreen)
        assert author.session.drafts == drafts
    async with player(home) as campaign:
        # The campaign knows nothing of it.
        await campaign.press("g")
        assert campaign.sentence == "There is no game to resume."


async def test_a_win_does_not_speak_of_every_level(home: Path) -> None:
    mine = open_homework("mine.toml")
    async with player(home, pack=mine, level=mine.levels[0]) as author:
        win(author.session)
        author.screen.redraw()
        await author.settled()
        assert author.stars
        assert not author.says("every level")


def test_plain_mode_and_export(home: Path, monkeypatch: pytest.MonkeyPatch, capsys) -> None:
    assert run(["whoami", "ada"]) == 0
    for typed, said in (("2\n", "Mine\n"), ("1\n", "You left Mine after 1 move.")):
        monkeypatch.setattr("sys.stdin", io.StringIO(typed))
        assert run(["play", "mine.toml", "--plain"]) == 0
        assert said in capsys.readouterr().out
        # The process goes on, but its game does not: the play must be let go.
        gc.collect()
    assert run(["export"]) == 0
    assert "mine-ada.jsonl: 1 attempt at " in capsys.readouterr().out
    assert run(["export", "--json"]) == 0
    assert json.loads(capsys.readouterr().out) == {
        "file": "mine-ada.jsonl", "level": "mine", "student": "ada", "begun": True, "won": False, "stars": 0,
    }  # fmt: skip
    assert run(["replay", "mine-ada.jsonl", "--levels", "."]) == 0
    assert run(["export", "mine.toml", "last-word", "-o", "both.jsonl"]) == 1
    assert capsys.readouterr().err == "not won yet by ada: mine.toml, last-word\n"
    assert run(["export", "mine.toml", "--student", "emil"]) == 1
    assert "has not been played yet by emil: strategikon play mine.toml" in capsys.readouterr().err
    text = Path("mine.toml").read_text(encoding="utf-8")
    Path("mine.toml").write_text(text.replace("depth = 1", "depth = 2"), encoding="utf-8")
    assert run(["export"]) == 1
    assert "“Mine” has changed since it was played by ada: strategikon play " in capsys.readouterr().err


def test_level_with_a_shipped_id_has_separate_progress(home: Path) -> None:
    text = Path("mine.toml").read_text(encoding="utf-8").replace('id = "mine"', 'id = "last-word"')
    Path("mine.toml").write_text(text, encoding="utf-8")
    mine, here = open_homework("mine.toml"), Home(home)
    select_homework(here, mine)
    from levels.certification.reference_play import follow
    from levels.game.opening import open_session

    follow(open_session(mine.levels[0], home=here))
    assert here.progress().won("last-word")
    assert not Home(home).progress().won("last-word")


def test_anonymous_games_are_exported_with_the_student_id(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", io.StringIO("2\n"))
    assert run(["play", "mine.toml", "--plain"]) == 0
    assert run(["whoami", "ada"]) == 0
    assert run(["export", "-o", "hand-in.jsonl"]) == 0
    (stored,) = read_transcripts(next((home / "transcripts").iterdir()))
    (play,) = read_transcripts("hand-in.jsonl")
    assert (stored.header.student, play.header.student) == ("", "ada")
    assert (play.header.play, play.moves, play.times) == (stored.header.play, stored.moves, stored.times)
