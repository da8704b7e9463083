"""A siege seen from above: tents around a city, roads, letters and the march at dawn."""

from collections.abc import Sequence
from functools import lru_cache
from math import pi, sin

from tui.view.draw.sketch import Point, Sketch, between


def ring(count: int, width: int, height: int, camp: Point) -> list[Point]:
    """The top centres of camps of size `camp`, clockwise from the north.

    They do not overlap if there is room for three across and `(count - 1) // 2` down.
    """
    side, bottom = (count - 1) // 2, height - camp[1]
    slack = max(0, bottom - (side - 1) * camp[1])
    first = slack if count == 3 else min(bottom // (count // 2 or 1), slack // (2 - count % 2))
    last = bottom if count % 2 else bottom - first
    middle, reach = width // 2, (width - camp[0] - 1) // 2
    right = [
        (
            min(reach, max(camp[0], round(reach * sin(2 * pi * (index + 1) / count)))),
            first + (last - first) * index // max(1, side - 1),
        )
        for index in range(side)
    ]
    south = [] if count % 2 else [(middle, bottom)]
    return [
        (middle, 0),
        *((middle + x, y) for x, y in right),
        *south,
        *((middle - x, y) for x, y in right[::-1]),
    ]


@lru_cache(maxsize=8)
def _tree_cells(width: int, height: int) -> tuple[Point, ...]:
    """The cells that may hold a tree: an irregular pattern outside the ellipse that fills the picture."""
    return tuple(
        (x, y)
        for y in range(height)
        for x in range(y % 2, width, 2)
        if (2 * x / width - 1) ** 2 + ((2 * y + 1) / height - 1) ** 2 > 1.1 and (x * x + 3 * y) % 7 > 1
    )


class Siege(Sketch):
    """Draw buildings and labels first: roads, soldiers and scenery keep clear of them."""

    def fortress(self, centre: Point, walls: tuple[str, ...], fallen: bool = False) -> None:
        """Draw one of the cities of `Glyphs`, standing or in flames."""
        x, y, width = centre[0], centre[1] - len(walls) // 2, len(walls[0])
        self.sprite(x, y, walls, "muted")
        if fallen:
            self.flames(x, y, width)

    def is_clear(self, x: int, y: int, margin: int = 1) -> bool:
        return all(self.at(x + dx, y) == " " for dx in range(-margin, margin + 1))

    def path(self, start: Point, end: Point, margin: int = 1) -> list[Point]:
        """The cells on a straight line with `margin` free cells on both sides, at most every second column."""
        steps = max(1, abs(end[0] - start[0]) // 2, abs(end[1] - start[1]))
        cells = (between(start, end, step / steps) for step in range(steps + 1))
        return [at for at in cells if self.is_clear(*at, margin)]

    def trail(self, path: Sequence[Point], style: str, arrow: bool = False) -> None:
        for at in path:
            self.put(*at, self.glyphs.road, style)
        if arrow and len(path) > 1:
            g, dx, dy = self.glyphs, path[-1][0] - path[0][0], path[-1][1] - path[0][1]
            head = (g.right if dx > 0 else g.left) if abs(dx) > 2 * abs(dy) else g.down if dy > 0 else g.up
            self.put(*path[-1], head, f"{style} bold")

    def rider(self, path: Sequence[Point], part: float, text: str, style: str) -> None:
        """Draw a letter at the fraction `part` of its path, unless another one is there."""
        if path:
            x, y = path[round((len(path) - 1) * part)]
            if not {"[", "]"} & {self.at(x + dx, y) for dx in range(-len(text) // 2 - 1, len(text) // 2 + 2)}:
                self.sprite(x, y, (f"[{text}]",), f"{style} bold")

    def march(self, path: Sequence[Point], part: float, beaten: bool) -> None:
        """Draw an army marching to the wall. A beaten army falls there rank by rank."""
        ranks = path[: round(len(path) * min(1, part / 0.6))][-4:]
        for rank, (x, y) in enumerate(reversed(ranks)):
            fallen = beaten and part >= 0.65 + rank / 10
            self.put(x, y, "x_" if fallen else "ii", "muted" if fallen else "attack bold")

    def scenery(self) -> None:
        tree = self.glyphs.tent
        for x, y in _tree_cells(self.width, self.height):
            if {self.at(near, y) for near in range(x - 3, x + 4)} <= {" ", "#", tree}:
                self.put(x, y, tree, "line")
