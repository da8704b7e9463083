"""Every property of every shipped scenario can be queried, at the start and mid-game."""

from random import Random
from typing import Any, Final

import pytest

from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.agent import attack_measure
from engine.oracle.ask import ask
from engine.oracle.question import Answer, Question, SearchLimits
from engine.protocols import PROTOCOLS, machine
from levels.war_room import Sandbox
from levels.war_room.examples import example
from tests.soak import soak

STATES: Final = 3_000
FEWER: Final = 60
"""For what is known to stay open: there is no need to wait for it. What a theorem settles takes no more."""

UNKNOWN: Final[dict[str, tuple[str, ...]]] = {
    "information-levels": ("agreement", "validity", "termination"),
    "ben-or": ("cycle", "termination"),
    "longest-chain": ("finality",),
    "pbft": ("answered", "termination", "office"),
    "gossip-membership": ("accuracy", "completeness", "same-members"),
    "push-gossip": ("termination",),
}
"""What the oracle leaves open in one of the positions here. It may only become less."""


def positions(id: str) -> tuple[Run[Any], ...]:
    """The beginning of a shipped scenario, and where a seeded coin has brought it in three and nine picks."""
    shipped = example(id)
    assert shipped is not None
    model, dice = Sandbox(shipped.setting).model, Random(len(id))
    run: Run[Any] = Run(model)
    found = [run]
    for picks in (3, 9):
        run = run.then()
        while len(run.picks) < picks and run.pending is not None:
            run.extend(dice.randrange(len(run.pending.options)))
        found.append(run)
    return tuple(found)


def question(id: str, run: Run[Any], about: str) -> Question:
    """Whether the player, where his parts may misbehave, or else whoever may, can break a promise."""
    shipped = example(id)
    assert shipped is not None
    walking, model = Sandbox(shipped.setting).turns, run.model
    assert isinstance(model, Model)
    mine = frozenset(owner for owner in walking.owners if not owner.startswith("general"))
    enemies = mine or frozenset({"scheduler", "network", "traitor"})
    return Question(run, about, False, enemies, walking.cast, attack_measure(model))


def replays(asked: Question, found: Answer) -> bool:
    """Whether a line goes on from where it was asked, pick by pick, and ends where it was to end."""
    assert found.line is not None
    line, start, model = found.line, asked.start, asked.model
    now = model.initial()
    for pick in line.picks:
        now = model.apply(now, pick)
    begins = line.picks[: len(start.picks)] == start.picks
    return begins and model.choice(now) is None and asked.reached(now)


@pytest.mark.parametrize(
    "id", [soak(id) if id in ("pbft", "group-communication", "lock-service") else id for id in PROTOCOLS]
)
def test_every_property_from_three_positions(id: str) -> None:
    runs, open_ones = positions(id), set()
    for promise in question(id, runs[0], "").model.machine.properties():
        limits = SearchLimits(FEWER if promise.name in UNKNOWN.get(id, ()) else STATES)
        for run in runs:
            asked = question(id, run, promise.name)
            found = ask(asked, limits)
            assert found.because.text.endswith(".")
            if found.verdict == "winnable":
                assert replays(asked, found)
            elif found.verdict == "impossible":
                assert found.proof
            elif found.verdict == "unknown":
                open_ones.add(promise.name)
    assert open_ones == set(UNKNOWN.get(id, ()))


def test_validity_is_vacuous_without_an_order() -> None:
    """No scenario does this, but a model can. Validity is then vacuous, and no exception is raised."""
    rumour = Rounds(machine("push-gossip", generals=3, rounds=1), (None,) * 3, Faults(captures=1))
    asked = Question(Run(rumour), "validity", False, frozenset({"network", "nature"}), {}, "captures")
    assert ask(asked).verdict == "vacuous"
