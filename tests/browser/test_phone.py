"""The phone page in Chromium, against the real room and server."""

from contextlib import AsyncExitStack

import pytest
from playwright.async_api import async_playwright, expect

from levels.lecture.room.lecture import restore, save
from levels.lecture.room.room import MAX_PLAYERS, Room
from tui.web.phones.address import Address
from tui.web.phones.server import Server

FLAGS = ["--disable-gpu", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
SENT = "Sent. You can still change it."


class Hall:
    """A host that can restart on the same port, and the phones that visit it."""

    def __init__(self, browser):
        self.browser, self.room, self.address = browser, Room(seed=1), Address(port=0)
        self.running, self.errors, self.urls = AsyncExitStack(), [], []

    async def start(self):
        self.server = await self.running.enter_async_context(Server(self.room, self.address))
        self.address = self.server.address

    async def stop(self):
        await self.running.aclose()

    def ask(self, question="Can they agree?", options=("Yes", "No"), seconds=None):
        self.room.ask(question, options)
        self.server.publish(seconds=seconds)

    async def phone(self):
        size = {"width": 390, "height": 844}
        context = await self.browser.new_context(viewport=size, is_mobile=True, has_touch=True)
        context.on("weberror", lambda error: self.errors.append(error.error))
        context.on(
            "console", lambda line: "Content Security Policy" in line.text and self.errors.append(line.text)
        )
        context.on("request", lambda request: self.urls.append(request.url))
        return await context.new_page()

    async def join(self, page=None):
        page = page or await self.phone()
        await page.goto(self.address.join_url(self.room.code))
        await expect(page.get_by_role("heading")).not_to_have_text("Join the room")
        return page

    async def view(self, page):
        """The room's view for this phone, once the phone shows it."""
        view = self.room.view(await page.evaluate("token"))
        await expect(page.get_by_role("heading")).to_have_text(view["title"])
        await expect(page.locator("#texts p")).to_have_text(view["texts"])
        await expect(page.locator("legend")).to_have_text([question["text"] for question in view["questions"]])
        return view


@pytest.fixture
async def hall(chromium):
    expect.set_options(timeout=30_000)
    async with async_playwright() as playwright:
        hall = Hall(await playwright.chromium.launch(executable_path=chromium, args=FLAGS))
        await hall.start()
        yield hall
        await hall.browser.close()
        await hall.stop()
    assert hall.errors == []
    assert [url for url in hall.urls if not url.startswith(hall.address.url)] == []


def option(page, name):
    return page.get_by_role("radio", name=name, exact=True)


async def says(page, text):
    await expect(page.get_by_role("status")).to_contain_text(text)


async def test_four_phones_play_a_game_with_large_targets_and_hidden_roles(hall):
    pages = [await hall.join() for _ in range(4)]
    hall.room.begin(4)
    for _ in ("order", "relay", "decide"):
        hall.server.publish()
        for page in pages:
            view = await hall.view(page)
            await expect(page.get_by_role("heading")).to_be_focused()
            assert view["secret"][0] not in await page.content()
            for target in await page.locator("input:visible, button:visible, #hold").all():
                box = await target.bounding_box()
                assert min(box["width"], box["height"]) >= 48
            groups = await page.get_by_role("group").all()
            for done, group in enumerate(groups, 1):
                await group.get_by_role("radio").nth(1).tap()
                await says(page, SENT if done == len(groups) else f"Not sent yet: {len(groups) - done} more")
            assert (await hall.view(page))["picks"] == [1] * len(groups)
        hall.room.advance()
    hall.server.publish()
    for page in pages:
        assert (await hall.view(page))["phase"] == "result"


async def test_the_card_opens_while_held_or_with_a_button(hall):
    page = await hall.join()
    hall.room.begin(3)
    hall.server.publish()
    secret, lines = (await hall.view(page))["secret"], page.locator("#secret p")
    touch, box = await page.context.new_cdp_session(page), await page.locator("#hold").bounding_box()
    for end in ("touchEnd", "touchCancel"):
        finger = {"x": box["x"] + 40, "y": box["y"] + 20}
        await touch.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [finger]})
        await expect(lines).to_have_text(secret)
        await touch.send("Input.dispatchTouchEvent", {"type": end, "touchPoints": []})
        await expect(lines).to_have_count(0)
    await page.get_by_role("button", name="Show card").tap()
    await expect(lines).to_have_text(secret)
    await page.get_by_role("button", name="Hide card", expanded=True).press("Enter")
    await expect(lines).to_have_count(0)
    await page.keyboard.press("Enter")
    hall.server.publish(seconds=9)
    await expect(page.get_by_role("alert")).to_have_text("Less than 10 seconds left.")
    await expect(lines).to_have_text(secret)
    hall.room.advance()
    hall.server.publish()
    await expect(lines).to_have_count(0)


