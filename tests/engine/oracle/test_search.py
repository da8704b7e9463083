"""The fallback solver: minimum costs, and the cases in which it answers "unknown"."""

from dataclasses import replace
from itertools import combinations
from typing import Any, ClassVar

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Loyal, Seeded
from engine.model.configuration import Choice, Configuration
from engine.model.events import Command, Decide, Event, Receive, Send, SetTimer, Start, Timeout
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script, ScriptStep
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.oracle.explore import explore
from engine.oracle.oral.solver import fewest_lies
from engine.oracle.question import Answer, Question, SearchLimits
from engine.oracle.search import answer, uses_serial_numbers
from engine.protocols import machine
from tests.engine.oracle.armies import army, two_faced
from tests.soak import scaled

pytestmark = pytest.mark.slow


def model_of(id: str, inputs: tuple[Any, ...] = (), under: Faults | None = None, /, **with_: Any) -> Model:
    built = machine(id, **with_)
    kind = Rounds if built.timing is Timing.ROUNDS else Asynchronous
    return kind(built, (*inputs, *(None,) * (built.processes - len(inputs))), under)


def ask(
    model: Any,
    about: str,
    owners: set[str],
    measure: Any = None,
    cast: dict[str, Agent] | None = None,
    start: Run[Configuration] | None = None,
    wanted: bool = False,
) -> Question:
    return Question(start or Run(model), about, wanted, frozenset(owners), cast or {}, measure)


def checked(question: Question, limits: SearchLimits | None = None) -> Answer:
    """The answer, after checking that its witness extends the start, finishes and has the reported cost."""
    found = answer(question, limits or SearchLimits(100_000))
    assert found.because.text.endswith(".")
    if found.verdict != "winnable":
        assert found.line is None
        assert found.cost is None
        return found
    line, start = found.line, question.start
    assert line is not None
    assert line.over
    assert line.picks[: len(start.picks)] == start.picks
    assert question.reached(Run(question.model, line.picks).now)
    if question.measure is not None:
        owners = {choice.owner for choice in line.choices if question.owns_choice(choice)}
        spent = line.spent(owners).get(question.measure, 0) - start.spent(owners).get(question.measure, 0)
        assert found.cost == spent
    return found


