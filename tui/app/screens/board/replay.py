"""Replays a saved game, by key or automatically, with the oracle's verdict on each step."""

from collections.abc import Callable

from textual.timer import Timer

from levels.game import moves
from levels.game.position import Step
from levels.game.recording import RecordedPlay
from tui.app.input.keymap import BY_ID
from tui.app.screens.board.board_screen import REPLAYS, BoardScreen
from tui.view.game_board import PANEL

AUTOPLAY_SECONDS = 2.0
"""Seconds per step during autoplay."""

SEARCHING_STATUS = "The oracle is looking for the losing move"

Turn = Callable[[int], None]


class ReplayScreen(BoardScreen):
    """A read-only view of a recorded game.

    Args:
        place: the game's position in a series, such as (2, 10).
        turn: called with 1 or -1 to show the next or previous game.
    """

    END = "This is the end of the replay."
    READ_ONLY = True
    _listed = False

    def __init__(
        self, session: RecordedPlay, place: tuple[int, int] = (1, 1), turn: Turn | None = None
    ) -> None:
        super().__init__(session)
        self.play = session
        self._place, self._turn_to = place, turn
        self._autoplay: Timer | None = None

    def drawn(self) -> None:
        """Start with the list of steps open beside the scene."""
        if not self._listed:
            self._listed = self.view.open_page(PANEL, focus=False)
            self.show_keys()

    def close_panel(self) -> bool:
        """Escape leaves the replay even if the list of steps is open, since it opens by default."""
        return (self.view.in_drawer or self.view.drawer.page != PANEL) and super().close_panel()

    def do_losing_move(self) -> None:
        self._oracle.ask(moves.AskLosingMove(), self._go_to_loss, SEARCHING_STATUS)

    def _go_to_loss(self, step: Step) -> None:
        if step.position.loss is None:
            self.redraw()
            self.say("The oracle found no losing move.", "gold")
        else:
            self.send(moves.Goto(step.position.loss - 1), self._explain_loss)

    def _explain_loss(self) -> None:
        still = "" if self.session.refusal("consult") else "A win was still possible here. "
        self.say(f"{still}{{Act}} shows the losing move.", "gold")

    # Steps.

    def do_act(self) -> None:
        self.do_later()

    def _step(self, by: int) -> None:
        if self.session.refusal("undo" if by < 0 else "redo") is None:
            self.send(moves.Undo() if by < 0 else moves.Redo(), self._stop_at_end)
        elif by > 0 and self._has_next and self._turn_to is not None:
            self._turn_to(1)
        elif by < 0 and self._place[0] > 1 and self._turn_to is not None:
            self._turn_to(-1)
        else:
            self.say("This is the beginning." if by < 0 else self.END, "gold")

    @property
    def _has_next(self) -> bool:
        return self._place[0] < self._place[1]

    def begin_if_new(self, before: object) -> None:
        """Leave the cursor alone, since a replay has no choices to make."""

    def _explain(self) -> None:
        """Do not explain symbols in a replay, since that would mark them as seen."""

    def do_by_itself(self) -> None:
        if self._autoplay is not None:
            self._stop()
            self.say("Paused.", "muted")
        elif self.session.refusal("redo"):
            self.say(self.END, "gold")
        else:
            self._autoplay = self.set_interval(AUTOPLAY_SECONDS, self.tick)
            self.tick()

    def tick(self) -> None:
        """Take the next step of an automatic replay."""
        if self.is_current and self.worker.wait.blocks == "nothing" and not self.animator.running:
            self._step(1)

    def _stop_at_end(self) -> None:
        if self.session.refusal("redo"):
            self._stop()

    def _stop(self) -> None:
        if self._autoplay is not None:
            self._autoplay.stop()
            self._autoplay = None
            self.show_keys()

    # Keys.

    def action_command(self, id: str) -> None:
        if id != "by-itself" and BY_ID[id].group in ("Orders", "Time"):
            self._stop()
        super().action_command(id)

    @property
    def enter_label(self) -> str:
        return super().enter_label or ("next game" if self._has_next else "")

    def unsupported_commands(self) -> set[str]:
        # Undo and redo would only duplicate the step keys.
        return super().unsupported_commands() - REPLAYS | {"undo", "redo"}

    def inactive_commands(self) -> set[str]:
        silent = super().inactive_commands() - REPLAYS - {"earlier", "later"}
        if self.session.level is None:
            # Nothing can be lost in the war room.
            silent.add("losing-move")
        if self.session.refusal("redo"):
            silent.add("by-itself")
        return silent

    def footer_keys(self) -> list[tuple[str, str]]:
        key = self.game.keyring.key
        words = {key("by-itself"): "stop"} if self._autoplay is not None else {}
        return [(each, words.get(each, label)) for each, label in super().footer_keys()]


# Steps through a winning line that the oracle found.


class WatchScreen(BoardScreen):
    """A read-only board on top of the play screen. Escape returns to the game."""

    END = "This is the end of the solution."
    READ_ONLY = True

    def do_act(self) -> None:
        self.do_later()

    def do_leave(self) -> None:
        if not self.close_panel():
            self.app.pop_screen()
