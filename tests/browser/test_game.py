"""The game's web page, served from a subfolder over plain HTTP. Tests are long because startup is slow."""

from pathlib import Path

from playwright.sync_api import BrowserContext, expect

from tests.browser.conftest import Server
from tests.browser.course import CLASS, grade
from tests.browser.tab import Tab


def test_play_reload_submit_and_move_to_another_browser(
    first_visit: BrowserContext, server: Server, course: Path, url: str, tmp_path: Path, shared_snapshot: str
) -> None:
    tab = Tab(first_visit.new_page(), url)
    expect(tab.page.get_by_role("progressbar")).to_be_visible()
    tab.page.get_by_label("Your student ID").fill("ada")
    tab.press("Enter", "Student ID: ada")
    tab.press("Enter", "Two armies besiege")
    tab.sees("captures left 1 of 1")
    tab.press("Space", "captures left 0 of 1")
    tab.press("Enter", "Narses slept")
    tab.press("Enter", "Predict:")
    tab.press("Escape", "enter run")
    tab.press("Enter", "‹2. ")
    tab.press("Space", "captures left 0 of 1")
    tab.press("Enter", "Narses charged alone")
    tab.press("Enter", "cunning plan")
    tab.press("Enter", "‹2. ")
    tab.press("Enter", "‹3. ")
    tab.press("Space", "captures left 0 of 1")
    tab.press("Enter", "were decoys")

    first_visit.add_init_script(shared_snapshot)
    server.requests.clear()
    tab.page.reload()
    tab.sees("10 of 20 points so far")
    assert "/CS%20451/site/site.json" in server.requests
    assert [path for path in server.requests if "pyodide" in path or path.endswith(".zip")] == []
    with tab.page.expect_download() as submission:
        tab.press("e", "It is in your downloads")
    mark = grade(course, submission.value)["last-word"]
    assert (mark["student"], mark["stars"], mark["points"]) == ("ada", 3, 10)

    with tab.page.expect_download() as saved:
        tab.click("Save progress")
    saved.value.save_as(progress := tmp_path / "progress.json")

    # A second tab waits. It takes over with empty storage, like a new browser.
    second = Tab(first_visit.new_page(), url)
    second.sees("The game is open in another tab")
    tab.page.evaluate("storage.update([...storage.files.keys()].map(path => ({path})))")
    tab.page.close()
    second.click("Not now")
    second.sees("You can earn")
    second.choose("Load progress", course / "roster.csv")
    second.sees("roster.csv is not a progress file")
    second.choose("Load progress", progress)
    second.sees("Games added or updated: 1.")
    second.sees("10 of 20 points so far")
    second.sees("Student ID: ada")


def test_assignment_exam_oracle_and_war_room(
    browser: BrowserContext, server: Server, course: Path, url: str
) -> None:
    tab = Tab(browser.new_page(), url)
    tab.click("Not now")
    tab.choose("Open file", course / "roster.csv")
    tab.sees("roster.csv cannot be played")
    tab.drop(course / "out/bob.assignment")
    tab.sees("Bob Kahn")
    tab.press("ArrowDown", "Ten questions")
    tab.press("Enter", "enter begin")
    tab.press("Enter", "? · · · · · · · · ·")
    tab.press("Space", "enter submit")
    tab.press("Enter", "right so far")
    right = int("1 right so far" in tab.text)
    tab.press("Escape", "Bob Kahn")
    with tab.page.expect_download() as submission:
        tab.press("e", "week-3-bob.jsonl")
    mark = grade(course, submission.value, CLASS)["exam-17"]
    assert mark["reason"] == f"{right} of 10 answers right, 9 unanswered"
    assert (mark["student"], mark["points"]) == ("bob", right)
    tab.press("Escape", "q quit")
    tab.press("q", "You have left the game")
    tab.click("Start again")
    tab.sees("Bob Kahn")

    tab.drop(course / "site/long.toml")
    tab.sees("You are the scheduler")
    tab.press("v", "positions")
    tab.press("v", "The oracle is off")

    tab.drop(course / "signed.toml")
    tab.sees("C writes two letters")
    tab.press("Escape", "War room")
    tab.press("ArrowDown", "How many rounds")
    tab.page.keyboard.press("ArrowLeft")
    tab.press("s", "Save as a level")
    tab.page.keyboard.type("mine")
    with tab.page.expect_download() as level:
        tab.press("Enter", "mine.toml is in your downloads")
    assert "depth = 0" in level.value.path().read_text()

    # The content policy also binds the worker. Under another name, our own server counts as another host.
    request = """url => new Promise(resolve => {
        addEventListener("securitypolicyviolation", event => resolve(event.effectiveDirective));
        const request = new XMLHttpRequest();
        request.onloadend = () => setTimeout(resolve, 5000, "allowed");
        request.open("GET", url);
        request.send();
    })"""
    for scope in (tab.page, tab.page.workers[0]):
        assert scope.evaluate(request, server.alias) == "connect-src"


def test_stop_ends_a_search_when_the_browser_cannot_pause_it(
    first_visit: BrowserContext, course: Path, url: str
) -> None:
    script = b"delete WebAssembly.Suspending; delete WebAssembly.promising;\n"
    first_visit.route(
        "**/worker.js", lambda route: route.fulfill(body=script + (course / "site/worker.js").read_bytes())
    )
    tab = Tab(first_visit.new_page(), f"{url}?play=long.toml")
    tab.sees("step 0")
    tab.press("Enter", "step 1")
    expect(tab.page.locator("#busy")).to_be_hidden()
    tab.press("v", "The game is thinking")
    tab.click("Stop")
    tab.sees("enter play")
    tab.press("w", "long is unfinished")
    tab.press("g", "step 1")
    tab.press("Enter", "step 2")


def test_a_link_opens_the_running_cluster_and_find_a_bug_works(browser: BrowserContext, url: str) -> None:
    tab = Tab(browser.new_page(), f"{url}?play=raft-cluster")
    tab.sees("S1 leads term 1")
    tab.press("p", "H heal")
    tab.press("b", "forgets its vote")
    tab.press("Enter", "steps simulated")
    tab.press("Escape", "The search was stopped")
    tab.press("Enter", "the bug forget-vote: a server")


def test_an_incomplete_upload_names_the_file(browser: BrowserContext, url: str) -> None:
    browser.route("**/*.wasm", lambda route: route.fulfill(body="cut off"))
    tab = Tab(browser.new_page(), url)
    tab.sees("pyodide.asm.wasm: the file is incomplete")
    tab.sees("Start again")
