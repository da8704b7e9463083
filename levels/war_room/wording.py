"""The examples and error messages of the war room's form."""

from collections.abc import Sequence
from functools import reduce
from operator import getitem
from typing import Any

from engine.model.protocol_spec import Parameter
from levels.format.io.problems import Problem
from levels.format.parameter_values import parameter_problems, short_value
from levels.phrases import format_sentence
from levels.war_room.examples import example
from levels.war_room.labels import field_label
from levels.war_room.typed import format_value, takes_names


def example_text(protocol: str, parameter: Parameter, names: Sequence[str]) -> str:
    """A value as it can be typed: the one in the protocol's example, or else a small one."""
    found = example(protocol)
    value = found.setting.scenario.get(parameter.name) if found else None
    return format_value(parameter, value or parameter.absent or _sample(parameter, len(names)), names)


def _sample(parameter: Parameter, processes: int) -> Any:
    match parameter.kind:
        case "number":
            return min(max(parameter.least or 0, 1), 1 if parameter.most is None else parameter.most)
        case "numbers":
            return [max(parameter.least or 0, 1)] * 2
        case "processes":
            return [1, 2][: max(1, processes - 1)]
        case "rows" if parameter.columns:
            return [{column.name: at for at, column in enumerate(parameter.columns)}]
        case "rows":
            return [[0, 1], [1, 2]][: max(1, processes - 1)]
        case "flag":
            return True
        case _:
            return parameter.words[-1] if parameter.words else "attack"


def advice(
    protocol: str, parameter: Parameter, value: Any, error: str, names: Sequence[str], sample: str
) -> str:
    """Reword an error that is meant for a scenario file, and add an example."""
    if parameter.kind == "number" and isinstance(value, int):
        # The message states the bounds, and an example could contradict another field.
        return error
    label = field_label(protocol, parameter.name)
    problems = parameter_problems(parameter, value)
    problem = next((each for each in problems if each.message == error), Problem((), error))
    lacks_column = problem.missing in problem.path
    wrong = reduce(getitem, problem.path[1:], value) if problem.expected else None
    if problem.expected == "number" and isinstance(wrong, str) and names and takes_names(parameter):
        known = f"{names[0]} to {names[-1]}, or 0 to {len(names) - 1}"
        error = f"there is no process {short_value(wrong)}: use {known}"
    elif parameter.columns and (problem.expected == "table" or lacks_column or value is None):
        error = f"write each entry as {':'.join(column.name for column in parameter.columns)}"
    elif problem.expected == "list" and parameter.kind == "rows":
        error = "a link connects two processes"
    return f"{format_sentence(error.replace(f'“{parameter.name}”', f'“{label}”'))} Example: {sample}"
