"""The keys with which a traitor drafts his letters, in a night that has a box for each lie."""

from levels.cards._drafts import Toggle
from levels.key_text import KeyText
from levels.tasks.orders import Action
from tui.screens.cards._attack import Attacking
from tui.view.scenes.orders.run import BOXES


class Switching(Attacking):
    def commands(self) -> set[str]:
        return {"cycle"}

    def run(self, id: str) -> None:
        cursor = self._view.stage.cursor
        box = self._scene.boxes[cursor[0]] if cursor and cursor[1] == BOXES else None
        if box and (id == "cycle" or (id in ("delete-line", "remove") and box.switch.is_on)):
            self._make(Toggle(box.switch.envelope))
        else:
            self._screen.say(KeyText("Select one of your letters, and press {cycle} to change it."), "gold")

    def _follow(self, action: Action) -> None:
        """The cursor stays on its letter."""
        if not self._scene.boxes:
            super()._follow(action)
