"""Saves the failing runs on a blank page with a player's own game, and uses them when it is replayed."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from engine.oracle.question import SearchLimits
from levels.format.level import Level
from levels.game.moves import Write
from levels.game.position import Position
from levels.game.session import Session
from levels.stage.task import KnownResult
from levels.store.recorder import Recorder
from levels.store.transcript import move_error

if TYPE_CHECKING:
    from levels.typed.rulings import Ruling
    from levels.typed.saved_tries import SavedTry

MAX_BYTES: Final = 2**20
"""A transcript of this size gets no more runs, so that they cannot make a submission too large."""

Results = Callable[[int, Position], KnownResult | None]
"""Given the index of a move and the position before it, the result of its try; None to search for it."""


def save_run(position: Position, recorder: Recorder) -> None:
    """Save the result of the try that has just been recorded, if it failed on a blank page."""
    if position.level is None or not position.level.is_page or recorder.size > MAX_BYTES:
        return
    from levels.typed.saved_tries import text_with_result

    text = text_with_result(position.run.now.last)
    record = Write(text).record
    # A run that is too long for one move is left out.
    if text and record and not move_error(record):
        recorder.write(record)


def saved_runs(level: Level, moves: Sequence[Mapping[str, Any]]) -> Results | None:
    """The saved results of the failed tries on a blank page, so that a replay need not search again.

    The number of fault models that a try passed is read from the file without a check. Do not grade with it.
    """
    if not level.is_page:
        return None
    from levels.format.page.page import page_of
    from levels.typed.saved_tries import saved_ruling, saved_tries

    page = page_of(level)
    tries = {each.at: each for each in saved_tries(page, moves)}

    def results(at: int, position: Position) -> KnownResult | None:
        ruling = saved_ruling(page, tries[at]) if at in tries else None
        return KnownResult(ruling.text, ruling) if ruling else None

    return results


def replay_move(
    session: Session, at: int, move: Mapping[str, Any], results: Results | None, limits: SearchLimits
) -> None:
    """Play the move with this index in a transcript."""
    session.move(move, limits, results(at, session.step.position) if results else None)


def overturned_win(session: Session, moves: Sequence[Mapping[str, Any]]) -> "Ruling | None":
    """After a replay: the ruling on a protocol that no longer wins, if that costs a recorded star."""
    stars = sum(star.earned for star in session.stars)
    return _failure(session, {each.text for each in _claimed_wins(session, moves) if each.stars > stars})


def overturned_at(session: Session, moves: Sequence[Mapping[str, Any]], at: int) -> "Ruling | None":
    """After a replay: the ruling on the protocol whose win the move `at` records, if it no longer wins."""
    wins = [each.text for each in _claimed_wins(session, moves) if each.at < at]
    ruling = _failure(session, wins[-1:]) if moves[at]["move"] == "end" and moves[at]["won"] else None
    if ruling is None or ruling.program is not None:
        return ruling
    from levels.typed.rulings import mistake_in

    # A text that the earlier language rejects too has never won.
    return None if mistake_in(replace(ruling.page, old_syntax=True), ruling.text) else ruling


def _claimed_wins(session: Session, moves: Sequence[Mapping[str, Any]]) -> "list[SavedTry]":
    level = session.step.position.level
    if level is None or not level.is_page:
        return []
    from levels.format.page.page import page_of
    from levels.typed.saved_tries import claimed_wins

    return claimed_wins(page_of(level), moves)


def _failure(session: Session, texts: Collection[str]) -> "Ruling | None":
    """The latest ruling on one of these protocols that is not a win."""
    if not texts:
        return None
    node = session.step.position.node
    rulings = (each.run.now.last for each in (node, *node.ancestors()))
    return next((each for each in rulings if each and each.text in texts and not each.verdict.holds), None)
