"""What editing and attacking share: reading the board of standing orders, and making a move on it."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from engine.checker.setup import Block
from levels.session import moves
from levels.tasks.orders import Action, StandingOrders, label_of
from tui.screens.generals._keys.change_menu import ChangeMenu, Option
from tui.screens.generals._keys.controls import PlayControls
from tui.view._frame.cards.letters import LETTERS, Entry, entries_of
from tui.view.panels.lines import Place
from tui.view.scenes.orders.listing import WRITING, line_at
from tui.view.scenes.orders.run import OUTCOME, WATCHING
from tui.view.scenes.orders.scene import OrdersScene

if TYPE_CHECKING:
    from tui.screens.generals.play import PlayScreen


class OrdersMode:
    def __init__(self, screen: "PlayScreen") -> None:
        self._screen, self._view, self._controls = screen, screen.view, PlayControls(screen)

    @property
    def _scene(self) -> OrdersScene:
        scene = self._screen.board.scene
        assert isinstance(scene, OrdersScene)
        return scene

    @property
    def _task(self) -> StandingOrders:
        task = self._screen.match.step.position.turns.model
        assert isinstance(task, StandingOrders)
        return task

    @property
    def _actions(self) -> tuple[Action, ...]:
        return self._task.actions(self._scene.now)

    @property
    def _attacking(self) -> bool:
        return self._scene.now.phase == "attacking"

    @property
    def _line(self) -> tuple[Block, int] | None:
        """The selected line; None while the cursor is elsewhere."""
        cursor = self._view.stage.cursor
        return line_at(self._scene.night, cursor) if cursor and cursor[1] == WRITING else None

    @property
    def _in_chart(self) -> bool:
        cursor = self._view.stage.cursor
        return cursor is not None and cursor[1] in (WATCHING, OUTCOME)

    @property
    def _entries(self) -> tuple[Entry, ...]:
        run = self._scene.run
        return entries_of(run, self._attacking) if run else ()

    @property
    def _entry(self) -> Entry | None:
        """The selected row of Messages."""
        cursor = self._view.stage.cursor
        return self._entries[cursor[0]] if cursor and cursor[1] == LETTERS else None

    @property
    def _step(self) -> int | None:
        """The step that is selected, in Messages or in the chart."""
        run, cursor = self._scene.run, self._view.stage.cursor
        if run and cursor and self._in_chart:
            return run.frames[cursor[0]].step if cursor[0] < len(run.frames) else None
        return entry.step if (entry := self._entry) else None

    def _row_of(self, step: int) -> Place | None:
        """The row of Messages that shows a step, or else the next one that has a row."""
        entries = self._entries
        rows = [at for at, each in enumerate(entries) if each.step >= step]
        return (rows[0] if rows else len(entries) - 1, LETTERS) if entries else None

    def _offer(self, title: str, options: Sequence[Option]) -> None:
        self._screen.app.push_screen(ChangeMenu(title, options, self._screen.game.keyring.key))

    def _make(self, action: Action, *rest: Action) -> None:
        """Make the moves of one key press, which one undo takes back."""
        then: Callable[[], None] = partial(self._follow, (action, *rest)[-1])
        if rest:
            then = self._controls.drafting.as_one_edit(then)
        for each in reversed(rest):
            then = partial(self._send, each, then)
        self._send(action, then)

    def _send(self, action: Action, then: Callable[[], None]) -> None:
        self._controls.dispatch(moves.Draft(0, label_of(action)), then)

    def _follow(self, action: Action) -> None:
        """Place the cursor after a move."""
        if self._screen.takes_moves and (start := self._scene.start()):
            self._select(start)

    def _select(self, place: Place) -> None:
        self._view.stage.select(place)
        self._screen.cursor_moved()
