"""The editor of a page that opens with an attack by hand. That attack is then replayed against each fix."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from engine.checker.by_hand.position import AttackPosition
from engine.language.parse.syntax import CodeError
from levels.explain.edits import VersionDifference
from levels.format.page.page import Page, page_of
from levels.game.session import Session
from levels.typed.attack import words
from levels.typed.attack.rematch import Rematch, rematch, what_changed
from levels.typed.attack.words import may_show
from levels.typed.rulings import Ruling, read, tidied
from tui.app.input.keymap import scope_commands
from tui.app.screens.animator import Animator
from tui.app.screens.base import GameScreen
from tui.app.screens.typed.attack.attack import AttackScreen
from tui.app.screens.typed.attack.board import AttackBoard
from tui.app.screens.typed.attack.forecast import ForecastScreen
from tui.app.screens.typed.blank_page import PageScreen
from tui.app.screens.worker import Wait
from tui.view.campaign.path_attack import is_path_attack
from tui.view.draw.lines import Span, Tone
from tui.view.typed.board.attack import AttackView
from tui.view.typed.forecast import ForecastView


def _attack_screen(session: Session) -> AttackScreen | ForecastScreen:
    target = session.level and page_of(session.level).target
    return ForecastScreen(session) if target and target.table.forecast else AttackScreen(session)


def first_screen(session: Session) -> GameScreen:
    """The screen that opens the level: the editor, or the attack if there is nothing to fix, as in a dare."""
    target = session.level and page_of(session.level).target
    return FixScreen(session) if target and target.table.fix else _attack_screen(session)


class FixScreen(PageScreen):
    _is_first_rematch = True

    def _begin(self) -> None:
        if not self._results.now.attack.best or is_path_attack(self.game.pack, self.game.home, self.session):
            self.app.push_screen(_attack_screen(self.session), lambda _: self.do_help())

    def on_screen_resume(self) -> None:
        """Put the cursor on the level's starting line, if it is at the top and nothing has been run yet.

        This waits for a refresh, since the editor can scroll only once it has a size.
        """
        if self._page.target and self._results.now.last is None and self.editor.cursor_location == (0, 0):
            self.call_after_refresh(self.editor.go_to, self._page.target.table.cursor)

    def inactive_commands(self) -> set[str]:
        return super().inactive_commands() - {"own-attack"}

    def footer_keys(self) -> list[tuple[str, str]]:
        *first, menu = super().footer_keys()
        return [*first, (self.game.keyring.key_while_typing("own-attack"), "your attack"), menu]

    def _status(self, shown: Ruling | None) -> tuple[str, Tone]:
        if shown or self._results.last or self._search.running or self._check.warning:
            return super()._status(shown)
        run = self.game.keyring.key("try-protocol")
        if self._page.target and (guide := self._page.target.table.guide) and may_show(self._level, guide):
            return f"{guide} {run} runs it.", "plain"
        return f"Now fix the code. {run} plays your attack against it, and then the enemy tries.", "plain"

    def do_own_attack(self) -> None:
        self.app.push_screen(_attack_screen(self.session), lambda _: self.redraw())

    def do_try_protocol(self) -> None:
        self._load_draft()
        typed, target, attack = self.editor.text, self._page.target, self._results.now.attack.best

        def replay(_: object) -> tuple[Rematch, VersionDifference | None] | None:
            assert target is not None
            with suppress(CodeError):  # The enemy's turn reports it.
                if attack:
                    played = rematch(target, attack, read(self._page, tidied(typed)))
                    return played, what_changed(target, attack, played)
            return None

        def show(replayed: tuple[Rematch, VersionDifference | None] | None) -> None:
            if replayed:
                self.app.push_screen(
                    RematchScreen(self._page, *replayed, partial(self._try, typed), self._is_first_rematch)
                )
                self._is_first_rematch = False
            else:
                self._try(typed)

        self._worker.start(replay, show, Wait("Replaying your attack", "input", has_count=False))


# Plays the player's own attack against their fix, before the enemy has its turn.

_TICKS_PER_DECISION: Final = 7


class RematchScreen(AttackBoard):
    """Replays the player's attack against their fixed code.

    `go_on` lets the enemy attack. If the fix holds, the replay stops at its `change`.
    """

    def __init__(
        self,
        page: Page,
        played: Rematch,
        change: VersionDifference | None,
        go_on: Callable[[], None],
        is_animated: bool,
    ) -> None:
        self._change = change or VersionDifference("")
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

    def show(self, now: AttackPosition) -> None:
        super().show(now)
        if now is self._changed and self._change.line:
            self.inspection.line = max(1, self._change.line - 1)

    def view(self) -> AttackView | ForecastView:
        if self.page.target and (table := self.page.target.table.forecast):
            view = ForecastView(table, self.program, self.now, [self._verdict[: 2 if self._change.text else 1]])
            if self.program.messages == self.page.target.starter.messages and view.suits_program:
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
