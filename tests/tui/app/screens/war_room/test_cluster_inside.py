"""What a running cluster shows of its insides: fields, writes, a traitor's messages, exports and large type."""

from dataclasses import dataclass, replace
from typing import NamedTuple

import pytest

from levels.game import moves
from levels.game.move_rules import Refused
from levels.store.transcript import read_transcript
from levels.war_room import Sandbox, cluster, example, replay_war_room
from levels.war_room.cluster import is_waiting, moment_of
from levels.war_room.ready_made import situation
from tests.levels.war_room.cluster_helpers import now, wait
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import Player, player
from tests.tui.app.screens.war_room.cluster_helpers import live
from tests.tui.app.screens.war_room.cluster_story_helpers import after
from tests.tui.web.buttons_helpers import enabled
from tui.capture.screenshots import split_brain
from tui.cli import launch
from tui.cli.commands.replay import moments
from tui.cli.common import CommandError
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Line, plain
from tui.view.game_board import board_of
from tui.view.war_room import panels
from tui.view.war_room.details import MAX_ITEMS, details_of, field_text, fields_of


def inspected(session, subject):
    panel = panels.inspector(details_of(session.model, now(session)), subject)
    return dict(row.cells for row in panel.body.rows)


def page(session, id):
    return next(panel.body for panel in board_of(session).panels if panel.id == id)


def answers(home, *lines, id="raft-cluster"):
    """What plain mode prints before the first line, and after each one."""
    out = typed(home, id, lines="\n".join((*lines, "quit\n")))
    return [" ".join(each.split()) for each in out.split("\n>")]


def drawn(session, width, height, **changes):
    scene = board_of(session).scene
    scene = replace(scene.exhibit, picture=replace(scene.exhibit.picture, **changes))
    return [plain(line).rstrip() for line in scene.draw(RenderContext(width, height)).lines]


def test_the_fields_of_any_record_are_read():
    class Pair(NamedTuple):
        order: str
        is_signed: bool

    @dataclass(frozen=True)
    class State:
        last_seen: int | None
        round: int
        pairs: frozenset[Pair]

    state = State(None, 0, frozenset({Pair("retreat", False), Pair("attack", True)}))
    assert {name: field_text(value) for name, value in fields_of(state).items()} == {
        "last seen": "none",
        "round": "0",
        "pairs": "(order ATTACK, is signed yes), (order RETREAT, is signed no)",
    }
    assert fields_of("ping") == {"value": "ping"}
    assert field_text(tuple(range(MAX_ITEMS + 3))).startswith("… 3 more, 3, 4")


@pytest.mark.parametrize("protocol", ["paxos", "pbft", "reliable-broadcast", "ben-or", "lamport-mutex"])
def test_every_field_of_every_process_and_message_is_listed(protocol):
    session = Sandbox(replace(example(protocol).setting, clock={}))
    if session.batch:
        session.play(moves.BeHonest())
    seen = 0
    for _ in range(10):
        moment = now(session)
        for subject, value in (*enumerate(moment.now.states), *((m, m.payload) for m in moment.now.wire)):
            assert fields_of(value).keys() <= inspected(session, subject).keys()
        seen += len(moment.now.wire)
        wait(session, 20)
    assert seen


def test_a_leader_shows_its_log_and_what_it_knows_of_each_follower():
    session = after("raft-cluster", 500, "write S1", 100, "crash S4", "write S1")
    append = next(m for m in now(session).now.wire if getattr(m.payload, "entries", ()))
    fields = inspected(session, append)
    assert (fields["prev index"], fields["prev term"], fields["leader commit"]) == ("1", "1", "1")
    assert (fields["index 2"], "index 1" in fields) == ("term 1, command A1.2", False)
    wait(session, 100)
    fields = inspected(session, 0)
    assert (fields["next index"], fields["match index"]) == ("S2=3, S3=3, S4=2, S5=3", "S2=2, S3=2, S4=1, S5=2")
    assert (fields["voted for"], fields["index 1"]) == ("S1", "term 1, command A1")


