"""Members of the cards' key handlers from before every level had the same footer."""

from typing import Any, Final

from tui.input.keymap import BY_ID
from tui.view.scenes.orders.scene import TOOLS

REORDER: Final = "Let another letter arrive first…"


class OrdersKeys:
    def footer(self: Any) -> list[tuple[str, str]]:
        return list(self._screen.footer_keys())

    def click(self: Any, tool: int) -> None:
        self._screen.action_command(TOOLS[tool])


class Attacking:
    def labels(self: Any) -> dict[str, str]:
        """Command id -> its label, for the commands that do something at the cursor."""
        return {id: BY_ID[id].words for id in ("act", *sorted(self.commands()))}


class Editing(Attacking):
    @property
    def at_end_of_block(self: Any) -> bool:
        return bool(self._edits("add-line")) and not self._edits("remove")

    def note_command(self, id: str) -> None:
        """Called before each command."""


class SceneView:
    hides_table = property(lambda self: self.swapped, lambda self, hides: self.swap(hides))

    def switch_table(self: Any) -> None:
        self.swap(not self.swapped)
