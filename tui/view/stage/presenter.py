"""What a view may ask about a protocol, with answers that fit any."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ClassVar

from engine.model.machine import Machine
from engine.model.orders import ORDERS
from engine.model.run import Run
from tui.view.board.scene import Scene
from tui.view.stage import registry
from tui.view.stage.account import Account
from tui.view.stage.planned_letters import LetterBundle, PlannedLetter
from tui.view.stage.visibility import Visibility

NOTHING = frozenset(("", "-", "none", "nobody"))
"""The values of a fact that is not worth showing."""
UNSAID = NOTHING | {"nothing", "none yet", "none kept", "not checked", "not heard", "not yet", "never", "empty"}
"""Those that are not worth a clause."""

Notes = tuple[str, ...] | None
"""The phrases below a lifeline, the most important first; None for the usual ones."""


@dataclass(frozen=True)
class Presenter:
    """Puts one protocol into words. For None or an empty answer, a view uses the machine's display hooks.

    Attributes:
        account: describes what each tent of the ring holds.
        columns: a fact's name -> its heading, and its clause in a sentence, with {} for the value.
        roles: a fact's name -> how it reads as the role of a process in the cluster, with {} for the value.
        idle_timers: whether a process's timers have no effect once it has decided.
        compared: the protocols whose message counts a level charts; () for no charts.
        signed: whether boards use their wording for signed orders.
    """

    machine: Any

    account: ClassVar[type[Account] | None] = None
    columns: ClassVar[Mapping[str, tuple[str, str]]] = {}
    roles: ClassVar[Mapping[str, str]] = {}
    idle_timers: ClassVar[bool] = False
    compared: ClassVar[tuple[str, ...]] = ()
    signed: ClassVar[bool] = False

    # The State panel.

    def column(self, name: str) -> tuple[str, str]:
        return self.columns.get(name, (name, f"has “{name}” set to {{}}"))

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        """A process's facts in the configuration `now`, as table cells or, if `spoken`, for their clauses."""
        facts = self.machine.facts(process, now.states[process])
        return {name: value.upper() if value in ORDERS else value for name, value in facts}

    def growth(self) -> tuple[int, ...]:
        """The arguments of the message count charts that follow the number of generals."""
        return (self.machine.rounds - 1,)

    # Messages, in a run among generals.

    def round_captions(self) -> tuple[str, ...]:
        """A caption for each round, if its number is not enough."""
        return ()

    def letter_kind(self, payload: Any) -> str:
        """The word below a letter's sender."""
        return str(getattr(payload, "kind", "sends"))

    def round_summary(self, payloads: Sequence[Any]) -> str:
        """A sentence that replaces the loyal generals' letters of one round, if it says all that they do."""
        return ""

    # Sequence charts.

    def narrator(self, couriers: bool) -> type[Any] | None:
        """The `DayNarrator`. With `couriers`, identical messages travel together."""
        return None

    def notes(self, state: Any) -> Notes:
        """What a process knows."""
        return None

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        """Replaces the notes for a player who may see every state."""
        return None

    def message_texts(self, payloads: Sequence[Any]) -> Sequence[str]:
        return list(self.machine.message_texts(payloads))

    def work(self, step: Any) -> str:
        """What a process does in a step of a day, if its messages do not show it."""
        return ""

    def clock(self, sight: Visibility) -> str:
        """The time of a run in rounds, if the protocol has a larger unit."""
        return ""

    def cause(self, sight: Visibility) -> tuple[str, set[tuple[int, int, int]]]:
        """Why a run missed the goal, and the round, sender and receiver of the messages to mark."""
        return "", set()

    def chart(self, sight: Visibility) -> Scene | None:
        """The board of a run in rounds, if the protocol has its own."""
        return None

    def day_scene(self, task: Any, day: Any, drawn: Any, revealed: bool) -> Scene | None:
        """A scene to replace the `drawn` one, given the `FaultInjectionTask` and its `FaultSchedule`."""
        return None

    def histories(self, run: Run[Any]) -> tuple[tuple[tuple[str, ...], ...], str]:
        """Each process's actions in the run of a plan, and the first that breaks a rule."""
        return (), ""

    # Two processes with a gate between them.

    def bundles(self, sight: Visibility) -> tuple[LetterBundle, ...]:
        """The letters that two generals have agreed on in advance."""
        return ()

    def planned_letters(self, run: Run[Any] | None) -> Sequence[PlannedLetter]:
        """Each copy of those letters, and what has become of it in a run."""
        return ()

    def needs(self) -> Sequence[str]:
        """What each side needs before it acts."""
        return ()

    def terms(self, sight: Visibility, bundles: Sequence[LetterBundle]) -> str:
        """Which of the letters each side needs."""
        return ""

    def ending(self, sight: Visibility) -> str:
        """What happened, if the decisions do not say it."""
        return ""


def presenter_of(machine: Machine) -> Presenter:
    kind: type[Presenter] = registry.table.presenter(machine.id) or Presenter
    return kind(machine)


def order_counts(orders: Sequence[Any], spoken: bool) -> str:
    """Such as "2 A, 1 R" or, if `spoken`, "2 ATTACK and 1 RETREAT"."""
    attacks, retreats = map(orders.count, ORDERS)
    return f"{attacks} ATTACK and {retreats} RETREAT" if spoken else f"{attacks} A, {retreats} R"