def test_processes_and_votes_are_named_in_paxos_and_pbft():
    paxos = after("paxos-cluster", 2_000)
    acceptors = {paxos.model.name(p) for p in now(paxos).now.states[0].votes}
    assert set(inspected(paxos, 0)["votes"].split(", ")) == acceptors
    pbft = Sandbox(situation("pbft-traitor").setting)
    pbft.play(moves.BeHonest())
    wait(pbft, 200)
    assert inspected(pbft, 1)["proposed"] == "r1 as 1 in view 0, r2 as 2 in view 0"
    assert inspected(pbft, 1)["commits"].startswith("R0: r1 as 1 in view 0, R1: r1 as 1 in view 0")


def test_a_long_log_shows_its_end_with_the_right_indices():
    fields = inspected(after("raft-cluster", 500, *["write S1"] * (MAX_ITEMS + 2)), 0)
    assert (fields["log"], "index 2" in fields) == (f"length {MAX_ITEMS + 2}", False)
    assert fields["index 3"] == "term 1, command A1.3"


@pytest.mark.soak
async def test_the_inspector_follows_keys_and_clicks_and_holds_a_message_still(tmp_path):
    async with live(tmp_path) as you:
        await you.watch("S1 leads")
        await you.press("w i")
        assert you.says("Inspect: S1")
        assert you.says("index 1 term 1, command A1")
        await you.press("right")
        assert you.says("Inspect: S2")
        clock, stage = you.screen.clock, you.board.stage
        (spot, *_) = stage._drawing.spots_of((2, 0))
        await you.pilot.click(stage, offset=(spot.x, spot.y))
        await you.settled()
        assert you.says("Inspect: S3")
        await you.open("messages")
        await you.press("down i")
        serial = clock.moment.now.wire[1].serial
        assert (you.says(f"Inspect: message {serial}"), clock.running) == (True, False)
        await you.press("m")
        assert (clock.moment.lost, you.says("arrives never")) == ({serial}, True)


def test_plain_mode_shows_logs_writes_partitions_and_fields(tmp_path):
    said = answers(
        tmp_path, "timeout S1", "wait 200", "write S1", "wait 200", "split S5", "write S1", "board",
        "inspect leader", "inspect S9", "inspect",
    )  # fmt: skip
    assert "S2, follower, term 1: A1 " in said[4]
    assert "Client: A1 confirmed" in said[4]
    assert "S2," not in said[6]
    for words in (
        "S1 S2 S3 S4 | S5",
        "S1, leader, term 1: A1 (A1.2)",
        "A1.2 waiting",
        "after index 1 of term 1",
    ):
        assert words in said[7]
    assert "match index S2=1, S3=1, S4=1, S5=1" in said[8]
    assert all("Name a process (S1, S2, S3, S4, S5)" in each for each in said[9:11])


def test_the_reply_to_a_heartbeat_claims_no_entry():
    session = after("raft-cluster", "timeout S1", 75)
    assert "accepted, term 1, matches to index 0" in [row.cells[2] for row in page(session, "messages").rows]


@pytest.mark.parametrize("time", [5, 30, 55, 75])
def test_each_message_of_raft_takes_one_line_of_its_panel(time):
    body = page(after("raft-cluster", "split S5", "timeout S1", time), "messages")
    assert len(body.draw(RenderContext(36, 13)).lines) == len(body.rows) > 0


def test_the_client_is_below_the_picture_and_in_outcome():
    session = after("raft-cluster", 500, "split S1", "write S1", 1_000, "write S2", 200, "write S2")
    lost, confirmed, waiting = (each.name for each in details_of(session.model, now(session)).writes())
    writes = [f"{lost} lost", f"{confirmed} confirmed", f"{waiting} waiting"]
    assert drawn(session, 80, 18)[-1] == f" Client:  {'   '.join(writes)}"
    assert drawn(session, 30, 18)[-1] == f" Client:… {writes[-1]}"
    assert page(session, "outcome").text()[:3] == [f"Client: {each}" for each in writes]


def test_the_table_says_who_was_told_what():
    session = Sandbox(situation("broadcast-traitor").setting)
    (lie,) = (each.label for each in session.batch[0].options if "retreat" in each.label.lower())
    session.play(moves.Draft(0, lie))
    session.play(moves.Dispatch())
    first, second, *_ = page(session, "told").rows
    assert (first.cells[1], first.lie, "RETREAT" in first.cells[0]) == ("L1", True, True)
    assert (second.cells[1], second.lie, "ATTACK" in second.cells[0]) == ("L2 L3", False, True)
    session.play(moves.BeHonest())
    assert page(session, "told").above == (Line("Your later messages are honest.", "muted"),)


