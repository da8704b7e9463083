"""Record the files that a release writes, so that later releases can be tested against them.

In a checkout of the release: `python -m tests.released.record FOLDER`.
`docs/reference/releases.md` says how the folder becomes an archive.
"""

import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import tomllib
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from levels.cards.puzzle import NoPuzzleError
from levels.cards.text.file import text_of, writable
from levels.cards.text.program import check
from levels.cards.text.writing import file_text
from levels.certification.reference_play import follow
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.friend_code import parse_friend_code
from levels.format.page.page import page_of
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.opening import open_session
from levels.lecture.room.lecture import save
from levels.lecture.room.room import Room
from levels.stage.solution import batch_along
from levels.store.backup import save_backup
from levels.store.home import Home
from levels.typed.attack.dare import dare_code, ruling_on
from levels.typed.attack.progress import attack_text
from levels.typed.protocol_code import puzzle_text
from levels.war_room import ready_made
from levels.war_room.cluster import moment_of
from levels.war_room.examples import EXAMPLES_FOLDER, example
from levels.war_room.opening import open_war_room
from tests.levels.cards.examples import SUPPER
from tests.levels.course.grading.plays import win

PACK = """\
format = 3
id = "week-3"
title = "Week 3"
order = ["seven-tents", "written-in-pencil", "the-fourth-general", "my-level", "the-urn", "supper", "treaty"]
due = 2099-01-15T23:59:00
time_zone = "Europe/Berlin"
move_hints = true

[points]
solved = 4
per_star = 2
"""
PAGE_PACK = """\
format = 4
id = "week-4"
title = "Week 4"
order = ["treaty", "town-crier", "one-gate"]

[points]
solved = 4
per_star = 2
"""
"""The solution of `treaty` is proved, that of `town-crier` is only tested, and `one-gate` is a service."""
ATTACK_PACK = """\
format = 5
id = "week-4"
title = "Week 4"
order = ["expired-lease", "two-signatures", "first-page", "bad-sensor"]

[points]
solved = 4
per_star = 2
"""
"""Pages that open with an attack by hand, on the network and as a traitor, and two pages with inputs."""
PATH_PACK = """\
format = 9
id = "week-4"
title = "Week 4"
order = ["your-own-lies", "sealing-wax", "the-voting-urn", "post-office", "first-page", "bad-sensor"]

[points]
solved = 4
per_star = 2
"""
"""Levels of the main path, and two pages with edge cases."""
EXAMS = ("exam-17", "exam-999999", "exam-1000000", "exam-1000017", "exam-1999999")
ROSTER = """\
id,name,email
ada,Ada Lovelace,ada@example.org
bob,Bob Kahn,bob@example.org
cleo,Cleo Özdemir,cleo@example.org
dan,Dan Ngata,dan@example.org
fin,Fin Lee,fin@example.org
"""
COURSE = ["--levels", "week-3.pack", "--roster", "students.csv", "--key-file", "course.key"]
PAGE_COURSE = ["--levels", "week-4.pack", *COURSE[2:]]
CARD_WITH_SETTINGS = """\
ring = { role = "host", text = "Ring …", code = "sure = …", settings = [["once", "False"], ["twice", "True"]] }
"""


def outcome(session):
    """What a replay of a war room game must reproduce."""
    now = session.step.position.run.now
    return {"steps": now.steps, "sent": now.sent, "decisions": [str(each) for each in now.decisions]}


def record_wins(out, scratch):
    """One win of each level, and of some exams."""
    for level in map(shipped().level, (*shipped().ids, *EXAMS)):
        follow(open_session(level, home=Home(scratch)))
    shutil.copytree(scratch / "transcripts", out)


def record_war_room(out, scratch):
    """Up to 40 random moves in each example scenario, and where they lead."""
    outcomes = {}
    for protocol in sorted(file.stem for file in EXAMPLES_FOLDER.glob("*.toml")):
        setting = example(protocol).setting
        if "you" not in setting.plays.values():
            setting = replace(setting, plays={**setting.plays, "network": "you"})
        session, rng = open_war_room(setting, home=Home(scratch / protocol)), random.Random(protocol)
        for _ in range(40):
            if session.step.position.over:
                break
            for place, choice in enumerate(session.batch[:3]):
                session.play(moves.Draft(place, rng.choice(choice.options).label))
            try:
                session.play(moves.Dispatch())
            except Refused:
                break
        for file in (scratch / protocol).glob("transcripts/*"):
            out.mkdir(exist_ok=True)
            shutil.copy(file, out / f"{protocol}.jsonl")
            outcomes[protocol] = outcome(session)
    write_table(out / "outcomes.json", outcomes)


