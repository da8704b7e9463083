"""The drawer: which panels are its pages, which of them are visible, and the line that lists them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from levels.board_model import Body, Panel
from levels.panels.body import Room
from levels.panels.cells import cell_len
from levels.panels.drawing import Drawing, Spot
from levels.panels.glyphs import spell
from levels.panels.lines import Span, width_of

PINNED = {"messages": "Messages", "votes": "Votes", "facts": "", "outcome": "Outcome", "comes": "Outcome"}
"""The first pages, which a large screen always shows. "facts" goes by its title: Votes or State."""
_LAST = {"goal": "Goal", "rules": "Rules", "field": "Map", "timeline": "Timeline", "chronicle": "Log"}


def short(title: str) -> str:
    """A title without what it adds after a colon, a comma, a dot or a bracket."""
    for sign in (":", ",", " ·", " ("):
        title = title.split(sign, 1)[0]
    return title.strip()


def name_of(page: Panel) -> str:
    """The name of a page in the index and the footer."""
    return PINNED.get(page.id) or _LAST.get(page.id) or short(page.title)


class Drawer:
    """The state of the drawer.

    Attributes:
        pages: by id, in the order of their digits.
        page: the id of the open page; "" if the drawer is closed.
        unread: the id of a page with news that the player has not seen.
    """

    def __init__(self) -> None:
        self.pages: dict[str, Panel] = {}
        self.page = self.unread = ""
        self._news: set[str] | None = None

    def fill(self, panels: Sequence[Panel], without: Collection[str]) -> None:
        """Take the panels of a new board. Nothing on the first board counts as news."""
        order = [*PINNED, "", *_LAST]
        ranked = sorted(panels, key=lambda panel: order.index(panel.id if panel.id in order else ""))
        self.pages = {panel.id: panel for panel in ranked if panel.id not in without}
        news = {page.news: id for id, page in self.pages.items() if page.news}
        known = set(news) if self._news is None else self._news
        self.unread = next((id for key, id in news.items() if key not in known), self.unread)
        self._news = known | set(news)
        self.page = self.page if self.page in self.pages else ""
        self.unread = self.unread if self.unread in news.values() else ""

    def open(self, id: str) -> None:
        self.page = id
        if id == self.unread:
            self.unread = ""

    def visible(self, large: bool) -> list[str]:
        """The open page. A large screen adds the pinned pages, and further ones up to three in all."""
        shown = [id for id in self.pages if id == self.page or (large and id in PINNED)]
        if large and (not self.page or self.page in PINNED):
            spare = [id for id in self.pages if id not in (*shown, "rules", "field", "timeline")]
            shown += spare[: 3 - len(shown)]
        return shown

    def index(self, focused: str, visible: Collection[str]) -> "Index":
        return Index(
            tuple(
                (name_of(page), "gold bold" if id == focused else "plain" if id in visible else "muted")
                for id, page in self.pages.items()
            )
        )


@dataclass(frozen=True, slots=True)
class Index(Body):
    """The names of the pages with their digits, on one line. Each spot's `node` is its digit."""

    names: tuple[Span, ...]

    def draw(self, room: Room) -> Drawing:
        labels = [spell(label, room.glyphs) for label in self.text()]
        # If the line is too long, the longest names give way: the frame of an open page has its title.
        for at in sorted(range(len(labels)), key=lambda at: (at < 3, -len(labels[at]))):
            if cell_len("  ".join(labels)) > room.width:
                labels[at] = str(at + 1)
        line: list[Span] = [(" " * (room.width - cell_len("  ".join(labels))), "plain")]
        spots = []
        for at, (label, (_, style)) in enumerate(zip(labels, self.names, strict=True)):
            spots.append(Spot((0, at), 0, width_of(line), cell_len(label), node=at + 1))
            line += [(label, style), ("  ", "plain")]
        return Drawing([tuple(line[:-1])], spots)

    def text(self) -> list[str]:
        return [f"{number} {name}" for number, (name, _) in enumerate(self.names, 1)]
