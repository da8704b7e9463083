"""Asks before the player pays for help."""

from tui.app.screens.confirm import Confirm


class PaidHelp(Confirm):
    """Only y accepts. Enter declines, because it has just closed each of the free hints."""

    BINDINGS = [("enter", "answer(False)", "no"), ("Y", "answer(True)", "yes")]

    def __init__(self, title: str, text: str, *, yes: str, no: str) -> None:
        super().__init__(title, text, yes=yes, no=no)
        self.KEYS = (("y", yes), ("enter", no))
