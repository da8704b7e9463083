"""The law editor: a wall with a brick for each law, the player's law, and a world to test it in."""

from dataclasses import dataclass, replace
from typing import ClassVar

from engine.model.orders import ATTACK, RETREAT
from levels.generals.tasks.law import CELLS, LAWS, NAMES, VIEWS, Law, LawWorld, surviving_laws
from levels.phrases import shown
from tui.view.draw.body import RenderContext
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Place, Spot
from tui.view.draw.sketch import paste
from tui.view.generals.exhibits.camps import (
    TRAITOR,
    Animated,
    CampMap,
    CampRoad,
    Label,
    LabelledCamp,
    nameplate,
)
from tui.view.generals.exhibits.siege import Siege

WHO, FIRST, SECOND = ((CELLS + part, 0) for part in range(3))
TABLE = 39


def law_name(law: Law) -> str:
    """The name of a simple law; "" for all others."""
    told = tuple(view[0] for view in VIEWS)
    other = tuple(view[1] for view in VIEWS)
    tie = tuple(ATTACK if view == (ATTACK, ATTACK) else RETREAT for view in VIEWS)
    brave = tuple(RETREAT if view == (RETREAT, RETREAT) else ATTACK for view in VIEWS)
    names = {
        told: "each obeys C",
        other: "each trusts the other",
        tie: "majority, ties retreat",
        brave: "majority, ties attack",
        (ATTACK,) * 4: "always attack",
        (RETREAT,) * 4: "always retreat",
    }
    return names.get(law[:4], "") if law[:4] == law[4:] else ""


def cells_used(world: LawWorld) -> list[int]:
    return [world.seen(general) for general in (1, 2) if general != world.traitor]


@dataclass(frozen=True)
class Forge(Animated, Exhibit):
    """The law editor. Cursor positions are (index in the batch, 0).

    Attributes:
        world: the one that is drawn. It can be edited if `rows` has its choices.
        broken: the cells to mark with a cross.
        revealed: whether to show what the lieutenants do in this world.
    """

    MIN_WIDTH: ClassVar[int] = 76
    TICKS: ClassVar[int] = 9

    law: Law
    world: LawWorld
    struck: tuple[LawWorld, ...]
    broken: tuple[int, ...]
    revealed: bool = True

    def draw(self, room: RenderContext) -> Drawing:
        sketch = Siege(room, max(12, room.height))
        top = self._wall(sketch) + (room.height > 18)
        self._table(sketch, top + (room.height == 15))
        width = max(0, room.width - TABLE - 1)
        for y in range(top, sketch.height):
            sketch.put(TABLE, y, room.glyphs.wall, "line")
        x = TABLE + 1 + width // 2
        if WHO in self.rows:
            sketch.label(x - 3, top, f"World {len(self.struck) + 1}: the traitor is", "gold")
            Label(NAMES[self.world.traitor], style="lie bold", at=WHO).write(sketch, x + 12, top, 4)
            sketch.spots.append(Spot(WHO, top, x - 14, 28))
        elif self.world in self.struck:
            sketch.label(x, top, f"World {self.struck.index(self.world) + 1}", "gold")
        top += 1
        paste(sketch, self._map().draw(replace(room, width=width, height=sketch.height - top)), TABLE + 1, top)
        return sketch.drawing()

    def _wall(self, sketch: Siege) -> int:
        """Draw a brick for each law and return the height. The animation removes bricks from left to right."""
        glyphs, (rows, pitch) = sketch.glyphs, (8, 2) if sketch.height > 22 else (4, 1)
        before, after = (set(surviving_laws(frozenset(worlds))) for worlds in (self.struck[:-1], self.struck))
        count = 0
        for index, law in enumerate(LAWS):
            stands = law in (after if index < self.progress * len(LAWS) else before)
            count += stands
            sign, style = (glyphs.square, "network") if stands else (glyphs.dot, "line")
            if law == self.law and self.rows:
                sign, style = (glyphs.star, "gold bold") if stands else (glyphs.cross, "lie bold")
            column, row = divmod(index, rows)
            sketch.put(sketch.width // 2 - 32 + column * pitch + row % 2, 1 + row, sign, style)
        yours = f" Yours is {glyphs.star if self.law in after else glyphs.cross}" if self.rows else ""
        sketch.label(sketch.width // 2, 0, f"Each brick is a law: {count} of {len(LAWS)} still stand.{yours}")
        return rows + 1

    def _table(self, sketch: Siege, top: int) -> None:
        pitch = 2 if sketch.height - top > 12 else 1
        sketch.put(1, top, ": ".join(filter(None, ("Your law", law_name(self.law)))), "gold")
        sketch.put(1, top + pitch, "Order    Other's     L1        L2", "muted")
        sketch.put(1, top + pitch + 1, "from C   report     will      will", "muted")
        for cell, order in enumerate(self.law):
            general, case = divmod(cell, len(VIEWS))
            x, y = 23 + 10 * general, top + 1 + pitch * (case + 2)
            sketch.put(1, y, "".join(f"{word:9}" for word in VIEWS[case]), "plain")
            used = self.revealed and WHO in self.rows and cell in cells_used(self.world)
            text, style = shown(order), "plain under" if used else "plain"
            if cell in self.broken:
                text, style = f"{text if self.rows else 'BOTH '}×", "lie bold"
            sketch.choice(x, y, text, (cell, 0), style)

    def _map(self) -> CampMap:
        """The map's second camp is on the right, so L2 comes before L1 to match the table."""
        world, camps, editable = self.world, [], WHO in self.rows
        for p in (0, 2, 1):
            role = Label("loyal", style="loyal")
            if p and self.revealed:
                order = self.law[world.seen(p)]
                role = Label(f"{order}s", style=order)
            lies = p == world.traitor
            camps.append(
                LabelledCamp((nameplate(NAMES[p]), TRAITOR if lies else role), "lie" if lies else "loyal")
            )
        first = Label(shown(world.first), at=FIRST if editable else None)
        second = Label(shown(world.second), at=SECOND if editable else None)
        if world.traitor == 0:
            honest = CampRoad(1, 2, Label("true reports", "true", "muted"), arrow=False)
            return CampMap(tuple(camps), (CampRoad(0, 2, first, "lie"), CampRoad(0, 1, second, "lie"), honest))
        lie = CampRoad(3 - world.traitor, world.traitor, second, "lie")
        return CampMap(tuple(camps), (CampRoad(0, 1, first), CampRoad(0, 2, first), lie))

    def start(self) -> Place | None:
        return WHO if WHO in self.rows else super().start()

    def ticks(self, before: Exhibit | None) -> int:
        return self.TICKS if isinstance(before, Forge) and len(before.struck) < len(self.struck) else 0
