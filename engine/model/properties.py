"""Properties of a run, such as agreement. Checking one gives a verdict with a one-sentence reason."""

from collections.abc import Sequence
from typing import Any

from engine.model.configuration import Configuration
from engine.model.machine import Timing
from engine.model.orders import ATTACK
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.grammar import join_names, with_verb


def name_range(names: Sequence[str]) -> str:
    """Consecutive names as a phrase: "L1 and L2", but "L1 to L9"."""
    return join_names(names) if len(names) < 4 else f"{names[0]} to {names[-1]}"


def describe_decisions(model: Model, configuration: Configuration, processes: Sequence[int]) -> str:
    """Summarise these processes' decisions: "L2 and L3 attack, L5 retreats"."""
    parts = []
    for value in model.machine.verdicts:
        names = [model.name(p) for p in processes if configuration.decisions[p] == value]
        if names:
            parts.append(f"{join_names(names)} {model.machine.decision_text(value, len(names) > 1)}")
    undecided = [model.name(p) for p in processes if configuration.decisions[p] is None]
    if undecided:
        parts.append(f"{with_verb(undecided, 'has', 'have')} not decided")
    return ", ".join(parts)


def _loyal_among(model: Model, configuration: Configuration, processes: Sequence[int]) -> list[int]:
    loyal = set(model.loyal(configuration))
    return [p for p in processes if p in loyal]


def agreement(
    processes: Sequence[int],
    kept: str = "all loyal lieutenants agree",
    broken: str = "two loyal lieutenants decide differently",
) -> Property:
    """Agreement (IC1): no two loyal processes among these decide differently."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = _loyal_among(model, configuration, processes)
        if len(loyal) < 2:
            who = "generals" if 0 in processes else "lieutenants"
            return PropertyVerdict(True, f"there are fewer than two loyal {who}", stated=False)
        decided = [p for p in loyal if configuration.decisions[p] is not None]
        first: dict[Any, int] = {}
        for p in decided:
            first.setdefault(configuration.decisions[p], p)
        if len(first) > 1:
            two = [first[value] for value in model.machine.verdicts if value in first]
            why = ", ".join(
                f"{model.name(p)} {model.machine.decision_text(configuration.decisions[p])}" for p in two
            )
            return PropertyVerdict(False, why)
        return PropertyVerdict(True, describe_decisions(model, configuration, loyal))

    return Property("agreement", "always", judge, kept, broken)


def validity(commander: int, processes: Sequence[int]) -> Property:
    """Validity (IC2): if the commander is loyal, every loyal process among these follows that order."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        if commander in configuration.traitors:
            return PropertyVerdict(True, "the commander is a traitor", stated=False)
        if commander in configuration.crashed:
            return PropertyVerdict(True, "the commander crashed", stated=False)
        order = model.inputs[commander]
        if order is None:
            return PropertyVerdict(True, "the commander was given no order", stated=False)
        loyal = _loyal_among(model, configuration, processes)
        if not loyal:
            return PropertyVerdict(True, "there is no loyal lieutenant", stated=False)
        wrong = [p for p in loyal if configuration.decisions[p] not in (None, order)]
        if wrong:
            did = model.machine.decision_text(configuration.decisions[wrong[0]], len(wrong) > 1)
            names = [model.name(p) for p in wrong]
            who = name_range(names) if wrong == list(range(wrong[0], wrong[-1] + 1)) else join_names(names)
            return PropertyVerdict(False, f"{who} {did} though the loyal commander said {order.upper()}")
        premise = f"the loyal commander said {order.upper()}"
        return PropertyVerdict(
            True, f"{premise}: {describe_decisions(model, configuration, loyal)}", premise=premise
        )

    kept = "every loyal lieutenant obeys a loyal commander"
    return Property("validity", "always", judge, kept, "a loyal lieutenant disobeys a loyal commander")


def consistency(parts: Sequence[Property]) -> Property:
    """The conjunction of several properties, such as IC1 and IC2."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        verdicts = [part.judge(model, configuration) for part in parts]
        for verdict in verdicts:
            if not verdict.holds:
                return verdict
        stated = [verdict for verdict in verdicts if verdict.stated]
        return stated[0] if stated else PropertyVerdict(True, verdicts[0].why, stated=False)

    kept = "all loyal lieutenants agree, and obey a loyal commander"
    broken = "two loyal lieutenants disagree, or one disobeys a loyal commander"
    return Property("consistency", "always", judge, kept, broken)


def termination(processes: Sequence[int]) -> Property:
    """Termination: every loyal process among these has decided by the end of the run."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = _loyal_among(model, configuration, processes)
        waiting = [model.name(p) for p in loyal if configuration.decisions[p] is None]
        if waiting:
            return PropertyVerdict(False, f"{with_verb(waiting, 'has', 'have')} not decided")
        when = f" by round {configuration.round}" if model.machine.timing is Timing.ROUNDS else ""
        return PropertyVerdict(True, f"everybody decided{when}")

    return Property("termination", "eventually", judge, "everybody decides", "somebody never decides")


def split(processes: Sequence[int]) -> Property:
    """Half of the loyal processes among these attack, and half retreat."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = _loyal_among(model, configuration, processes)
        attack = sum(configuration.decisions[p] == ATTACK for p in loyal)
        retreat = sum(configuration.decisions[p] not in (None, ATTACK) for p in loyal)
        return PropertyVerdict(attack == retreat > 0, f"{attack} attack, {retreat} retreat")

    kept = "the loyal lieutenants are split half and half"
    return Property("split", "sometimes", judge, kept, "the loyal lieutenants are not split half and half")


def lone_attacker(processes: Sequence[int]) -> Property:
    """Exactly one loyal process among these attacks, and at least one other does not."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = _loyal_among(model, configuration, processes)
        attack = [model.name(p) for p in loyal if configuration.decisions[p] == ATTACK]
        alone = len(attack) == 1 and len(loyal) > 1
        return PropertyVerdict(
            alone, f"{attack[0]} marches alone" if alone else describe_decisions(model, configuration, loyal)
        )

    kept = "one loyal lieutenant marches alone"
    return Property("lone", "sometimes", judge, kept, "no loyal lieutenant marches alone")


def find_property(model: Model, name: str) -> Property:
    """Look up a property by name. Raises KeyError if the protocol has no such property."""
    for candidate in model.machine.properties():
        if candidate.name == name:
            return candidate
    raise KeyError(name)
