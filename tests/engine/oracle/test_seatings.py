"""Choosing several seats: each solver against a search, and against the best of all traitor sets."""

from itertools import combinations, product
from math import comb
from typing import Any

import pytest

from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.answers import MAX_SETS, seatings
from engine.oracle.ask import ask
from engine.oracle.explore import explore
from engine.oracle.oral import interactive_consistency
from engine.oracle.oral import solver as oral
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.oracle.signed import solver as signed
from engine.oracle.theorems import pbft, reliable_broadcast
from engine.protocols import machine
from engine.protocols.pbft.machine import Pbft
from tests.engine.oracle.armies import army, asked
from tests.engine.protocols.pbft_helpers import army as replicas
from tests.soak import soak

CONDITIONS = ("agreement", "validity", "consistency")


def sealed(n: int, depth: int, traitors: tuple[int, ...] = (), **faults: Any) -> Model:
    """A model of SM(depth)."""
    built = machine("signed-messages", generals=n, depth=depth)
    return Rounds(built, (ATTACK, *(None,) * (n - 1)), Faults(traitors, **faults))


def equals(
    inputs: tuple[str, ...], traitors: tuple[int, ...] = (), default: Any = RETREAT, **faults: Any
) -> Model:
    """IC(1) among generals with these orders."""
    built = machine("interactive-consistency", generals=len(inputs), depth=1, default=default)
    return Rounds(built, inputs, Faults(traitors, **faults))


def replayed(question: Question, found: Answer, size: int) -> None:
    """Check with `apply` alone that the witness wins at its cost with this many traitors."""
    assert found.line is not None
    now = question.model.initial()
    for pick in found.line.picks:
        now = question.model.apply(now, pick)
    assert question.model.choice(now) is None
    assert question.reached(now)
    assert len(now.traitors) == size
    assert found.line.spent().get("lies", 0) == found.cost


# The seats themselves.


@pytest.mark.parametrize("seats", [(0, 1, 2, 3), (4, 2, 0)])
def test_each_seat_set_is_offered_once(seats: tuple[int, ...]) -> None:
    for takes in range(1, len(seats) + 1):
        model = army(5, 1, (1,) if 1 not in seats else (), seats=seats, takes=takes)
        found = [
            (seating, seating.taken(model, model.initial())) for seating in seatings(model, model.initial())
        ]
        assert [seating.seats for seating, _ in found] == list(combinations(seats, takes))
        for seating, now in found:
            assert now.traitors == tuple(sorted({*model.faults.traitors, *seating.seats}))
            assert model.seats_to_take(now) == 0
            assert [*seatings(model, now)] == [type(seating)((), ())]


def test_the_order_of_taking_seats_does_not_matter() -> None:
    model = army(4, 1, (), seats=(0, 1, 3), takes=2)
    one, other = Run(model).then(0, 1), Run(model).then(2, 0)
    assert one.now == other.now
    assert [entry.process for entry in other.journal if entry.kind == "seated"] == [3, 0]
    texts = [(choice.subject.text, [option.label for option in choice.options]) for choice in one.choices]
    assert texts == [("seat 1 of 2", ["C", "L1", "L3"]), ("seat 2 of 2", ["L1", "L3"])]
    assert Run(army(4, 1, (), seats=(0, 1, 3))).pending.subject.text == "your seat"


@pytest.mark.parametrize("takes", [0, -1, 3])
def test_no_more_seats_are_taken_than_there_are(takes: int) -> None:
    with pytest.raises(ValueError, match=f"cannot take {takes} of 2 seats"):
        army(4, 1, (), seats=(1, 2), takes=takes)


def test_one_set_of_each_kind_is_yielded() -> None:
    model = army(6, 1, (), seats=(3, 0, 1, 5), takes=2)
    found = seatings(model, model.initial(), lambda p: p == 0)
    assert [seating.seats for seating in found] == [(3, 0), (3, 1)]


def test_too_many_sets_are_refused() -> None:
    model = army(14, 0, (), seats=tuple(range(14)), takes=7)
    assert comb(14, 7) > MAX_SETS
    with pytest.raises(Unanswerable, match="more than 1,000 ways to take 7 of 14 seats"):
        next(seatings(model, model.initial()))
    assert ask(asked(model, "agreement")).cost == 1


