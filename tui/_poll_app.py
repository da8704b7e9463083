"""The app behind `present --phones`."""

from pathlib import Path
from typing import Any

from levels._room.address import Address
from levels._room.polling import Polling
from tui._room_app import RoomApp
from tui.screens._present_phones import PhonePresentScreen


class PollApp(RoomApp[PhonePresentScreen]):
    """Presents a level, and takes its votes in a room."""

    def __init__(self, polling: Polling, address: Address, file: Path, **options: Any) -> None:
        super().__init__(polling.room, address, file, **options)
        self.polling = polling

    def _projector(self, url: str) -> PhonePresentScreen:
        return PhonePresentScreen(self.polling, url, self._publish)

    def tick(self) -> None:
        if self.polling.room.revision != self._saved_revision:
            self._save_room()
            self.projector.redraw()

    def _publish(self) -> None:
        self.server.publish()
        self._save_room()

    def show_campaign(self, level: str = "") -> None:
        """Exit, because there is no campaign to return to."""
        self.exit()
