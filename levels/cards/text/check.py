"""Checks a player's file against one night of a level."""

from dataclasses import dataclass
from typing import Final

from engine.checker.search.verdicts import Verdict
from engine.language.parse.syntax import CodeError
from engine.oracle.question import MAX_STATES, SearchLimits
from levels.cards.text.file import OrdersText
from levels.cards.text.nights import night_of
from levels.cards.text.program import IN_FILE, Program, program_of
from levels.format.io.errors import LevelErrors
from levels.format.io.file_errors import file_error
from levels.format.level import Level

LIMITS: Final = SearchLimits(states=8 * MAX_STATES)
"""The search limits for a player's file, which are higher than for cards.

Cards reset the variables that they no longer need. Free code rarely does, so it has more states.
"""


@dataclass(frozen=True)
class Checked:
    """The verdict on a player's file."""

    level: Level
    program: Program
    verdict: Verdict


def check(level: Level, text: OrdersText, number: int | None = None, limits: SearchLimits = LIMITS) -> Checked:
    """Parse a player's file, and search for an attack on it.

    `number` overrides the night that the file names. Raises `LevelErrors`, also if code fails as it runs.
    """
    line, written = text.night() or (0, None)
    try:
        night = night_of(level, written if number is None else number)
    except LevelErrors as error:
        raise text.error(line, error.errors[0].message) if number is None else error from None
    program = program_of(text, night)
    verdict = program.night.verdict(program.orders, limits)
    if verdict.error:
        raise _located(program, verdict.error)
    return Checked(level, program, verdict)


def _located(program: Program, error: CodeError) -> LevelErrors:
    text = program.text
    match error.origin:
        case (origin, int(line)) if origin == IN_FILE:
            return text.error(line, str(error))
        case ("goals", goal, *_) if program.trusted:
            lines = ", ".join(map(str, sorted(program.trusted)))
            message = f"the goal “{goal}” cannot use a value that your code stores (lines: {lines})"
            return text.error(min(program.trusted), f"{message}: store the same kind of value as the cards do")
    place = ".".join(map(str, error.origin))
    return file_error(text.name, f"with these orders, the level's own code fails at {place}: {error}")
