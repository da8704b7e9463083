"""The view of the judge "silence": the rule, below three tents and the silence that breaks it."""

from dataclasses import dataclass

from engine.model.orders import ORDERS
from levels.generals.judges import Outcome
from levels.generals.judges.silence import (
    HEARD,
    INITIAL_RULE,
    VIEWS,
    Counterexample,
    Silence,
    SilenceJudge,
    describe_case,
    silences,
)
from levels.phrases import NOTHING, format_sentence, initial, shown
from tui.view.draw.body import Body, Prose
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import Line, Place
from tui.view.draw.sketch import Sketch, between, columns
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans import props
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView


@dataclass(frozen=True, kw_only=True)
class Law(PlanView):
    """`case` is the counterexample, or a hard case after a win. Without one, L1 faces the selected case."""

    case: Silence | None

    def start(self) -> Place | None:
        return (VIEWS.index(self.case.seen[0]), 0) if self.case and not self.holds else super().start()

    def paint(self, sheet: Sketch) -> None:
        height = min(sheet.height, 21)
        top, wide = props.stage(sheet, height), sheet.width >= 60
        self._paint_tents(sheet, top, top + height - 7 - (height > 12))
        y, (head, *xs) = top + height - 4, columns(sheet.width, 4)
        sheet.put(1, y - 1, sheet.glyphs.rule * (sheet.width - 2), "line")
        failing = self.case.seen if self.case and not self.holds else ()
        changed = [dial.value != INITIAL_RULE[view] for dial, view in zip(self.dials, VIEWS, strict=True)]
        legend = (["* changed"] if any(changed) else []) + (["× fails here"] if failing else [])
        sheet.centre(sheet.width // 2, y - 1, f" Your rule: {', '.join(legend) or 'nine boxes'} ", "gold")
        for index, heard in enumerate(HEARD):
            word = describe_case(heard) if wide else initial(heard)
            note = "no note" if heard == NOTHING else f"note says {word}" if wide else f"note {word}"
            sheet.centre(xs[index], y, note, "muted")
            sheet.write(max(1, head - 7), y + 1 + index, f"C says {word}", "muted")
        for dial, view in zip(self.dials, VIEWS, strict=True):
            marks = ("*" if changed[dial.place] else "") + (" ×" if view in failing else "")
            text = shown(dial.value) if wide else initial(dial.value)
            dial.draw(
                sheet,
                xs[dial.place % 3],
                y + 1 + dial.place // 3,
                text + marks,
                "lie" if "×" in marks else "muted",
            )

    def _paint_tents(self, sheet: Sketch, top: int, y: int) -> None:
        case, glyphs, middle = self.case, sheet.glyphs, sheet.width // 2
        views = dict(zip((case.left,) if case.left else ("L1", "L2"), case.seen, strict=True)) if case else {}
        sheet.cutout(middle, y - 3, glyphs.city_small if y - top > 4 else (), "muted")
        if not case and sheet.room.cursor:
            told, heard = VIEWS[sheet.room.cursor[0]]
            views = {"L1": (told, heard)}
            sheet.write(1, top, "The selected case:" if sheet.width >= 60 else "", "muted")
        props.trail(sheet, (sheet.width // 6, y), (sheet.width * 5 // 6, y), glyphs.road, "line")
        for name, x, arrow in (("L2", sheet.width // 6, " ← {} "), ("L1", sheet.width * 5 // 6, " {} → ")):
            road, view = ((middle, top + 1), (x, y - 1)), views.get(name)
            props.trail(sheet, *road, glyphs.road, "line")
            order = self.dials[VIEWS.index(view)].value if view and self.progress == 1 else ""
            if view:
                told, note = (f'"{shown(each)}"' if each != NOTHING else "" for each in view)
                sheet.centre(*between(*road, 0.55 * self.progress), f" {told or 'no letter'} ", "muted")
                note = f"note {note}" if note and sheet.width >= 60 else note or "no note"
                sheet.centre(middle + (x - middle) * 2 // 5, y, arrow.format(note), "muted")
            sheet.cutout(x, y - 1, (glyphs.tent * 3, name), order or "plain")
            sheet.centre(x, y + 1, "runs away" if case and not view else order and f"{order}s", order or "lie")
        sheet.cutout(middle, top, (glyphs.tent * 3, " C "), "plain")
        if case and not case.order:
            sheet.write(middle + 5, top, "runs away", "lie")


def build(draft: Draft) -> Law:
    found, fields = draft.details(Counterexample), draft.fields()
    half_sent = next(case for case in silences() if not case.order)
    return Law(case=found.silence if found else half_sent if fields["headline"] else None, **fields)


def knobs(judge: SilenceJudge, labels: tuple[str, ...], open_: bool) -> Body:
    rows = []
    for row, told in enumerate(HEARD):
        cells = []
        for column, other in enumerate(HEARD):
            place = row * len(HEARD) + column
            cells.append(
                GridCell(
                    initial(labels[place]),
                    place=place if open_ else None,
                    options=ORDERS if open_ else (),
                    value=labels[place],
                    mark="" if labels[place] == INITIAL_RULE[told, other] else "changed",
                    why=f"C says {describe_case(told)}, "
                    f"the other says {describe_case(other)}: {shown(labels[place])}.",
                )
            )
        rows.append(GridRow(f"C told him {describe_case(told)}", tuple(cells)))
    columns = tuple(f"hears {initial(other)}" for other in HEARD)
    return Grid("", columns, tuple(rows), below=(Line("! a case that you changed", "muted"),))


def result(found: Counterexample, outcome: Outcome) -> Body:
    lines = map(Line, found.results) if found.results[1:] else [Line(f"{found.results[0]}.", "lie")]
    return Prose((Line(format_sentence(found.silence.title)), *lines))


VIEW = JudgeView(knobs=knobs, result=result, build=build)
