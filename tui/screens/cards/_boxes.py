"""The keys with which you attack in a night's table, where each box is a lie."""

from levels.cards._drafts import Toggle
from levels.cards.explain.diagnosis import explain
from levels.cards.outcome_table import Box
from levels.key_text import KeyText, template
from levels.tasks.orders import Action
from tui.screens.cards._mode import OrdersMode
from tui.view.scenes.orders.run import BOXES


class Switching(OrdersMode):
    @property
    def _box(self) -> Box:
        boxes, cursor = self._scene.boxes, self._view.stage.cursor
        return boxes[cursor[0] if cursor and cursor in self._scene.choices() else 0]

    def labels(self) -> dict[str, str]:
        rows = {"up": "row"} if self._scene.step((0, BOXES), 0, 1) else {}
        return {"act": "send", "cycle": "change", "right": "select", **rows, **self._hand_over_label}

    def act(self) -> None:
        night, trace = self._scene.night, self._scene.now.trace
        assert trace is not None
        if trace.failure or night.futile:
            self._make(None)
        else:
            cause = template(explain(night, trace).cause)
            self._screen.say(KeyText(f"Not yet. {cause}".strip() + " {Cycle} changes a letter."), "gold")

    def run(self, id: str) -> None:
        if id == "cycle" or (id in ("delete-line", "remove") and self._box.switch.is_on):
            self._make(Toggle(self._box.switch.envelope))
        else:
            self._screen.say(KeyText("Select a box, and press {cycle} to change that letter."), "gold")

    def _follow(self, action: Action) -> None:
        """Place the cursor after a move. It stays on its box as long as the table has boxes."""
        if not self._scene.boxes:
            super()._follow(action)
