"""The parameters of the services: the descriptions state the machines' own defaults."""

from typing import Any

import pytest

from engine.model.machine import Machine, Timing
from engine.model.play_out import play
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.protocols import PROTOCOLS

REQUIRED: dict[str, dict[str, Any]] = {
    "naming": {},
    "remote-call": {"style": "at-most-once"},
    "publish-subscribe": {},
    "lock-service": {},
    "landing-slots": {},
    "lamport-mutex": {"generals": 3},
    "ricart-agrawala": {"generals": 3},
}


@pytest.mark.parametrize("id", REQUIRED)
def test_documented_defaults_match_the_machines(id: str) -> None:
    protocol, required = PROTOCOLS[id], REQUIRED[id]
    built = [parameter for parameter in protocol.parameters if parameter.built]
    stated = {parameter.name: parameter.absent for parameter in built if parameter.name not in required}
    bare, full = protocol.build(**required), protocol.build(**required, **stated)
    assert vars(bare) == vars(full)
    assert {parameter.name for parameter in built if parameter.required} == set(required)


@pytest.mark.parametrize("id", REQUIRED)
def test_maximum_parameters_still_run(id: str) -> None:
    """With every number at its upper bound, a fair run still ends and keeps its properties."""
    protocol = PROTOCOLS[id]
    largest = {p.name: p.most for p in protocol.parameters if p.built and p.most is not None}
    fitting: dict[str, dict[str, Any]] = {
        "landing-slots": {"planes": (6, 6)},
        "naming": {"ttl": 30, "moves": 20, "register": 1},
        "publish-subscribe": {"late": 0, "quality": 2, "ordering": "total", "topics": 1},
    }
    army: Machine = protocol.build(**{**REQUIRED[id], **largest, **fitting.get(id, {})})
    timing = Rounds if army.timing is Timing.ROUNDS else Asynchronous
    model = timing(army, (None,) * army.processes)
    run = play(model, {})
    assert run.over
    broken = [p.name for p in army.properties() if not p.judge(model, run.now).holds]
    assert broken == []
