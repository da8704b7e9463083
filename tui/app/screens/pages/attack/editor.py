"""The editor of a page that opens with an attack by hand. That attack is then replayed against each fix."""

from contextlib import suppress
from functools import partial

from engine.language.parse.syntax import CodeError
from levels.explain.edits import Difference
from levels.format.page.page import page_of
from levels.game.session import Session
from levels.typed.attack.rematch import Rematch, rematch, what_changed
from levels.typed.attack.words import may_show
from levels.typed.rulings import Ruling, read, tidied
from tui.app.screens.base import GameScreen
from tui.app.screens.pages.attack.attack import AttackScreen
from tui.app.screens.pages.attack.forecast import ForecastScreen
from tui.app.screens.pages.attack.rematch import RematchScreen
from tui.app.screens.pages.blank_page import PageScreen
from tui.app.screens.worker import Wait
from tui.view.draw.lines import Tone
from tui.view.pages.campaign.path_attack import is_path_attack


def _attack_screen(match: Session) -> AttackScreen | ForecastScreen:
    target = match.level and page_of(match.level).target
    return ForecastScreen(match) if target and target.table.forecast else AttackScreen(match)


def first_screen(match: Session) -> GameScreen:
    """The screen that opens the level: the editor, or the attack if there is nothing to fix, as in a dare."""
    target = match.level and page_of(match.level).target
    return FixScreen(match) if target and target.table.fix else _attack_screen(match)


class FixScreen(PageScreen):
    _is_first_rematch = True

    def _begin(self) -> None:
        if not self._results.now.attack.best or is_path_attack(self.game.pack, self.game.home, self.match):
            self.app.push_screen(_attack_screen(self.match), lambda _: self.do_help())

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
        self.app.push_screen(_attack_screen(self.match), lambda _: self.redraw())

    def do_try_protocol(self) -> None:
        self._load_draft()
        typed, target, attack = self.editor.text, self._page.target, self._results.now.attack.best

        def replay(_: object) -> tuple[Rematch, Difference | None] | None:
            assert target is not None
            with suppress(CodeError):  # The enemy's turn reports it.
                if attack:
                    played = rematch(target, attack, read(self._page, tidied(typed)))
                    return played, what_changed(target, attack, played)
            return None

        def show(replayed: tuple[Rematch, Difference | None] | None) -> None:
            if replayed:
                self.app.push_screen(
                    RematchScreen(self._page, *replayed, partial(self._try, typed), self._is_first_rematch)
                )
                self._is_first_rematch = False
            else:
                self._try(typed)

        self._worker.start(replay, show, Wait("Replaying your attack", "input", has_count=False))
