"""The enemy's simulator in Web Workers."""

import json
from pathlib import Path
from typing import Any

from playwright.sync_api import BrowserContext

from tests.browser.blank_page_helpers import PASTE
from tests.browser.tab import Tab
from tests.levels.typed.senate import samples as senate
from tests.levels.typed.service.samples import WRONG, text_of

STAND_IN = Path(__file__).parents[1] / "engine/simulator/stand_in.js"
# Tasks start eagerly, and Python can pause only once the event loop has resumed it.
RUN_PYTHON = (
    "self.runPython = (code) => python.runPythonAsync(`import asyncio; await asyncio.sleep(0)\\n${code}`);"
)
USE_STAND_IN = f"""
import json, shutil
from itertools import count
from pathlib import Path
from engine.simulator.workers import SimulatorUnavailableError, Workers
from tui.web.page import enemy_host

folder = Path(shutil.copytree(enemy_host.SCRIPTS, "/tmp/js"))
(folder / "nested").mkdir()
(folder / "nested/stand_in.js").write_text({STAND_IN.read_text("utf-8")!r})
(folder / "worker.js").write_text('export {{ handle }} from "./nested/stand_in.js";')
enemy_host.SCRIPTS = folder

def results(jobs, size=2, is_cancelled=lambda: False):
    try:
        with Workers({{"text": "é😀"}}, is_cancelled, size) as workers:
            return json.dumps(list(workers.results(jobs)))
    except SimulatorUnavailableError as error:
        return json.dumps(str(error))
"""
JUDGE = """
import json
from engine.checker.search.verdict_data import to_data
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import rule, tidied

def judge(text, id="chronicle"):
    ruling = rule(page_of(shipped().level(id)), tidied(text))
    return json.dumps([ruling.verdict.holds, ruling.verdict.simulated, to_data(ruling.verdict, ruling.setups)])
"""


class Console(Tab):
    """A tab in which a test can run Python, as a job of the game would."""

    def __init__(self, browser: BrowserContext, course: Path, url: str, before: str = "") -> None:
        script = (course / "site/worker.js").read_text("utf-8")
        script = f"{before}\n{script}\n{RUN_PYTHON}"
        browser.route("**/worker.js", lambda route: route.fulfill(body=script))
        super().__init__(browser.new_page(), f"{url}?play=raft-cluster")
        self.sees("S1 leads term 1")
        self.worker = self.page.workers[0]

    def python(self, code: str) -> Any:
        """The value of the last line, which is JSON or None."""
        return json.loads(self.worker.evaluate("code => runPython(code)", code) or "null")


def test_jobs_run_in_web_workers_while_keys_work(browser: BrowserContext, course: Path, url: str) -> None:
    tab = Console(browser, course, url)
    tab.python(USE_STAND_IN)
    replies = tab.python("results({'number': n, 'milliseconds': 0 if n else 300} for n in range(20))")
    assert [(each["number"], each["greeting"]["text"]) for each in replies] == [(n, "é😀") for n in range(20)]
    assert len({each["id"] for each in replies}) == 2
    assert tab.python("results([{'code': 'export default [1, null]'}])") == [[1, None]]
    error = tab.python("results([{}, {'throws': True}])")
    assert all(part in error for part in ("bug in Strategikon", "RangeError: a bug", "stand_in.js"))
    cores = tab.page.evaluate("navigator.hardwareConcurrency")
    assert tab.python("json.dumps(enemy_host.BrowserHost().capacity())") == min(cores, 10)

    endless = "stop = False; results(({'milliseconds': 100} for _ in count()), 1, lambda: stop)"
    tab.worker.evaluate("code => { self.attack = runPython(code); }", endless)
    tab.press("p", "H heal")
    tab.python("stop = True")
    assert isinstance(json.loads(tab.worker.evaluate("attack")), list)


def test_a_browser_without_jspi_says_that_the_enemy_cannot_run(
    first_visit: BrowserContext, course: Path, url: str
) -> None:
    tab = Console(first_visit, course, url, "delete WebAssembly.Suspending; delete WebAssembly.promising;")
    tab.python(USE_STAND_IN)
    assert "lacks JavaScript Promise Integration" in tab.python("results([{}])")


def test_verdicts_are_the_same_as_in_the_terminal(browser: BrowserContext, course: Path, url: str) -> None:
    tab, terminal = Console(browser, course, url), {}
    tab.press("Space", "paused")
    tab.python(JUDGE)
    started = []
    tab.page.on("worker", lambda worker: started.append(worker))
    exec(JUDGE, terminal)
    for name in ("raft-right", *list(WRONG)[::40]):
        holds, steps, data = tab.python(f"judge({text_of(name)!r})")
        assert [holds, steps, data] == json.loads(terminal["judge"](text_of(name))), name
        assert (holds, steps > 0) == (name not in WRONG, True), name
    betrayed = senate.text_of("pbft-wrong-seal-has-no-phase")
    assert tab.python(f"judge({betrayed!r}, 'senate')") == json.loads(terminal["judge"](betrayed, "senate"))
    assert len(started) > 1  # One makes the memory snapshot.


def test_raft_wins_and_the_web_workers_end(browser: BrowserContext, url: str) -> None:
    tab = Tab(browser.new_page(), f"{url}?play=chronicle")
    tab.sees("Clients bring words")
    tab.press("Enter", "F2 run")
    tab.page.keyboard.press("Control+a")
    tab.page.evaluate(PASTE, text_of("raft-right"))
    tab.sees("answer(entry[1])")
    tab.press("F2", "Tested, not proved")
    while len(tab.page.workers) > 1:
        tab.page.wait_for_timeout(100)
