"""What a lecturer and a student are told in a week of format 3, and after common mistakes."""

from io import StringIO
from pathlib import Path

import pytest

from tests.levels.course.samples import ACCEPT_SOLUTIONS
from tests.levels.typed.samples import text_of
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

PACK = """format = 3
id = "week"
title = "Week"
order = ["pay-once", "first-page"]
[points]
solved = 4
per_star = 2
[nights.pay-once]
first = 3
last = 3
"""
HALF_A_DRAFT = ("change a2 2", "change a3 2", "add a4 7", "run")
"""Uses the draft page, but never tears it up."""


@pytest.fixture
def command(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("week").mkdir()
    Path("week/pack.toml").write_text(PACK, "utf-8")

    def command(line, *typed):
        monkeypatch.setattr("sys.stdin", StringIO("\n".join([*typed, ""])))
        code = run(line.split())
        return code, " ".join("".join(capsys.readouterr()).split())

    return command


@pytest.mark.soak
def test_the_report_has_each_levels_points_and_the_real_mistake(command):
    _, said = command("play week --plain --student ada", "1", "nonsense", *HALF_A_DRAFT, "add b 2", "run")
    assert "Type one of the commands below" in said
    assert "forge N" not in said
    command("export week --student ada")
    Path("roster.csv").write_text("id,group\nada,Red\nbob,Red\n", "utf-8")
    code, said = command("grade week-ada.jsonl --levels week --roster roster.csv --html report.html")
    assert code == 0
    assert "If they worked together, pass --teams." in said
    report = Path("report.html").read_text("utf-8")
    assert "★★★ <small>(10 points)</small>" in report
    assert "Overlooked: A faint does not clear the desk" in report
    assert "Median number" not in report


@pytest.mark.soak
def test_export_gives_a_blank_pages_points_and_grade_asks_for_the_pack(command):
    Path("mine.txt").write_text(text_of("first-page-right-textbook"), "utf-8")
    command("play week --plain --student ada", "2", "run mine.txt", "quit")
    _, exported = command("export week --student ada")
    Path("decisions.csv").write_text(ACCEPT_SOLUTIONS)
    _, graded = command("grade week-ada.jsonl --levels week --decisions decisions.csv")
    points = graded.partition("Total: ")[2].split()[0]
    assert f"stars, {points} of 10 points" in exported
    assert "Warning" not in graded
    assert "pass that pack with --levels" in command("grade week-ada.jsonl")[1]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("format = 3", "format = 99", "is in a newer format: upgrade Strategikon to use it"),
        ("nights.pay-once", "nights.pay_once", "in this pack; did you mean “pay-once”?"),
    ],
)
def test_a_mistake_in_pack_toml_comes_with_its_fix(command, old, new, message):
    Path("week/pack.toml").write_text(PACK.replace(old, new), "utf-8")
    code, said = command("pack week")
    assert code == 2
    assert said.endswith(message)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("grade uploads week.pack", "run strategikon grade SUBMISSIONS --levels week.pack"),
        ("grade week.pack --levels week", "this is the homework, not a submission"),
        ("present marks.csv", "the report that `grade --html` writes"),
    ],
)
def test_a_file_in_the_wrong_place_is_refused(command, line, message):
    code, said = command(line)
    assert code == 2
    assert message in said
