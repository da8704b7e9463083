"""Tries to prove a protocol in the background, after it has won by testing alone."""

from functools import partial

from engine.simulator.host import EnemyUnavailableError
from levels.typed.judging.late_proofs import awaits_proof, with_proof
from levels.typed.rulings import Ruling
from tui.app.screens.pages.dialogs import Victory
from tui.app.screens.pages.editor.host import Host
from tui.app.screens.pages.editor.results import Results
from tui.app.screens.worker import BACKGROUND, Worker
from tui.platform import IN_BROWSER
from tui.view.debugger.notes import proof_note
from tui.view.draw.lines import Tone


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
            if not isinstance(error, EnemyUnavailableError):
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
            each._show_proof(ruling, note, tone)
        if not shown:
            self._screen.announce(note, tone)
