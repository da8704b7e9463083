"""One frame of a recorded run: the cluster's picture and its story. A win shows it, and a file can hold it."""

from engine.grammar import upper
from levels.format.page.page import Page
from levels.page.live import Film, storm_film
from levels.page.rulings import Ruling
from tui.view.page._board.animation import live_frame, show_frame
from tui.view.page._board.live import clock_board
from tui.view.page.results import amounts
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine


def win_film(ruling: Ruling) -> Film:
    """Its titles have the protocol's real name, its scores, and whether it is proved."""
    assert ruling.program is not None
    page, verdict = ruling.page, "tested, not proved" if ruling.tested else "survives every weather"
    film = storm_film(page, ruling.program, ruling.name.title if ruling.name else "A protocol that wins")
    scores = f": {amounts(ruling.scores)}" if ruling.scores else ""
    return film._replace(subtitle=f"{film.subtitle}\n{upper(verdict)}{scores}")


def win_picture(page: Page, film: Film, time: int, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    return show_frame(page, film, clock_board(film.clock), time, width, height, glyphs)


def frame(
    film: Film, time: int, width: int, height: int, glyphs: Glyphs, story_lines: int = 2
) -> list[InkLine]:
    return live_frame(film, clock_board(film.clock), time, width, height, glyphs, story_lines)
