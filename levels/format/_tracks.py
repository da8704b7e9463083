"""The campaign's tracks, and the blank pages that `levels/tracks.toml` lists in them."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum
from functools import cache
from pathlib import Path

import tomli


class Track(Enum):
    """The values are the titles, in the order of the title screen."""

    LECTURE = "The lecture"
    REAL_BUGS = "Real bugs"
    WRITE_PROTOCOLS = "Write protocols"

    def neighbour(self, step: int) -> "Track":
        tracks = list(Track)
        return tracks[(tracks.index(self) + step) % len(tracks)]


@dataclass(frozen=True, slots=True)
class Listing:
    """A page's entry in its track. The file describes the fields."""

    track: Track
    prepared_by: str = ""
    system: str = ""
    about: str = ""
    year: int = 0

    @property
    def origin(self) -> str:
        """A real bug's system and year, as in "etcd, 2014"; "" for any other page."""
        return f"{self.system}, {self.year}" if self.system else ""


@cache
def listings() -> Mapping[str, Listing]:
    """The entry of each page, by its ID, in the order of the tracks."""
    tables = tomli.loads((Path(__file__).parents[1] / "tracks.toml").read_text("utf-8"))
    return {
        id: Listing(Track[name.upper().replace("-", "_")], **fields)
        for name, pages in tables.items()
        for id, fields in pages.items()
    }


def unnumbered() -> tuple[str, ...]:
    """The ids in `levels/unnumbered.toml`."""
    return tuple(tomli.loads((Path(__file__).parents[1] / "unnumbered.toml").read_text("utf-8"))["levels"])