class TestLeastCost:
    @pytest.mark.parametrize("about", ["agreement", "validity"])
    @pytest.mark.parametrize("traitors", [(0,), (3,), (2, 3), (0, 3)])
    @pytest.mark.parametrize("depth", [0, 1, 2])
    def test_lie_counts_match_the_tables(self, about: Any, traitors: tuple[int, ...], depth: int) -> None:
        model = army(4, depth, traitors)
        found = checked(ask(model, about, {"traitor"}, "lies"))
        tables = fewest_lies(model, Run(model).now, about, traitors)
        assert (found.verdict, found.cost) == (tables.verdict, tables.lies)

    @pytest.mark.parametrize("fifo", [False, True])
    @pytest.mark.parametrize("about", ["mutual-exclusion", "progress"])
    def test_step_counts_match_the_plain_search(self, fifo: bool, about: str) -> None:
        """Compares A* with early stopping against plain uniform-cost search."""
        model = model_of("lamport-mutex", (), Faults(fifo=fifo), generals=2)
        promise = find_property(model, about)
        found = checked(ask(model, about, {"scheduler"}, "steps"))
        plain = explore(Run(model), lambda now: not promise.judge(model, now).holds, {"scheduler"}, merged=True)
        assert (found.cost, found.verdict == "winnable") == (plain.cost, plain.verdict == "reached")

    @pytest.mark.parametrize(
        ("id", "with_", "under", "about", "measure"),
        [
            ("remote-call", {"style": "at-least-once"}, Faults(captures=1), "at-most-once", "steps"),
            ("remote-call", {"style": "at-least-once"}, Faults(captures=1), "at-most-once", "captures"),
            ("remote-call", {"style": "maybe"}, Faults(captures=1), "at-least-once", "steps"),
            ("remote-call", {"style": "at-most-once"}, Faults(crashes=1, restarts=1), "at-most-once", "steps"),
            ("lock-service", {"clients": 1}, None, "no-overwrite", "steps"),
        ],
    )
    def test_the_bound_and_the_early_stop_change_nothing(
        self, id: str, with_: dict[str, Any], under: Faults | None, about: str, measure: Any
    ) -> None:
        model = model_of(id, (), under, **with_)
        promise, owners = find_property(model, about), {"scheduler", "network"}

        def broken(now: Configuration) -> bool:
            verdict = promise.judge(model, now)
            return verdict.stated and not verdict.holds

        found = checked(ask(model, about, owners, measure))
        plain = explore(Run(model), broken, owners, measure=measure, merged=True)
        assert found.cost == plain.cost
        assert (found.verdict == "winnable") == (plain.verdict == "reached")

    @pytest.mark.soak
    @settings(max_examples=scaled(30), deadline=None, derandomize=True)
    @given(st.integers(0, 10**6), st.integers(0, 14))
    def test_random_positions_of_a_queue_match_the_plain_search(self, seed: int, picks: int) -> None:
        """Crashes remove messages in transit, so the bound must not count those."""
        model = model_of("lamport-mutex", (), Faults(crashes=seed % 2), generals=2)
        dice, run = Seeded(seed), Run(model)
        for _ in range(picks):
            if run.pending is not None:
                run.extend(dice.pick(run, run.pending))
        promise = find_property(model, "mutual-exclusion")
        found = checked(ask(model, "mutual-exclusion", {"scheduler"}, "steps", start=run))
        plain = explore(run, lambda now: not promise.judge(model, now).holds, {"scheduler"}, merged=True)
        assert found.cost == plain.cost

    def test_an_old_saved_game_gets_its_original_line(self) -> None:
        """Losing the call and losing the receipt cost the same."""
        lines = {}
        for rules in (1, 2, 3):
            model = model_of("remote-call", (), Faults(captures=1), style="no-retry")
            model.machine.rules = rules
            line = checked(ask(model, "receipt", {"scheduler", "network"}, "steps")).line
            assert line is not None
            lines[rules] = line.picks
        assert lines == {1: (0, 1, 0), 2: (1, 0, 1), 3: (1, 0, 1)}

    def test_what_was_spent_before_does_not_count(self) -> None:
        model = army(4, 1, (2, 3))
        whole = checked(ask(model, "validity", {"traitor"}, "lies"))
        assert (whole.cost, whole.line is not None) == (2, True)
        assert whole.line is not None
        first = next(i for i, c in enumerate(whole.line.choices) if whole.line.picks[i] != c.honest)
        begun = Run(model, whole.line.picks[: first + 1])
        assert checked(ask(model, "validity", {"traitor"}, "lies", start=begun)).cost == 1

    def test_other_owners_choose_through_their_agents(self) -> None:
        model = army(4, 1, (2, 3))
        alone = {
            agent: checked(ask(model, "validity", {"traitor:3"}, "lies", {"traitor:2": agent()})).cost
            for agent in (Loyal, Flip)
        }
        assert alone == {Loyal: None, Flip: 1}

    def test_no_measure_gives_no_cost(self) -> None:
        found = checked(ask(army(4, 1, (2, 3)), "validity", {"traitor"}))
        assert (found.verdict, found.cost) == ("winnable", None)


LOSSY, FALLING = Faults(captures=1), Faults(crashes=1, restarts=1)
SERVICES: list[tuple[str, dict[str, Any], Faults | None, Any, dict[str, Any]]] = [
    ("lock-service", {}, None, "steps", {"no-overwrite": 13, "mutual-exclusion": 13, "progress": "impossible"}),
    ("lock-service", {"fencing": True}, None, "steps", {"no-overwrite": "impossible", "mutual-exclusion": 13}),
    ("remote-call", {"style": "at-most-once"}, LOSSY, "captures", {"exactly-once": "impossible"}),
    ("remote-call", {"style": "at-most-once"}, FALLING, "steps", {"exactly-once": 5, "at-most-once": 7}),
    ("naming", {}, LOSSY, "captures", {"staleness": "impossible", "found": "impossible"}),
    ("publish-subscribe", {}, LOSSY, "captures", {"fifo-order": "impossible", "causal-order": "vacuous"}),
    ("ricart-agrawala", {"generals": 2}, None, "steps", {"mutual-exclusion": "impossible"}),
    ("lamport-mutex", {"generals": 2}, None, "steps", {"mutual-exclusion": 10, "progress": "impossible"}),
]


