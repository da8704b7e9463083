"""The pool of Deno processes, with a stand-in for the simulator."""

import os
import subprocess
import sys
from itertools import count, islice
from pathlib import Path
from time import process_time

import pytest

from engine.simulator import deno_host
from engine.simulator.host import WORKER_BYTES, SimulatorUnavailableError, workers_for
from engine.simulator.workers import Workers

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("scripts")]
FOREVER = {"milliseconds": 10**9}


@pytest.fixture
def children(monkeypatch):
    """The processes that have been started."""
    started, start = [], deno_host._start_deno
    monkeypatch.setattr(deno_host, "_start_deno", lambda: started.append(start()) or started[-1])
    return started


def pool(size=2, greeting=(), is_cancelled=lambda: False, reuses_replies=False):
    return Workers(dict(greeting), is_cancelled, size, reuses_replies)


def evaluate(code):
    with pool() as workers:
        return next(workers.results([{"code": code}]))


def test_replies_are_in_order_and_a_slow_job_does_not_hold_up_the_other_worker(children):
    jobs = [{"number": number, "milliseconds": 0 if number else 100} for number in range(20)]
    with pool(greeting={"text": "é\n\u2028😀" * 50_000}) as workers:
        replies = list(workers.results(jobs))
    assert [reply["number"] for reply in replies] == list(range(20))
    assert {reply["greeting"]["text"] for reply in replies} == {"é\n\u2028😀" * 50_000}
    assert len({reply["id"] for reply in replies}) == len(children) == 2


def test_a_reply_is_reused_only_on_request_and_for_the_same_greeting_and_job():
    def worker_ids(numbers, greeting="first", reuses=False):
        with pool(1, {"text": greeting}, reuses_replies=reuses) as workers:
            return [reply["id"] for reply in workers.results({"number": each} for each in numbers)]

    (first,) = worker_ids([1])
    assert [each == first for each in worker_ids([0, 1, 2], reuses=True)] == [False, True, False]
    assert worker_ids([1], "second", reuses=True) != [first]
    assert worker_ids([1]) != [first]


def test_workers_start_only_when_there_are_jobs_for_them(children):
    with pool(8) as workers:
        assert (list(workers.results([])), children) == ([], [])
        for _ in range(3):
            list(workers.results([{}]))
        assert len(children) == 1


@pytest.mark.parametrize("size", [1, 2])
def test_abandoned_jobs_give_neither_replies_nor_errors(size):
    with pool(size) as workers:
        jobs = ({"number": number, "throws": number >= 3} for number in count())
        assert [reply["number"] for reply in islice(workers.results(jobs), 3)] == [0, 1, 2]
        assert [reply["number"] for reply in workers.results({"number": n} for n in (7, 8, 9))] == [7, 8, 9]


def test_cancelling_ends_the_iteration_and_leaving_ends_the_children(children):
    polls = count()
    with pool(is_cancelled=lambda: next(polls) > 3) as workers:
        assert list(workers.results([FOREVER] * 5)) == []
    assert [child.returncode is None for child in children] == [False, False]


def test_an_exception_is_raised_in_place_of_its_reply():
    with pool() as workers:
        replies = workers.results([{"milliseconds": 50}, {"throws": True}])
        next(replies)
        with pytest.raises(
            SimulatorUnavailableError, match=r"(?s)bug in Strategikon.*RangeError: a bug.*worker\.js"
        ):
            next(replies)


def test_an_exception_in_the_greeting_is_raised():
    with (
        pool(greeting={"throws": True}) as workers,
        pytest.raises(SimulatorUnavailableError, match="no greeting"),
    ):
        list(workers.results([{}]))


def test_a_killed_child_is_reported_and_then_replaced(children):
    with pool(1) as workers:
        list(workers.results([{}]))
        children[0].kill()
        with pytest.raises(SimulatorUnavailableError, match=r"stopped unexpectedly .* Try again"):
            list(workers.results([FOREVER]))
        assert len(list(workers.results([{}]))) == 1


def test_a_missing_deno_is_reported_with_the_fix(monkeypatch):
    monkeypatch.setitem(sys.modules, "deno", None)
    monkeypatch.setenv("PATH", "")
    with pytest.raises(SimulatorUnavailableError, match=r"not installed.*pip install"):
        evaluate("")


def test_without_the_package_deno_is_taken_from_the_path(monkeypatch):
    expected = evaluate("6 * 7")
    monkeypatch.setenv("PATH", str(Path(deno_host.find_deno()).parent))
    monkeypatch.setitem(sys.modules, "deno", None)
    assert evaluate("6 * 7") == expected


