"""Students who win every level of a homework and export it. The argument is a JSON list of `submit`'s jobs.

It uses only what release d6e8fee8 had, so it runs on every release with packs.
"""

import json
import os
import runpy
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import levels
from levels.stage.solution import batch_along

if Path(levels.__file__).with_name("course").is_dir():
    from levels.course.homework import open_homework
    from levels.course.homework import select_homework as look_at
    from levels.game.opening import open_session
    from levels.store.home import Home

    CACHE = "cache"
else:  # The tree of 0.10.0 and before.
    from levels.classroom.homework import look_at, open_homework
    from levels.player_data.home import Home
    from levels.session.opening import open_match as open_session

    CACHE = "workings"


def win(game):
    if game.level.bet is not None:
        game.bet(game.level.bet.options.index(game.level.bet.answer))
    while game.status == "playing":
        claim = game.tables.claim
        if claim is not None and game.solution_of(game.stage).verdict == "impossible":
            game.claim()
            if claim.asks:
                game.argue(getattr(game, CACHE).number(game.stage, claim))
        else:
            if getattr(game.tables.task, "kind", "") == "cases":
                answers = game.playing.model.reference_answers(None, 0, game.run)
            else:
                answers = dict(enumerate(batch_along(game.playing, game.run, game.solution_of(game.stage).run)))
            for place, label in answers.items():
                game.set(place, label)
            game.dispatch()
        if game.status == "between":
            game.next_stage()
    assert game.status == "won", game.level.id


def submit(strategikon, student, file, folder):
    """Play a homework file in a new data folder, and export it as `work.jsonl` in `folder`."""
    Path(folder).mkdir(parents=True)
    with TemporaryDirectory(ignore_cleanup_errors=True) as data, patch.dict(os.environ, STRATEGIKON_HOME=data):
        home, homework = Home.default(), open_homework(file)
        home.student = student
        look_at(home, homework)
        for level in homework.levels:
            win(open_session(level, student=student, home=home))
        strategikon("export", file, "--student", student, "-o", f"{folder}/work.jsonl")


def run_command(*arguments):
    """The module that has the commands differs between the releases, but `python -m strategikon` does not."""
    sys.argv[1:] = arguments
    try:
        runpy.run_module("strategikon", run_name="__main__")
    except SystemExit as exit:
        if exit.code:
            raise


if __name__ == "__main__":
    for job in json.loads(sys.argv[1]):
        submit(run_command, *job)
