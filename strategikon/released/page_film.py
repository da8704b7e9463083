"""Single frames of a recorded run."""

from levels.format.page.page import Page
from levels.page.live import Film
from tui.view.page._board.animation import live_frame, show_frame
from tui.view.page._board.live import clock_board
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine


def win_picture(page: Page, film: Film, time: int, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    return show_frame(page, film, clock_board(film.clock), time, width, height, glyphs)


def frame(
    film: Film, time: int, width: int, height: int, glyphs: Glyphs, story_lines: int = 2
) -> list[InkLine]:
    return live_frame(film, clock_board(film.clock), time, width, height, glyphs, story_lines)
