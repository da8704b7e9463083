"""The attack of a page with a forecast: choose a number for each receiver, see what it would do, and send."""

from functools import partial
from typing import Final

from textual import events

from engine.checker._by_hand.decisions import Decision
from engine.checker._by_hand.position import Position
from engine.checker._by_hand.rules import readers
from levels.format.page._attack import MAX_LIE
from levels.page._attack.forecast import lies_in, played_out, with_lies
from levels.page._attack.options import Item
from levels.session.session import Session
from tui.input.keymap import BY_ID
from tui.screens.animator import Animator
from tui.screens.generals._keys.change_menu import ChangeMenu, Option
from tui.screens.pages._attack.board import AttackBoard
from tui.screens.pages._attack.play import AttackPlay, saved_attack
from tui.view._frame.description import CLAIM, SELECT_ONLY, TOO_EARLY
from tui.view._frame.forecast import ForecastView
from tui.view._frame.layout import WIDE
from tui.view.board import Header
from tui.view.panels.goal import Goal
from tui.view.panels.lines import InkLine, Span
from tui.widgets.footer import ANY_KEY
from tui.widgets.header import draw as draw_header

_IDLE: Final = {
    "attack-talk",
    "attack-hold",
    "attack-lose",
    "attack-timeout",
    "attack-crash",
    "attack-all",
}


