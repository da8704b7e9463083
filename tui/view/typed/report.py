"""The result of a typed protocol as plain text and as JSON."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from textwrap import wrap
from typing import Final

from engine.language.readable import readable
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.explain.why.questions import Answer
from levels.typed.briefing import proof
from levels.typed.caveats import caveats, proved_inputs, warning_texts
from levels.typed.rulings import Ruling
from tui.view.draw.glyphs import ASCII
from tui.view.draw.lines import plain
from tui.view.typed.board.debugger import turning_point_picture
from tui.view.typed.notes import (
    enemy_note,
    failure_note,
    mistake_list,
    never_ran,
    never_ran_note,
    reach_note,
    scope_note,
)
from tui.view.typed.results import amounts, effort_note, headline, narrator_of, result_text, score_note, tried
from tui.view.typed.run import ClientTimeline
from tui.view.typed.why import answer_objects, finding_lines, follow, hanging_indent, promise_answer

_MAX_EXPLANATION: Final = 15
"""The most lines that come before the verdicts of a failure."""


def steps(narrator: Narrator, folded: bool = False) -> Iterator[str]:
    return narrator.numbered_steps(folded)


def paragraphs(ruling: Ruling) -> Iterator[str]:
    """The `report` without its pictures."""
    return (each for each in report(ruling) if isinstance(each, str))


def report(ruling: Ruling, width: int = 79, why: Sequence[int] | None = None) -> Iterator[str | list[str]]:
    """The verdict as plain text: paragraphs to wrap, and for a failing run, pictures as lists of lines.

    The pictures are drawn for `width`. The steps of a run begin with a space, or with a number of three digits.
    A failure begins with its explanation. With `why`, its links have numbers, and if it has any itself, the
    report is only the answer that they lead to.
    """
    if ruling.verdict.attack and (narrator := narrator_of(ruling)):
        yield from _answer(narrator, why) if why else _failure(ruling, narrator, width, why is not None)
        return
    yield from _survived(ruling)
    yield from mistake_list(ruling) or [headline(ruling)[0]]
    if ruling.lacks_proof:
        yield tried(ruling)
    if ruling.undecided:
        yield enemy_note(ruling)
    if ruling.verdict.holds:
        yield " ".join((tried(ruling), *caveats(ruling)))
        yield from filter(None, (reach_note(ruling), never_ran_note(ruling), enemy_note(ruling)))
        if ruling.best:
            yield _scores(ruling)
        if ruling.name:
            yield " ".join(ruling.name.says.split())


def _survived(ruling: Ruling) -> Iterator[str]:
    yield from warning_texts(ruling)
    yield from (result_text(weather, result) for weather, result in ruling.results.items() if result != "fails")
    yield from filter(None, [scope_note(ruling)])


def _failure(ruling: Ruling, narrator: Narrator, width: int, has_links: bool) -> Iterator[str | list[str]]:
    """The explanation, the verdicts and the run. What a long explanation has to spare comes last."""
    answer = promise_answer(narrator)
    if has_links:
        findings = list(map("".join, finding_lines(answer)))
    else:
        findings = ["  " * each.depth + each.text for each in answer.findings]
    heights = [len(wrap(each, width, subsequent_indent=hanging_indent(each))) for each in findings]
    opening = opening_of(answer, heights, _MAX_EXPLANATION - 1, narrator.story.is_violation)
    rest = [each for at, each in enumerate(findings) if at not in opening]
    yield from (findings[at] for at in opening)
    if has_links and (link := first_link(answer, opening)):
        yield f"To ask about [#{link}], use --why {link}.{' There is more below the run.' if rest else ''}"
    yield [""]
    yield from _survived(ruling)
    yield failure_note(ruling)
    yield from filter(None, [effort_note(ruling), enemy_note(ruling) if ruling.undecided else ""])
    yield from _failing_run(narrator, width)
    if rest:
        yield [""]
        yield from rest


def _failing_run(narrator: Narrator, width: int) -> Iterator[str | list[str]]:
    """Describe a failing run: its relevant steps, any clients' timeline, and the board at the decisive step."""
    yield from steps(narrator, folded=True)
    if narrator.folds:
        yield f"For all {len(narrator.story.steps)} steps, use challenge --json, or type steps in plain mode."
    if narrator.clients:
        timeline = ClientTimeline(narrator.story, narrator.clients, width, ASCII)
        drawn = (*timeline.heading(), *(row.line for row in timeline.rows()))
        yield ["", "The clients:", *(plain(each).rstrip() for each in drawn)]
    yield ["", *(plain(each).rstrip() for each in turning_point_picture(narrator, width, ASCII))]


def _answer(narrator: Narrator, why: Sequence[int]) -> Iterator[str]:
    answer = follow(narrator.inquiry, promise_answer(narrator), why)
    yield answer.title
    yield from map("".join, finding_lines(answer))
    if answer.links:
        yield f"To ask about [#1], use --why {','.join(map(str, (*why, 1)))}."


def _answers(narrator: Narrator, why: Sequence[int]) -> list[dict[str, object]]:
    inquiry = narrator.inquiry
    return answer_objects(inquiry, follow(inquiry, inquiry.summary, why))


