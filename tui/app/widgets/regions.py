"""Lays out the scene, the texts below it and the drawer, and decides which panels go where.

Below the scene are, from the top: a divider, the story, the selection (the "hand") and the rule.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from textual.geometry import Region, Size

from tui.view.board.model import Board, Panel
from tui.view.draw.body import Body, Prose, RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Drawing, Line, Span, Spot, width_of

LARGE_SIZE = (120, 33)
"""The minimum size, excluding header and footer, at which the drawer can stay open."""
SCENE_WIDTH = 80
"""The width that an open drawer leaves to the scene on a large screen."""
FRAME_X, FRAME_Y = 4, 2
"""The space that a page's frame and padding take up."""
DETAIL_HEIGHT = 5
"""The maximum height of the selection below a scene."""
NARROW, LOW = 40, 12
"""The minimum width and height of a scene, if the screen is large enough."""
_MESSAGES_HEIGHT = 4 + FRAME_Y


@dataclass(frozen=True, slots=True)
class Arrangement:
    """The regions of the visible parts, by id, and whether the drawer's index is among them."""

    regions: dict[str, Region] = field(default_factory=dict)
    tabs: bool = False

    def cut(self, height: int) -> Arrangement:
        """The same regions, clipped to a height."""
        regions = {id: r._replace(height=max(1, min(r.height, height - r.y))) for id, r in self.regions.items()}
        return Arrangement(regions, self.tabs)


@dataclass(frozen=True, slots=True)
class SpaceRequest:
    """The space that the parts ask for.

    Attributes:
        story, hand, rules: their heights.
        pages: id -> height of each visible page of the drawer.
        scene_width, page_width: the minimum widths. If both do not fit, the drawer covers the scene.
        full: whether the hand also takes the place of the scene.
        terms: whether there is a divider above the story.
        result: whether the hand shows a result, which comes before the story.
        question: the height of a question in the hand, which gets its lines before the story and the rules.
    """

    hand: int = 0
    rules: int = 0
    pages: Mapping[str, int] = field(default_factory=dict)
    scene_width: int = 0
    page_width: int = 0
    full: bool = False
    terms: bool = False
    story: int = 0
    result: bool = False
    question: int = 0


def is_large(size: Size) -> bool:
    return size.width >= LARGE_SIZE[0] and size.height >= LARGE_SIZE[1]