class ForecastScreen(AttackBoard):
    """The board on which a traitor picks a number for each receiver, and sees the outcome before sending.

    Each edit is saved as the lies of an attack whose first round has not ended.
    """

    BINDINGS = [
        ("f8", "command('hint')"),
        ("tab", "command('attack-view')"),
        *((key, f"edit('{key}')") for key in (*"0123456789", "space", "backspace", "delete")),
    ]
    DEFAULT_CSS = "ForecastScreen StatusLine { min-height: 1; }"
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
        self.animator, self._swapped = Animator(self), False
        self._tick: int | None = None
        self._is_on_claim = self._has_run = False

    def show(self, now: Position) -> None:
        is_sent = now.is_over and not self.now.is_over
        self._has_run |= is_sent
        self.now, self._end = now, played_out(now, self._kind)
        self._verdict = self._play.victory() if now.is_broken else ()
        if is_sent and self.animator.enabled:
            self.animator.play(self.view().ticks, self._show_tick, partial(self._show_tick, None), smooth=True)
        else:
            self.redraw()

    def skip_animation(self) -> bool:
        was_running = self.animator.running
        self.animator.finish()
        return was_running

    def _show_tick(self, tick: int | None) -> None:
        self._tick = tick
        self.redraw()

    def view(self) -> ForecastView:
        now, table = self.now, self._forecast
        story: Span = (f"Not yet. {table.survived}", "gold") if now.is_over else (table.intro, "plain")
        rule = [(f"Rule: {table.rule}", "network")]
        paragraphs = [self._verdict] if now.is_broken else [[story], rule]
        if self._tick is not None:
            paragraphs = [[(table.intro, "plain")], rule]
        selected = None if now.is_over else self.selected.at
        return ForecastView(
            table, self.program, self._end, paragraphs, selected, self._swapped, self._tick, self._is_on_claim
        )

    def _header(self, width: int, _: int) -> list[InkLine]:
        (traitor,), title = self.now.setup.enemy.traitors, self.page.file.title
        lies, best = sum(e.verb == "lie" for e in self._end.decisions), self._table.par - self.now.setup.rounds
        header = Header("", "", title, "", spent=f"lies {lies}", par=f"best {best}", role=traitor, traitor=True)
        return [draw_header(header, width, self.game.glyphs, Goal(self._table.goal, None, ""))]

    def status(self) -> str:
        if self.now.is_over:
            return self._play.score() if self.now.is_broken and self._tick is None else ""
        if self._end.is_broken:
            return f"That will do it. Press {self.game.keyring.key('attack-act')} to run it."
        return "You can also type a number."

    def signs(self) -> list[tuple[str, str]]:
        return [("[silence]", "you send nothing; type a number, or erase one with backspace")]

    def unsupported_commands(self) -> set[str]:
        return {*_IDLE, "variables"}

    def inactive_commands(self) -> set[str]:
        return self._play.inactive_commands() | self.unsupported_commands()

    def board_keys(self) -> list[tuple[str, str]]:
        key = self.game.keyring.key
        if self._tick is not None:
            return [(ANY_KEY, "skip")]
        if self.now.is_broken:
            label = "go on" if self._play.is_on_path else "fix the code" if self._table.fix else "finish"
            act = key("attack-act"), label
            ids = "ask-why", "attack-run", "undo", "attack-code", "story", "leave", "help"
            return [act, *((key(id), BY_ID[id].words) for id in ids)]
        if self.now.is_over:
            rest = ((key(id), BY_ID[id].words) for id in ("ask-why", "hint", "story", "help"))
            return [(key("attack-act"), "try again"), *rest]
        tab = [("tab", "scene" if self._swapped else "Orders")] if self.size.width < WIDE else []
        rest = ((key(id), BY_ID[id].words) for id in ("undo", "hint", "story", "help"))
        return [(key("attack-act"), "run"), ("↑↓", "move"), ("space", "change"), *tab, *rest]

    def action_command(self, id: str) -> None:
        self._is_typing = False
        self.skip_animation()
        if id in _IDLE:
            self.announce("You do not have that power here.")
        else:
            self._play.command(id, partial(super().action_command, id))

    def _select(self, at: int) -> None:
        self._is_typing = self._is_on_claim = False
        super()._select(at)

    def do_left(self) -> None:
        self.do_up()

    def do_right(self) -> None:
        self.do_down()

    def do_variables(self) -> None:
        self.announce(
            f"This board has fixed columns. {self.game.keyring.key('describe')} lists every variable."
        )

    def do_attack_view(self) -> None:
        self._swapped = not self._swapped
        self.redraw()

    def do_up(self) -> None:
        self._move(-1)

    def do_down(self) -> None:
        self._move(1)

    def _move(self, step: int) -> None:
        """The claim's button follows the last letter, until the run is over."""
        claim = len(self.items)
        places = claim if self.now.is_over else claim + 1
        at = ((claim if self._is_on_claim else self.cursor) + step) % places
        if at == claim:
            self._is_on_claim = True
            self.redraw()
        else:
            self._select(at)

    def _claim(self) -> None:
        self.announce("This goal can be reached: there is nothing to claim." if self._has_run else TOO_EARLY)

    def on_click(self, event: events.Click) -> None:
        """One click changes a letter."""
        if self.inspection.asking.reading or self.inspection.is_rewound:
            return
        event.prevent_default()
        x, y = self._point(event)
        spot = next((each for each in self._drawing.spots_on(y) if 0 <= x - each.x < each.width), None)
        if spot and spot.node is not None:
            self.do_attack_view()
        elif spot and spot.at == CLAIM.at:
            self._claim()
        elif spot:
            self._select(self._index_of(Item("process", spot.at[0])))
            if spot.sets != SELECT_ONLY:
                self.action_edit("space")

    def action_edit(self, key: str) -> None:
        self._play.worker.after_current_job(partial(self._edit, key))

    def _edit(self, key: str) -> None:
        if self.now.is_broken:
            self.announce(f"You have broken it. To try other lies, undo ({self.game.keyring.key('undo')}).")
            return
        if self._is_on_claim:
            self._claim()
            return
        old = lies_in(self.now, self._kind).get(self.selected.at) or 0
        if key == "space":
            self._offer_numbers()
        elif key.isdigit():
            self._say(10 * old + int(key) if self._is_typing else int(key))
            self._is_typing = True
        else:
            self._say((old // 10 or None) if key == "backspace" else None)
            self._is_typing = True

    def _offer_numbers(self) -> None:
        numbers = None, *self._forecast.offers
        options = [
            Option("silence" if each is None else str(each), partial(self._say, each)) for each in numbers
        ]
        told = lies_in(self.now, self._kind).get(self.selected.at)
        title, at = f"To {self.now.names[self.selected.at]}", numbers.index(told) if told in numbers else 0
        self.app.push_screen(ChangeMenu(title, options, self.game.keyring.key, at))

    def _say(self, number: int | None) -> None:
        """Tell the selected receiver a number, or nothing."""
        if number is not None and number > MAX_LIE:
            self.announce(f"The largest number is {MAX_LIE}. Backspace erases a digit.")
            return
        lies = lies_in(self.now, self._kind) | {self.selected.at: number}
        told = {receiver: each for receiver, each in lies.items() if each is not None}
        self._play.furthest = with_lies(self.now, self._kind, told)
        self._go(self._play.furthest)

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
        elif self._is_on_claim:
            self._claim()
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
