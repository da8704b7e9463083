"""What `test_format_2.py` shares with other tests."""

from levels.game import moves
from levels.generals.tasks.cases import Cases
from levels.stage.solution import batch_along


def win_stages(game, count=99):
    while game.status in ("playing", "between") and len(game.spent_by_stage) < count:
        if game.status == "between":
            game.play(moves.NextStage())
        if isinstance(game.playing.model, Cases):
            labels = game.playing.model.reference_answers(None, 0, game.run)
        elif (solution := game.solution_of(game.stage)).run is None:
            game.play(moves.Claim())
            continue
        else:
            labels = dict(enumerate(batch_along(game.playing, game.run, solution.run)))
        for place, label in labels.items():
            game.play(moves.Draft(place, label))
        game.play(moves.Dispatch())
    return game
