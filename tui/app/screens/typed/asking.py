"""The keys and clicks with which the player asks "why?" about a run, and pins or hides its variables."""

from collections.abc import Callable, Sequence
from typing import Any, Final
from weakref import WeakKeyDictionary

from textual.app import App

from levels.explain.narrator import Narrator
from levels.explain.scenes import StoryStep
from levels.explain.why.questions import Answer
from tui.app.screens.base import GameScreen
from tui.app.screens.dialogs import Menu
from tui.app.widgets.choice_list import Choices
from tui.view.typed.board.board import ProtocolBoard
from tui.view.typed.board.frame import (
    ChartRow,
    CodeLine,
    Link,
    Pins,
    Promise,
    Sentence,
    StateCell,
    Subject,
    cycle,
)
from tui.view.typed.why import OpenAnswer, answer_about, promise_answer


class Asking:
    """Holds a screen's open answer. `show` redraws the board at a step, with a line marked (or 0)."""

    def __init__(self, screen: GameScreen, narrator: Narrator, show: Callable[[int, int], None]) -> None:
        self._screen, self._narrator, self._inquiry, self._show = screen, narrator, narrator.inquiry, show
        self._fails = narrator.story.trace.failure is not None
        self.reading: OpenAnswer | None = None
        self._origin = 0
        """The step at which the first question was asked."""
        self._overview: Answer | None = None
        """The last answer that listed the questions of a step."""

    def command(self, id: str, step: StoryStep) -> bool:
        """Run a command at the selected step. Returns False if it has nothing to do with asking."""
        reading = self.reading
        if id == "ask-why" or (id in ("next-link", "previous-link") and not reading):
            self._ask_why(step)
        elif reading is None:
            return False
        elif id in ("up", "down"):
            self.move(-1 if id == "up" else 1)
        elif id in ("left", "previous-link", "right", "next-link"):
            self._read(reading.at_next_link(-1 if id in ("left", "previous-link") else 1))
        elif id == "edit-here":
            self._follow(step)
        elif id == "jump-back" and reading.previous:
            self._read(reading.previous)
        elif id == "jump-back":
            self._close(self._origin, 0)
        elif id == "close-run":
            self._close(step.number, reading.line if reading.step == step.number else 0)
        else:
            return False
        return True

    def click(self, subject: Subject, step: StoryStep) -> None:
        match subject:
            case Link(place):
                self.reading = (self.reading or self._open(promise_answer(self._narrator), step)).at_link(place)
                self._follow(step)
            case Sentence(place) if self.reading:
                self._read(self.reading.at_finding(place))
            case Promise() if self._fails:
                self._open(promise_answer(self._narrator), step)
            case StateCell() | ChartRow() | CodeLine():
                self._open(answer_about(self._narrator, step, subject), step)

    def move(self, by: int) -> None:
        """Move the cursor by this many findings."""
        if self.reading:
            self._read(self.reading.at_finding(self.reading.finding + by))

    def footer_keys(
        self, step: StoryStep, follow: str = "edit-here", close: str = "close-run"
    ) -> list[tuple[str, str]]:
        """The keys of an open answer. `follow` and `close` are the screen's commands for those."""
        other = "the promise" if self._is_promise_next(step) else "this step"
        labels = {follow: "why?", "jump-back": "back", "ask-why": other, close: "close"}
        key = self._screen.game.keyring.key
        return [("arrows", "choose"), *((key(id), text) for id, text in labels.items()), (key("help"), "help")]

    def _is_promise_next(self, step: StoryStep) -> bool:
        """Whether the "why?" key leads to the broken promise, rather than to the selected step."""
        if self.reading:
            return self._fails and self.reading.answer is self._overview
        return self._fails and step is self._narrator.decisive

    def _ask_why(self, step: StoryStep) -> None:
        if self._is_promise_next(step):
            self._open(promise_answer(self._narrator), step)
        else:
            self._overview = self._inquiry.about(step.number)
            self._open(self._overview, step)

    def _follow(self, step: StoryStep) -> None:
        if self.reading and self.reading.question:
            self._open(self._inquiry.answer(self.reading.question), step)
        else:
            self._screen.announce("This sentence has nothing to ask about. Links are underlined.")

    def _open(self, answer: Answer, step: StoryStep) -> OpenAnswer:
        if self.reading is None:
            self._origin = step.number
        is_open = self.reading and self.reading.answer == answer
        previous = self.reading.previous if self.reading and is_open else self.reading
        self._read(reading := OpenAnswer.of(answer, step.number, previous))
        return reading

    def _read(self, reading: OpenAnswer) -> None:
        self.reading = reading
        self._show(reading.step, reading.line)

    def _close(self, step: int, line: int) -> None:
        self.reading = None
        self._show(step, line)


# Lets the player pin or hide the variables on a board. The choices last until the game is closed.

_PINS: Final = WeakKeyDictionary[App[Any], dict[str, Pins]]()


def pins_of(app: App[Any], level: str) -> Pins:
    """The variables that the player has pinned or hidden in a level. All of its boards share them."""
    return _PINS.setdefault(app, {}).setdefault(level, {})


class PinMenu(Menu):
    def __init__(self, names: Sequence[str], pins: Pins) -> None:
        self._names, self._pins = names, pins
        super().__init__("Variables", self._texts(), "")
        self.KEYS = (("enter", "pin, hide or reset"), ("up down", "choose"), ("esc", "close"))

    def _texts(self) -> tuple[str, ...]:
        size = max(map(len, self._names))
        return tuple(f"{name:<{size}}  {self._pins.get(name, 'automatic'):<9}" for name in self._names)

    def action_choose(self) -> None:
        choices = self.query_one(Choices)
        cycle(self._pins, self._names[choices.cursor])
        choices.options = self.options = self._texts()
        choices.draw()


def choose_pins(screen: GameScreen, board: ProtocolBoard, redraw: Callable[[], object]) -> None:
    def closed(_: int | None) -> None:
        redraw()

    if board.variable_names:
        screen.app.push_screen(PinMenu(board.variable_names, board.pins), closed)
    else:
        screen.announce("This protocol has no variables.")
