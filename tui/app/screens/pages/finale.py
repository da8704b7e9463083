"""The finale of a blank page, in which even a winning protocol fails."""

from collections.abc import Sequence

from engine.checker.world.trace import Trace
from levels.explain.story import DEATH, Story
from levels.typed.finale import death_runs, worse_moment
from levels.typed.rulings import Ruling
from tui.app.screens.dialogs import Notice
from tui.app.screens.pages.run import RunScreen
from tui.view.draw.lines import InkLine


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
