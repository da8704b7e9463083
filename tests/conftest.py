"""Settings and fixtures for all tests."""

import gc
import os
import pickle
import re
import sys
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from functools import cache, partial
from itertools import takewhile
from pathlib import Path
from typing import Any

import pytest
from hypothesis import settings
from hypothesis.internal.conjecture import providers

from levels.typed import rulings
from tests import shared_replies
from tests.quick_wins import quick_wins, with_workers
from tests.shared_verdicts import SharedRulings, shared_verdict
from tests.soak import is_about, scaled

# The same examples in every run, and none failed because the machine was busy.
settings.register_profile("steady", derandomize=True, deadline=None, max_examples=scaled(100))
settings.load_profile("steady")
# Hypothesis also tries the constants of every imported module, and has no setting to turn that off. The
# examples would then change with any edit, and with the tests that a worker has run before.
providers._get_local_constants = lambda: providers._local_constants

# pytest imports readline, which exports these to the worker processes. Plain mode would obey them.
for name in ("COLUMNS", "LINES"):
    os.environ.pop(name, None)

# There are many objects and little garbage: looking for it took a third of the time of collecting tests.
gc.set_threshold(500_000, 20, 50)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--level", metavar="ID", help="run only the tests of one level")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """`make test` need not import the files that are marked as slower in their entirety."""
    if config.getoption("markexpr") == "not slow and not soak" and collection_path.match("test_*.py"):
        text = collection_path.read_text(encoding="utf-8")
        if re.search(r"(?m)^pytestmark = \[?pytest\.mark\.(slow|soak)\b", text):
            return True
    return None


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if level := config.getoption("level"):
        items[:] = [item for item in items if is_about(level, item)]


def pytest_terminal_summary(terminalreporter: Any, exitstatus: int, config: pytest.Config) -> None:
    wanted = config.getoption("level")
    if wanted and exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        terminalreporter.write_line(f"No test is about “{wanted}”. Check the level's id.")


def pytest_collection_finish() -> None:
    """Leave what was collected out of every later search."""
    gc.freeze()


@pytest.fixture(autouse=True, scope="module")
def _collect_garbage(request: pytest.FixtureRequest) -> Iterator[None]:
    """Free a module's garbage and freeze the rest, so that later collections do not scan it again."""
    yield
    # These tests fill large caches, and leave enough garbage to be worth a collection only in a soak run.
    if os.environ.get("SOAK") or not request.module.__name__.startswith(("tests.engine.", "tests.campaign.")):
        gc.collect(1)  # A large board's screen unfreezes everything into generation 2.
    gc.freeze()


@pytest.fixture(scope="session")
def _shared_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder that is new in each run, and the same for all of its workers. `.ci/run` is one run."""
    if given := os.environ.get("SHARED_ANSWERS"):
        return Path(given)
    own = tmp_path_factory.getbasetemp()
    folder = (own.parent if os.environ.get("PYTEST_XDIST_WORKER") else own) / "answers"
    folder.mkdir(exist_ok=True)
    return folder


@pytest.fixture(autouse=True, scope="session")
def _share_replies(_shared_folder: Path) -> None:
    if os.environ.get("SOAK"):
        os.environ[shared_replies.FOLDER] = str(_shared_folder)
        shared_replies.share_replies()
        rulings._searched = SharedRulings(_shared_folder)


def _is_in(request: pytest.FixtureRequest, *folders: str) -> bool:
    return request.node.nodeid.startswith(tuple(f"tests/{folder}/" for folder in folders))


@pytest.fixture(autouse=True)
def _share_replies_on_pages(
    request: pytest.FixtureRequest, _shared_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Outside `make soak`, only these tests share the simulator's replies. Others may time it or watch it."""
    if _is_in(request, "campaign", "levels/typed", "released"):
        monkeypatch.setenv(shared_replies.FOLDER, str(_shared_folder))
        monkeypatch.setattr("engine.simulator.deno_host._Child", shared_replies.SharingChild)


@pytest.fixture(autouse=True, scope="session")
def _own_data_folder(tmp_path_factory: pytest.TempPathFactory) -> None:
    """Any command that writes a file records its checksum in the data folder."""
    os.environ["STRATEGIKON_HOME"] = str(tmp_path_factory.mktemp("data"))


@pytest.fixture(autouse=True)
def _one_simulator(request: pytest.FixtureRequest) -> Iterator[None]:
    """Give a search one Deno process, except in the simulator's own tests. Other tests fill the other cores."""
    with nullcontext() if request.path.parent.name == "simulator" else with_workers(1):
        yield


_TASKS: dict[int, Any] = {}
_ORACLES: dict[tuple[int, int], Any] = {}
_VERDICTS: dict[tuple[Any, Any, int], Any] = {}


