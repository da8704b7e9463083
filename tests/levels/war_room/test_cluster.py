"""The war room with a clock: every live run is saved, and replays to the same moment."""

from contextlib import suppress
from dataclasses import replace
from random import Random

import pytest

from engine.model.cluster.moment import LEADER, Poke
from levels.format.clock_table import MAX_TIME, parse_poke, poke_text
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.war_room import InvalidSetting, Sandbox, cluster, open_war_room, ready_made, resume_war_room
from levels.war_room.cluster import is_waiting, moment_of
from levels.war_room.opening import watch_war_room
from tests.levels.war_room.cluster_helpers import now, wait
from tests.soak import soak
from tui.view.game_board import board_of

RAFT = ready_made.situation("raft-cluster").setting
LIVE = [id for id in ready_made.IDS if ready_made.situation(id).setting.clock is not None]
NAMES = ("S1", "S2", "S10", "Old camp")


def random_move(session, random):
    position, process = session.step.position, random.randrange(len(now(session).sides))
    if session.batch and (is_waiting(position) or random.random() < 0.2):
        session.play(moves.Draft(0, random.choice(session.batch[0].options).label))
        return moves.Dispatch()
    pokes = [f"{kind} {process}" for kind in ("write", "crash", "restart", "timeout")]
    pokes += ["heal", f"drop {cluster.next_message(now(session), process)}"]
    pokes += [poke_text(cluster.change_side(now(session), process))]
    travel = (moves.Undo(), moves.Redo(), moves.Goto(random.randint(0, position.tree.newest.number)))
    time = moves.RunTo(now(session).time + random.randrange(200))
    return random.choice([time] * 9 + [*map(moves.Interfere, pokes), random.choice(travel)])


@pytest.mark.parametrize("seed", [0, *map(soak, range(1, 20))])
@pytest.mark.parametrize("id", LIVE)
def test_a_live_run_replays_exactly(id, seed, tmp_path):
    setting, home, random = ready_made.situation(id).setting, Home(tmp_path), Random(seed)
    session = open_war_room(replace(setting, scenario={**setting.scenario, "seed": seed}), home=home)
    for _ in range(40):
        with suppress(Refused):
            session.play(random_move(session, random))
    for recorder in list(home._recorders):
        recorder.close()
    (saved,) = home.progress().unfinished
    resumed = resume_war_room(saved.path, home)
    assert now(resumed) == now(session)
    assert resumed.step.position.tree.newest.number == session.step.position.tree.newest.number > 10
    watched = watch_war_room(read_transcript(saved.path))
    watched.goto(watched.length - 1)
    assert now(watched) == now(session)
    assert board_of(watched).scene.exhibit.picture == board_of(session).scene.exhibit.picture
    for recorder in list(home._recorders):
        recorder.close()


def test_the_run_depends_on_the_seed_but_not_on_the_pauses():
    runs = [Sandbox(replace(RAFT, scenario={**RAFT.scenario, "seed": seed})) for seed in (0, 0, 1)]
    for session, piece in zip(runs, (1_000, 7, 1_000), strict=True):
        wait(session, 400, piece)
    assert now(runs[0]) == now(runs[1]) != now(runs[2])


def test_a_frame_does_not_depend_on_the_frames_before_it():
    start = Sandbox(RAFT).step.position
    for move in map(moves.RunTo, (30, 30, 190, 90, 200)):
        assert moment_of(play(start, move).position) == moment_of(Sandbox(RAFT).play(move).position)


def test_a_rewound_run_branches_only_where_it_differs():
    session = Sandbox(RAFT)
    wait(session, 400)
    session.play(moves.Interfere("crash leader"))
    crashed = session.step.position.node
    session.play(moves.Restart())
    wait(session, 400)
    assert session.step.position.tree.next is crashed
    session.play(moves.Interfere("split S2 S3"))
    assert cluster.branch_text(session.step.position) == "Branch 2 of 2: split S2 S3."
    assert session.play(cluster.next_branch(session.step.position)).position.node is crashed
    assert not session.play(cluster.before_last_poke(session.step.position)).position.run.now.crashed


