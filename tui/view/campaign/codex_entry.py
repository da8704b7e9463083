"""Finds the codex entry for the current screen."""

from levels.codex import entry_about
from levels.format.exam_file import EXAM, exam_seed
from levels.game.session import Session


def entry_named(level: str = "", protocol: str = "", panel: str = "") -> str:
    """Return the ID of the entry for a panel, level or protocol, in that order of preference, or ""."""
    if level == EXAM or exam_seed(level) is not None:
        return "take-home"
    entry = entry_about(level, protocol, panel)
    return entry.id if entry is not None else ""


def entry_of(session: Session) -> str:
    """Return the ID of the entry for the current game, or ""."""
    if session.level is not None:
        # Once the level is over, `session.stage` is past the last stage.
        here = session.level.stages[: session.stage + 1][-1:]
        return entry_named(session.level.id, here[0].scenario.protocol if here else "")
    from levels.war_room import Sandbox

    return (
        entry_named(protocol=str(session.setting.scenario["protocol"])) if isinstance(session, Sandbox) else ""
    )
