"""Which enemy judges a protocol: in packs, in saved games, in grading, and in `challenge`."""

import json
import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from engine.checker._simulator import schedule
from levels.classroom.homework import open_homework, select_homework
from levels.format.page.page import page_of
from levels.page import rulings
from levels.page._judging.enemies import slower_enemy
from levels.page._judging.late_proofs import with_proof
from levels.page.rulings import rule, tidied
from levels.player_data import verdict_cache
from levels.player_data.home import Home
from levels.player_data.transcript import read_transcript
from levels.session import moves
from levels.session.best_scores import best_scores
from levels.session.earlier_orders import won_orders
from levels.session.opening import open_match, replay, resume
from levels.session.replays import open_replay
from tests.levels.page.doorbell import COUNTS_RINGS, STARTER, doorbell_text
from tests.levels.page.enemies import LEVEL, MISSING, PROVED, REFUTES, TESTED, pack_with
from tests.levels.page.enemies import enemies as enemies
from tui.cli.entry import run
from tui.view.page._notes import never_ran_note

USUAL, WITH_PROOF, SLOWER = ("compiled", False), ("compiled", True), ("python", True)
PAGE = page_of(LEVEL)


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("doorbell.toml").write_text(doorbell_text())
    Path("rings.txt").write_text(STARTER)


def slower_win(level, pack=None):
    """Saves a win against the slower enemy in a home without cached verdicts, as after an upgrade."""
    home = Home(Path("home"))
    home.student = "ada"
    if pack:
        select_homework(home, pack)
    game = open_match(level, home=home)
    with slower_enemy():
        game.play(moves.Dispatch())
    assert game.status == "won"
    (path,) = home.plays()
    shutil.copy(path, "ada.jsonl")
    shutil.rmtree("home/verdicts")
    return home, path


@pytest.mark.parametrize(
    ("head", "asked"),
    [
        ("format = 1", SLOWER),
        ("format = 4", SLOWER),
        ("format = 5\nupgraded = true", SLOWER),
        ("format = 5", USUAL),
        ("format = 5\nneeds_proof = true", WITH_PROOF),
    ],
)
def test_a_pack_chooses_the_enemy_for_play_and_replay(head, asked, enemies):
    enemies.answer(PROVED, PROVED)
    pack = pack_with(head, Path("week"))
    select_homework(home := Home(Path("home")), pack)
    open_match(pack.levels[0], home=home).play(moves.Dispatch())
    enemies.answer(PROVED, PROVED)
    assert replay(read_transcript(*home.plays()), pack.levels[0]).won
    assert enemies.asked == [asked, asked]


def test_a_level_file_has_the_usual_enemy_and_the_api_adds_the_proof(enemies):
    open_match(open_homework("doorbell.toml").levels[0]).play(moves.Dispatch())
    rule(PAGE, tidied(STARTER))
    with slower_enemy():
        rule(PAGE, tidied(STARTER))
    assert enemies.asked == [USUAL, WITH_PROOF, SLOWER]


@pytest.mark.parametrize("usual", [REFUTES, MISSING])
def test_a_saved_win_against_the_slower_enemy_stays_won(usual, enemies):
    home, _ = slower_win(LEVEL)
    enemies.answer(usual)
    assert best_scores(LEVEL, home.plays(), home.verdicts)
    assert "send(Bruno, RING)" in won_orders(LEVEL, home)
    assert open_replay(read_transcript("ada.jsonl"), LEVEL).ended
    game = resume("ada.jsonl", LEVEL, home)
    assert (game.status, game.run.now.last.enemy) == ("won", "python")
    if usual == REFUTES:
        game.play(moves.Dispatch())
        assert game.run.now.last.verdict.attack
        replayed = replay(read_transcript("ada.jsonl"), LEVEL)
        assert (replayed.won, replayed.stars, replayed.reason) == (True, 3, "")


def test_a_claimed_win_that_both_enemies_refute_is_no_win(enemies):
    slower_win(LEVEL)
    enemies.answer(REFUTES, REFUTES)
    assert not replay(read_transcript("ada.jsonl"), LEVEL).won


@pytest.mark.soak
@pytest.mark.parametrize(
    ("head", "slower", "verdict", "is_solved", "says"),
    [
        ("format = 4", TESTED, "ok", True, ""),
        ("format = 5", TESTED, "unfinished", False, "slower enemy of version 0.5.0, which does not count"),
        ("format = 5", REFUTES, "edited", False, "not won"),
        ("", TESTED, "ok", True, "only against the slower enemy"),
    ],
)
def test_grading_a_win_that_the_usual_enemy_refutes(head, slower, verdict, is_solved, says, enemies, capsys):
    pack = pack_with(head, Path("week")) if head else None
    slower_win(pack.levels[0] if pack else LEVEL, pack)
    enemies.answer(REFUTES, slower)
    run(["grade", "ada.jsonl", "--levels", "week" if pack else "doorbell.toml", "--json"])
    row = json.loads(capsys.readouterr().out.splitlines()[0])
    assert (row["verdict"], row["solved"]) == (verdict, is_solved)
    assert says in row["reason"]


