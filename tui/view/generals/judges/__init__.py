"""The views of the judges of plans, under the same names as in `levels.generals.judges`. All are optional."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from engine.model.run import Run
from engine.util.grammar import upper
from levels.generals.judges import Judge, Outcome, PlanSetting
from tui.view.draw.body import Body
from tui.view.draw.lines import Line
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView
from tui.view.stage import registry


@dataclass(frozen=True)
class JudgeView:
    """The functions in the view of a judge. None selects the default drawing.

    Attributes:
        knobs: the Plan panel, from the judge, the selected labels and whether they can be changed.
        result: the Outcome panel, from an outcome's details and the outcome. It is not called without details.
        history: the Tried panel, from the judge and the submitted plans, oldest first.
        space: the columns and lines to reserve for the result, so that no panel moves. Longer results scroll.
        build: the picture of a drafted plan.
        facts: what that picture tells the player before the first try, as sentences.
        wording: payload -> its text, for the messages of a run that the picture has its own words for.
    """

    knobs: Callable[[Any, tuple[str, ...], bool], Body | None] = lambda judge, labels, open_: None
    result: Callable[[Any, Outcome], Body | None] = lambda details, outcome: None
    history: Callable[[Any, Sequence[PlanSetting]], Body | None] = lambda judge, settings: None
    space: Callable[[Any], tuple[int, int]] = lambda judge: (38, 4)
    build: Callable[[Draft], PlanView | None] = lambda draft: None
    facts: Callable[[Any], Sequence[str]] = lambda judge: ()
    wording: Callable[[Run[Any]], Mapping[Any, str] | None] = lambda run: None


def judge_view(judge: Judge) -> JudgeView:
    return registry.table.judge_view(judge.task.judge) or JudgeView()


def known_facts(judge: Judge) -> list[str]:
    """The evidence in a plan's picture, for plain mode and the lecture hall, which do not draw it."""
    facts, knobs = list(judge_view(judge).facts(judge)), judge.knobs()
    for knob in knobs:
        if knob.text:
            facts.append(f"{upper(knob.title)}: {' '.join(knob.text.split())}")
        for choice in knob.choices:
            # With several knobs, the text explains a defeat, and would give the answer away.
            if choice.text and len(knobs) == 1:
                # "2 Never vote twice" already says which choice "line 2" is.
                numbered = choice.text.partition(" ")[0] == choice.label.rpartition(" ")[2]
                facts.append(choice.text if numbered else f"{upper(choice.label)}: {choice.text}")
    return facts


def verdict_line(outcome: Outcome) -> Line:
    return Line(outcome.why, "loyal" if outcome.holds else "lie")
