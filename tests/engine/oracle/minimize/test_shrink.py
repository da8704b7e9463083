"""Minimisation preserves the outcome, is minimal and idempotent, and marks the events that matter."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Seeded, Silent
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.machine import Timing
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.minimize.named_picks import Deviation, DeviationRecorder
from engine.oracle.minimize.shrink import MinimizedRun, shortest
from engine.oracle.question import SearchLimits, Unanswerable
from engine.protocols import machine
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from tests.engine.oracle.armies import army, two_faced
from tests.soak import scaled, soak

A, R = ATTACK, RETREAT
LONG = SearchLimits(200_000)


@dataclass(frozen=True)
class Play:
    """A run that violates a property, its owners, and the expected size after minimisation."""

    name: str
    model: Callable[[], Model]
    broken: str
    cast: Mapping[str, Callable[[], Agent]]
    left: int

    @property
    def owners(self) -> frozenset[str]:
        return frozenset(self.cast)

    def run(self) -> Run[Configuration]:
        return play(self.model(), {owner: agent() for owner, agent in self.cast.items()})


def model(id: str, inputs: tuple[Any, ...] = (), under: Faults | None = None, /, **with_: Any) -> Model:
    built = machine(id, **with_)
    kind = Rounds if built.timing is Timing.ROUNDS else Asynchronous
    return kind(built, (*inputs, *(None,) * (built.processes - len(inputs))), under)


def seeded(seed: int) -> Callable[[], Agent]:
    return lambda: Seeded(seed)


PLAYS = [
    Play("oral", lambda: army(7, 1, (0, 6)), "agreement", {"traitor": seeded(1)}, 4),
    Play(
        "signed",
        lambda: model("signed-messages", (A,), Faults((0, 3)), generals=4, depth=1, seals="ed25519"),
        "agreement",
        {"traitor": seeded(10)},
        1,
    ),
    Play(
        "two generals",
        lambda: model("flooding-messengers", (A,), Faults(captures=None), copies=5),
        "agreement",
        {"network": seeded(19)},
        5,
    ),
    Play(
        "flood set",
        lambda: model("flood-set", (R, A, A), Faults(crashes=1), generals=3, faults=1, rounds=1),
        "agreement",
        {"scheduler": seeded(0)},
        1,
    ),
    Play(
        "ben-or",
        lambda: model("ben-or", (A, R, A), Faults(crashes=2), generals=3, faults=1, rounds=2, coin="parity"),
        "termination",
        {"scheduler": seeded(6)},
        2,
    ),
    Play(
        "paxos",
        lambda: model("paxos", (A, R), proposers=2, ballots=1, mutant="ignore-accepted"),
        "agreement",
        {"scheduler": seeded(27)},
        6,
    ),
    Play(
        "reliable broadcast",
        lambda: Asynchronous(ReliableBroadcast(3, 1), (A, None, None), Faults((2,))),
        "validity",
        {"traitor": Silent},
        2,
    ),
    Play(
        "pbft, two silent",
        lambda: model("pbft", (), Faults((0, 1)), generals=4, requests=1, views=1),
        "termination",
        {"traitor": Silent},
        1,
    ),
    Play(
        "pbft, crashes",
        lambda: model("pbft", (), Faults(crashes=2), generals=4, requests=1),
        "termination",
        {"scheduler": seeded(0)},
        1,
    ),
    Play("lock service", lambda: model("lock-service"), "no-overwrite", {"scheduler": seeded(5)}, 4),
    Play(
        "remote call",
        lambda: model("remote-call", (), Faults(captures=2), style="at-least-once"),
        "at-most-once",
        {"scheduler": seeded(0), "network": seeded(1)},
        1,
    ),
]


def outcome(model: Any, name: str) -> Callable[[Configuration], bool]:
    promise = find_property(model, name)
    return lambda now: not promise.judge(model, now).holds


@cache
def once(name: str) -> tuple[Run[Configuration], MinimizedRun]:
    """A named run and its minimised form, cached for several tests."""
    return short(next(case for case in PLAYS if case.name == name))


def short(case: Play, run: Run[Configuration] | None = None) -> tuple[Run[Configuration], MinimizedRun]:
    whole = run or case.run()
    return whole, shortest(whole, outcome(whole.model, case.broken), case.owners, {}, LONG)


def redone(case: Play, deeds: tuple[Deviation, ...], model: Any) -> Run[Configuration]:
    """The run with these deeds and honest picks elsewhere."""

    def mine(choice: Any) -> bool:
        return choice.owner in case.owners or choice.owner.partition(":")[0] in case.owners

    stage = DeviationRecorder(model, mine, lambda choice: choice.owner == "nature", {}, lambda: None, 10_000)
    return stage.replay(deeds).run


@pytest.mark.parametrize(
    "case", [soak(case) if case.name == "pbft, crashes" else case for case in PLAYS], ids=lambda case: case.name
)
def test_the_outcome_is_preserved_and_the_result_is_minimal(case: Play) -> None:
    whole, found = once(case.name)
    reached = outcome(whole.model, case.broken)
    assert reached(whole.now)
    assert found.run.over
    assert reached(found.run.now)
    assert (found.minimal, found.complete, len(found.deviations)) == (True, True, case.left)
    again = redone(case, found.deviations, whole.model)
    assert again.picks == found.run.picks
    for left_out in range(len(found.deviations)):
        fewer = (*found.deviations[:left_out], *found.deviations[left_out + 1 :])
        assert not reached(redone(case, fewer, whole.model).now)
    # The picks alone determine the run.
    assert reached(Run(whole.model, found.run.picks).now)


@pytest.mark.soak
@pytest.mark.parametrize(
    "case", [soak(case) if "pbft" in case.name else case for case in PLAYS], ids=lambda case: case.name
)
def test_minimising_is_idempotent_and_deterministic(case: Play) -> None:
    _, found = once(case.name)
    _, again = short(case)
    assert (again.run.picks, again.deviations, again.marks, again.matters) == (
        found.run.picks,
        found.deviations,
        found.marks,
        found.matters,
    )
    _, twice = short(case, found.run)
    assert (twice.run.picks, twice.marks) == (found.run.picks, found.marks)
    assert twice.matters == twice.marks


@pytest.mark.parametrize("case", PLAYS, ids=lambda case: case.name)
def test_there_is_a_mark_for_every_entry(case: Play) -> None:
    whole, found = once(case.name)
    assert (len(found.matters), len(found.marks)) == (len(whole.journal), len(found.run.journal))
    assert sum(found.matters) <= sum(found.marks)
    assert any(found.marks)


def left_of(found: MinimizedRun, run: Run[Any], marks: tuple[bool, ...]) -> list[tuple[str, int, int, Any]]:
    """The marked entries other than sends, as (kind, sender, receiver, content)."""
    rows = zip(run.journal, marks, strict=True)
    return [(e.kind, e.process, e.peer, e.payload) for e, mark in rows if mark and e.kind != "sent"]


def test_a_run_without_the_outcome_is_refused() -> None:
    """C sends L1 ATTACK and L2 RETREAT. Both see a tie and retreat, so nothing is violated."""
    model = army(3, 1, (0,), A)
    tied = play(model, {"traitor": two_faced(1, 3)})
    with pytest.raises(Unanswerable, match="does not end with the outcome"):
        shortest(tied, outcome(model, "agreement"), {"traitor"})


def test_lies_are_marked_with_their_messages_and_decisions() -> None:
    """n = 4 with two traitor lieutenants: their two lies to L1 change its decision and no other."""
    model = army(4, 1, (2, 3), A)
    run = play(model, {"traitor": Flip()})
    found = shortest(run, outcome(model, "validity"), {"traitor"})
    assert run.spent() == {"lies": 4} or len(run.choices) == 4
    whole = left_of(found, run, found.matters)
    assert [row[:3] for row in whole if row[0] == "altered"] == [("altered", 2, 1), ("altered", 3, 1)]
    assert [row[:3] for row in whole if row[0] == "delivered"] == [("delivered", 2, 1), ("delivered", 3, 1)]
    assert [row[1:] for row in whole if row[0] == "decided"] == [(1, -1, R)]
    assert len(whole) == 5


def test_captures_and_necessary_deliveries_are_marked() -> None:
    """In a message chain the last capture makes the difference, and the earlier messages had to arrive."""
    model = Rounds(machine("acknowledgements", depth=3), (A, None), Faults(captures=1))
    run = play(model, {"network": Script.of(capture=(3,))})
    found = shortest(run, outcome(model, "agreement"), {"network"})
    rows = left_of(found, run, found.matters)
    assert [row[0] for row in rows if row[0] != "decided"] == ["delivered", "delivered", "captured"]
    assert len([row for row in rows if row[0] == "decided"]) == 2


def test_a_necessary_lie_of_another_traitor_is_marked_but_kept() -> None:
    """L2 is the player and L3 is scripted. Without either one's lie, L1 obeys."""
    model = army(4, 1, (2, 3), A)
    fellow = Script.of([Says(3, (0,), 1, R), Says(3, (0,), 2, R)])
    run = play(model, {"traitor:2": Flip(), "traitor:3": fellow})
    found = shortest(run, outcome(model, "validity"), {"traitor:2"}, {"traitor:3": fellow})
    assert len(found.deviations) == 1
    lies = [row[:3] for row in left_of(found, run, found.matters) if row[0] == "altered"]
    assert lies == [("altered", 2, 1), ("altered", 3, 1)], "what he told his fellow is beside the point"