@pytest.mark.parametrize(("id", "with_", "under", "measure", "known"), SERVICES)
def test_verdicts_for_middleware_services(
    id: str, with_: dict[str, Any], under: Faults | None, measure: Any, known: dict[str, Any]
) -> None:
    """Every schedule is covered, and a search without the bound or early stopping agrees."""
    model = model_of(id, (), under, **with_)
    owners = {"scheduler", "network"}
    for about, expected in known.items():
        found = checked(ask(model, about, owners, measure))
        assert (found.verdict if found.cost is None else found.cost) == expected
        promise = find_property(model, about)

        def broken(now: Configuration, promise: Property = promise) -> bool:
            verdict = promise.judge(model, now)
            return verdict.stated and not verdict.holds

        merged = model.machine.timing is Timing.ASYNC
        assert explore(Run(model), broken, owners, measure=measure, merged=merged).cost == found.cost


class TestUnknown:
    def test_a_coin_toss_gives_unknown(self) -> None:
        fair = model_of("ben-or", ("attack", "retreat", "attack"), generals=3, faults=1, rounds=1)
        found = checked(ask(fair, "agreement", {"scheduler"}, "steps"))
        assert (found.verdict, found.because.rule) == ("unknown", "chance")
        ours = checked(ask(fair, "agreement", {"scheduler", "nature"}, "steps"), SearchLimits(300))
        assert ours.because.rule != "chance", "who owns nature decides what falls"

    def test_a_random_or_stateful_cast_gives_unknown(self) -> None:
        class Counting(Agent):
            def pick(self, run: Run[Any], choice: Choice) -> int:
                return len(run.choices) % 2

        model = army(4, 1, (2, 3))
        for agent in (Seeded(1), Counting(), Script(draws=("1",))):
            found = checked(ask(model, "validity", {"traitor:3"}, "lies", {"traitor:2": agent}))
            assert (found.verdict, found.because.rule) == ("unknown", "chance")

    def test_a_limit_gives_unknown(self) -> None:
        told: list[int] = []
        question = ask(army(5, 2, (3, 4)), "validity", {"traitor"}, "lies")
        found = checked(question, SearchLimits(40, on_progress=told.append))
        assert (found.verdict, found.because.rule, found.states) == ("unknown", "limit", 41)
        assert told[-1] == 32
        assert checked(question, SearchLimits(10**6, stop=lambda: True)).verdict == "unknown"


class TestScriptsWithSerialNumbers:
    def test_serial_numbers_distinguish_equal_configurations(self) -> None:
        """Messages are numbered as they are sent, so a silence shifts all later numbers."""
        model = army(4, 1, (0, 3), captures=1)
        cast: dict[str, Agent] = {"network": Script.of(capture=(5,)), "traitor:0": two_faced(3, 4)}
        question = ask(model, "agreement", {"traitor:3"}, "lies", cast)
        assert uses_serial_numbers(question)
        found = checked(question)
        # Compare with brute force over L3's behaviours.
        costs = []
        slots = [c for c in Run(model).finish_honestly().choices if c.owner == "traitor:3"]
        for size in range(len(slots) + 1):
            for chosen in combinations(slots, size):
                for other in ("attack", "retreat", "silence"):
                    lies = [Says(3, c.subject.path, c.subject.receiver, other) for c in chosen]
                    run = Run(model)
                    agents = {**cast, "traitor:3": Script.of(lies)}
                    while run.pending is not None:
                        run.extend(agents[run.pending.owner].pick(run, run.pending))
                    if question.reached(run.now):
                        costs.append(run.spent({"traitor:3"}).get("lies", 0))
        assert found.cost == (min(costs) if costs else None)

    def test_a_scheduler_scripted_by_step(self) -> None:
        model = model_of("remote-call", (), Faults(captures=1), style="at-least-once")
        cast: dict[str, Agent] = {"scheduler": Script.of(steps=[ScriptStep("deliver", 1)])}
        question = ask(model, "at-most-once", {"network"}, "captures", cast)
        assert uses_serial_numbers(question)
        assert checked(question).cost == 1


