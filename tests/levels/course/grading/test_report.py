"""The report is a single page that summarizes the results, escapes names, and works offline."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.marks import Marks
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.attempt_analysis import analyze_attempt
from levels.course.grading.replaying.grader import Grader
from levels.course.grading.reports.insights import Insights
from levels.course.grading.reports.report import report
from levels.course.roster import read_roster
from levels.game.moves import Restart
from levels.game.session import LevelSession
from tests.levels.course.grading.plays import play, shipped, win
from tui.cli.entry import run

BROWSERS = ("chromium", "chromium-browser", "google-chrome", "chrome")
QUIET = (
    "disable-gpu",
    "disable-quic",
    "no-first-run",
    "disable-background-networking",
    "disable-component-update",
    "disable-sync",
)
"""What keeps the browser from looking for a network."""

PACK = 'format = 1\nid = "week-1"\ntitle = "Week 1 & <more>"\norder = ["the-order", "seven-tents"]\n'
NAMES = 'id,name\nada,"<script>alert(1)</script>"\nbob,Bob Kahn\ncleo,Cleo Özdemir\ndan,Dan Ng\n'


@pytest.fixture
def course(tmp_path: Path) -> Path:
    """A pack, a list and four hand-ins: won, lost, lost in the same way, and a friend's."""
    (tmp_path / "week-1").mkdir()
    (tmp_path / "week-1" / "pack.toml").write_text(PACK, encoding="utf-8")
    (tmp_path / "students.csv").write_text(NAMES, encoding="utf-8")
    (tmp_path / "in").mkdir()
    seven, order = shipped("seven-tents"), shipped("the-order")
    # Only Ada reaches the prediction, which follows the first stage.
    before, next_stage, after = play(seven, "ada").partition('{"move": "next"')
    predicted = before + next_stage + after.replace("\n", '\n{"move": "predict", "option": 1}\n', 1)
    texts = {
        "ada": predicted + play(order, "ada"),
        "bob": play(seven, "bob", "lost"),
        "cleo": play(seven, "cleo", "lost"),
        "dan": play(order, "ada"),
    }
    for student, text in texts.items():
        (tmp_path / "in" / f"{student}.jsonl").write_text(text, encoding="utf-8")
    return tmp_path


def page(course: Path) -> str:
    homework, roster = homework_of(course / "week-1"), read_roster(course / "students.csv")
    marks, insights, grader = Marks(homework, roster), Insights(), Grader(homework, roster, courses=True)
    for number, file in enumerate(sorted((course / "in").iterdir())):
        graded = grader.grade(Submission(file.name, file.read_bytes()))
        marks.add(number, graded)
        insights.add(graded)
    rows = list(marks.rows())
    return report(homework, rows, list(insights.levels(rows)), {"seven-tents": "<svg/>"})


def test_the_page_says_who_is_stuck_where(course):
    text = re.sub(r"<style>.*?</style>", "", page(course), flags=re.DOTALL)
    said = " ".join(re.sub(r"<[^>]*>", " ", text).split())
    assert "1 solved it, 2 did not, 1 submitted nothing." in said
    assert "Not solved: Bob Kahn (bob): lost in stage 1 of 3 Cleo Özdemir (cleo): lost in stage 1 of 3" in said
    assert "The most common losing move, made by 2 of 2 who lost: round 1: honest answers only" in said
    assert "1 of 1 predicted correctly." in said
    assert "Needs your review Dan Ng (dan) the-order other-student the attempt names" in said


def test_names_are_escaped_and_no_external_resources_load(course):
    text = page(course)
    assert "<script" not in text
    assert "&lt;script&gt;alert(1)&lt;/script&gt;" in text
    assert "<title>Week 1 &amp; &lt;more&gt;</title>" in text
    assert re.findall(r"https?:|url\(|@import|<link", text) == []
    assert re.findall(r'src="(?!data:)', text) == []


def test_losing_moves_are_found_in_games_that_were_later_won():
    level = shipped("seven-tents")
    moves: list[dict] = []
    session = LevelSession(level, record=moves.append)
    session.dispatch()
    session.dispatch()
    assert session.status == "lost"
    session.play(Restart())
    course = analyze_attempt(session, moves)
    assert course.tries == 1
    assert [(loss.stage, loss.told, len(loss.moves)) for loss in course.losses] == [
        (0, "round 1: honest answers only", 1)
    ]


def test_one_pass_through_three_stages_is_one_try():
    moves: list[dict] = []
    session = LevelSession(shipped("seven-tents"), record=moves.append)
    win(session)
    assert (session.stage, analyze_attempt(session, moves).tries) == (2, 1)


@pytest.mark.soak
def test_the_report_opens_in_a_browser(course, monkeypatch):
    browser = next(filter(None, map(shutil.which, BROWSERS)), None)
    if browser is None:
        pytest.skip("Chromium is not installed")
    monkeypatch.chdir(course)
    code = run(["grade", "in", "--levels", "week-1", "--roster", "students.csv", "--html", "report.html"])
    assert code == 1
    # The copy tells what the browser has made of the page.
    script = """<script>addEventListener("load", () => { document.title = [document.images.length,
        [...document.images].filter(i => i.complete && i.naturalWidth).length,
        document.querySelectorAll("tbody tr").length].join("/") })</script>"""
    text = Path("report.html").read_text("utf-8").replace("</body>", f"{script}</body>")
    Path("copy.html").write_text(text, encoding="utf-8")
    # Chromium does not start as root without the last flag.
    root = ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
    flags = [f"--{flag}" for flag in QUIET] + root + [f"--user-data-dir={course / 'profile'}"]
    order = [browser, "--headless", *flags, "--dump-dom", (course / "copy.html").as_uri()]
    shown = subprocess.run(order, capture_output=True, timeout=60, check=True).stdout.decode()
    assert re.findall("<title>(.*?)</title>", shown) == ["1/1/5"]


def test_without_submissions_the_page_is_short():
    assert "0 students, 0 without a submission." in report(Homework("the campaign"), [], [], {})
