"""Verdicts as plain data, in the player's cache, and shared between the workers that grade."""

import json
import multiprocessing
import os
from io import StringIO
from pathlib import Path
from types import SimpleNamespace

import pytest

from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.language.parse.syntax import CodeError
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import explain
from levels.cards.tricks import tricks
from levels.cards.verdicts import verdicts_of
from levels.course.export import best_attempt
from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying import workers
from levels.course.grading.replaying.grader import Grader
from levels.format.campaign import shipped
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay, resume, with_verdicts
from levels.stage.turns import Stopped
from levels.store import verdict_cache
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.levels.cards.examples import nights, supper
from tests.levels.lecture.hall.show_helpers import WITH_NIGHTS
from tests.sessions import take_hint
from tests.soak import soak_except
from tui.plain import Ended, PlainGame

pytestmark = pytest.mark.slow

SCRIPT = (
    "run;add a2 2;add b1 1;add b2 2;add d1 5;add d3 3;go;add c2 1;delete d3 1;delete d1 1;add d1 8;add d3 7;"
    "go;go;step 3 1"
)
forks = pytest.mark.usefixtures("forked_workers")


def restored(verdict, night, orders):
    return from_data(json.loads(json.dumps(to_data(verdict, night.setups))), night.setups, orders)


def described(night, verdict):
    run = verdict.attack
    where = run and (run.world.faults, run.world.setup.constants, run.world.focus)
    attack = run and (where, run.moves, run.ending, explain(night, run).text, list(tricks(run)))
    return verdict.holds, verdict.states, verdict.grew, attack


@pytest.mark.parametrize("id", soak_except(WITH_NIGHTS, "march-at-dawn"))
def test_the_verdict_on_every_wrong_design_is_restored_exactly(id):
    for night in nights_of(shipped().level(id)):
        for orders in night.wrong.values():
            verdict = night.verdict(orders)
            assert described(night, restored(verdict, night, orders)) == described(night, verdict)


def test_an_undecided_verdict_keeps_its_reason():
    night = nights("paymaster")[0]
    assert restored(grew := Verdict(None, 7, grew="x grew"), night, night.solution) == grew
    error = restored(Verdict(None, 7, error=CodeError("no", 2, ("cards", 1))), night, night.solution).error
    assert (str(error), error.line, error.origin) == ("no", 2, ("cards", 1))


def test_an_attack_that_does_not_work_is_not_restored():
    night = nights("paymaster")[1]
    assert restored(night.verdict(next(iter(night.wrong.values()))), night, night.solution) is None


@pytest.fixture
def searches(tmp_path, monkeypatch):
    """Returns the searches since its last call, in any forked process, and clears the caches in memory."""
    log, search = tmp_path / "searches", Night.verdict

    def logged(night, orders, limits):
        with log.open("a") as file:
            print(night.number, limits.states, sorted(orders.bodies), file=file)
        return search(night, orders, limits)

    def taken():
        lines = log.read_text().splitlines() if log.exists() else []
        log.unlink(missing_ok=True)
        verdicts_of.cache_clear()
        return lines

    monkeypatch.setattr(Night, "verdict", logged)
    taken()
    return taken


@pytest.fixture
def saved(tmp_path, searches):
    """A saved game of paymaster with a failed run, an attack and a win."""
    home, level = Home(tmp_path / "home"), shipped().level("paymaster")
    lines = SCRIPT.replace(";", "\n")
    session = open_session(level, home=home)
    with pytest.raises(Ended):
        PlainGame(StringIO(lines), StringIO(), Refused).play(session)
    assert session.stage > 0
    home._release(file := next(iter(home.plays())))
    searches()
    return SimpleNamespace(level=level, file=file, home=home.path, key=session.step.position.key)


def resumed(saved, **given):
    home = Home(saved.home)
    key = resume(saved.file, saved.level, home, **given).step.position.key
    home._release(saved.file)
    return key


@pytest.mark.soak
def test_resuming_and_submitting_do_not_search_again(saved, searches):
    assert resumed(saved) == saved.key
    assert best_attempt(saved.level, (home := Home(saved.home)).plays(), home).reached[0] > 0
    assert searches() == []


@pytest.mark.parametrize("content", [b"\xff{", b"[]", b'{"holds":false,"states":1,"grew":"","attack":3}'])
def test_a_damaged_cache_costs_one_search(saved, searches, content):
    for file in (saved.home / "verdicts").iterdir():
        file.write_bytes(content)
    assert (resumed(saved), bool(searches())) == (saved.key, True)
    assert (resumed(saved), searches()) == (saved.key, [])


@pytest.mark.soak
def test_a_cache_that_cannot_be_written_costs_a_search_each_time(saved, searches):
    (saved.home / "verdicts").rename(saved.home / "old")
    (saved.home / "verdicts").write_text("")
    for _ in range(2):
        assert (resumed(saved), bool(searches())) == (saved.key, True)


@pytest.mark.soak
def test_after_an_update_resuming_searches_and_can_be_cancelled(saved, searches, monkeypatch):
    monkeypatch.setattr(verdict_cache, "engine_digest", lambda: "newer")
    progress = []
    with pytest.raises(Stopped):
        resumed(saved, limits=SearchLimits(stop=lambda: bool(progress), on_progress=progress.append))
    assert resumed(saved) == saved.key


