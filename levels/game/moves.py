"""The moves and queries that `play` accepts, and their records in a transcript."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, ClassVar

from levels.game.move_rules import Refused
from levels.stage.snapshot import MoveKind

_RECORDED: dict[str, type[Move]] = {}


@dataclass(frozen=True)
class Move:
    """A move, or a query. Queries cost the player nothing and are not recorded.

    Attributes:
        name: its name in a transcript; "" for a query.
        kind: the member of `Board.moves` that it belongs to; None for a query.
    """

    name: ClassVar[str]
    kind: ClassVar[MoveKind | None]

    def __init_subclass__(cls, kind: MoveKind | None = None, name: str = "") -> None:
        cls.kind, cls.name = kind, name or kind or ""
        if kind:
            _RECORDED[cls.name] = cls

    @property
    def record(self) -> dict[str, Any] | None:
        """Its line in a transcript; None for a query."""
        return {"move": self.name, **vars(self)} if self.name else None


def from_record(record: Mapping[str, Any]) -> Move:
    """Parse a line of a transcript. Raises `Refused` if it is not a move."""
    try:
        move = _RECORDED[record["move"]]
        fields: tuple[str, ...] = move.__match_args__
        return move(*[record[name] for name in fields])
    except KeyError, TypeError:
        raise Refused("That is not a valid move.") from None


@dataclass(frozen=True)
class Draft(Move, kind="set"):
    """Draft an option of the choice at `place`. An empty label takes the next one.

    Places from `NOTES` on are the player's notes.
    """

    place: int
    label: str = ""


@dataclass(frozen=True)
class Write(Move, kind="set", name="write"):
    """Replace the protocol on a blank page."""

    text: str


@dataclass(frozen=True)
class Dispatch(Move, kind="dispatch"):
    """Make the drafted choices. Choices without a draft are answered honestly."""


@dataclass(frozen=True)
class DeliverOld(Move, kind="empty"):
    """Deliver all messages that no longer have an effect."""


@dataclass(frozen=True)
class Finish(Move, kind="finish"):
    """Play to the end with honest choices. Only in the war room."""


@dataclass(frozen=True)
class RunTo(Move, kind="clock"):
    """Let a cluster run until this millisecond, or to the next entry of its history (every 200 ms)."""

    time: int


@dataclass(frozen=True)
class Interfere(Move, kind="poke"):
    """Poke a running cluster, as in `split 0 1`. See `levels.format.clock_table`."""

    label: str


@dataclass(frozen=True)
class BeHonest(Move, kind="poke", name="honest"):
    """Follow the protocol from now on, as the traitor of a running cluster. Drafts are discarded."""


@dataclass(frozen=True)
class Forge(Move, kind="forge"):
    """Tamper with a loyal general's signature. This is always detected: it costs a lie and acts as silence."""

    place: int


@dataclass(frozen=True)
class Undo(Move, kind="undo"):
    """Go back one position."""


@dataclass(frozen=True)
class Redo(Move, kind="redo"):
    """Go forward to the position that was undone last."""


@dataclass(frozen=True)
class Goto(Move, kind="undo", name="goto"):
    """Go to any position in the history, on any branch."""

    node: int


@dataclass(frozen=True)
class Restart(Move, kind="restart"):
    """Go back to the start of the stage."""


@dataclass(frozen=True)
class Bet(Move, kind="bet"):
    """Place the bet. It is final."""

    option: int


@dataclass(frozen=True)
class Predict(Move, kind="predict"):
    """Answer the open prediction. The answer is final, and never graded."""

    option: int


@dataclass(frozen=True)
class SkipPrediction(Move, kind="predict", name="skip"):
    """Leave the open prediction unanswered."""


@dataclass(frozen=True)
class Hint(Move, kind="hint"):
    """Take the next hint, which is not recorded if it is free. The answer is `Step.hints`."""


@dataclass(frozen=True)
class Helped(Move, kind="hint", name="helped"):
    """Carry over the help that the student had in another attempt at the same homework."""


@dataclass(frozen=True)
class Hinted(Move, kind="hint", name="hinted"):
    """Record a hint that gave a move, in a level that is marked by night."""

    stage: int


@dataclass(frozen=True)
class HintedBefore(Move, kind="hint", name="hinted-before"):
    """Carry over a hint that gave a move from another attempt at the same homework."""

    stage: int


@dataclass(frozen=True)
class ToggleOracle(Move, kind="consult"):
    """Turn the oracle's verdicts on or off."""


@dataclass(frozen=True)
class Claim(Move, kind="claim"):
    """Claim that the goal is impossible. A question follows."""


@dataclass(frozen=True)
class Withdraw(Move, kind="claim", name="withdraw"):
    """Withdraw a claim without answering its question."""


@dataclass(frozen=True)
class Argue(Move, kind="claim", name="argue"):
    """Answer the question that follows a claim."""

    number: int


@dataclass(frozen=True)
class Watch(Move, kind="claim", name="watch"):
    """See the solution that a false claim missed, at the cost of a star. The answer is `Step.solution`."""


@dataclass(frozen=True)
class NextStage(Move, kind="next"):
    """Continue after winning a stage."""


@dataclass(frozen=True)
class MoveOn(Move, kind="next", name="move-on"):
    """Win a series of cases after one right answer, at the cost of the last star, except in homework."""


@dataclass(frozen=True)
class Retry(Move, kind="next", name="retry"):
    """Between two stages, give up a win that missed par, and play that stage again.

    A night begins with the orders that won it, and can also be reopened once the level is won.
    """


@dataclass(frozen=True)
class Refresh(Move):
    """Compute what the board needs, for a position that was reached by replay."""


@dataclass(frozen=True)
class AskVerdict(Move):
    """Ask whether the goal can still be reached. The answer is `Position.oracle`, while the oracle is on."""


@dataclass(frozen=True)
class AskHints(Move):
    """Repeat the hints taken at this position. The answer is `Step.hints`."""


@dataclass(frozen=True)
class TryOut(Move):
    """Show why drafts with a `Position.hidden_conflict` fail. Unlike a dispatch, it leaves the run as it is."""


@dataclass(frozen=True)
class AskDebrief(Move):
    """Explain a finished game. The answer is `Step.debrief`."""


@dataclass(frozen=True)
class LookThrough(Move):
    """Select the general whose possible worlds the board shows; None hides them."""

    general: int | None


@dataclass(frozen=True)
class AskWorlds(Move):
    """Let the board show the selected general's possible worlds. Building that board runs the search."""


@dataclass(frozen=True)
class AskVerdictAt(Move):
    """Ask for the verdict on one step of a recording. The answer is on the board."""

    index: int


@dataclass(frozen=True)
class AskLosingMove(Move):
    """Find the step that lost a recorded game. The answer is `Position.loss`."""
