"""Standing orders as a level: attacks, carried orders, what the board tells of a run, and grading."""

import json
import re
from contextlib import suppress
from io import StringIO
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.language.setup import HandlerId, Line
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import explain
from levels.cards.explain.victory import victory_runs
from levels.cards.task import OrdersState
from levels.cards.tricks import trick_towards, tricks
from levels.format.io.errors import LevelErrors
from levels.format.load import level_in
from levels.format.orders.night import Night
from levels.game import moves
from levels.game.session import LevelSession
from tests.levels.cards.examples import TEXTS, nights, random_orders, source
from tests.levels.stages import at_stage, win
from tests.soak import soak, times_scale
from tests.tui.view.cards.card_boards import board_text
from tui.cli.entry import run
from tui.view.cards.run import NightRun
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

CLERK = HandlerId("server", "PAY")
EVERY_NIGHT = [night for level in TEXTS for night in nights(level)]
each_night = pytest.mark.parametrize("night", EVERY_NIGHT, ids=lambda night: night.title)


def make(session, *labels):
    for label in labels:
        session.play(moves.Draft(0, label))
        session.play(moves.Dispatch())


def attacks(night, count):
    rng = Random(count)
    designs = (*night.wrong.values(), *(random_orders(night, rng) for _ in range(count)))
    return [attack for orders in designs if (attack := night.verdict(orders).attack)]


def assert_the_player_can_make(attack):
    trace = play(attack.world)
    while not trace.failure:
        trick = trick_towards(attack, trace)
        assert trick in tricks(trace)
        trace = trick.applied_to(trace)


@pytest.mark.parametrize("count", [5, soak(times_scale(20))])
@each_night
@pytest.mark.usefixtures("shared_answers")
def test_the_player_can_make_an_attack_and_the_board_accounts_for_every_letter_and_step(night, count):
    for attack in attacks(night, count):
        if attack.ending != "loop":
            assert_the_player_can_make(attack)
        told, last = NightRun(night, attack), attack.states[-1]
        waiting = [each.envelope for each in told.journeys if each.is_pending]
        assert sorted(waiting) == sorted(map(attack.world.envelope, (*last.in_flight, *last.later, *last.held)))
        captures = sum(move.kind == "capture" for move in attack.moves)
        assert [told.fate_text(each) for each in told.journeys].count("captured") == captures
        if attack.world.setup.rounds:
            assert "late" not in map(told.fate_text, told.journeys)
        assert ("lost" in board_text(told).partition("─ Outcome")[0]) >= bool(captures)


@pytest.mark.soak
@pytest.mark.parametrize("level", TEXTS)
@pytest.mark.usefixtures("shared_verdicts")
def test_every_frame_of_every_nights_first_failure_is_drawn_within_a_small_screen(level):
    session = LevelSession(level_in(source(level)))
    while session.status != "won":
        make(session, "run")
        scene = board_of(session).scene
        for cursor in scene.choices():
            lines = scene.draw(RenderContext(80, 16, cursor=cursor)).lines
            assert len(lines) <= 16
            assert all(len(plain(line)) <= 80 for line in lines)
        while session.status == "playing":
            make(session, session.turns.model.reference_answers(None, 0, session.run)[0])
        if session.status == "between":
            session.play(moves.NextStage())


def test_the_players_own_orders_carry_over():
    session = at_stage("paymaster", 2)
    make(session, "delete server.PAY 1 flagged:1", "add server.PAY 1 compare:2", "add server.PAY 2 last:0")
    make(session, "add client.DONE 2 ask:0", "run")
    session.play(moves.NextStage())
    assert [line.card for line in session.run.now.orders[CLERK]] == ["compare", "last", "pay", "done"]
    assert "lines about having paid are gone" in board_of(session).scene.narration.story


def test_orders_that_already_survive_the_new_power_win_without_an_attack():
    session = at_stage("paymaster", 3)
    task = session.turns.model
    ready = OrdersState("invited", task.night.solution)
    assert task.apply(ready, 0).phase == "won"


@pytest.mark.parametrize(
    ("stage", "trick", "comment"),
    [
        (3, "step 3: capture 0", "he still had 1 as his latest number"),
        (4, "step 2: deliver 0, crash after 0", "cost the clerk the letter in his hand"),
        (4, "step 2: deliver 0, crash after 4", "PAY 1 never reaches him again"),
    ],
)
def test_an_attack_that_has_not_worked_yet_gets_a_comment(stage, trick, comment):
    session = at_stage("paymaster", stage)
    make(session, "run", trick)
    assert comment in explain(session.turns.model.night, session.run.now.trace).cause


