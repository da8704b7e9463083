"""Plays the game in a browser tab."""

import os
import time
from pathlib import Path

from playwright.sync_api import Page, TimeoutError

from tui.app.input.guard import DOUBLE_PRESS_SECONDS

TEXT = """Array.from({length: terminal?.rows}, (_, y) => terminal.buffer.active.getLine(y))
    .map(line => line.translateToString(true)).join("\\n") + "\\n" + document.body.innerText"""


class Tab:
    def __init__(self, page: Page, url: str) -> None:
        self.page = page
        page.goto(url)

    @property
    def text(self) -> str:
        """The terminal, and the visible text around it."""
        return self.page.evaluate(TEXT)

    def sees(self, text: str) -> None:
        try:
            self.page.wait_for_function(f"text => ({TEXT}).includes(text)", arg=text, polling=100)
        except TimeoutError:
            raise AssertionError(f"{text!r} is not in:\n{self.text}") from None

    def press(self, key: str, then: str) -> None:
        """Press a key, and wait for a text."""
        self.page.wait_for_selector("#cover", state="hidden")
        if key == "Enter":
            # The game asks again if a double press would place a bet or answer an exam question.
            self.page.wait_for_timeout(1000 * DOUBLE_PRESS_SECONDS)
        self.page.keyboard.press(key)
        self.sees(then)

    def click(self, button: str) -> None:
        self.page.get_by_role("button", name=button).click()

    def choose(self, button: str, file: Path) -> None:
        with self.page.expect_file_chooser() as chooser:
            self.click(button)
        chooser.value.set_files(file)

    def drop(self, file: Path) -> None:
        script = """([name, bytes]) => {
            const dataTransfer = new DataTransfer();
            dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
            document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true}));
        }"""
        self.page.evaluate(script, [file.name, list(file.read_bytes())])

    def locate(self, text: str) -> tuple[float, float]:
        """The point on the page at which the terminal shows a text."""
        self.sees(text)
        row, line = next((y, line) for y, line in enumerate(self.text.split("\n")) if text in line)
        box = self.page.locator(".xterm-screen").bounding_box()
        columns, rows = self.page.evaluate("[terminal.cols, terminal.rows]")
        column = line.index(text) + len(text) / 2
        return box["x"] + box["width"] * column / columns, box["y"] + box["height"] * (row + 0.5) / rows

    def tap(self, button: str, then: str) -> None:
        """Tap a button, and wait for a text."""
        self.page.wait_for_timeout(1000 * DOUBLE_PRESS_SECONDS)
        self.page.get_by_role("button", name=button, exact=True).tap()
        self.sees(then)

    def tap_text(self, text: str, then: str) -> None:
        self.page.wait_for_timeout(1000 * DOUBLE_PRESS_SECONDS)
        self.page.touchscreen.tap(*self.locate(text))
        self.sees(then)

    def swipe(self, pixels: int) -> None:
        """Flick a finger down across the middle of the terminal. Timestamps make it fast on any machine."""
        box = self.page.locator(".xterm-screen").bounding_box()
        x, y = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2 - pixels / 2
        devtools = self.page.context.new_cdp_session(self.page)
        began = time.time()
        for step, kind in enumerate(["touchStart", *["touchMove"] * 10, "touchEnd"]):
            points = [] if kind == "touchEnd" else [{"x": x, "y": y + pixels * step / 10}]
            event = {"type": kind, "touchPoints": points, "timestamp": began + step * 0.008}
            devtools.send("Input.dispatchTouchEvent", event)

    def make_a_move(self) -> None:
        """From a list whose first level is last-word, win its first stage."""
        self.press("Enter", "captures left 1 of 1")
        self.press("Space", "captures left 0 of 1")
        self.press("Enter", "Narses slept")

    def wait_until_stored(self) -> None:
        self.page.evaluate("storage.update([])")

    def wait_for_snapshot(self) -> None:
        while not self.page.evaluate("storage.loadSnapshot(site.version).then(found => found?.byteLength)"):
            self.page.wait_for_timeout(500)

    def photograph(self, name: str) -> None:
        """Save a screenshot in the folder `SCREENSHOTS`, if that is set."""
        if folder := os.environ.get("SCREENSHOTS"):
            size = self.page.viewport_size
            self.page.wait_for_timeout(500)  # Let an animation end.
            self.page.screenshot(path=Path(folder, f"{size['width']}x{size['height']}-{name}.png"))
