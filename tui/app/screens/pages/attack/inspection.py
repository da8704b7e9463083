"""What the player is looking at in an attack's run so far. Each move starts a new inspection."""

from collections.abc import Callable
from dataclasses import replace

from engine.checker.by_hand.position import Position
from engine.language.program import Program
from levels.explain.attack_story import AttackStory
from levels.explain.narrator import Narrator
from levels.format.page.page import Page
from tui.app.screens.base import GameScreen
from tui.app.screens.pages.asking import Asking
from tui.view.debugger.board.code import CodePane
from tui.view.debugger.board.targets import ChartRow, CodeWindow, Promise, Subject


class Inspection:
    """The selected step, the code pane and the open answer, at one position of an attack.

    Attributes:
        step: the one that is selected in the chart.
        line: the first line of the code listing; 0 while Code shows the lines that ran in `step`.
    """

    def __init__(
        self, screen: GameScreen, page: Page, program: Program, now: Position, redraw: Callable[[], None]
    ) -> None:
        self.now, self._story, self._redraw = now, AttackStory(program, now), redraw
        self.narrator = Narrator(page, self._story)
        self.asking = Asking(screen, self.narrator, self.show_step)
        self._present = self._story.latest(self.narrator.inquiry.overview.waiting)
        self.step, self.code, self.line = self._present, CodePane(), 0

    @property
    def is_rewound(self) -> bool:
        """Whether the board shows another step than it did after the move."""
        return self.step is not self._present

    def show_step(self, number: int, marked: int = 0) -> None:
        """Select a step, and mark a line of its code unless that is 0."""
        steps = self._story.steps
        self.step, self.code, self.line = steps[max(1, min(number, len(steps))) - 1], CodePane(marked), 0
        self._redraw()

    def return_to_present(self) -> None:
        self.step, self.code, self.asking.reading = self._present, CodePane(), None

    def scroll(self, window: CodeWindow, by: int) -> None:
        self.code = replace(self.code, top=window.scrolled(by))

    def command(self, id: str) -> bool:
        """Run a command that asks why, or ends a look at an earlier step. Returns False for any other."""
        reading = self.asking.reading
        if id == "ask-why" and self._story.trace.failure and not (reading or self.is_rewound):
            self.click(Promise())
        elif (id == "leave" and reading) or (id in ("leave", "attack-act") and self.is_rewound and not reading):
            self.return_to_present()
            self._redraw()
        else:
            return self.asking.command("edit-here" if id == "attack-act" else id, self.step)
        return True

    def click(self, subject: Subject) -> None:
        """A click selects a step of the chart. On the selected step, or on anything else, it asks why."""
        if isinstance(subject, ChartRow) and subject.step != self.step.number:
            self.show_step(subject.step)
        else:
            self.asking.click(subject, self.step)
