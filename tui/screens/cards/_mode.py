"""What editing and attacking share: reading the board of standing orders, and making a move on it."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from engine.checker.setup import Block
from levels.session import moves
from levels.tasks.orders import Action, StandingOrders, label_of
from tui.screens.generals._controls import PlayControls
from tui.view.panels.lines import Place
from tui.view.scenes.orders.listing import WRITING, line_at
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
        """The selected line; None while the run is shown."""
        cursor = self._view.stage.cursor
        return line_at(self._scene.night, cursor) if cursor and cursor[1] == WRITING else None

    @property
    def _hand_over_label(self) -> dict[str, str]:
        """The footer's label for skipping the attack, by command id.

        The player may leave the attack to the enemy, unless it is all that the night is about.
        """
        label = "skip" if self._attacking else "skip attack"  # An attack needs the room for its own keys.
        return {} if self._scene.night.attack_wins else {"hand-over": label}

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
