"""The steps of a saved game in chronological order, including those that were undone."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.game.session import Record, Session

BACK: Final = ("undo", "redo", "goto")
MOVE_TITLES: Final = {
    "hint": "asks for a hint",
    "hinted": "gets a move from a hint",
    "consult": "asks the oracle",
    "watch": "watches the solution",
}
"""Moves that change nothing on the board, and the titles of their steps."""

_GOES_BACK = "goes back"


@dataclass(frozen=True, slots=True)
class ReplayStep:
    """A step of a saved game.

    Attributes:
        stage: the index of the stage.
        run, drafts: the position after it.
        title: what was done.
        said: the game's feedback, or "".
        notes: the player's notes on the generals.
        dispatched: whether the run has changed.
        claim: the position itself, if it is one of the cases of a claim.
    """

    stage: int
    run: Run[Any]
    drafts: Mapping[int, str]
    title: str
    said: str
    notes: Mapping[int, str]
    dispatched: bool = True
    claim: Position | None = None


def replay_steps(
    session: Session, moves: Sequence[Record], limits: SearchLimits = DEFAULT_LIMITS
) -> tuple[ReplayStep, ...]:
    """Replay a saved game in a new session, and return its steps.

    The replay stops before an illegal move, and the last step says so.
    """

    def now(title: str, said: str = "", dispatched: bool = True) -> ReplayStep:
        at = session.step.position
        claim = at if at.claimant else None
        return ReplayStep(at.stage, at.run, dict(at.drafts), title, said, at.notes, dispatched, claim)

    found = [now("the beginning")]
    for number, move in enumerate(moves, 1):
        name = move["move"]
        if name == "dispatch" and len(session.batch) > 1 and dict(session.drafts) != found[-1].drafts:
            # Show a draft of several choices as a step of its own.
            found.append(now("the draft", dispatched=False))
        before, stage, asked = session.run, session.stage, session.step.position.prediction
        try:
            session.move(move, limits)
        except Refused as refused:
            why = f"Move {number} of the file cannot be made: {refused}"
            found[-1] = replace(found[-1], said=f"{found[-1].said} {why}".strip())
            break
        if name == "bet":
            found[0] = replace(found[0], said=f"The bet: “{session.bet_options[move['option']]}”.")
        elif name == "predict" and asked:
            found.append(now("predicts", f"{asked.question} “{asked.options[move['option']]}”", False))
        elif name == "argue":
            found.append(now(f"claims impossible: {move['number']}", session.feedback, False))
        elif name == "claim" and session.status != "arguing":
            found.append(now("claims impossible", session.feedback, session.run is not before))
        elif name == "move-on":
            found.append(now("moves on", dispatched=session.run is not before))
        elif name in MOVE_TITLES and (name != "consult" or session.oracle is not None):
            found.append(now(MOVE_TITLES[name], dispatched=False))
        elif session.stage != stage:
            found.append(now(f"stage {session.stage + 1}"))
        elif name in (*BACK, "restart", "retry"):
            if session.run is not before:
                if found[-1].title == _GOES_BACK:
                    # Merge consecutive undos into one step.
                    found.pop()
                found.append(now(_GOES_BACK if name in BACK else "restarts"))
        elif session.run is not before:
            found.append(now(session.step.position.node.title, session.feedback))
    return tuple(found)
