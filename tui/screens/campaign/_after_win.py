"""Leads from a won level to the next one, through any summary that is due."""

from functools import partial

from tui.screens.base import GameScreen
from tui.screens.campaign.chapter_end import ChapterEnd
from tui.screens.campaign.lesson_end import LessonEnd
from tui.screens.campaign.path_end import PathEnd
from tui.view.campaign._navigation import switch_track, track_of
from tui.view.campaign.chapter_end import chapter_won
from tui.view.campaign.lesson_end import is_summary_due, mark_shown
from tui.view.campaign.path_end import is_ending_due, unwon
from tui.view.campaign.tracks import is_on_page_track, level_after_win


def ends_path(screen: GameScreen, won: str) -> bool:
    """Whether the ending is due. A player who only writes protocols has not followed the main path."""
    pack, home = screen.game.pack, screen.game.home
    if is_on_page_track(pack, home) and unwon(pack, home.progress()):
        return False
    return is_ending_due(pack, home, won)


def _end(screen: GameScreen, chosen: str | None = None) -> None:
    """Show the ending, unless the player has chosen a level from the last chapter's summary."""
    if chosen:
        screen.game.select_level(chosen)
    else:
        screen.game.push_screen(PathEnd(), lambda _: GameScreen.do_leave(screen))


def go_on(screen: GameScreen, won: str) -> None:
    game = screen.game
    pack, home = game.pack, game.home
    following = level_after_win(pack, home, game.lesson, won)
    if ends_path(screen, won):
        if chapter := chapter_won(pack, home, won):
            game.push_screen(ChapterEnd(chapter, home.progress(), won, game.ascii), partial(_end, screen))
        else:
            _end(screen)
        return
    switch_track(pack, home, track_of(pack, home, won))
    # A chapter's summary would give away the rest of the lesson.
    is_within_lesson = {won, following} <= set(game.lesson)
    may_sum_up = following and not is_within_lesson and not is_on_page_track(pack, home)
    if may_sum_up and (chapter := chapter_won(pack, home, won)):
        window = ChapterEnd(chapter, home.progress(), won, game.ascii)
        game.push_screen(window, lambda chosen: leave_won(screen, won, chosen or following))
    else:
        leave_won(screen, won, following)


def leave_won(screen: GameScreen, won: str, to_level: str = "") -> None:
    """Open a level, or go back. The win that completes the first lesson is followed by its summary."""
    game, leave = screen.game, partial(GameScreen.do_leave, screen)
    if is_summary_due(game.lesson, game.home, won):
        mark_shown(game.home)
        game.push_screen(LessonEnd(game.pack, game.lesson, to_level), lambda _: leave())
    elif to_level:
        game.select_level(to_level)
    else:
        leave()