def test_the_engine_digest_follows_the_code_and_the_version(tmp_path, monkeypatch):
    monkeypatch.setattr(verdict_cache, "_ROOT", tmp_path)
    (tmp_path / "engine").mkdir()
    digests = set()
    for code, version in ("a1", "b1", "b2"):
        (tmp_path / "engine/search.py").write_text(code)
        monkeypatch.setattr("importlib.metadata.version", lambda _, version=version: version)
        digests.add(verdict_cache.engine_digest.__wrapped__())
    assert len(digests) == 3


def test_a_level_with_another_digest_has_its_own_verdicts(tmp_path, searches):
    store = Home(tmp_path).verdicts
    for level in (supper(), supper(), supper("[[night]]", "[[night]]\nroad = 7")):
        night = nights_of(with_verdicts(level, store))[0]
        night.verdict(night.solution)
    assert len(searches()) == 2


def test_a_full_cache_drops_what_was_used_least_recently(tmp_path, monkeypatch):
    monkeypatch.setattr(verdict_cache, "MAX_FILES", 4)
    cache = verdict_cache.VerdictCache(tmp_path)
    for age, key in enumerate("abcd"):
        cache.put(key, key)
        os.utime(cache._file(key), (age * 10, age * 10))
    cache.get("a")
    cache.put("e", "e")
    cache.put("f", "f" * verdict_cache.MAX_BYTES)
    assert list(filter(None, map(cache.get, "abcdef"))) == ["a", "d", "e"]


def graded(contents, grader=Grader, **options):
    files = (Submission(f"{number}.jsonl", raw) for number, raw in enumerate(contents))
    return [found for _, found in sorted(workers.grade_all(grader(Homework("all")), files, **options))]


def test_a_forged_cache_fools_only_the_players_own_game(tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    level = shipped().level("paymaster")
    open_session(level, home=Home(tmp_path)).dispatch()
    for file in (tmp_path / "verdicts").iterdir():
        file.write_text('{"holds":true,"states":1,"grew":""}')
    session = open_session(level, home=(home := Home(tmp_path)))
    session.dispatch()
    session.next_stage()
    file = max(home.plays())
    assert replay(read_transcript(file), level).line
    assert graded([file.read_bytes()])[0].attempts[0].verdict == "edited"
    # This is what `check` asks.
    assert verdicts_of(nights_of(level)[0])(session.beginning_of(0).now.orders).holds is False


@pytest.mark.soak
def test_a_hint_reports_its_progress_and_can_be_cancelled(searches):
    session = open_session(shipped().level("urn"))
    session.play(moves.AskVerdict())
    session.playing.model.verdicts._known.clear()
    for _ in range(2):
        session.move({"move": "hint"})
    progress = []
    with pytest.raises(Stopped):
        session.play(moves.Hint(), SearchLimits(stop=lambda: bool(progress), on_progress=progress.append))
    assert take_hint(session)


@pytest.mark.parametrize("scripted", [True, False])
def test_plain_mode_counts_positions_for_a_person_but_not_for_a_script(scripted):
    game = PlainGame(StringIO(), out := StringIO(), Refused)
    game.scripted, limits = scripted, game.progress_limits()
    for states in range(0, 30_000, 16):
        limits.should_stop(states)
    assert out.getvalue() == "Thinking …\n" + ("" if scripted else "20,000 positions …\n")


def test_in_plain_mode_ctrl_c_cancels_only_the_search(searches, monkeypatch):
    def interrupted(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(Night, "verdict", interrupted)
    game = PlainGame(StringIO("run\n"), out := StringIO(), Refused)
    game.scripted = False
    with pytest.raises(Ended):
        game.play(open_session(shipped().level("paymaster")))
    assert "The search was stopped." in out.getvalue()


@pytest.mark.soak
@forks
def test_grading_searches_each_set_of_orders_once(saved, searches):
    raw = saved.file.read_bytes()
    alone = Grader(Homework("all")).grade(Submission("0.jsonl", raw))
    distinct = sorted(searches())
    assert [each.attempts for each in graded([raw] * 6, processes=3)] == [alone.attempts] * 6
    assert sorted(searches()) == distinct != []


class Searching(Grader):
    """Needs a verdict for each word of a submission. The first search for "crash" kills its worker."""

    def grade(self, hand_in):
        for key in hand_in.raw.decode().split():
            if self.verdicts.get(key) is None:
                if key == "crash" and not (marker := Path("crashed")).exists():
                    marker.touch()
                    os._exit(3)
                if key == "blocked":
                    self.released.wait()
                self.verdicts.put(key, "holds")
        if hand_in.raw == b"release":
            self.released.set()
        return Graded(hand_in.name, problem=hand_in.problem)


def test_another_worker_takes_over_the_search_of_one_that_dies(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    problems = sorted(each.problem for each in graded([b"crash"] * 3, Searching, processes=2))
    assert problems[0] == ""
    assert problems[-1] == "the grading process crashed (exit code 3)"


@pytest.mark.soak
@forks
def test_a_worker_that_waits_for_a_verdict_leaves_its_core_to_another_submission(monkeypatch):
    monkeypatch.setattr(Searching, "released", multiprocessing.Event(), raising=False)
    found = graded([b"blocked", b"blocked", b"release"], Searching, processes=2)
    assert [each.problem for each in found] == [""] * 3
