"""Three tents with your letters and, after an answer, the stories of both suspects side by side."""

from dataclasses import dataclass, replace

from engine.util.grammar import upper
from levels.generals.arguments.nights import SuspectsCase, SuspectStory
from levels.phrases import shown
from tui.view.draw.lines import wrap
from tui.view.draw.sketch import Sketch, paste
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.exhibits.camps import (
    TRAITOR,
    CampMap,
    CampRoad,
    Label,
    LabelledCamp,
    nameplate,
    own_note,
)

_QUESTION = "The safe decision is"
_BUTTON, _LETTER = 16, 24
"""The widths of an answer and of a sealed letter."""


@dataclass(frozen=True)
class NightView(Sketched, CaseView[SuspectsCase]):
    def paint(self, sketch: Sketch) -> None:
        height = sketch.height - bool(self.rows)
        if self.verdict == "open":
            self._paint_letters(sketch, height)
        else:
            self._paint_stories(sketch, height)
        lead = len(_QUESTION) * (sketch.width >= len(_QUESTION) + 3 * _BUTTON)
        size = min(_BUTTON, sketch.width // 3)
        left = (sketch.width + lead - 3 * size) // 2
        if self.rows:
            sketch.write(left - lead, height, _QUESTION[:lead], "gold")
            for index in range(len(self.rows)):
                self.target(sketch, left + index * size + size // 2, height, index)

    def _paint_letters(self, sketch: Sketch, height: int) -> None:
        paste(sketch, self._map(None).draw(replace(sketch.room, height=height)), 0, 0)
        if letter := self._letter():
            g, x, (date, seals) = sketch.glyphs, sketch.width // 2, letter
            inner = min(_LETTER, sketch.width // 2) - 2
            lines = (
                g.hill_left + f" {date} ".center(inner, g.rule) + g.hill_right,
                *(g.wall + text.center(inner) + g.wall for text in (shown(self.case.claim), seals)),
                g.slope_right + g.rule * inner + g.slope_left,
            )
            for y, line in enumerate(lines, height - len(lines)):
                sketch.label(x, y, line)

    def _paint_stories(self, sketch: Sketch, height: int) -> None:
        case, width = self.case, (sketch.width - 1) // 2
        half = replace(sketch.room, width=width, height=height - 1)
        for left, suspect, name in ((0, 0, case.names[0]), (width + 1, case.other, case.names[2])):
            story = next((story for story in case.stories if story.traitor == suspect), None)
            x = left + width // 2
            sketch.centre(x, 0, f"If {name} is the traitor", "plain bold", width)
            if story:
                paste(sketch, self._map(story).draw(half), left, 1)
                continue
            lines = wrap(f"{upper(case.alibi)}.", max(8, width - 8))
            top = (height - len(lines)) // 2
            sketch.centre(x, top - 1, f"{sketch.glyphs.cross} Impossible", "lie bold", width)
            for y, line in enumerate(lines, top + 1):
                sketch.centre(x, y, line)
        for y in range(height):
            sketch.put(width, y, sketch.glyphs.wall, "line")

    def _map(self, story: SuspectStory | None) -> CampMap:
        """The three camps, as you see them or as they are in a story."""
        case, (c, you, other) = self.case, self.case.names
        if story is None:
            note = "forwards the order" if case.signed else "lieutenant"
            words = [Label(text, style="muted") for text in ("commander", note, "lieutenant")]
            styles = ["plain", "gold", "plain"]
            told = Label("hidden from you", "hidden", "gold")
        else:
            deed = Label(f"{story.duty}s", style=story.duty)
            must = Label(f"must {story.duty}", style=f"{story.duty} bold", marked=True)
            words = [Label("loyal", style="loyal"), must, TRAITOR] if story.traitor else [TRAITOR, must, deed]
            styles = ["loyal", "gold", "lie"] if story.traitor else ["lie", "gold", "loyal"]
            told = self._order(story.told)
        camps = [
            LabelledCamp((nameplate(name, name == you), word), style)
            for name, word, style in zip((c, you, other), words, styles, strict=True)
        ]
        report = None if story is None and self._letter() else self._report()
        roads = CampRoad(0, 1, self._order(case.order)), CampRoad(0, 2, told, "muted"), CampRoad(2, 1, report)
        return CampMap(tuple(camps), roads if case.signed else (*roads, own_note(1, 2, case.order)))

    def _order(self, order: str) -> Label:
        quoted = f"“{shown(order)}”"
        return Label(f"{quoted} sealed by {self.case.names[0]}" if self.case.signed else quoted, quoted)

    def _letter(self) -> tuple[str, str] | None:
        """The date and the seals on the other lieutenant's letter; None if he shows none."""
        c, _, other = self.case.names
        both = f"seals: {c}, {other}"
        letters = {
            "sealed": ("today", both),
            "old": ("yesterday", both),
            "own seal": ("today", f"seal: {other}"),
        }
        return letters.get(self.case.report)

    def _report(self) -> Label:
        claim = shown(self.case.claim)
        if self.case.report == "silence":
            return Label("no note", style="muted")
        if self.case.report == "old":
            return Label(f"“{claim}”, dated yesterday", f"old “{claim}”")
        said = f"“{self.case.names[0]} told me {claim}”"
        return Label(said + (", no letter" if self.case.report == "hearsay" else ""), f"“{claim}”")

    def facts(self) -> list[str]:
        case, (c, _, other) = self.case, self.case.names
        letter = self._letter()
        report = f"{shown(case.claim)}, dated {letter[0]}, {letter[1]}" if letter else self._report().text
        facts = [
            f"From {c}: {self._order(case.order).text}. You pass it on to {other}.",
            f"From {other}: {report}.",
        ]
        for story in case.stories if self.verdict != "open" else ():
            facts.append(f"If {other if story.traitor else c} is the traitor, you must {story.duty}.")
        return facts
