"""The debrief of a level: the result and its reasons, the player's run, the proof, and the theorem."""

from dataclasses import dataclass, field, replace
from typing import Any

from engine.model.run import Run
from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.placeholders import fill_outcome
from levels.game.stars import Star
from levels.phrases import shown
from levels.stage.snapshot import PropertyStatus, Snapshot
from levels.stage.solution import Solution
from levels.stage.task import Answered, Repaired, Task


@dataclass(frozen=True, slots=True, kw_only=True)
class Debrief:
    """The report at the end of a game.

    Attributes:
        won: whether the level is won; None in the war room, where `promises` and `counts` show the result.
        stars: the three stars; empty if the level is lost.
        proof: the lines of the oracle's proof, if there is one.
        best: the oracle's optimal solution, line by line.
        idea, theorem, source: the level's idea, its theorem, and where to read about it.
        text: the level's closing text.
        snapshot: the end of the last stage, from which the view takes the log and the two worlds.
        bet: the player's bet and whether it was right; "" if there was no bet.
        twin: the id of the counterpart level, or "".
        fatal: the step that undoes the losing move; None if nothing can be undone.
        promises: the properties of the protocol, and whether they hold.
        counts: statistics of the run, as in ("messages sent", "49").
        repaired: the effect of the same faults under a better rule, line by line; () if there is none.
        answers: the questions of an exam with their answers; () for everything else.
        small_star: the ungraded star for the predictions, with their answers; None unless the level is won.
    """

    won: bool | None
    headline: str
    why: str
    stars: tuple[Star, ...]
    proof: tuple[str, ...]
    best: tuple[str, ...]
    par: int | None
    idea: str
    theorem: str
    source: str
    text: str
    snapshot: Snapshot = field(compare=False, repr=False)
    bet: str = ""
    twin: str = ""
    fatal: int | None = None
    promises: tuple[PropertyStatus, ...] = ()
    counts: tuple[tuple[str, str], ...] = ()
    repaired: tuple[str, ...] = ()
    answers: tuple[Answered, ...] = ()
    small_star: Star | None = None


@dataclass(frozen=True, slots=True)
class Ended:
    """A finished attempt at a level.

    Attributes:
        claimed: whether the last stage was won by a claim.
        sentence: the goal of the last stage.
        why: why the goal is reached or not.
        stars: the three stars; () after a loss.
        bet: the option that the player bet on, or "".
        fatal: the number of the last position from which the stage could be won; None if there is none.
        solutions: the oracle's answer for each stage; () after a loss.
        snapshot: the last snapshot, with the events that the result depends on.
        repaired: the last stage's attack under a better rule, if the stage has one.
        answers: the questions with their answers, if this was an exam.
    """

    won: bool
    claimed: bool
    sentence: str
    why: str
    stars: tuple[Star, ...]
    bet: str
    fatal: int | None
    solutions: tuple[Solution, ...]
    snapshot: Snapshot
    repaired: Repaired | None = None
    answers: tuple[Answered, ...] = ()


def repair_lines(repaired: Repaired) -> tuple[str, ...]:
    """Describe the better rule, and the outcome of the player's attack without it and with it."""
    without, with_it = repaired.heads
    return repaired.says, f"{without}: {repaired.before}.", f"{with_it}: {repaired.after}."


def debrief(level: Level, ended: Ended) -> Debrief:
    won = ended.won
    tables = level.stages[ended.snapshot.number]
    lesson = task_lesson(ended.snapshot.model, ended.snapshot.run) if won else None
    text = lesson or closing_text(level, ended.snapshot.number, won)
    return Debrief(
        won=won,
        headline=_headline(ended, tables.goal.name),
        why=impossible_text(ended.sentence) if won and ended.claimed else _why(ended, tables.goal.name),
        stars=ended.stars,
        proof=_proof(level, ended.solutions),
        best=_best(ended.solutions[ended.snapshot.number]) if won else (),
        par=tables.goal.par if won else None,
        idea="" if won and _contains_idea(text, level.idea) else level.idea,
        theorem=level.theorem,
        source=level.source,
        text=fill_outcome(text, _outcome(ended)),
        snapshot=ended.snapshot,
        bet=_bet(level, ended),
        repaired=repair_lines(ended.repaired) if ended.repaired is not None else (),
        twin=level.twin or "",
        fatal=ended.fatal,
        answers=tuple(replace(each, level=_title(each.level)) for each in ended.answers),
    )


