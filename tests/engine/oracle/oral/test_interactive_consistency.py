"""The interactive consistency solver, checked against searches that do not split it into instances."""

from itertools import combinations, product
from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Loyal, Seeded, Silent, Split
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script, Tells
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle import search
from engine.oracle.ask import ask
from engine.oracle.oral import interactive_consistency
from engine.oracle.oral.interactive_consistency import Instance
from engine.oracle.oral.solver import fewest_lies
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.protocols import machine
from tests.engine.oracle.armies import army
from tests.soak import scaled, soak, soak_except

PROMISES = ("agreement", "validity")
TRAITORS = ((0,), (3,), (1, 2))


def equals(
    inputs: tuple[str, ...], depth: int, traitors: tuple[int, ...], default: Any = RETREAT, **faults: Any
) -> Model:
    """IC(depth) among generals with these orders."""
    built = machine("interactive-consistency", generals=len(inputs), depth=depth, default=default)
    return Rounds(built, inputs, Faults(traitors, **faults))


def asked(
    start: Model | Run[Configuration],
    about: str = "agreement",
    cast: dict[str, Agent] | None = None,
    owners: tuple[str, ...] = ("traitor",),
) -> Question:
    run = Run(start) if isinstance(start, Model) else start
    return Question(run, about, False, frozenset(owners), cast or {}, "lies")


def answered(question: Question, limits: SearchLimits | None = None) -> Answer:
    """The answer, with its witness replayed pick by pick."""
    found = interactive_consistency.answer(question, limits or SearchLimits())
    if found.verdict == "winnable":
        assert found.line is not None
        line, start = found.line, question.start
        assert line.picks[: len(start.picks)] == start.picks
        now = question.model.initial()
        for pick in line.picks:
            now = question.model.apply(now, pick)
        assert question.model.choice(now) is None
        assert question.reached(now)
        owners = {choice.owner for choice in line.choices if question.owns_choice(choice)}
        assert found.cost == line.spent(owners).get("lies", 0) - start.spent(owners).get("lies", 0)
    return found


@pytest.mark.parametrize("inputs", soak_except(product(ORDERS, repeat=3), (ATTACK, ATTACK, RETREAT)))
@pytest.mark.parametrize(("depth", "traitor"), product((0, 1), range(3)))
def test_three_generals_match_brute_force(inputs: tuple[str, ...], depth: int, traitor: int) -> None:
    defaults = (RETREAT, ATTACK, (ATTACK, RETREAT, ATTACK))
    for default, about in product(defaults, PROMISES):
        question = asked(equals(inputs, depth, (traitor,), default), about)
        ours, plain = answered(question), search.answer(question)
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)


@pytest.mark.soak
@settings(max_examples=scaled(20), deadline=None, derandomize=True)
@given(
    st.integers(0, 10**6), st.integers(6, 24), st.sampled_from([(0,), (3,), (1, 2)]), st.sampled_from(PROMISES)
)
def test_four_generals_match_the_search_from_random_positions(
    seed: int, picks: int, traitors: tuple[int, ...], about: str
) -> None:
    """Some messages have been sent, and the generic search tries all the rest if it can."""
    dice = Random(seed)
    inputs = tuple(dice.choice(ORDERS) for _ in range(4))
    run = Run(equals(inputs, 1, traitors, dice.choice(ORDERS)))
    for _ in range(picks * len(traitors) // 2):
        if run.pending is not None:
            run.extend(dice.randrange(len(run.pending.options)))
    question = asked(run, about)
    ours, plain = answered(question), search.answer(question, SearchLimits(600))
    if plain.verdict != "unknown":
        assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)
    assert ours.verdict in ("winnable", "impossible")


@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.integers(0, 10**6), st.sampled_from([(3, 1), (4, 1), (4, 0)]))
def test_other_traitors_strategies_are_predicted(seed: int, size: tuple[int, int]) -> None:
    """The player controls one traitor. The other has a fixed strategy, or a script for several instances."""
    n, depth = size
    dice = Random(seed)
    mine, fellow = dice.sample(range(n), 2)
    others = [p for p in range(n) if p not in (mine, fellow)]
    script = Script.of(
        [Says(fellow, (), others[0], dice.choice(ORDERS)), Says(fellow, (mine,), others[0], "silence")],
        tells=[Tells(fellow, dice.randrange(3), others[-1], dice.choice((*ORDERS, "silence")))],
    )
    agent = dice.choice((Loyal(), Silent(), Flip(), Split(), script))
    inputs = tuple(dice.choice(ORDERS) for _ in range(n))
    traitors = tuple(sorted((mine, fellow)))
    run = Run(equals(inputs, depth, traitors, dice.choice(ORDERS)))
    cast: dict[str, Agent] = {f"traitor:{fellow}": agent}
    for _ in range(dice.randrange(2) * 4 + 4 * (n == 4)):
        pending = run.pending
        if pending is not None:
            whole = pending.owner == f"traitor:{mine}"
            run.extend(dice.randrange(len(pending.options)) if whole else agent.pick(run, pending))
    for about in PROMISES:
        question = asked(run, about, cast, (f"traitor:{mine}",))
        ours, plain = answered(question), search.answer(question, SearchLimits(600))
        if plain.verdict != "unknown":
            assert (ours.verdict, ours.cost) == (plain.verdict, plain.cost)


