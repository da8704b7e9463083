"""The browser version: its size, and how fast it starts beside the page of an earlier release.

Timing needs git, Chromium on PATH and Playwright, which `make browser` installs.
"""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from importlib.util import find_spec
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from threading import Thread
from typing import Any, NamedTuple

from benchmarks.compare import unpacked
from benchmarks.report import Figure

RUNS = 3
RELEASE = "034dd25c"
ROOT = Path(__file__).parents[1]
FLAGS = ["--disable-gpu", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
AIMS = dict.fromkeys(("first visit, title", "return visit, title", "return visit, first board"), 1.1)
_SHOWS = """text => Array.from({length: terminal.rows}, (_, y) => terminal.buffer.active.getLine(y))
    .some(line => line.translateToString().includes(text))"""


class Cost(NamedTuple):
    """CPU seconds since the page was opened."""

    python: float
    chromium: float


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def figures() -> Iterator[Figure]:
    """The size, then each start as a ratio to the release. The two pages take turns."""
    with TemporaryDirectory() as name:
        folder = Path(name)
        try:
            built = build(ROOT, folder / "now")
            note = f"{built['bytes'] / 1e6:.1f} MB uncompressed"
            yield Figure("page, gzipped", built["compressed_bytes"] / 1e6, 13, "MB", note)
            build(unpacked(RELEASE, folder), folder / "before")
        except subprocess.CalledProcessError as error:
            yield Figure("page, start", None, 1, "times", error.stderr.strip())
            return
        if not (chromium := find_chromium()):
            yield Figure("page, start", None, 1, "times", "needs Chromium and Playwright")
            return
        with serving(name) as url:
            runs = [[_visits(chromium, f"{url}{site}/") for site in ("now", "before")] for _ in range(RUNS)]
    for at, (what, aim) in enumerate(AIMS.items()):
        now, before = (
            Cost(*map(median, zip(*(run[site][at] for run in runs), strict=True))) for site in (0, 1)
        )
        note = f"{now.python:.1f} s against {before.python:.1f} s at {RELEASE}"
        note += f"; all of Chromium: {now.chromium:.1f} s against {before.chromium:.1f} s"
        ratio = now.python / before.python if before.python else None
        yield Figure(f"page, {what}", ratio, round(aim, 3), "times", note)


def find_chromium() -> str:
    """Its path; "" if it or Playwright is missing."""
    found = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), "")
    return found if find_spec("playwright") else ""


@contextmanager
def serving(folder: str) -> Iterator[str]:
    """Serve a folder, and yield its URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_QuietHandler, directory=folder)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def _run(*command: object, cwd: Path) -> str:
    return subprocess.run([*map(str, command)], cwd=cwd, capture_output=True, text=True, check=True).stdout


def build(source: Path, site: Path) -> Any:
    return json.loads(_run(sys.executable, "-m", "strategikon", "page", "-o", site, "--json", cwd=source))


def _visits(chromium: str, url: str) -> list[Cost]:
    """The costs for `AIMS`, in a new profile. The browser is restarted between the visits."""
    with TemporaryDirectory() as profile:
        return [*_visit(chromium, profile, url, first=True), *_visit(chromium, profile, url, first=False)]


def _visit(chromium: str, profile: str, url: str, first: bool) -> Iterator[Cost]:
    from playwright.sync_api import sync_playwright

    with (
        sync_playwright() as playwright,
        playwright.chromium.launch_persistent_context(profile, executable_path=chromium, args=FLAGS) as context,
    ):
        tab, devtools = context.pages[0], context.browser.new_browser_cdp_session()
        tab.set_default_timeout(600_000)

        def cpu_times() -> dict[int, float]:
            processes = devtools.send("SystemInfo.getProcessInfo")["processInfo"]
            return {each["id"]: each["cpuTime"] for each in processes}

        def cost_until(text: str) -> Cost:
            tab.wait_for_function(_SHOWS, arg=text, polling=20)
            spent = {id: seconds - before.get(id, 0) for id, seconds in cpu_times().items()}
            return Cost(_worker_seconds(spent), sum(spent.values()))

        tab.wait_for_timeout(3000)  # Let Chromium finish its own startup.
        before = cpu_times()
        tab.goto(url)
        tab.wait_for_selector("#cover", state="hidden")
        yield cost_until("enter play")
        if first:
            # Let both pages fill their caches: one has a second worker, and the other a timer of 10 s.
            tab.wait_for_timeout(15_000)
            while len(tab.workers) > 1:
                tab.wait_for_timeout(500)
            tab.wait_for_timeout(2000)
        else:
            tab.keyboard.press("Enter")
            yield cost_until("Goal:")


def _worker_seconds(processes: Iterable[int]) -> float:
    """The CPU time of the web workers in these processes; 0 except on Linux."""
    nanoseconds = 0
    for process in processes:
        for thread in Path(f"/proc/{process}/task").glob("*"):
            with suppress(OSError):  # The thread has ended.
                if (thread / "comm").read_text().startswith("DedicatedWorker"):
                    nanoseconds += int((thread / "schedstat").read_text().split()[0])
    return nanoseconds / 1e9
