"""A snapshot of a game, from which its board is built."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal

from engine.model.configuration import Choice
from engine.model.run import Run
from engine.model.transitions import Transitions
from levels.format.stage_tables import Goal
from levels.stage.tree import TimelineStep

if TYPE_CHECKING:
    from engine.model.cluster.moment import Moment
    from engine.oracle.solver import Valences


MoveKind = Literal[
    "set",
    "dispatch",
    "empty",
    "finish",
    "undo",
    "redo",
    "hint",
    "consult",
    "bet",
    "predict",
    "claim",
    "forge",
    "next",
    "restart",
    "clock",
    "poke",
]


@dataclass(frozen=True, slots=True)
class PropertyStatus:
    """A property of the protocol, and whether it holds.

    `holds` is None if it is not decided yet, or does not apply.
    """

    name: str
    sentence: str
    holds: bool | None
    why: str


@dataclass(frozen=True, slots=True)
class Part:
    """The player's part.

    Attributes:
        role: the role in a level; "" in the war room, where the player can have several parts.
        seats: the processes that the player holds.
        own_view: whether the player only sees what these processes have seen.
        words: the name of the part in the header, if it does not follow from the role.
        traitor: whether the header shows the player as a traitor.
    """

    role: str
    seats: tuple[int, ...] = ()
    own_view: bool = False
    words: str = ""
    traitor: bool = False


@dataclass(frozen=True, slots=True)
class Snapshot:
    """Everything that a board is built from.

    Attributes:
        chapter: the chapter's number and title ("3 · Notes and Votes"), or "".
        id, title: the id and title of the level or scenario.
        number, stages: the index of the stage, from 0, and the number of stages.
        goal: the goal; None in the war room.
        task: whether the stage is a task, not a protocol run.
        model: the transition relation: an engine `Model`, or a task.
        preview: the run to its end if the drafts are dispatched and all later choices are honest, except those
            of agents. None for tasks, and if it would reveal what the player must not know.
        batch: the player's pending choices. Rows and cells of the board refer to them by index, their *place*.
        drafts: place -> label, the choices that are set but not dispatched.
        holds: whether the goal is reached, in the preview if there is one; None if this is not decided.
        why: the reason, in one sentence.
        spent: measure -> what the player has spent, drafts included.
        par: "par 3", "par hidden", or "".
        bet: the option that the player bet on, or "".
        notes: process -> the label that the player noted for it, such as "traitor".
        steps: the positions of the timeline.
        obstacle: why the drafts cannot be dispatched together; None if they can.
        promises: the properties of the protocol with their verdicts, in the war room.
        old: the serial numbers of messages in transit that no longer have an effect.
        oracle: the oracle's lines about this position; None if the oracle is off, () while it searches.
        refused: forgery -> why it is rejected, for those that the player has tried.
        rules: the rules text that is always on the board, or "".
        endings: the runs that were played to their end, in all stages and branches.
        matters: for each entry of the run's journal, whether the result depends on it; None if not computed.
        viewer: the general whose possible worlds are shown, or None.
        looking: whether the board is still waiting for the possible worlds.
        thought: the number of positions that the oracle has searched so far.
        valences: the decisions that are still possible, if the oracle is on.
        secrets: the answers that must not be shown yet, as indices of the run's choices.
    """

    chapter: str
    id: str
    title: str
    number: int
    stages: int
    part: Part
    goal: Goal | None
    task: bool
    model: Transitions[Any]
    run: Run[Any]
    preview: Run[Any] | None
    batch: tuple[Choice, ...]
    drafts: Mapping[int, str]
    sentence: str
    holds: bool | None
    why: str
    spent: Mapping[str, int]
    par: str
    bet: str
    notes: Mapping[int, str]
    steps: tuple[TimelineStep, ...]
    moves: frozenset[MoveKind]
    over: bool
    obstacle: str | None = None
    promises: tuple[PropertyStatus, ...] = ()
    old: frozenset[int] = frozenset()
    secrets: frozenset[int] = frozenset()
    oracle: tuple[str, ...] | None = None
    viewer: int | None = None
    looking: bool = False
    thought: int = 0
    valences: "Valences | None" = None
    matters: tuple[bool, ...] | None = None
    rules: str = ""
    refused: Mapping[str, str] = field(default_factory=dict)
    endings: tuple[Run[Any], ...] = ()
    terms: str = ""
    """What a mistake costs, such as "Trying is free"."""
    forecast: bool = True
    """Whether the board may show how the drafts would end. If not, the verdict waits until they are sent."""
    claimed: bool = False
    """Whether the stage was won by the claim that its goal is impossible."""
    tried_out: bool = False
    """Whether the player has just tried these drafts, and they failed with a hidden conflict."""
    costly: bool = False
    """Whether `terms` warns of a cost."""
    moment: "Moment | None" = None
    """The times and the partition, if the run has a clock."""
    stake: str = ""
    """What earns a star at this point."""

    @property
    def shown_par(self) -> int | None:
        """The goal's par, if the player may see it."""
        return self.goal.par if self.goal and self.par not in ("", PAR_HIDDEN) else None


PAR_HIDDEN = "par hidden"
NOTES = 1000
"""Places from this number on are not choices but the player's notes: `NOTES` + process."""
SUSPICIONS = ("loyal", "traitor", "cannot tell")
