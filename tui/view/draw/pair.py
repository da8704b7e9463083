"""The panels about knowledge: two worlds side by side, and the ladder of nested knowledge."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import zip_longest
from typing import ClassVar

from tui.view.draw.body import Body, RenderContext, TextTable
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Drawing, InkLine, Line, all_prose, fit, stack, tint, wrap


@dataclass(frozen=True, slots=True)
class ComparisonLine:
    """A line of the comparison: the `same` in both worlds, or `hidden` from the viewer in both."""

    left: str
    right: str
    same: bool
    hidden: bool = False


@dataclass(frozen=True, slots=True)
class Pair(Body):
    MIN_WIDTH: ClassVar[int] = 40

    viewer: str
    left: str
    right: str
    lines: tuple[ComparisonLine, ...]
    below: tuple[Line, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        """Mark equal lines with `=`, highlight the first difference, and dim what the viewer cannot see."""
        width, glyphs = room.width, room.glyphs
        viewer = spell(self.viewer, glyphs)
        middle = max(5, cell_len(viewer) + 4)
        middle = min(middle, max(3, width // 4))
        natural = max((cell_len(text) for seen in self.lines for text in (seen.left, seen.right)), default=0)
        natural = max(natural, cell_len(self.left), cell_len(self.right))
        half = max(4, min(natural, (width - middle) // 2))
        viewer = fit(viewer, middle - 2, glyphs)
        head = _line(ComparisonLine(self.left, self.right, same=False), half, middle, viewer, "gold", glyphs)
        rule: InkLine = ((" ".join(glyphs.rule * each for each in (half, middle - 2, half)), "line"),)
        table = [*head, rule]
        found = False
        for seen in self.lines:
            if seen.hidden:
                mark, tone = glyphs.dot, "muted"
            elif seen.same:
                mark, tone = "=", "plain"
            else:
                mark, tone = glyphs.differs, "plain" if found else "gold bold"
                found = True
            table += _line(seen, half, middle, mark, tone, glyphs)
        lines, _ = stack([table, all_prose(self.below, width, glyphs)], room.height)
        return Drawing(lines)

    def text(self) -> Sequence[str | TextTable]:
        rows = [
            (seen.left, "does not see" if seen.hidden else "the same" if seen.same else "differs", seen.right)
            for seen in self.lines
        ]
        return [TextTable(rows, (self.left, self.viewer, self.right)), *(line.text for line in self.below)]


def _line(seen: ComparisonLine, half: int, middle: int, mark: str, tone: str, glyphs: Glyphs) -> list[InkLine]:
    left = wrap(spell(seen.left, glyphs), half) or [""]
    right = wrap(spell(seen.right, glyphs), half) or [""]
    style = "muted" if seen.hidden else "gold" if tone == "gold" else "plain"
    lines: list[InkLine] = []
    for index, (one, two) in enumerate(zip_longest(left, right, fillvalue="")):
        sign = mark if index == 0 else ""
        before = (middle - cell_len(sign)) // 2
        between = " " * before + sign + " " * (middle - before - cell_len(sign))
        colour = tint if not seen.hidden else _untinted
        gap = " " * (half - cell_len(one))
        lines.append((*colour(one, style), (gap, "plain"), (between, tone), *colour(two, style)))
    return lines


def _untinted(text: str, style: str) -> InkLine:
    return ((text, style),)


# The knowledge ladder: levels of nested knowledge, up to common knowledge.


@dataclass(frozen=True, slots=True)
class Rung:
    """A rung of the ladder. `reached` is None for the top, common knowledge, which is never reached."""

    text: str
    note: str
    reached: bool | None


@dataclass(frozen=True, slots=True)
class Ladder(Body):
    """The rungs, lowest first."""

    rungs: tuple[Rung, ...]
    below: tuple[Line, ...] = ()

    def draw(self, room: RenderContext) -> Drawing:
        """Draw the ladder, leaving gaps for the rungs not yet reached."""
        width, glyphs = room.width, room.glyphs
        notes = max((cell_len(rung.note) for rung in self.rungs), default=0)
        notes = min(notes, max(0, width - 14))
        texts = max((cell_len(rung.text) for rung in self.rungs), default=0)
        roomy = texts + notes + 9 <= width
        sides = 9 if roomy else 5
        texts = min(texts, max(4, width - notes - sides))
        rungs = [_rung(rung, texts, notes, roomy, glyphs) for rung in reversed(self.rungs)]
        lines, _ = stack([rungs, all_prose(self.below, width, glyphs)], room.height)
        return Drawing(lines)

    def text(self) -> Sequence[str | TextTable]:
        words = {True: "reached", False: "not reached", None: ""}
        rungs = TextTable([(rung.text, words[rung.reached], rung.note) for rung in self.rungs])
        return [rungs, *(line.text for line in self.below)]


def _rung(rung: Rung, texts: int, notes: int, roomy: bool, glyphs: Glyphs) -> InkLine:
    if rung.reached is None:
        left, middle, right, tone = glyphs.hill_left, glyphs.hill_top, glyphs.hill_right, "muted"
    elif rung.reached:
        (left, middle, right), tone = glyphs.rung, "gold"
    else:
        (left, middle, right), tone = glyphs.no_rung, "muted"
    text = fit(spell(rung.text, glyphs), texts, glyphs)
    words = "plain" if rung.reached else "muted"
    return (
        (f"{left}{middle * (3 if roomy else 1)}{right}", tone if rung.reached else "line"),
        (" " + text + " " * (texts - cell_len(text) + (3 if roomy else 1)), words),
        *tint(fit(spell(rung.note, glyphs), notes, glyphs), "muted"),
    )
