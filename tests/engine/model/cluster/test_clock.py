"""Every asynchronous protocol under the clock, with and without random pokes."""

from dataclasses import replace
from random import Random

import pytest

from engine.model.agents import Loyal, Seeded
from engine.model.cluster.clock import poke
from engine.model.cluster.moment import HOLD, Poke
from engine.model.machine import Timing
from engine.model.run import Run
from levels.war_room import ready_made, setting_of_file
from tests.engine.model.cluster.clocks import clock_for, play, random_script, run_to
from tests.soak import soak

EXAMPLES = sorted(ready_made.FOLDER.with_name("scenarios").glob("*.toml"))

SAFE = {
    "ben-or": {"coin": "fair"},
    "lamport-mutex": {"fifo": True, "entries": 2},
    "landing-slots": {"rule": "own"},
    "paxos": {},
    "pbft": {},
    "raft": {},
    "reliable-broadcast": {},
    "ricart-agrawala": {},
}
"""The protocols that are safe under all faults, with the keys that their examples need for that."""

PROTOCOLS = (*SAFE, "group-communication", "heartbeats", "lock-service", "publish-subscribe", "remote-call")


@pytest.mark.soak
def test_no_asynchronous_protocol_is_left_out():
    scenarios = (setting_of_file(path).checked.scenario for path in EXAMPLES)
    assert {each.protocol for each in scenarios if each.machine.timing is Timing.ASYNC} == set(PROTOCOLS)


@pytest.mark.parametrize("seed", [0, *map(soak, range(1, 10))])
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_without_pokes_an_example_keeps_every_promise(protocol, seed):
    clock = clock_for(protocol, seed)
    moment = play(clock, 1_300)
    promised = [each for each in clock.model.machine.properties() if each.promised and each.kind != "sometimes"]
    assert moment.violations == ()
    assert [each.name for each in promised if not each.judge(clock.model, moment.now).holds] == []
    assert not any(getattr(state, "suspects", None) for state in moment.now.states)
    assert protocol != "pbft" or {state.view for state in moment.now.states} == {0}


@pytest.mark.parametrize("seed", [0, *map(soak, range(1, 15))])
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_run_with_random_pokes(protocol, seed):
    """It is legal, does not depend on where it pauses, respects partitions, and is safe if it should be."""
    clock = replace(clock_for(protocol, seed, **SAFE.get(protocol, {})), cast={"traitor": Seeded(0)})
    end, gap = (2_000, 80) if seed % 2 else (400, 25)
    script, run, random = random_script(clock, end, gap), Run(clock.model), Random(seed)
    stepping = replace(clock, on_pick=run.extend)
    moment, doomed, seen = stepping.start(), set(), 0
    for time in sorted({end, *(cue.time for cue in script), *(random.randrange(end) for _ in range(20))}):
        # The pokes of this millisecond come one by one, so that the sides are known for each event.
        for played in range(moment.cues, sum(cue.time <= time for cue in script) + 1):
            sides = moment.sides
            moment = run_to(stepping, moment, time, script[:played])
            for entry in run.journal[seen:]:
                if entry.kind == "sent" and sides[entry.process] != sides[entry.peer]:
                    doomed.add(entry.serial)
                assert entry.kind != "delivered" or entry.serial not in doomed
                assert entry.kind != "captured" or entry.serial in doomed
            seen = len(run.journal)
            doomed |= {m.serial for m in run.now.wire if moment.sides[m.sender] != moment.sides[m.receiver]}
            if moment.last_poke and moment.last_poke.poke.kind == "drop":
                doomed.add(moment.last_poke.poke.target)
            assert run.now == moment.now
    assert moment == run_to(clock, clock.start(), end, script)
    assert protocol not in SAFE or moment.violations == ()


def test_a_timeout_also_fires_a_request_that_has_a_duration():
    clock = clock_for("landing-slots")
    moment = play(clock, 20, (10, "timeout North"), (10, "request South"))
    assert [each.name for each in moment.violations] == [clock.safety[0].name]


@pytest.mark.soak
@pytest.mark.parametrize("protocol", ["lamport-mutex", "raft"])
def test_a_held_message_arrives_later_and_keeps_those_behind_it_on_a_fifo_link(protocol):
    clock = clock_for(protocol, **SAFE[protocol])
    moment, held = clock.start(), 0
    for step in range(120):
        if moment.now.wire and step % 2 == 0:
            serial = moment.now.wire[0].serial
            before, held = moment.flights[serial].end, held + 1
            moment = poke(clock, moment, Poke("hold", serial))
            assert moment.flights[serial].end == before + HOLD
        moment = clock.run_until(moment, clock.next_time(moment) or moment.time)
    assert held > 2
    assert not moment.violations


def test_a_loyal_nature_is_not_random():
    picks = []
    for seed in range(6):
        clock = replace(clock_for("ben-or", seed, coin="fair"), cast={"nature": Loyal()})
        run = Run(clock.model)
        play(replace(clock, on_pick=run.extend), 150)
        picks += [pick for choice, pick in zip(run.choices, run.picks, strict=True) if choice.owner == "nature"]
    assert len(picks) > 3
    assert set(picks) == {0}
