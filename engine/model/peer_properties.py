"""Properties of protocols without a commander, in which each process starts with its own order."""

from collections.abc import Sequence

from engine.model.configuration import Configuration
from engine.model.properties import describe_decisions
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict


def unanimity(processes: Sequence[int]) -> Property:
    """Validity without a commander: if all processes start with the same order, none of them decides another.

    Traitors do not count. Crashed processes do, with their inputs and with decisions made before the crash.
    """

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        honest = [p for p in processes if p not in configuration.traitors]
        inputs = {model.inputs[p] for p in honest}
        if len(inputs) != 1:
            return PropertyVerdict(True, "they did not all start with the same order", stated=False)
        order = inputs.pop()
        for p in honest:
            if configuration.decisions[p] not in (None, order):
                text = model.machine.decision_text(configuration.decisions[p])
                return PropertyVerdict(False, f"{model.name(p)} {text} though all started with {order.upper()}")
        decided = [p for p in honest if configuration.decisions[p] is not None]
        text = describe_decisions(model, configuration, decided) if decided else "nobody has decided"
        premise = f"all started with {order.upper()}"
        return PropertyVerdict(True, f"{premise}: {text}", premise=premise)

    kept = "if all start with the same order, nobody decides differently"
    return Property(
        "validity", "always", judge, kept, "all start with the same order, and somebody decides differently"
    )


def uniformity(processes: Sequence[int]) -> Property:
    """Uniform agreement: no two of these processes decide differently, even if one crashes afterwards."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        first: dict[object, int] = {}
        for p in processes:
            if p not in configuration.traitors and configuration.decisions[p] is not None:
                first.setdefault(configuration.decisions[p], p)
        if len(first) < 2:
            return PropertyVerdict(True, "no two decisions differ, not even after crashes")
        two = [first[value] for value in model.machine.verdicts if value in first]
        decisions = []
        for p in two:
            down = " and then crashed" if p in configuration.crashed else ""
            decisions.append(f"{model.name(p)} {model.machine.decision_text(configuration.decisions[p])}{down}")
        return PropertyVerdict(False, ", ".join(decisions))

    kept = "all decisions are the same, even those of processes that crash later"
    broken = "two processes decide differently, even if one crashes later"
    return Property("uniform-agreement", "always", judge, kept, broken)
