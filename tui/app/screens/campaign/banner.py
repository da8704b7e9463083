"""The top of the title screen: a city between two camps, and a tab for each track."""

from typing import TYPE_CHECKING

from textual.content import Content

from levels.format.tracks import Track
from tui.platform import SET_ID
from tui.view.campaign.navigation import counted_in, track_ids
from tui.view.draw.cells import cell_len

if TYPE_CHECKING:
    from levels.format.campaign import LevelCollection
    from levels.store.progress import Progress

# A row is a list of (text, tone) pairs. A tone is a theme variable, or "" for the default colour.
Spans = list[tuple[str, str]]

MOTTO = "Many generals, one decision, and not everybody tells the truth."

_OTHER = f"Not you? {SET_ID}"

_WORDMARK = (
    "█▀ ▀█▀ █▀█ ▄▀█ ▀█▀ █▀▀ █▀▀ █ █▄▀ █▀█ █▄ █",
    "▄█  █  █▀▄ █▀█  █  ██▄ █▄█ █ █ █ █▄█ █ ▀█",
)
_WORDMARK_ASCII = ("S T R A T E G I K O N", "=====================")

_CITY = (
    "  ▄ ▄ ▄  ",
    "▄ █████ ▄",
    "███▛▀▜███",
    "███▌ ▐███",
)
_CITY_ASCII = (
    "  _ _ _  ",
    "_|_|_|_|_",
    "|  ._.  |",
    "|__| |__|",
)
_CAMP = (
    "              ",
    "      ▗▖      ",
    " ▗▖  ▗██▖  ▗▖ ",
    "▗██▖▗████▖▗██▖",
)
_CAMP_ASCII = (
    "              ",
    "      /\\      ",
    " /\\  /  \\  /\\ ",
    "/__\\/____\\/__\\",
)


def coloured(row: Spans) -> Content:
    return Content.assemble(*((text, f"${tone}" if tone else "") for text, tone in row))


def wordmark(ascii: bool) -> list[Spans]:
    """The game's name, two rows high."""
    return [[(row, "gold")] for row in (_WORDMARK_ASCII if ascii else _WORDMARK)]


def title_rows(ascii: bool, width: int, height: int) -> list[Spans]:
    """The game's name, with the landscape above it and a blank row below it if the screen is tall enough."""
    rows = wordmark(ascii)
    if height >= 34:
        rows = [*landscape(ascii, min(81, width)), [("", "")], *rows]
    return [*rows, [("", "")]] if height >= 26 else rows


def last_row(student: str, width: int) -> Spans:
    """The row under the name: the student ID if set, otherwise the motto. Empty if it does not fit."""
    if not student:
        return [(MOTTO, "muted")] if width >= len(MOTTO) + 2 else []
    text = f"Playing as {student}."
    if width >= cell_len(text) + len(_OTHER) + 4:
        return [(f"{text}  ", "gold"), (_OTHER, "muted")]
    return [(text, "gold")] if width >= cell_len(text) + 2 else []


def homework_row(parts: tuple[str, ...], width: int) -> Spans:
    """The row under the name for homework. Leading parts are dropped until it fits."""
    text = " · ".join(parts)
    if parts and width < cell_len(text) + 2:
        return homework_row(parts[1:], width)
    return [(text, "gold")] if text else []


def _road(width: int, sent: str, ascii: bool) -> Spans:
    """A dotted road, with the messenger's order in the middle."""
    dot = "." if ascii else "·"
    half = (width - 3) // 2
    tone = "vote-attack" if sent == "A" else "vote-retreat"
    left = (dot + " ") * (half // 2)
    right = (" " + dot) * ((width - len(left) - 3) // 2)
    gap = width - len(left) - len(right) - 1
    return [
        (left, "line"),
        (" " * (gap // 2), ""),
        (sent, tone),
        (" " * (gap - gap // 2), ""),
        (right, "line"),
    ]


def landscape(ascii: bool, width: int = 81) -> list[Spans]:
    """The city, the two camps and their messengers: four rows of at most `width` cells."""
    camp = _CAMP_ASCII if ascii else _CAMP
    city = _CITY_ASCII if ascii else _CITY
    road = (width - 2 * len(camp[0]) - len(city[0]) - 4) // 2
    rows: list[Spans] = []
    for number in range(4):
        before: Spans = [(" " * road, "")]
        after: Spans = [(" " * road, "")]
        if number == 2:
            before, after = _road(road, "A", ascii), _road(road, "R", ascii)
        rows.append(
            [(camp[number], "muted"), *before, ("  ", ""), (city[number], "gold"), ("  ", ""), *after,
             (camp[number], "muted")]
        )  # fmt: skip
    return rows


# The title screen's row of tabs, one for each track.

_MAX_PADDING = 3


class TrackTabs:
    """Each tab has a track's title and, if all fit, the number of levels won. The row is centred in `width`."""

    def __init__(self, pack: "LevelCollection", progress: "Progress", width: int) -> None:
        labels = {}
        for track in Track:
            ids, own = track_ids(pack, track), counted_in(pack, progress, track)
            labels[track] = f"{track.value} {sum(map(own.won, ids))}/{len(ids)}"
        if len(" ".join(labels.values())) > width:
            labels = {track: track.value for track in Track}
        spare = width - len(" ".join(labels.values()))
        padding = " " * max(0, min(_MAX_PADDING, spare // (2 * len(labels))))
        self._labels = {track: padding + label + padding for track, label in labels.items()}
        self._left = (width - len(" ".join(self._labels.values()))) // 2

    def row(self, current: Track) -> Content:
        return Content(" ").join(
            Content.styled(label, "$gold bold reverse" if track is current else "on $line")
            for track, label in self._labels.items()
        )

    def track_at(self, x: int) -> Track:
        """The track whose tab is nearest to a column."""
        right = self._left
        for track, label in self._labels.items():
            right += len(label) + 1
            if x < right:
                return track
        return list(Track)[-1]
