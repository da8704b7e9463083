"""Opens the runs that do not count as a try: the live cluster, and the finale."""

from collections.abc import Callable
from functools import partial
from itertools import takewhile

from engine.checker.world.trace import Trace
from engine.language.parse.syntax import CodeError
from engine.oracle.question import SearchLimits
from engine.util.grammar import full_stop
from levels.explain.story import Story
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.game.session import Session
from levels.typed.finale import death_runs, finale_mistake, finale_run
from levels.typed.live import Film, live_clock, live_setups, same_attack
from levels.typed.reruns.attack_clock import EditedClock
from levels.typed.rulings import Ruling, read, tidied
from levels.war_room.protocol_cluster import open_protocol
from tui.app.screens.cluster.protocol import ProtocolClusterScreen
from tui.app.screens.dialogs import Notice
from tui.app.screens.pages.editor.host import Host
from tui.app.screens.pages.finale import FinaleScreen
from tui.app.screens.pages.run import RunScreen
from tui.app.screens.worker import Wait, Worker
from tui.view.debugger.board.live import clock_board


def _finale(ruling: Ruling, limits: SearchLimits) -> tuple[Trace | None, list[Story]] | CodeError:
    """The finale's run and, unless it fails already, its `death_runs`. A mistake in the code is returned."""
    try:
        run = finale_run(ruling, limits)
        if run is None or run.failure:
            return run, []
        return run, list(takewhile(lambda _: not limits.stopped, death_runs(ruling, run)))
    except CodeError as error:
        return error


class Previews:
    """Prepares a run on a `worker` of its own, since a job of the screen's worker would cancel a search.

    `load_draft` updates the editor from the draft's file.
    """

    def __init__(self, screen: Host, level: Level, worker: Worker, load_draft: Callable[[], None]) -> None:
        self._screen, self._level, self.worker, self._load_draft = screen, level, worker, load_draft

    def open_cluster(self, failure: Ruling | None, situation: int = 0) -> None:
        """Run the text in the editor live, or under the attack of an earlier `failure`."""
        page = page_of(self._level)
        setups = live_setups(page)

        def prepare(_: object) -> tuple[Session, Film | None]:
            program = read(page, text)
            if failure and failure.program and failure.verdict.attack:
                film = same_attack(page, Story(failure.program, failure.verdict.attack), program)
                time = film.clock.changed_at if isinstance(film.clock, EditedClock) else 0
                return open_protocol(film.clock, film.title, time), film
            clock = live_clock(page, program, setups[situation % len(setups)])
            clock_board(clock)  # Its sample run is cached, and would be too slow for the UI thread.
            return open_protocol(clock, f"{self._level.title}, live"), None

        def show(prepared: tuple[Session, Film | None]) -> None:
            on_next = partial(self.open_cluster, None, situation + 1) if setups[1:] and not failure else None
            self._screen.game.push_screen(ProtocolClusterScreen(page, *prepared, on_next=on_next))

        def failed(error: Exception) -> None:
            if not isinstance(error, CodeError):
                raise error
            self._screen.editor.go_to(error.line)
            self._screen.announce(f"Line {error.line}: {full_stop(str(error))}", "lie")

        self._load_draft()
        text, wait = tidied(self._screen.editor.text), Wait("Preparing the cluster", "input", has_count=False)
        self.worker.start(prepare, show, wait, failed)

    def open_finale(self, ruling: Ruling, show: Callable[[RunScreen], None]) -> None:
        """Prepare the finale of a winning protocol, and pass its screen to `show`."""
        wait = Wait("Preparing the finale", "input", has_bar=False)
        self.worker.start(partial(_finale, ruling), partial(self._show_finale, ruling, show), wait)

    def _show_finale(
        self,
        ruling: Ruling,
        show: Callable[[RunScreen], None],
        finale: tuple[Trace | None, list[Story]] | CodeError,
    ) -> None:
        if isinstance(finale, CodeError):
            self._screen.game.push_screen(
                Notice("The finale cannot be played", [finale_mistake(finale)]).add_class("-wide")
            )
            return
        run, deaths = finale
        if run is None:
            self._screen.announce("The enemy found no attack in the finale.")
        else:
            show(FinaleScreen(ruling, run, deaths))
