"""The attack of a page with a forecast: choose a number for each receiver, and run it."""

from functools import partial
from typing import Final

from textual import events
from textual.binding import Binding

from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import readers
from levels.format.page.attack import MAX_LIE
from levels.game.session import Session
from levels.stage.advice.claims import NOT_SHOWN, TOO_EARLY
from levels.typed.attack.options import Item
from levels.typed.attack.progress import lies_in, played_out, with_lies
from tui.app.input.keymap import BY_ID
from tui.app.screens.animator import Animator
from tui.app.screens.typed.attack.board import AttackBoard
from tui.app.screens.typed.attack.play import AttackPlay, saved_attack
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.footer import ANY_KEY
from tui.app.widgets.header import draw as draw_header
from tui.view.board.description import ALL_ORDERS, FIRST_PAGE, NEXT_PAGE, SELECT_ONLY
from tui.view.board.layout import has_spare_room
from tui.view.board.model import Header
from tui.view.board.scene import footer_for
from tui.view.draw.goal import Goal
from tui.view.draw.lines import InkLine, Span
from tui.view.results.ending import Ending
from tui.view.results.pages import on_one_page
from tui.view.typed.forecast import ForecastView

_IDLE: Final = {
    "attack-talk",
    "attack-hold",
    "attack-lose",
    "attack-timeout",
    "attack-crash",
    "attack-all",
}

_EDIT_KEYS: Final = (*"0123456789", "backspace", "delete")
_ACTIONS: Final = {"claim": "claim", "next-panel": "command('attack-view')"}
"""The commands of other boards that work here, under the player's own keys."""