def test_a_script_takes_its_listed_seats() -> None:
    model = army(5, 1, (), seats=(0, 1, 2, 3), takes=2)
    for seat, traitors in (((3, 1), (1, 3)), (2, (0, 2)), (None, (0, 1))):
        run, script = Run(model), Script(seat=seat)
        while (pending := run.pending) is not None and pending.subject.kind == "seat":
            run.extend(script.pick(run, pending))
        assert run.now.traitors == traitors


# Each solver against a search over all seats and messages.


def agrees(question: Question, found: Answer, size: int) -> None:
    """Check that the search agrees and that the witness wins."""
    searched = explore(question.start, question.reached, question.owners, question.cast, measure="lies")
    assert searched.verdict != "unknown"
    assert found.cost == searched.cost
    assert (found.verdict == "winnable") == (searched.verdict == "reached")
    if found.verdict == "winnable":
        replayed(question, found, size)


@pytest.mark.parametrize(
    ("n", "depth", "takes", "order"),
    [
        (3, 1, 2, ATTACK),
        (4, 1, 2, ATTACK),
        (4, 1, 2, RETREAT),
        (5, 0, 3, ATTACK),
        soak(5, 1, 2, ATTACK),
        soak(6, 0, 2, RETREAT),
    ],
)
def test_oral_messages_match_brute_force(n: int, depth: int, takes: int, order: str) -> None:
    model = army(n, depth, (), order, seats=tuple(range(n)), takes=takes)
    for about in ("agreement",) if depth and n > 4 else CONDITIONS:
        question = asked(model, about)
        agrees(question, oral.answer(question), takes)


def test_the_second_seat_remains_after_the_first_is_taken() -> None:
    start = Run(army(4, 1, (), seats=(0, 1, 2, 3), takes=2))
    costs = []
    for pick in range(4):
        question = asked(start.then(pick), "validity")
        found = oral.answer(question)
        agrees(question, found, 2)
        costs.append(found.cost)
    # With the commander's seat taken, validity no longer applies.
    assert costs == [None, 2, 2, 2]


def test_signed_messages_match_brute_force() -> None:
    for model in (sealed(4, 1, seats=(0, 1, 2, 3), takes=2), sealed(4, 1, seats=(2, 3, 0), takes=2)):
        question = asked(model, "agreement")
        agrees(question, signed.answer(question), 2)


@pytest.mark.soak
def test_interactive_consistency_matches_brute_force() -> None:
    question = asked(equals((ATTACK, RETREAT, RETREAT, ATTACK), seats=(0, 1, 3), takes=2), "validity")
    found = interactive_consistency.answer(question)
    agrees(question, found, 2)


# Against the best of all traitor sets, each solved separately.


def best(answers: list[Answer]) -> int | None:
    """The minimum cost; None if nothing wins."""
    return min((found.cost for found in answers if found.cost is not None), default=None)


@pytest.mark.soak
@pytest.mark.parametrize("default", [soak(RETREAT), (RETREAT, ATTACK, RETREAT, ATTACK, ATTACK, RETREAT)])
def test_six_generals_cost_as_much_as_the_best_traitor_set(default: Any) -> None:
    depths, verdicts = ((1, 2) if default == RETREAT else (1,)), set()
    for depth, takes, order, about in product(depths, (2, 3), (ATTACK, RETREAT), CONDITIONS):
        sets = combinations(range(6), takes)
        armies = [oral.answer(asked(army(6, depth, each, order, default), about)) for each in sets]
        question = asked(army(6, depth, (), order, default, seats=tuple(range(6)), takes=takes), about)
        found = oral.answer(question)
        assert found.cost == best(armies)
        verdicts.add(found.verdict)
        if found.verdict == "winnable":
            replayed(question, found, takes)
    assert verdicts == {"winnable", "impossible"}


def test_interactive_consistency_costs_as_much_as_the_best_traitor_set() -> None:
    inputs, default = (ATTACK, RETREAT, ATTACK, ATTACK, RETREAT), (RETREAT, RETREAT, ATTACK, RETREAT, ATTACK)
    for about, takes in product(("agreement", "validity"), (2, 3)):
        sets = combinations(range(5), takes)
        armies = [interactive_consistency.answer(asked(equals(inputs, each, default), about)) for each in sets]
        question = asked(equals(inputs, (), default, seats=tuple(range(5)), takes=takes), about)
        found = interactive_consistency.answer(question)
        assert found.cost == best(armies)
        replayed(question, found, takes)


