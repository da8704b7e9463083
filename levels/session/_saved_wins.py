"""Replays a saved game of a blank page so that its results stand, whichever release or enemy gave them."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from levels.format.level import Level
from levels.player_data._earlier_verdicts import across_updates
from levels.session.position import Position
from levels.session.session import Session
from levels.stage.known_results import KnownResult, assuming

Results = Callable[[int, Position], KnownResult | None]


def saved_wins(
    level: Level | None, moves: Sequence[Mapping[str, Any]], *, is_own: bool = False, is_reopened: bool = False
) -> Results | None:
    """The results of a game's tries; None if it is not on a blank page.

    The slower enemy stands in outside packs, and in the player's own games. If a game `is_reopened`, the
    verdicts that were cached when it was played still count, even after an update.
    """
    if level is None or not level.is_page:
        return None
    from engine.checker._simulator.host import EnemyUnavailableError
    from levels.format.page.page import Page, PageTask, page_of
    from levels.page._judging.claims import Claims, slower_win
    from levels.page._judging.enemies import slower_enemy
    from levels.page.rulings import Ruling, rule
    from levels.page.saved_tries import saved_tries

    page = page_of(level)
    tries = {each.at: each for each in saved_tries(page, moves)}
    claims, may_stand_in = Claims(page, list(tries.values())), is_own or page.enemy is None

    def results(at: int, position: Position) -> KnownResult | None:
        if at not in tries or position.level is None:
            return None
        saved, task = tries[at], position.level.stages[0].task
        assert isinstance(task, PageTask)
        store, cached = task.store, None
        if store and is_reopened:
            store = across_updates(store)
            cached = claims.cached_win(saved, store)
        search = partial(rule, text=saved.text, store=store, rough=task.rough, full_proof=False)
        search_slower = slower_enemy()(search)

        def judge(page: Page) -> Ruling:
            try:
                return search(page)
            except EnemyUnavailableError:
                if not may_stand_in:
                    raise
            return search_slower(page)

        ruling = claims.best_ruling(saved, cached or judge(task.page), judge)
        if may_stand_in and saved.claims_win and not ruling.verdict.holds and ruling.enemy == "compiled":
            ruling = slower_win(task.page, search_slower) or ruling
        if saved.claims_win and not (ruling.verdict.holds or is_own):
            ruling = search(task.page)  # Only the page's own enemy can say that the claim is false.
        return KnownResult(saved.text, ruling)

    return results


def replay_move(session: Session, at: int, move: Mapping[str, Any], results: Results | None) -> None:
    """Play the move with this index in a transcript."""
    if results is None:
        session.move(move)
        return
    with assuming(results(at, session.step.position)):
        session.move(move)
