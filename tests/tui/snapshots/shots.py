"""Describes the way to a screen, and follows it in a running app."""

from collections.abc import Callable
from inspect import isawaitable

from textual.pilot import Pilot
from textual.widgets import Input

from tui.capture.screenshots import MemoryHome, Studio

Step = Callable[[Studio], object]

SMALLEST, SMALL, LARGE = (60, 20), (80, 24), (120, 36)
STARS = {"one-last-letter": 3, "chain-of-worlds": 3, "three-worlds": 2, "retreat-to-be-safe": 1}


class Shot:
    """The steps that lead to a screen, where a string is a key, and the arguments of the app.

    `setup` makes those arguments from a temporary folder. `check` inspects the app after the last step.
    """

    def __init__(
        self, *steps: Step | str, size=SMALL, colour=True, over_title=False, setup=None, check=None, **options
    ) -> None:
        self.steps, self.size, self.colour, self.check = steps, size, colour, check
        self.setup = setup or (lambda _: {"home": MemoryHome(STARS), **options})
        self.has_title_screen = over_title or not steps or isinstance(steps[0], str)

    async def follow(self, pilot: Pilot) -> None:
        studio = Studio(pilot.app, pilot)
        await pilot.pause()
        for step in self.steps:
            if isinstance(step, str):
                await pilot.press(step)
            elif isawaitable(result := step(studio)):
                await result
            await pilot.pause()
            await pilot.app.workers.wait_for_complete()
        for field in pilot.app.screen.query(Input):
            field.cursor_blink = False
        await studio.settled()
        if self.check:
            self.check(pilot.app)