@pytest.mark.soak
def test_a_level_with_broken_code_is_refused_or_can_be_played_without_a_crash():
    count = times_scale(20)
    rng = Random(count)
    pieces = re.findall(r'(?:code|when|never|at_the_end|each|happy|does) = "([^"\n]+)"', TEXTS["paymaster"])
    for old in rng.choices(pieces, k=count):
        new = rng.choice(
            (
                "(1, 2)[crashes + 9]",
                "RIDERS * 150",
                "paid = paid[number]",
                "last = 1 // (number - 1)",
                "{9 // 0}",
            )
        )
        with suppress(LevelErrors):
            session = LevelSession(level_in(source("paymaster", f'"{old}"', f'"{new}"')))
            for _ in range(40):
                if session.status == "between":
                    session.play(moves.NextStage())
                hint = session.turns.model.hint(session.run, {}, 3)
                make(session, hint.label if rng.random() < 0.8 else "run")
                board_of(session).scene.draw(RenderContext(80, 16))


@pytest.mark.parametrize(
    ("level", "feedback"),
    [("paymaster", "Undecided, which is not a win: "), ("old-paymaster", "No verdict: the search gave up ")],
)
def test_a_search_that_gives_up_is_no_win(monkeypatch, level, feedback):
    monkeypatch.setattr(
        Night, "verdict", lambda night, orders, _: verdict(night.setups, orders, SearchLimits(1))
    )
    session = LevelSession(level_in(source(level)))
    while (label := session.turns.model.hint(session.run, {}, 3).label) != "run":
        make(session, label)
    make(session, "run")
    assert (session.status, session.feedback[: len(feedback)]) == ("playing", feedback)


def test_a_card_that_fails_is_no_win():
    endless = source("paymaster", 'code = "paid += (number,)"', 'code = "paid += (number,); last = paid[9]"')
    session = LevelSession(level_in(endless))
    make(session, "run")
    assert (session.status, session.feedback[:28]) == ("playing", "These orders cannot be judge")


@pytest.mark.parametrize(("at", "goal"), [(3, "price-unpaid"), (4, "price-doubt")])
def test_a_win_shows_the_price_of_its_protocol(at, goal):
    night = nights("paymaster")[at]
    [shown] = victory_runs(night, night.solution, None)
    assert (shown.failure.goal, shown.states[-1].crashes) == (goal, 1)
    assert Line("write") in shown.world.handlers[CLERK]


@pytest.mark.parametrize(
    ("old", "new", "same"),
    [
        ("Pay the rider a coin", "Pay him", True),
        ("has been paid more than once", "got too many coins", True),
        ('"one retry" = { "client.timer" = ["ask"] }', "", True),
        ("crashes = 1", "crashes = 2", False),
        ('code = "flag = False"', 'code = "flag = not flag"', False),
        ('["below", "<"]', '["below", "!="]', False),
    ],
)
def test_saved_games_survive_changes_to_texts_but_not_to_rules(old, new, same):
    before, after = level_in(source("paymaster")), level_in(source("paymaster", old, new))
    assert (before.play_digest == after.play_digest) is same


@pytest.mark.soak
@pytest.mark.usefixtures("quick_course")
def test_homework_is_packed_assigned_played_and_graded_by_the_night(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    (tmp_path / "week").mkdir()
    first_nights = "[[night]]".join(TEXTS["paymaster"].split("[[night]]")[:3])
    (tmp_path / "week/pay.toml").write_text(first_nights.replace('id = "paymaster"', 'id = "pay"'), "utf-8")
    (tmp_path / "week/pack.toml").write_text('format = 2\nid = "week"\ntitle = "Week"\n[points]\nsolved = 10\n')
    (tmp_path / "class.csv").write_text("id,name\nada,Ada Byron\n")
    assert run(["pack", "week", "-o", "week.pack"]) == 0
    assert run(["assign", "week.pack", "--roster", "class.csv", "--key-file", "key", "-o", "out"]) == 0
    typed = "1\nadd a 2\nadd b 1\nadd b 2\nadd d1 5\nadd d3 3\nrun\nquit\n"
    monkeypatch.setattr("sys.stdin", StringIO(typed))
    run(["play", "out/ada.assignment", "--plain"])
    assert run(["export", "out/ada.assignment", "-o", "ada.jsonl"]) == 0
    capsys.readouterr()
    run(["grade", "ada.jsonl", "--levels", "week.pack", "--roster", "class.csv", "--key-file", "key", "--json"])
    [mark] = [each for line in capsys.readouterr().out.splitlines() if "points" in (each := json.loads(line))]
    assert (mark["student"], mark["points"]) == ("ada", 5)


@pytest.mark.soak
def test_the_whole_level_is_won_by_its_solutions():
    session = at_stage("paymaster", 1)
    win(session)
    assert all(star.earned for star in session.stars)


def test_the_claim_is_suggested_only_after_three_different_orders_have_failed():
    session = at_stage("pay-once", 1)
    for edit in ("run", "delete server.PAY 1 listed:0", "delete server.PAY 1 pay:0"):
        assert "Can any orders hold?" not in board_of(session).scene.narration.cause
        make(session, edit, "run")
    assert session.turns.model.may_claim(session.run.now)
    assert "Can any orders hold?" in board_of(session).scene.narration.cause
