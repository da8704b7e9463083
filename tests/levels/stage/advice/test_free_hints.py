"""A hint that tells nothing new costs nothing, and leaves no trace in the saved game."""

from dataclasses import replace

import pytest

from levels.format.campaign import shipped
from levels.format.level import Hint
from levels.game import moves
from levels.game.level_game import NO_MOVE_HINT
from levels.game.session import LevelSession
from tests.levels.cards.examples import supper
from tests.levels.stages import at_stage, win

ASSUMPTION = 'assumption = "Any letter can be lost."'


def without_hints(id):
    return replace(shipped().level(id), hints=())


def is_free(game):
    step = game.play(moves.Hint())
    assert (step.record is None) == game.asking_costs
    return game.asking_costs


def write(game, *cards):
    for number, card in enumerate(cards, 1):
        game.play(moves.Draft(0, f"add host.timer {number} {card}:0"))
        game.play(moves.Dispatch())


@pytest.mark.parametrize("assumption", ["", 'assumption = "nobody made up for it."'])
def test_a_hint_that_repeats_why_the_orders_failed_is_free_and_the_next_is_not(assumption):
    game = LevelSession(supper(ASSUMPTION, assumption).as_homework())
    game.play(moves.Dispatch())
    assert [is_free(game), is_free(game)] == [True, False]
    assert (game.hints_used, game.step.position.hints_taken) == (1, 1)


def test_a_hint_that_names_an_assumption_costs_only_in_homework():
    assert is_free(LevelSession(supper()))
    assert not is_free(LevelSession(supper().as_homework()))


def test_a_game_with_free_hints_replays_with_three_stars():
    records = []
    game = LevelSession(supper(), record=records.append)
    write(game, "call", "wait")
    assert all(is_free(game) for _ in range(4))
    assert game.step.hints[-1] == "These orders hold. Press enter to run them."
    game.play(moves.Dispatch())
    game.play(moves.NextStage())
    assert is_free(game)
    win(game)
    again = LevelSession(supper())
    for record in records:
        again.move(record)
    assert again.stars == game.stars
    assert all(star.earned for star in again.stars)


def test_a_hint_that_an_earlier_release_recorded_still_counts():
    game = LevelSession(supper())
    write(game, "call", "wait")
    game.move({"move": "hint"})
    assert game.hints_used == 1


def test_being_told_that_no_hint_gives_the_move_is_free():
    game = LevelSession(replace(supper(), move_hints=False))
    write(game, "call", "wait")
    assert all(is_free(game) for _ in range(3))
    assert game.step.hints[-1] == NO_MOVE_HINT


def test_the_verdict_on_a_plan_is_free_only_after_it_was_submitted():
    untried, tried = (LevelSession(without_hints("acting-on-the-ack")) for _ in range(2))
    tried.play(moves.Dispatch())
    assert [is_free(untried), is_free(tried), is_free(tried)] == [False, True, False]


def test_the_advice_to_go_on_after_a_right_answer_is_free():
    game = at_stage("three-tents", 3)
    for place, label in game.playing.model.reference_answers(None, 0, game.run).items():
        game.play(moves.Draft(place, label))
    game.play(moves.Dispatch())
    assert all(is_free(game) for _ in range(3))
    assert game.step.hints[-1].startswith("That was right.")


def test_an_authors_hint_that_quotes_the_story_is_free():
    level = shipped().level("last-word")
    game = LevelSession(replace(level, hints=(Hint(text=level.text.before), Hint(text="Count the letters."))))
    assert [is_free(game), is_free(game)] == [True, False]
    assert not game.step.position.snapshot.forecast


def ladder(game):
    return [game.play(moves.Hint()).hints[-1] for _ in range(game.step.position.hint_total)]


def test_the_assumption_comes_before_the_authors_hints_and_only_the_move_costs():
    game = LevelSession(replace(supper(), hints=(Hint(text="One."), Hint(text="Two."))))
    assert [is_free(game) for _ in range(3)] == [True] * 3
    assert game.step.hints == ("Any letter can be lost.", "One.", "Two.")
    assert not game.step.position.next_hint_is_free
    assert not is_free(game)
    assert game.step.hints[-1].startswith("Under “")


def test_orders_that_hold_get_no_advice_on_how_to_repair_them():
    game = LevelSession(replace(supper(), hints=(Hint(text="One."),)).as_homework())
    write(game, "call", "wait")
    assert set(ladder(game)) == {"These orders hold. Press enter to run them."}
    assert game.asking_costs


def test_each_of_the_authors_hints_is_for_the_attack_or_for_the_repair():
    hints = '[[hint]]\ntext = "Repair."\n' * 6 + '[[hint]]\nattack = true\ntext = "Attack."\n'
    game = LevelSession(supper("[[night]]", f'{hints}[[night]]\nattack = "Spoil it."'))
    game.play(moves.Dispatch())
    assert game.run.now.phase == "attacking"
    assert ladder(game)[1:-1] == ["Attack."]
    game.play(moves.Dispatch())
    assert ladder(game)[1:-1] == ["Repair."] * 6