@pytest.mark.parametrize("seeds", [10, soak(40)])
def test_a_cast_that_would_now_differ_repeats_its_picks(seeds: int) -> None:
    """The other traitor was random, so its messages are replayed as recorded."""
    model = army(4, 1, (2, 3), A)
    for seed in range(seeds):
        run = play(model, {"traitor:2": Flip(), "traitor:3": Seeded(seed)})
        reached = outcome(model, "validity")
        if not reached(run.now):
            continue
        for cast in ({"traitor:3": Seeded(seed)}, {}, {"traitor:3": Silent()}):
            found = shortest(run, reached, {"traitor:2"}, cast)
            assert reached(found.run.now)
            assert len(found.deviations) == 1


def coins_of(run: Run[Any]) -> dict[str, str]:
    """Nature's choices and their outcomes."""
    rows = zip(run.choices, run.picks, strict=True)
    return {c.subject.text: c.options[pick].label for c, pick in rows if c.owner == "nature"}


@pytest.mark.soak
@pytest.mark.parametrize("seeds", [2, soak(6)])
def test_coin_outcomes_are_preserved(seeds: int) -> None:
    """Ben-Or with a fair coin: scheduler picks are removed, coins are kept, and a decisive one is marked."""
    model_ = model("ben-or", (A, R, A), generals=3, faults=1, rounds=2)
    coins = 0
    for seed in range(seeds):
        run = play(model_, {"scheduler": Seeded(seed), "nature": Seeded(seed + 1)})
        found = shortest(run, lambda now, end=run.now.decisions: now.decisions == end, {"scheduler"}, {}, LONG)
        assert found.run.now.decisions == run.now.decisions
        fell = coins_of(run)
        assert all(fell.get(coin, side) == side for coin, side in coins_of(found.run).items())
        rows = zip(found.run.journal, found.marks, strict=True)
        coins += sum(mark for entry, mark in rows if entry.kind == "answered")
    assert coins


