"""A course of twelve, from `course.toml` to the gradebook and the oral sheets."""

import csv
import json
import re
from concurrent.futures import ProcessPoolExecutor
from html import escape
from pathlib import Path
from zipfile import ZipFile

import pytest

from engine.checker.liveness.typed_runs import judged_run
from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdict_data import from_data
from engine.checker.world.transitions import World
from engine.language.setup import ERROR
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.friend_code import parse_friend_code
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session
from levels.store.home import Home
from levels.typed.protocol_code import puzzle_text
from levels.typed.rulings import read, without_comments
from tests.levels.course.grading.plays import win
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("quick_course")]

IDS = ["ada", "bob", "cleo", "dan", "eve", "finn", "gus", "hana", "ivo", "jo", "kim", "lea"]
COLUMN = "Week 7: atomic commit (991)"
COURSE = """\
time_zone = "Europe/Berlin"
late_penalty = "10%"
platform = "canvas"
page = "https://example.org/game/"

[due]
week-07 = 2099-01-15
"""
ORIGINAL = """\
# A secret note: my tutor will ask about the disk.
city, disk:
    mine = None

city, memory:
    heard = {}

def tell():
    send(OTHERS, MINE, mine, "<b>&")
    start_timer()

city, on start():
    if mine is None:
        mine = willing
    tell()

city, on timer():
    tell()

city, on MINE(yes, remark):
    heard[sender] = yes
    if len(heard) == 2:
        if mine and all(heard.values()):
            sign()
        else:
            refuse()
"""
"""It wins `treaty`, and matches none of its records."""
TREATY, DAWN = map(shipped().level, ("treaty", "march-at-dawn"))


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


def command(capsys, *arguments, code=0):
    capsys.readouterr()
    found, said = run(arguments), capsys.readouterr()
    assert found == code, said.out + said.err
    return said


def protocol_of(id):
    """Lea submits nothing, Kim a wrong protocol, and Jo only cards. Ada and Bob have texts of their own."""
    if id in ("jo", "lea"):
        return ""
    if id == "kim":
        return ORIGINAL.replace("city, disk", "city, memory")
    return "\n" * (id == "ada") + ORIGINAL.replace("heard", "votes" if id == "bob" else "heard")


def submit(capsys, monkeypatch, id, pack, text=""):
    monkeypatch.setenv("STRATEGIKON_HOME", str(Path("homes", id).resolve()))
    home, levels = Home(Path("homes", id)), open_pack(pack)
    home.pack, home.student = levels.id, id
    if id == "jo":
        win(open_session(levels.level("march-at-dawn"), student=id, home=home))
    else:
        game = open_session(levels.level("treaty"), student=id, home=home)
        game.play(Write(text or protocol_of(id)))
        game.play(Dispatch())
    command(capsys, "export", pack, "--student", id, "-o", f"{id}.jsonl")


@pytest.fixture
def download(capsys, monkeypatch):
    """Canvas's zip file of a week that was assigned and played."""
    command(capsys, "new", "course")
    Path("course.toml").write_text(COURSE, encoding="utf-8")
    rows = [f"{id.title()} Smith,{100 + at},{id},{id},A," for at, id in enumerate(IDS)]
    head = f"Student,ID,SIS User ID,SIS Login ID,Section,{COLUMN}\n    Points Possible,,,,,100\n"
    Path("students.csv").write_text(head + "\n".join(rows) + "\n", encoding="utf-8")
    said = command(capsys, "assign", "week-07")
    assert "hand out one file to everybody, out/week-07/handout/week-07.pack" in said.out.replace("\\", "/")
    instructions = Path("out/week-07/handout/students.md").read_text("utf-8")
    assert "Due Thursday 15 January 2099, 23:59 Europe/Berlin" in instructions
    assert "<https://example.org/game/>" in instructions
    with ZipFile("download.zip", "w") as archive:
        for at, id in enumerate(IDS[:-1]):
            submit(capsys, monkeypatch, id, "out/week-07/handout/week-07.pack")
            archive.write(f"{id}.jsonl", f"smith{id}_{'LATE_' * (id == 'dan')}{100 + at}_9{at}_week-07.jsonl")
    return "download.zip"


def marks():
    with open("out/week-07/marks.csv", encoding="utf-8-sig") as file:
        return {row["SIS Login ID"]: row[COLUMN] for row in csv.DictReader(file)}


