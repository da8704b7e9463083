"""What the checker has noticed in a protocol that it has accepted."""

from engine.standing_orders.parse.program import Program
from engine.standing_orders.parse.syntax import CodeError


def warnings_of(program: Program) -> list[CodeError]:
    """In the order of their lines."""
    return [CodeError(message, line) for line, message in sorted(program._warnings)]
