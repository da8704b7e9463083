"""The command palette: all available commands, and all levels by title or topic."""

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Final, cast

from textual import events
from textual.command import CommandList, CommandPalette, DiscoveryHit, Hit, Hits, Provider
from textual.errors import NoWidget
from textual.types import IgnoreReturnCallbackType

from engine.util.grammar import upper
from levels.key_text import fill_keys
from tui.app.game_app import GameApp
from tui.app.input.keymap import BY_ID, shown
from tui.app.screens.base import GameScreen
from tui.app.screens.campaign.after_win import LessonEnd, PathEnd
from tui.app.screens.campaign.level_list import NUMERALS
from tui.app.screens.window import ClosesOnce
from tui.app.stylesheets import STYLES
from tui.view.campaign import summaries
from tui.view.campaign.cards import cards, chapter_name, complete, exam_card, main_ids, main_path
from tui.view.campaign.navigation import bug_label
from tui.view.campaign.search import find_levels
from tui.view.campaign.summaries import LESSON_TITLE, lesson_won

if TYPE_CHECKING:
    from levels.format.campaign import LevelCard

_BY_ID: Final = 3_000
_BY_NAME: Final = 2_000
_BY_TOPIC: Final = 1_000
"""The scores of hits. One that only has the query's letters in the right order scores far less."""


class Commands(Provider):
    """Provides the current screen's commands and the pack's levels."""

    _lesson_won = _has_ended = False

    async def startup(self) -> None:
        game = cast("GameApp", self.app)
        self._lesson_won = lesson_won(game.lesson, game.home)
        last = game.pack.chapter_of(main_path(game.pack)[-1]) if game.pack.exams else None
        progress = game.home.progress()
        self._has_ended = last is not None and (progress.won(main_ids(last)[-1]) or complete(last, progress))

    def _entries(self) -> Iterator[tuple[str, str, IgnoreReturnCallbackType]]:
        """Yield (title, help, callback) for each entry."""
        game, screen = cast("GameApp", self.app), self.screen
        if isinstance(screen, GameScreen):
            words = {letter.key: letter.words for letter in screen.letters()}
            for command in screen.available_commands():
                keys = " ".join(shown(key) for key in game.keyring.keys(command))
                title = (command.letter and upper(words.get(command.letter, ""))) or command.title
                act = partial(game.run_action, f"command({command.id!r})", screen)
                yield f"{title}  ({keys})", fill_keys(command.help, game.keyring.names), act
        if not isinstance(screen, GameScreen) or screen.SCOPE != "campaign":
            quits = BY_ID["quit"]
            yield f"{quits.title}  (ctrl+q)", quits.help, game.exit
            if isinstance(screen, GameScreen) and screen.SCOPE != "codex":
                yield "Open the codex", BY_ID["codex"].help, partial(game.show_codex, screen.entry())
        if self._lesson_won:
            show = partial(game.push_screen, LessonEnd(game.pack, game.lesson))
            yield LESSON_TITLE, "Your stars, and what each level proved.", show
        if self._has_ended:
            yield (
                summaries.PATH_TITLE,
                "Your stars, and what you worked out.",
                lambda: game.push_screen(PathEnd()),
            )
        yield from self._exam()

    def _exam(self) -> Iterator[tuple[str, str, IgnoreReturnCallbackType]]:
        game = cast("GameApp", self.app)
        exam = exam_card(game.pack)
        if exam is not None:
            yield exam.title, "Ten questions on the lecture, different each time.", game.open_exam

    def _level(self, card: "LevelCard") -> tuple[str, str, IgnoreReturnCallbackType]:
        game = cast("GameApp", self.app)
        number, dot, chapter = chapter_name(game.pack, card.id).partition(" · ")
        if number.isdecimal() and int(number) < len(NUMERALS):
            number = NUMERALS[int(number)]  # As in the list of levels.
        about = " · ".join(filter(None, (number + dot + chapter, card.subtitle)))
        return f"Play: {card.title}", bug_label(game.pack, card.id) or about, partial(self._open, card.id)

    def _open(self, id: str) -> None:
        cast("GameApp", self.app).start_level(id)

    async def discover(self) -> Hits:
        levels = map(self._level, cards(cast("GameApp", self.app).pack))
        for title, help, act in (*self._entries(), *levels):
            yield DiscoveryHit(title, act, help=help)

    async def search(self, query: str) -> Hits:
        pack, matcher = cast("GameApp", self.app).pack, self.matcher(query)
        found = find_levels(pack, query)
        for place, card in enumerate(found):
            title, help, act = self._level(card)
            score: float = _BY_ID if card.id == query.strip() else _BY_TOPIC - place
            yield Hit(score, title, act, help=help)
        # If no level has the words, one of them may be mistyped.
        for title, help, act in (*self._entries(), *map(self._level, () if found else cards(pack))):
            if (score := matcher.match(title)) > 0:
                is_named = f" {query.strip().casefold()}" in f" {title.casefold()}"
                yield Hit(_BY_NAME + score if is_named else score, matcher.highlight(title), act, help=help)


class Levels(Commands):
    """Provides only the levels and the exam, and offers to resume a level that is unfinished."""

    def _entries(self) -> Iterator[tuple[str, str, IgnoreReturnCallbackType]]:
        return self._exam()

    def _open(self, id: str) -> None:
        cast("GameApp", self.app).select_level(id)


class Palette(CommandPalette, ClosesOnce[None]):
    """Textual's palette. Unlike Textual's, it never closes another screen."""

    CSS_PATH = str(STYLES / "palette.tcss")

    def on_mount(self) -> None:
        cast("GameApp", self.app).blocker = self

    def holds(self, event: events.Key) -> bool:
        """The keys that choose a command wait for the search, or they would act on an outdated list."""
        searching = any(each.node is self and not each.is_finished for each in self.workers)
        return searching and self.is_current and event.key in ("enter", "up", "down")

    def is_stopped_by(self, event: events.Key) -> bool:
        return False

    def on_worker_state_changed(self) -> None:
        cast("GameApp", self.app).resume_input()

    def on_click(self, event: events.Click) -> None:
        # Textual raises NoWidget for a click before the palette is drawn, or just after the terminal shrinks.
        try:
            self.get_widget_at(event.screen_x, event.screen_y)
        except NoWidget:
            event.prevent_default()

    def _action_command_list(self, action: str) -> None:
        # Textual raises KeyError if it looks up the cursor's line before the list is drawn.
        if self.query_one(CommandList).scrollable_content_region.height:
            super()._action_command_list(action)
