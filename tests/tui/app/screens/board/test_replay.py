"""Replaying games: your own from the campaign, and a student's from their submission."""

import io
from pathlib import Path

import pytest

from levels.certification.reference_play import follow
from levels.course.archive import archive_of
from levels.format import campaign
from levels.format.load import load
from levels.game.opening import open_session
from levels.store.home import Home
from tests.tui.app.screens.player import SMALL, CampaignScreen, Player, PlayScreen, player
from tui.app.modes.replay import ReplayApp
from tui.app.screens.board import replay
from tui.app.screens.board.replay import ReplayScreen
from tui.cli.commands.new_level import write_template
from tui.cli.commands.replay import game_loaders
from tui.cli.entry import run

LETTERS = "cxucc"
"""Letter 2 is taken first, and let through then."""


def files(folder: Path) -> dict[str, bytes]:
    return {str(file): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.soak
async def test_a_lost_game_is_replayed_from_the_campaign(tmp_path: Path) -> None:
    async with player(tmp_path) as city:
        assert "r" not in city.footer
        await city.press("r")
        assert city.sentence == "You have not played this level."
        await city.play("one-last-letter")
        await city.press("x enter")
        await city.onwards()
        await city.press("escape")
        assert "r" not in city.footer
        await city.press("r")
        # That play is still open, and the oracle would help to win it.
        assert city.sentence == "You have not finished an attempt at this level yet."
        await city.press("enter enter escape")
        assert isinstance(city.screen, CampaignScreen)
        assert "replay" not in city.screen.inactive_commands()

        before = files(tmp_path)
        await city.press("r")
        assert isinstance(city.screen, ReplayScreen)
        assert city.sentence == "Step 1 of 5: the beginning."
        await city.press("] enter")
        assert (city.session.stage, city.session.run.picks) == (1, ())
        await city.press("[")
        assert (city.session.stage, city.session.run.picks) == (0, (1,))
        await city.press("l")
        assert (city.session.stage, city.session.run.picks) == (1, (0,))
        assert city.sentence == "Enter shows the losing move."
        await city.press("enter enter")
        assert city.sentence == "This is the end of the replay."
        await city.press("v")
        assert city.sentence == "Win this level to see the oracle's comments."
        # Keys of a play do nothing to it.
        await city.press("x c a R i h d escape")
        assert city.session.run.picks == (0, 0)
        await city.press("escape")
        assert isinstance(city.screen, CampaignScreen)
        assert city.screen._level().id == "one-last-letter"
        assert files(tmp_path) == before


@pytest.mark.soak
async def test_a_won_game_has_the_oracles_comments_and_autoplay(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replay, "AUTOPLAY_SECONDS", 3600.0)
    # Only a wide screen has room for the list of moves beside the bands.
    async with player(tmp_path, (120, 36), start="the-last-word") as city:
        await city.press("x enter")
        await city.onwards()
        await city.press("down x enter")
        await city.onwards()
        await city.press("down*2 x down x enter escape")
        assert city.home.progress().won("the-last-word")
        await city.press("r")
        screen = city.screen
        assert isinstance(screen, ReplayScreen)
        assert "It would win with letter 1: capture." in city.shown()
        assert "Press space" not in city.shown()
        assert "needs 1 capture" in city.shown()
        assert city.session.oracle == ("winnable, 1 more capture",)
        await city.press("v")
        assert "capture." not in city.shown()
        await city.press("v")
        assert city.footer["p"] == "autoplay"
        await city.press("p")
        assert city.session.run.picks == (1,)
        assert city.footer["p"] == "stop"
        screen.tick()
        await city.heard()
        assert (city.session.stage, city.session.run.picks) == (1, ())
        await city.press("p")
        assert city.sentence == "Paused."
        await city.press("p")
        while city.session.refusal("redo") is None:
            screen.tick()
            await city.heard()
        await city.settled()
        assert "p" not in city.footer
        assert screen._autoplay is None
        assert city.session.stage == 2
        assert "Won, with 3 stars." in city.sentence
        await city.press("l")
        assert city.sentence == "The oracle found no losing move."


async def test_lecturer_steps_through_a_submission(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write_template("mine", out=io.StringIO(), err=io.StringIO())
    text = Path("mine.toml").read_text(encoding="utf-8")
    pack = 'format = 1\nid = "week-1"\ntitle = "Week 1"\n'
    Path("week.pack").write_bytes(archive_of({"pack.toml": pack, "mine.toml": text}))
    ada = Home(tmp_path / "ada")
    for level in (load("mine.toml"), campaign.shipped().level("the-order")):
        follow(open_session(level, home=ada, student="ada"))
    both = b"".join(file.read_bytes() for file in sorted(ada.transcripts.iterdir(), reverse=True))
    Path("hand-in.jsonl").write_bytes(both)

    err = io.StringIO()
    plays = game_loaders(["hand-in.jsonl"], levels=["week.pack"], err=err)
    assert (len(plays), err.getvalue()) == (2, "")
    app = ReplayApp(plays, home=Home(tmp_path / "lecturer"), pack=campaign.shipped())
    app.animation_level = "none"
    async with app.run_test(size=SMALL) as pilot:
        lecturer = Player(app, pilot)
        await lecturer.settled()
        assert isinstance(lecturer.screen, ReplayScreen)
        first = lecturer.session.level.id
        while lecturer.session.refusal("redo") is None:
            await lecturer.press("enter")
        assert lecturer.footer["enter"] == "next game"
        await lecturer.press("enter")
        assert {first, lecturer.session.level.id} == {"mine", "the-order"}
        await lecturer.press("[")
        assert lecturer.session.level.id == first
        await lecturer.press("escape")
    assert app.return_code == 0
    assert not (tmp_path / "lecturer").exists()


async def test_replay_keys_explain_themselves_during_a_game(tmp_path: Path) -> None:
    async with player(tmp_path, start="one-last-letter") as city:
        for key in "lp":
            await city.press(key)
            assert city.sentence == f"{key} only works in a replay."
        assert isinstance(city.screen, PlayScreen)


def test_watch_errors_are_reported_on_the_command_line(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    err = io.StringIO()
    (tmp_path / "empty.jsonl").write_text("no play\n", encoding="utf-8")
    assert game_loaders([str(tmp_path / "empty.jsonl"), "nowhere.jsonl"], err=err) == []
    assert len(err.getvalue().splitlines()) == 2
    assert run(["replay", "nowhere.jsonl", "--watch"]) == 2
    assert "--watch needs a terminal in full-screen mode" in capsys.readouterr().err