@pytest.mark.skipif(sys.platform == "win32", reason="needs a shell script")
@pytest.mark.parametrize(
    ("script", "problem"),
    [
        ("echo deno 1.46.3", "is version 1.46.3"),
        ("echo deno 3.0.0", "is version 3"),
        ("exit 1", "does not start"),
    ],
)
def test_an_unsuitable_deno_on_the_path_is_named(monkeypatch, tmp_path, script, problem):
    (tmp_path / "deno").write_text(f"#!/bin/sh\n{script}\n", "utf-8")
    (tmp_path / "deno").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setitem(sys.modules, "deno", None)
    with pytest.raises(SimulatorUnavailableError, match=problem):
        evaluate("")


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces the limit")
def test_a_limit_on_the_address_space_is_named(scripts):
    code = f"""{GAME}
import resource
from engine.simulator.host import SimulatorUnavailableError
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
resource.setrlimit(resource.RLIMIT_AS, (2**31, 2**31))
try:
    list(pool.results([{{"code": ""}}]))
except SimulatorUnavailableError as error:
    print(error)"""
    message = subprocess.check_output([sys.executable, "-c", code, scripts], encoding="utf-8")
    assert "`ulimit -v` limits its address space to 2 GiB" in message
    assert "reinstall" not in message


def test_a_broken_deno_is_reported_with_the_fix(monkeypatch, scripts):
    monkeypatch.setattr(deno_host, "find_deno", lambda: str(scripts / "worker.js"))
    with pytest.raises(SimulatorUnavailableError, match=r"cannot start.*pip install"):
        evaluate("")


def test_the_child_has_no_permissions_ignores_the_users_settings_and_is_silent(monkeypatch, scripts, capfd):
    home = scripts / "home"
    (home / ".npmrc").mkdir(parents=True)
    for name in ("HOME", "XDG_CACHE_HOME", "DENO_DIR", "DENO_COVERAGE_DIR"):
        monkeypatch.setenv(name, str(home))
    monkeypatch.setenv("DENO_V8_FLAGS", "--no-such-flag")
    monkeypatch.setenv("NODE_OPTIONS", "--require=./missing.js")
    for name in ("deno.json", "deno.lock", "package.json"):
        (scripts / name).write_text("{ broken")
    before = set(scripts.rglob("*"))
    code = """console.log("out"); console.error("error");
        const names = ["read", "write", "net", "env", "sys", "run", "ffi"];
        export default names.filter((name) => Deno.permissions.querySync({ name }).state === "granted");"""
    assert evaluate(code) == []
    assert (set(scripts.rglob("*")), capfd.readouterr()) == (before, ("", ""))


def test_the_childs_cpu_time_is_counted():
    before = deno_host.cpu_seconds() - process_time()
    used = evaluate("while (process.cpuUsage().user < 1e5); export default process.cpuUsage().user / 1e6;")
    assert deno_host.cpu_seconds() - process_time() - before >= used


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no sessions")
def test_the_child_is_not_in_the_terminals_session(children):
    with pool() as workers:
        list(workers.results([{}]))
        assert os.getsid(children[0].pid) != os.getsid(0)


GAME = """
import os, sys
from pathlib import Path
from engine.simulator import deno_host, workers
deno_host.SCRIPTS = Path(sys.argv[1])
pool = workers.Workers({}, lambda: False)
"""


@pytest.mark.soak
@pytest.mark.skipif(sys.platform == "win32", reason="needs an inherited pipe")
def test_a_child_in_an_endless_job_ends_when_the_game_is_killed(scripts):
    """The child inherits a copy of the game's output, which stays open for as long as either lives."""
    code = f"""{GAME}
import functools, subprocess
subprocess.Popen = functools.partial(subprocess.Popen, pass_fds=[os.dup(1)])
list(pool.results([{{}}]))
polls = iter(range(5))
pool._is_cancelled = lambda: next(polls, None) is None and os.kill(os.getpid(), 9)
list(pool.results([{FOREVER}]))"""
    done = subprocess.run([sys.executable, "-c", code, scripts], capture_output=True, timeout=60)
    assert (done.returncode, done.stderr) == (-9, b"")


@pytest.mark.soak
@pytest.mark.skipif(sys.platform != "linux", reason="ru_maxrss has other units")
def test_a_child_that_keeps_growing_is_stopped_below_its_memory_limit(scripts):
    code = f"""{GAME}
import resource
from engine.simulator.host import SimulatorUnavailableError
try:
    list(pool.results([{{"code": "const all = []; for (;;) all.push(new Array(100).fill(all.length));"}}]))
except SimulatorUnavailableError as error:
    assert "out of memory" in str(error)
    print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024)"""
    assert int(subprocess.check_output([sys.executable, "-c", code, scripts])) < min(WORKER_BYTES, 400e6)


def test_the_number_of_workers_fits_the_cores_and_the_memory():
    machines = [(2, 16), (8, 4), (8, 0.5), (128, 512)]
    assert [workers_for(cores, int(gibibytes * 2**30)) for cores, gibibytes in machines] == [2, 5, 1, 16]
