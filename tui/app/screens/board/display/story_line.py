"""What a board adds to its scene: the story or feedback below it, notes on new symbols, and animations."""

from collections.abc import Callable

from levels.game.position import Step
from levels.stage.snapshot import MoveKind
from levels.stage.task import Rejection
from levels.store.records import KnownSymbols
from tui.app.screens.board.host import BoardHost
from tui.app.widgets.board import BoardView
from tui.app.widgets.header import HeaderLine
from tui.view.board.film import Animation
from tui.view.board.glossary import FirstSeen, find_symbols, meanings
from tui.view.board.model import story_with_rule, tells_of_run
from tui.view.draw.glyphs import UNICODE, Glyphs
from tui.view.draw.lines import Tone, plain
from tui.view.game_board import board_of
from tui.view.results.ending import ending
from tui.view.results.pages import pages


class StoryLine:
    def __init__(self, screen: BoardHost) -> None:
        self._screen = screen
        self._cursor: tuple[str, object] = ("", None)
        """The panel and cursor position that the text refers to."""
        self._text = ""

    def tell(self) -> None:
        """Show the feedback on the last move, or else what is happening."""
        self.show(*self._story())

    def _story(self) -> tuple[str, Tone]:
        screen = self._screen
        board, feedback = screen.board, screen.session.feedback
        rejected = not screen.READ_ONLY and screen.session.step.position.rejected
        if rejected and isinstance(feedback, Rejection):
            # The divider already has the verdict.
            feedback = feedback.reason
        if feedback:
            return board.scene.status(feedback) if board.scene else feedback, "gold"
        if screen.READ_ONLY or board.scene is None:
            return board.story if board.fresh and board.story else board.status, "plain"
        if rejected and board.scene.narration.cause:
            return board.scene.narration.cause, "gold"
        return (
            (board.scene.narration.story, "gold")
            if tells_of_run(board.scene)
            else (story_with_rule(board), "plain")
        )

    @property
    def is_telling(self) -> bool:
        """Whether the story is on the screen, with its rule."""
        return self._text == story_with_rule(self._screen.board) and self.shows(self._screen.board.story)

    def describe_selection(self) -> None:
        """Describe the selected row if it is not described below the scene, or else show the story."""
        screen, panel = self._screen, self._screen.panel
        if panel and panel.why and (screen.board.scene is None or screen.view.in_drawer):
            self.show(panel.why)
        else:
            self.tell()

    def show(self, text: str, tone: Tone = "plain") -> None:
        """Show a text until the next move or cursor movement."""
        self.note_cursor()
        self._text = text
        self._screen.set_status(text, tone)

    def shows(self, story: str) -> bool:
        """False once another text has taken the story's place."""
        return story in self._text

    def note_cursor(self) -> None:
        """Keep the text although the cursor has moved."""
        self._cursor = self._screen.cursor_key()

    @property
    def is_stale(self) -> bool:
        """Whether the cursor has moved since the text was shown."""
        return self._screen.cursor_key() != self._cursor


# Explains each symbol and term once, when the player first sees it.


class SymbolHints:
    """Shows explanations in the frames of a board's panels, one at a time.

    The next one appears after a move, or when the player switches panels.
    """

    def __init__(self, known: KnownSymbols) -> None:
        self._known = known
        self._first_seen = FirstSeen(known)
        self._moves = -1
        self._panel: object = None
        self._current = ""
        """The id of the symbol being explained."""

    def explain_next(self, view: BoardView, header: HeaderLine, glyphs: Glyphs, moves: int) -> None:
        """Explain a new symbol or term, if there is one. `moves` counts the moves so far, excluding drafts."""
        panel = view.focused_panel
        switched = self._panel is not None and panel is not self._panel
        go_on = switched or moves != self._moves
        self._moves, self._panel = moves, panel
        board = find_symbols(view.visible_bodies(), glyphs, plain(header.drawn(UNICODE)))
        # A scene has no frame, so only the help explains its own symbols.
        board = [each for each in board if not each.id.endswith("/scene")]
        unseen = self._first_seen.next(board, lit=view.focused_index if switched else -1, go_on=go_on)
        if not go_on and not view.explains:
            # The layout has changed, and the explanation no longer fits in its frame.
            unseen += [each for each in board if each.id == self._current]
        if sign := view.explain(unseen):
            self._current = sign.id
            self._known.add(sign.id)
        elif go_on:
            self._current = ""
            view.clear_explanations()


def symbols_on(view: BoardView, header: HeaderLine, glyphs: Glyphs) -> list[tuple[str, str]]:
    """The symbols and terms on the board, with their meanings, for the help."""
    return meanings(view.visible_bodies(), glyphs, plain(header.drawn(UNICODE)))


# Decides which moves are animated, and plays the animation in place of the scene.


class MoveAnimations:
    """Plays a screen's move animations. The screen is not redrawn while `playing` is set."""

    def __init__(self, screen: BoardHost, story_line: StoryLine) -> None:
        self._screen, self._story_line = screen, story_line
        self.playing = False

    def play(self, before: Step, kind: MoveKind | None, then: Callable[[], None]) -> None:
        """Animate the last move. The rest of the screen hides its outcome until the animation ends."""
        screen = self._screen
        old, new = board_of(before), screen.board
        turned = kind in ("dispatch", "empty", "finish") or (kind in ("redo", "forge") and old.turn != new.turn)
        wanted = turned and before.position.stage == screen.session.stage and not screen.worker.typed_ahead
        wanted = wanted and screen.animator.enabled
        if not (wanted and old.scene and new.scene and self._start(Animation(old.scene, new.scene), then)):
            then()
            return
        if screen.stage_over:
            screen.view.close()
            if (end := ending(screen.session.step)).won:
                # Make room for the result now, so that the last frame stays where it is.
                room = screen.view.detail_text_space()
                first = pages(end, None, room, room.height)[0]
                screen.view.show_detail_text(first, first.natural_height(room))
        screen.show_keys()

    def replay(self) -> None:
        """Play the run on the board again, without a move."""
        screen, scene = self._screen, self._screen.board.scene
        if screen.animator.enabled and scene and self._start(Animation(scene, scene), screen.redraw):
            screen.show_keys()
        else:
            screen.redraw()

    def _start(self, film: Animation, then: Callable[[], None]) -> bool:
        """Returns False if nothing moves."""
        screen = self._screen
        if not film.ticks:
            return False

        def done() -> None:
            self.playing = False
            screen.view.show_frame(None)
            then()

        screen.animator.play(
            film.ticks, lambda tick: screen.view.show_frame(film.at(tick)), done, smooth=not film.after.exhibit
        )
        self.playing = True
        self._story_line.show("")
        return True
