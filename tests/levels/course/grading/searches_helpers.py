"""What `test_searches.py` shares with other tests."""

from pathlib import Path

import pytest

from levels.course.grading.homework import Homework
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.format.orders.stages import nights_of
from levels.game.moves import Dispatch, Write
from tests.levels.course.grading.plays import shipped
from tests.levels.course.grading.tries import LAMP, submission
from tests.levels.typed import treaty
from tests.small_pages import BLANK_PAGE
from tui.cli.entry import run

forks = pytest.mark.usefixtures("forked_workers")
HOMEWORK = (
    'format = 1\nid = "w"\ntitle = "W"\norder = ["lamp", "paymaster"]\n[points]\nsolved = 4\nper_star = 2\n'
)


def tried(text, stars=0):
    """The moves of a try without a saved run, after which the file claims these stars."""
    end = [{"move": "end", "won": True, "stars": stars}] if stars else []
    return [Write(text).record, Dispatch().record, *end]


def file(*attempts, student="ada", level=LAMP):
    raw = b"".join(submission(level, student, [m for each in tries for m in each]).raw for tries in attempts)
    return Submission(f"{student}.jsonl", raw)


@pytest.fixture
def grade(tmp_path, monkeypatch, capsys):
    """Runs the command, and returns its exit code and its output."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("w").mkdir()
    Path("w/pack.toml").write_text(HOMEWORK)
    Path("w/lamp.toml").write_text(BLANK_PAGE)

    def graded(*files, options=()):
        for each in files:
            Path(each.name).write_bytes(each.raw)
        code = run(["grade", *(each.name for each in files), "--levels", "w", *options])
        return code, "".join(capsys.readouterr())

    return graded


def attempts(hand_in, **options):
    levels = LAMP, treaty.LEVEL, shipped("paymaster")
    grader = Grader(Homework("all", single={each.id: each for each in levels}))
    vars(grader).update(options)
    return grader.grade(hand_in).attempts


def wrong_cards():
    night = nights_of(shipped("paymaster"))[0]
    return night, next(iter(night.wrong.values()))
