"""The seventh general: the tie, the proof by three tents, and the bid."""

from itertools import product

import pytest

from engine.model.orders import ORDERS
from levels.format.campaign import FOLDER
from levels.format.io.errors import LevelErrors
from levels.format.load import load, loads
from levels.game import moves
from levels.game.session import LevelSession
from levels.stage.playable import PlayableStage
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

FILE = FOLDER / "03-notes-and-votes" / "seventh-general.toml"
LEVEL = load(FILE)


def task_of(number):
    return PlayableStage(LEVEL.stages[number - 1]).model


def winners(task):
    return {task.setting(picks).labels for _, picks in task.settings if task.outcome(picks).holds}


def letters_to(run, tent):
    delivered = (e for e in run.journal if e.kind == "delivered" and e.peer in tent)
    return {(e.round, e.process, e.peer, e.payload) for e in delivered}


def test_six_break_exactly_if_both_traitors_lie_to_one_man():
    plans = product(ORDERS, repeat=6)
    ties = {("0", *each) for each in plans if ("retreat", "retreat") in zip(each[::2], each[1::2], strict=True)}
    assert winners(task_of(1)) == ties


def test_the_truth_wins_at_least_3_to_2_among_seven():
    task = task_of(2)
    run = task.example((0, *[1] * 8))
    for general in range(3, 7):
        ballots = run.protocol.machine.ballots(general, run.now.states[general])
        columns = [each for each in ballots if len(each.about) == 2 and each.about[1] > 2]
        assert [(each.attacks, len(each.votes)) for each in columns] == [(3, 5)] * 3
        assert ballots[0].attacks == 4


def test_only_three_tents_of_two_will_do():
    assert winners(task_of(3)) == {("same tent", "new tent", "same tent", "new tent", "same tent")}


@pytest.mark.parametrize(("stage", "plan"), [(4, ("attack", "retreat")), (5, ("retreat", "a lie"))])
def test_a_world_is_built_exactly_if_the_tent_gets_the_same_letters_in_all_rounds(stage, plan):
    task = task_of(stage)
    built = task.judge_.built
    tent = built.tents[built.victim]
    plans = product(*task.labels)
    same = {each for each in plans if letters_to(built.run(each), tent) == letters_to(built.fixed_run, tent)}
    assert same == winners(task) == {plan}
    assert sorted(built.run(plan).now.traitors) == list(built.tents[built.bribed])


def test_the_second_step_begins_with_the_world_that_the_first_has_built():
    first, second = (task_of(each).judge_.built for each in (4, 5))
    assert first.run(("attack", "retreat")).picks == second.fixed_run.picks


def test_only_ten_generals_and_four_rounds_win_the_bid():
    assert winners(task_of(6)) == {("10", "4")}


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('\nproof = "tents"', '\nproof = "world 2"', 'needs judge = "tents"'),
        ("generals = 6", "generals = 5", "exactly three generals for each traitor"),
    ],
)
def test_a_misused_step_of_the_proof_is_reported(old, new, message):
    with pytest.raises(LevelErrors, match=message):
        loads(FILE.read_text("utf-8").replace(old, new))


@pytest.mark.parametrize("remark", ["For traitors, you have been remarkably honest.", "Boo."])
def test_the_remark_on_honest_traitors_is_the_levels(remark):
    text = FILE.read_text("utf-8").replace(LEVEL.stages[0].task.text.no_lies, remark)
    session = LevelSession(loads(text))
    session.play(moves.Dispatch())
    assert board_of(session).scene.narration.cause == f"The army of six holds. {remark}"
