"""A presentation in which the audience votes by phone."""

from collections.abc import Callable

from textual.content import Content

from tui.app.screens.dialogs import Confirm
from tui.app.screens.hall.present import PresentScreen
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.join import join_line, join_page
from tui.view.board.model import Panel
from tui.view.draw.body import Prose
from tui.web.phones.polling import Polling

_PAGE_HEIGHT = 17
"""The height of the tallest vote. The address is shown only if the screen is taller."""


class PhonePresentScreen(PresentScreen):
    """Adds the QR code and the phones' votes. Calls `changed` when a poll opens or closes."""

    BINDINGS = [("c,C", "code"), ("v,V", "vote_again")]
    SCOPED_CSS = False  # Scoped to this subclass, the inherited rules would match nothing.

    def __init__(self, polling: Polling, url: str, changed: Callable[[], None]) -> None:
        super().__init__(polling.show)
        self.polling, self._url, self._changed = polling, url, changed
        self.notice = ""
        """Shown in the status line of pages without a vote."""
        self._showing_code = False
        self._published_step = polling.room.step

    def redraw(self) -> None:
        self._save()
        if self.query(KeyLine):
            super().redraw()

    def _save(self) -> None:
        self.polling.sync()
        super()._save()
        if self._published_step != self.polling.room.step:
            self._published_step = self.polling.room.step
            self._changed()

    def _draw_page(self, width: int, height: int) -> Content:
        room = self.polling.room
        if self._showing_code or self.show.page.kind == "title":
            return join_page(self._url, room.code, room.connected, width, height, self.game.ascii)
        if self.show.page.ballot is None or height <= _PAGE_HEIGHT:
            return super()._draw_page(width, height)
        address = join_line(self._url, room.code).center(width)
        return Content.assemble(address, "\n", super()._draw_page(width, height - 1))

    def _shown_counts(self) -> tuple[int | None, ...]:
        return self.show.counts if self.polling.is_open else super()._shown_counts()

    def _status(self) -> str:
        polling, page = self.polling, self.show.page
        if page.ballot is None:
            return self.notice or (page.big if page.kind == "title" else "")
        if not polling.is_open:
            return super()._status()
        hands = f"Hands: {self.show.total:,}." if self.show.total else "Type a number to add raised hands."
        return f"Voted by phone: {polling.voted} of {polling.voted + polling.room.waiting}. {hands}"

    @property
    def _ends_vote(self) -> bool:
        return self.polling.is_open and self.polling.voted > 0 and not self.polling.counting_hands

    def footer_keys(self) -> list[tuple[str, str]]:
        onward, keys = self.game.keyring.key("onward"), super().footer_keys()
        if self._showing_code:
            return [(onward, "back to the presentation")]
        if self._ends_vote:
            keys[0] = (onward, "end the vote")
        if self.show.page.kind != "title":
            keys.insert(2, ("c", "QR code"))
        if self.polling.voted and not self.polling.is_open:
            keys.insert(2, ("v", "vote again"))
        return keys

    def unsupported_commands(self) -> set[str]:
        return {"palette"}

    def help_panel(self) -> Panel:
        text = "On any page, c shows the QR code. On a vote, v clears the phone votes and asks again."
        return Panel("phones", "Voting by phone", Prose(()), "side", text)

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        if action := {"c": self.action_code, "v": self.action_vote_again}.get(event.key):
            action()

    def _restore_page(self) -> bool:
        if not self._showing_code:
            return super()._restore_page()
        self._showing_code = False
        self.redraw()
        return True

    def action_code(self) -> None:
        """Show the QR code until the next key press."""
        self._showing_code = self.show.page.kind != "title"
        self.redraw()

    def action_vote_again(self) -> None:
        """Repeat this page's vote, for example after a discussion."""

        def answered(yes: bool | None) -> None:
            if yes:
                self.polling.ask()
                self.redraw()

        if self.show.page.ballot is None:
            self.announce("There is no vote on this page.")
        else:
            text = "This clears the phone votes on this question."
            self.app.push_screen(Confirm("Vote again?", text, yes="vote again", no="cancel"), answered)

    def do_onward(self) -> None:
        """End an open vote and reveal its counts; otherwise continue."""
        if self._restore_page():
            return
        self.polling.sync()
        if self._ends_vote:
            self.polling.close()
            self.redraw()
            return
        if not self.polling.counting_hands:
            self.show.choose(len(self.show.counts))
        super().do_onward()
