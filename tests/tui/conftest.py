"""Shared fixtures for screen tests: a neutral environment, a UI thread guard and shorter searches."""

import asyncio
from collections.abc import Callable, Iterator
from functools import lru_cache
from pathlib import Path
from typing import Any

import pytest
from textual import _callback, constants
from textual._compositor import Compositor
from textual.css.stylesheet import Stylesheet
from textual.pilot import Pilot
from textual.widget import Widget

from levels.store.home import Home
from tests.quick_wins import quick_wins
from tests.tui import ui_thread
from tests.tui.small_pack import PACK

# A test has no terminal, so nothing tells how many colours it has.
constants.COLOR_SYSTEM = "truecolor"


@pytest.fixture(autouse=True, scope="session")
def _shared_css() -> Iterator[None]:
    """Parse each style sheet once per theme. Textual parses all of them again for each app and new screen."""
    parse, parsed = Stylesheet._parse_rules, {}

    def cached(sheet: Stylesheet, *args: Any, **kwargs: Any) -> Any:
        rules = parsed.setdefault(tuple(sheet._variables.items()), {})
        key = args, tuple(kwargs.items())
        if key not in rules:
            rules[key] = parse(sheet, *args, **kwargs)
        return rules[key]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Stylesheet, "_parse_rules", cached)
        yield


@pytest.fixture(autouse=True, scope="session")
def _cached_signatures() -> Iterator[None]:
    """Textual inspects a callback's signature again for each widget that Pilot waits for."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(_callback, "_count_parameters", lru_cache(32)(_callback._count_parameters))
        yield


@pytest.fixture(autouse=True, scope="session")
def _wait_for_busy_widgets() -> Iterator[None]:
    """Pilot waits for a screen by sending a message to each widget, which wakes up all the idle ones."""

    async def wait(pilot: Pilot[Any], timeout: float = 30.0) -> bool:
        app = pilot.app
        if not app.screen_stack:
            return False
        widgets = app.screen.walk_children(Widget)
        busy = [
            each for each in widgets if each.message_queue_size or each._next_callbacks or not each.is_mounted
        ]
        pending, done = set(), asyncio.Event()

        def answer(node: Any) -> None:
            pending.remove(node)
            if not pending:
                done.set()

        pending.update(node for node in (app, app.screen, *busy) if node.call_later(answer, node))
        if pending:
            tasks = [asyncio.create_task(event.wait()) for event in (done, app._exception_event)]
            finished, _ = await asyncio.wait(tasks, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
            for task in tasks:
                task.cancel()
            assert finished, f"No answer from {pending}"
        return True

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Pilot, "_wait_for_screen", wait)
        yield


@pytest.fixture(autouse=True)
def plain_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    """NO_COLOR, TEXTUAL_THEME and their like would change every picture."""
    for name in ("NO_COLOR", "TEXTUAL_THEME", "TEXTUAL_ANIMATIONS", "COLORTERM", "TEXTUAL_COLOR_SYSTEM",
                 "STRATEGIKON_HOME", "LC_ALL", "LC_CTYPE"):  # fmt: skip
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("LANG", "C.UTF-8")


@pytest.fixture
def unpainted(monkeypatch: pytest.MonkeyPatch) -> None:
    """Paint the screen only when the test reads it or takes a screenshot.

    Without a terminal each change is painted and thrown away; that took a third of the time of the stories.
    """

    render = Compositor.render_update

    def screenshots_only(compositor: Compositor, *given: Any, **named: Any) -> Any:
        if named.get("full"):
            return render(compositor, *given, **named)
        compositor._dirty_regions.clear()
        return None

    monkeypatch.setattr(Compositor, "render_update", screenshots_only)


@pytest.fixture
def no_campaign(monkeypatch: pytest.MonkeyPatch) -> None:
    """Start on a blank screen, for tests that at once show one of their own."""
    monkeypatch.delattr("tui.app.main.StrategikonApp.get_default_screen")


@pytest.fixture
def ordered_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make `Pilot.press` wait for each key's move. Textual guesses from CPU use, which fails under load."""
    from tests.tui.app.screens.player import Player

    async def press(pilot: Any, *keys: str) -> None:
        player = Player(pilot.app, pilot)
        await player.strike(*keys)
        await player.settled()

    monkeypatch.setattr("textual.pilot.Pilot.press", press)


@pytest.fixture
def quick_pages(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Judge pages by a short attack, without a proof in the background. `tests/campaign` does the rest."""
    monkeypatch.setattr("tui.app.screens.typed.editor.search.awaits_proof", lambda win: False)
    with quick_wins():
        yield


@pytest.fixture(scope="package")
def _watched_oracle() -> Iterator[list[str]]:
    with pytest.MonkeyPatch.context() as patch:
        yield ui_thread.watch(patch)


@pytest.fixture(autouse=True)
def ui_thread_calls(_watched_oracle: list[str], monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """Fail any test in which the app plays a move or runs the oracle on the UI thread."""
    # On a busy machine an ordinary move must not count as a slow one.
    monkeypatch.setattr("tui.app.screens.worker.HOLD_SECONDS", 10.0)
    _watched_oracle.clear()
    yield _watched_oracle
    assert not _watched_oracle, f"Called on the UI thread: {_watched_oracle[0]}"


@pytest.fixture
def small_app(tmp_path: Path) -> Callable[..., Any]:
    """An app with three levels: `small_app(start="lies", ...)`."""
    from tui.app.main import StrategikonApp

    def make(**given: Any) -> StrategikonApp:
        app = StrategikonApp(**{"home": Home(tmp_path), "pack": PACK, "lesson": PACK.ids, **given})
        app.animation_level = "none"
        return app

    return make
