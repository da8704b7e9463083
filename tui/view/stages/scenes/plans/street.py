"""A street of shops or offices, each with its own knob and outcome."""

from dataclasses import dataclass
from typing import NamedTuple

from levels.phrases import amount
from tui.view.draw.lines import wrap
from tui.view.stages.scenes.knobs import Dial, PlanView
from tui.view.stages.scenes.plans import props
from tui.view.stages.scenes.sketch import Sketch, columns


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
        top = props.stage(sheet, height)
        roof = top + 1 + (head > 6)
        sheet.put(0, roof + 2, glyphs.ridge * sheet.width, "line")
        for x, dial, building in zip(columns(sheet.width, count), self.dials, self.buildings, strict=True):
            ruined = building.ruined if self.progress * count > dial.place else None
            style = {True: "lie", False: "loyal", None: "network"}[ruined]
            props.label(sheet, x, roof - 1 if len(building.name) <= width else top, building.name, width)
            house = props.HOUSE if width > 10 else props.HUT
            if dial.value.isdecimal():
                sheet.cutout(x, roof, house, style)
                sheet.cutout(x + 8, roof + 1, ("(>_>)", "/|_|$") if ruined and width > 20 else (), "lie")
                chain = (glyphs.rule if width > 20 else "").join(glyphs.square * int(dial.value))
                sheet.centre(x, roof + 5, chain[:width], "gold")
                dial.draw(sheet, x, roof + 4, amount(int(dial.value), "blocks"))
            else:
                sheet.cutout(x, roof, props.RUIN if ruined else house, style)
                dial.draw(
                    sheet, x, roof + 4 + (dial.place % 2 if head > 6 else 0), dial.value.removeprefix("a ")
                )
            for y, (line, heading) in enumerate(texts[dial.place], top + head):
                if ruined is not None or not building.fate:
                    sheet.centre(x, y, line, style if building.fate else "gold" if heading else "plain")
        below = top + height - len(wrap(self.banner, sheet.width - 1))
        props.label(sheet, sheet.width // 2, below, self.banner, sheet.width - 1, "muted", 3)
