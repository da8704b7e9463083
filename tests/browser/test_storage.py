"""Nothing is lost without a warning, and nothing is kept that should be gone."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.course import PACK, run
from tests.browser.tab import Tab
from tests.released.data import DATA

WARNING = "This browser is not storing your progress"
RELEASED = DATA["7db26e8c"] / "browser-progress.json"
NO_STORAGE = (
    """Object.defineProperty(window, "indexedDB", {get() { throw new DOMException("", "SecurityError"); }})"""
)
FULL_DISK = """const put = IDBObjectStore.prototype.put;
IDBObjectStore.prototype.put = function (...values) {
    window.full ? this.transaction.abort() : put.apply(this, values);
}"""
STORE_AS_RELEASED = """files => new Promise(done => {
    const request = indexedDB.open("strategikon", 1);
    request.onupgradeneeded = () => {
        request.result.createObjectStore("bytecode");
        const store = request.result.createObjectStore("files", {keyPath: "path"});
        for (const [path, {modified, base64}] of Object.entries(files)) {
            const content = Uint8Array.from(atob(base64), byte => byte.charCodeAt(0));
            store.put({path: `/home/player/${path}`, modified: modified * 1000, content});
        }
    };
    request.onsuccess = () => done(request.result.close());
})"""


@pytest.fixture(scope="module")
def second_site(server, course):
    """The campaign, on the same host."""
    run(course, "page -o campaign")
    return f"{server.url}CS%20451/campaign/"


def asks_before_leaving(tab):
    return not tab.page.evaluate("dispatchEvent(new Event('beforeunload', {cancelable: true}))")


def test_without_storage_the_warning_stays_and_leaving_asks_first(browser, course, url):
    browser.add_init_script(NO_STORAGE)
    tab = Tab(browser.new_page(), url)
    tab.sees(WARNING)
    tab.click("Not now")
    assert not asks_before_leaving(tab)
    tab.choose("Open file", course / "out/bob.assignment")
    tab.sees("Bob Kahn")
    tab.make_a_move()
    assert WARNING in tab.text
    tab.photograph("no-storage")

    with tab.page.expect_event("dialog") as question:
        tab.page.evaluate("setTimeout(() => location.reload())")
    assert question.value.type == "beforeunload"
    question.value.accept()
    tab.click("Not now")
    assert WARNING in tab.text
    assert "no such file" not in tab.text


def test_a_full_disk_and_cleared_data_are_reported(browser, server, url):
    browser.add_init_script(FULL_DISK)
    tab = Tab(browser.new_page(), url)
    tab.click("Not now")
    tab.page.evaluate("window.full = true")
    tab.make_a_move()
    tab.sees(WARNING)
    assert asks_before_leaving(tab)
    tab.page.evaluate("window.full = false")
    expect(tab.page.get_by_text(WARNING)).to_be_hidden()
    assert not asks_before_leaving(tab)
    tab.page.reload()
    tab.click("Not now")
    tab.sees("enter resume")

    devtools = browser.new_cdp_session(tab.page)
    devtools.send("Storage.clearDataForOrigin", {"origin": server.url.rstrip("/"), "storageTypes": "indexeddb"})
    tab.sees(WARNING)
    assert asks_before_leaving(tab)
    with tab.page.expect_download() as saved:
        tab.click("Save progress")
    assert "transcripts/last-word-0001.jsonl" in json.loads(saved.value.path().read_text())["files"]


def test_a_republished_pack_is_picked_up(browser, server, course):
    def publish(day):
        (course / "week-4").mkdir(exist_ok=True)
        (course / "week-4/pack.toml").write_text(PACK.replace("eek-3", "eek-4").replace("01-15", f"02-{day}"))
        run(course, "pack week-4 -o week-4.pack")
        run(course, "page week-3.pack week-4.pack -o changing")

    publish(11)
    tab = Tab(browser.new_page(), f"{server.url}CS%20451/changing/?play=week-4.pack")
    tab.sees("11 Feb")
    tab.wait_until_stored()
    publish(22)
    tab.page.reload()
    tab.sees("22 Feb")
    tab.sees("week-4.pack has been updated")


def test_sites_on_one_host_are_separate_and_released_progress_opens(browser, url, second_site):
    page = browser.new_page()
    page.goto(f"{url}page.css")
    page.evaluate(STORE_AS_RELEASED, json.loads(RELEASED.read_text())["files"])
    campaign = Tab(page, second_site)
    campaign.sees("enter play")
    with campaign.page.expect_download() as saved:
        campaign.click("Save progress")
    files, released = (json.loads(file.read_text())["files"] for file in (saved.value.path(), RELEASED))
    assert {path: files[path]["base64"] for path in released} == {p: f["base64"] for p, f in released.items()}

    homework = Tab(browser.new_page(), url)
    homework.click("Not now")
    homework.make_a_move()
    homework.wait_until_stored()
    campaign.page.reload()
    campaign.sees("enter play")
    paths = "[...storage.files.keys()].join()"
    assert ("last-word" in homework.page.evaluate(paths), "last-word" in campaign.page.evaluate(paths)) == (
        True,
        False,
    )

    homework.click("Sign out")
    homework.click("Remove my work")
    homework.sees("You have signed out")
    assert homework.page.evaluate("readShared()") == []


def test_signing_out_offers_to_save_and_leaves_nothing(browser, course, url):
    tab = Tab(browser.new_page(), url)
    tab.click("Not now")
    tab.choose("Open file", course / "out/bob.assignment")
    tab.sees("Bob Kahn")
    tab.make_a_move()
    tab.click("Sign out")
    tab.click("Cancel")
    tab.press("Enter", "Predict:")

    tab.click("Sign out")
    with tab.page.expect_download() as saved:
        tab.click("Save progress first")
    tab.sees("Check that the file is in your downloads")
    tab.photograph("sign-out")
    tab.click("Remove my work")
    tab.sees("You have signed out")
    tab.click("Not now")
    tab.page.reload()
    tab.click("Not now")
    stored = "[...storage.files.values()].map(file => file.path + new TextDecoder().decode(file.content))"
    assert (
        "bob"
        not in f"{tab.page.evaluate(stored)} {tab.page.evaluate('({...localStorage})')} {tab.text}".lower()
    )

    tab.choose("Load progress", saved.value.path())
    tab.sees("Games added or updated: 1.")
    tab.page.get_by_label("What to play").select_option("week-3-bob.assignment")
    tab.sees("enter resume")


def test_correcting_an_id_offers_to_bring_the_games_along(browser, url):
    tab = Tab(browser.new_page(), url)
    tab.page.get_by_label("Your student ID").fill("aad")
    tab.press("Enter", "Student ID: aad")
    tab.make_a_move()
    tab.click("Student ID")
    tab.page.get_by_label("Your student ID").fill("ada")
    tab.press("Enter", "There is work under the ID “aad”")
    assert "All of it can move, except" not in tab.text
    tab.photograph("bring-games")
    tab.click("Yes, move it")
    tab.sees("The work of aad now belongs to ada.")
    tab.sees("is unfinished")


def test_a_draft_survives_a_reload_and_the_newer_one_is_loaded(browser, second_site, tmp_path):
    tab = Tab(browser.new_page(), f"{second_site}?play=First-Page")
    tab.sees("Names you can use")
    tab.page.mouse.click(*tab.locate("Records"))
    tab.sees("record")
    tab.press("Enter", "F2 run")
    for name in ("first", "second"):
        tab.page.keyboard.type(f"# {name} ")
        tab.sees(f"# {name}")
        tab.page.keyboard.press("Shift+Tab")
        assert tab.page.evaluate("document.activeElement === terminal.textarea")
        with tab.page.expect_download() as download:
            tab.click("Save progress")
        download.value.save_as(tmp_path / f"{name}.json")
    tab.wait_until_stored()
    tab.page.reload()
    tab.sees("Your draft of")

    tab.click("Sign out")
    tab.click("Remove my work")
    tab.sees("New here?")
    for name in ("first", "second"):
        tab.choose("Load progress", tmp_path / f"{name}.json")
        tab.sees("Drafts added or updated: 1")
        tab.click("Close")
    tab.press("Enter", "Names you can use")
    tab.page.get_by_role("button", name="Back", exact=True).click()
    tab.sees("# first # second")
    tab.photograph("desktop-editor")
