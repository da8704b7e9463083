"""The base screen for viewing a board. Moves are sent to the worker; there are no game rules here."""

import gc
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from textual import on
from textual.app import ComposeResult
from textual.geometry import Offset

from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import Session
from levels.key_text import template
from levels.stage.snapshot import MoveKind
from tui.app.input.keymap import BY_ID, Scope, bindings
from tui.app.screens.animator import Animator
from tui.app.screens.base import GameScreen
from tui.app.screens.board.display.story_line import MoveAnimations, StoryLine, SymbolHints, symbols_on
from tui.app.screens.board.host import BoardHost
from tui.app.screens.board.keys import board_keys
from tui.app.screens.board.keys.board_keys import Navigation
from tui.app.screens.board.moves.history import History, MoveSender
from tui.app.screens.board.moves.oracle_queries import OracleQueries
from tui.app.screens.dialogs import Notice
from tui.app.screens.worker import Finder, Worker
from tui.app.stylesheets import STYLES
from tui.app.widgets.board import BoardView
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.footer import ANY_KEY
from tui.app.widgets.header import HeaderLine
from tui.app.widgets.panel import PanelView
from tui.view.board.key_action import KeyAction
from tui.view.board.model import Panel, with_dots
from tui.view.board.queries import step_from, story_text
from tui.view.campaign.codex_entry import entry_named
from tui.view.draw.body import Prose
from tui.view.draw.goal import Goal
from tui.view.draw.lines import Line, Tone
from tui.view.draw.pair import Pair
from tui.view.draw.timeline import Timeline

REPLAYS = board_keys.REPLAY_COMMANDS


