"""What tests ask of a game in progress."""

from dataclasses import replace

from levels.game import moves
from levels.game.play import play
from levels.game.session import Session
from levels.stage.snapshot import Snapshot


def take_hint(session: Session) -> str:
    return session.play(moves.Hint()).hints[-1]


def hints_shown(session: Session) -> tuple[str, ...]:
    """The hints taken at the current position."""
    return play(session.step.position, moves.AskHints(), answers=False).hints if session.level else ()


def previewed(session: Session) -> Snapshot:
    """The snapshot, with how the drafts would end. A player sees that only with the forecast on."""
    position = session.step.position
    forecast = position.updated(oracle_on=True).snapshot
    return replace(position.snapshot, preview=forecast.preview, holds=forecast.holds, why=forecast.why)
