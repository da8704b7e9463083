"""The way into the war room: the list of situations, and the clock and mistakes in the form."""

import io
from dataclasses import replace
from pathlib import Path

import pytest

from engine.protocols import PROTOCOLS
from levels.format.campaign import shipped
from levels.format.load import load
from levels.game import opening
from levels.game.move_rules import Refused
from levels.store.home import Home
from levels.war_room import Setting, ready_made
from tests.soak import soak_except
from tests.tui.app.screens.player import CampaignScreen, player
from tests.tui.app.screens.war_room.war_room_helpers import sandbox
from tui.app.screens.war_room.form import FormState
from tui.app.screens.war_room.screen import WarRoomScreen
from tui.app.screens.war_room.situations import SituationsScreen
from tui.cli.common import CommandError
from tui.cli.launch import open_game
from tui.plain import Ended, PlainGame
from tui.plain.campaign import campaign

RAFT = ready_made.situation("raft-cluster").setting


async def test_two_keys_start_five_raft_servers_and_escape_leads_back(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        assert not somebody.says("war room")
        await somebody.press("w enter")
        assert sandbox(somebody).setting == RAFT
        await somebody.press("escape")
        assert isinstance(somebody.screen, SituationsScreen)
        await somebody.press("escape")
        assert isinstance(somebody.screen, CampaignScreen)


@pytest.mark.soak
async def test_the_mouse_opens_every_entry_and_a_game_returns_to_it(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await somebody.press("w end")
        for id in (*ready_made.IDS, "own"):
            for _ in range(2):
                assert isinstance(somebody.screen, SituationsScreen)
                await somebody.pilot.click(f"#{id}")
                await somebody.settled()
            if id != "own":
                assert sandbox(somebody).setting == ready_made.situation(id).setting
                await somebody.press("escape")
                assert somebody.screen.selected == id
        await somebody.press("p escape")
        assert isinstance(somebody.screen, WarRoomScreen)
        await somebody.press("escape")
        assert isinstance(somebody.screen, SituationsScreen)


@pytest.mark.soak
async def test_a_situation_from_the_command_line_is_left_for_the_list_and_resumed(tmp_path: Path) -> None:
    async with player(tmp_path, setting=ready_made.situation("two-generals").setting) as somebody:
        await somebody.press("enter")
        before = sandbox(somebody).run.now
        await somebody.press("escape")
        assert somebody.screen.selected == "two-generals"
        assert somebody.sentence.startswith("Capture the two generals' messengers is unfinished: g resumes")
        await somebody.press("g")
        assert sandbox(somebody).run.now == before


@pytest.mark.parametrize("typo", ["raft-clustr", "raft"])
def test_a_typo_suggests_a_situation(typo: str) -> None:
    with pytest.raises(CommandError, match="did you mean “raft-cluster”"):
        open_game(typo)


def test_plain_mode_reaches_the_situations(tmp_path: Path) -> None:
    out, home = io.StringIO(), Home(tmp_path)
    game = PlainGame(
        io.StringIO(f"w\n{ready_made.IDS.index('two-generals') + 1}\nq\n"), out, Refused, home=home
    )
    with pytest.raises(Ended):
        campaign(game, opening, home, shipped(), "")
    listed, _, played = out.getvalue().partition("back\n")
    assert "1  Five Raft servers." in listed
    assert "Belisarius" in played


@pytest.mark.parametrize("protocol", soak_except(PROTOCOLS, "raft", "flood-set"))
def test_the_clock_is_on_wherever_it_works(protocol: str) -> None:
    desk = FormState.of(protocol)
    setting = desk.form.setting
    works = not replace(setting, clock={}).faults
    assert (setting.clock is not None) == works == (desk.here.kind == "clock")
    labels = [line.label for line in desk.with_clock(False).lines if line.field and not line.field.network]
    assert len(set(labels)) == len(labels)


def test_the_clock_hides_what_it_ignores_and_keeps_its_table() -> None:
    table = {"latency": [5, 9], "script": [{"at": 900, "do": "crash S1"}]}
    timed = FormState.of_setting(replace(RAFT, clock=table))
    stepped = timed.cycled(1)
    hidden = {line.name for line in stepped.lines} - {line.name for line in timed.lines}
    assert hidden >= {"the scheduler", "the network", "terms", "heartbeats", "crashes", "restarts", "captures"}
    assert (stepped.form.setting.clock, stepped.form.setting.mine) == (None, ("scheduler",))
    again = stepped.moved(1).cycled(-1).moved(-1).cycled(1).form.setting
    assert (again.clock, again.scenario["servers"]) == (table, 4)


def test_an_unknown_name_becomes_valid_when_the_cluster_grows() -> None:
    desk = FormState.of("raft")
    field = {each.name: each for each in desk.form.fields}
    desk = desk.with_text(field["edges"], "S1-S5")
    assert desk.form.setting is None
    assert desk.with_text(field["servers"], "5").form.setting.scenario["network"] == {"edges": [[0, 4]]}


def test_too_many_processes_for_the_clock_play_without_it() -> None:
    desk = FormState.of_setting(Setting({"protocol": "ben-or", "generals": 11, "order": "attack"}, clock={}))
    assert (desk.here.value, desk.form.setting.clock) == ("no", None)
    assert desk.here.note == "A cluster with a clock has at most 10 processes, not 11."


@pytest.mark.soak
async def test_a_mistake_keeps_the_form_and_can_be_corrected(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        somebody.app.show_war_room(RAFT)
        await somebody.press("end up enter S1-S9 enter p")
        assert somebody.sentence.startswith("There is no process “S9”: use S1 to S5")
        assert somebody.says("WHO PLAYS WHAT")
        assert somebody.says("Links S1-S9")
        await somebody.press("enter end backspace 2 enter p")
        assert sandbox(somebody).setting.scenario["network"] == {"edges": [[0, 1]]}
        await somebody.press("escape")
        assert somebody.says("Links S1-S2")
        assert somebody.screen.desk.timed


@pytest.mark.soak
async def test_save_as_level_ignores_the_clock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "home") as somebody:
        somebody.app.show_screen(WarRoomScreen(desk=FormState.of("lock-service")))
        await somebody.press("s my-lock enter")
        assert somebody.sentence.startswith("Saved:")
        assert somebody.screen.desk.timed
    assert load("my-lock.toml").id == "my-lock"