def test_a_stopped_search_leaves_a_valid_run() -> None:
    case = PLAYS[0]
    whole = case.run()
    reached = outcome(whole.model, case.broken)
    seen = set()
    for states in (0, 1, 40, 60, 100, 200, 600, 200_000):
        found = shortest(whole, reached, case.owners, {}, SearchLimits(states))
        assert reached(found.run.now)
        assert len(found.matters) == len(whole.journal)
        assert found.minimal >= found.complete
        seen.add((found.minimal, found.complete))
    assert seen == {(False, False), (True, False), (True, True)}
    stopped = shortest(whole, reached, case.owners, {}, SearchLimits(10**6, stop=lambda: True))
    assert (stopped.run.picks, stopped.minimal) == (whole.picks, False)


def test_invalid_runs_are_refused() -> None:
    model = army(4, 1, (3,))
    with pytest.raises(Unanswerable, match="finished protocol run"):
        shortest(Run(model), lambda now: True, {"traitor"})


@pytest.mark.soak
@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.sampled_from([(4, 1, (2, 3)), (5, 1, (0, 4)), (6, 2, (0, 5)), (5, 2, (3, 4))]))
def test_minimised_random_lies_are_each_necessary(seed: int, setting: tuple[int, int, tuple[int, ...]]) -> None:
    """A second method: replay the remaining lies with a script, then again with each one missing."""
    n, m, traitors = setting
    model = army(n, m, traitors)
    run = play(model, {"traitor": Seeded(seed)})
    reached = outcome(model, "consistency")
    if not reached(run.now):
        return
    found = shortest(run, reached, {"traitor"}, {}, LONG)
    lies = [
        Says(choice.subject.process, choice.subject.path, choice.subject.receiver, choice.options[pick].label)
        for choice, pick in zip(found.run.choices, found.run.picks, strict=True)
        if pick != choice.honest
    ]
    assert found.run.spent().get("lies", 0) == len(lies) == len(found.deviations)
    assert reached(play(model, {"traitor": Script.of(lies)}).now)
    for left_out in range(len(lies)):
        fewer = lies[:left_out] + lies[left_out + 1 :]
        assert not reached(play(model, {"traitor": Script.of(fewer)}).now)
