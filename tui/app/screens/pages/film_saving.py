"""Saves a recorded run as an animation, and tells the player where it is."""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from textual.screen import Screen

from engine.oracle.question import SearchLimits
from levels.format.io.files import reason
from levels.format.io.sanitize import clean
from levels.typed.live import Film
from tui.app.screens.dialogs import Notice
from tui.app.screens.pages.pins import pins_of
from tui.app.screens.worker import Wait, Worker
from tui.platform import IN_BROWSER

if TYPE_CHECKING:
    from tui.app.main import StrategikonApp


def save_film(screen: Screen[Any], worker: Worker, make_film: Callable[[], Film]) -> None:
    from tui.capture.film import animation_of, save

    app = cast("StrategikonApp", screen.app)
    folder = Path() if IN_BROWSER else app.home.path / "animations"

    def work(limits: SearchLimits) -> list[str]:
        film = make_film()
        svg = animation_of(film, limits, pins_of(app, film.level))
        try:
            path = save(svg, folder, film.level) if svg else folder
        except OSError as error:
            return [f"Could not save the animation in {clean(str(folder), 300)}: {reason(error)}."]
        where = f"{path.name} is in your downloads." if IN_BROWSER else clean(str(path), 300)
        return ["Send this file to a friend. Any browser plays it, and it does not show your code.", "", where]

    def show(lines: list[str]) -> None:
        app.push_screen(Notice("The animation", lines).add_class("-wide"))

    worker.start(work, show, Wait("Drawing the animation", "input", has_bar=False, has_count=False))