def _service_fields(narrator: Narrator | None) -> dict[str, object]:
    """The JSON fields for a service: its clients, their conflict, and the servers' state at the key steps."""
    if not (narrator and narrator.clients and narrator.servers):
        return {"clients": [], "conflict": "", "servers": []}
    servers, names = narrator.servers, narrator.story.names
    clients = [
        {
            **each._asdict(),
            "asked": [{"step": step, "server": server} for step, server in each.asked],
            "replies": [reply._asdict() for reply in each.replies],
        }
        for each in narrator.clients.rows
    ]

    def values(at: int, process: int) -> dict[str, str]:
        return {
            name: readable(servers.values(at, process)[name]) for name in (*servers.labels, servers.log) if name
        }

    rows = [
        {"step": step.number, "values": {names[p]: values(step.at + 1, p) for p in servers.processes}}
        for step in narrator.key_scenes
        if step.number
    ]
    return {"clients": clients, "conflict": narrator.conflict, "servers": rows}


def _printed(story: Story) -> list[dict[str, object]]:
    lines = ((step, each) for step in story.steps for each in story.output(step))
    return [{"step": step.number, "line": each.line, "text": each.text} for step, each in lines]


def _scores(ruling: Ruling) -> str:
    when = ruling.page.file.records.when_scored
    own = f"A calm run {when}: {amounts(ruling.scores)}. " if ruling.scores else ""
    return f"{own}Best known, each on its own: {amounts(ruling.best)}. {score_note(ruling)}".rstrip()


def as_object(level: str, ruling: Ruling, why: Sequence[int] = ()) -> dict[str, object]:
    """The report as a JSON object. `why` has the numbers of the links to follow.

    It includes every key of the report on standing orders.
    """
    attack = ruling.verdict.attack
    narrator = narrator_of(ruling) if attack else None
    return {
        "challenge": level,
        "night": 1,
        "holds": ruling.verdict.holds,
        "weather": ruling.weather.title,
        "scores": ruling.scores or None,
        "records": ruling.best,
        "name": ruling.name.title if ruling.name else "",
        "states": ruling.verdict.states,
        "goal": attack.failure.goal if attack and attack.failure else "",
        "simplest": [each.strip() for each in steps(narrator)] if narrator else [],
        "consequence": narrator.consequence if narrator else "",
        "cause": narrator.cause if narrator else ruling.verdict.grew,
        "line": narrator.line_of(narrator.decisive) if narrator else None,
        "turning_point": narrator.decisive.number if narrator else None,
        "why": _answers(narrator, why) if narrator else [],
        "left_out": [[each[0], each[-1]] for each in narrator.folds] if narrator else [],
        "held": [each._asdict() for each in narrator.holdings] if narrator else [],
        "printed": _printed(narrator.story) if narrator else [],
        "trusted_lines": [],
        "assumptions": " ".join((ruling.weather.rule, *proof(ruling.page))),
        "verdicts": [{"weather": e.title, "verdict": ruling.results.get(e)} for e in ruling.page.weathers],
        "inputs": proved_inputs(ruling.page),
        "undecided": [each.title for each in (*ruling.tested, *ruling.undecided)],
        "simulated": ruling.verdict.simulated,
        "reach": ruling.verdict.reach and ruling.verdict.reach._asdict(),
        "never_ran": list(never_ran(ruling)),
        "enemy": "python" if ruling.no_simulator else "compiled",
        "caveats": list(caveats(ruling)),
        "warnings": warning_texts(ruling),
        **(_service_fields(narrator) if ruling.page.scored.service else {}),
    }


# Chooses the findings with which a long explanation opens.


def opening_of(answer: Answer, heights: Sequence[int], room: int, is_violation: bool) -> list[int]:
    """The indices of the findings that fit in `room` lines, in their order.

    The first is always among them. In a violation, so is the one about the last step, and the cut is made
    between the two, sparing the turning point. A stall has no such step, and keeps its beginning.
    """
    findings, order = answer.findings, list(range(len(heights)))
    kept = {0}
    if is_violation:
        last = max(order, key=lambda at: (not findings[at].depth, findings[at].step, at))
        turning = [at for at in order if findings[at].step == answer.step]
        details = (each for at in (*turning, last) for each in _details(answer, at))
        kept, order = {0, last}, [*order[1:3], *turning, *details, *order[last::-1], *order[last:]]
    for at in order:
        heading = next((each for each in range(at, -1, -1) if findings[each].depth < findings[at].depth), at)
        if sum(heights[each] for each in {*kept, at, heading}) <= room:
            kept |= {at, heading}
        elif not is_violation:
            if 1 < heading == at - 1:  # It would introduce nothing.
                kept.remove(heading)
            break
    return sorted(kept)


def _details(answer: Answer, at: int) -> Iterator[int]:
    """The indices of the indented findings that follow one."""
    return takewhile(lambda each: answer.findings[each].depth, range(at + 1, len(answer.findings)))


def first_link(answer: Answer, opening: Sequence[int]) -> int:
    """The number of the first link in these findings; 0 if they have none."""
    counts = [sum(bool(part.question) for part in each.parts) for each in answer.findings]
    return next((sum(counts[:at]) + 1 for at in opening if counts[at]), 0)
