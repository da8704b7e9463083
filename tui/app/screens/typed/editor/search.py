"""Runs the checker on the player's protocol, while they go on editing."""

from collections.abc import Callable, Sequence
from functools import partial

from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.widget import Widget
from textual.widgets import Static

from engine.oracle.question import SearchLimits
from engine.simulator.host import SimulatorUnavailableError
from levels.explain.edits import LastEdit
from levels.format.page.page import Page
from levels.game import moves
from levels.game.play import play
from levels.game.position import Position, Step
from levels.stage.task import KnownResult
from levels.typed.caveats import proved_label
from levels.typed.last_edit import last_edit
from levels.typed.rulings import LONGER, Ruling, rule, tidied
from levels.typed.task import BlankPage
from levels.typed.wins import awaits_proof, with_proof
from tui.app.look.rich_text import keys_line
from tui.app.screens.animator import Animator
from tui.app.screens.typed.dialogs import Victory, content_of
from tui.app.screens.typed.editor.host import Host, report_error
from tui.app.screens.typed.editor.results import Results, SearchProgress
from tui.app.screens.typed.storm import FRAME_ROWS, MAX_ROWS, MIN_ROWS, Show, Storm
from tui.app.screens.window import Reading, titled_box
from tui.app.screens.worker import BACKGROUND, Wait, Worker
from tui.app.widgets.selectable import Drawn
from tui.platform import IN_BROWSER
from tui.view.draw.lines import InkLine, Tone
from tui.view.typed.notes import contender_lines, proof_note
from tui.view.typed.results import AttackFindings, mark


class EnemySearch:
    """Searches for a failing run on the screen's `worker`. Starting a search cancels the `proof`.

    `views` returns the widgets that show the progress.
    """

    def __init__(
        self,
        screen: Host,
        page: Page,
        results: Results,
        worker: Worker,
        proof: ProofSearch,
        views: Callable[[], Sequence[Widget]],
    ) -> None:
        self._screen, self._page, self._results = screen, page, results
        self._worker, self._proof, self._views = worker, proof, views
        self._progress: SearchProgress | None = None
        self._contender: Contender | None = None

    @property
    def running(self) -> SearchProgress | None:
        """The progress of the search that is running, if one is."""
        return self._progress if self._progress and self._progress.wait is self._worker.wait else None

    def judge(self, typed: str, then: Callable[[], None]) -> None:
        """Check a text, record the try in the saved game, and call `then`.

        The moves are made after the search, so that others can be made during it.
        """
        task = self._screen.session.step.position.turns.model
        text, previous = tidied(typed), self._results.last_result
        assert isinstance(task, BlankPage)

        def search(limits: SearchLimits) -> tuple[Position, Step, Step, LastEdit | None]:
            ruling = task.ruling(text, limits)
            written = play(before := self._screen.session.step.position, moves.Write(typed), limits)
            run = play(written.position, moves.Dispatch(), limits, known=KnownResult(text, ruling))
            return before, written, run, last_edit(previous, ruling)

        def done(found: tuple[Position, Step, Step, LastEdit | None]) -> None:
            before, written, run, edit = found
            if edit:
                self._results.edits[text] = edit
            if before is self._screen.session.step.position:
                self._screen.session.commit_moves([(moves.Write(typed), written), (moves.Dispatch(), run)])
                then()
            else:  # Another move came first. The ruling is cached.
                self.judge(typed, then)

        self._start(text, "Attacking", search, done)

    def search_longer(self, ruling: Ruling, then: Callable[[], None]) -> None:
        """Check the text of a ruling again with `LONGER` times the effort, and call `then`."""
        effort = ruling.effort * LONGER

        def done(longer: Ruling) -> None:
            self._results.longer[ruling.text] = longer
            then()

        search = partial(rule, self._page, ruling.text, effort=effort)
        self._start(ruling.text, f"Attacking {effort:,} times as long", search, done)

    def _start[T](
        self, text: str, doing: str, search: Callable[[SearchLimits], T], done: Callable[[T], None]
    ) -> None:
        """Run a search with a progress bar."""
        tested, proved = (mark(each, self._screen.game.glyphs)[0] for each in ("tested", "proved"))
        legend = f"{tested} no failure yet, {proved} {proved_label(self._page)}"
        label = f"{doing} ({legend})"
        wait = Wait(label, has_bar=False, has_count=False)
        self._progress = progress = SearchProgress(text, wait, *self._views())
        progress.on_report = partial(self._show_contender, progress)

        def work(limits: SearchLimits) -> T:
            return search(progress.reporting(self._page, limits))

        def ended(result: T) -> None:
            self._close_contender()
            done(result)

        def failed(error: Exception) -> None:
            self._close_contender()
            report_error(self._screen, error)

        self._proof.cancel()
        self._contender = None
        self._worker.start(work, ended, wait, failed)
        self._screen.redraw()

    def _show_contender(self, search: SearchProgress, progress: AttackFindings) -> None:
        """Show the protocol at work during the long attack, unless the player has turned to something else."""
        screen, game = self._screen, self._screen.game
        if search is not self.running:
            return
        if self._contender:
            self._contender.bar.refresh()
        elif progress.contender and screen.is_active and search.text == tidied(screen.editor.text):
            bar = partial(search.bar, glyphs=game.glyphs, has_score=False)
            self._contender = Contender(progress.contender, bar, self._stop, search.show)
            game.push_screen(self._contender)

    def _close_contender(self) -> None:
        if self._contender:
            self._contender.end()

    def _stop(self) -> None:
        self._worker.interrupt()
        self._screen.redraw()


