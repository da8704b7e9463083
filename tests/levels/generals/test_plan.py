"""Plan tasks: set the knobs and submit. A rejection is free, and par is the cheapest plan that holds."""

from fractions import Fraction
from itertools import product

import pytest

from engine.oracle.plans.gates import minimum_cut, odds
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.game.session import LevelSession
from tests.levels.game.asking import hints_taken
from tests.sessions import take_hint

ARCHITECT = """\
format = 1
id = "a-plan"
title = "A plan"
source = "slide 29"
idea = "Buy a general."
theorem = "3m + 1."
[scenario]
protocol = "oral-messages"
generals = 4
depth = 1
order = "attack"
[player]
role = "architect"
[goal]
make = "plan"
measure = "gold"
par = 36
[task]
kind = "plan"
enemy = { seats = [1, 2] }
price = { values = 1 }
purse = 100
unit = "words"
[[task.knob]]
title = "generals"
sets = "generals"
from = 4
to = 7
[[task.knob]]
title = "rounds of notes"
sets = "depth"
from = 1
to = 2
[text]
before = "Plan."
won = "It holds."
"""


def test_a_rejected_plan_costs_nothing_and_gets_a_reason() -> None:
    session = LevelSession(loads(ARCHITECT, "a.toml"))
    session.dispatch()
    assert session.status == "playing"
    assert session.feedback.startswith("Not yet. L1 and L2 break it with ")
    assert session.spent_by_stage == ()
    # The knobs stay where they were, and the price follows them.
    assert session.drafts == {0: "4", 1: "1"}
    assert session.step.position.snapshot.spent == {"words": 9}
    session.set(0, "7")
    assert session.step.position.snapshot.spent == {"words": 36}


def test_a_plan_over_budget_is_refused_before_judging() -> None:
    session = LevelSession(loads(ARCHITECT, "a.toml"))
    session.set(0, "7")
    session.set(1, "2")
    session.dispatch()
    assert session.feedback == "Not yet. It costs 156 words, but you have only 100."


def test_hints_lead_to_the_cheapest_plan() -> None:
    session = LevelSession(loads(ARCHITECT, "a.toml"))
    solution = session.solution_of(0)
    for _ in range(9):
        third = [take_hint(session) for _ in range(3)][-1]
        if third == "This plan is right. Submit it.":
            break
        shown = hints_taken(session)[-1]
        session.set(shown.place, shown.label)
    session.dispatch()
    assert session.status == "won"
    assert session.spent_by_stage == (solution.par,)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('kind = "plan"', 'kind = "plan"\njudge = "king"', "there is no judge “king”"),
        ('kind = "plan"', 'kind = "plan"\njudge = "letters"', "the judge “letters” brings its own knobs"),
        ("from = 4\nto = 7", "from = 7\nto = 4", "“to” must not be below “from”"),
        ("from = 4\nto = 7", "from = 4\nto = 7\nstart = 8", "must be one of the knob's options: 4, ..., 7"),
        (
            "from = 4\nto = 7",
            "from = 4\nto = 7\ntick = true",
            "a knob needs either “from” and “to”, or “choices”",
        ),
    ],
)
def test_an_invalid_plan_task_is_reported(old: str, new: str, message: str) -> None:
    with pytest.raises(LevelErrors) as caught:
        loads(ARCHITECT.replace(old, new), "a.toml")
    assert any(message in error.message for error in caught.value.errors), caught.value


def test_gate_probabilities_match_brute_force() -> None:
    riders = [frozenset(way) for way in ("ab", "bc", "c", "c")]
    closed, loss = Fraction(1, 10), Fraction(1, 4)
    lost = Fraction(0)
    for shut in product((True, False), repeat=3):
        gates = {gate for gate, down in zip("abc", shut, strict=True) if down}
        for caught in product((True, False), repeat=4):
            chance = Fraction(1)
            for down in shut:
                chance *= closed if down else 1 - closed
            for one in caught:
                chance *= loss if one else 1 - loss
            if all(one or way & gates for one, way in zip(caught, riders, strict=True)):
                lost += chance
    found = odds(riders, closed, loss)
    assert found.lost == lost
    assert found.lost + found.narrow + found.calm == 1
    assert minimum_cut(riders, 2) == ("a", "c")
    assert minimum_cut(riders, 1) is None