@pytest.fixture
def shared_verdicts(_shared_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Search each protocol of cards once in a run. Not for tests that change, limit or count the searches."""
    monkeypatch.setattr("levels.format.orders.night.verdict", partial(shared_verdict, _shared_folder))


@pytest.fixture
def shared_answers(shared_verdicts: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """Share each stage's oracle, plans, days and verdicts between all tests with this fixture.

    Not for tests that replace a judge or the oracle, limit it, or expect to wait for it.
    """
    from engine.oracle.question import DEFAULT_LIMITS
    from levels.format.orders.night import Night
    from levels.game.level_cache import LevelCache
    from levels.generals.tasks.day import FaultInjectionTask
    from levels.generals.tasks.plan import Plan

    # A task and an oracle refer to their stage, so its id is never reused.
    def task(kind: Any, stage: Any, deal: Any) -> Any:
        if id(stage) not in _TASKS:
            _TASKS[id(stage)] = kind(stage, stage.task)
        return _TASKS[id(stage)]

    def oracle(cache: LevelCache, stage: int) -> Any:
        return _ORACLES.setdefault((id(cache.level.stages[stage]), cache._seed), own_oracle(cache, stage))

    def verdict(night: Night, orders: Any, limits: Any = DEFAULT_LIMITS) -> Any:
        key = night, orders, limits.states
        found = _VERDICTS.get(key) or own_verdict(night, orders, limits)
        # An attack takes much memory, so only those on the level's own designs are cached.
        if found.holds or (found.attack and orders in (night.solution, *night.wrong.values())):
            _VERDICTS[key] = found
        return found

    own_oracle, own_verdict = LevelCache.oracle, Night.verdict
    monkeypatch.setattr(Night, "verdict", verdict)
    monkeypatch.setattr(LevelCache, "oracle", oracle)
    for kind in (Plan, FaultInjectionTask):
        monkeypatch.setattr(kind, "from_stage", classmethod(task))


@pytest.fixture
def few_shortcuts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Check that no line of a night's solution can be deleted, but skip the thousands of pairs of edits."""
    from levels.cards import certify

    shorter = certify._shorter
    monkeypatch.setattr(certify, "_shorter", lambda night: takewhile(lambda it: not it[0][1:], shorter(night)))


@pytest.fixture
def few_random_plays(few_shortcuts: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """Check levels with five random games per stage, for tests of the commands around the check."""
    from levels.certification.random_plays import RandomPlayout

    problems = RandomPlayout.problems
    monkeypatch.setattr(RandomPlayout, "problems", lambda walk, plays: problems(walk, min(plays, 5)))


@pytest.fixture(scope="session")
def _zipped_game() -> Any:
    from levels.course.grading.platforms import autograders

    return cache(autograders._game)


@pytest.fixture
def quick_course(few_random_plays: None, _zipped_game: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests that pack, assign and grade: few random games, cheap hashes, and the game zipped only once."""
    monkeypatch.setattr("levels.course.guessers.FAILURES", 4)
    monkeypatch.setattr("levels.course.guessers.SLOW_FAILURES", 4)
    monkeypatch.setattr("levels.course.grading.replaying.assigned_variants._PUBLIC_COST", 2**9)
    monkeypatch.setattr("levels.course.grading.platforms.autograders._game", _zipped_game)


@pytest.fixture
def number_claims(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make `number_claim_pack` the shipped campaign, only to test claims that ask for a number."""
    from levels.format.campaign import shipped
    from tests.earlier_levels import number_claim_pack

    monkeypatch.setattr(shipped(), "chapters", number_claim_pack().chapters)
    monkeypatch.setattr(shipped(), "_loaded", {})


_SHORT_VERDICTS: dict[str, Any] = {}


@pytest.fixture
def short_attacks() -> Iterator[None]:
    """Give the simulator far fewer steps on a blank page. Not for tests of what it finds."""
    with quick_wins(_SHORT_VERDICTS):
        yield


_FIRST_FAILURES: dict[str, Any] = {}


@pytest.fixture
def first_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    """End a page's search at its first failing run, instead of going back to the milder weathers.

    That changes which run is shown, but never whether the protocol holds.
    """
    from engine.judge.driver import _Driver

    def unless_failed(phase: Callable[[_Driver], None]) -> Callable[[_Driver], None]:
        return lambda driver: None if driver._failure else phase(driver)

    for name in ("_prove_what_is_tested", "_attack_for_longer", "_check_edge_cases"):
        monkeypatch.setattr(_Driver, name, unless_failed(getattr(_Driver, name)))
    monkeypatch.setattr("levels.typed.rulings._searched", _FIRST_FAILURES)


@pytest.fixture
def retired_levels_start(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a command start a retired level, as a pack can, instead of its successor."""
    for module in ("launch", "parser"):
        monkeypatch.setattr(f"tui.cli.{module}.current_id", str)


@pytest.fixture
def ring(monkeypatch: pytest.MonkeyPatch) -> None:
    """Show small armies on the ring, with its drawer, like those that are too large for columns."""
    monkeypatch.setattr("tui.view.generals.scene._LARGEST_ARMY", 0)


@pytest.fixture(autouse=True)
def _quick_workers(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Fork the processes that grade, where that is safe. A new process would have to load the game again.

    The grader is still pickled, as it is for a new process. `test_workers.py` starts real ones.
    """
    is_wanted = _is_in(request, "docs", "levels", "released", "tui/cli") and request.path.stem != "test_workers"
    # A fork would inherit the weaker enemy of the fixture `enemies`.
    if is_wanted and sys.platform == "linux" and {"forked_workers", "enemies"}.isdisjoint(request.fixturenames):
        from levels.course.grading.replaying import workers

        def work(pipe: Any, grader: Any, ours: Any) -> None:
            own_work(pipe, pickle.loads(pickle.dumps(grader)), ours)

        own_work = workers._work
        monkeypatch.setattr(workers, "START_METHOD", "fork")
        monkeypatch.setattr(workers, "_work", work)


@pytest.fixture
def forked_workers(monkeypatch: pytest.MonkeyPatch) -> None:
    """Fork the processes that grade, so that they inherit a test's patches."""
    if not hasattr(os, "fork"):
        pytest.skip("the workers must inherit a patch")
    monkeypatch.setattr("levels.course.grading.replaying.workers.START_METHOD", "fork")
