"""The site that the GitHub Pages workflow builds, served from a sub-path as a project's site is."""

import re
from pathlib import Path

from playwright.sync_api import BrowserContext

from tests.browser.blank_page_helpers import PASTE
from tests.browser.conftest import Server
from tests.browser.course import run
from tests.browser.tab import Tab
from tests.levels.typed.service.samples import text_of

WORKFLOW = Path(__file__).parents[2] / ".github/workflows/pages.yml"


def published(server: Server) -> str:
    if not (folder := server.folder / "strategikon").exists():
        [command] = re.findall(r'ARGS="(.+)"', WORKFLOW.read_text("utf-8"))
        run(server.folder, command.replace("$PACKS", ""))
        (server.folder / "site").rename(folder)
    return f"{server.url}strategikon/"


def test_the_first_level_is_played_from_a_sub_path(first_visit: BrowserContext, server: Server) -> None:
    url, first = published(server), len(server.requests)
    tab = Tab(first_visit.new_page(), url)
    tab.sees("One last letter")
    tab.press("Enter", "Outcome")
    tab.press("Space", "captures left 0 of 1")
    tab.press("Enter", "Stage 1 of 4 won")
    tab.photograph("published")
    assert all(path.startswith(("/strategikon/", "/favicon")) for path in server.requests[first:])


def test_a_protocol_is_shown_running_during_the_long_attack(browser: BrowserContext, server: Server) -> None:
    tab = Tab(browser.new_page(), f"{published(server)}?play=chronicle")
    tab.sees("Clients bring words")
    tab.press("Enter", "F2 run")
    tab.page.keyboard.press("Control+a")
    tab.page.evaluate(PASTE, text_of("raft-right"))
    tab.sees("answer(entry[1])")
    tab.press("F2", "The enemy is still trying")
    tab.sees("If it holds, you have built")
    tab.photograph("contender")
    tab.press("Escape", "F2 run")
