"""The pages that demonstrate the oracle's solution or proof, for a stage that no option wins."""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from engine.run import Run
from levels.classroom.hall.outcome import Outcome
from levels.format.level import Level
from levels.phrases import format_sentence, join_names, shown
from levels.session import moves
from levels.session.play import play
from levels.session.played_claim import with_cases
from levels.session.position import Position
from levels.stage.solution import Solution, batch_along
from levels.tasks.cases import Cases
from levels.tasks.day import FaultInjectionTask
from tui.view.hall._evidence import board_facts, evidence_pages, first_position, playable
from tui.view.hall.pages import Page, for_audience, paragraphs

HOW: Final = "This is how it is done"
_MOVES_PER_PAGE: Final = 4


def solution_pages(
    level: Level, number: int, solution: Solution, outcomes: Sequence[Outcome]
) -> Iterator[Page]:
    """`outcomes` are those of the stage's vote; empty if it has none."""
    because = format_sentence(solution.because.text)
    if solution.verdict == "impossible":
        already_shown = any(because in each.why for each in outcomes)
        yield Page("answer", big="Impossible", lines=() if already_shown else (because,))
        claim = level.stages[number].claim
        if not outcomes and claim is not None and claim.play is not None:
            # The audience has seen no run yet, so the cases of the proof illustrate the result.
            position = first_position(with_cases(level, number), number)
            yield from paragraphs(position.visible_snapshot.rules)
            yield from _case_pages(position)
    elif solution.verdict == "winnable" and solution.run is not None:
        position = first_position(level, number)
        if isinstance(position.turns.model, Cases):
            yield from _case_pages(position)
        else:
            yield from _move_pages(position, solution, solution.run)
    else:
        yield Page("answer", big="No answer", lines=(because,))


def _move_pages(position: Position, solution: Solution, end: Run[Any]) -> Iterator[Page]:
    """Every move of the solution, and its result."""
    playing = playable(position)
    if isinstance(playing.model, FaultInjectionTask):
        # The moves name letters by their numbers, which depend on the faults.
        while position.batch:
            position = _dispatched(position, dict(enumerate(batch_along(playing, position.run, end))))
        yield from evidence_pages(board_facts(position), "The day as it goes")
    line = [
        f"{format_sentence(pick.subject).rstrip('.')}: {pick.text or shown(pick.pick)}"
        for pick in solution.line
    ]
    while len(line) > _MOVES_PER_PAGE:
        yield Page("text", HOW, lines=tuple(line[:_MOVES_PER_PAGE]))
        line = line[_MOVES_PER_PAGE:]
    yield Page("text", HOW, lines=(*line, format_sentence(playing.judge(end).why)), right=True)


def _case_pages(position: Position) -> Iterator[Page]:
    """Each case of a series, followed by its answer."""
    task = position.turns.model
    assert isinstance(task, Cases)
    for number in range(1, task.length + 1):
        case, head = task.case(position.run.now), f"Case {number} of {task.length}"
        yield from evidence_pages(board_facts(position), head)
        answer = join_names([case.targets[at] for at in sorted(case.answer)]) or "none"
        yield Page("text", head, lines=(f"Answer: {answer}.", for_audience(case.lesson)), right=True)
        position = _dispatched(position, task.labels(position.run.now, case.answer))
        if position.batch:
            position = _dispatched(position, {0: position.batch[0].options[0].label})


def _dispatched(position: Position, drafts: dict[int, str]) -> Position:
    for place, label in drafts.items():
        position = play(position, moves.Draft(place, label), answers=False).position
    return play(position, moves.Dispatch(), answers=False).position
