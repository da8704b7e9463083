"""The warnings about a protocol that compiles, such as a variable that is never read."""

from engine.checker.parse.program import Program
from engine.checker.parse.syntax import CodeError


def warnings_of(program: Program) -> list[CodeError]:
    """A program's warnings, in the order of their lines."""
    return [CodeError(message, line) for line, message in sorted(program._warnings)]