def record_clusters(out, scratch):
    """Ten simulated seconds of each running cluster, with a random poke about once a second."""
    out.mkdir()
    outcomes = {}
    for id in ready_made.IDS:
        setting, rng = ready_made.situation(id).setting, random.Random(id)
        if setting.checked.clock is None:
            continue
        session = open_war_room(setting, home=Home(scratch / id))
        for _ in range(50):
            while session.batch:
                session.play(moves.Draft(0, rng.choice(session.batch[0].options).label))
                session.play(moves.Dispatch())
            poke = rng.choice(
                ["request 0", "request 1", "crash 2", "restart 2", "timeout 1", "split 0", "heal"]
            )
            with suppress(Refused):
                if rng.random() < 0.2:
                    session.play(moves.Interfere(poke))
                session.play(moves.RunTo(moment_of(session.step.position).time + 200))
        shutil.copy(next((scratch / id).glob("transcripts/*")), out / f"{id}.jsonl")
        outcomes[id] = outcome(session)
    write_table(out / "outcomes.json", outcomes)


def record_orders(out):
    """For each level of orders: the moves that win it in plain mode, and text files with their verdicts."""
    out.mkdir()
    verdicts = {}
    for level in (each for each in shipped().levels if each.has_nights):
        for night in (each for each in writable(level) if not each.impossible):
            for name, orders in (("solution", night.solution), *list(night.wrong.items())[:1]):
                file = f"{level.id}-{night.number}-{'right' if name == 'solution' else 'wrong'}.txt"
                lines = file_text(level, night, orders, file).splitlines()
                text = "".join(f"{line}\n" for line in lines if line and not line.lstrip().startswith("#"))
                (out / file).write_text(text, encoding="utf-8")
                verdicts[file] = [level.id, check(level, text_of(text, file)).verdict.holds]
    write_table(out / "verdicts.json", verdicts)


def record_pages(out, scratch):
    """For each blank page: a draft, an unfinished game with its cached verdicts, and a code for a friend."""
    home, codes, tries = Home(scratch), {}, {}
    for level in (each for each in shipped().levels if each.is_page):
        session, starter = open_session(level, home=home), page_of(level).file.page.starter
        tries[level.id] = []
        if target := page_of(level).target:
            session.play(moves.Write(attack_text(target.solution[:-1])))
        for text in (starter, *wrong_protocols(page_of(level))):
            run_protocol(session, text)
            tries[level.id].append(session.run.now.last.passed)
        session.play(moves.Write(f"# Not run yet\n{starter}"))
        home.draft(level.id).save(f"# A draft\n{starter}")
        with suppress(NoPuzzleError):
            code = dare_code(level, ruling_on(level, starter)).line
            codes[level.id] = [code, tomllib.loads(puzzle_text(parse_friend_code(code)))["attack"]]
    shutil.copytree(scratch, out)
    write_table(out / "codes.json", codes)
    write_table(out / "weathers-passed.json", tries)


def wrong_protocols(page):
    """One of the page's own wrong protocols for each weather that has any, mildest first."""
    texts = {each.fails: each.text for each in page.file.protocol}
    return [texts[weather.title] for weather in page.weathers if weather.title in texts]


def run_protocol(session, text):
    session.play(moves.Write(text))
    session.play(moves.Dispatch())


def write_table(file, table):
    lines = ",\n".join(f" {json.dumps(name)}: {json.dumps(value)}" for name, value in table.items())
    file.write_text(f"{{\n{lines}\n}}\n", encoding="utf-8")


def play_one_stage(session):
    """Win the first stage, and stop."""
    solution = session.solution_of(session.stage)
    while session.status == "playing" and solution.run is not None:
        for place, label in enumerate(batch_along(session.playing, session.run, solution.run)):
            session.play(moves.Draft(place, label))
        session.play(moves.Dispatch())


def play_homework(session, student):
    """A student's copy of a blank page has no solutions, so they come from the campaign."""
    if not session.level.is_page:
        (play_one_stage if student == "dan" else win)(session)
        return
    page = page_of(shipped().level(session.level.id))
    if page.target:
        session.play(moves.Write(attack_text(page.target.solution, is_hinted=student == "dan")))
    run_protocol(session, page.file.page.starter)
    for text in wrong_protocols(page)[-1:] if student == "dan" else page.solutions[:1]:
        run_protocol(session, text)


def run_command(scratch, *arguments, cwd, home="lecturer"):
    env = {**os.environ, "STRATEGIKON_HOME": str(scratch / home)}
    done = subprocess.run([sys.executable, "-m", "strategikon", *arguments], cwd=cwd, env=env, check=False)
    assert done.returncode in (0, 1), arguments


def submit(out, scratch, student):
    """Play a student's assignment, and export it."""
    file = f"out/{student}.assignment"
    assignment, home = open_pack(out / file), Home(scratch / student)
    home.pack = assignment.id
    for level in map(assignment.level, assignment.ids):
        if student == "cleo":
            hinted = open_session(level, student=student, home=home)
            hinted.play(moves.Hint())
            play_homework(hinted, student)
        play_homework(open_session(level, student=student, home=home), student)
    run_command(scratch, "export", file, "-o", f"submissions/{student}.jsonl", cwd=out, home=student)


