"""Saving standing orders as a file, and running them in the live cluster."""

from io import StringIO
from pathlib import Path

import pytest

from levels.cards.edits import edit_towards
from levels.cards.task import RUN
from tests.levels.game.short_orders_helpers import make
from tests.tui.app.screens.cards.standing_orders_helpers import text
from tests.tui.app.screens.player import PlayScreen, player
from tests.tui.app.screens.reference_keys import win_stage
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("shared_answers")


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "plain"))


@pytest.mark.soak
async def test_winning_orders_are_saved_and_hold_as_a_file(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        await you.press("c e")
        assert "paymaster-night-1.txt --watch" in text(you)
        await you.press("enter")
        await win_stage(you)
        await you.press("e")
        assert "paymaster-night-1-2.txt --watch" in text(you)
    assert [run(["challenge", "paymaster", f"paymaster-night-1{copy}.txt"]) for copy in ("", "-2")] == [1, 0]


@pytest.mark.soak
async def test_a_folder_that_cannot_be_written_is_reported(tmp_path, monkeypatch):
    def refuse(*_):
        raise PermissionError(13, "Permission denied")

    async with player(tmp_path) as you:
        await you.play("paymaster")
        with monkeypatch.context() as patched:
            patched.setattr("levels.cards.text.writing.Path.open", refuse)
            await you.press("e")
        assert "Not saved" in text(you)
        assert "cannot be written" in text(you)


@pytest.mark.soak
async def test_one_key_runs_the_orders_live_and_escape_returns_to_them(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        before = you.session.step
        await you.press("g")
        assert "Your orders for" in text(you)
        assert "find a bug" not in text(you)
        await you.press("i")
        assert you.says("Inspect: Anna")
        assert you.says("doubtful nothing")
        await you.press("escape m")
        assert "“PAY 1” from Anna to Clerk is dropped" in text(you)
        await you.press(".")
        assert "Anna waits for ever to cross off rider 1." in text(you)
        await you.press("escape")
        assert "─ Orders ─" in text(you)
        assert you.session.step is before


async def replay_the_attack(you):
    board = next(each for each in you.app.screen_stack if isinstance(each, PlayScreen))
    board.animator.manual = True
    await you.press("b")
    assert (you.screen, board.animator.running) == (board, True)
    board.animator.manual = False
    await you.press("escape")


@pytest.mark.soak
async def test_the_cluster_tells_of_a_known_attack_and_one_key_replays_it(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        await you.press("g i")
        assert you.says("nothing broken yet")
        assert not you.says("asleep")
        await you.press("escape escape enter enter")
        before = you.session.step
        await you.press("g")
        assert you.says("These very orders have already been broken")
        assert you.says("known to fail")
        assert you.footer["b"] == "replay the attack"
        await replay_the_attack(you)
        assert you.session.step is before
        await you.press("enter x g")
        assert you.says("nothing broken yet")
        await you.press("escape u g")
        assert you.says("known to fail")


@pytest.mark.soak
async def test_an_attack_that_has_won_a_night_is_known(tmp_path):
    async with player(tmp_path, start="chain-of-seals") as you:
        you.skip_stage()
        await win_stage(you)
        await you.press("g")
        assert you.says("known to fail")
        await replay_the_attack(you)


@pytest.mark.soak
async def test_an_attack_is_known_after_other_orders_have_run(tmp_path):
    async with player(tmp_path) as you:
        await you.play("paymaster")
        orders = you.session.run.now.orders
        await you.press("enter enter")
        make(you.session, next(each for each in you.session.batch[0].labels if each.startswith("add")))
        make(you.session, RUN)
        make(
            you.session, edit_towards(you.session.playing.model.night, you.session.run.now.orders, orders).label
        )
        you.screen.redraw()
        await you.press("g b")
        assert you.session.run.now.trace.world.handlers == orders
        assert you.session.run.now.news == "refuted"


@pytest.mark.usefixtures("retired_levels_start")
def test_plain_mode_prints_a_known_attack(monkeypatch, capsys):
    monkeypatch.setattr("sys.stdin", StringIO("run\nlive\nbug\nwait 1s\nquit\nquit\n"))
    run(["play", "paymaster", "--plain"])
    live = " ".join(capsys.readouterr().out.split()).partition("have already been broken")[2]
    assert live.index("Sent: PAY") < live.index("but another has broken these orders.")


@pytest.mark.usefixtures("retired_levels_start")
def test_plain_mode_saves_and_runs_live(monkeypatch, capsys):
    monkeypatch.setattr("sys.stdin", StringIO("save\nlive\nwait 1s\nbug\nquit\ncode\nquit\n"))
    run(["play", "paymaster", "--plain"])
    out = " ".join(capsys.readouterr().out.split())
    assert "strategikon challenge paymaster paymaster-night-1.txt" in out
    assert (
        out.index("This one run has met every goal.")
        < out.index("Back to your orders.")
        < out.index("client, on start()")
    )
    assert "send(Clerk, PAY, number=current)" in Path("paymaster-night-1.txt").read_text("utf-8")
