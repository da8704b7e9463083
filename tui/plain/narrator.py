"""Prints a game in plain mode: the briefing, the panels that changed, and the debrief."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import TextIO

from levels.player_data.home import Home
from levels.session.session import Session
from tui.plain._words import KEY_WORDS
from tui.plain.console import Console
from tui.view.board import Board, Panel
from tui.view.boards.as_text import body_lines, panel_lines
from tui.view.ending import ending
from tui.view.game_board import bet_panel, board_of
from tui.view.panels.first_seen import FirstSeen
from tui.view.panels.goal import Goal
from tui.view.panels.lines import tint
from tui.view.panels.signs import find_symbols
from tui.view.review import review_of


class Narrator(Console):
    """Prints a game's boards, omitting what has not changed."""

    def __init__(self, lines: TextIO, out: TextIO, width: int = 78, home: Home | None = None) -> None:
        super().__init__(lines, out, width, home)
        self._shown: dict[str, tuple[str, ...]] = {}
        """The lines of each panel when it was last printed."""
        self._events_printed = 0
        self._first_seen = FirstSeen(home.signs) if home is not None else None

    def reset(self) -> None:
        """Print the next board in full, including all its events."""
        self._shown, self._events_printed = {}, 0

    def reset_panels(self, panel: str = "") -> None:
        """Print all panels of the next board, or just this one, even if unchanged. Events are not repeated."""
        if panel:
            self._shown.pop(panel, None)
        else:
            self._shown.clear()

    def reset_events(self) -> None:
        """Print the events from the beginning next time."""
        self._events_printed = 0

    @contextmanager
    def other_game(self) -> Iterator[None]:
        """Temporarily print a different game."""
        before = self._shown, self._events_printed
        self.reset()
        try:
            yield
        finally:
            self._shown, self._events_printed = before

    def print_briefing(self, match: Session) -> None:
        board = board_of(match)
        # A custom level has no chapter.
        self.say(": ".join(filter(None, (board.header.chapter, board.header.title))))
        if board.header.subtitle:
            self.say(board.header.subtitle)
        self.say()
        if match.before:
            self.say(board.intro or match.before)
            self.say()
        if board.header.seat:
            self.say(board.header.seat)
        for panel in board.panels:
            if isinstance(panel.body, Goal):
                asked = f"Goal: {panel.body.sentence}"
                self.say(f"{panel.body.sentence}." if panel.body.promises else asked)
                break
        self.say()
        if match.status == "betting" and (evidence := bet_panel(match)):
            self._print_if_changed(evidence)

    def print_board(self, board: Board) -> None:
        """Print the changed panels and new events."""
        events: list[str] = []
        for panel in board.panels:
            if panel.body.LOG:
                events += body_lines(panel.body)
                continue
            self._print_if_changed(panel)
        self._explain(board)
        for event in events[self._events_printed :]:
            self.say(event)
        self._events_printed = len(events)
        header = board.header
        facts = [fact for fact in (header.clock, header.spent, header.par) if fact]
        if facts:
            self.say(", ".join(facts))
        if board.terms and board.fresh:
            self.say(f"{board.terms}.")
        if board.status:
            self.say(board.status)

    def _print_if_changed(self, panel: Panel) -> None:
        lines = tuple(panel_lines(panel))
        if self._shown.get(panel.id) != lines:
            self._shown[panel.id] = lines
            for line in (*panel_lines(panel, self.terminal, KEY_WORDS), ""):
                self.line(line)

    def _explain(self, board: Board) -> None:
        """Explain one symbol or term that the player has not seen before."""
        if self._home is None or self._first_seen is None:
            return
        panels = [(panel.body, [tint(line) for line in body_lines(panel.body)]) for panel in board.panels]
        for symbol in self._first_seen.next(find_symbols(panels))[:1]:
            self._home.signs.add(symbol.id)
            self.say(f"{symbol.name}: {symbol.means}")

    def print_debrief(self, match: Session) -> None:
        debrief = match.debrief
        self.say()
        ended = "" if debrief.answers else {True: "Won. ", False: "Lost. ", None: ""}[debrief.won]
        headline = ending(match.step).headline or debrief.headline
        self.say(f"{ended}{headline}")
        if debrief.won is None and debrief.headline != headline:
            self.say(debrief.headline)
        if debrief.why not in ("", headline):
            self.say(debrief.why)
        if debrief.text:
            self.say(debrief.text)
        holds = {True: "kept", False: "broken", None: "open"}
        for promise in debrief.promises:
            self.say(f"{promise.name}: {holds[promise.holds]}, {promise.why}")
        if debrief.counts:
            self.say(", ".join(f"{name} {number}" for name, number in debrief.counts))
        for star in debrief.stars:
            self.say(
                f"{'star' if star.earned else 'no star'}: {star.name}{f', {star.why}' if star.why else ''}"
            )
        if small := debrief.small_star:
            self.say(f"{small.name.capitalize()}: {small.why}")
        if debrief.bet:
            self.say(debrief.bet)
        if debrief.won is not False and not debrief.answers:
            # Reveal the level's idea only once it has been completed.
            for text in filter(None, (debrief.idea, debrief.theorem)):
                self.say(text)
            if debrief.source:
                self.say(f"Source: {debrief.source}")
        for head, lines in (
            ("What decided it:", [text for text, matters in review_of(debrief).trace if matters]),
            ("With one change:", debrief.repaired),
            ("The proof:", debrief.proof),
            ("The best solution:", debrief.best),
        ):
            if lines:
                self.say(head)
                for line in lines:
                    self.say(f"  {line}")
        for number, each in enumerate(debrief.answers, 1):
            self.say()
            self.say(f"{number}. {each.asked}")
            for line in () if each.right else (*each.told, f"You said: {each.given}."):
                self.say(line)
            self.say(f"Correct answer: {each.answer}. {each.why}")
            if each.level and not each.right:
                self.say(f"The level “{each.level}” covers this.")
        if debrief.par is not None:
            self.say(f"Par {debrief.par}.")
        self.say()
