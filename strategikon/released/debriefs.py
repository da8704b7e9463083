"""The debrief screen and the dialog between stages, as wrappers over the result on the board."""

from collections.abc import Iterable, Sequence
from time import monotonic
from typing import Any

from textual.content import Content
from textual.screen import Screen
from textual.widgets import Static

from engine.cached import cached_property
from levels.session.debrief import Debrief
from levels.session.session import Session
from levels.session.stars import Star
from levels.stage.snapshot import PropertyStatus
from levels.stage.task import Answered
from strategikon.released.screen_members import VirtualBase
from tui.look.rich_text import styled_line
from tui.screens.campaign.lesson_end import LessonEnd
from tui.screens.dialogs import Notice
from tui.screens.generals.play import PlayScreen
from tui.view import result_pages
from tui.view.panels.glyphs import ASCII, UNICODE
from tui.view.panels.pair import Pair
from tui.view.result_pages import Block, Typesetter

MAX_TOLD, TWIN = result_pages.MAX_EVENT_LENGTH, result_pages.TWIN
HASTE, AFTER_WAITING = 1.0, 3


def _setter(ascii: bool, cells: int = 10_000) -> Typesetter:
    return Typesetter(cells, ASCII if ascii else UNICODE)


def _content(blocks: Iterable[Block]) -> list[Content]:
    return [styled_line(line) for block in blocks if block for line in ((), *block)][1:]


def star_line(star: Star, ascii: bool) -> Content:
    return styled_line(_setter(ascii).star(star)[0])


def pair_lines(pair: Pair, ascii: bool, cells: int) -> list[Content]:
    return _content([_setter(ascii, cells).body(pair)])


def trace_lines(trace: tuple[tuple[str, bool], ...], ascii: bool, cells: int) -> list[Content]:
    return _content([_setter(ascii, cells).trace(trace)])


def answer_lines(number: int, answered: Answered, ascii: bool) -> list[Content]:
    return _content([_setter(ascii).answer(number, answered)])


def promise_lines(promise: PropertyStatus, ascii: bool, cells: int) -> list[Content]:
    return _content([_setter(ascii, cells).promise(promise)])


def meaning(debrief: Debrief, twin: str, ascii: bool, cells: int) -> list[Content]:
    setter = _setter(ascii, cells)
    end = "" if debrief.answers else {True: "Won. ", False: "Lost. ", None: "Over. "}[debrief.won]
    headline = setter.text(end + debrief.headline, "plain bold")
    return _content([headline, setter.text(debrief.text), *setter.summary(debrief, twin)])


def course(debrief: Debrief, ascii: bool, cells: int) -> list[Content]:
    return _content(_setter(ascii, cells).details(debrief))


def account(debrief: Debrief, ascii: bool, cells: int) -> list[Content]:
    return meaning(debrief, "", ascii, cells)


def lesson(debrief: Debrief, twin: str, ascii: bool, cells: int) -> list[Content]:
    return course(debrief, ascii, cells)


class DebriefScreen(PlayScreen):
    """The board of a finished game, which shows its result."""

    def __init__(self, match: Session, waited: bool = False) -> None:
        super().__init__(match)

    @cached_property
    def debrief(self) -> Debrief:
        return self.match.debrief

    def do_next_level(self) -> None:
        self.action_command("next-level")

    def do_back_to_fatal(self) -> None:
        self.action_command("back-to-fatal")

    def do_to_a_friend(self) -> None:
        self.action_command("to-a-friend")

    def do_twin(self) -> None:
        self.action_command("twin")

    def do_read_on(self) -> None:
        self.action_command("read-on")


class Interlude(Notice, metaclass=VirtualBase):
    """A notice. The app's input guard protects it from stray keys."""

    def __init__(self, title: str, lines: Sequence[str | Content], waited: bool = False) -> None:
        super().__init__(title, lines, "go on")


Interlude.register(LessonEnd)


class Opened:
    """Remembers when a screen was opened."""

    def __init__(self, waited: bool = False) -> None:
        self._at, self._times = monotonic(), AFTER_WAITING if waited else 1

    def drawn(self) -> None:
        self._at = monotonic()

    @property
    def just_now(self) -> bool:
        return monotonic() - self._at < HASTE * self._times


def ask_to_read(window: Screen[Any]) -> None:
    window.query_one(".keys", Static).update(Content.styled("First read this; then enter goes on.", "$gold"))
