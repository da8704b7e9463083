"""A board's oracle queries: verdicts, hints and possible worlds."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from levels.format.level import Prediction
from levels.game import moves
from levels.game.answers import answers_of, next_change
from levels.game.level_game import FORECAST_HINT, NO_MOVE_HINT
from levels.game.position import Step
from levels.game.stars import FREE_HINT, HALF_WARNING, HINT_WARNING, MOVE_WARNING, ORACLE_WARNING
from levels.key_text import KeyText, template
from levels.stage.snapshot import MoveKind
from tui.app.input.keymap import BY_ID
from tui.app.screens.board.host import BoardHost
from tui.app.screens.dialogs import Hint, Notice, PaidHelp
from tui.app.screens.worker import THINKING, Wait, Worker
from tui.app.widgets.board import BoardView
from tui.view.draw.goal import Question
from tui.view.game_board import board_of
from tui.view.generals.run_scene import editable_run


class OracleQueries:
    """Runs queries while the worker is idle. A query that is interrupted by a move is retried."""

    def __init__(self, screen: BoardHost, worker: Worker) -> None:
        self._screen, self._worker = screen, worker
        self._request: tuple[moves.Move, Callable[[Step], None], str] | None = None

    def ask(self, query: moves.Move, then: Callable[[Step], None], text: str = THINKING) -> None:
        """Run a query that the player requested, showing progress in the status line."""
        self._request = query, then, text
        if self._worker.wait.blocks == "nothing":
            self._worker.cancel()
            self.resume()

    def cancel(self) -> None:
        self._request = None

    def resume(self) -> None:
        """If the worker is idle, run the player's query, or else fetch whatever the board is missing."""
        if self._worker.busy:
            return
        session = self._screen.session
        position, wait = session.step.position, Wait("", "nothing", self._show_progress)
        if self._request is not None:
            query, _, text = self._request
            self._worker.play(session, query, self._answered, Wait(text, "nothing"), self._refused)
        elif position.oracle == ():
            self._worker.play(session, moves.AskVerdict(), self._show_answer, wait)
        elif position.looking:
            self._worker.play(session, moves.AskWorlds(), self._show_answer, wait)
        elif position.oracle is not None and position.unrated is not None:
            self._worker.play(session, moves.AskVerdictAt(position.unrated), self._show_answer, wait)

    def _answered(self, step: Step) -> None:
        assert self._request is not None
        (_, then, _), self._request = self._request, None
        then(step)

    def _refused(self, error: Exception) -> None:
        self.cancel()
        self._screen.failed(error)

    def _show_progress(self, searched: int) -> None:
        session = self._screen.session
        if not session.slow_board:
            self._screen.query_one(BoardView).show(board_of(replace(session.step, searched=searched)))

    def _show_answer(self, step: Step) -> None:
        self._screen.redraw(quiet=True)
        # In a replay the status line describes the step.
        if step.position.oracle and not self._screen.READ_ONLY:
            self._show_verdict()

    def _show_verdict(self) -> None:
        """Repeat the verdict in the status line, since a small panel may truncate it."""
        session = self._screen.session
        if session.oracle is None:
            self._screen.say("The oracle is off.", "muted")
        elif session.oracle:
            self._screen.say(
                f"{template(session.feedback)} The oracle: {'; '.join(session.oracle)}.".strip(), "network"
            )
        else:
            self._screen.say(f"{THINKING} …", "network")

    def toggle(self) -> None:
        send = self._screen.send
        self._confirm(
            "consult", "Show whether you can still win?", lambda: send(moves.ToggleOracle(), self._show_verdict)
        )

    def hint(self) -> None:
        self._confirm("hint", "Show a hint?", lambda: self.ask(moves.Hint(), self._show_hint, "Finding a hint"))

    def _confirm(self, kind: MoveKind, title: str, ask: Callable[[], None]) -> None:
        """Call `ask` if the move is allowed, after a warning if it costs a star."""
        screen, position = self._screen, self._screen.session.step.position
        if refusal := screen.session.refusal(kind):
            screen.say(refusal, "gold")
        elif screen.session.asking_costs and not (kind == "hint" and position.next_hint_is_free):
            hint_warning = MOVE_WARNING if position.level and position.level.free_nudges else HINT_WARNING
            if position.level and position.level.is_marked_by_night:
                hint_warning = HALF_WARNING
            text = hint_warning if kind == "hint" else ORACLE_WARNING
            warning = PaidHelp(title, text, yes="yes, show it", no="no, play on")
            screen.app.push_screen(warning, lambda yes: ask() if yes else None)
        else:
            ask()

    def _show_hint(self, step: Step) -> None:
        """A turn's last hint may say to wait for a later turn. A board with all turns names that move."""
        position, scene = step.position, self._screen.board.scene
        is_last = len(step.hints) >= position.hint_total and step.hints[-1] != NO_MOVE_HINT
        if is_last and editable_run(scene) and answers_of(position).is_whole:
            self._worker.start(
                partial(next_change, position), partial(self._open_hint, step), Wait("Finding a hint")
            )
        else:
            self._open_hint(step)

    def _open_hint(self, step: Step, text: str = "") -> None:
        screen, position = self._screen, step.position
        screen.redraw()
        total = position.hint_total
        title, lines = f"Hint {len(step.hints)} of {total}", [text or step.hints[-1]]
        if step.record is None:
            lines.append(FREE_HINT)
        elif position.hints_taken == FORECAST_HINT and position.snapshot.forecast:
            shown = (
                "the votes before you run" if editable_run(screen.board.scene) else "how your choices would end"
            )
            lines.append(f"From now on, the board also shows {shown}.")
        if len(step.hints) >= total or step.hints[-1] == NO_MOVE_HINT:
            screen.app.push_screen(Notice(title, lines))
        else:
            screen.app.push_screen(Hint(title, [*lines, "Ask again for a bigger hint."], self.hint))

    def next_viewer(self) -> None:
        """Show the possible worlds of the next general. After the last one, hide them."""
        screen, position = self._screen, self._screen.session.step.position
        viewer = next((p for p in position.viewers if position.viewer is None or p > position.viewer), None)

        def show(step: Step) -> None:
            screen.redraw()
            ids = [panel.id for panel in board_of(step).panels]
            if "worlds" in ids and viewer is not None:
                screen.do_panel(ids.index("worlds") + 1)
                key = screen.game.keyring.key("worlds")
                screen.say(
                    f"{key}: see the next general's view; after the last one, return to your own.", "muted"
                )

        if position.viewers:
            self._worker.play(screen.session, moves.LookThrough(viewer), show)
        else:
            screen.say("There are no two worlds to compare here.", "gold")