class ForecastScreen(AttackBoard):
    """The board on which a traitor picks a number for each receiver. The votes change with it.

    Each edit is saved as the lies of an attack whose first round has not ended.
    """

    BINDINGS = [
        ("f8", "command('hint')"),
        *(Binding(",".join(BY_ID[id].keys), action, id=id) for id, action in _ACTIONS.items()),
        *((key, f"edit('{key}')") for key in _EDIT_KEYS),
    ]
    session: Session

    def __init__(self, session: Session) -> None:
        self.session = session
        super().__init__(*saved_attack(session))
        self._play = AttackPlay(self, session, self._go)
        self._table = self._play.table
        assert self._table.forecast is not None
        self._forecast, self._kind = self._table.forecast, self._table.forecast.lie
        self.items, self.cursor = [Item("process", each) for each in readers(self.now, self._kind)], 0
        self._end = played_out(self.now, self._kind)
        self._is_typing = False
        """Whether a digit continues the selected number."""
        self.animator, self._page, self._swapped = Animator(self), 0, False
        self._tick: int | None = None
        self._ending: Ending | None = None
        self._erased: AttackPosition | None = None
        """The position before the last key, if that erased something. Undo returns to it."""
        self._has_run = self._is_sending = False

    def show(self, now: AttackPosition) -> None:
        is_sent, self._is_sending = now.is_over and self._is_sending, False
        self._has_run |= is_sent
        self.now, self._end = now, played_out(now, self._kind)
        self._verdict = self._play.victory() if now.is_broken else ()
        self._ending = self._play.ending() if now.is_broken else None
        if is_sent and self.animator.enabled:
            self.animator.play(self.view().ticks, self._show_tick, partial(self._show_tick, None), smooth=True)
        else:
            self.redraw()

    def skip_animation(self) -> bool:
        was_running = self.animator.running
        self.animator.finish()
        return was_running

    @property
    def _harmful_keys(self) -> list[str]:
        """During the animation, any key is said to skip it. These must not also change the lies, or leave."""
        ids = ("cycle", "undo", "redo", "restart", "leave")
        return [*_EDIT_KEYS, *(key for id in ids for key in self.game.keyring.keys(BY_ID[id]))]

    def _show_tick(self, tick: int | None) -> None:
        self._tick = tick
        self.redraw()

    def view(self) -> ForecastView:
        now, table = self.now, self._forecast
        is_verdict = now.is_over and self._tick is None
        story: list[list[Span]] = [[(f"{table.intro} {table.rule}", "plain")]]
        if is_verdict:
            story = [[(f"Not yet. {table.survived}", "gold")], [(table.rule, "plain")]]
        selected = None if now.is_broken else self.selected.at
        ending = partial(on_one_page, self._ending) if is_verdict and self._ending else None
        shown = selected, now.is_over, self._swapped, self._tick, ending, self._page
        return ForecastView(table, self.program, self._end, story, *shown)

    def _header(self, width: int, _: int) -> list[InkLine]:
        (traitor,), title = self.now.setup.faults.traitors, self.page.file.title
        lies, best = sum(e.verb == "lie" for e in self._end.decisions), self._table.par - self.now.setup.rounds
        header = Header(
            "", "", title, "", spent=f"lies {lies}", par=f"best {best}", role=traitor, traitor=False
        )
        return [draw_header(header, width, self.game.glyphs, Goal(self._table.goal, None, ""))]

    def status(self) -> str:
        return ""

    def signs(self) -> list[tuple[str, str]]:
        return [("[silence]", "you send nothing; type a number, or erase one with backspace")]

    def unsupported_commands(self) -> set[str]:
        return {*_IDLE, "variables"}

    def inactive_commands(self) -> set[str]:
        idle = self._play.inactive_commands() | self.unsupported_commands()
        return idle - {"undo"} if self._erased else idle

    def board_keys(self) -> list[tuple[str, str]]:
        key = self.game.keyring.key
        if self._tick is not None:
            return [(ANY_KEY, "skip")]
        if self.now.is_broken:
            label = "read on" if self._play.is_on_path else "fix the code" if self._table.fix else "finish"
            rest = ((key(id), BY_ID[id].words) for id in ("ask-why", "undo", "leave", "help"))
            return [(key("attack-act"), label), *rest]
        working = {"up", "cycle", "hint"}
        may_undo = self.now.previous or self._erased
        working |= {id for id, works in (("claim", self._has_run), ("undo", may_undo)) if works}
        working |= set() if has_spare_room(self.view().board, self.size.width) else {"next-panel"}
        return footer_for(self.game.keyring, working, {"next-panel": "more"}, "attack-act")

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        for id, action in _ACTIONS.items():
            if event.key == self.game.keyring.key(id):
                event.prevent_default()
                self.call_next(self.run_action, action)

    def action_command(self, id: str) -> None:
        self._is_typing = False
        self.skip_animation()
        if id == "cycle":
            self.action_edit(id)
        elif id in _IDLE:
            self.announce("You do not have that power here.")
        else:
            self._play.command(id, partial(super().action_command, id))

    def _select(self, at: int) -> None:
        self._is_typing, self._page, self._swapped = False, 0, False
        super()._select(at)

    def do_left(self) -> None:
        self._select(self.cursor - 1)

    def do_right(self) -> None:
        self._select(self.cursor + 1)

    def _neighbour(self, way: int) -> int:
        return self.cursor + way

    def do_variables(self) -> None:
        self.announce(
            f"This board has fixed columns. {self.game.keyring.key('describe')} lists every variable."
        )

    def do_attack_view(self) -> None:
        """Go through the pages of Messages, and then to Orders, if they have no room beside the board."""
        drawing = self.view().draw(*self.query_one("#page-run").content_size, self.game.glyphs)
        if any(each.node == NEXT_PAGE for each in drawing.spots):
            self._turn_to(self._page + 1)
        else:
            self._turn_to(0, not (self._swapped or has_spare_room(self.view().board, self.size.width)))

    def _turn_to(self, page: int, swapped: bool = False) -> None:
        self._page, self._swapped = page, swapped
        self.redraw()

    def action_claim(self) -> None:
        self.announce(NOT_SHOWN if self._has_run else TOO_EARLY)

    def on_click(self, event: events.Click) -> None:
        """A click selects a letter, or one of its options. On the selected letter, it acts as space does."""
        if self.inspection.asking.reading or self.inspection.is_rewound:
            return
        event.prevent_default()
        x, y = self._point(event)
        spot = next((each for each in self._drawing.spots_on(y) if 0 <= x - each.x < each.width), None)
        if spot and spot.node in (NEXT_PAGE, FIRST_PAGE, ALL_ORDERS):
            page = self._page + 1 if spot.node == NEXT_PAGE else 0
            self._turn_to(page, spot.node == ALL_ORDERS and not self._swapped)
        elif spot and spot.node is not None:
            self._play.worker.after_current_job(partial(self._say, (None, *self._forecast.offers)[spot.node]))
        elif spot:
            at = self._index_of(Item("process", spot.at[0]))
            is_selected = at == self.cursor
            self._select(at)
            if is_selected and spot.sets != SELECT_ONLY:
                self.action_edit("cycle")

    def action_edit(self, key: str) -> None:
        self._play.worker.after_current_job(partial(self._edit, key))

    def _edit(self, key: str) -> None:
        if self.inspection.asking.reading or self.inspection.is_rewound:
            self.announce(f"To change a lie, first go back ({self.game.keyring.key('leave')}).")
            return
        if self.now.is_broken:
            self.announce(f"You have broken it. To try other lies, undo ({self.game.keyring.key('undo')}).")
            return
        told, numbers = lies_in(self.now, self._kind).get(self.selected.at), (None, *self._forecast.offers)
        old = told or 0
        if key == "cycle":
            self._say(numbers[(numbers.index(told) + 1) % len(numbers) if told in numbers else 0])
        elif key.isdigit():
            self._say(10 * old + int(key) if self._is_typing else int(key))
            self._is_typing = True
        else:
            erased = self._erased if told is None else self.now
            self._say((old // 10 or None) if key == "backspace" else None)
            self._is_typing, self._erased = True, erased

    def _say(self, number: int | None) -> None:
        """Tell the selected receiver a number, or nothing."""
        if number is not None and number > MAX_LIE:
            self.announce(f"The largest number is {MAX_LIE}. Backspace erases a digit.")
            return
        lies = lies_in(self.now, self._kind) | {self.selected.at: number}
        told = {receiver: each for receiver, each in lies.items() if each is not None}
        self._play.furthest = with_lies(self.now, self._kind, told)
        self._go(self._play.furthest)

    def _go(self, start: AttackPosition, decision: Decision | None = None) -> None:
        """Go to a position, and make a decision there if one is given.

        Ending the first round plays all the others too.
        """
        self._is_typing, self._erased, self._page, self._swapped = False, None, 0, False
        if decision and decision.verb == "round":
            self._is_sending = True
            start = self._play.furthest = played_out(start, self._kind)
            decision = None
        self._play.go(start, decision)

    def do_attack_act(self) -> None:
        if self.now.is_broken:
            self._play.finish()
        else:
            self._go(self.now, Decision("round"))

    def do_undo(self) -> None:
        if self._erased or self.now.is_over:
            self._play.furthest = self._erased or with_lies(self.now, self._kind, lies_in(self.now, self._kind))
            self._go(self._play.furthest)
        else:
            self._play.undo()

    def do_redo(self) -> None:
        self._play.redo()

    def do_restart(self) -> None:
        erased = self.now if self.now.previous else self._erased
        self._go(self.now.path[0])
        self._erased = erased

    def do_hint(self) -> None:
        self._play.hint()

    def do_leave(self) -> None:
        self._play.leave()
