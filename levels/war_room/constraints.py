"""The constraints that turn a challenge of free play into a puzzle, and the search that obeys them."""

from collections import Counter
from collections.abc import Iterator
from enum import Enum
from typing import Any

from engine.model.configuration import Choice, Option
from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from levels.phrases import BOTH


class Constraint(Enum):
    """Each value is the text for the player. {man} is the first loyal lieutenant."""

    NO_RETREAT = "Never write RETREAT"
    ONE_EACH = "Tell no man more than one lie"
    SPARE_HIM = "Never lie to {man}"
    ATTACKS_ALONE = "{man} must be the only one to attack"
    RETREATS_ALONE = "{man} must be the only one to retreat"

    def text(self, run: Run[Any]) -> str:
        return self.value.format(man=run.protocol.name(_loyal(run)[0]))

    def is_met(self, run: Run[Any]) -> bool:
        """Whether a run keeps to this. Of one that is not over, only the letters so far are judged."""
        made = [(choice, choice.options[pick]) for choice, pick in zip(run.choices, run.picks, strict=True)]
        lied_to, (man, *others) = Counter(_lies(made)), _loyal(run)
        if self is Constraint.NO_RETREAT:
            return all(option.label not in (RETREAT, BOTH) for _, option in made)
        if self is Constraint.ONE_EACH:
            return max(lied_to.values(), default=0) < 2
        if self is Constraint.SPARE_HIM:
            return man not in lied_to
        order, decided = ATTACK if self is Constraint.ATTACKS_ALONE else RETREAT, run.now.decisions
        return not run.over or (decided[man] == order and all(decided[each] != order for each in others))


def _loyal(run: Run[Any]) -> list[int]:
    return [each for each in range(1, run.protocol.machine.processes) if each not in run.now.traitors]


def _lies(made: list[tuple[Choice, Option]]) -> Iterator[int]:
    return (choice.subject.receiver for choice, option in made if option.cost)


def lies_in(run: Run[Any]) -> int:
    return run.spent().get("lies", 0)


def is_broken(run: Run[Any]) -> bool:
    return not find_property(run.protocol, "consistency").judge(run.protocol, run.now).holds


def cheapest_attack(start: Run[Any], constraint: Constraint) -> Run[Any] | None:
    """The attack with the fewest lies that meets a constraint, if any. It tries every run, so keep it small."""
    best, runs = None, [start]
    while runs:
        run = runs.pop()
        if (best and lies_in(run) >= lies_in(best)) or not constraint.is_met(run):
            continue
        if choice := run.pending:
            options = sorted(range(len(choice.options)), key=lambda at: -choice.options[at].cost)
            runs += map(run.then, options)
        elif is_broken(run):
            best = run
    return best
