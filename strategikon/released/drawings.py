"""The former drawing functions, as wrappers over the panels' own methods."""

from tui.view.panels.body import RenderContext, drawn
from tui.view.panels.camps import Camp
from tui.view.panels.chronicle import Chronicle
from tui.view.panels.drawing import Drawing
from tui.view.panels.field import Field
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.goal import Goal
from tui.view.panels.grid import Grid
from tui.view.panels.ladder import Ladder
from tui.view.panels.lines import InkLine, Place
from tui.view.panels.pair import Pair
from tui.view.panels.prose import Prose
from tui.view.panels.rows import Rows
from tui.view.panels.timeline import Timeline

Body = Rows | Grid | Field | Timeline | Ladder | Pair | Goal | Prose | Chronicle


def draw(
    body: Body, width: int, height: int, cursor: Place | None, glyphs: Glyphs, search: str = ""
) -> list[InkLine]:
    return list(body.draw(RenderContext(width, height, glyphs, cursor, search=search)).lines)


def layout(
    body: Body,
    width: int,
    height: int,
    cursor: Place | None,
    glyphs: Glyphs,
    *,
    lit: bool = True,
    search: str = "",
) -> Drawing:
    """Render a panel, and locate its selectable positions."""
    return drawn(body, RenderContext(width, height, glyphs, cursor, lit, search))


def selectable(body: Body) -> tuple[Place, ...]:
    """A panel's selectable positions, top to bottom."""
    return tuple(body.choices())


def sign_of(camp: Camp, glyphs: Glyphs) -> tuple[str, str]:
    return camp.sign(glyphs)


def for_browsers(svg: str) -> str:
    """Return `svg` unchanged, since all screenshots now work in browsers."""
    return svg