# Shows a protocol that has survived the first attack, while the longer one goes on.


class Contender(Reading[None]):
    """`ruling` has the name and the score that a win would have. Nothing is recorded here.

    `bar` draws the search's progress for a width. Leaving calls `stop`.
    """

    KEYS = (("esc", "stop the attack, and edit"),)
    BINDINGS = [("escape,e,q", "stop", "stop")]

    def __init__(
        self, ruling: Ruling, bar: Callable[[int], InkLine], stop: Callable[[], None], show: Show | None
    ) -> None:
        super().__init__()
        self._ruling, self._stop, self._has_ended = ruling, stop, False
        self._show = show
        self.animator = Animator(self)
        self._storm = Storm(self, self.animator, Worker(self))
        self.bar = Drawn(lambda width, _: [bar(width)], "still-trying")

    def compose(self) -> ComposeResult:
        with titled_box("So far, so good. The enemy is still trying"):
            yield Drawn(lambda width, height: self._storm.frame(self._ruling, width, height), "storm")
            with VerticalScroll(can_focus=False):
                yield Static(id="win")
            yield self.bar
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        self.on_resize()
        self._storm.start(self._ruling, show=self._show)

    def on_resize(self) -> None:
        lines = list(contender_lines(self._ruling, self.app.size.width - 6))
        spare = self.app.size.height - FRAME_ROWS - len(lines) - 1
        self.query_one("#storm").styles.height = max(MIN_ROWS, min(spare, MAX_ROWS))
        self.query_one("#win", Static).update(content_of(lines))

    def end(self) -> None:
        """Close now or, if another dialog is on top, as soon as that has closed."""
        self._has_ended = True
        self.dismiss(None)

    def on_screen_resume(self) -> None:
        if self._has_ended:
            self.dismiss(None)

    def action_stop(self) -> None:
        self.dismiss(None)
        self._stop()


# Tries to prove a protocol in the background, after it has won by testing alone.


class ProofSearch:
    """Runs one search for a proof at a time, on a `worker` of its own, and adds the outcome to `results`."""

    def __init__(self, screen: Host, results: Results, worker: Worker) -> None:
        self._screen, self._results, self._worker = screen, results, worker
        self._proving: Ruling | None = None
        """The tested win that the worker was last started for."""

    def start(self, win: Ruling) -> bool:
        """Search for the proof of a tested win in the background. Returns whether that search is running.

        A browser runs only one job at a time, so there it is left to a longer attack.
        """
        if IN_BROWSER or not awaits_proof(win):
            return False

        def failed(error: Exception) -> None:
            if not isinstance(error, SimulatorUnavailableError):
                raise error
            self._report(win, f"The search for a proof has stopped. {error.in_one_line}", "gold")

        if not (self._worker.busy and self._proving is win):
            self._proving, search = win, partial(with_proof, win, store=self._screen.game.home.verdicts)
            self._worker.start(search, self._ended, BACKGROUND, failed)
        return True

    def cancel(self) -> None:
        if self._worker.busy:
            self._worker.cancel()

    def _ended(self, ruling: Ruling) -> None:
        self._results.longer[ruling.text] = ruling
        self._screen.redraw()
        if ruling.verdict.holds:
            self._report(ruling, proof_note(ruling), "gold" if ruling.tested else "loyal")
        else:
            key = self._screen.game.keyring.key("show-result")
            self._report(ruling, f"{proof_note(ruling)} In the editor, {key} shows it.", "lie")

    def _report(self, ruling: Ruling, note: str, tone: Tone) -> None:
        """Show a note in the victory dialog if that is open, and otherwise in the editor."""
        shown = [each for each in self._screen.game.screen_stack if isinstance(each, Victory)]
        for each in shown:
            each.show_proof(ruling, note, tone)
        if not shown:
            self._screen.announce(note, tone)
