"""The oracle as an agent: it reaches par, is deterministic, and plays generals as safely as possible."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Seeded
from engine.model.configuration import Choice, Option, Subject
from engine.model.faults import Faults
from engine.model.journal import Entry
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model, Transitions
from engine.oracle import agent as agents
from engine.oracle.agent import Oracle
from engine.oracle.ask import ask
from engine.oracle.oral.solver import fewest_lies
from engine.oracle.question import Answer, Explanation, Question, SearchLimits
from engine.protocols import machine
from tests.engine.oracle.armies import army, two_faced
from tests.engine.worlds import om, two
from tests.soak import scaled


def broken(run: Run[Any], name: str) -> bool:
    model = run.model
    assert isinstance(model, Model)
    return not find_property(model, name).judge(model, run.now).holds


@pytest.mark.parametrize(
    ("n", "m", "traitors", "lies", "name"),
    [
        (7, 1, (0, 6), 3, "agreement"),
        (6, 2, (4, 5), 6, "validity"),
        (4, 2, (3,), 2, "validity"),
        (7, 2, (0, 5, 6), 5, "agreement"),
    ],
)
def test_traitors_reach_par(n: int, m: int, traitors: tuple[int, ...], lies: int, name: str) -> None:
    run = play(om(n, m, traitors=traitors), {"traitor": Oracle()})
    assert broken(run, name)
    assert run.spent() == {"lies": lies}


def test_it_plays_honestly_when_it_cannot_win() -> None:
    run = play(om(7, 2, traitors=(0, 6)), {"traitor": Oracle()})
    assert run.spent() == {"lies": 0}
    assert run.picks == Run(run.model).finish_honestly().picks


def test_the_network_captures_the_one_message_that_matters() -> None:
    run = play(two("acknowledgements", captures=1, depth=4), {"network": Oracle()})
    assert broken(run, "agreement")
    assert run.spent() == {"captures": 1}


def test_the_scheduler_crashes_the_right_processes() -> None:
    model = Rounds(
        machine("flood-set", generals=3, faults=1, rounds=1), (RETREAT, ATTACK, ATTACK), Faults(crashes=1)
    )
    run = play(model, {"scheduler": Oracle()})
    assert broken(run, "agreement")
    assert run.spent() == {"crashes": 1}


def test_it_chooses_a_seat_and_sends_a_late_message() -> None:
    seated = play(army(3, 1, (), seats=(0, 1, 2)), {"traitor": Oracle()})
    assert seated.now.traitors == (1,)
    assert seated.spent() == {"lies": 1}
    assert broken(seated, "validity")


def test_it_takes_other_traitors_into_account() -> None:
    """Slide 24: the commander is scripted to split 4 to 3, and L1 needs one more lie."""
    cast = {"traitor:0": two_faced(4, 8)}
    oracle = Oracle(("agreement",), ("traitor:1",), cast)
    run = play(army(8, 1, (0, 1)), {**cast, "traitor:1": oracle})
    assert broken(run, "agreement")
    assert run.spent({"traitor:1"}) == {"lies": 1}


def test_it_attacks_the_first_property_that_can_be_violated() -> None:
    """With two lieutenants both properties fail at the same cost, so the first one listed is chosen."""
    asked: list[str] = []

    class Listening(Oracle):
        def _names(self, model: Model) -> tuple[str, ...]:
            names = super()._names(model)
            asked.extend(names)
            return names

    model = om(7, 1, traitors=(0, 6))
    play(model, {"traitor": Listening(("validity", "agreement"))})
    assert asked == ["validity", "agreement"]
    asked.clear()
    play(om(4, 1, traitors=(3,)), {"traitor": Listening()})
    assert asked == ["agreement", "validity", "consistency"]


def test_it_can_aim_to_make_a_property_true() -> None:
    """Two of four lieutenants are loyal, and the traitors want to split them one to one."""
    model = om(4, 1, traitors=(0, 3))
    run = play(model, {"traitor": Oracle(("split",), wanted=True)})
    assert find_property(model, "split").judge(model, run.now).holds


# Purity: picks depend only on the run.


@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.data())
def test_a_replay_gives_the_same_picks(data: st.DataObject) -> None:
    """Another agent sometimes moves. A fresh oracle at any position picks the same as the one that played."""
    n, m, traitors = data.draw(st.sampled_from([(7, 1, (0, 6)), (4, 2, (3,)), (5, 1, (0, 4)), (6, 2, (4, 5))]))
    model = om(n, m, traitors=traitors)
    oracle = Oracle()
    run: Run[Any] = Run(model)
    given_: dict[int, int] = {}
    while (choice := run.pending) is not None:
        place = len(run.picks)
        pick = given_[place] = oracle.pick(run, choice)
        if data.draw(st.integers(0, 9)) == 0:
            pick = data.draw(st.integers(0, len(choice.options) - 1))
        run = run.then(pick)
    places = data.draw(st.lists(st.sampled_from(sorted(given_)), max_size=3))
    for place in places:
        prefix: Run[Any] = Run(om(n, m, traitors=traitors), run.picks[:place])
        assert prefix.pending is not None
        assert Oracle().pick(prefix, prefix.pending) == given_[place]
    again: Run[Any] = Run(model)
    for place, pick in enumerate(run.picks):
        assert again.pending is not None
        assert oracle.pick(again, again.pending) == given_[place]
        again = again.then(pick)


@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.data())
def test_it_plays_optimally_after_a_mistake(data: st.DataObject) -> None:
    """Another agent moves for it for a while. After that it needs as many lies as the tables say."""
    n, m, traitors = data.draw(st.sampled_from([(7, 1, (0, 6)), (4, 2, (3,)), (6, 2, (4, 5)), (8, 1, (0, 1))]))
    model = om(n, m, traitors=traitors)
    run: Run[Any] = Run(model)
    for _ in range(data.draw(st.integers(0, 12))):
        assert run.pending is not None
        run = run.then(data.draw(st.integers(0, len(run.pending.options) - 1)))
        if run.over:
            return
    left = fewest_lies(model, run.now, "agreement")
    before = run.spent().get("lies", 0)
    oracle = Oracle(("agreement",))
    while (choice := run.pending) is not None:
        run = run.then(oracle.pick(run, choice))
    if left.verdict == "winnable":
        assert broken(run, "agreement")
        # Deviating to an equally cheap line costs nothing: the oracle is asked again at its next choice.
        assert run.spent()["lies"] - before == left.lies
    else:
        assert run.spent()["lies"] == before or left.verdict == "vacuous"


def test_it_asks_once_per_line_and_again_after_a_deviation(monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[int] = []

    def counting(question: Question, limits: SearchLimits) -> Answer:
        asked.append(len(question.start.picks))
        return ask(question, limits)

    monkeypatch.setattr(agents, "ask", counting)
    model = om(7, 1, traitors=(0, 6))
    oracle = Oracle(("agreement",))
    run: Run[Any] = Run(model)
    while (choice := run.pending) is not None:
        run.extend(oracle.pick(run, choice))
    assert asked == [0]
    other: Run[Any] = Run(model)
    for place in range(len(run.picks)):
        assert other.pending is not None
        pick = oracle.pick(other, other.pending)
        if place == 2:
            pick = (pick + 1) % 2
        other.extend(pick)
    assert asked == [0, 3]
    # A different model has a different cache.
    oracle.pick(Run(om(4, 1, traitors=(3,))), Run(om(4, 1, traitors=(3,))).pending)
    assert asked == [0, 3, 0]


def test_it_asks_again_when_the_cast_deviates() -> None:
    """It was told that L2 is loyal, but L2 lies. From then on it plans from the actual position."""
    model = army(4, 1, (2, 3))
    told = Oracle(("validity",), ("traitor:3",))
    run = play(model, {"traitor:3": told, "traitor:2": Flip()})
    knowing = Oracle(("validity",), ("traitor:3",), {"traitor:2": Flip()})
    sure = play(model, {"traitor:3": knowing, "traitor:2": Flip()})
    assert broken(sure, "validity")
    assert run.over


# Generals.


def held(n: int, m: int, traitors: tuple[int, ...], general: int, order: str = ATTACK) -> Rounds:
    om_ = machine("oral-messages", generals=n, depth=m)
    return Rounds(om_, (order, *(None,) * (n - 1)), Faults(traitors), held=(general,))


def test_an_omniscient_general_obeys_a_loyal_commander() -> None:
    """Three generals: the rule says RETREAT on a tie, but the order was ATTACK."""
    model = held(3, 1, (2,), 1)
    ruled = play(model, {"traitor": Flip()})
    assert ruled.now.decisions[1] == RETREAT
    wise = play(model, {"traitor": Flip(), "general": Oracle()})
    assert wise.now.decisions[1] == ATTACK
    assert not broken(wise, "validity")


def test_a_general_never_disagrees_with_a_loyal_colleague() -> None:
    """With a traitor commander either order is right, as long as all loyal generals agree."""
    model = held(4, 1, (0,), 2)
    run = play(model, {"traitor": two_faced(2, 4), "general": Oracle()})
    assert not broken(run, "agreement")
    assert len(set(run.now.decisions[1:])) == 1


def test_a_general_follows_the_rule_when_nothing_is_at_stake() -> None:
    """A lone loyal lieutenant with a traitor commander cannot violate anything."""
    model = held(3, 1, (0, 2), 1)
    run = play(model, {"general": Oracle()})
    assert run.picks == Run(model).finish_honestly().picks
    no_time = play(held(3, 1, (2,), 1), {"traitor": Flip(), "general": Oracle(limits=SearchLimits(0))})
    assert no_time.now.decisions[1] == RETREAT


def test_a_general_makes_the_violation_as_expensive_as_possible(monkeypatch: pytest.MonkeyPatch) -> None:
    because = Explanation("test", "For a test.")

    def priced(costs: dict[str, int | None]) -> Any:
        def harm(question: Question, limits: SearchLimits) -> Answer:
            picked = question.start.choices[-1].options[question.start.picks[-1]].label
            cost = costs[picked]
            return Answer("impossible", because) if cost is None else Answer("winnable", because, cost)

        return harm

    model = held(3, 1, (2,), 1)
    run: Run[Any] = Run(model)
    while run.pending is not None and run.pending.subject.kind != "decision":
        run.extend(run.pending.honest)
    assert run.pending is not None
    honest = run.pending.options[run.pending.honest].label
    assert honest == ATTACK
    for costs, chosen in (
        ({ATTACK: 2, RETREAT: 5}, RETREAT),
        ({ATTACK: 5, RETREAT: 2}, ATTACK),
        ({ATTACK: 5, RETREAT: None}, RETREAT),
        ({ATTACK: 3, RETREAT: 3}, ATTACK),
        ({ATTACK: None, RETREAT: None}, ATTACK),
    ):
        monkeypatch.setattr(agents, "ask", priced(costs))
        pick = Oracle().pick(run, run.pending)
        assert run.pending.options[pick].label == chosen


def test_a_general_never_lies() -> None:
    model = Rounds(
        machine("oral-messages", generals=3, depth=1), (ATTACK, None, None), Faults((2,)), held=(1,), sends=True
    )
    run = play(model, {"general": Oracle()})
    words = [
        (choice.honest, pick)
        for choice, pick in zip(run.choices, run.picks, strict=True)
        if choice.subject.kind == "word"
    ]
    assert all(honest == pick for honest, pick in words)


@pytest.mark.parametrize("sends", [False, True])
def test_a_held_general_needs_no_search(sends: bool) -> None:
    """Seven generals, two rounds, L3 held: lies are counted as if L3 followed the rule."""
    om_ = machine("oral-messages", generals=7, depth=2)
    model = Rounds(om_, (ATTACK, *(None,) * 6), Faults((0, 5, 6)), held=(3,), sends=sends)
    free = play(om(7, 2, traitors=(0, 5, 6)), {"traitor": Oracle(limits=SearchLimits(2_000))})
    run = play(model, {"traitor": Oracle(limits=SearchLimits(2_000))})
    assert broken(run, "agreement")
    assert run.spent() == free.spent() == {"lies": 5}
    assert run.now.decisions == free.now.decisions


def test_a_held_general_that_deviates_is_planned_for() -> None:
    """Once a held general has lied about its order, the oracle no longer assumes that it follows the rule."""
    om_ = machine("oral-messages", generals=4, depth=1)
    model = Rounds(om_, (ATTACK, None, None, None), Faults((3,)), held=(1,), sends=True)
    run: Run[Any] = Run(model)
    while run.pending is not None and run.pending.owner == "general:1":
        run.extend(run.pending.index("retreat") or 0)
    assert run.pending is not None
    oracle = Oracle(("validity",))
    assert oracle._without_held(run, model) is None
    while (choice := run.pending) is not None:
        run.extend(oracle.pick(run, choice) if choice.owner == "traitor:3" else choice.honest)
    assert broken(run, "validity")
    flipping = Oracle(cast={"general:1": Flip()})
    assert flipping._without_held(Run(model), model) is None
    assert Oracle(owners=("general:1",))._without_held(Run(model), model) is None


# Cases with nothing to predict.


def test_it_plays_honestly_against_chance() -> None:
    """Block discovery is random, so the oracle can do no better than never giving up."""
    model = Rounds(machine("longest-chain", share=30, confirmations=1, blocks=4), (None, None), Faults((0,)))
    run = play(model, {"traitor": Oracle(), "nature": Seeded(3)})
    assert run.over
    mine = [(c.honest, p) for c, p in zip(run.choices, run.picks, strict=True) if c.owner == "traitor:0"]
    assert all(honest == pick for honest, pick in mine)


def test_it_also_plays_asynchronous_protocols() -> None:
    """A call is lost twice, and there is no third try."""
    calls = machine("remote-call", style="at-most-once", tries=2)
    model = Asynchronous(calls, (None, None), Faults(captures=2))
    oracle = Oracle(("exactly-once",), ("network", "scheduler"))
    run = play(model, {"network": oracle, "scheduler": oracle})
    assert broken(run, "exactly-once")


class Table(Transitions[int]):
    """A task that is not a protocol run: two cells to fill."""

    def initial(self) -> int:
        return 0

    def choice(self, configuration: int) -> Choice | None:
        options = (Option("no"), Option("yes"))
        return Choice("scribe", Subject("cell"), options, 1) if configuration < 2 else None

    def advance(self, configuration: int, option: int) -> tuple[int, tuple[Entry, ...]]:
        return configuration + 1, ()

    def batch(self, configuration: int, owners: Any = None) -> tuple[Choice, ...]:
        return ()


def test_it_solves_a_task_correctly() -> None:
    run: Run[Any] = Run(Table())
    while (choice := run.pending) is not None:
        run.extend(Oracle().pick(run, choice))
    assert run.picks == (1, 1)


def test_choices_that_it_does_not_own_are_honest() -> None:
    model = om(4, 1, traitors=(2, 3))
    run: Run[Any] = Run(model)
    oracle = Oracle(owners=("traitor:3",))
    while (choice := run.pending) is not None:
        if choice.owner != "traitor:3":
            assert oracle.pick(run, choice) == choice.honest
        run.extend(choice.honest)


def test_an_endless_line_is_cut_off_and_requested_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(agents, "MAX_PICKS", 2)
    model = om(7, 2, traitors=(0, 6))
    run = play(model, {"traitor": Oracle(limits=SearchLimits(0))})
    assert run.picks == Run(model).finish_honestly().picks


def test_it_works_like_any_other_agent() -> None:
    assert isinstance(Oracle(), Agent)
