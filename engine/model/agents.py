"""Agents: strategies that answer choices automatically (honest, silent, lying or random)."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping
from itertools import accumulate
from random import Random
from typing import Any, ClassVar

from engine.model.configuration import Choice, Owner
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run


class Agent(ABC):
    """A strategy for answering choices.

    Attributes:
        by_chance: whether its answers are random, so that a search cannot predict them.
        thinks: whether an answer may take long to compute. Searches and previews then skip this agent.
    """

    by_chance: ClassVar[bool] = False
    thinks: ClassVar[bool] = False

    @abstractmethod
    def pick(self, run: Run[Any], choice: Choice) -> int:
        """The index of the option this agent chooses, given the run so far."""


class Loyal(Agent):
    """Always chooses the honest option."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        return choice.honest


class Silent(Agent):
    """Chooses silence where it is an option, else the honest option."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        silence = choice.index("silence")
        return choice.honest if silence is None else silence


class Flip(Agent):
    """Sends the opposite order where it can, and is otherwise honest."""

    def pick(self, run: Run[Any], choice: Choice) -> int:
        other = {ATTACK: RETREAT, RETREAT: ATTACK}.get(choice.options[choice.honest].label, "")
        flipped = choice.index(other)
        return choice.honest if flipped is None else flipped


class Split(Agent):
    """Sends ATTACK to the lower-numbered half of a message's receivers (rounded up), and RETREAT to the rest.

    Where a loyal process would be silent, so is this agent. If the order is not an option, it is honest.
    """

    def __init__(self) -> None:
        self._agenda: tuple[Any, ...] = ()
        self._lower: dict[tuple[int, tuple[int, ...]], set[int]] = {}

    def pick(self, run: Run[Any], choice: Choice) -> int:
        subject = choice.subject
        if subject.kind != "word" or choice.options[choice.honest].label == "silence":
            return choice.honest
        self._split_receivers(run)
        lower = subject.receiver in self._lower[subject.process, subject.path]
        order = choice.index(ATTACK if lower else RETREAT)
        return choice.honest if order is None else order

    def _split_receivers(self, run: Run[Any]) -> None:
        """Find the lower half of the receivers of each message, once for each agenda."""
        model, agenda = run.protocol, run.now.agenda
        if agenda is self._agenda:
            return
        receivers: dict[tuple[int, tuple[int, ...]], list[int]] = {}
        for slot in agenda:
            if slot.honest is None:
                continue
            path = model.machine.path(slot.honest)
            receivers.setdefault((slot.sender, path), []).append(slot.receiver)
        self._agenda = agenda
        self._lower = {key: set(sorted(all_)[: (len(all_) + 1) // 2]) for key, all_ in receivers.items()}


class Seeded(Agent):
    """Chooses at random, using the choice's weights if any. The same seed gives the same answers."""

    by_chance = True

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if not choice.weights:
            return self._random.randrange(len(choice.options))
        # Integer arithmetic gives the same draw on every machine.
        draw = self._random.randrange(sum(choice.weights))
        return next(i for i, upto in enumerate(accumulate(choice.weights)) if draw < upto)


Cast = Mapping[str, Agent]
"""Owner ("traitor:3") or role ("traitor") -> agent."""

_LOYAL = Loyal()


def agent_for(cast: Cast, owner: str) -> Agent:
    """The agent for this owner, falling back to the agent for its role, and then to `Loyal`."""
    own = cast.get(owner)
    if own is not None:
        return own
    return cast.get(Owner.of(owner).role, _LOYAL)


def owner_matches(owner: str, owners: Collection[str]) -> bool:
    """Whether an owner matches one of these names.

    "traitor" matches every traitor. "traitor:" matches only the owner "traitor", who chooses the player's seat.
    """
    if owner in owners:
        return True
    role = (owner if type(owner) is Owner else Owner.of(owner)).role
    return role in owners or (role == owner and f"{role}:" in owners)
