"""Leads from a won level to the next, and offers a summary at the end of a lesson, a chapter or the path."""

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING

from textual import events
from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.geometry import Offset, Region
from textual.widgets import Static

from levels.format.tracks import Track
from tui.app.game_app import GameApp
from tui.app.look.rich_text import keys_line, prose
from tui.app.screens.campaign.banner import coloured, landscape
from tui.app.screens.campaign.level_list import stars
from tui.app.screens.dialogs import Notice
from tui.app.screens.window import Reading, titled_box
from tui.app.widgets.selectable import cell_of
from tui.view.campaign import summaries
from tui.view.campaign.cards import complete, main_ids, main_path, title_of
from tui.view.campaign.navigation import listing_of, next_in_track, switch_track, track_of
from tui.view.campaign.summaries import (
    LESSON_TITLE,
    SummaryRow,
    best_stars,
    heading_of,
    is_ending_due,
    lesson_end,
    lesson_won,
    summary_rows,
    total_stars,
    unwon,
)
from tui.view.campaign.tracks import is_on_page_track, level_after_win, next_page, pages_of, recommended
from tui.view.draw.glyphs import spell

if TYPE_CHECKING:
    from levels.format.campaign import Chapter, LevelCollection
    from levels.store.progress import Progress


def ends_path(game: GameApp, won: str) -> bool:
    """Whether the ending is due. A player who only writes protocols has not followed the main path."""
    pack, home = game.pack, game.home
    if is_on_page_track(pack, home) and unwon(pack, home.progress()):
        return False
    return is_ending_due(pack, home, won)


def go_on(game: GameApp, won: str, leave: Callable[[], None]) -> None:
    if ends_path(game, won):
        game.push_screen(PathEnd(), lambda _: leave())
        return
    following = level_after_win(game.pack, game.home, game.lesson, won)
    switch_track(game.pack, game.home, track_of(game.pack, game.home, won))
    if following:
        game.select_level(following)
    else:
        leave()


def has_summary(game: GameApp, won: str) -> bool:
    return _ends_chapter(game, won) or _ends_lesson(game, won)


def _ends_lesson(game: GameApp, won: str) -> bool:
    return game.lesson[-1:] == (won,) and lesson_won(game.lesson, game.home, won)


def _ends_chapter(game: GameApp, won: str) -> bool:
    """Whether a level is on the main path, and completes a chapter that has a summary."""
    chapter = next((each for each in game.pack.chapters if won in main_ids(each) and each.summary), None)
    return chapter is not None and complete(chapter, game.home.progress(), won)


def show_summary(game: GameApp, won: str) -> None:
    """The summary of the chapter or of the first lesson, or of both in that order if this level ends both."""

    def close(chosen: str | None) -> None:
        if chosen:
            game.select_level(chosen)
        elif _ends_lesson(game, won):
            game.push_screen(LessonEnd(game.pack, game.lesson))

    if _ends_chapter(game, won):
        game.push_screen(ChapterEnd(game.pack.chapter_of(won), game.home.progress(), won, game.ascii), close)
    else:
        close(None)


# The dialog shown at the end of a chapter.


