"""What the checker has noticed in a protocol that it has accepted."""

from engine.checker.parse.program import Program
from engine.checker.parse.syntax import CodeError


def warnings_of(program: Program) -> list[CodeError]:
    """In the order of their lines."""
    return [CodeError(message, line) for line, message in sorted(program._warnings)]