def test_a_scripted_traitor_breaks_the_symmetry_of_seats() -> None:
    """It lies to just one lieutenant, so pairs of seats are not interchangeable."""
    cast = {"traitor:1": Script.of([Says(1, (0,), 2, RETREAT)])}
    owners = {"traitor:", *(f"traitor:{p}" for p in range(2, 6))}
    for about in CONDITIONS:
        sets = list(combinations(range(2, 6), 2))
        armies = [oral.answer(asked(army(6, 1, (1, *each)), about, owners, cast)) for each in sets]
        found = oral.answer(asked(army(6, 1, (1,), seats=(2, 3, 4, 5), takes=2), about, owners, cast))
        assert found.cost == best(armies) is not None
        assert found.line is not None
        assert 2 not in found.line.now.traitors


@pytest.mark.soak
def test_signed_messages_cost_as_much_as_the_best_traitor_set() -> None:
    for depth, takes, about in product((1, 2), (2, 3), ("agreement", "validity")):
        armies = [signed.answer(asked(sealed(6, depth, each), about)) for each in combinations(range(6), takes)]
        question = asked(sealed(6, depth, seats=tuple(range(6)), takes=takes), about)
        found = signed.answer(question)
        assert found.cost == best(armies)
        if found.verdict == "winnable":
            replayed(question, found, takes)


# Explanations when no seats help.


def test_the_proof_when_no_two_seats_help() -> None:
    seven = oral.answer(asked(army(7, 2, (), seats=tuple(range(7)), takes=2), "consistency"))
    assert (seven.verdict, seven.because.rule) == ("impossible", "two lemmas")
    assert any("2 yours" in line for line in seven.proof)
    covered = oral.answer(asked(army(5, 1, (), default=ATTACK, seats=(0, 1, 2), takes=2), "validity"))
    assert covered.proof == (
        "You cannot break it from any 2 seats: all ways to write your letters were tried, up to 3^7.",
    )
    first, *rest = signed.answer(asked(sealed(5, 2, seats=(0, 1, 2), takes=2), "agreement")).proof
    assert first == (
        "None of these seats helps, whichever 2 you take: C, L1 and L2. One lieutenant is as good as another."
    )
    assert {line.partition(":")[0] for line in rest} == {"C with L1", "L1 with L2"}


def test_a_stopped_search_gives_unknown() -> None:
    questions = [
        asked(army(7, 2, (), seats=tuple(range(7)), takes=3), "agreement"),
        asked(equals((ATTACK,) * 4, seats=(0, 1, 2), takes=2), "validity"),
    ]
    for question in questions:
        assert ask(question, SearchLimits(states=2)).verdict == "unknown"
        assert ask(question).verdict == "winnable"


# Quorum proofs count the seats still to be taken.


@pytest.mark.parametrize("takes", [1, 2, 3])
def test_quorums_count_every_seat(takes: int) -> None:
    chosen, there = Faults((5,), seats=(0, 1, 2, 3), takes=takes), Faults((0, 1, 2, 5)[: takes + 1])
    assert chosen.max_traitors == len(there.traitors) == takes + 1
    for n in (7, 10):
        pbfts = Pbft(n)
        assert pbft.proof(pbfts, "agreement", chosen) == pbft.proof(pbfts, "agreement", there)
        assert bool(pbft.proof(pbfts, "agreement", chosen)) == (3 * (takes + 1) < n)
        generals = machine("reliable-broadcast", generals=n)
        for about in ("agreement", "totality", "validity"):
            lines = reliable_broadcast.proof(generals, about, chosen)
            assert lines == reliable_broadcast.proof(generals, about, there)
            assert bool(lines) == (3 * (takes + 1) < n)


def test_equivocation_takes_the_primarys_seat() -> None:
    """The primary is chosen wherever it is in the list."""
    for seats, verdict in (((1, 0, 3), "winnable"), ((1, 2, 3), None)):
        model = replicas(Faults(seats=seats, takes=2))
        question = Question(Run(model), "agreement", False, frozenset({"traitor", "scheduler"}))
        if verdict is None:
            with pytest.raises(Unanswerable):
                pbft.answer(question)
            continue
        found = pbft.answer(question)
        assert found.verdict == verdict
        assert found.line is not None
        assert found.line.now.traitors == (0, 1)
        assert question.reached(found.line.now)
