"""The army scene hides the verdict until a plan is submitted, and then explains it from one run."""

import pytest

from engine.oracle.plans.adversary import conditions_of
from levels.game.moves import Dispatch, Draft
from levels.game.run_moves import displaced_draft
from levels.generals.judges.oracle import enemy_of
from tests.tui.view.generals.exhibits.army_helpers import drafted
from tests.tui.view.generals.exhibits.look import picture
from tui.view.board.as_text import panel_lines
from tui.view.draw.glyphs import ASCII
from tui.view.game_board import board_of


def test_a_draft_shows_its_price_but_not_its_result() -> None:
    board = board_of(drafted("endless", {2: "3"}))
    assert "Total: 6 gold" in picture(board.scene)
    shown = picture(board.scene) + picture(board.scene.detail_pane((2, 0)))
    shown += str([panel.body.text() for panel in board.panels])
    assert not any(word in shown for word in ("retreat", "RETREAT", "loses", "breaks"))


def test_a_broken_plan_shows_the_votes_of_its_run() -> None:
    session = drafted("the-price", {})
    session.play(Dispatch())
    scene, task = board_of(session).scene, session.turns.model
    run, marked = task.example(task.start), scene.exhibit.marked
    ballot = run.model.machine.ballots(marked, run.now.states[marked])[0]
    assert ballot.tie
    assert f"L{marked} counts a tie, three to three, and retreats" in scene.narration.cause
    voters = sorted(p for p, vote in zip(ballot.voters, ballot.votes, strict=True) if vote == "attack")
    assert f"ATTACK from {', '.join(f'L{p}' for p in voters)}" in picture(scene)


@pytest.mark.parametrize(
    ("level", "drafts", "cause"),
    [
        ("the-long-road", {0: "yes"}, "L2 stays silent: L3 does not get the order in time"),
        ("never-changing", {2: "yes"}, "The road C-L1 is cut: L1 does not get the order in time"),
        ("endless", {2: "2"}, "each road loses 2 of 4 letters, but L1 still counts four of six votes"),
        ("one-bridge-burns", {0: "C-L2", 2: "yes"}, "No letter passes through L2"),
    ],
)
def test_the_cause_names_the_fault_and_the_tent(level: str, drafts: dict[int, str], cause: str) -> None:
    scene = board_of(drafted(level, drafts).play(Dispatch())).scene
    assert cause in scene.narration.cause
    for tick in range(scene.ticks(scene)):
        assert picture(scene.frame(scene, tick), 60, 11, glyphs=ASCII).isascii()


@pytest.mark.parametrize("bribed", [(0,), (1,), (0, 1)])
def test_an_army_that_holds_shows_real_lies_failing(bribed: tuple[int, ...]) -> None:
    session = drafted("whom-do-you-bribe", dict.fromkeys(bribed, "yes"))
    session.play(Dispatch())
    task, picks = session.turns.model, session.run.now.handed[-1]
    run, enemy = task.example(picks), enemy_of(dict(task.setting(picks).enemy))
    assert set(run.now.traitors) == set(bribed)
    assert run.spent()["lies"] > 0
    assert all(each.judge(run.model, run.now).holds for each in conditions_of(enemy, run.model.machine))
    assert "An attack that fails:" in picture(board_of(session).scene)


@pytest.mark.parametrize(
    ("level", "move"),
    [("the-long-road", Draft(0, "no")), ("never-changing", None), ("whom-do-you-bribe", None)],
)
def test_a_purchase_replaces_another_only_if_the_budget_never_covers_two(
    level: str, move: Draft | None
) -> None:
    assert displaced_draft(1, drafted(level, {0: "yes", 1: "yes"}).step.position) == move


@pytest.mark.parametrize("recruits", range(4))
def test_narrow_roads_are_drawn_with_the_loads_of_the_run(recruits: int) -> None:
    session = drafted("endless", {2: str(recruits)})
    board, task = board_of(session), session.turns.model
    journal = task.example((0, 0, recruits)).journal
    kinds = [entry.kind for entry in journal if (entry.round, entry.process, entry.peer) == (3, 2, 1)]
    gauge = "■" * kinds.count("delivered") + "×" * kinds.count("lost")
    assert picture(board.scene).count(f"─{gauge}─") == 3 + recruits
    plan = next(panel for panel in board.panels if panel.id == "plan")
    for text in (picture(board.scene), " ".join(panel_lines(plan))):
        assert f"round 3: {kinds.count('sent')} letters" in text
