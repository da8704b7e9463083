"""Tasks judged from a general's letters: deciding safely, naming a traitor, and convincing a stranger."""

from itertools import combinations, product

import pytest

from engine.model.signatures.evidence import verify_evidence
from engine.oracle.epistemic.worlds import behaviours
from levels.format.load import loads
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.generals.tasks.accuse import MARKS, Accuse
from levels.generals.tasks.dawn import Dawn
from levels.generals.tasks.prove import Prove
from tui.view.game_board import board_of

HEAD = """\
format = 1
id = "a-night"
title = "A night"
source = "slide 29"
idea = "One idea."
theorem = "One theorem."
[text]
before = "Read."
won = "Right."
[player]
role = "general"
seats = [1]
sees = "own-view"
[goal]
make = "safe"
"""
FOUR = """\
[scenario]
protocol = "oral-messages"
generals = 4
depth = 1
order = "retreat"
traitors = [0]
[cast."traitor:0"]
agent = "script"
says = [{ general = 0, heard = [], to = 1, order = "attack" }]
"""
SEALED = """\
[scenario]
protocol = "signed-messages"
generals = 3
depth = 1
order = "attack"
traitors = [0]
[cast."traitor:0"]
agent = "script"
says = [{ general = 0, round = 1, to = 2, orders = ["retreat"] }]
"""


def played(task: str, scenario: str = FOUR) -> LevelSession:
    return LevelSession(loads(f"{HEAD}{scenario}[task]\n{task}\n", "a.toml"))


def test_a_decision_is_safe_iff_it_is_right_in_every_consistent_world() -> None:
    """Checked against every run of four generals with one traitor."""
    session = played('kind = "dawn"\ngeneral = 1')
    dawn = session.playing.model
    assert isinstance(dawn, Dawn)
    machine, view = dawn.protocol.machine, dawn.dealt.view(1)
    armies = product(("attack", "retreat"), ((), (0,), (2,), (3,)))
    alike = [run for order, liars in armies for run in behaviours(machine, order, liars) if run.view(1) == view]
    assert alike
    for decision in ("attack", "retreat"):
        condemned = False
        for run in alike:
            others = {order for p, order in enumerate(run.now.decisions) if p > 1 and p not in run.now.traitors}
            commander = set() if 0 in run.now.traitors else {run.model.inputs[0]}
            condemned |= len({decision, *others, *commander}) > 1
        assert (dawn.against(decision) is not None) == condemned


def test_an_unsafe_decision_costs_a_star_and_restarts_the_night() -> None:
    session = played('kind = "dawn"\ngeneral = 1')
    session.set(0, "attack")
    session.dispatch()
    assert session.status == "playing"
    assert session.step.position.score.wrong_checks == 1
    assert not any("vote" in panel.id for panel in board_of(session).panels)
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "won"


def test_each_general_must_be_marked_with_all_that_the_letters_prove() -> None:
    session = played('kind = "accuse"\ngeneral = 1\nmost = 1')
    task = session.playing.model
    assert isinstance(task, Accuse)
    assert [MARKS[pick] for pick in task.right] == ["traitor", "loyal", "loyal"]
    with pytest.raises(Refused, match="Mark every general first"):
        session.dispatch()
    for said, answer in (
        (("loyal", "loyal", "loyal"), "C may be a traitor: if C lied, every letter fits."),
        (("traitor", "traitor", "loyal"), "L2 may be loyal: if C lied, every letter fits."),
        (("cannot tell", "loyal", "loyal"), "True so far, but your letters do settle whether C is loyal."),
    ):
        for place, mark in enumerate(said):
            session.set(place, mark)
        session.dispatch()
        assert session.status == "playing"
        assert session.feedback.startswith(answer)
    session.set(0, "traitor")
    session.dispatch()
    assert session.status == "won"


def test_cycling_a_blank_answer_does_not_leak_the_right_one() -> None:
    session = played('kind = "accuse"\ngeneral = 1\nmost = 1')
    for place in range(3):
        session.set(place, "")
    assert set(session.drafts.values()) == {MARKS[0]}


def test_one_pair_of_letters_convinces_a_stranger() -> None:
    session = played('kind = "prove"\ngeneral = 1', SEALED)
    task = session.playing.model
    assert isinstance(task, Prove)
    assert [task.when(card) for card in task.cards] == ["today", "today", "yesterday", "2 days ago"]
    proofs = []
    for pair in combinations(range(4), 2):
        picks = tuple(int(place in pair) for place in range(4))
        found = task.proof(picks)
        if found is not None:
            proofs.append(pair)
            assert verify_evidence(found)[0]
    assert proofs == [(0, 1)]


def test_the_stranger_says_what_is_missing() -> None:
    session = played('kind = "prove"\ngeneral = 1', SEALED)
    session.set(0, "yes")
    with pytest.raises(Refused, match="Lay two letters on the table"):
        session.dispatch()
    assert session.step.position.score.wrong_checks == 0
    session.set(3, "yes")
    session.dispatch()
    assert "different days" in session.feedback
    # Both letters still lie there, so one of them can be exchanged.
    assert session.drafts == {0: "yes", 1: "no", 2: "no", 3: "yes"}
    session.set(3, "no")
    session.set(1, "yes")
    session.dispatch()
    assert session.status == "won"
