"""The view of the judge "ways": a list of answers to choose from."""

from levels.generals.judges.ways import RoutesJudge
from levels.phrases import format_sentence, shown
from tui.view.draw.body import Body, Row
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.generals.judges import JudgeView


def knobs(judge: RoutesJudge, labels: tuple[str, ...], open_: bool) -> Body | None:
    """A row for each answer, if the plan is the answer to a single question."""
    knob = judge.knobs()[0]
    if len(judge.knobs()) > 1 or not knob.choices:
        return None
    rows = (
        Row(
            (shown(label),),
            place=0 if open_ else None,
            value=labels[0],
            options=knob.labels if open_ else (),
            sets=label,
            chosen=label == labels[0],
            state="open" if open_ else "settled",
            why=format_sentence(shown(label)),
        )
        for label in knob.labels
    )
    return Rows((), tuple(rows), above=(Line(format_sentence(knob.title)),))


VIEW = JudgeView(knobs=knobs)
