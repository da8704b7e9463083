"""The war room by keyboard: choosing, setting up, playing, leaving and resuming a protocol."""

from pathlib import Path
from random import Random

import pytest

from engine.protocols import PROTOCOLS
from levels.format.load import load
from levels.stage.snapshot import PropertyStatus
from levels.war_room import Setting, example
from tests.soak import soak_except
from tests.tui.app.screens.player import PlayScreen, player
from tests.tui.app.screens.war_room.war_room_helpers import sandbox, to_the_desk
from tui.app.screens.dialogs import Menu
from tui.app.screens.war_room.screen import WarRoomScreen, Write
from tui.app.screens.war_room.situations import SituationsScreen
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.lines import plain
from tui.view.results.pages import Typesetter

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("no_campaign")]


@pytest.mark.soak
@pytest.mark.parametrize("protocol", soak_except(PROTOCOLS, "oral-messages", "paxos"))
async def test_every_protocol_is_playable_by_keyboard_for_ten_moves(tmp_path: Path, protocol: str) -> None:
    drawn = Random(protocol)
    async with player(tmp_path) as somebody:
        found = example(protocol)
        assert found is not None
        somebody.app.show_war_room(found.setting)
        await somebody.press("p")
        session = sandbox(somebody)
        moves = 0
        for _ in range(60):
            if moves >= 10:
                break
            before = len(session.steps), session.step.position.node.number
            if session.status == "over":
                await somebody.press("u" if session.refusal("undo") is None else "R")
            else:
                await somebody.press(
                    drawn.choice(["enter", "enter", "space", "down enter", "space enter", "u", "U"])
                )
            if isinstance(somebody.screen, Menu):
                await somebody.press("down enter")
            assert isinstance(somebody.screen, PlayScreen)
            moves += (len(session.steps), session.step.position.node.number) != before
        assert moves >= 10
        assert somebody.screen.board.panels


@pytest.mark.soak
async def test_values_can_be_cycled_or_typed_and_are_validated_like_simulate(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "oral-messages")
        await somebody.press("tab")
        assert screen.desk.here.name == "generals"
        await somebody.press("right right left")
        assert screen.desk.values["generals"] == 9
        await somebody.press("enter")
        assert isinstance(somebody.screen, Write)
        await somebody.press("backspace*3 99 enter")
        assert screen.desk.here.error == "“generals” must be at most 30 here, not 99"
        assert somebody.sentence == screen.desk.here.error
        await somebody.press("p")
        assert somebody.screen is screen
        assert "must be at most 30" in somebody.sentence
        await somebody.press("enter backspace*3 7 enter")
        assert screen.desk.here.error == ""
        await somebody.press("enter escape")
        assert screen.desk.values["generals"] == 7


@pytest.mark.soak
async def test_protocol_descriptions_are_shown_in_full_on_a_small_terminal(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, next(iter(PROTOCOLS)))
        for protocol in PROTOCOLS.values():
            header = somebody.shown().partition("Protocols")[0]
            assert protocol.sentence in " ".join(header.split())
            await somebody.press("down")


@pytest.mark.soak
async def test_role_can_be_reassigned_and_the_setup_is_remembered(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "oral-messages")
        await somebody.press("tab")
        while screen.desk.here.name != "L1, a traitor":
            await somebody.press("down")
        await somebody.press("right")
        assert screen.desk.here.part is not None
        assert screen.desk.here.part.who == "loyal"
        await somebody.press("p")
        assert sandbox(somebody).setting.mine == ("traitor:0",)
        assert sandbox(somebody).batch
        await somebody.press("r enter")
        await somebody.press("escape")
        again = somebody.screen
        assert isinstance(again, WarRoomScreen)
        assert again.desk.protocol == "oral-messages"
        assert sandbox_plays(again) == {"traitor:0": "you", "traitor:1": "loyal"}


@pytest.mark.soak
async def test_new_traitors_belong_to_the_player_and_can_be_entered_by_name(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "oral-messages")
        await somebody.press("tab")
        while screen.desk.here.name != "traitors":
            await somebody.press("down")
        assert "Names work too." in somebody.sentence
        await somebody.press("enter backspace*6 L3 enter")
        assert screen.desk.values["traitors"] == [3]
        assert sandbox_plays(screen)["traitor:3"] == "you"
        while screen.desk.here.name != "L3, a traitor":
            await somebody.press("down")
        await somebody.press("right")
        while screen.desk.here.name != "traitors":
            await somebody.press("up")
        await somebody.press("enter backspace*6")
        await somebody.press("C,L3,L5 enter")
        await somebody.press("p")
        assert sandbox(somebody).setting.plays == {"traitor:0": "you", "traitor:3": "loyal", "traitor:5": "you"}


def sandbox_plays(screen: WarRoomScreen) -> dict[str, str]:
    return {owner: who for owner, who in screen.desk.setting.plays.items() if owner.startswith("traitor")}


@pytest.mark.soak
async def test_finished_game_reports_which_properties_held(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "lamport-mutex")
        await somebody.press("p g")
        session = sandbox(somebody)
        assert session.status == "over"
        assert isinstance(somebody.screen, PlayScreen)
        assert somebody.is_over
        shown = somebody.shown()
        assert "The run is over" in shown
        assert "mutual-exclusion" in shown
        await somebody.press("enter")
        assert isinstance(somebody.screen, WarRoomScreen)


async def test_scheduler_has_separate_keys_for_delivery_and_timeouts(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "lamport-mutex")
        await somebody.press("p")
        session = sandbox(somebody)
        assert session.run.now.steps == 0
        await somebody.press("o")
        assert session.run.now.steps == 1
        await somebody.press("enter")
        assert session.run.now.steps == 2
        assert [entry.kind for entry in session.run.journal].count("delivered") == 1
        await somebody.press("x")
        assert somebody.sentence.startswith("x does nothing now.")


