"""Replays a saved game of a blank page so that its wins stand, even those that only the slower enemy allows.

A transcript does not say which enemy it met. So a win that the usual enemy refutes is checked with the slower.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from levels.format.level import Level
from levels.session.position import Position
from levels.session.session import Session
from levels.stage.known_results import KnownResult, assuming

Results = Callable[[int, Position], KnownResult | None]


def saved_wins(
    level: Level | None, moves: Sequence[Mapping[str, Any]], *, is_own: bool = False
) -> Results | None:
    """None if there is nothing to do: in someone else's game, only the enemy that a pack has chosen counts.

    The player's own games also open if the usual enemy cannot run.
    """
    if level is None or not level.is_page:
        return None
    from engine.standing_orders.search._enemy.host import EnemyUnavailableError
    from levels.format.page.page import page_of
    from levels.page._earlier_rules import earlier_win
    from levels.page._enemies import slower_enemy
    from levels.page.rulings import rule
    from levels.page.saved_tries import saved_tries
    from levels.tasks.page import BlankPage

    page = page_of(level)
    if page.enemy == "python" or (page.enemy and not is_own):
        return None
    tries = {each.at: each for each in saved_tries(page, moves)}

    def results(at: int, position: Position) -> KnownResult | None:
        saved, task = tries.get(at), position.turns.model
        if saved is None or not isinstance(task, BlankPage):
            return None
        try:
            usual = task.ruling(saved.text)
        except EnemyUnavailableError:
            if not is_own:
                raise
            usual = None
        if usual and (usual.verdict.holds or not saved.claims_win):
            return KnownResult(saved.text, usual)
        if usual and (win := earlier_win(page, lambda page: rule(page, saved.text, full_proof=False))):
            return KnownResult(saved.text, win)
        with slower_enemy():
            slower = task.ruling(saved.text)
        return KnownResult(saved.text, slower if slower.verdict.holds or usual is None else usual)

    return results


def replay_move(session: Session, at: int, move: Mapping[str, Any], results: Results | None) -> None:
    """Play the move with this index in a transcript."""
    if results is None:
        session.move(move)
        return
    with assuming(results(at, session.step.position)):
        session.move(move)
