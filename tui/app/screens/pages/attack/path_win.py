"""The dialog after the attack of a page on the main path."""

from collections.abc import Callable, Sequence

from tui.app.screens.dialogs import Notice
from tui.view.pages.campaign.path_attack import OFFER


class PathWin(Notice):
    """Tells the level's story, and offers the typed fix. Closing it in any other way calls nothing."""

    KEYS = (("enter", "next level"), ("f", "fix the code"))
    BINDINGS = [("enter", "choose(False)", "next level"), ("f", "choose(True)", "fix the code")]

    def __init__(self, title: str, story: str, go_on: Callable[[], None], fix: Callable[[], None]) -> None:
        super().__init__(title, (" ".join(story.split()), "", OFFER))
        self._go_on, self._fix = go_on, fix
        self.add_class("-wide")

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return self.KEYS

    def action_choose(self, wants_fix: bool) -> None:
        self.dismiss(None)
        self.app.call_next(self._fix if wants_fix else self._go_on)