def test_one_key_reaches_a_partition_with_three_sides():
    session = Sandbox(RAFT)
    for process in (0, 1, 2, 2, 3, 3):
        session.play(moves.Interfere(poke_text(cluster.change_side(now(session), process))))
    assert now(session).groups == ((4,), (0, 1), (2, 3))


@pytest.mark.parametrize(
    ("poke", "why"),
    [
        ("write S1", "Nobody that S1 can reach takes a client request"),
        ("crash leader", "There is no leader"),
        ("restart S1", "S1 has not crashed"),
        ("drop 99", "Message 99 is not on its way"),
        ("crash S9", "There is no “s9”: use S1, S2"),
        ("explode S1", "“explode” is not a poke"),
        ("split S1 | S1", "each process to cut off once"),
    ],
)
def test_an_impossible_poke_says_why(poke, why):
    with pytest.raises(Refused, match=why):
        Sandbox(RAFT).play(moves.Interfere(poke))


@pytest.mark.parametrize(
    ("text", "poke"),
    [
        ("Crash  s10", Poke("crash", 2)),
        ("time out old camp", Poke("timeout", 3)),
        ("write leader", Poke("request", LEADER)),
        ("cut off S1, S2 and 3", Poke("split", groups=((0, 1, 3),))),
        ("partition S1|S2 S10", Poke("split", groups=((0,), (1, 2)))),
    ],
)
def test_a_poke_is_read_as_people_type_it(text, poke):
    assert parse_poke(text, NAMES) == parse_poke(poke_text(poke), NAMES) == poke


def test_the_clock_stops_at_a_violation():
    script = [
        {"at": 300, "do": "write leader"},
        {"at": 300, "do": "split leader"},
        {"at": 300, "do": "write 0"},
    ]
    script += [{"at": 1_000, "do": "write leader"}, {"at": 1_100, "do": "heal"}]
    scenario = {**RAFT.scenario, "mutant": "never-step-down"}
    session = Sandbox(replace(RAFT, scenario=scenario, clock={"script": script}))
    while not now(session).violations:
        assert now(session).time < 3_000
        before = session.step.position
        session.play(moves.RunTo(MAX_TIME))
    assert moment_of(play(before, moves.RunTo(MAX_TIME)).position) == now(session)
    assert now(session).just_broken.name == "leader-append-only"
    step, _, verdict = board_of(session).status.partition("Safety is broken ")
    assert "S1 overwrites" in step
    assert verdict.startswith("(leader-append-only). S1 erased")


def test_a_run_has_a_limit():
    session = Sandbox(RAFT)
    for process in range(5):
        session.play(moves.Interfere(f"crash {process}"))
    session.run.moment = replace(now(session), time=MAX_TIME - 1)
    session.play(moves.RunTo(10**12))
    with pytest.raises(Refused, match="at most 15 simulated minutes"):
        session.play(moves.RunTo(10**12))


def test_rounds_have_no_clock():
    scenario = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack"}
    with pytest.raises(InvalidSetting, match="only asynchronous protocols have a clock"):
        Sandbox(replace(RAFT, scenario=scenario, plays={}))


def test_branches_are_told_apart_by_their_pokes_and_name_the_last_six():
    session = Sandbox(RAFT)
    for poke in ("crash S1", *["heal"] * 5, "crash S2"):
        session.play(moves.Interfere(poke))
        wait(session, 300)
    first = session.step.position
    session.play(cluster.before_last_poke(first))
    session.play(moves.Interfere("crash S3"))
    heals = ", ".join(["heal"] * 5)
    assert cluster.branch_text(session.step.position) == f"Branch 2 of 2: …, {heals}, crash S3."
    assert session.play(cluster.next_branch(session.step.position)).position.node is first.node
    assert cluster.branch_text(first) == f"Branch 1 of 1: …, {heals}, crash S2."
