"""Queries that tests make about a session's current position."""

from engine.oracle.minimize.shrink import MinimizedRun
from engine.oracle.question import DEFAULT_LIMITS
from levels.game.moves import Watch
from levels.game.session import LevelSession, Session
from levels.stage.advice.hints import OracleHint


def hints_taken(session: LevelSession) -> tuple[OracleHint, ...]:
    return session.step.position.game.oracle.hints_taken(session.step.position, DEFAULT_LIMITS)


def shortest_run(session: LevelSession) -> MinimizedRun | None:
    return session.step.position.game.oracle.shortest(session.step.position, DEFAULT_LIMITS)


def watch(session: Session) -> Session:
    """A session for the solution that a false claim missed."""
    return Session(position=session.play(Watch()).solution)
