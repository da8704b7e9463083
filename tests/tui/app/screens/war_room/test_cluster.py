"""The running cluster, by keyboard, by mouse and in plain mode."""

import pytest

from levels.store.transcript import read_transcript
from levels.war_room import replay_war_room
from levels.war_room.cluster import moment_of
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import player
from tests.tui.app.screens.war_room.cluster_helpers import live
from tui.app.input.key_bindings import KeyBindings
from tui.view.war_room.board import BUTTONS

pytestmark = pytest.mark.slow


async def test_the_minoritys_write_is_overwritten(tmp_path):
    async with player(tmp_path) as you:
        await you.press("w enter")
        await you.watch("S1 leads term 1")
        await you.press("p w")
        await you.watch("leads term 2")
        await you.press("left w")
        await you.watch("timers. S1 still acts as leader, but cannot commit A1")
        assert you.says("cannot commit A1 with 1 of 5 servers")
        await you.press("h")
        await you.watch("S1 overwrites A1")
        await you.press("space")
        shown = you.screen.clock.moment
        assert len({state.log for state in shown.now.states}) == 1
        (saved,) = you.home.progress().unfinished
    assert moment_of(replay_war_room(read_transcript(saved.path)).session.step.position) == shown


async def test_time_can_be_paused_stepped_rewound_and_branched(tmp_path):
    async with live(tmp_path) as you:
        await you.watch("asks for votes")
        clock = you.screen.clock
        await you.press("+")
        assert you.says("running 10 times slower")
        await you.press("space")
        paused = clock.moment
        clock.advance(1)
        await you.press(".")
        assert (clock.running, clock.moment.now.steps > paused.now.steps) == (False, True)
        await you.press("[")
        assert clock.moment == paused
        await you.press("3 k")
        assert you.says("S3 crashed")
        await you.press("t")
        assert (you.sentence, clock.moment.now.crashed) == ("Branch 1 of 2: no pokes.", ())
        await you.press("t k k u")
        assert not clock.moment.now.crashed
        await you.press("R w")
        assert "takes a client request" in you.sentence


@pytest.mark.soak
async def test_the_mouse_pokes_and_drops(tmp_path):
    async with live(tmp_path) as you:
        await you.settled()
        clock, stage = you.screen.clock, you.board.stage
        (spot, *_) = stage._drawing.spots_of((2, 0))
        await you.pilot.click(stage, offset=(spot.x, spot.y))
        await you.click("hand", node=BUTTONS.index("timeout"))
        assert clock.moment.now.states[2].role == "candidate"
        clock.advance(0.1)
        await you.settled()
        serial = next(spot.node for spot in stage._drawing.spots if spot.node)
        await you.click("scene", node=serial)
        await you.click("hand", node=BUTTONS.index("split"))
        assert serial in clock.moment.lost
        assert clock.moment.groups == ((0, 1, 3, 4), (2,))
        await you.click_key("space")
        assert not clock.running


@pytest.mark.soak
async def test_the_clock_waits_for_the_traitor_who_can_also_add_messages(tmp_path):
    async with live(tmp_path, "broadcast-traitor") as you:
        await you.settled()
        clock = you.screen.clock
        assert not clock.passing
        await you.press("right")
        assert you.says("(a lie)")
        await you.press("enter")
        assert {message.payload.order for message in clock.moment.now.wire} == {"attack", "retreat"}
        sent = clock.moment.now.sent
        await you.press("l down enter")
        assert (clock.moment.now.sent, clock.running) == (sent + 1, False)


def test_plain_mode_steps_through_the_same_story(tmp_path):
    lines = (
        "wait 300\nsplit leader\nwrite s1\nwait 1s\nwrite S2\nwait 100\nheal\n\n\n\n\nwait soon\nboard\nquit\n"
    )
    out = " ".join(typed(tmp_path, "raft-cluster", lines=lines).split())
    assert "cannot commit A1 with 1 of 5" in out
    assert "S1 overwrites A1, which nobody has committed" in out
    assert "as in wait 500" in out
    assert out.endswith("Game saved.")


@pytest.mark.soak
async def test_a_planted_bug_is_found_played_and_explained(tmp_path):
    async with live(tmp_path, "paxos-cluster") as you:
        await you.press("b escape b down down down")
        assert you.says("An acceptor accepts a ballot that it has promised to refuse.")
        await you.press("enter")
        await you.watch("Planted bug: accept-below-promise")
        await you.watch("The cause is the bug accept-below-promise")
        assert not you.screen.clock.running


@pytest.mark.soak
def test_plain_mode_finds_a_bug_and_names_each_poke(tmp_path):
    out = " ".join(typed(tmp_path, "raft-cluster", lines="bug\n7\nbug\n1\n" + "\n" * 8 + "quit\n").split())
    assert all(words in out for words in ("the network cuts off only", "crashes and restarts", "times out"))
    assert "both won term 1. The cause is the bug forget-vote" in out.replace("- ", "-")


def test_a_players_own_key_takes_priority_over_a_poke():
    assert [KeyBindings({"undo": "m"}).key(id) for id in ("undo", "drop")] == ["m", "x"]


async def test_enter_goes_on_x_drops_z_holds_and_k_crashes(tmp_path):
    async with live(tmp_path) as you:
        you.screen.clock.pause()
        await you.press("enter")
        wire = you.screen.clock.moment.now.wire
        await you.press(str(wire[0].sender + 1))
        for key, kind in (("x", "drop"), ("z", "hold"), ("m", "drop"), ("k", "crash")):
            await you.press(key)
            assert you.screen.clock.moment.last_poke.poke.kind == kind
