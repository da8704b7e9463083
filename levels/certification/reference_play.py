"""Plays the reference solution of a level as a player would, and writes one from the oracle's solution."""

import json
from collections.abc import Mapping

from levels.format.stage_tables import Reference
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.game.session import LevelSession
from levels.stage.advice import claims
from levels.stage.agents import reference_script
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.stage.task import Task

_MAX_DISPATCHES = 200
"""The most in a night, whose reference computes its moves and so never runs out of them."""


class NoReference(ValueError):
    """A stage has no reference. The message is one sentence, and `cause` is its part before the remedy."""

    def __init__(self, *args: object, cause: str = "") -> None:
        super().__init__(*args)
        self.cause = cause


def follow(session: LevelSession) -> None:
    """Play every stage by its reference, until the level ends or a stage is not won.

    Raises:
        NoReference: a stage has no reference.
        Refused: a move of a reference cannot be made.
    """
    bet = session.level.bet
    if bet is not None:
        session.play(moves.Bet(bet.options.index(bet.answer)))
    for number, stage in enumerate(session.level.stages):
        if stage.reference is None and not session.level.once:
            cause = f"stage {number + 1} has no [reference]"
            raise NoReference(f"{cause}: `strategikon check --fix` writes one", cause=cause)
        # Questions compute their answers, which must not be in their files.
        _stage(session, stage.reference or Reference())
        if session.status != "between":
            return
        session.play(moves.NextStage())


def _stage(session: LevelSession, reference: Reference) -> None:
    if reference.claim is not None:
        if session.tables.claim and session.tables.claim.shown:
            _dispatch(session, _by_task(session, reference, 0))
        session.play(moves.Claim())
        if reference.number is not None:
            session.play(moves.Argue(reference.number))
        if session.step.position.claimant is None:
            return
    if isinstance(task := session.playing.model, Task) and task.standing(session.run.now):
        for text in task.reference_texts():
            before = session.step.position.score.standing
            session.play(moves.Write(text))
            if session.step.position.score.standing == before:  # An attack counts as soon as it is written.
                session.play(moves.Dispatch())
        return
    answers = _by_task if isinstance(session.playing.model, Task) else _Run(reference).answers
    dispatched = 0
    while session.status == "playing":
        if session.level.has_nights and dispatched > _MAX_DISPATCHES:
            raise Refused("the stage offers no move that leads to its goal.")
        _dispatch(session, answers(session, reference, dispatched))
        dispatched += 1


def _dispatch(session: LevelSession, drafts: Mapping[int, str]) -> None:
    for place, label in drafts.items():
        session.commit(play(session.step.position, moves.Draft(place, label), answers=False))
    session.play(moves.Dispatch())


def _by_task(session: LevelSession, reference: Reference, dispatched: int) -> Mapping[int, str]:
    task = session.playing.model
    assert isinstance(task, Task)
    try:
        return task.reference_answers(reference, dispatched, session.run)
    except ValueError as reason:
        raise Refused(str(reason)) from None


class _Run:
    """The answers of a reference in a protocol run: its `decides` and `picks`, in order, then its script."""

    def __init__(self, reference: Reference) -> None:
        self._script = reference_script(reference)
        self._labels = list(reference.picks)
        self._decides = list(reference.decides)

    def answers(self, session: LevelSession, reference: Reference, dispatched: int) -> Mapping[int, str]:
        """The answers to the current batch: index of the choice -> label."""
        batch = session.batch
        if batch[0].subject.kind == "decision" and self._decides:
            return {0: self._decides.pop(0)}
        if self._labels:
            return {place: self._labels.pop(0) for place in range(min(len(batch), len(self._labels)))}
        found = {}
        for place, choice in enumerate(batch):
            pick = self._script.pick(session.run, choice)
            if pick != choice.honest or choice.subject.kind in ("seat", "decision", "fate"):
                found[place] = choice.options[pick].label
        return found


# Turns the oracle's solution of a stage into the lines of a `[reference]`.

MAX_PICKS = 256
MAX_LABEL_LENGTH = 64
"""The maximum number of choices in a reference, and the maximum length of each label."""


def reference_of(playing: PlayableStage, solution: Solution) -> list[str]:
    """The lines of a reference that reproduces a solution; empty if it cannot be expressed."""
    stage = playing.stage
    if solution.verdict == "impossible" and stage.claim is not None:
        number = [f"number = {claims.answer(playing, stage.claim)}"] if stage.claim.asks else []
        task = playing.model
        picks = task.claim_reference() if stage.claim.shown and isinstance(task, Task) else []
        return ['claim = "impossible"', *number, *picks]
    if solution.run is None:
        return []
    taken = [
        (choice.subject.kind, choice.options[pick].label)
        for choice, pick in zip(solution.run.choices, solution.run.picks, strict=True)
        if playing.mine(choice)
    ]
    if isinstance(playing.model, Task):
        return playing.model.reference_lines(taken)
    labels = [label for _, label in taken]
    if not labels or len(labels) > MAX_PICKS or any(len(label) > MAX_LABEL_LENGTH for label in labels):
        return []
    seats = [entry.process for entry in solution.run.journal if entry.kind == "seated"]
    lines = [f"seat = {seats[0] if len(seats) == 1 else seats}"] if seats else []
    return [*lines, f"picks = {json.dumps(labels, ensure_ascii=False)}"]
