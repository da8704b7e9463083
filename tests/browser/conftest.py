"""A headless Chromium, a minimal web server, and a course's site on it.

A first visit compiles the game, and then again for the memory snapshot. So the tests share one snapshot, and
only those that ask for `first_visit` start without it.
"""

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from playwright.sync_api import Browser, BrowserContext, Playwright, expect, sync_playwright

from tests.browser.course import CLASS, LONG_SEARCH, PACK, SIGNED, run
from tests.browser.tab import Tab

HOST = "course.test"
"""Chromium maps this name to 127.0.0.1. Unlike localhost, it gets none of the features that need https."""
FLAGS = [
    "--disable-gpu",
    "--disable-3d-apis",  # WebGL without a GPU is slow.
    "--disable-quic",
    "--no-proxy-server",
    "--js-flags=--wasm-tiering-budget=500000000",  # Optimize only the hottest code: a tab lives for seconds.
    f"--host-resolver-rules=MAP {HOST} 127.0.0.1, MAP * ~NOTFOUND",
]
TIMEOUT_MS = 120_000
USE_SHARED_SNAPSHOT = """addEventListener("DOMContentLoaded", () => {
    if (typeof PlayerFiles === "undefined") return;
    const {loadSnapshot} = PlayerFiles.prototype;
    PlayerFiles.prototype.loadSnapshot = async function (version) {
        return await loadSnapshot.call(this, version) ?? (await fetch(`/${version}.snapshot`)).arrayBuffer();
    };
})"""
DOWNLOAD_SNAPSHOT = "storage.loadSnapshot(site.version).then(snapshot => handlers.download('all', snapshot))"


class Handler(SimpleHTTPRequestHandler):
    """Knows no MIME types but HTML and CSS, and sends no caching rules."""

    def guess_type(self, path: str) -> str:
        return {".html": "text/html", ".css": "text/css"}.get(Path(path).suffix, "application/octet-stream")

    def log_message(self, *_: object) -> None:
        self.server.requests.append(self.path)


class Server(ThreadingHTTPServer):
    """Serves `folder` at `url`, and lists the requested paths in `requests`."""

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), partial(Handler, directory=folder))
        self.folder, self.url = folder, f"http://{HOST}:{self.server_port}/"
        self.alias = f"http://127.0.0.1:{self.server_port}/policy-test"
        """This server as another origin, for testing a content policy."""
        self.requests: list[str] = []


@pytest.fixture(scope="session")
def chromium() -> str:
    return require("chromium", "chromium-browser", "google-chrome")


@pytest.fixture(scope="session", autouse=True)
def npm() -> str:
    return require("npm")


def require(*names: str) -> str:
    """The path of the first of these programs on PATH. Without one, the test is skipped, or fails in CI."""
    stop = pytest.fail if os.environ.get("CI") else pytest.skip
    return next(filter(None, map(shutil.which, names)), None) or stop(f"{names[0]} is not on PATH")


@pytest.fixture(scope="session")
def server(chromium: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    with Server(tmp_path_factory.mktemp("www")) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def device() -> dict:
    """Playwright's options for the screen. Tests override this with `parametrize`."""
    return {}


@pytest.fixture(scope="module")
def playwright() -> Iterator[Playwright]:
    """It cannot last for the session, because the phones' tests need this thread for their own event loop."""
    expect.set_options(timeout=TIMEOUT_MS)
    with sync_playwright() as playwright:
        yield playwright


@pytest.fixture(scope="module")
def shared_chromium(playwright: Playwright, chromium: str) -> Iterator[Browser]:
    with playwright.chromium.launch(executable_path=chromium, args=FLAGS) as browser:
        yield browser


@contextmanager
def watched(context: BrowserContext, server: Server) -> Iterator[BrowserContext]:
    """Close a context at the end. A script error or a request to another host fails the test."""
    urls, errors = [], []
    context.set_default_timeout(TIMEOUT_MS)
    context.on("request", lambda request: urls.append(request.url))
    context.on("weberror", lambda error: errors.append(error.error))
    with context:
        yield context
    assert [url for url in urls if not url.removeprefix("blob:").startswith((server.url, server.alias))] == []
    assert errors == []


@pytest.fixture
def first_visit(
    playwright: Playwright, chromium: str, server: Server, tmp_path: Path
) -> Iterator[BrowserContext]:
    """A new profile with a disk cache, and without the shared snapshot."""
    launch = playwright.chromium.launch_persistent_context
    with watched(launch(tmp_path / "profile", executable_path=chromium, args=FLAGS), server) as context:
        yield context


@pytest.fixture
def shared_snapshot(
    shared_chromium: Browser, server: Server, course: Path, url: str, _shared_folder: Path
) -> str:
    """A script that gives the page a snapshot if it has none. The first test of a run lets the page make it."""
    name = f"{json.loads((course / 'site/site.json').read_bytes())['version']}.snapshot"
    if not (_shared_folder / name).exists():
        with watched(shared_chromium.new_context(), server) as context:
            tab = Tab(context.new_page(), url)
            tab.sees("Your student ID")
            tab.wait_for_snapshot()
            with tab.page.expect_download() as download:
                tab.page.evaluate(DOWNLOAD_SNAPSHOT)
            download.value.save_as(course / name)
        (course / name).replace(_shared_folder / name)  # Another worker must not see half of it.
    if not (server.folder / name).exists():
        shutil.copy(_shared_folder / name, server.folder)
    return USE_SHARED_SNAPSHOT


@pytest.fixture
def browser(
    shared_chromium: Browser, shared_snapshot: str, server: Server, device: dict
) -> Iterator[BrowserContext]:
    """A private window with empty storage, in which the game starts from the shared snapshot."""
    with watched(shared_chromium.new_context(**device), server) as context:
        context.add_init_script(shared_snapshot)
        yield context


@pytest.fixture(scope="session")
def course(server: Server) -> Path:
    folder = server.folder / "CS 451"
    (folder / "week-3").mkdir(parents=True)
    (folder / "week-3/pack.toml").write_text(PACK)
    (folder / "roster.csv").write_text("id,name\nbob,Bob Kahn\n")
    (folder / "course.key").write_text("0123456789abcdef" * 4)
    run(folder, "pack week-3 -o week-3.pack")
    run(folder, f"assign week-3.pack {CLASS} -o out")
    run(folder, "page week-3.pack -o site")
    (folder / "site/long.toml").write_text(LONG_SEARCH)
    (folder / "signed.toml").write_text(SIGNED)
    return folder


@pytest.fixture
def url(server: Server, course: Path) -> str:
    return f"{server.url}CS%20451/site/"