def _outcome(ended: Ended) -> str:
    return impossible_text(ended.sentence) if ended.claimed else ended.why


def task_lesson(model: object, run: Run[Any]) -> str | None:
    """The text for a won stage, if its task has one for the player's answer."""
    return model.lesson(run.now) if isinstance(model, Task) else None


def closing_text(level: Level, stage: int, won: bool) -> str:
    own = level.stages[stage].text
    if won and level.counts_lines and stage + 1 < len(level.stages) and own and own.won:
        return own.won  # The player came back to shorten this night's orders.
    return level.text.won if won else ((own and own.lost) or level.text.lost or "")


def _title(id: str) -> str:
    """The title of the listed level to play for an exam's question."""
    listed = shipped().listed_id(id)
    card = shipped().chapter_of(listed).card(listed) if listed in shipped().ids else None
    return card.title if card else ""


def _contains_idea(text: str, idea: str) -> bool:
    """Whether a text already contains the idea, which would then be shown twice."""
    return " ".join(idea.lower().split()).rstrip(".") in " ".join(text.lower().split())


def as_sentence(text: str) -> str:
    return text[:1].upper() + text[1:] + ("" if text[-1:] in (".", "", "!", "?") else ".")


def _why(ended: Ended, goal: str) -> str:
    """The reason for the result, unless it repeats the headline."""
    why = as_sentence(ended.why)
    return "" if why == _headline(ended, goal) else why


CLAIM_CONFIRMED = "You were right: nobody can do this."
_DONE = {
    "table": "Every cell is right.",
    "laws": "Every rule fails.",
    "worlds": "You found two worlds that look the same from your tent.",
}


def _headline(ended: Ended, goal: str) -> str:
    if not ended.won:
        return "You did not reach the goal."
    if ended.snapshot.goal and ended.snapshot.goal.done:
        return as_sentence(fill_outcome(ended.snapshot.goal.done, _outcome(ended)))
    if ended.claimed:
        return CLAIM_CONFIRMED
    if ended.answers:
        return as_sentence(ended.why)
    return _DONE.get(goal, as_sentence(ended.sentence))


def impossible_text(goal: str) -> str:
    return f"Nobody can reach the goal “{goal}”."


def _proof(level: Level, solutions: tuple[Solution, ...]) -> tuple[str, ...]:
    """The proofs of all impossible stages. If there are several stages, each proof has a heading."""
    lines: list[str] = []
    for number, solution in enumerate(solutions):
        if solution.verdict == "impossible" and solution.proof:
            if len(level.stages) > 1:
                lines.append(f"For stage {number + 1}:")
            lines += solution.proof
    return tuple(lines)


def _best(solution: Solution) -> tuple[str, ...]:
    if solution.verdict != "winnable" or solution.measure == "none":
        return ()
    return tuple(f"{pick.subject}: {pick.text or shown(pick.pick)}" for pick in solution.line)


def _bet(level: Level, ended: Ended) -> str:
    """Describe the bet. After a loss the answer is left out, because it may give away the solution."""
    if level.bet is None or not ended.bet:
        return ""
    if not ended.won:
        return f"You bet “{ended.bet}”."
    if ended.bet == level.bet.answer:
        return f"You bet “{ended.bet}”, and were right."
    return f"You bet “{ended.bet}”; the answer was “{level.bet.answer}”."
