"""Lets a program answer a campaign level's claim with a number, as it did before claims were played.

The right number is translated into the moves of the played proof, and a session saves those. An `argue` line
in a transcript is never translated, so it cannot replace a proof in a submission.
"""

from copy import copy
from dataclasses import replace
from typing import Any

from engine.oracle.question import SearchLimits
from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.format.earlier_versions import earlier_versions
from levels.format.level import Level, Stage
from levels.session import level_game, moves
from levels.session.level_session import LevelSession
from levels.session.move_rules import Refused
from levels.session.position import Position, Step
from levels.session.session import CompoundStep, Session
from levels.stage.snapshot import MoveKind


class LevelGame:
    def _apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        """Called after a move was refused because no claim is waiting for a number."""
        level = position.origin.level
        assert level is not None
        claimed = (position.claimant and position.status == "playing") or position.missed
        if type(move) is not moves.Argue or not claimed or not (versions := _with_number_claims(level)):
            raise
        if not 0 <= move.number <= level_game.MAX_ARGUED:
            raise Refused(f"The answer is a number from 0 to {level_game.MAX_ARGUED:,}.")
        if not position.claimant:
            return Step(position)  # The claim was false, and has already been refuted.
        game = copy(position.game)
        game.__class__ = _RepeatableClaim
        position = position.updated(game=game)
        stages = level.stages[position.stage :]
        if any(_number(version.stages[-1]) == move.number for version in versions):
            # The number won the level, so it also wins the stages that have been added since.
            return _prove(position, stages)
        if any(_number(stage) == move.number for version in versions for stage in version.stages):
            return _prove(position, stages[:1])
        score = replace(position.score, wrong_numbers=position.score.wrong_numbers + 1)
        return Step(position.updated(score=score, feedback=f"Not {move.number}. Count again."))


def _with_number_claims(level: Level) -> list[Level]:
    """The earlier versions of a campaign level that asked for a number. Other levels have none."""
    if not any(level.play_digest == each.play_digest for each in shipped().levels):
        return []
    versions = earlier_versions(level.id)
    return [each for each in versions if any(stage.claim and stage.claim.asks for stage in each.stages)]


def _number(stage: Stage) -> int | None:
    return stage.reference.number if stage.reference else None


class _RepeatableClaim(level_game.LevelGame):
    """The cases of a claim after `Argue`. Programs repeat `Claim` before each number, which changes nothing."""

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        return None if kind == "claim" and position.status == "playing" else super().refusal(position, kind)

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        if isinstance(move, moves.Claim):
            return Step(position)
        return super().apply(position, move, limits, answers)


class _Prover(LevelSession):
    """Collects its steps. Its `level` has only the stages that `follow` should play."""

    level: Any = None

    def __init__(self, position: Position, stages: tuple[Stage, ...]) -> None:
        Session.__init__(self, position=position)
        assert position.level is not None
        self.level = replace(position.level, stages=stages)
        self.made: list[Step] = []

    def commit(self, step: Step) -> None:
        super().commit(step)
        self.made.append(step)


def _prove(position: Position, stages: tuple[Stage, ...]) -> Step:
    """Win these stages by their references, starting with the cases of the claim."""
    prover = _Prover(position, stages)
    follow(prover)
    parts = tuple(step for step in prover.made if step.position.stage < position.stage + len(stages))
    return CompoundStep(parts[-1].position, parts=parts)