def drawer_width(size: Size) -> int:
    return min(size.width * 7 // 20, size.width - SCENE_WIDTH) if is_large(size) else size.width // 2


def text_height(size: Size) -> int:
    """The most lines that the texts may take from the scene."""
    return max(size.height - LOW, size.height // 2 + 1)


def arrange(needs: SpaceRequest, size: Size, lost: int = 0) -> Arrangement:
    """The regions of "#scene", "#terms", "#story", "#hand", "#rules", "#index" and the pages.

    `lost` is the number of lines to leave free at the bottom.
    """
    width, height = size.width, size.height - lost
    drawer = max(drawer_width(size), needs.page_width) if needs.pages else 0
    if drawer and width - drawer < max(NARROW, needs.scene_width):
        drawer = width
    # On a large screen the drawer also runs beside the texts. Otherwise its index replaces the divider.
    tall = is_large(size) and drawer == drawer_width(size)
    full = needs.full and (tall or not drawer)
    divider = {"#index": 1} if drawer and not tall else {"#terms": int(needs.terms)}
    texts = divider | _text_heights(needs, (height if full else text_height(size)) - sum(divider.values()))
    top = y = 0 if full else height - sum(texts.values())
    regions = {"#scene": Region(0, 0, width - drawer, top)}
    for id, lines in texts.items():
        regions[id] = Region(0, y, width - drawer * tall, lines)
        y += lines
    y = 0
    for id, lines in _page_heights(needs.pages, height - 1 if tall else top).items():
        regions[id] = Region(width - drawer, y, drawer, lines)
        y += lines
    if tall:
        regions["#index"] = Region(width - drawer, y, drawer, 1)
    return Arrangement({id: r for id, r in regions.items() if r.width > 0 and r.height > 0}, bool(drawer))


def _text_heights(needs: SpaceRequest, room: int) -> dict[str, int]:
    """The heights of the texts, from the top. If they do not all fit, the longest is shortened."""
    story, hand = {"#story": needs.story}, {"#hand": needs.hand}
    heights = (hand | story if needs.result else story | hand) | {"#rules": needs.rules}
    shared = _share(heights, room)
    if shared["#hand"] >= (least := min(needs.question, room - 2)):
        return shared
    return shared | _share(story | {"#rules": needs.rules}, room - least) | {"#hand": least}


def _page_heights(wanted: Mapping[str, int], room: int) -> dict[str, int]:
    """The heights of the pages. Messages takes the lines that the others leave, but keeps its headings."""
    if "messages" not in wanted:
        return _share(wanted, room)
    least = min(wanted["messages"], _MESSAGES_HEIGHT, room)
    others = _share({id: lines for id, lines in wanted.items() if id != "messages"}, room - least)
    return {"messages": min(wanted["messages"], room - sum(others.values()))} | others


def _share(wanted: Mapping[str, int], room: int) -> dict[str, int]:
    """Divide `room` lines among parts. Short ones get their full height, and long ones share the rest."""
    heights = dict(wanted)
    for done, id in enumerate(sorted(wanted, key=wanted.__getitem__)):
        heights[id] = min(wanted[id], room // (len(wanted) - done))
        room -= heights[id]
    return heights


# Decides which of a board's panels go in the scene's place, below it, and in the drawer.

BLANK = Prose(())
PLAYING = Prose((Line("The run is playing.", "muted"),))
_LONG_RULES, _LONG_STORY = 170, 250
"""The lengths in characters from which these texts may not fit below the scene on the smallest screen."""


class Parts(NamedTuple):
    """The parts of a board.

    Attributes:
        main: the scene or, if there is none, the main panel.
        below: the panel shown in the hand if the board has no scene.
        panels: the candidates for the drawer's pages.
        covers: the IDs of those that `main` and `below` already show.
    """

    main: Panel
    below: Panel | None
    panels: tuple[Panel, ...]
    covers: set[str]


def untitled(id: str, body: Body) -> Panel:
    return Panel(id, "", body, "main", "")


def rules_of(board: Board) -> Prose:
    rules = board.rules and f"Rule: {board.rules}"
    return Prose(tuple(Line(line, "network") for line in rules.splitlines()))


def parts_of(board: Board) -> Parts:
    scene, panels, below = board.scene, board.panels, None
    if scene is not None:
        main, covers = untitled("scene", scene), set(scene.covers) - set(PINNED)
        if not scene.exhibit:
            covers |= set(PINNED)
    else:
        main = min(panels, key=lambda panel: panel.slot != "main", default=untitled("scene", BLANK))
        rest = [p for p in panels if p is not main and (p.first or p.slot != "more")]
        below = min(rest, key=lambda panel: (not panel.first, panel.id in PINNED), default=None)
        covers = {main.id, (below or main).id}
    # The story and the rules are below the scene. They also get a page if they might not fit there.
    if len(board.story) > _LONG_STORY and all(panel.id != "story" for panel in panels):
        panels += (Panel("story", "Story", Prose((Line(board.story),)), "more", "The whole story."),)
    if len(board.rules) > _LONG_RULES or board.rules.count("\n") > 2:
        panels += (Panel("rules", "Rules", rules_of(board), "more", "The rules of this level."),)
    return Parts(main, below, panels, covers)


# The drawer: its pages, which of them are visible, and the index line that lists them.

PINNED = {
    "messages": "Messages",
    "votes": "Votes",
    "facts": "",
    "outcome": "Outcome",
    "comes": "Outcome",
    "told": "Told",
}
"""The first pages, which a large screen always shows. "facts" uses its own title: Votes or State."""
_FOCUSED = "gold bold"
_LAST = {"goal": "Goal", "rules": "Rules", "field": "Map", "timeline": "Timeline", "chronicle": "Log"}


def short(title: str) -> str:
    """Shorten a title by cutting it at the first colon, comma, middle dot or bracket."""
    for separator in (":", ",", " ·", " ("):
        title = title.split(separator, 1)[0]
    return title.strip()


def name_of(page: Panel) -> str:
    """The name of a page in the index and the footer."""
    return PINNED.get(page.id) or _LAST.get(page.id) or short(page.title)


class Drawer:
    """The state of the drawer.

    `pages` is in the order of the number keys. `page` is the id of the open page, or "" if the drawer is
    closed. `unread` is the id of a page with unseen changes.
    """

    def __init__(self) -> None:
        self.pages: dict[str, Panel] = {}
        self.page = self.unread = ""
        self._news: set[str] | None = None

    def fill(self, panels: Sequence[Panel], without: Collection[str]) -> None:
        """Update the pages from a new board. Nothing on the first board is marked as unread."""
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
        """The ids of the visible pages. A large screen adds the pinned ones to the open one."""
        return [id for id in self.pages if id == self.page or (large and id in PINNED)]

    def index(self, focused: str, visible: Collection[str]) -> Index:
        styles = dict.fromkeys(visible, "plain") | {focused: _FOCUSED}
        return Index(tuple((name_of(page), styles.get(id, "muted")) for id, page in self.pages.items()))


@dataclass(frozen=True, slots=True)
class Index(Body):
    """A line of page names. Each spot's `node` is its page number."""

    names: tuple[Span, ...]

    def draw(self, room: RenderContext) -> Drawing:
        labels = [spell(label, room.glyphs) for label in self.text()]
        shown = self._fitting(labels, spell("…", room.glyphs), room.width)
        line: list[Span] = [(" " * (room.width - cell_len("  ".join(shown.values()))), "plain")]
        spots = []
        for at, label in shown.items():
            spots.append(Spot((0, at), 0, width_of(line), cell_len(label), node=at + 1))
            line += [(label, self.names[at][1]), ("  ", "plain")]
        return Drawing([tuple(line[:-1])], spots)

    def _fitting(self, labels: list[str], more: str, width: int) -> dict[int, str]:
        """The labels that fit around the focused one, by index. `more` replaces the rest at either end."""
        focus = next((at for at, (_, style) in enumerate(self.names) if style == _FOCUSED), 0)
        first, last = 0, len(labels) - 1
        while True:
            near = range(max(first - 1, 0), min(last + 2, len(labels)))
            shown = {at: labels[at] if first <= at <= last else more for at in near}
            if first >= last or cell_len("  ".join(shown.values())) <= width:
                return shown
            first, last = (first, last - 1) if last > focus else (first + 1, last)

    def text(self) -> list[str]:
        return [name for name, _ in self.names]
