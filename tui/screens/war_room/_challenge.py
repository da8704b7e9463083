"""A challenge of free play on the usual board. Enter then deals the next one, and leaving ends the streak."""

from dataclasses import replace
from random import Random
from typing import TYPE_CHECKING

from engine.cached import cache_by_identity
from engine.oracle.question import SearchLimits
from levels.session import moves
from levels.session.session import Session
from levels.war_room._challenges import Army, Challenge, best_streak, deal, save_streak
from levels.war_room._free_play import TITLE
from tui.screens.generals.play import PlayScreen
from tui.screens.loading import load_game
from tui.view.board import Board

if TYPE_CHECKING:
    from tui.app import StrategikonApp


def open_challenge(game: "StrategikonApp", streak: int = 0, last: Army | None = None) -> None:
    def make(limits: SearchLimits) -> Session:
        return Session(position=deal(Random(), streak, best_streak(game.home), last, limits).start(TITLE))

    load_game(game, make, lambda match: game.show_screen(ChallengeScreen(match)), slow=True)


class ChallengeScreen(PlayScreen):
    @property
    def _challenge(self) -> Challenge:
        game = self.match.step.position.game
        assert isinstance(game, Challenge)
        return game

    @property
    def board(self) -> Board:
        return _without_status(super().board)

    def redraw(self, pointing: bool = False, quiet: bool = False) -> None:
        save_streak(self.game.home, self._challenge.streak_after(self.match.step.position))
        super().redraw(pointing, quiet)

    def unoffered_commands(self) -> set[str]:
        return set()

    def do_claim(self) -> None:
        self._send(moves.Claim())

    def _run_command(self, id: str) -> None:
        if self.result is not None and id in ("next-level", "act"):
            challenge = self._challenge
            open_challenge(self.game, challenge.streak_after(self.match.step.position), challenge.army)
        else:
            super()._run_command(id)


@cache_by_identity(1)
def _without_status(board: Board) -> Board:
    """The rules take all the room of the story."""
    return replace(board, status="")
