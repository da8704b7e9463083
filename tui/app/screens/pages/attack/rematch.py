"""Plays the player's own attack against their fix, before the enemy has its turn."""

from collections.abc import Callable, Sequence
from typing import Final

from engine.checker.by_hand.position import Position
from levels.explain.edits import Difference
from levels.format.page.page import Page
from levels.typed.attack import words
from levels.typed.attack.rematch import Rematch
from tui.app.input.keymap import scope_commands
from tui.app.screens.animator import Animator
from tui.app.screens.pages.attack.board import AttackBoard
from tui.view.board.forecast import ForecastView
from tui.view.debugger.board.attack import AttackView
from tui.view.draw.lines import Span

_TICKS_PER_DECISION: Final = 7


class RematchScreen(AttackBoard):
    """Replays the player's attack against their fixed code.

    `go_on` lets the enemy attack. If the fix holds, the replay stops at its `change`.
    """

    def __init__(
        self,
        page: Page,
        played: Rematch,
        change: Difference | None,
        go_on: Callable[[], None],
        is_animated: bool,
    ) -> None:
        self._change = change or Difference("")
        self._changed = None if self._change.at is None else played.end.path[self._change.at]
        self._stop = played.end if played.end.is_broken else self._changed or played.end
        super().__init__(page, played.fix, self._stop, [played.end])
        self._played, self._path, self._go_on = played, played.end.path, go_on
        self.animator, self._is_animated = Animator(self), is_animated

    def on_mount(self) -> None:
        def tick(count: int) -> None:
            if count % _TICKS_PER_DECISION == 0:
                self.show(self._path[count // _TICKS_PER_DECISION])

        if self._is_animated and self.animator.enabled:
            self.animator.play(
                _TICKS_PER_DECISION * len(self._stop.decisions), tick, lambda: self.show(self._stop)
            )

    def show(self, now: Position) -> None:
        super().show(now)
        if now is self._changed and self._change.line:
            self.inspection.line = max(1, self._change.line - 1)

    def view(self) -> AttackView | ForecastView:
        if self.page.target and (table := self.page.target.table.forecast):
            view = ForecastView(table, self.program, self.now, [self._verdict[: 2 if self._change.text else 1]])
            if self.program.letters == self.page.target.starter.letters and view.suits_program:
                return view
        return super().view()

    def headings(self) -> tuple[str, str]:
        return "Your attack against your fix", f"replay, {len(self.now.decisions)} of {len(self._path) - 1}"

    def verdict(self) -> Sequence[Span]:
        style = "lie bold" if self._played.end.is_broken else "loyal bold"
        result, change = (words.rematch_words(self.page, self._played), style), (self._change.text, "plain")
        if self.now is self._stop and self._change.text:
            return result, change
        if self.now is not self._played.end:
            return [change] if self.now is self._changed else ()
        last = "".join(
            f"In the last step, {each}" for each in words.news(self.now)[-1:] if each.startswith(self.now.names)
        )
        return result, (last, "plain")

    def status(self) -> str:
        before, decision = self.now.previous, self.now.decision
        return f"{len(before.path)}. {words.label(before, decision)}." if before and decision else ""

    def unsupported_commands(self) -> set[str]:
        ids = {each.id for each in scope_commands("attack")} - {"ask-why"}
        return {each for each in ids if not hasattr(self, f"do_{each.replace('-', '_')}")}

    def inactive_commands(self) -> set[str]:
        return self.unsupported_commands()

    def board_keys(self) -> list[tuple[str, str]]:
        key, why = (
            self.game.keyring.key,
            {"attack-run": "see why"} if self.now.is_broken else {"ask-why": "why?"},
        )
        labels = {"attack-act": "the enemy's turn", **why, "leave": "edit", "describe": "log", "help": "help"}
        first, *others = ((key(id), text) for id, text in labels.items())
        return [first, ("left right", "step"), *others]

    def action_command(self, id: str) -> None:
        self.animator.finish()
        if id in self.unsupported_commands():
            self.announce("This is a replay, so you cannot change it.")
        else:
            super().action_command(id)

    def do_left(self) -> None:
        self.show(self.now.previous or self.now)

    def do_right(self) -> None:
        self.show(self._path[min(len(self.now.path), len(self._path) - 1)])

    def do_attack_act(self) -> None:
        self.dismiss(None)
        self._go_on()

    def do_leave(self) -> None:
        self.dismiss(None)
