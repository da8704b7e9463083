"""Swapping generals preserves the runs and par of random levels, in every protocol that allows it."""

from random import Random
from typing import Any

import pytest

from engine.model.play_out import play as play_out
from engine.model.scripted_agents import ScriptError
from engine.protocols import PROTOCOLS
from levels.course.exchange import Exchange, NotExchangeable
from levels.course.variants import answers
from levels.format.build_model import build
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.format.load import loads
from levels.stage.playable import stage_agents
from tests.soak import times_scale

HEAD = {"format": 1, "id": "a", "title": "A", "source": "s", "idea": "i", "theorem": "t"}
ORDERS = ("attack", "retreat")


def _level(random: Random) -> dict[str, Any]:
    """A level of three to five generals, perhaps with a scripted traitor and a closed road."""
    protocol = random.choice([id for id, spec in PROTOCOLS.items() if spec.symmetric_from is not None])
    size = random.randint(3, 5)

    def orders() -> list[str]:
        return [random.choice(ORDERS) for _ in range(size)]

    scenario: dict[str, Any] = {"protocol": protocol, "generals": size}
    data = {**HEAD, "text": {"before": "b", "won": "w"}, "scenario": scenario}
    if random.random() < 0.3:
        scenario["default"] = orders()
    if protocol in ("flood-set", "early-deciding"):
        faults = random.randint(1, min(2, size - 1))
        scenario |= {
            "faults": faults,
            "rounds": random.randint(1, faults + 1),
            "crashes": faults,
            "inputs": orders(),
        }
        goal = {"break": random.choice(["agreement", "validity"]), "measure": "crashes"}
        return {**data, "player": {"role": "scheduler"}, "goal": goal}
    if protocol != "majority-vote":
        scenario["depth"] = random.randint(1, 2)
    scenario |= (
        {"inputs": orders()} if protocol == "interactive-consistency" else {"order": random.choice(ORDERS)}
    )
    *others, mine = scenario["traitors"] = sorted(random.sample(range(size), random.randint(1, 2)))
    if size == 4 and random.random() < 0.3:
        roads = [[a, b] for a in range(size) for b in range(a)]
        roads.remove(random.choice(roads))
        scenario["network"] = {"edges": roads}
    for other in others:
        lines = [
            _line(random, protocol, other, to) for to in range(size) if to != other and random.random() < 0.6
        ]
        data["cast"] = {f"traitor:{other}": {"agent": "script", "says": lines} if lines else {"agent": "flip"}}
    goal = {"break": random.choice(["agreement", "validity"]), "measure": "lies"}
    return {**data, "player": {"role": "traitor", "seats": [mine]}, "goal": goal}


def _line(random: Random, protocol: str, speaker: int, to: int) -> dict[str, Any]:
    if protocol == "signed-messages":
        said = random.choice([["attack"], ["retreat"], []])
        return {"general": speaker, "round": 2 if speaker else 1, "to": to, "orders": said}
    word = {"general": speaker, "to": to, "order": random.choice([*ORDERS, "silence"])}
    return word | ({"heard": [0] if speaker else []} if protocol == "oral-messages" else {"round": 1})


def _decisions(level: Level) -> tuple[object, ...]:
    (stage,) = level.stages
    return play_out(build(stage.scenario, None, stage.cast), stage_agents(stage, 0)).now.decisions


def _exchanged(seed: int) -> bool:
    """Exchange the generals of a random level, and compare. Returns False if there is no such level."""
    random = Random(seed)
    try:
        level = loads(toml_text(_level(random)))
        exchange, done = Exchange(level), _decisions(level)
    except LevelErrors, NotExchangeable, ScriptError:
        return False
    seats = list(range(exchange.size))
    for group in exchange.groups:
        for old, new in zip(group, random.sample(group, len(group)), strict=True):
            seats[old] = new
    other = loads(toml_text(exchange.data(seats)))
    assert [_decisions(other)[seats[p]] for p in range(exchange.size)] == list(done), seed
    found = answers(level), answers(other)
    # A search that gives up may do so on other seats first.
    assert found[0] == found[1] or ("unknown", None) in (*found[0], *found[1]), seed
    return True


@pytest.mark.soak
def test_swapping_seats_preserves_random_levels():
    seeds = range(times_scale(400))
    assert sum(map(_exchanged, seeds)) >= 0.52 * len(seeds)
