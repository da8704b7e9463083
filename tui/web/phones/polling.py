"""Collects a presentation's votes from the phones in a room."""

from levels.lecture.room.room import Room
from tui.view.hall.presentation import Presentation


class Polling:
    """Opens and closes the room's polls as the pages turn. Call `sync` after the show or the room changes.

    A vote opens with its page, and stays open while the lecturer looks back at earlier pages.
    """

    def __init__(self, show: Presentation, room: Room) -> None:
        self.show, self.room = show, room
        if show.phones.poll != self._poll_id or room.phase != "poll":
            # The room no longer records who voted, so continuing that vote would count people twice.
            show.phones.open = ""
            room.lobby()
        self.sync()

    @property
    def _poll_id(self) -> str:
        return f"{self.room.code}.{self.room.step}"

    @property
    def is_open(self) -> bool:
        """Whether phones can answer the vote on this page."""
        return self.show.page.ballot is not None and self.show.page.vote == self.show.phones.open

    @property
    def voted(self) -> int:
        """How many phones have answered the vote on this page."""
        return self.show.phones.total(self.show.page.vote)

    @property
    def counting_hands(self) -> bool:
        """Whether continuing moves to the next option. That is unnecessary if only phones have voted."""
        counts = self.show.counts
        by_hand = not self.voted or (self.is_open and any(count is not None for count in counts))
        return by_hand and self.show.field + 1 < len(counts)

    def sync(self) -> None:
        """Copy the room's votes to the show, and open or close a poll to match the page."""
        show, phones = self.show, self.show.phones
        if phones.open:
            phones.counts[phones.open] = self.room.votes
            if show.is_past(phones.open):
                self.close()
        elif self.room.phase == "poll":  # The show has started over.
            self.room.lobby()
        if not (self.is_open or self.voted or phones.total(phones.open)):
            self.ask()

    def ask(self) -> None:
        """Open the vote on this page, if it has one, discarding its earlier phone votes."""
        page, phones = self.show.page, self.show.phones
        if page.ballot is not None:
            self.close()
            self.room.ask(page.ballot.question, [option.says for option in page.ballot.options])
            phones.open, phones.poll = page.vote, self._poll_id
            phones.counts[page.vote] = self.room.votes

    def close(self) -> None:
        """End the open vote, if any, and put its counts on the result pages."""
        phones = self.show.phones
        if phones.open:
            phones.counts[phones.open], phones.open = self.room.votes, ""
            self.room.advance()
            self.show.refresh_pages()
