"""The campaign's tracks, and the levels that `levels/tracks.toml` lists in them."""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from enum import Enum
from functools import cache
from pathlib import Path
from typing import Any

import tomli


class Track(Enum):
    """The values are the titles, in the order of the title screen."""

    LECTURE = "The lecture"
    REAL_SYSTEMS = "Real systems"
    REAL_BUGS = "Real bugs"
    WRITE_PROTOCOLS = "Write protocols"

    @property
    def has_pages(self) -> bool:
        return self in (Track.REAL_BUGS, Track.WRITE_PROTOCOLS)

    def neighbour(self, step: int) -> Track:
        tracks = list(Track)
        return tracks[(tracks.index(self) + step) % len(tracks)]


@dataclass(frozen=True, slots=True)
class Listing:
    """A level's entry in its track. The file describes the fields."""

    track: Track
    prepared_by: str = ""
    system: str = ""
    about: str = ""
    year: int = 0
    leads_to: str = ""
    topic: str = ""

    @property
    def origin(self) -> str:
        """A real bug's system and year, as in "etcd, 2014"; "" for any other page."""
        return f"{self.system}, {self.year}" if self.system else ""


@cache
def _tables() -> dict[str, Any]:
    return tomli.loads((Path(__file__).parents[1] / "tracks.toml").read_text("utf-8"))


def _lines_of(track: Track) -> Mapping[str, Mapping[str, Any]]:
    """The lecture's list has the extras. Its main path is in the chapters."""
    name = "extras" if track is Track.LECTURE else track.name.lower().replace("_", "-")
    lines: Mapping[str, Mapping[str, Any]] = _tables()[name]
    return lines


@cache
def track_lines() -> Mapping[str, Mapping[str, Any]]:
    """Each level's line as it is written, by its ID, in the order of the tracks."""
    return {id: line for track in Track for id, line in _lines_of(track).items()}


@cache
def listings() -> Mapping[str, Listing]:
    """The entry of each level in a track after the lecture, by its ID, in the order of the tracks."""
    names = {field.name for field in fields(Listing)}
    return {
        id: Listing(track, **{name: line[name] for name in names & line.keys()})
        for track in Track
        if track is not Track.LECTURE
        for id, line in _lines_of(track).items()
    }


@cache
def extras() -> Mapping[str, str]:
    """The ID of each optional level that the lecture's list offers -> what it teaches."""
    return {id: line["teaches"] for id, line in _lines_of(Track.LECTURE).items()}


@cache
def page_topics() -> Mapping[str, str]:
    """The ID of each shipped blank page -> the field's name for its topic."""
    return {id: listing.topic for id, listing in listings().items() if listing.track.has_pages}


def real_names() -> dict[str, str]:
    """A level's ID -> the usual name of its idea."""
    return dict(_tables()["real-names"])


def earlier_paths(chapter: str) -> list[list[str]]:
    """The main paths that the chapter with this title had in earlier releases."""
    return list(_tables()["earlier-paths"].get(chapter, ()))