def replay(student, question):
    """The changed protocol works without faults, and the answer's run breaks the goal that it names."""
    if question["night"]:
        night = nights_of(DAWN)[question["night"] - 1]
        setups, lines = night.setups, [(b, at) for b in night.headings for at in range(len(night.solution[b]))]
        block, at = lines[question["line"] - 1]
        assert night.text(night.solution[block][at]) == question["old"]
        orders = night.solution | {block: night.solution[block][:at] + night.solution[block][at + 1 :]}
        calm = night.setups
    else:
        lines, page = without_comments(protocol_of(student)).split("\n"), page_of(TREATY)
        assert lines[question["line"] - 1].strip() == question["old"] != question["new"]
        lines[question["line"] - 1] = lines[question["line"] - 1].replace(question["old"], question["new"])
        program = read(page, "\n".join(lines))
        setups = [each for weather in page.weathers for each in situations(program, weather.setups)]
        orders, calm = program.handlers, situations(program, page.weathers[0].setups)
    assert not any(judged_run(World(each, orders)).failure for each in calm)
    assert from_data(question["attack"], setups, orders).attack.failure.goal == question["goal"] != ERROR
    if question["code"]:
        assert loads(puzzle_text(parse_friend_code(question["code"]))).id.startswith("break-")


def test_a_course_of_twelve_from_its_file_to_the_gradebook_and_the_oral_sheets(download, capsys, monkeypatch):
    assert "1 mark withheld: dan" in command(capsys, "grade", download, code=1).err
    file = Path("out/week-07/decisions.csv")
    file.write_text(file.read_text("utf-8").replace("\ndan,,,", "\ndan,late,1,"), "utf-8")
    command(capsys, "grade")
    before = marks()
    # A right protocol earns all 40 of the page's points, of 50. Dan is a day late.
    assert [float(before[id]) for id in ("ada", "bob", "dan", "jo")] == [80, 80, 70, 20]
    assert float(before["kim"]) < 40
    assert not before.get("lea")

    said = command(capsys, "oral", download, "--json")
    sheets = {each["student"]: each for each in map(json.loads, said.out.splitlines())}
    assert list(sheets) == IDS[:-1]
    assert (sheets["kim"]["questions"], sheets["kim"]["note"]) == (
        [],
        "No questions: there is no winning protocol.",
    )
    assert "Kim Smith (kim): No questions" in said.err
    asked, answers = (
        Path(f"out/week-07/oral-{each}.html").read_text("utf-8") for each in ("questions", "answers")
    )
    for id, sheet in ((id, each) for id, each in sheets.items() if id != "kim"):
        lines = {(each["night"], each["line"]) for each in sheet["questions"]}
        assert len(lines) == len(sheet["questions"]) == 3
        assert {each["level"] for each in sheet["questions"]} == {"march-at-dawn" if id == "jo" else "treaty"}
        for each in sheet["questions"]:
            replay(id, each)
            assert escape(each["faults"]) in answers
            assert escape(each["consequence"]) not in asked
    assert any(each["code"] for sheet in sheets.values() for each in sheet["questions"])
    assert asked.count("What can go wrong, and what must the enemy do?") == answers.count("<svg") == 30
    assert asked.count("Goal: ") >= 10
    assert "The original does this instead: " in answers
    assert not re.search('BREAKIT|secret note|<b>&"|Kim', asked)
    assert "&lt;b&gt;&amp;" in asked

    # A second run resumes: it searches nothing, and asks the same.
    monkeypatch.setattr("tui.cli.commands.oral_sheets.ProcessPoolExecutor", None)
    assert command(capsys, "oral", "--json").out == said.out

    # An empty result changes no mark.
    command(capsys, "grade", download)
    assert marks() == before
    text = file.read_text("utf-8-sig")
    assert text.count("case-oral-") == 10
    file.write_text(text.replace("\nada,,", "\nada,passed,").replace("\nbob,,", "\nbob,Failed,"), "utf-8")
    assert (
        "Failed the oral check, and lost that level's points: bob\n" in command(capsys, "grade", download).err
    )
    assert {id: mark for id, mark in marks().items() if mark != before[id]} == {"bob": "0"}

    # Flags override the course.
    rows = map(json.loads, command(capsys, "grade", download, "--late-penalty", "0", "--json").out.splitlines())
    assert {each["total"] for each in rows if each.get("student") == "dan"} == {40}

    # The failed check is about the protocol that Bob had then. The sheets follow his new one.
    monkeypatch.setattr("tui.cli.commands.oral_sheets.ProcessPoolExecutor", ProcessPoolExecutor)
    Path("homes/bob").rename("homes/old")
    submit(capsys, monkeypatch, "bob", "out/week-07/handout/week-07.pack", ORIGINAL.replace("heard", "ballots"))
    assert "a new win has arrived since the failed oral" in command(capsys, "grade", "bob.jsonl", code=1).err
    assert ("bob" in marks(), "ballots" in Path("out/week-07/oral-questions.html").read_text("utf-8")) == (
        False,
        True,
    )
    file.write_text(file.read_text("utf-8").replace("\nbob,,", "\nbob,passed,"), "utf-8")
    command(capsys, "grade")
    assert marks() == before
