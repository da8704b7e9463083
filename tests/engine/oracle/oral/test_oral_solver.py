"""The oral-messages solver: published pars, explanations, and random positions against a search."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Cast, Flip, Loyal, Seeded, Silent, Split
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script, Tells
from engine.model.timing.synchronous import Rounds
from engine.oracle.explore import explore
from engine.oracle.oral.knapsack import Condition
from engine.oracle.oral.solver import answer, attack_hint, fewest_lies
from engine.oracle.question import Answer, Question, SearchLimits, Unanswerable
from engine.protocols import machine
from tests.engine.oracle.armies import army, asked, two_faced
from tests.soak import scaled

IMPOSSIBLE, VACUOUS = "impossible", "vacuous"
CONDITIONS: tuple[Condition, ...] = ("agreement", "validity", "consistency")
BOTH = (ATTACK, RETREAT)

PARS: list[tuple[int, int, tuple[int, ...], tuple[str, ...], int | str, int | str]] = [
    # n, m, traitors, orders, agreement, validity
    (3, 1, (0,), BOTH, IMPOSSIBLE, VACUOUS),
    (3, 1, (1,), (ATTACK,), VACUOUS, 1),
    (3, 1, (2,), (ATTACK,), VACUOUS, 1),
    (3, 1, (2,), (RETREAT,), VACUOUS, IMPOSSIBLE),
    (4, 1, (0,), BOTH, IMPOSSIBLE, VACUOUS),
    (4, 1, (1,), BOTH, IMPOSSIBLE, IMPOSSIBLE),
    (4, 1, (3,), BOTH, IMPOSSIBLE, IMPOSSIBLE),
    (4, 2, (3,), (ATTACK,), 2, 2),
    (7, 1, (0, 6), (ATTACK,), 3, VACUOUS),
    (7, 1, (0, 6), (RETREAT,), 4, VACUOUS),
    (7, 1, (5, 6), BOTH, IMPOSSIBLE, IMPOSSIBLE),
    (8, 1, (0, 1), (ATTACK,), 4, VACUOUS),
    (6, 2, (0, 5), BOTH, IMPOSSIBLE, VACUOUS),
    (6, 2, (4, 5), (ATTACK,), 6, 6),
    (6, 2, (4, 5), (RETREAT,), IMPOSSIBLE, IMPOSSIBLE),
    (6, 3, (4, 5), (ATTACK,), 8, 8),
    (7, 2, (0, 6), BOTH, IMPOSSIBLE, VACUOUS),
    (7, 2, (5, 6), BOTH, IMPOSSIBLE, IMPOSSIBLE),
    (7, 3, (5, 6), (ATTACK,), 12, 12),
    (7, 2, (0, 5, 6), (ATTACK,), 5, VACUOUS),
    (7, 2, (4, 5, 6), (ATTACK,), 9, 9),
]


def said_of(found: Answer) -> int | str:
    """The cost, or the verdict if there is none."""
    return found.verdict if found.cost is None else found.cost


def replayed(question: Question, found: Answer) -> None:
    """Check a witness by playing it with a script of its lies."""
    assert found.line is not None
    assert found.line.over
    assert found.line.picks[: len(question.start.picks)] == question.start.picks
    assert question.reached(found.line.now)
    # The same picks, through `apply` alone.
    now = question.model.initial()
    for pick in found.line.picks:
        now = question.model.apply(now, pick)
    assert now == found.line.now
    owners = {choice.owner for choice in found.line.choices if question.owns_choice(choice)}
    paid = found.line.spent(owners).get("lies", 0) - question.start.spent(owners).get("lies", 0)
    assert paid == found.cost


@pytest.mark.parametrize(("n", "m", "traitors", "orders", "agreement", "validity"), PARS)
def test_the_published_pars_are_exact(
    n: int, m: int, traitors: tuple[int, ...], orders: tuple[str, ...], agreement: object, validity: object
) -> None:
    for order in orders:
        for condition, expected in (("agreement", agreement), ("validity", validity)):
            question = asked(army(n, m, traitors, order), condition)
            found = answer(question)
            assert said_of(found) == expected
            if found.verdict == "winnable":
                replayed(question, found)
            assert bool(found.proof) == (found.verdict == "impossible")


def test_slide_24_scripted_commander() -> None:
    cast = {"traitor:0": two_faced(4, 8)}
    as_l7 = answer(asked(army(8, 1, (0, 7)), "agreement", {"traitor:7"}, cast))
    as_l1 = asked(army(8, 1, (0, 1)), "agreement", {"traitor:1"}, cast)
    assert as_l7.verdict == IMPOSSIBLE
    assert said_of(answer(as_l1)) == 1
    replayed(as_l1, answer(as_l1))
    another_round = answer(asked(army(8, 2, (0, 1)), "agreement", {"traitor:1"}, cast))
    assert another_round.verdict == IMPOSSIBLE


def test_the_seat_may_be_chosen() -> None:
    question = asked(army(3, 1, (), seats=(0, 1, 2)), "consistency")
    found = answer(question)
    assert said_of(found) == 1
    assert found.line is not None
    assert found.line.now.traitors == (1,)
    replayed(question, found)
    four = answer(asked(army(4, 1, (), seats=(0, 1, 2, 3)), "consistency"))
    assert four.verdict == IMPOSSIBLE
    assert four.because.rule == "two lemmas"


def test_another_agent_may_take_the_seat() -> None:
    model = army(3, 1, (), seats=(0, 1, 2))
    for seat, verdict in ((0, "vacuous"), (2, "winnable")):
        cast = {"traitor": Script(seat=seat)}
        found = answer(asked(model, "validity", {f"traitor:{seat}"}, cast))
        assert found.verdict == verdict


# Explanations.


def test_the_text_of_an_answer() -> None:
    assert answer(asked(army(7, 1, (0, 6)), "agreement")).because.text == "3 lies do it; look at L1, L2."
    assert answer(asked(army(3, 1, (2,)), "validity")).because.text == "1 lie does it; look at L1."
    vacuous = answer(asked(army(4, 1, (0,)), "validity"))
    assert vacuous.because.text == "It does not apply here: the commander is a traitor."
    start = Run(army(3, 1, (2,)))
    told = start.then(1)
    assert answer(asked(told, "validity")).because.text == "The goal has already been reached."
    assert said_of(answer(asked(told, "validity"))) == 0
    missed = answer(asked(start.then(0), "validity"))
    assert missed.proof == ("All letters have been sent, and the guarantee holds.",)


def test_impossibility_is_proved_by_the_two_lemmas_with_numbers() -> None:
    found = answer(asked(army(4, 1, (3,)), "validity"))
    assert found.because.rule == "two lemmas"
    assert found.proof == (
        "The loyal commander says ATTACK. Each loyal tent counts 3 votes on it: 2 honest,"
        " which you cannot change, and 1 yours; the truth wins.",
    )
    assert found.because.text == found.proof[0]


def test_behaviours_are_counted_where_the_lemmas_fail() -> None:
    cast = {"traitor:0": two_faced(4, 8)}
    found = answer(asked(army(8, 1, (0, 7)), "agreement", {"traitor:7"}, cast))
    assert found.because.rule == "every behaviour covered"
    assert found.proof == ("All 3^6 ways to write your 6 letters were checked: none breaks it.",)
    start = Run(army(7, 1, (0, 6)))
    honest = start.then(*(0,) * 9)
    assert answer(asked(honest, "agreement")).proof == (
        "All 3^2 ways to write your 2 letters were checked: none breaks it.",
    )
    assert answer(asked(honest.then(0), "agreement")).proof == (
        "All 3 ways to write your last letter were checked: none breaks it.",
    )
    nobody = answer(asked(army(7, 1, (0, 6)), "agreement", (), {"traitor": Loyal()}))
    assert nobody.proof == ("You have no letters left to send, and the guarantee holds.",)
    seats = answer(asked(army(5, 1, (1,), default=ATTACK, seats=(0, 2)), "validity"))
    assert seats.proof == (
        "You cannot break it from any seat: all ways to write your letters were tried, up to 3^7.",
    )


def test_a_winnable_question_has_a_hint() -> None:
    assert attack_hint(asked(army(4, 1, (3,)), "validity")) is None
    assert attack_hint(asked(army(3, 1, (2,)), "validity")) == (
        "The loyal commander says ATTACK. Each loyal tent counts 2 votes on it: 1 honest,"
        " which you cannot change, and 1 yours; a tie, which counts as RETREAT: lies can win."
    )
    seen_by_one = asked(army(8, 1, (0, 1)), "agreement", {"traitor:1"}, {"traitor:0": two_faced(4, 8)})
    assert (
        attack_hint(seen_by_one)
        == "A traitor lieutenant is the last to speak: each tent believes what it hears."
    )


def test_no_measure_gives_no_cost() -> None:
    model = army(7, 1, (0, 6))
    found = answer(Question(Run(model), "agreement", False, frozenset({"traitor"})))
    assert (found.verdict, found.cost) == ("winnable", None)
    assert found.line is not None


# Unsupported questions.


def test_faults_other_than_lies_are_refused() -> None:
    signed = machine("signed-messages", generals=4, depth=1)
    inputs = (ATTACK, None, None, None)
    om = machine("oral-messages", generals=4, depth=1)
    others = [
        Rounds(signed, inputs, Faults((3,))),
        Rounds(om, inputs, Faults((3,), captures=1)),
        Rounds(om, inputs, Faults((3,), captures=None)),
        Rounds(om, inputs, Faults((3,), crashes=1)),
        Rounds(om, inputs, Faults((3,), roads=NetworkFaults(delays=1))),
        Rounds(om, inputs, Faults((3,)), held=(1,)),
    ]
    for model in others:
        with pytest.raises(Unanswerable):
            answer(asked(model, "agreement"))
    plain = Run(army(4, 1, (3,)))
    for question in (
        Question(plain, "agreement", True, frozenset({"traitor"}), {}, "lies"),
        Question(plain, "split", False, frozenset({"traitor"}), {}, "lies"),
        Question(plain, "agreement", False, frozenset({"traitor"}), {}, "captures"),
    ):
        with pytest.raises(Unanswerable):
            answer(question)


def test_a_stateful_traitor_is_refused() -> None:
    model = army(4, 1, (2, 3))
    cast = {"traitor:2": Seeded(1)}
    for refused in (answer, attack_hint):
        with pytest.raises(Unanswerable):
            refused(asked(model, "agreement", {"traitor:3"}, cast))
    with pytest.raises(Unanswerable):
        fewest_lies(model, seats=(3,), cast=cast)
    with pytest.raises(Unanswerable):
        answer(asked(army(4, 1, (), seats=(2, 3)), "agreement", {"traitor:3"}, {"traitor": Seeded(1)}))


def test_a_stopped_search_gives_unknown() -> None:
    question = asked(army(7, 2, (0, 5, 6)), "agreement")
    found = answer(question, SearchLimits(states=2))
    assert (found.verdict, found.because.rule, found.states) == ("unknown", "limit", 3)
    seats = asked(army(7, 2, (5, 6), seats=(0, 4)), "agreement")
    assert answer(seats, SearchLimits(states=2)).verdict == "unknown"
    assert said_of(answer(question)) == 5


# Any position.

HABITS: list[Agent] = [Loyal(), Silent(), Flip(), Split()]


@st.composite
def positions(draw: st.DrawFn) -> Question:
    """A small model partway through a run, with other traitors and one or two seats for the player."""
    n, m = draw(st.sampled_from([(3, 1), (4, 1), (4, 2), (5, 1)]))
    default = draw(st.one_of(st.sampled_from(ORDERS), st.tuples(*[st.sampled_from(ORDERS)] * n)))
    seats = draw(st.permutations(range(n)))
    count = draw(st.integers(1, 2 if (n, m) in ((4, 1), (5, 1)) else 1))
    traitors, chosen = tuple(sorted(seats[:count])), tuple[int, ...]()
    if draw(st.booleans()) and draw(st.booleans()):
        traitors, chosen = traitors[1:], tuple(seats[count - 1 : count + 1])
    model = army(n, m, traitors, draw(st.sampled_from(BOTH)), default, seats=chosen)
    fellow = draw(st.sampled_from([None, *traitors]))
    cast: Cast = {}
    owners = {"traitor"}
    if fellow is not None:
        owners = {f"traitor:{p}" for p in range(n) if p != fellow} | {"traitor:"}
        cast = {f"traitor:{fellow}": draw(st.one_of(st.sampled_from(HABITS), scripts(fellow, n)))}
    run = Run(model)
    question = asked(run, draw(st.sampled_from(CONDITIONS)), owners, cast)
    for _ in range(draw(st.integers(0, 6))):
        if run.pending is None:
            break
        run = run.then(draw(st.integers(0, len(run.pending.options) - 1)))
    return question.at(run)


def scripts(fellow: int, n: int) -> st.SearchStrategy[Script]:
    """A short traitor script, by path or by round."""
    words = st.sampled_from([*ORDERS, "silence", "nonsense"])
    others = st.integers(0, n - 1)
    said = st.builds(Says, st.just(fellow), st.sampled_from([(), (0,)]), others, words)
    told = st.builds(Tells, st.just(fellow), st.integers(0, 2), others, words)
    return st.builds(
        lambda says, tells: Script.of(says, tells=tells),
        st.lists(said, max_size=4),
        st.lists(told, max_size=2),
    )


@pytest.mark.soak
@settings(max_examples=scaled(150))
@given(positions())
def test_from_any_position_it_agrees_with_the_search(question: Question) -> None:
    found = answer(question)
    searched = explore(
        question.start, question.reached, question.owners, question.cast, measure="lies", most_states=20_000
    )
    assert searched.verdict != "unknown"
    assert found.cost == searched.cost
    assert (found.verdict == "winnable") == (searched.verdict == "reached")
    if found.verdict == "winnable":
        replayed(question, found)


@pytest.mark.soak
@settings(max_examples=scaled(60))
@given(st.data())
def test_a_witness_from_a_later_position_wins_at_its_cost(data: st.DataObject) -> None:
    n, m, traitors, owners = data.draw(
        st.sampled_from(
            [
                (7, 1, (0, 6), {"traitor"}),
                (6, 2, (4, 5), {"traitor"}),
                (7, 2, (0, 5, 6), {"traitor"}),
                (7, 2, (4, 5, 6), {"traitor:4", "traitor:6"}),
                (8, 1, (0, 1), {"traitor:1"}),
                (8, 1, (0, 1), {"traitor"}),
            ]
        )
    )
    cast = {"traitor": data.draw(st.sampled_from(HABITS))}
    run = Run(army(n, m, traitors))
    for _ in range(data.draw(st.integers(0, 30))):
        if run.pending is None:
            break
        run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)))
    for condition in CONDITIONS:
        question = asked(run, condition, owners, cast)
        found = answer(question)
        if found.verdict == "winnable":
            replayed(question, found)


@settings(max_examples=scaled(12))
@given(st.data())
def test_no_move_beats_par_and_one_move_keeps_it(data: st.DataObject) -> None:
    """The lies spent plus those still needed never fall below par, and some move keeps the sum at par."""
    model, par = army(7, 2, (0, 5, 6)), 5
    now, spent = model.initial(), 0
    for _ in range(data.draw(st.integers(1, 25))):
        pending = model.choice(now)
        assert pending is not None
        totals = {}
        for pick, option in enumerate(pending.options):
            more = fewest_lies(model, model.apply(now, pick)).lies
            if more is not None:
                totals[pick] = spent + option.cost + more
        assert min(totals.values()) == par
        pick = data.draw(st.sampled_from([pick for pick, total in totals.items() if total == par]))
        now, spent = model.apply(now, pick), spent + pending.options[pick].cost


def test_fewest_lies_agrees_with_answer() -> None:
    """`fewest_lies` takes seats instead of owners, and returns the lies instead of a run."""
    model = army(7, 1, (0, 6))
    found = fewest_lies(model)
    run = play(model, {"traitor": Script.of(found.says)})
    assert (found.verdict, found.lies, run.spent()["lies"]) == ("winnable", 3, 3)
    assert not find_property(model, "agreement").judge(model, run.now).holds
    chosen = fewest_lies(army(3, 1, (), seats=(0, 1, 2)), condition="consistency")
    assert (chosen.lies, chosen.seat) == (1, 1)


@pytest.mark.soak
def test_other_traitors_strategies_are_predicted() -> None:
    """With a splitting, silent, flipping or scripted second traitor."""
    script = Script.of(
        [Says(2, (0,), 1, "retreat")], tells=[Tells(2, 2, 4, "silence"), Tells(2, 0, 3, "attack")]
    )
    for fellow in (*HABITS, script):
        for seat in (0, 4):
            model = army(5, 2 if seat else 1, (2, seat) if seat else (0, 2))
            question = asked(model, "consistency", {f"traitor:{seat}"}, {"traitor:2": fellow})
            found = answer(question)
            if found.verdict == "winnable":
                replayed(question, found)
            least = cheapest(question)
            assert found.cost == least


def cheapest(question: Question) -> int | None:
    """The fewest lies by brute force over the player's ATTACK and RETREAT messages."""
    best: int | None = None
    open_runs: list[Run[Any]] = [question.start]
    while open_runs:
        run = open_runs.pop()
        while (pending := run.pending) is not None and not question.owns_choice(pending):
            run = run.then(question.cast["traitor:2"].pick(run, pending))
        if pending is None:
            paid = run.spent().get("lies", 0) - run.spent({"traitor:2"}).get("lies", 0)
            if question.reached(run.now) and (best is None or paid < best):
                best = paid
            continue
        open_runs += [run.then(pick) for pick in (0, 1)]
    return best