class TestVacuous:
    def test_a_property_that_never_applies_is_vacuous(self) -> None:
        found = checked(ask(army(4, 1, (0,)), "validity", {"traitor"}, "lies"))
        assert (found.verdict, found.because.text) == (
            "vacuous",
            "It does not apply here: the commander is a traitor.",
        )

    def test_a_property_that_may_still_apply_is_searched(self) -> None:
        """The commander may or may not crash. If it stays up, the property applies and holds."""
        model = model_of("flood-set", ("attack", "attack", "attack"), Faults(crashes=1), generals=3, faults=1)
        assert checked(ask(model, "validity", {"scheduler"}, "crashes")).verdict == "impossible"

    def test_too_few_loyal_generals_make_it_vacuous(self) -> None:
        """One of two generals is a traitor, so no two loyal generals can disagree."""
        model = Rounds(machine("oral-messages", generals=2, depth=0), ("attack", None), Faults((1,)))
        assert checked(ask(model, "agreement", {"traitor"}, "lies")).verdict == "vacuous"


class Clock(Machine):
    """Process 0 has a repeating timer. A message, if it ever arrives, makes process 1 decide."""

    id = "clock"
    timing = Timing.ASYNC
    rounds = 0
    names = ("A", "B")
    measures: ClassVar = ("steps",)

    def __init__(self, rings: int | None) -> None:
        self.processes = 2
        self.rings = rings

    def begin(self, process: int) -> int:
        return 0

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if process == 1:
            return (1, (Decide(ATTACK),)) if isinstance(event, Receive) else (state, ())
        if isinstance(event, Start):
            return state, (Send(1, "come"), SetTimer("again"))
        if isinstance(event, Timeout) and self.rings is None:
            return state, (SetTimer("again"),)
        if isinstance(event, Timeout) and state + 1 < self.rings:
            return state + 1, (SetTimer("again"),)
        return state, ()

    def properties(self) -> tuple[Property, ...]:
        def decided(model: Model, now: Configuration) -> PropertyVerdict:
            return PropertyVerdict(now.decisions[1] is not None, "it is as it is")

        def quiet(model: Model, now: Configuration) -> PropertyVerdict:
            return PropertyVerdict(now.decisions[1] is None, "it is as it is")

        def never(model: Model, now: Configuration) -> PropertyVerdict:
            return PropertyVerdict(True, "it is as it is")

        return (
            Property("decided", "eventually", decided),
            Property("quiet", "always", quiet),
            Property("kept", "always", never),
        )


class TestInfiniteRuns:
    @pytest.mark.soak
    def test_a_cycle_leaves_a_final_state_property_unknown(self) -> None:
        model = Asynchronous(Clock(None), (None, None))
        found = checked(ask(model, "decided", {"scheduler"}, "steps"))
        assert (found.verdict, found.because.rule) == ("unknown", "limit")
        assert "never end" in found.because.text

    def test_it_is_impossible_when_every_run_ends(self) -> None:
        """However often the timer fires, the message is eventually delivered."""
        model = Asynchronous(Clock(5), (None, None))
        assert checked(ask(model, "decided", {"scheduler"}, "steps")).verdict == "impossible"
        assert checked(ask(model, "quiet", {"scheduler"}, "steps")).cost == 6

    @pytest.mark.soak
    def test_invariants_are_checked_on_infinite_runs(self) -> None:
        model = Asynchronous(Clock(None), (None, None))
        assert checked(ask(model, "kept", {"scheduler"}, "steps")).verdict == "impossible"
        # The invariant is violated in some state, but no run through that state ends.
        assert checked(ask(model, "quiet", {"scheduler"}, "steps")).verdict == "unknown"

    def test_progress_of_a_queue_is_proved(self) -> None:
        model = model_of("lamport-mutex", (), Faults(fifo=True), generals=2)
        found = checked(ask(model, "progress", {"scheduler"}, "steps"))
        assert (found.verdict, found.states) == ("impossible", 78)


def test_a_finished_run_is_judged_directly() -> None:
    model = army(4, 1, (3,))
    over = Run(model).finish_honestly()
    assert checked(ask(model, "agreement", {"traitor"}, "lies", start=over)).verdict == "impossible"
    kept = checked(ask(model, "agreement", {"traitor"}, "lies", start=over, wanted=True))
    assert (kept.verdict, kept.cost) == ("winnable", 0)
    assert replace(kept, states=0).line is not None
    assert RETREAT not in over.now.decisions