@pytest.mark.parametrize(("usual", "warns"), [(MISSING, True), (TESTED, False)])
def test_export_warns_of_a_win_that_the_usual_enemy_has_not_confirmed(usual, warns, enemies, capsys):
    pack = pack_with("format = 5", Path("week"))
    slower_win(pack.levels[0], pack)[0].save_settings({})
    enemies.answer(usual)
    assert run(["whoami", "ada"]) == run(["export", "week"]) == 0
    assert ("against the slower enemy" in capsys.readouterr().out) == warns


def test_the_list_of_pages_has_a_later_proof(enemies):
    enemies.answer(proof=PROVED)
    game = open_match(LEVEL, home=(home := Home(Path("home"))))
    game.play(moves.Dispatch())
    assert best_scores(LEVEL, home.plays(), home.verdicts).verdict == "tested"
    assert enemies.asked == [USUAL]
    with_proof(game.run.now.last, store=home.verdicts)
    assert best_scores(LEVEL, home.plays(), home.verdicts).verdict == "proved"


def test_cached_verdicts_depend_on_the_javascript(monkeypatch):
    monkeypatch.setattr(verdict_cache, "_ROOT", Path())
    Path("engine").mkdir()
    before = verdict_cache.engine_digest.__wrapped__()
    Path("engine/worker.js").write_text("export {};")
    assert verdict_cache.engine_digest.__wrapped__() != before


@pytest.mark.soak
def test_the_lines_that_never_ran_follow_the_text(monkeypatch):
    for name in ("GLANCE_STEPS", "TEST_STEPS", "LONGER_STEPS", "FIXED_JOB_STEPS"):
        monkeypatch.setattr(schedule, name, 2_000)
    monkeypatch.setattr(rulings, "_searched", {})
    text = COUNTS_RINGS + "    else:\n        close()\n"
    assert rule(PAGE, tidied(text), full_proof=False).verdict.never_ran == (14,)
    with monkeypatch.context() as patch:
        patch.setattr(rulings, "check", None)
        assert rule(PAGE, tidied(f"# Mine\n\n{text}"), full_proof=False).verdict.never_ran == (16,)
    joined = text.replace("else:\n       ", "else:").replace("0:\n       ", "0:")
    assert rule(PAGE, tidied(joined), full_proof=False).verdict.never_ran == (12,)


def test_challenge_prints_a_tested_win_before_the_proof(enemies, capsys):
    def proof(*_):
        assert "Line 4 never ran" in capsys.readouterr().out
        return PROVED

    enemies.answer((2, replace(TESTED[1], never_ran=(4,))), proof=proof)
    assert run(["challenge", "doorbell.toml", "rings.txt"]) == 0
    assert "Storm: proved." in capsys.readouterr().out
    assert enemies.asked == [USUAL, WITH_PROOF]


def test_challenge_fails_if_the_proof_finds_a_failing_run(enemies, capsys):
    enemies.answer(proof=REFUTES)
    assert run(["challenge", "doorbell.toml", "rings.txt"]) == 1
    after_win = capsys.readouterr().out.partition("It cannot change your stars.")[2]
    assert ": fails." in after_win
    assert "The search for a proof found this run." in after_win


def test_challenge_prints_one_json_object_with_the_full_proof(enemies, capsys):
    enemies.answer((2, replace(TESTED[1], never_ran=(4,))))
    assert run(["challenge", "doorbell.toml", "rings.txt", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["never_ran"] == [4]
    assert enemies.asked == [WITH_PROOF]


def test_challenge_offers_the_slower_enemy(enemies, capsys):
    enemies.answer(MISSING)
    assert run(["challenge", "doorbell.toml", "rings.txt"]) == 2
    assert "add --slower-enemy" in capsys.readouterr().err
    assert run(["challenge", "doorbell.toml", "rings.txt", "--slower-enemy"]) == 0
    assert "This win is against the slower enemy." in capsys.readouterr().out
    assert run(["challenge", "paymaster", "rings.txt", "--slower-enemy"]) == 2


def test_lines_that_never_ran_are_named_in_ranges(enemies):
    enemies.answer((2, replace(TESTED[1], never_ran=(1, 2, 4, 5, 6, 9))))
    assert never_ran_note(rule(PAGE, tidied(STARTER))).startswith("Lines 1, 2, 4 to 6 and 9 never ran")
