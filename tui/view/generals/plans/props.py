"""What the pictures of plans share: buildings, controls, a street of shops, and a calendar."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from engine.util.grammar import quantity, upper
from levels.format.plan_tables import TICK
from levels.phrases import shown
from tui.view.draw.cells import cell_len
from tui.view.draw.lines import Spot, fit, wrap
from tui.view.draw.sketch import Point, Sketch, between, columns
from tui.view.generals.plans.draft import Dial
from tui.view.generals.plans.knobs import PlanView

HOUSE = (" ▄▄███▄▄ ", "▀█▀▀▀▀▀█▀", " █ ▪ ▄ █ ")
HUT = ("▄███▄", "█▀▀▀█", "█ ▄ █")
RUIN = (" ) ( ", "▄( ) ", "█▄.▄█")
TOWER = ("   │   ", "▄█████▄", "█ ▪ ▪ █", " ▀███▀ ", "  ███  ")


def trail(sheet: Sketch, start: Point, end: Point, symbol: str, style: str) -> None:
    steps = max(abs(end[0] - start[0]) // 2, abs(end[1] - start[1]), 1)
    for step in range(1, steps):
        sheet.put(*between(start, end, step / steps), symbol, style)


def label(sheet: Sketch, x: int, y: int, text: str, width: int, style: str = "plain", lines: int = 2) -> None:
    """Write a text centred in a column, on a few lines."""
    for down, line in enumerate(wrap(text, max(2, width))[:lines]):
        sheet.centre(x, y + down, line, style)


def stage(sheet: Sketch, height: int) -> int:
    """Return the top line for a picture of this height, and fill the space above it with sky."""
    top = max(0, (sheet.height - height + 1) // 2)
    for y in range(top):
        for x in range((5 + 11 * y * y) % 23, sheet.width, 23 + 4 * y):
            sheet.put(x, y, sheet.glyphs.dot, "line")
    return top


def controls(sheet: Sketch, y: int, dials: Sequence[Dial], icons: Sequence[str] = ()) -> None:
    """Draw a line for each knob that is not part of the picture. A number is also shown as a row of icons."""
    for index, dial in enumerate(dials):
        value = fit(shown(dial.value), max(1, sheet.width - 3), sheet.glyphs)
        size = cell_len(value) + 2
        is_narrow_tick = dial.options == TICK and sheet.width < 60
        left = min(sheet.width * 3 // 4 if is_narrow_tick else sheet.width // 2, sheet.width - size)
        title = fit(upper(dial.title), max(1, left - 2), sheet.glyphs)
        sheet.write(left - cell_len(title) - 1, y + index, title, "plain" if dial.selected(sheet) else "muted")
        dial.draw(sheet, left + size // 2, y + index, value)
        if all(option.isdecimal() for option in dial.options):
            icon = icons[index] if icons else sheet.glyphs.square
            sheet.put(
                left + 6, y + index, f"{sheet.glyphs.dot} " * min(20, max(map(int, dial.options))), "line"
            )
            sheet.put(left + 6, y + index, f"{icon} " * min(20, int(dial.value)), "gold")
        elif dial.price:
            sheet.write(left + 6, y + index, dial.price, "gold" if dial.on else "muted")


def answers(sheet: Sketch, y: int, dial: Dial, texts: Sequence[str] = ()) -> None:
    glyphs = sheet.glyphs
    texts = [fit(text, max(1, sheet.width - 5), glyphs) for text in texts or map(shown, dial.options)]
    left = max(0, (sheet.width - max(map(cell_len, texts)) - 4) // 2)
    for index, (option, text) in enumerate(zip(dial.options, texts, strict=True)):
        chosen, here = option == dial.value, sheet.room.cursor == (dial.place, index)
        line = (glyphs.bullet if chosen else glyphs.hollow) + (f" ‹{text}›" if here else f"  {text}")
        sheet.write(
            left, y + index, line, "gold bold" if here and sheet.room.lit else "plain" if chosen else "muted"
        )
        sheet.spots.append(Spot((dial.place, index), y + index, left, cell_len(text) + 4, option))


# A street of shops or offices, each with its own knob and outcome.


class Building(NamedTuple):
    """`ruined` is None if unknown, `fate` is the outcome in words, and `notes` go in the detail pane."""

    name: str
    ruined: bool | None
    fate: str
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, kw_only=True)
class Street(PlanView):
    """One building for each knob. A number is drawn as a chain of blocks."""

    buildings: tuple[Building, ...]
    banner: str

    def caption(self, dial: Dial) -> str:
        return " ".join(self.buildings[dial.place].notes).replace("\n", " ")

    def _texts(self, width: int) -> list[list[tuple[str, bool]]]:
        """The lines under each building (its fate, or else its knob's text), and whether each is a heading."""
        room = max(2, width // len(self.dials) - 2)
        texts = (each.fate or dial.text for dial, each in zip(self.dials, self.buildings, strict=True))
        return [
            [(line, not index) for index, part in enumerate(text.splitlines()) for line in wrap(part, room)]
            for text in texts
        ]

    def min_height(self, width: int) -> int:
        return self._head(width) + max(map(len, self._texts(width))) + len(wrap(self.banner, width - 1))

    def _head(self, width: int) -> int:
        """The number of lines above the texts. Narrow columns need two for their names and two for knobs."""
        return 8 if width // len(self.dials) < 16 or self.dials[0].value.isdecimal() else 6

    def paint(self, sheet: Sketch) -> None:
        count, glyphs, head = len(self.dials), sheet.glyphs, self._head(sheet.width)
        width, texts = sheet.width // count, self._texts(sheet.width)
        height = min(sheet.height, max(self.min_height(sheet.width), head + 6) + 1)
        top = stage(sheet, height)
        roof = top + 1 + (head > 6)
        sheet.put(0, roof + 2, glyphs.ridge * sheet.width, "line")
        for x, dial, building in zip(columns(sheet.width, count), self.dials, self.buildings, strict=True):
            ruined = building.ruined if self.progress * count > dial.place else None
            style = {True: "lie", False: "loyal", None: "network"}[ruined]
            label(sheet, x, roof - 1 if len(building.name) <= width else top, building.name, width)
            house = HOUSE if width > 10 else HUT
            if dial.value.isdecimal():
                sheet.cutout(x, roof, house, style)
                sheet.cutout(x + 8, roof + 1, ("(>_>)", "/|_|$") if ruined and width > 20 else (), "lie")
                chain = (glyphs.rule if width > 20 else "").join(glyphs.square * int(dial.value))
                sheet.centre(x, roof + 5, chain[:width], "gold")
                dial.draw(sheet, x, roof + 4, quantity(int(dial.value), "block"))
            else:
                sheet.cutout(x, roof, RUIN if ruined else house, style)
                dial.draw(
                    sheet, x, roof + 4 + (dial.place % 2 if head > 6 else 0), dial.value.removeprefix("a ")
                )
            for y, (line, heading) in enumerate(texts[dial.place], top + head):
                if ruined is not None or not building.fate:
                    sheet.centre(x, y, line, style if building.fate else "gold" if heading else "plain")
        below = top + height - len(wrap(self.banner, sheet.width - 1))
        label(sheet, sheet.width // 2, below, self.banner, sheet.width - 1, "muted", 3)


# Plans over time: a calendar with a row for each camp, and knobs that slide along the days.

_STYLES: Final = {"old": "retreat", "new": "attack", "?": "gold", "o": "loyal", "x": "lie bold", "=": "gold"}


class Track(NamedTuple):
    """A row of the calendar. Its knob is drawn on the day given by its value. `blamed` days stand out."""

    name: str
    days: tuple[str, ...]
    dial: Dial | None = None
    blamed: range = range(0)


@dataclass(frozen=True, kw_only=True)
class Calendar(PlanView):
    """`event` happens on day `day` (0 for none). `verb` follows the title of a knob, to say what it sets."""

    tracks: tuple[Track, ...]
    unit: str
    day: int
    event: str
    legend: str
    verb: str = ""

    def min_height(self, width: int) -> int:
        return len(self.tracks) + 4 + len(wrap(self.legend.format(old="---", new="---"), width))

    def caption(self, dial: Dial) -> str:
        return f"{upper(dial.title)}{self.verb} {dial.value}." if self.verb else dial.text

    def paint_cost(self, sheet: Sketch) -> None:
        sheet.write(1, 0, self.cost, self.cost_style)

    def paint(self, sheet: Sketch) -> None:
        glyphs, count = sheet.glyphs, len(self.tracks[0].days)
        least = self.min_height(sheet.width)
        gap = 2 if sheet.height >= least + len(self.tracks) else 1
        top, margin = stage(sheet, least + (gap - 1) * len(self.tracks)), 16 if sheet.width >= 60 else 9
        pitch = max(1, (sheet.width - margin - 1) // count)
        xs = {day + 1: margin + day * pitch + pitch // 2 for day in range(count)}
        bottom = top + 4 + gap * len(self.tracks)
        sheet.write(1, top + 2, self.unit, "muted")
        sheet.put(1, top + 3, glyphs.rule * (sheet.width - 2), "line")
        for day, x in xs.items():
            if pitch > 2 or day % 5 == 0:
                sheet.centre(x, top + 2, str(day), "lie bold" if day == self.day else "muted")
        if self.day in xs and self.day <= self.progress * count:
            sheet.centre(xs[self.day], top, self.event, "lie bold")
            sheet.centre(xs[self.day], top + 1, f"{glyphs.tent * 2} {glyphs.down} {glyphs.tent * 2}", "lie")
            sheet.cutout(xs[self.day], top + 3, [glyphs.wall] * (bottom - top - 3), "lie")
        bars = {"old": glyphs.lane_ahead * pitch, "new": glyphs.full * pitch, "=": glyphs.full * pitch}
        for y, track in zip(range(top + 4, bottom, gap), self.tracks, strict=True):
            sheet.write(1, y, fit(track.name.replace("▲", glyphs.tent), margin - 2, glyphs))
            for day, mark in enumerate(track.days[: round(self.progress * count)], 1):
                style = "lie bold" if day in track.blamed else _STYLES.get(mark, "muted")
                sheet.centre(xs[day], y, bars.get(mark, mark), style)
                covered = track.dial and track.dial.value == str(day)
                if day == self.day and mark in ("old", "new") and pitch > 4 and not covered:
                    sheet.centre(xs[day], y, f" {mark} ", "lie bold")
            if track.dial:
                track.dial.draw(sheet, xs[max(1, min(count, int(track.dial.value)))], y)
                # With the whole row as its spot, no knob is beside another, so left and right slide it.
                sheet.spots.append(Spot((track.dial.place, 0), y, 0, sheet.width))
        legend = self.legend.format(old=glyphs.lane_ahead * 3, new=glyphs.full * 3)
        label(sheet, sheet.width // 2, bottom, legend, sheet.width, "muted", 3)