class ChapterEnd(Reading[str]):
    """A chapter's summary and table of results. Returns the id of the level to play next, or "".

    The player can select any level that they have not won yet. `besides` is the level that was just won, or ""
    if the player opened the summary themselves.
    """

    KEYS: Sequence[tuple[str, str]] = (("enter", "continue"), ("up down", "choose"))
    BINDINGS = [
        ("enter", "choose", "continue"),
        ("escape,space,q,Q", "close", "close"),
        ("up", "move(-1)", "up"),
        ("down", "move(1)", "down"),
    ]

    def __init__(self, chapter: "Chapter", progress: "Progress", besides: str, ascii: bool) -> None:
        super().__init__()
        self._chapter, self._ascii = chapter, ascii
        self._headings, self._rows = summary_rows(chapter, progress, besides)
        self._unwon = [row.level for row in self._rows if not row.won]
        self._cursor = len(self._unwon)
        self._close = "continue" if besides else "close"
        self._overflows = False
        if not self._unwon:
            self.KEYS = self._keys()

    def compose(self) -> ComposeResult:
        with titled_box(heading_of(self._chapter), "table" if self._rows else ""):
            with VerticalScroll(can_focus=False):
                yield Static(self._text(), id="told")
            yield Static(keys_line(*self._keys()), classes="keys")

    def _on_mount(self, event: events.Mount) -> None:
        self.watch(self.query_one(VerticalScroll), "show_vertical_scrollbar", self._offer_scrolling)

    def _offer_scrolling(self, overflows: bool) -> None:
        self._overflows = overflows
        self.query_one(".keys", Static).update(keys_line(*self._keys()))

    def _chosen(self) -> str:
        return self._unwon[self._cursor] if self._cursor < len(self._unwon) else ""

    @property
    def cursor_screen_offset(self) -> Offset | None:
        return cell_of(self.query_one("#told"), 0, self._chosen_y()) if self._chosen() else None

    def _chosen_y(self) -> int:
        text, levels = self.query_one("#told"), [row.level for row in self._rows]
        rest = Content("\n").join(map(self._line, self._rows[levels.index(self._chosen()) :]))
        return text.size.height - rest.get_height({}, text.size.width)

    def _keys(self) -> Sequence[tuple[str, str]]:
        enter = "play this level" if self._chosen() else self._close
        keys = [("enter", enter)]
        if self._unwon:
            keys.append(("up down", "choose a level"))
        if self._overflows:
            keys.append(("pgup pgdn" if self._unwon else "up down", "scroll"))
        return keys

    def _text(self) -> Content:
        lines = [prose(line) for line in self._chapter.summary.split("\n")]
        if self._rows:
            lines += [Content(""), Content.styled("    " + "  ".join(self._headings), "$gold bold")]
            lines += map(self._line, self._rows)
        return Content("\n").join(lines)

    def _line(self, row: SummaryRow) -> Content:
        here, done, left = (">", "x", "o") if self._ascii else ("›", "✓", "○")
        on = row.level == self._chosen()
        mark = (done, "$holds") if row.won else (left, "$gold")
        text = ("  ".join(row.cells), "$gold bold" if on else "$foreground")
        line = Content.assemble((here if on else " ", "$gold bold"), " ", mark, " ", text)
        return line.stylize("on $chosen") if on else line

    def action_move(self, step: int) -> None:
        """Select another unfinished level, or scroll if there is none."""
        if not self._unwon:
            self.action_scroll(step)
            return
        self._cursor = max(0, min(len(self._unwon), self._cursor + step))
        self.query_one("#told", Static).update(self._text())
        if self._chosen():
            self.query_one(VerticalScroll).scroll_to_region(Region(0, self._chosen_y(), 1, 1), animate=False)
        self.query_one(".keys", Static).update(keys_line(*self._keys()))

    def action_choose(self) -> None:
        self.dismiss(self._chosen())

    def action_close(self) -> None:
        self.dismiss("")


# The dialog shown at the end of the first lesson.


