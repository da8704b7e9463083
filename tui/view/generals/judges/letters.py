"""The view of the judge "letters": each knob covers the runs that its general cannot tell apart."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from engine.model.run import Run
from engine.util.grammar import join_names, plural, upper
from levels.generals.judges import Outcome
from levels.generals.judges.letters import MARCH, STAY, LettersJudge, RuleTrial
from tui.view.board.letter_keys import choice_row
from tui.view.draw.body import Body, Row
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Dial, Draft
from tui.view.generals.plans.knobs import PlanView


@dataclass(frozen=True)
class Evening:
    """One possible run, with each general's knob and messages. `wrong` is None until the rule is judged."""

    title: str
    places: tuple[int, ...]
    held: tuple[str, ...]
    wrong: bool | None


@dataclass(frozen=True, kw_only=True)
class Evenings(PlanView):
    """The possible runs, below a picture of the first one in which the rule fails.

    `tested` is the rule that the armies follow, if it differs from the knobs.
    """

    names: tuple[str, ...]
    evenings: tuple[Evening, ...]
    tested: tuple[str, ...] = ()

    def min_height(self, width: int) -> int:
        return 7 + len(self.evenings)

    def _span(self, place: int) -> list[int]:
        return [index for index, evening in enumerate(self.evenings) if place in evening.places]

    def paint(self, sheet: Sketch) -> None:
        wide = sheet.width >= 76
        gap = 2 if sheet.height >= 12 + 2 * len(self.evenings) else 1
        top = sheet.height - gap * len(self.evenings)
        shown = next((evening for evening in self.evenings if evening.wrong), self.evenings[0])
        rule = self.tested or [dial.value for dial in self.dials]
        camps = [
            HillCamp(name, marches=None if shown.wrong is None else rule[place] == MARCH)
            for name, place in zip(self.names, shown.places, strict=True)
        ]
        city = f"evening {self.evenings.index(shown) + 1}" if shown.wrong else ""
        valley.paint(sheet, top - 1, camps, self.progress, city)
        edge = 25 if wide else 7
        sheet.write(edge + 3, top - 1, "possible evenings", "gold")
        for x, text in ((8, "if he"), (edge - 4, "he will")) if wide else ():
            sheet.centre(x, top - 1, text, "gold")
            sheet.centre(sheet.width - 1 - x, top - 1, text, "gold")
        for index, evening in enumerate(self.evenings):
            mark, tone = {None: (" ", "plain"), True: ("×", "lie bold"), False: ("✓", "loyal")}[evening.wrong]
            size = max(1, sheet.width - 2 * edge - 2)
            sheet.centre(
                sheet.width // 2,
                top + gap * index,
                f"{mark} {index + 1} {evening.title}".ljust(size),
                tone,
                size,
            )
        for dial in self.dials:
            span = self._span(dial.place)
            side = self.evenings[span[0]].places.index(dial.place)
            brace, knob, note = (sheet.width - 1 - x if side else x for x in (edge, edge - 4, 8))
            first, last = top + gap * span[0], top + gap * span[-1]
            ends = {first: "╭╮"[side], last: "╰╯"[side]} if span[1:] else {first: "─"}
            for y in range(first, last + 1):
                sheet.stamp(brace, y, ends.get(y, "│"), "gold" if dial.selected(sheet) else "muted")
            y = (first + last) // 2
            sheet.centre(note, y, self.evenings[span[0]].held[side] if wide else "", "muted", 17)
            dial.draw(sheet, knob, y, style="attack" if dial.value == MARCH else "retreat")

    def caption(self, dial: Dial) -> str:
        span = self._span(dial.place)
        name = self.names[self.evenings[span[0]].places.index(dial.place)]
        numbers = join_names([str(index + 1) for index in span])
        return f"Evenings {numbers} look the same to {name}." if span[1:] else ""


def build(draft: Draft) -> Evenings | None:
    judge = draft.task.judge_
    if not isinstance(judge, LettersJudge):
        return None
    wrong = judge.wrong(draft.setting.labels)
    evenings = evenings_of(judge, wrong if draft.judged or draft.snapshot.claimed else None)
    stage = draft.task.stage
    names = tuple(stage.names.get(name, name) for name in stage.scenario.machine.names)
    fields = draft.fields()
    if fields["cause"] and wrong:
        index = min(wrong)
        does = judge.does(draft.setting.labels)[index]
        one, other = (
            f"{name} {held} and {'marches' if action == MARCH else 'stays'}"
            for name, held, action in zip(names, evenings[index].held, does, strict=True)
        )
        why = f"{one}, but {other}" if does[0] != does[1] else wrong[index]
        fields["cause"] = f"Evening {index + 1} goes wrong: {why}."
    return Evenings(names=names, evenings=evenings, **fields)


def evenings_of(judge: LettersJudge, wrong: Collection[int] | None) -> tuple[Evening, ...]:
    """The evenings to draw. `wrong` is None while the player may not know the verdicts."""
    boxes = list(judge.boxes)
    return tuple(
        Evening(
            world.title,
            tuple(boxes.index((p, world.run.view(p))) for p in (0, 1)),
            tuple(_brief(world.run, p) for p in (0, 1)),
            None if wrong is None else index in wrong,
        )
        for index, world in enumerate(judge.worlds)
    )


def _brief(run: Run[Any], general: int) -> str:
    held = [str(entry.serial) for entry in run.journal if entry.kind == "delivered" and entry.peer == general]
    if held:
        if len(held) > 2:
            return f"has {len(held)} letters"
        return f"has {plural(len(held), 'letter')} {', '.join(held)}"
    if general:
        return "has no letter"
    return "has no answer" if any(entry.kind == "sent" for entry in run.journal) else "sent nothing"


def space(judge: LettersJudge) -> tuple[int, int]:
    return (72, len(judge.worlds) + 1)


def knobs(judge: LettersJudge, labels: tuple[str, ...], open_: bool) -> Body:
    """A row for each case of the rule, with the evenings that it applies to."""
    rows = []
    for place, (text, _) in enumerate(judge.boxes.values()):
        on = [str(index + 1) for index in judge.evenings_of(place)]
        evenings = f"{plural(len(on), 'evening')} {join_names(on)}"
        label = labels[place]
        why = f"{text}: {label}. This applies to {evenings}."
        rows.append(choice_row((text, label, evenings), place, label, (MARCH, STAY), why, open_))
    return Rows((), tuple(rows))


def result(trial: RuleTrial, outcome: Outcome) -> Body:
    rows, name, wrong = [], trial.model.name, trial.wrong
    for number, (actions, world) in enumerate(zip(trial.actions, trial.worlds, strict=True)):
        same = join_names([name(p) for p in world.same_to])
        why = f"{same} cannot tell this evening from the one above." if same else ""
        if number in wrong:
            why = f"{upper(wrong[number])}. {why}".rstrip()
        cells = (str(number + 1), world.title, *actions, "WRONG" if number in wrong else "right")
        rows.append(Row(cells, state="settled" if number in wrong else "waiting", why=why))
    return Rows(("", "evening", name(0), name(1), ""), tuple(rows))


def facts(judge: LettersJudge) -> list[str]:
    return [f"Evening {number}: {world.title}." for number, world in enumerate(judge.worlds, 1)]


VIEW = JudgeView(knobs=knobs, result=result, space=space, build=build, facts=facts)
