"""A session that starts at the first position of a level."""

from collections.abc import Callable
from typing import Any

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level, Stage
from levels.game.level_cache import LevelCache
from levels.game.level_game import LevelGame
from levels.game.session import Session, Shorthand
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.stage.task import Answered


class LevelSession(Session):
    """An attempt at a level. See `Session` for `chapter` and `record`.

    `patience` limits the level's agents. `workings` is a cache shared with attempts at the same level and seed.
    """

    def __init__(
        self,
        level: Level,
        seed: int = 0,
        chapter: str = "",
        record: Callable[[dict[str, Any]], None] | None = None,
        patience: SearchLimits = DEFAULT_LIMITS,
        workings: LevelCache | None = None,
    ) -> None:
        game = LevelGame(level, seed, workings)
        game.set_default_limits(patience)
        super().__init__(record=record, position=game.start(chapter))

    level: Shorthand[Level] = Shorthand("origin.game.level")
    _game = Shorthand[LevelGame]("origin.game")
    seed = Shorthand[int]("origin.game.seed")
    workings = Shorthand[LevelCache]("origin.game.workings")
    playing = Shorthand[PlayableStage]("turns")
    tables = Shorthand[Stage]("_tables")
    answers = Shorthand[tuple[Answered, ...]]()
    bet_place = Shorthand[int | None]("bet")
    bet_made = Shorthand[str]("score.bet")
    spent_by_stage = Shorthand[tuple[int | None, ...]]("score.spent")
    wrong_checks = Shorthand[int]("score.wrong_checks")
    wrong_numbers = Shorthand[int]("score.wrong_numbers")
    false_claims = Shorthand[int]("score.false_claims")
    hints_used = Shorthand[int]("score.hints")
    shown_line = Shorthand[bool]("score.shown_line")
    consulted = Shorthand[bool]("score.consulted")

    def playing_of(self, stage: int) -> PlayableStage:
        return self._game.workings.playing(stage, self._game.default_limits)

    def beginning_of(self, stage: int) -> Run[Any]:
        """The run of a stage up to the player's first choice."""
        return self.step.position.origin.beginning if stage == self.stage else self.playing_of(stage).begin()

    def solution_of(self, stage: int) -> Solution:
        return self._game.oracle.solve(stage, self.beginning_of(stage), DEFAULT_LIMITS)
