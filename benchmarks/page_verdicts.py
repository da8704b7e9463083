"""Verdicts on samples of `chronicle` in the browser, with all cores. It needs what `page` needs.

`SAMPLES` is a glob pattern that selects the wrong protocols; by default, every fifth is used.
"""

import json
import os
from collections.abc import Iterator, Sequence
from fnmatch import fnmatch
from pathlib import Path
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Final, NamedTuple

import engine
from benchmarks.page import FLAGS, build, find_chromium, serving
from benchmarks.report import Figure, percentile_90
from tests.levels.typed.service.samples import WRONG, text_of

BASELINE_AIM: Final = 0.5
_RUN_PYTHON: Final = "\nself.runPython = (code) => python.runPythonAsync(code);"
_JUDGE: Final = """
import asyncio, json
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import rule, tidied

page = page_of(shipped().level("chronicle"))

async def judge(text):
    await asyncio.sleep(0)  # Python can pause only once the event loop has resumed it.
    verdict = rule(page, tidied(text)).verdict
    return json.dumps([verdict.holds, verdict.simulated])
"""


class _Result(NamedTuple):
    """`seconds` are by the clock. `cpu_seconds` are those of all of Chromium."""

    holds: bool | None
    steps: int
    seconds: float
    cpu_seconds: float


def figures() -> Iterator[Figure]:
    if not (chromium := find_chromium()):
        yield Figure("browser, tested win of Raft", None, 5, "s", "needs Chromium and Playwright")
        return
    pattern = os.environ.get("SAMPLES")
    names = [name for name in WRONG if fnmatch(name, pattern)] if pattern else list(WRONG)[::5]
    with TemporaryDirectory() as folder, serving(folder) as url:
        build(Path(engine.__file__).parents[1], Path(folder, "site"))
        with Path(folder, "site/worker.js").open("a", encoding="utf-8") as script:
            script.write(_RUN_PYTHON)
        win, *others = _judged(chromium, f"{url}site/", ["raft-right", *names])
    note = f"{win.steps:,} steps, {win.cpu_seconds:.1f} s of CPU time"
    yield Figure("browser, tested win of Raft", win.seconds if win.holds else None, 5, "s", note)
    yield Figure("browser, CPU time of a step of Raft", win.cpu_seconds / win.steps * 1e6, 2.5, "µs")
    refuted = [each for each in others if each.holds is False]
    yield percentile_90("browser, nine in ten refutations", [each.seconds for each in refuted], 2, "s")
    yield percentile_90("browser, the same in CPU time", [each.cpu_seconds for each in refuted], 2, "s")
    yield Figure("browser, wrong protocols that are not refuted", len(others) - len(refuted), 0, "samples")


def _judged(chromium: str, url: str, names: Sequence[str]) -> Iterator[_Result]:
    from playwright.sync_api import sync_playwright

    with (
        sync_playwright() as playwright,
        playwright.chromium.launch(executable_path=chromium, args=FLAGS) as browser,
    ):
        tab, devtools = browser.new_page(), browser.new_browser_cdp_session()
        tab.set_default_timeout(600_000)

        def cpu_seconds() -> float:
            return sum(each["cpuTime"] for each in devtools.send("SystemInfo.getProcessInfo")["processInfo"])

        tab.goto(url)
        tab.wait_for_selector("#cover", state="hidden")
        tab.wait_for_timeout(5000)
        while len(tab.workers) > 1:  # The second one makes the memory snapshot.
            tab.wait_for_timeout(500)
        (python,) = tab.workers
        python.evaluate("code => runPython(code)", _JUDGE)
        for name in names:
            call = f"await judge({text_of(name)!r})"
            began, used = perf_counter(), cpu_seconds()
            holds, steps = json.loads(python.evaluate("code => runPython(code)", call))
            yield _Result(holds, steps, perf_counter() - began, cpu_seconds() - used)