@pytest.mark.parametrize("id", ["pbft-traitor", "broadcast-traitor"])
def test_being_honest_is_the_same_as_sending_every_message_unchanged(id):
    by_hand, at_once = Sandbox(situation(id).setting), Sandbox(situation(id).setting)
    at_once.play(moves.Draft(0))
    at_once.play(moves.BeHonest())
    wait(at_once, 400)
    while now(by_hand).time < 400:
        by_hand.play(moves.Dispatch() if is_waiting(by_hand.step.position) else moves.RunTo(400))
    assert now(at_once).now.states == now(by_hand).now.states
    assert all(now(at_once).now.decisions[1:])
    with pytest.raises(Refused, match="already honest"):
        at_once.play(moves.BeHonest())
    at_once.play(cluster.before_last_poke(at_once.step.position))
    assert is_waiting(at_once.step.position)


@pytest.mark.parametrize("id", ["raft-cluster", "byzantine-traitor"])
def test_only_the_traitor_of_a_cluster_can_turn_honest(id):
    with pytest.raises(Refused):
        Sandbox(situation(id).setting).play(moves.BeHonest())


@pytest.mark.soak
async def test_a_button_makes_the_traitor_honest_which_is_saved_and_undone(tmp_path):
    async with player(tmp_path, setting=situation("pbft-traitor").setting) as you:
        await you.settled()
        clock = you.screen.clock
        await you.press("right enter")
        await you.strike(enabled(you)["be honest"])
        clock.advance(4)
        await you.settled()
        assert (clock.moment.time, "be honest" in enabled(you)) == (200, False)
        await you.press("l")
        assert "You are honest now" in you.sentence
        await you.open("told")
        assert you.says("R2 R3")
        (saved,) = you.home.progress().unfinished
        assert now(replay_war_room(read_transcript(saved.path)).session) == clock.moment
        await you.press("u")
        assert (clock.moment.time, clock.moment.honest) == (0, False)


def test_plain_mode_can_look_and_turn_honest_while_the_clock_waits(tmp_path):
    said = answers(tmp_path, "2", "board", "inspect R1", "honest", "wait 1s", "lie", id="pbft-traitor")
    assert all("Type a number" in each for each in said[2:4])
    assert ("R0, traitor" in said[2], "Inspect: R1" in said[3]) == (True, True)
    assert "1.00 s" in said[5]
    assert "You are honest now" in said[6]


@pytest.mark.parametrize(("ending", "times"), [("wait 150", [0, 500, 650]), ("board", [0, 500])])
def test_an_export_ends_where_the_run_does(tmp_path, ending, times):
    answers(tmp_path, "wait 500", "write S1", ending)
    assert [moment_of(each.step.position).time for each in moments(str(tmp_path / "transcripts"))] == times


async def test_a_cluster_is_presented_paused_in_block_letters_until_escape(tmp_path, monkeypatch):
    apps = []
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr(launch, "no_terminal", lambda: False)
    monkeypatch.setattr(launch, "prepare_terminal", lambda: False)
    monkeypatch.setattr(launch, "run_app", apps.append)
    launch.present("raft-cluster")
    async with apps[0].run_test(size=(80, 24)) as pilot:
        you = Player(apps[0], pilot)
        await you.settled()
        assert (you.says("▄▀▀ ▄█"), you.screen.clock.running) == (True, False)
        await pilot.press("escape")
    assert apps[0].return_code == 0


@pytest.mark.parametrize(
    ("name", "options", "why"),
    [("two-generals", {}, "does not run by the clock"), ("raft-cluster", {"phones": True}, "omit --phones")],
)
def test_present_explains_what_it_cannot_show(tmp_path, monkeypatch, name, options, why):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    with pytest.raises(CommandError, match=why):
        launch.present(name, **options)


def test_block_letters_give_way_where_they_do_not_fit():
    session = split_brain()
    assert drawn(session, 80, 18, large=True) != drawn(session, 80, 18)
    assert drawn(session, 40, 18, large=True) == drawn(session, 40, 18)
