"""Opens the runs that do not count as a try: the live cluster, and the finale."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import takewhile

from engine.checker.world.trace import Trace
from engine.language.parse.syntax import CodeError
from engine.oracle.question import SearchLimits
from engine.util.grammar import full_stop
from levels.explain.scenes import DEATH
from levels.explain.story import Story
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.game.session import Session
from levels.typed.finale import death_runs, finale_mistake, finale_run, worse_moment
from levels.typed.live import EditedClock, Film, live_clock, live_setups, same_attack
from levels.typed.rulings import Ruling, read, tidied
from levels.war_room.own_clusters import open_protocol
from tui.app.screens.dialogs import Notice
from tui.app.screens.typed.editor.host import Host
from tui.app.screens.typed.run import RunScreen
from tui.app.screens.war_room.typed_cluster import ProtocolClusterScreen
from tui.app.screens.worker import Wait, Worker
from tui.view.draw.lines import InkLine
from tui.view.war_room.live import clock_board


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


# The finale of a blank page, in which even a winning protocol fails.


class FinaleScreen(RunScreen):
    """Shows how the winning protocol fails: by the enemy's attack, or once the player has stopped a process.

    `deaths` are the `death_runs`, which can be too slow to compute on the UI thread.
    """

    def __init__(self, ruling: Ruling, trace: Trace, deaths: Sequence[Story] = ()) -> None:
        assert ruling.page.file.finale is not None
        self._finale, self._first = ruling.page.file.finale, trace
        super().__init__(ruling, trace, "Finale", "" if trace.failure else self._finale.story)
        self._chosen = 0
        self._deaths = () if trace.failure else deaths or list(death_runs(ruling, trace))
        stories = (each for each in self._deaths if each.trace.failure)
        self._victims = {each.process for story in stories for each in story.steps if each.event == DEATH}
        """The processes that can block the others. The cursor starts at one of them."""
        if not self._may_stop:
            self._step = max(at for at, e in enumerate(self.narrator.story.steps) if e.process in self._victims)

    def _header(self, width: int, height: int) -> list[InkLine]:
        """The title alone. The verdicts on the weathers are left out, since they are not about this run."""
        return [((self._title, "gold bold"),)]

    @property
    def _has_failed(self) -> bool:
        return self.narrator.story.trace.failure is not None

    @property
    def _is_untouched(self) -> bool:
        return self.narrator.story.trace is self._first

    @property
    def _may_stop(self) -> bool:
        return not self._victims or self.scene.process in self._victims

    @property
    def _is_early(self) -> bool:
        """Whether somebody has yet to start after the selected step. Nobody can be stopped until then."""
        return self._is_untouched and any(e.agenda for e in self._first.states[self.scene.at + 1 :][:1])

    def inactive_commands(self) -> set[str]:
        return super().inactive_commands() if self._first.failure else {"dare-protocol", "last-edit"}

    def _run_keys(self) -> list[tuple[str, str]]:
        key, who = self.game.keyring.key, self.narrator.story.names[self.scene.process]
        when = "once all have started" if self._is_early else "after this step"
        stop = (f"stop {who} {when}" if self._may_stop else "") if self._is_untouched else "try another moment"
        labels = {key("stop-process"): stop, key("edit-here"): "lesson" if self._has_failed else ""}
        return [(each, labels.get(each, text)) for each, text in super()._run_keys() if labels.get(each, text)]

    def do_stop_process(self) -> None:
        if self._first.failure:
            self.announce("In this finale, the enemy makes the moves.")
            return
        names = self.narrator.story.names
        if self._is_untouched and not self._may_stop:
            victims = " or ".join(names[each] for each in sorted(self._victims))
            self.announce(f"Stopping {names[self.scene.process]} blocks nobody. Select a step of {victims}.")
            return
        if self._is_untouched:
            who, self._chosen = names[self.scene.process], self._step
            early = (
                f"{who} is stopped later than you chose, because everybody begins first. "
                if self._is_early
                else ""
            )
            self._load(self._deaths[self._step].trace)
            story = self.narrator.story
            if self._has_failed:
                why = f"Press {self.game.keyring.key('edit-here')} to see why no protocol can do better."
                worse = worse_moment(self._ruling, self._first, story, self._deaths)
                self._note = f"You have blocked it. {worse or why}"
            else:
                self._note = f"The others finish without {who}. Try somebody else, or an earlier moment."
                self._step = next(at for at, each in enumerate(story.steps) if each.event == DEATH)
            self._note = early + self._note
        else:
            self._load(self._first)
            self._note, self._step = self._finale.story, self._chosen
        self._move(0)

    def do_edit_here(self) -> None:
        if self._has_failed:
            lesson = Notice(
                "Under these rules, no protocol can do better", [" ".join(self._finale.lesson.split())]
            )
            self.app.push_screen(lesson)
        else:
            key = self.game.keyring.key("stop-process")
            self.announce(f"Select a step, and press {key} to stop that process after it.")