class LessonEnd(Notice):
    """Shows the stars and a recap of each level. Enter starts `next_level`, or the next main level."""

    KEYS = (("enter", "continue"), ("up down", "scroll"))
    BINDINGS = [("enter", "continue", "continue")]

    def __init__(self, pack: "LevelCollection", lesson: tuple[str, ...], next_level: str = "") -> None:
        super().__init__(LESSON_TITLE, ())
        self._pack, self._lesson, self._next = pack, lesson, next_level

    def compose(self) -> ComposeResult:
        progress, ascii = self.game.home.progress(), self.game.ascii
        self._next = self._next or recommended(self._pack, progress, ())
        # The frame, its padding and a scroll bar take 8 cells.
        cells = min(80, self.app.size.width * 96 // 100) - 8
        picture = map(coloured, landscape(ascii, cells))
        small = self.game.glyphs.small_star
        scores = (
            stars(best_stars(id, progress), ascii) + (small if progress.small_star(id) else "")
            for id in self._lesson
        )
        recaps = [
            Content.assemble((f"{next(scores) if title else '':<5}", "$gold"), (title, "bold"), prose(text))
            for title, text in lesson_end(self._pack, self._lesson, cells - 5)
        ]
        total = spell(total_stars(self._lesson, progress), self.game.glyphs)
        self._lines = (*picture, "", *recaps, "", Content.styled(total, "$gold"))
        yield from super().compose()

    def key_hints(self) -> Sequence[tuple[str, str]]:
        if not self._next:
            return super().key_hints()
        return (("enter", f"next: {title_of(self._pack, self._next)}"), ("esc", "close"))

    def action_continue(self) -> None:
        if self._next:
            self.game.select_level(self._next)
        else:
            self.dismiss(None)

    def on_click(self, event: events.Click) -> None:
        if event.widget is not None and event.widget.has_class("keys"):
            event.prevent_default()
            self.action_continue()


# The dialog shown at the end of the main path.

_TALL = 30
"""The height from which there is room for the landscape."""


class PathEnd(Notice):
    """Shows the stars and the real name of each level. Enter opens free play."""

    KEYS = (("enter", "free play"), ("up down", "scroll"))
    BINDINGS = [("enter", "free_play", "free play"), ("x", "exam", "exam"), ("n", "continue", "next level")]

    def __init__(self) -> None:
        super().__init__(summaries.PATH_TITLE, ())
        self._next = ""
        self.add_class("-sheet")

    def compose(self) -> ComposeResult:
        game = self.game
        summaries.mark_ending_shown(game.pack, game.home)
        progress = game.home.progress()
        self._next = (
            next_in_track(game.pack, progress, Track.REAL_SYSTEMS)
            or next_page(game.pack, progress)
            or recommended(game.pack, progress, game.lesson)
        )
        # The frame, its padding and a scroll bar take 6 cells.
        self._lines = tuple(self._text(min(80, self.app.size.width) - 6))
        yield from super().compose()

    def _text(self, cells: int) -> Iterator[str | Content]:
        game = self.game
        pack, progress = game.pack, game.home.progress()
        if self.app.size.height >= _TALL:
            yield from map(coloured, landscape(game.ascii, cells))
            yield ""
        farewell = spell(summaries.farewell(pack, progress), game.glyphs)
        yield Content(farewell)
        yield from ("", Content.styled(summaries.tally(pack, progress), "$gold"))
        items = [
            Content.assemble((f"{stars(earned, game.ascii)} ", "$gold"), (name, "bold" if earned else "$muted"))
            for earned, name in summaries.achievements(pack, progress)
        ]
        width = max(each.cell_length for each in items)
        rows = -(-len(items) // (2 if 2 * width <= cells else 1))
        for row in range(rows):
            first, *rest = items[row::rows]
            yield Content.assemble(first, " " * (cells // 2 - first.cell_length) * len(rest), *rest)
        yield from (
            "",
            summaries.what_next(pack, progress),
            "In free play, you break random armies, or choose your own.",
        )
        if not self._next or progress.played & pages_of(pack).keys() - set(main_path(pack)):
            yield summaries.dare(game.keyring.key("dare-protocol"))

    def key_hints(self) -> Sequence[tuple[str, str]]:
        level = [("n", f"next: {title_of(self.game.pack, self._next)}")] if self._next else []
        return (*level, ("enter", "free play"), ("x", "exam"), ("esc", "close"))

    def action_continue(self) -> None:
        if self._next:
            switch_track(self.game.pack, self.game.home, listing_of(self.game.pack, self._next).track)
            self.game.select_level(self._next)
        else:
            self.dismiss(None)

    def action_free_play(self) -> None:
        self.game.show_free_play()

    def action_exam(self) -> None:
        self.game.open_exam()
