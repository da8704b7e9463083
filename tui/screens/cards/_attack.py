"""The keys with which you play the enemy. The options of the selected letter lie in the tray."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Final

from engine.checker.parse.syntax import CodeError
from engine.checker.world.trace import Trace
from engine.oracle.question import SearchLimits
from levels.cards._attack_edits import with_lie_replaced
from levels.cards._drafts import Toggle
from levels.cards.lie_form import LieForm
from levels.cards.tricks import Trick, why_not
from levels.key_text import KeyText
from levels.session import moves
from levels.session._edits import moves_to_attack
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.screens.cards.lie_dialog import LieDialog
from tui.screens.worker import QUICK
from tui.view._columns.cards.attack import EARLIER, LATER, Change, Focus, changes_at, lies_at
from tui.view._columns.cards.entries import BLANKS, LETTERS
from tui.view.scenes.orders.run import BOXES

if TYPE_CHECKING:
    from levels.stage.entry import Entry

TRICKS: Final = {"remove": "capture", "delay": "delay", "interrupt": "crash"}
"""Command id -> the kind of trick that it makes."""
COMMANDS: Final = (*TRICKS, "cycle", "delete-line", EARLIER, LATER)


class Attacking(OrdersMode):
    """An edit changes the letters on the board at once, but only enter shows how the run ends."""

    tried: "Entry | None" = None
    """The position whose attack the player has run in vain. That is no move, so the game does not know."""

    @property
    def _changes(self) -> tuple[Change, ...]:
        run, cursor = self._scene.run, self._view.stage.cursor
        return changes_at(run, cursor) if run and cursor else ()

    @property
    def _box(self) -> Toggle | None:
        cursor = self._view.stage.cursor
        return Toggle(self._scene.boxes[cursor[0]].switch.envelope) if cursor and cursor[1] == BOXES else None

    def commands(self) -> set[str]:
        can_cycle = self._box or any(each.key for each in self._changes)
        return {each.command for each in self._changes if each.command} | ({"cycle"} if can_cycle else set())

    def act(self) -> None:
        trace = self._scene.now.trace
        if self._screen.match.drafts:
            self._controls.send(moves.Dispatch(), partial(self._follow, None))
        elif (trace and trace.failure) or self._scene.night.futile:
            self._make(None)
        else:
            self.tried = self._screen.match.step.position.node
            self._controls.replay()

    def run(self, id: str) -> None:
        wanted, box = "remove" if id == "delete-line" else id, self._box
        fitting = [each for each in self._changes if (each.key if id == "cycle" else each.command == wanted)]
        if box and id == "cycle":
            self._make(box)
        elif fitting:
            self._change(fitting[0])
        elif wanted in TRICKS and self._scene.now.trace and not box:
            self._screen.say(why_not(TRICKS[wanted], self._scene.night.words, self._scene.now.trace), "gold")
        elif self._line:
            self._screen.say("These orders are only for you to read. Your moves are in Messages.", "gold")
        else:
            self._screen.say(
                KeyText("{Cycle} changes this letter.") if box else "You cannot do that here.", "gold"
            )

    def press_digit(self, key: str) -> None:
        if change := next((each for each in self._changes if each.key == key), None):
            self._change(change)
        else:
            self._screen.say(f"There is no option {key} here.", "gold")

    def choose(self, index: int) -> None:
        """Take the option with this index in the tray."""
        self._change([each for each in self._changes if each.key][index])

    def _change(self, change: Change) -> None:
        if change.make:
            self._edit(change.make)
            return
        run, entry = self._scene.run, self._board.entry_at(self._view.stage.cursor)
        assert run is not None
        assert entry is not None
        lies = lies_at(run, entry.step)

        def rewrite(lie: Trick | None) -> None:
            if lie:
                self._edit(lambda: (with_lie_replaced(run.trace, lie.at, lie.move), Focus(lie.at)))

        form = LieForm(run.night, run.trace, lies, resend=True)
        self._screen.app.push_screen(LieDialog(form, "", lambda: None, like=lies[0]), rewrite)

    def _edit(self, make: Callable[[], tuple[Trace, Focus]]) -> None:
        position = self._screen.match.step.position

        def find(_: SearchLimits) -> tuple[list[moves.Move], Focus]:
            wanted, focus = make()
            return moves_to_attack(position, wanted), focus

        def send(found: tuple[list[moves.Move], Focus]) -> None:
            if found[0]:
                self._send_all(found[0], partial(self._point_at, found[1]))
            else:
                self._screen.say("That changes nothing here.", "gold")

        self._controls.worker.start(find, send, QUICK, self._explain)

    def _explain(self, error: Exception) -> None:
        if not isinstance(error, CodeError):
            raise error
        self._screen.say(f"That move runs into a mistake in the level: {error}.", "gold")

    def _point_at(self, focus: Focus) -> None:
        """Keep the cursor on what was changed. After taking back the last letter, it goes to the empty row."""
        if not (self._attacking and self._screen.takes_moves):
            self._follow(None)
            return
        entries = list(enumerate(self._board.entries))
        same = [at for at, e in entries if e.journey and e.journey.number == focus.letter]
        near = [at for at, e in entries if (e.step, e.kind) == (focus.step, focus.kind)]
        later = [at for at, e in entries if e.step >= focus.step]
        blanks = [at for at in self._scene.choices() if at[1] == BLANKS]
        if place := next(
            iter([*((at, LETTERS) for at in (*same, *near, *later)), *blanks]), self._scene.start()
        ):
            self._select(place)

    def _follow(self, action: Action) -> None:
        """An attack that the orders have survived leaves the cursor where it is."""
        if not self._attacking:
            super()._follow(action)
