"""Leads from a won level to the next one. A summary is only offered."""

from tui.app.screens.base import GameScreen
from tui.app.screens.campaign.chapter_end import ChapterEnd
from tui.app.screens.campaign.lesson_end import LessonEnd
from tui.app.screens.campaign.path_end import PathEnd
from tui.view.pages.campaign.cards import complete, main_ids
from tui.view.pages.campaign.lesson_end import lesson_won
from tui.view.pages.campaign.navigation import switch_track, track_of
from tui.view.pages.campaign.path_end import is_ending_due, unwon
from tui.view.pages.campaign.tracks import is_on_page_track, level_after_win


def ends_path(screen: GameScreen, won: str) -> bool:
    """Whether the ending is due. A player who only writes protocols has not followed the main path."""
    pack, home = screen.game.pack, screen.game.home
    if is_on_page_track(pack, home) and unwon(pack, home.progress()):
        return False
    return is_ending_due(pack, home, won)


def go_on(screen: GameScreen, won: str) -> None:
    game = screen.game
    if ends_path(screen, won):
        game.push_screen(PathEnd(), lambda _: GameScreen.do_leave(screen))
        return
    following = level_after_win(game.pack, game.home, game.lesson, won)
    switch_track(game.pack, game.home, track_of(game.pack, game.home, won))
    leave_won(screen, won, following)


def leave_won(screen: GameScreen, won: str, to_level: str = "") -> None:
    """Open a level, or go back. `won` is unused."""
    if to_level:
        screen.game.select_level(to_level)
    else:
        GameScreen.do_leave(screen)


def has_summary(screen: GameScreen, won: str) -> bool:
    return _ends_chapter(screen, won) or _ends_lesson(screen, won)


def _ends_lesson(screen: GameScreen, won: str) -> bool:
    game = screen.game
    return game.lesson[-1:] == (won,) and lesson_won(game.lesson, game.home, won)


def _ends_chapter(screen: GameScreen, won: str) -> bool:
    """Whether a level is on the main path, and completes a chapter that has a summary."""
    game = screen.game
    chapter = next((each for each in game.pack.chapters if won in main_ids(each) and each.summary), None)
    return chapter is not None and complete(chapter, game.home.progress(), won)


def show_summary(screen: GameScreen, won: str) -> None:
    """The summary of the chapter or of the first lesson, or of both in that order if this level ends both."""
    game = screen.game

    def close(chosen: str | None) -> None:
        if chosen:
            game.select_level(chosen)
        elif _ends_lesson(screen, won):
            game.push_screen(LessonEnd(game.pack, game.lesson))

    if _ends_chapter(screen, won):
        game.push_screen(ChapterEnd(game.pack.chapter_of(won), game.home.progress(), won, game.ascii), close)
    else:
        close(None)