class BoardScreen(GameScreen, BoardHost):
    """The base class of the play, watch and replay screens."""

    SCOPE: Scope = "play"
    BINDINGS = bindings("play")
    CSS_PATH = [STYLES / name for name in ("panels.tcss", "play.tcss")]
    # The board lays itself out, and setting the app's size classes would restyle every widget.
    HORIZONTAL_BREAKPOINTS = VERTICAL_BREAKPOINTS = []

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.session: Session = session
        self.view, self.animator = BoardView(), Animator(self)
        self.worker = Worker(self, lambda: self._oracle.resume(), self._replaces_job)
        self.story_line = StoryLine(self)
        self.films = MoveAnimations(self, self.story_line)
        self.history = History(self, self.story_line, self.films)
        self._sender = MoveSender(self, self.story_line, self.films, self.history)
        self._navigation = Navigation(self, self.history)
        self._oracle: OracleQueries = OracleQueries(self, self.worker)
        self._glyphs: object = None
        self._notes: SymbolHints | None = None

    def compose(self) -> ComposeResult:
        yield HeaderLine()
        yield self.view
        yield KeyLine(steady=True)

    def on_mount(self) -> None:
        self.redraw()
        self.follow()

    def on_unmount(self) -> None:
        if self.session.slow_board:
            gc.unfreeze()  # See `gc_paused`.

    def replace_session(self, session: Session) -> None:
        """Switch to another game of the same level, keeping the focus and the cursor."""
        self.skip_animation()
        self.worker.cancel()
        self._oracle.cancel()
        self.session = session
        self.redraw()
        self.follow()

    # Drawing.

    @property
    def cursor_screen_offset(self) -> Offset | None:
        """The screen position of the selection in the focused panel."""
        panel = self.panel
        return panel.cursor_screen_offset if panel is not None else None

    def redraw(self, pointing: bool = False, quiet: bool = False) -> None:
        """Show the current step. Panels only repaint what has changed.

        With `pointing`, the status line describes the selected row instead of the task. With `quiet`, it is
        left unchanged.
        """
        if self.films.playing:
            return
        board, view = self.board, self.view
        goal = next((p.body for p in board.panels if p.id == "goal" and isinstance(p.body, Goal)), None)
        header = board.header
        if board.scene and not self.READ_ONLY:
            header = with_dots(header, view.glyphs)
            # A green goal would give the outcome away before the run.
            if goal and not self.stage_over:
                promises = tuple(replace(each, holds=None) for each in goal.promises)
                goal = replace(goal, holds=None, promises=promises)
        # In a replay the title matters more: it says whose game this is.
        self.query_one(HeaderLine).show(header, None if self.READ_ONLY else goal)
        if view.glyphs is not self._glyphs:
            self._glyphs = view.glyphs
            view.redraw()
        view.show(board)
        has_result = self._show_result()
        if warning := self.game.new_warning():
            self.story_line.show(f"{warning} {template(self.session.feedback)}".strip(), "lie")
        elif not quiet and (has_result or (pointing and not self.session.feedback)):
            self.update_status()
        elif not quiet:
            self.story_line.tell()
        self.show_keys()
        self.drawn()
        self._oracle.resume()
        self._explain_once_drawn()

    def drawn(self) -> None:
        """Called after each redraw."""

    def _show_result(self) -> bool:
        """Show or remove the result of the stage, and return whether the keys now act on it."""
        scene = self.board.scene
        if self.READ_ONLY:
            headline = (
                Prose((Line(scene.narration.headline, "gold"),)) if scene and scene.narration.headline else None
            )
            self.view.show_detail_text(headline, 3)
        return False

    def skip_animation(self) -> bool:
        """End any animation. Returns True if a move was being animated."""
        filming = self.films.playing
        self.animator.finish()
        return filming

    def say(self, text: str, tone: Tone = "plain") -> None:
        """Show a notice in place of the story. A refusal or remark also ends after a few seconds."""
        self.story_line.note_cursor()
        self.game.notices.show(self, text, tone, timed=tone in ("gold", "muted"))

    def set_status(self, text: str, tone: Tone = "plain") -> None:
        super().say(text, tone)

    @property
    def notice_state(self) -> object:
        position = self.session.step.position
        looking = self.cursor_key(), self.view.drawer.page
        return super().notice_state, position.key, position.node.number, position.oracle, looking

    def update_status(self) -> None:
        """Show the story, or describe the selected row if it is not described below the scene."""
        self.story_line.describe_selection()

    def help_panel(self) -> Panel | None:
        focused, _ = self.cursor_key()
        # The scene borrows its help text from the panel with the same choices.
        panel = min(self.board.panels, key=lambda panel: (panel.id != focused, not panel.first), default=None)
        if panel and self.board.scene and not self.view.in_drawer:
            return replace(panel, title="How to play")
        return panel

    def entry(self) -> str:
        panel = self.help_panel()
        return entry_named(panel=panel.id if panel is not None else "") or super().entry()

    def signs(self) -> list[tuple[str, str]]:
        return symbols_on(self.view, self.query_one(HeaderLine), self.game.glyphs)

    def _explain_once_drawn(self) -> None:
        # Only the drawer's pages have a frame for the explanation.
        if self.view.shows_pages:
            self.after_refresh_if_open(self._explain)

    def _explain(self) -> None:
        """Explain a symbol or term that the player has not seen before, unless a dialog is open."""
        if not self.is_current or not self.view.pages_drawn:
            return
        if self._notes is None:
            self._notes = SymbolHints(self.game.home.signs)
        view, header = self.view, self.query_one(HeaderLine)
        self._notes.explain_next(view, header, self.game.glyphs, self._sender.count)

    def on_screen_resume(self) -> None:
        self._explain_once_drawn()

    def on_panel_view_resized(self) -> None:
        self._explain_once_drawn()

    def on_board_view_arranged(self) -> None:
        self._explain_once_drawn()

    # Available commands.

    def letters(self) -> tuple[KeyAction, ...]:
        return self.board.letters if "set" in self.board.moves and not self.covered else ()

    def unsupported_commands(self) -> set[str]:
        return board_keys.unsupported_commands(self)

    def unoffered_commands(self) -> set[str]:
        """Offering the claim before any try would give the answer away."""
        return set() if self._has_failed else {"claim"}

    @property
    def _has_failed(self) -> bool:
        return self.session.step.position.has_failed

    def inactive_commands(self) -> set[str]:
        return board_keys.inactive_commands(self)

    def footer_keys(self) -> list[tuple[str, str]]:
        return [(ANY_KEY, "skip")] if self.films.playing else board_keys.replay_footer(self)

    # Moves.

    def action_command(self, id: str) -> None:
        self.skip_animation()
        self.game.notices.end(self)
        self._in_turn(id, partial(self._run_command, id))

    def _in_turn(self, id: str, action: Callable[[], None]) -> None:
        if self._replaces_job(id):
            action()
        else:
            self.worker.run_command(id, action)

    def _replaces_job(self, id: str) -> bool:
        """Whether a command takes the place of the running job, instead of waiting for it."""
        return False

    def _run_command(self, id: str) -> None:
        needs = BY_ID[id].needs
        if self.READ_ONLY and id != "act" and needs is not None and (refusal := self.session.refusal(needs)):
            self.say(refusal, "gold")
        elif id.startswith("panel-"):
            self._digit(int(id[-1]))
        else:
            super().action_command(id)

    def send(self, move: moves.Move | Finder, then: Callable[[], None] = lambda: None, **options: Any) -> None:
        """See `MoveSender.send`."""
        self._sender.send(move, then, **options)

    def failed(self, error: Exception) -> None:
        """Show why a move was refused. Any other error is a bug, and is re-raised."""
        if not isinstance(error, Refused):
            raise error
        self.redraw()
        self.say(str(error), "gold")

    def begin_if_new(self, before: object) -> None:
        """If the pending choices have changed, select the first one."""
        if self.turn_key() != before:
            self.view.begin()
            self.story_line.note_cursor()
            self.show_keys()

    def follow(self) -> None:
        """Open a dialog if the new position needs one."""

    def do_undo(self) -> None:
        self.travel(moves.Undo(), "undo")

    def do_redo(self) -> None:
        self.history.redo()

    def travel(self, move: moves.Move, kind: MoveKind) -> None:
        self.history.undo_or_redo(move, kind)

    def do_hint(self) -> None:
        self._oracle.hint()

    def do_consult(self) -> None:
        self._oracle.toggle()

    def do_worlds(self) -> None:
        """Focus the board's possible worlds, or else show those of the next general."""
        if self.session.step.position.viewer is not None or not (
            self._navigation.open(Pair) or self.view.open_page("worlds")
        ):
            self._oracle.next_viewer()

    def do_move_on(self) -> None:
        self.send(moves.MoveOn())

    def do_losing_move(self) -> None:
        self.say(BY_ID["losing-move"].idle, "gold")

    def do_by_itself(self) -> None:
        self.say(BY_ID["by-itself"].idle, "gold")

    # Navigation.

    def do_timeline(self) -> None:
        if not self._navigation.open(Timeline):
            self.say("This board has no timeline.", "gold")

    def _digit(self, digit: int) -> None:
        self._navigation.jump(digit)

    def do_panel(self, number: int) -> None:
        """Open a panel by its position in `Board.panels`."""
        if self.view.focus_panel(number):
            self.cursor_moved()
        else:
            self.say(f"There are {len(self.board.panels)} panels.", "gold")

    def do_next_panel(self) -> None:
        self.view.next_panel(1)
        self.cursor_moved()

    def do_previous_panel(self) -> None:
        self.view.next_panel(-1)
        self.cursor_moved()

    def do_earlier(self) -> None:
        self._step(-1)

    def do_later(self) -> None:
        self._step(1)

    def _step(self, by: int) -> None:
        self.history.step_to(step_from(self.session.steps, by), by)

    def do_story(self) -> None:
        if level := self.session.level:
            self.app.push_screen(
                Notice(level.title, story_text(self.board, level.text.before)).add_class("-code")
            )
        else:
            self.say(BY_ID["story"].idle, "gold")

    def do_describe(self) -> None:
        self.app.push_screen(Notice("The board in words", self.board.describe))

    def do_leave(self) -> None:
        """Close the open panel, or else cancel the running job, or else leave."""
        if self.close_panel():
            return
        if self.worker.interrupt():
            self._oracle.cancel()
            self.view.show_pending(None)
            self.was_stopped()
            self._oracle.resume()
        else:
            super().do_leave()

    def was_stopped(self) -> None:
        """Called when the player has cancelled a job."""

    def close_panel(self) -> bool:
        """Close the open panel. Returns False if there was none."""
        view = self.view
        if not view.opened:
            return False
        view.close()
        self.cursor_moved()
        return True

    def do_up(self) -> None:
        self._navigation.move(0, -1)

    def do_down(self) -> None:
        self._navigation.move(0, 1)

    def do_left(self) -> None:
        self._navigation.move(-1, 0)

    def do_right(self) -> None:
        self._navigation.move(1, 0)

    def do_search(self) -> None:
        self._navigation.search()

    def action_far(self, way: int) -> None:
        self.worker.run_command("down", partial(self._navigation.move_far, way))

    def cursor_moved(self) -> None:
        """Update the status line and the footer after the cursor has moved."""
        self.update_status()
        self.show_keys()
        self._explain_once_drawn()

    # The mouse.

    @on(PanelView.Pointed)
    def _on_pointed(self, event: PanelView.Pointed) -> None:
        event.stop()
        if self.story_line.is_stale and not self.films.playing:
            self.cursor_moved()

    @on(PanelView.Stepped)
    def _on_stepped(self, event: PanelView.Stepped) -> None:
        self._clicked(event.panel_id, event.node)

    def _clicked(self, panel: str, node: int) -> None:
        self.history.goto(node)
