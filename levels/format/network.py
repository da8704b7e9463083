"""`[scenario.network]`: the fields of `NetworkFaults`, with their types and bounds."""

from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any, Final, get_args

from engine.model.machine import Timing
from engine.model.network_faults import LinkCut, NetworkFaults, Overflow, Paid
from engine.model.protocol_spec import MAX_GENERALS, Parameter
from levels.format.io.problems import Problem, process_list_problems
from levels.format.parameter_values import (
    engine_value,
    parameter_problems,
    short_value,
    unknown_key,
    value_name,
)

_LAST: Final = MAX_GENERALS - 1
_ROUNDS: Final = 31

KNOBS: Final[tuple[Parameter, ...]] = (
    Parameter(
        "edges",
        "the pairs of processes with a link between them; default: all pairs",
        "rows",
        0,
        _LAST,
        placeholder="all pairs",
    ),
    Parameter(
        "cuts",
        "links that are down for some rounds",
        "rows",
        columns=(
            Parameter.number("a", "one end, a process number", 0, _LAST, required=True),
            Parameter.number("b", "the other end; -1 closes all roads of a", -1, _LAST, required=True),
            Parameter.number("since", "the first round in which it is closed", 1, _ROUNDS, absent=1),
            Parameter.number("until", "the last such round; 0 means forever", 0, _ROUNDS, absent=0),
        ),
    ),
    Parameter.number("delays", "how many messages the network may delay, in total", 0, 1000, absent=0),
    Parameter.number("delay", "how many rounds late a message can be", 1, _ROUNDS, absent=1),
    Parameter.number("rewrites", "how many messages the network may change, in total", 0, 1000),
    Parameter.number("replays", "how many messages from earlier days the network may replay", 0, 1000),
    Parameter.number(
        "capacity",
        "how many values a link carries each way in a round; default: no limit",
        1,
        10**6,
        placeholder="no limit",
    ),
    Parameter.one_of("overflow", "whether values beyond the capacity are lost or wait", get_args(Overflow)),
    Parameter.number("price", "the price of a messenger, in gold", 0, 10**6, absent=0),
    Parameter.number("purse", "how much gold the army has in total", 0, 10**9, absent=0),
    Parameter.one_of(
        "paid",
        "whether a messenger carries one value, or a packet of all values on a link in a round",
        get_args(Paid),
    ),
    Parameter(
        "mirrored", "the processes that write ATTACK for RETREAT, and the reverse", "processes", 0, _LAST
    ),
    Parameter.flag("marshalled", "whether everyone uses one encoding, so that “mirrored” has no effect"),
    Parameter("interpreters", "the pairs of processes with a translator between them", "rows", 0, _LAST),
)
_BY_NAME: Final = {knob.name: knob for knob in KNOBS}


def network_key_problems(value: Any) -> Iterator[Problem]:
    """Check each key on its own. Paths start at `[scenario]`."""
    if isinstance(value, NetworkFaults):
        return
    path = ("network",)
    if not isinstance(value, Mapping):
        yield Problem(path, f"{value_name(path)} must be a table, not {short_value(value)}")
        return
    for key, given in value.items():
        if key not in _BY_NAME:
            yield unknown_key((*path, key), tuple(_BY_NAME))
        else:
            yield from (problem.below(path) for problem in parameter_problems(_BY_NAME[key], given))


def parse_network(value: Any) -> NetworkFaults:
    if isinstance(value, NetworkFaults):
        return value
    given = {key: engine_value(_BY_NAME[key], item) for key, item in value.items()}
    if "cuts" in given:
        given["cuts"] = tuple(LinkCut(*row) for row in given["cuts"])
    return NetworkFaults(**given)


def keys_of(roads: NetworkFaults) -> dict[str, Any]:
    """Convert network settings to a table; the inverse of `parse_network`."""
    default = NetworkFaults()
    keys = {
        knob.name: value
        for knob in KNOBS
        if (value := getattr(roads, knob.name)) != getattr(default, knob.name)
    }
    if "cuts" in keys:
        keys["cuts"] = tuple(map(asdict, roads.cuts))
    return keys


def network_problems(roads: NetworkFaults, processes: int, timing: Timing) -> Iterator[Problem]:
    """Check network settings for unknown processes, and for settings that need rounds."""
    path = ("network",)
    for i, pair in enumerate(roads.edges or ()):
        yield from process_list_problems((*path, "edges", i), pair, processes, "general")
    for i, pair in enumerate(roads.interpreters):
        yield from process_list_problems((*path, "interpreters", i), pair, processes, "general")
    for i, cut in enumerate(roads.cuts):
        for end, process in (("a", cut.a), ("b", cut.b)):
            if process >= processes:
                yield from process_list_problems((*path, "cuts", i, end), (process,), processes, "general")
        if cut.a == cut.b:
            yield Problem((*path, "cuts", i, "b"), "a road connects two different generals")
    yield from process_list_problems((*path, "mirrored"), roads.mirrored, processes, "general")
    if timing is Timing.ASYNC:
        default = NetworkFaults(edges=roads.edges)
        for knob in KNOBS:
            if getattr(roads, knob.name) != getattr(default, knob.name):
                message = f"“{knob.name}” only works in protocols with rounds, and this one has none"
                yield Problem((*path, knob.name), message, key=True)