async def test_setup_works_without_a_player_and_with_the_mouse(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "flooding-messengers")
        await somebody.pilot.click("#form", offset=(6, 1))
        await somebody.settled()
        assert screen.on_form
        assert screen.desk.here.name == "copies"
        await somebody.pilot.click("#names", offset=(6, 0))
        await somebody.settled()
        assert not screen.on_form
        assert screen.desk.protocol == "acknowledgements"


@pytest.mark.soak
async def test_setup_is_saved_as_a_valid_level(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "home") as somebody:
        screen = await to_the_desk(somebody, "flooding-messengers")
        await somebody.press("s")
        await somebody.press("my-flood enter")
        await somebody.settled()
        assert somebody.screen is screen
        assert somebody.sentence.startswith("Saved: strategikon play my-flood.toml")
        level = load("my-flood.toml")
        assert level.stages[0].goal.par == 3
        await somebody.press("s my-flood enter")
        await somebody.settled()
        assert "The file my-flood.toml already exists." in somebody.shown()
        # The window stays open with what was typed.
        await somebody.press("backspace*8 ... enter")
        await somebody.settled()
        assert "A name needs letters or digits" in somebody.shown()
        await somebody.press("escape")
        assert somebody.screen is screen


@pytest.mark.soak
async def test_unfinished_game_resumes_where_it_left_off(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "lamport-mutex")
        assert "unfinished" not in somebody.sentence
        await somebody.press("g")
        assert somebody.sentence == "There is no war room game to resume."
        await somebody.press("p enter enter")
        before = sandbox(somebody)
        assert before.run.now.steps == 2
        await somebody.press("escape")
        assert somebody.sentence == "lamport-mutex is unfinished: g resumes where you left off."
        await somebody.press("down")
        assert "unfinished" not in somebody.sentence
        await somebody.press("g")
        assert isinstance(somebody.screen, PlayScreen)
        assert sandbox(somebody).run.now == before.run.now
        await somebody.press("escape escape")
    async with player(tmp_path) as somebody:
        somebody.app.show_campaign()
        await somebody.press("w")
        assert "unfinished" in somebody.sentence
        await somebody.press("g")
        assert sandbox(somebody).run.now == before.run.now
        await somebody.press("g escape")
        screen = somebody.screen
        assert isinstance(screen, SituationsScreen)
        assert "go-on" in screen.inactive_commands()


@pytest.mark.soak
async def test_unresumable_game_is_not_offered_again(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "ben-or")
        await somebody.press("p enter escape")
        (kept,) = somebody.app.home.transcripts.iterdir()
        kept.write_text(
            kept.read_text(encoding="utf-8").replace('"coin":"parity"', '"coin":"fair"'), encoding="utf-8"
        )
        await somebody.press("g")
        assert isinstance(somebody.screen, WarRoomScreen)
        assert somebody.sentence == "This game's settings were changed after it was saved."
        await somebody.press("g")
        assert somebody.sentence == "There is no war room game to resume."


@pytest.mark.soak
async def test_starting_with_an_invalid_setup_focuses_the_error(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        screen = await to_the_desk(somebody, "oral-messages")
        await somebody.press("tab enter backspace*3 99 enter down*4 tab p")
        assert screen.on_form
        assert screen.desk.here.name == "generals"
        assert somebody.sentence == screen.desk.here.error


@pytest.mark.soak
async def test_property_status_is_shown_above_a_long_list(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "pbft")
        await somebody.press("p enter")
        assert "· agreement  · validity  · answered  · termination" in somebody.shown().splitlines()[0]
        assert somebody.sentence == "R0 may speak. Choose, then press enter."
        await somebody.press("down")
        assert "› view 0: pre-prepare r1 as 1 to R1" in somebody.shown()


def test_long_verdict_wraps_under_the_property_name() -> None:
    promise = PropertyStatus("finality", "", True, "the goods were delivered, 63 blocks are public, 38 are not")
    lines = [plain(line) for line in Typesetter(40, UNICODE).promise(promise)]
    assert lines == ["✓ finality: the goods were delivered, 63", "  blocks are public, 38 are not"]
    assert len(Typesetter(90, ASCII).promise(promise)) == 1


@pytest.mark.soak
async def test_war_room_help_omits_unavailable_commands(tmp_path: Path) -> None:
    async with player(tmp_path, size=(120, 60)) as somebody:
        await to_the_desk(somebody, "oral-messages")
        await somebody.press("p f1")
        shown = somebody.shown()
        assert "Finishes the run" in shown
        assert "Claims that nobody" not in shown
        assert "next hint" not in shown


@pytest.mark.soak
async def test_enter_runs_whichever_event_is_selected(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "heartbeats")
        await somebody.press("p")
        board = somebody.screen
        assert isinstance(board, PlayScreen)
        await somebody.press("down down")
        assert board.footer_keys()[0] == ("enter", "run")
        await somebody.press("enter")
        assert set(board.session.run.now.crashed) == {0}


ARMY = {"protocol": "signed-messages", "generals": 7, "depth": 3, "order": "attack", "traitors": [0, 1, 2]}


@pytest.mark.soak
async def test_two_line_status_never_hides_the_goal(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        somebody.app.show_war_room(Setting(ARMY, {"traitor:0": "you", "traitor:1": "you", "traitor:2": "you"}))
        await somebody.press("p")
        assert "letters" in somebody.sentence
        assert "agreement" in somebody.shown().splitlines()[0]