async def test_seat_answer_and_focus_survive_a_reload_and_a_host_restart(hall, tmp_path):
    page = await hall.join()
    hall.room.begin(3)
    hall.room.advance()
    hall.room.advance()
    hall.server.publish()
    before, radios = await hall.view(page), page.get_by_role("radio")
    save(hall.room, tmp_path / "room.json")
    await radios.first.tap()
    await says(page, SENT)
    await page.reload()
    await expect(radios.first).to_be_checked()
    for pick in (0, 1):  # First the host loses the answer, then the player changes it while the host is down.
        await radios.first.focus()
        await hall.stop()
        await says(page, "Reconnecting")
        if pick:
            await page.keyboard.press("ArrowRight")
            await says(page, "Answer not sent yet")
        hall.room = restore(tmp_path / "room.json")
        await hall.start()
        await says(page, SENT)
        await expect(radios.nth(pick)).to_be_focused()
        assert await hall.view(page) == before | {"picks": [pick]}


async def test_an_answer_lost_in_transit_is_not_shown_as_sent_or_reused(hall):
    hall.ask()
    page = await hall.phone()
    await page.clock.install()
    await hall.join(page)
    await page.evaluate("() => { socket.send = socket.onmessage = () => {}; }")
    await option(page, "Yes").tap()
    await says(page, "Sending")
    hall.ask("And with four?")
    await page.clock.fast_forward(7000)
    await says(page, "Time ran out before your last answer was confirmed.")
    await expect(option(page, "Yes")).not_to_be_checked()
    assert hall.room.votes == (0, 0)


async def test_a_new_phone_keeps_its_place_in_a_slow_queue(hall):
    page, sockets = await hall.phone(), []
    page.on("websocket", lambda socket: sockets.append(socket.url))
    await page.clock.install()
    async with hall.server._code_queue:
        await page.goto(hall.address.join_url(hall.room.code))
        await page.wait_for_function("() => awaitingReply")
        await page.clock.run_for(30_000)
        await says(page, "Connecting")
    await says(page, "Connected")
    assert len(sockets) == 1


async def test_a_typed_code_a_full_room_and_a_second_tab(hall):
    others = [hall.room.join(hall.room.code) for _ in range(MAX_PLAYERS)]
    page = await hall.phone()
    await page.goto(hall.address.url)
    for code, status in (("?%é", "No room has that code"), (f" {hall.room.code.lower()} ", "The room is full")):
        await page.get_by_label("Room code").fill(code)
        await page.keyboard.press("Enter")
        await says(page, status)
    for token in others:
        hall.room.leave(token)
    await page.get_by_role("button", name="Join").tap()
    await says(page, "Connected")
    second = await hall.join(await page.context.new_page())
    await page.get_by_role("button", name="Play in this tab").tap()
    await says(page, "Connected")
    await says(second, "one tab at a time")
    assert hall.room.connected == 1


async def test_a_poll_with_markup_rapid_taps_and_blocked_storage(hall):
    options = ("<i>Yes</i> &amp;", "N" + "o" * 60)
    hall.ask("Is <i>n</i> > 3f?", options)
    page, sockets = await hall.phone(), []
    page.on("websocket", lambda socket: sockets.append(socket.url))
    await page.add_init_script(
        "Object.defineProperty(window, 'localStorage', {get() { throw Error('blocked'); }})"
    )
    await page.set_viewport_size({"width": 320, "height": 568})
    await hall.view(await hall.join(page))
    await expect(page.locator("i")).to_have_count(0)
    assert await page.evaluate("document.documentElement.scrollWidth") == 320
    await option(page, options[0]).tap()
    for _ in range(61):
        await page.keyboard.press("ArrowDown")
    await says(page, SENT)
    assert (hall.room.votes, len(sockets)) == ((0, 1), 1)
    await page.reload()
    await expect(option(page, options[1])).to_be_checked()


async def test_every_seat_of_a_signed_game_fits_without_scrolling(hall):
    pages = [await hall.join() for _ in range(3)]
    hall.room.explain(3, signed=True)
    hall.server.publish()
    assert (await hall.view(pages[0]))["title"] == "The rules"
    assert await pages[0].evaluate("document.documentElement.scrollHeight") == 844
    hall.room.begin(3, signed=True)
    for _ in ("order", "relay", "decide"):
        hall.server.publish()
        for page in pages:
            await hall.view(page)
            await page.get_by_role("button", name="Show card").tap()
            assert await page.evaluate("document.documentElement.scrollHeight") == 844
        hall.room.advance()