@pytest.mark.parametrize("traitors", [(0,), (1, 3), (0, 1, 4)])
@pytest.mark.parametrize("depth", [1, 2])
def test_the_cost_is_that_of_the_cheapest_instance(depth: int, traitors: tuple[int, ...]) -> None:
    """Each general's order has its own instance of oral messages, with that general as the commander."""
    inputs = (ATTACK, RETREAT, RETREAT, ATTACK, ATTACK)
    for about in PROMISES:
        lies = []
        for root in range(5):
            instance = Instance.of(root, 5)
            assert instance.to_global(instance.to_local((4, 2, 0))) == (4, 2, 0)
            loyal = root not in traitors
            if loyal or about == "agreement":
                model = army(5, depth, tuple(sorted(instance.to_local(traitors))), inputs[root])
                lies.append(fewest_lies(model, None, "validity" if loyal else "agreement").lies)
        least = min((count for count in lies if count is not None), default=None)
        assert answered(asked(equals(inputs, depth, traitors), about)).cost == least


@pytest.mark.parametrize(("n", "m"), [(4, 1), (5, 1), soak(7, 2)])
def test_more_than_3m_generals_are_safe_and_the_proof_gives_the_numbers(n: int, m: int) -> None:
    """Theorem 1 of LSP for each order at once, for every choice of at most m traitors."""
    inputs = tuple(ORDERS[p % 2] for p in range(n))
    for traitors in combinations(range(n), m):
        for about in PROMISES:
            found = ask(asked(equals(inputs, m, traitors), about))
            assert (found.verdict, found.because.rule) == ("impossible", "two lemmas")
            assert found.proof[0] == found.because.text
            assert f"OM({m})" in found.proof[0]
            assert all(line.endswith(".") for line in found.proof)


def test_the_cheapest_seat_is_chosen() -> None:
    question = asked(equals((ATTACK, RETREAT, RETREAT), 1, (), seats=(0, 1)))
    ours, plain = answered(question), search.answer(question)
    assert (ours.verdict, ours.cost, ours.turn) == ("winnable", plain.cost, None)
    safe = asked(equals((ATTACK,) * 4, 1, (), seats=(0, 1)))
    assert answered(safe).verdict == "impossible"
    assert interactive_consistency.answer(safe, SearchLimits(2)).verdict == "unknown"


def test_a_finished_run_is_judged_directly() -> None:
    model = equals((ATTACK,) * 3, 1, (0,))
    plays = [Run(model).finish_honestly(), *(play(model, {"traitor": Seeded(seed)}) for seed in range(12))]
    seen = set()
    for question in map(asked, plays):
        found = answered(question)
        assert found.verdict == ("winnable" if question.reached(question.start.now) else "impossible")
        seen.add(found.verdict)
    assert seen == {"winnable", "impossible"}


def test_agreement_is_vacuous_for_one_loyal_general() -> None:
    model = equals((ATTACK, RETREAT, RETREAT), 1, (0, 1))
    for start in (Run(model), Run(model).finish_honestly()):
        assert answered(asked(start)).verdict == "vacuous"
        assert answered(asked(start, "validity")).verdict == "impossible"


def test_unsupported_questions_are_refused() -> None:
    inputs = (ATTACK, RETREAT, RETREAT)
    model = equals(inputs, 1, (0,))
    cases = [
        Question(Run(model), "agreement", True, frozenset({"traitor"}), {}, "lies"),
        Question(Run(model), "agreement", False, frozenset({"traitor"}), {}, "captures"),
        asked(equals(inputs, 1, (0,), captures=1)),
        asked(equals(inputs, 1, (0,), crashes=1)),
        asked(model, cast={"traitor": Seeded(1)}, owners=("network",)),
        asked(equals(inputs, 1, (), seats=(0, 1)), owners=("network",)),
        asked(army(4, 1, (3,))),
    ]
    for question in cases:
        with pytest.raises(Unanswerable):
            interactive_consistency.answer(question)