# Asks the player for a prediction, in the area below the scene.

INVITATION = "Guessing is free"
_CHOOSE = KeyText("Choose an answer with the arrows, or press {leave} to skip the question.")


class PredictionPrompt:
    """Draws the question and handles its keys. Nothing is preselected, so a stray enter is harmless."""

    def __init__(self, screen: BoardHost, prediction: Prediction) -> None:
        self._screen, self.prediction = screen, prediction
        self._selected: int | None = None

    def draw(self) -> None:
        view = self._screen.view
        body = Question(self.prediction.question, self.prediction.options, self._selected)
        view.show_detail_text(body, body.natural_height(view.detail_text_space()))

    def footer(self) -> list[tuple[str, str]]:
        words = {"act": "predict", "up": "choose", "leave": "skip", "next-panel": "more", "help": "help"}
        if self._selected is None:
            del words["act"]
        if self._screen.view.in_drawer:
            words = {"next-panel": "more", "leave": "close", "help": "help"}
        return [(self._screen.game.keyring.key(id), text) for id, text in words.items()]

    def run(self, id: str) -> bool:
        """Run a command. Returns False if the board should handle it instead."""
        count, at = len(self.prediction.options), self._selected
        match id:
            case "up" | "down" | "left" | "right" | "leave" if self._screen.view.in_drawer:
                return False
            case "down" | "right" | "cycle":
                self._select(0 if at is None else (at + 1) % count)
            case "up" | "left":
                self._select(((at or 0) - 1) % count)
            case "act" if at is not None:
                self._screen.send(moves.Predict(at))
            case "leave":
                self._screen.send(moves.SkipPrediction())
            case _ if id.startswith("panel-") and int(id[-1]) <= count:
                self._select(int(id[-1]) - 1)
            case _ if BY_ID[id].needs or id.startswith("panel-"):
                self._screen.say(_CHOOSE, "gold")
            case _:
                return False
        return True

    def click(self, option: int) -> None:
        """The first click selects an option, and the second confirms it."""
        self._screen.action_command("act" if option == self._selected else f"panel-{option + 1}")

    def _select(self, option: int) -> None:
        self._selected = option
        self._screen.cursor_moved()
