"""Correcting a student ID moves all that can move, and names the rest."""

from pathlib import Path

import pytest

from levels.course.changed_id import bring_work, work_of
from levels.course.export import write_submission
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.game.opening import open_session, resume
from levels.store.backup import load_backup, save_backup
from levels.store.home import Home
from levels.store.progress import ATTACKS, on_path
from levels.store.records import Students
from tests.levels.course.grading.plays import win

CASES = "One last letter: the cases in stage 4, which are different for each ID"


class Browser:
    """A data folder in which “adda” was the first ID, with one pack."""

    def __init__(self, path: Path) -> None:
        self.week, self.folder = path / "week", path / "home"
        self.week.mkdir()
        self.publish('["last-word", "one-last-letter", "first-page"]')
        Home(self.folder).save_students(Students("ada", "adda"))

    def publish(self, order):
        text = f'format = 9\nid = "week"\ntitle = "Week"\norder = {order}\n'
        (self.week / "pack.toml").write_text(text, "utf-8")
        self.pack = open_pack(self.week)

    def home(self, student):
        home = Home(self.folder)
        home.student = student
        select_homework(home, self.pack)
        return home

    def open(self, level):
        return open_session(self.pack.level(level), home=self.home("adda"))

    def offer(self):
        return work_of(self.folder, "adda", "ada", [self.pack])

    def bring(self):
        return bring_work(self.folder, "adda", "ada", [self.pack])

    def graded(self, student):
        file = write_submission(self.pack, self.home(student), str(self.week.parent / f"{student}.jsonl")).file
        graded = Grader(homework_of(self.week)).grade(Submission(file.name, file.read_bytes()))
        assert graded.student == student
        return [(each.level, each.verdict, len(each.stage_stars)) for each in graded.attempts]


@pytest.fixture
def browser(tmp_path):
    return Browser(tmp_path)


def test_wins_drafts_and_copies_move_and_are_graded(browser):
    win(browser.open("last-word"))
    draft = browser.home("adda").draft("first-page")
    draft.save("# mine")
    draft.keep("# older")
    assert (browser.offer(), browser.bring(), browser.offer()) == ((2, ()), True, (0, ()))
    draft = browser.home("ada").draft("first-page")
    assert (draft.changed(), [*draft.copies().values()]) == ("# mine", ["# older"])
    assert browser.graded("ada") == [("last-word", "ok", 3)]


def test_a_game_that_has_not_reached_its_cases_moves_whole(browser):
    game = browser.open("one-last-letter")
    game.set(0, "capture")
    game.dispatch()
    assert (browser.offer(), browser.bring(), browser.home("adda").plays()) == ((1, ()), True, {})
    assert browser.graded("ada") == [("one-last-letter", "unfinished", 1)]


def test_the_stages_before_the_cases_move_and_the_old_id_keeps_its_win(browser):
    win(browser.open("one-last-letter"))
    assert (browser.offer(), browser.bring(), browser.offer()) == ((1, (CASES,)), False, (0, (CASES,)))
    assert browser.graded("adda") == [("one-last-letter", "ok", 4)]
    assert browser.graded("ada") == [("one-last-letter", "unfinished", 3)]
    (left,) = (home := browser.home("ada")).progress().unfinished
    win(resume(left.path, browser.pack.level("one-last-letter"), home))
    assert browser.graded("ada") == [("one-last-letter", "ok", 4)]


def test_work_that_a_progress_file_brings_back_is_not_moved_twice(browser):
    for level in ("last-word", "one-last-letter"):
        win(browser.open(level))
    saved = save_backup(browser.folder).encode()
    browser.bring()
    load_backup(browser.folder, "saved.json", saved)
    assert browser.offer() == (0, (CASES,))
    browser.bring()
    assert len(browser.home("ada").plays()) == 2


def test_a_game_of_a_level_that_has_left_the_pack_is_named_and_kept(browser):
    win(browser.open("last-word"))
    browser.publish('["first-page"]')
    assert browser.offer() == (0, ("last-word, which is no longer in the homework",))
    assert (browser.bring(), Home(browser.folder).count_plays()) == (False, {"adda": 1})


@pytest.mark.parametrize("prefix", ["", "adda/"])
def test_personal_settings_come_along(browser, prefix):
    old = {f"{prefix}{ATTACKS}": "bad-sensor:3", f"{prefix}best-streak": "7", "theme": "night"}
    Home(browser.folder).save_settings({**old, f"ada/{ATTACKS}": "hung-vote:1", "eve/lesson-end": True})
    browser.bring()
    home = Home(browser.folder)
    assert on_path(home.progress()).earned == {"bad-sensor": 3, "hung-vote": 1}
    assert [home.settings.get(home.personal(name)) for name in ("best-streak", "lesson-end")] == ["7", None]
