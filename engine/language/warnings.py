"""The warnings about a protocol that compiles, such as a variable that is never read."""

from engine.language.parse.syntax import CodeError
from engine.language.program import Program


def warnings_of(program: Program) -> list[CodeError]:
    """A program's warnings, in the order of their lines."""
    return [CodeError(message, line) for line, message in sorted(program._warnings)]
