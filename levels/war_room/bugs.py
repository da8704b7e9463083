"""“Find a bug”: plants a mutant in a running cluster, and searches for a run that breaks it."""

from dataclasses import replace
from typing import Any, Final, NamedTuple

from engine.model.cluster.simulation import ClusterSimulation
from engine.model.transitions import Model
from engine.oracle.question import SearchLimits
from levels.format.clock_table import poke_text
from levels.war_room.cluster import ClusterGame
from levels.war_room.setting import Setting

CORRECT: Final = "none"

BUGS: Final[dict[str, dict[str, str]]] = {
    "raft": {
        "forget-vote": "A server that restarts forgets its vote, so it can vote twice in a term.",
        "vote-for-any-log": "A server votes even for a candidate whose log is behind its own.",
        "skip-log-check": "A follower appends an entry without checking the one before it.",
        "commit-old-terms": "A leader commits an older term's entry just because a majority has it.",
        "never-step-down": "A leader that hears of a later term keeps leading.",
    },
    "paxos": {
        "ignore-accepted": "A proposer proposes its own value even if another has been accepted.",
        "lowest-accepted": "A proposer adopts the value of the lowest reported ballot, not the highest.",
        "small-quorum": "A proposer waits for one acceptor fewer than a majority.",
        "accept-below-promise": "An acceptor accepts a ballot that it has promised to refuse.",
        "forget-at-restart": "An acceptor that restarts forgets what it has promised and accepted.",
        "lower-promise": "An acceptor lowers its promise when an outdated prepare arrives.",
        "promise-below-promise": "An acceptor answers an outdated prepare, but keeps its promise.",
    },
    "pbft": {
        "small-quorum": "A replica commits with f + 1 votes, where it needs 2f + 1.",
        "forget-prepared": "In a view change, a replica does not report what it has prepared.",
    },
}
"""Protocol -> mutant -> what it does wrong."""

_SMALL: Final[dict[str, tuple[str, dict[str, Any]]]] = {
    "raft": ("3 servers", {"servers": 3}),
    "paxos": ("2 rival proposers and 3 acceptors", {"inputs": ["attack", "retreat"]}),
    "pbft": ("4 replicas, of which R0 is a traitor", {"generals": 4, "traitors": [0]}),
}
"""The cluster to try if the player's own shows nothing."""


class BugFinding(NamedTuple):
    """The setting that plays a violation, if one was found, and what to tell the player first, if anything."""

    setting: Setting | None
    note: str = ""


def bugs_of(setting: Setting) -> dict[str, str]:
    """Mutant -> a sentence, for everything that can be searched. The last is the unchanged protocol."""
    return {
        **BUGS.get(setting.scenario["protocol"], {}),
        CORRECT: "The protocol as it is, with no planted bug.",
    }


def planted_bug(model: Model) -> str:
    """The name of the model's mutant, or ""."""
    mutant = getattr(model.machine, "mutant", CORRECT)
    return mutant if mutant in BUGS.get(model.machine.id, ()) else ""


def bug_as_cause(model: Model) -> str:
    """What the planted bug does, as a clause; "" if there is none, or if the cluster is unsafe without it."""
    machine: Any = model.machine
    bug = planted_bug(model)
    small_quorums = machine.id == "paxos" and min(machine.quorums) < machine.majority
    outnumbered = machine.id == "pbft" and len(model.faults.traitors) > machine.faults
    sentence = BUGS[machine.id][bug] if bug and not (small_quorums or outnumbered) else ""
    return sentence[:1].lower() + sentence[1:]


def find_bug(setting: Setting, mutant: str, limits: SearchLimits) -> BugFinding:
    """Search the player's cluster. If a mutant survives half of the states there, try a small cluster."""
    protocol = setting.scenario["protocol"]
    own = {key: value for key, value in setting.scenario.items() if key not in ("mutant", "mutants")}
    if mutant == CORRECT:
        return _search(setting, own, limits)
    half, (size, small) = replace(limits, states=limits.states // 2), _SMALL[protocol]
    ours, theirs = own | {"mutant": mutant}, {"protocol": protocol, "mutant": mutant} | small
    if _shape(ours) == _shape(theirs):
        return _search(setting, ours, limits)
    first = _search(setting, ours, half)
    if first.setting or not (found := _search(setting, theirs, half).setting):
        return first
    return BugFinding(found, f"Nothing was found in your cluster, but the bug shows with {size}.")


def _shape(scenario: dict[str, Any]) -> object:
    checked = Setting(scenario).checked.scenario
    return checked.machine.names, checked.traitors, checked.inputs


def _search(base: Setting, scenario: dict[str, Any], limits: SearchLimits) -> BugFinding:
    """The traitors act at random, and the player only watches."""
    traitors = Setting(scenario).checked.scenario.traitors
    clock = {key: value for key, value in (base.clock or {}).items() if key not in ("script", "latency")}
    title = f"Bug: {scenario['mutant']}" if "mutant" in scenario else ""
    setting = Setting(scenario, {f"traitor:{p}": "seeded" for p in traitors}, title=title, clock=clock)
    game = ClusterGame(setting)
    if not game.clock.safety:
        return BugFinding(None, "This protocol has no safety property that could be broken.")
    simulation = ClusterSimulation(game.clock, limits)
    if (found := simulation.find()) is None:
        return BugFinding(None, simulation.nothing_found)
    script = [{"at": time, "do": poke_text(poke, game.model.machine.names)} for time, poke in found.script]
    clock = clock | {"latency": list(found.latency), "script": script}
    return BugFinding(replace(setting, scenario=scenario | {"seed": found.seed}, clock=clock))
