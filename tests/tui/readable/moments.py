"""Shows the moments of a level that a player is sure to see, one after another."""

from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from random import Random
from unittest.mock import patch

from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.position import Step
from levels.game.session import LevelSession
from levels.generals.tasks.day import END
from tests.tui.snapshots.states import solved
from tui.app.screens.board.play import PlayScreen
from tui.capture.screenshots import Studio
from tui.view.game_board import board_of

MAX_TRIES, MAX_TURNS = 20, 40
CANNOT_FAIL = {("already-chosen", 3)}
"""The stages in which every answer is right."""


def steps(session: LevelSession) -> Iterator[tuple[str, Step]]:
    """For each stage: its prediction and first board, a failed try, and each turn of the solution."""
    for number in range(1, len(session.level.stages) + 1):
        if number > 1:
            session.play(moves.NextStage())
        if session.step.position.prediction:
            yield f"stage {number}, prediction", session.step
            session.play(moves.SkipPrediction())
        yield from _first_and_failed(session, f"stage {number}", (session.level.id, number) not in CANNOT_FAIL)
        if session.tables.goal.expect == "impossible" and session.tables.claim.play:
            session.play(moves.Claim())
            yield from _first_and_failed(session, f"stage {number}, claim")
        with patch.object(session, "commit", wraps=session.commit) as commit:
            solved(session)
        *played, won = (call.args[0] for call in commit.call_args_list)
        for index, (step, following) in enumerate(zip(played, [*played[1:], won], strict=True), 1):
            if step.position.status == "playing" and step.position.run is not following.position.run:
                yield f"stage {number}, move {index}", step
        yield f"stage {number}, won", won
        session.commit(won)


def _first_and_failed(session: LevelSession, name: str, can_fail: bool = True) -> Iterator[tuple[str, Step]]:
    first = session.step
    yield f"{name}, first", first
    if can_fail:
        _fail(session)
        yield f"{name}, failed", session.step
        session.commit(first)


def _fail(session: LevelSession) -> None:
    """Submit the board as it is, or else seeded random answers, until a try fails."""
    first = session.step
    for seed in range(MAX_TRIES):
        session.commit(first)
        random = Random(seed)
        with suppress(Refused):
            for _ in range(MAX_TURNS):
                for place, choice in enumerate(session.batch):
                    labels = [option.label for option in choice.options]
                    if seed or place in session.undecided:
                        usual = END if END in labels else choice.option(None).label
                        session.play(moves.Draft(place, random.choice(labels) if seed else usual))
                session.play(moves.TryOut() if session.step.position.hidden_conflict else moves.Dispatch())
                if session.status == "lost" or (session.status == "playing" and session.feedback):
                    return
                if session.status != "playing":
                    break
    raise AssertionError(f"no try fails in {session.level.id}")


async def moments(game: Studio, session: LevelSession, found: dict[str, Step]) -> AsyncIterator[str]:
    """Put each of the session's `steps` on the play screen, and yield its name."""
    screen = None
    for name, step in found.items():
        session.commit(step)
        board_of(session).scene  # noqa: B018  As in the game, it is built before the screen gets it.
        if screen is None:
            game.app.show_screen(screen := PlayScreen(session))
            await game.pilot.pause(0)
        else:
            screen.redraw()
            if name.endswith("first"):
                screen.view.begin()
        await game.app.workers.wait_for_complete()
        while screen.view.laid != screen.view.arranged(screen.view.content_size) or screen._layout_required:
            screen._refresh_layout()
            await game.pilot.pause(0)
        yield name
