"""The loading screen, and the snapshot that makes a return visit fast."""

from playwright.sync_api import expect

from tests.browser.tab import Tab

DAMAGE = """async () => {
    const snapshot = await storage.loadSnapshot(site.version);
    new Uint8Array(snapshot)[snapshot.byteLength >> 1] ^= 1;
    await storage.saveSnapshot(site.version, snapshot);
}"""
MAKE_STALE = "storage.loadSnapshot(site.version).then(snapshot => storage.saveSnapshot('earlier', snapshot))"
CONTAINS = """async text =>
    new TextDecoder("latin1").decode(await storage.loadSnapshot(site.version)).includes(text)"""


def python(tab, code):
    return tab.page.workers[0].evaluate("code => evaluate(code)", code)


def restored(tab):
    """Reload the page, and return whether it has started from a snapshot."""
    tab.page.reload()
    tab.sees("Student ID: ada-lovelace")
    return python(tab, "'tui.web.page.snapshot' in sys.modules")


def test_the_title_picture_is_shown_before_any_script_arrives(browser, url):
    browser.route("**/*.js*", lambda route: route.abort())
    tab = Tab(browser.new_page(), url)
    expect(tab.page.locator("#cover svg")).to_be_in_viewport()
    tab.sees("Many generals, one decision")
    tab.photograph("loading")


def test_a_return_visit_uses_a_snapshot_unless_it_is_stale_or_damaged(first_visit, course, url):
    script = (course / "site/worker.js").read_bytes() + b"self.evaluate = (code) => python.runPython(code);"
    first_visit.route("**/worker.js", lambda route: route.fulfill(body=script))
    tab = Tab(first_visit.new_page(), url)
    tab.page.get_by_label("Your student ID").fill("ada-lovelace")
    tab.press("Enter", "Student ID: ada-lovelace")
    tab.wait_for_snapshot()
    assert (tab.page.evaluate(CONTAINS, "Narses"), tab.page.evaluate(CONTAINS, "ada-lovelace")) == (True, False)

    numbers = []
    for _ in range(2):
        assert restored(tab)
        numbers += python(tab, "import os, random; f'{random.random()} {os.urandom(8).hex()}'").split()
    assert len(set(numbers)) == 4
    tab.make_a_move()
    tab.press("Escape", "enter resume")
    with tab.page.expect_download():
        tab.press("e", "It is in your downloads")

    tab.page.evaluate(DAMAGE)
    assert not restored(tab)
    tab.sees("enter resume")
    tab.wait_for_snapshot()
    assert restored(tab)
    tab.page.evaluate(MAKE_STALE)
    assert not restored(tab)
