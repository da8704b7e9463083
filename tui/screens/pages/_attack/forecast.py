"""The attack of a page with a forecast: choose a number for each receiver, see what it would do, and send."""

from functools import partial
from typing import Final

from engine.checker._by_hand.decisions import Decision
from engine.checker._by_hand.position import Position
from engine.checker._by_hand.rules import readers
from levels.format.page._attack import MAX_LIE
from levels.page._attack.forecast import lies_in, played_out, with_lies
from levels.page._attack.options import Item
from levels.session.session import Session
from tui.input.keymap import BY_ID
from tui.screens.pages._attack.board import AttackBoard
from tui.screens.pages._attack.play import AttackPlay, saved_attack
from tui.view.page._board.forecast import ForecastView
from tui.view.panels.lines import Span

_IDLE: Final = {
    "attack-talk",
    "attack-hold",
    "attack-lose",
    "attack-timeout",
    "attack-crash",
    "attack-all",
    "attack-view",
}


class ForecastScreen(AttackBoard):
    """The board on which a traitor picks a number for each receiver, and sees the outcome before sending.

    Each edit is saved as the lies of an attack whose first round has not ended.
    """

    BINDINGS = [
        ("f8", "command('hint')"),
        *((key, f"edit('{key}')") for key in (*"0123456789", "space", "backspace", "delete")),
    ]
    match: Session

    def __init__(self, match: Session) -> None:
        self.match = match
        super().__init__(*saved_attack(match))
        self._play = AttackPlay(self, match, self._go)
        self._table = self._play.table
        assert self._table.forecast is not None
        self._forecast, self._kind = self._table.forecast, self._table.forecast.lie
        self.items, self.cursor = [Item("process", each) for each in readers(self.now, self._kind)], 0
        self._end = played_out(self.now, self._kind)
        self._is_typing = False
        """Whether a digit continues the selected number."""

    def show(self, now: Position) -> None:
        self.now, self._end = now, played_out(now, self._kind)
        self._verdict = self._play.victory() if now.is_broken else ()
        self.redraw()

    def view(self) -> ForecastView:
        now, table = self.now, self._forecast
        story: Span = (f"Not yet. {table.survived}", "gold bold") if now.is_over else (table.intro, "plain")
        rule = ("Rule:", "gold"), (table.rule, "plain")
        paragraphs = [self._verdict] if now.is_broken else [[story], rule]
        return ForecastView(
            table, self.program, self._end, paragraphs, None if now.is_over else self.selected.at
        )

    def headings(self) -> tuple[str, str]:
        lies, best = sum(e.verb == "lie" for e in self._end.decisions), self._table.par - self.now.setup.rounds
        return f"Goal: {self._table.goal}", f"lies {lies} {self.game.glyphs.dot} best {best}"

    def status(self) -> str:
        if self.now.is_over:
            return self._play.score() if self.now.is_broken else ""
        if self._end.is_broken:
            return f"That would do it. Press {self.game.keyring.key('attack-act')} to send."
        return f"Type a number for {self.now.names[self.selected.at]}."

    def signs(self) -> list[tuple[str, str]]:
        return [("[silence]", "you send nothing; type a number, or erase one with backspace")]

    def unsupported_commands(self) -> set[str]:
        return {*_IDLE, "variables"}

    def inactive_commands(self) -> set[str]:
        return self._play.inactive_commands() | self.unsupported_commands()

    def board_keys(self) -> list[tuple[str, str]]:
        key = self.game.keyring.key
        if self.now.is_broken:
            act = key("attack-act"), "fix the code" if self._table.fix else "finish"
            ids = "ask-why", "attack-run", "undo", "attack-code", "story", "leave", "help"
            return [act, *((key(id), BY_ID[id].words) for id in ids)]
        rest = [
            (key("hint"), "hint"),
            (key("story"), "story"),
            (key("attack-code"), "code"),
            (key("help"), "help"),
        ]
        if self.now.is_over:
            return [(key("attack-act"), "try again"), (key("ask-why"), "why?"), *rest]
        return [(key("attack-act"), "send"), ("arrows", "choose"), ("space", "change"), *rest]

    def action_command(self, id: str) -> None:
        self._is_typing = False
        if id in _IDLE:
            self.announce("You do not have that power here.")
        else:
            self._play.command(id, partial(super().action_command, id))

    def _select(self, at: int) -> None:
        self._is_typing = False
        super()._select(at)

    def do_left(self) -> None:
        self.do_up()

    def do_right(self) -> None:
        self.do_down()

    def do_variables(self) -> None:
        self.announce(
            f"This board has fixed columns. {self.game.keyring.key('describe')} lists every variable."
        )

    def click_selected(self) -> None:
        self.action_edit("space")

    def action_edit(self, key: str) -> None:
        self._play.worker.after_current_job(partial(self._edit, key))

    def _edit(self, key: str) -> None:
        if self.now.is_broken:
            self.announce(f"You have broken it. To try other lies, undo ({self.game.keyring.key('undo')}).")
            return
        lies, offers = lies_in(self.now, self._kind), (None, *self._forecast.offers, None)
        old, new = lies.pop(self.selected.at, None), None
        if key.isdigit():
            new = 10 * (old or 0) * self._is_typing + int(key)
        elif key == "backspace":
            new = (old or 0) // 10 or None
        elif key == "space" and old in offers:
            new = offers[offers.index(old) + 1]
        if new is not None:
            if new > MAX_LIE:
                self.announce(f"The largest number is {MAX_LIE}. Backspace erases a digit.")
                return
            lies[self.selected.at] = new
        self._play.furthest = with_lies(self.now, self._kind, lies)
        self._go(self._play.furthest)
        self._is_typing = key != "space"

    def _go(self, start: Position, decision: Decision | None = None) -> None:
        """Go to a position, and make a decision there if one is given.

        Ending the first round plays all the others too.
        """
        self._is_typing = False
        if decision and decision.verb == "round":
            start = self._play.furthest = played_out(start, self._kind)
            decision = None
        self._play.go(start, decision)

    def do_attack_act(self) -> None:
        if self.now.is_broken:
            self._play.finish()
        elif self.now.is_over:
            self.do_undo()
        else:
            self._go(self.now, Decision("round"))

    def do_undo(self) -> None:
        if self.now.is_over:
            self._play.furthest = with_lies(self.now, self._kind, lies_in(self.now, self._kind))
            self._go(self._play.furthest)
        else:
            self._play.undo()

    def do_redo(self) -> None:
        self._play.redo()

    def do_restart(self) -> None:
        self._play.restart()

    def do_hint(self) -> None:
        self._play.hint()

    def do_leave(self) -> None:
        self._play.leave()