def record_autograder(out, scratch, course):
    run_command(scratch, "grade", "--autograder", "classroom50", str(scratch / "autograder"), *course, cwd=out)
    shutil.copytree(
        scratch / "autograder", out / "autograder", ignore=shutil.ignore_patterns("*.zip", "*.py", "*.txt")
    )


def record_course(out, scratch):
    """A homework from its pack to its marks.

    Bob submits a copy of Ada's work. Cleo first tries each level with hints. Dan wins only first stages.
    Fin submits nothing.
    """
    run = partial(run_command, scratch, cwd=out)
    (out / "week-3").mkdir(parents=True)
    (out / "submissions").mkdir()
    (out / "week-3/pack.toml").write_text(PACK, encoding="utf-8")
    (out / "students.csv").write_text(ROSTER, encoding="utf-8")
    supper = SUPPER.replace("wait = {", f"{CARD_WITH_SETTINGS}wait = {{")
    (out / "week-3/supper.toml").write_text(supper, encoding="utf-8")
    run("new", "my-level", cwd=out / "week-3")
    run("pack", "week-3", "-o", "week-3.pack")
    run("assign", "week-3.pack", *COURSE[2:], "-o", "out")
    # The mail merge table has absolute paths.
    shutil.rmtree(out / "out/handout")
    (out / "out/mail-merge.csv").unlink()
    for student in ("ada", "cleo", "dan"):
        submit(out, scratch, student)
    shutil.copy(out / "submissions/ada.jsonl", out / "submissions/bob.jsonl")
    grade = ["grade", "submissions", *COURSE, "--decisions", "decisions.csv", "--late-penalty", "10%"]
    run(*grade)
    decisions = (out / "decisions.csv").read_text(encoding="utf-8-sig")
    decisions = decisions.replace("\nada,,", "\nada,accepted,").replace("\nbob,,", "\nbob,confirmed,")
    (out / "decisions.csv").write_text(decisions + "cleo,late,2\ncleo,extension,1\nfin,mark,12.5\n", "utf-8")
    run(*grade, "--feedback", "feedback", "--format", "csv", "-o", "marks.csv")
    record_autograder(out, scratch, COURSE)
    for file in out.rglob("*.applied"):
        # These name the decisions file by its absolute path.
        file.write_text(file.read_text(encoding="utf-8").replace(str(out), "/course"), encoding="utf-8")
    (out.parent / "browser-progress.json").write_text(save_backup(scratch / "cleo"), encoding="utf-8")


def record_page_course(out, scratch, pack):
    """A homework with blank pages. Ada runs their solutions, and Dan wrong protocols."""
    run = partial(run_command, scratch, cwd=out)
    (out / "week-4").mkdir(parents=True)
    (out / "submissions").mkdir()
    (out / "week-4/pack.toml").write_text(pack, encoding="utf-8")
    (out / "students.csv").write_text("id,name\nada,Ada Lovelace\ndan,Dan Ngata\n", encoding="utf-8")
    run("pack", "week-4", "-o", "week-4.pack")
    run("assign", "week-4.pack", *COURSE[2:], "-o", "out")
    shutil.rmtree(out / "out/handout")
    (out / "out/mail-merge.csv").unlink()
    for student in ("ada", "dan"):
        submit(out, scratch, student)
    run("grade", "submissions", *PAGE_COURSE, "--feedback", "feedback", "--format", "csv", "-o", "marks.csv")
    record_autograder(out, scratch, PAGE_COURSE)


def record_room(file):
    """Seven phones, one step into a game of three generals."""
    room = Room(seed=1)
    for _ in range(7):
        room.join(room.code)
    room.begin(3)
    room.advance()
    save(room, file)


if __name__ == "__main__":
    from tests.released.record_course_folder import record_course_folder

    folder = Path(sys.argv[1]).resolve()
    folder.mkdir()
    with tempfile.TemporaryDirectory() as temporary:
        record_wins(folder / "games", Path(temporary, "games"))
        record_war_room(folder / "war-room", Path(temporary, "war-room"))
        record_clusters(folder / "clusters", Path(temporary, "clusters"))
        record_course(folder / "course", Path(temporary, "course"))
        record_page_course(folder / "page-course", Path(temporary, "page-course"), PAGE_PACK)
        record_page_course(folder / "attack-course", Path(temporary, "attack-course"), ATTACK_PACK)
        record_page_course(folder / "path-course", Path(temporary, "path-course"), PATH_PACK)
        record_course_folder(folder / "course-folder", Path(temporary, "course-folder"))
        record_room(folder / "room.json")
        record_orders(folder / "orders")
        record_pages(folder / "pages", Path(temporary, "pages"))
