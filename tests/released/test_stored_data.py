"""Replays the archive of each release (see `record.py`), whose files must still give the same results."""

import json
import shutil
import tomllib
from contextlib import nullcontext
from pathlib import Path

import pytest

from levels.cards.text.file import read_text
from levels.cards.text.program import check
from levels.course.grading.homework import homework_of
from levels.course.grading.platforms.platform_runs import grade_submission
from levels.course.grading.replaying.assigned_variants import read_table
from levels.course.pack import open_pack, read_assignment
from levels.format.campaign import shipped
from levels.format.friend_code import parse_friend_code
from levels.format.page.page import page_of
from levels.game.opening import mismatch_reason, replay, resume
from levels.lecture.room.lecture import restore
from levels.store.backup import load_backup
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.typed.protocol_code import puzzle_text
from levels.typed.rulings import rule, tidied, without_comments
from levels.typed.saved_tries import saved_ruling, saved_tries
from levels.war_room.opening import replay_war_room
from tests.levels.course.samples import ACCEPT_SOLUTIONS
from tests.quick_wins import quick_wins
from tests.released.data import DATA, cases, game_of, in_every_release
from tests.released.marks import marks
from tests.released.record import COURSE, PAGE_COURSE, outcome
from tui.cli.entry import run
from tui.view.typed.results import saved_texts

pytestmark = pytest.mark.usefixtures("quick_course")


@pytest.fixture
def enter(tmp_path, monkeypatch):
    """A function that makes a copy of a course the current folder."""
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    return lambda folder: monkeypatch.chdir(shutil.copytree(folder, tmp_path / "course"))


@pytest.fixture(params=cases("course"))
def course(request, enter):
    enter(request.param)
    return request.param


@pytest.fixture(params=cases("page-course"))
def page_course(request, enter):
    enter(request.param)


@pytest.fixture(params=["week-4.pack", "week-4"])
def week_4(request):
    return request.param


def accepted_solutions():
    """Students win with the pages' own solutions. Before 1.0.0 that was no case, so these options accept it."""
    if not has_open_case():
        with open("decisions.csv", "a", encoding="utf-8") as file:
            file.write("all,accepted,,,,,case-solution\n" if file.tell() else ACCEPT_SOLUTIONS)
    return "--decisions", "decisions.csv"


def has_open_case():
    """Whether the release has withheld a mark, and so has exited with 1."""
    return ",withheld," in Path("marks.csv").read_text(encoding="utf-8")


def wins_only_with_certified_code(transcript, level):
    """Whether all its wins are among today's solutions, which `tests/campaign` attacks at full strength."""
    if not (level.is_page and level.id in shipped().ids):
        return False
    page = page_of(level)
    certified = {without_comments(tidied(text)) for text in page.solutions}
    wins = {
        without_comments(each.text)
        for each in saved_tries(page, transcript.moves)
        if each.stars and not each.result
    }
    return bool(wins) and wins <= certified


@pytest.mark.parametrize("folder", in_every_release("games"), ids=lambda folder: folder.parent.name)
def test_every_saved_win_finds_its_version_of_the_level(folder):
    """This depends on a game's random ID, so it is also checked for the copies that are not replayed."""
    for file in folder.iterdir():
        header = read_transcript(file).header
        assert mismatch_reason(header, shipped().level(header.level)) == "", file.name


@pytest.mark.parametrize("file", cases("games/*.jsonl", game_of))
@pytest.mark.usefixtures("shared_answers")
def test_a_saved_win_keeps_its_stars(file):
    transcript = read_transcript(file)
    level = shipped().level(transcript.header.level)
    with quick_wins() if wins_only_with_certified_code(transcript, level) else nullcontext():
        found = replay(transcript, level)
    assert (found.reason, found.won, found.stars) == ("", True, transcript.moves[-1]["stars"])


def recorded_outcome(file):
    return json.loads(file.with_name("outcomes.json").read_text(encoding="utf-8"))[file.stem]


def with_outcome(file):
    return game_of(file), recorded_outcome(file)


@pytest.mark.replays(*in_every_release("*/outcomes.json"))
@pytest.mark.parametrize(
    "file", cases("war-room/*.jsonl", with_outcome) + cases("clusters/*.jsonl", with_outcome)
)
def test_a_war_room_game_replays_to_the_same_position(file):
    found = replay_war_room(read_transcript(file))
    assert (found.reason, outcome(found.session)) == ("", recorded_outcome(file))


@pytest.mark.parametrize("levels", ["week-3.pack", "week-3"])
def test_a_course_gets_the_same_marks_and_feedback(course, levels):
    feedback = Path("feedback/cleo.txt")
    [total] = [line for line in feedback.read_text(encoding="utf-8").splitlines() if line.startswith("Total:")]
    feedback.unlink()
    options = [*accepted_solutions(), "--late-penalty", "10%", "--feedback", "feedback"]
    command = ["grade", "submissions", "--levels", levels, *COURSE[2:], *options, "--format", "csv"]
    assert run([*command, "-o", "new.csv"]) == has_open_case()
    assert marks("new.csv") == marks("marks.csv")
    assert total in feedback.read_text(encoding="utf-8").splitlines()


def test_tested_wins_and_services_get_the_same_marks_and_feedback(page_course, week_4):
    def totals():
        lines = (
            line for file in Path("feedback").glob("*.txt") for line in file.read_text("utf-8").split("\n")
        )
        return sorted(line for line in lines if line.startswith("Total:"))

    before = totals()
    command = [
        "grade",
        "submissions",
        "--levels",
        week_4,
        *PAGE_COURSE[2:],
        *accepted_solutions(),
        "--feedback",
        "feedback",
    ]
    assert run([*command, "--format", "csv", "-o", "new.csv"]) == has_open_case()
    assert (marks("new.csv"), totals()) == (marks("marks.csv"), before)
    assert Path("new.csv").read_text(encoding="utf-8").count("tested, not proved") == 2


@pytest.mark.parametrize("student", ["ada", "dan"])
def test_the_autograder_of_a_page_course_gives_the_same_points(page_course, student):
    Path("upload").mkdir()
    shutil.copy(f"submissions/{student}.jsonl", "upload")
    scores, _ = grade_submission(Path("autograder"), Path("upload"), [student])
    expected = [float(points) for id, _, points, *_ in marks("marks.csv") if id == student]
    assert [points for _, _, _, points, _, _ in scores] == pytest.approx(expected, abs=0.005)


@pytest.mark.parametrize("homework", cases("attack-course") + cases("path-course"))
def test_attacks_by_hand_and_the_main_path_get_the_same_marks(homework, week_4, enter):
    enter(homework)
    command = [
        "grade",
        "submissions",
        "--levels",
        week_4,
        *PAGE_COURSE[2:],
        *accepted_solutions(),
        "--format",
        "csv",
    ]
    assert run([*command, "-o", "new.csv"]) == has_open_case()
    assert marks("new.csv") == marks("marks.csv")


def test_a_pack_of_format_4_and_its_assignments_open(page_course):
    for file in ("week-4.pack", "out/ada.assignment"):
        pages = [page_of(level) for level in open_pack(file).levels]
        assert [(page.proofs, page.is_service) for page in pages] == [
            ("optional", False),
            ("optional", False),
            ("optional", True),
        ]


def test_old_feedback_is_not_rewritten_without_its_decisions(course, capsys):
    assert run(["grade", "submissions", *COURSE, "--feedback", "feedback"]) == 2
    assert "would undo earlier decisions" in capsys.readouterr().err


@pytest.mark.parametrize("file", cases("room.json"))
def test_a_saved_room_keeps_its_players_and_armies(file, tmp_path):
    room = restore(Path(shutil.copy(file, tmp_path)))
    assert (len(room.players), len(room.armies)) == (7, 3)


@pytest.mark.parametrize("file", cases("browser-progress.json"))
def test_the_browsers_progress_file_loads(file, tmp_path):
    backup = file.read_bytes()
    games = sum(name.startswith("transcripts/") for name in json.loads(backup)["files"])
    assert load_backup(tmp_path, "progress.json", backup).games == games
    assert Home(tmp_path).count_plays() == {"cleo": games}


@pytest.mark.parametrize("levels", ["week-3.pack", "week-3"])
def test_a_student_can_join_the_course_late(course, levels):
    with open("students.csv", "a", encoding="utf-8") as roster:
        roster.write("gus,Gus Late,gus@example.org\n")
    assert run(["assign", levels, *COURSE[2:], "-o", "out"]) == 0
    for file in (course / "out").glob("*.assignment"):
        assert read_assignment(f"out/{file.name}") == read_assignment(file)
    assert read_assignment("out/gus.assignment").pack_digest == read_assignment(file).pack_digest


def test_the_autograders_table_still_knows_the_students_and_their_variants(course):
    folder = course / "autograder"
    homework = homework_of(folder / "homework.pack")
    roster, variants = read_table((folder / "students.json").read_text(encoding="utf-8"), homework)
    assert roster.find("gus") is None
    for student in ("ada", "cleo"):
        row = roster.find(student).id
        given = [variants(level, row).play_digest for level in homework.pack.levels]
        assert given == [level.play_digest for level in open_pack(course / f"out/{student}.assignment").levels]


# Drafts, saved protocols, saved results and BREAKIT codes.

DRAFTS = in_every_release("pages/drafts/*.txt")
WITH_RESULTS = [each for each in DRAFTS if (each.parents[1] / "verdicts").is_dir()]


def codes(draft):
    return json.loads((draft.parents[1] / "codes.json").read_text(encoding="utf-8"))


WITH_CODES = [each for each in DRAFTS if each.stem in codes(each)]


def for_each(drafts):
    return pytest.mark.parametrize("draft", drafts, ids=lambda draft: f"{draft.parents[2].name}-{draft.stem}")


def weathers_passed(draft):
    """The number of weathers that each try survived. Release 40c156d8 recorded only the starter."""
    table = draft.parents[1] / "weathers-passed.json"
    return json.loads(table.read_text(encoding="utf-8"))[draft.stem] if table.exists() else [1]


@pytest.mark.replays(*in_every_release("pages"))
@for_each(DRAFTS)
def test_a_draft_and_its_game_open_whole(draft, tmp_path):
    folder = Path(shutil.copytree(draft.parents[1], tmp_path / "home"))
    home, level = Home(folder), shipped().level(draft.stem)
    assert home.draft(level.id).changed() == draft.read_text(encoding="utf-8")
    game = resume(folder / f"transcripts/{level.id}-0001.jsonl", level, home)
    assert (game.run.now.passed, game.run.now.last.verdict.holds) == (max(weathers_passed(draft)), False)
    assert any(text.startswith("# Not run yet\n") for text in saved_texts(page_of(level), game.step.position))


@for_each([each for each in DRAFTS if "attack" in shipped().level(each.stem).data])
def test_an_unfinished_attack_by_hand_resumes_at_its_last_move(draft, tmp_path):
    folder, level = Path(shutil.copytree(draft.parents[1], tmp_path / "home")), shipped().level(draft.stem)
    game = resume(folder / f"transcripts/{level.id}-0001.jsonl", level, Home(folder))
    assert game.run.now.attack.decisions == page_of(level).target.solution[:-1]


@for_each(WITH_RESULTS)
def test_the_saved_runs_of_failed_tries_still_fail(draft):
    page = page_of(shipped().level(draft.stem))
    game = read_transcript(draft.parents[1] / f"transcripts/{draft.stem}-0001.jsonl")
    rulings = [saved_ruling(page, each) for each in saved_tries(page, game.moves)]
    assert [ruling and ruling.passed for ruling in rulings] == weathers_passed(draft)


@for_each(WITH_RESULTS)
def test_the_cached_verdicts_of_a_release_do_not_change_a_result(draft, tmp_path):
    home = Home(Path(shutil.copytree(draft.parents[1], tmp_path / "home")))
    page = page_of(shipped().level(draft.stem))
    ruling = rule(page, tidied(page.file.page.starter), store=home.verdicts)
    assert (ruling.passed, ruling.verdict.holds) == (weathers_passed(draft)[0], False)


@for_each(WITH_CODES)
def test_a_breakit_code_gives_the_same_puzzle(draft):
    code, puzzle = codes(draft)[draft.stem]
    if isinstance(puzzle.get("solution"), str):  # Since 825033cb, a code opens an attack by hand.
        file = tomllib.loads(puzzle_text(parse_friend_code(code)))
        assert file["attack"] == puzzle | {"goal": f"Break “{file['page']['goal']}”"}, "only the wording is new"
        return
    if draft.stem == "treaty":  # A code has no inputs, and since 40c156d8 this one is broken with others.
        puzzle["situation"] = 1
    assert tomllib.loads(puzzle_text(parse_friend_code(code)))["night"] == [puzzle]


# Files of orders.

CORRECTED = {
    DATA["1912e0c9"] / f"orders/{night}-right.txt"
    for night in ("open-sesame-3", "open-sesame-4", "half-the-army-2", "half-the-army-3")
}
"""Wrong wins. Two accept a YES for the empty word, and two count seals instead of different signers."""


def recorded_verdict(file):
    level, holds = json.loads(file.with_name("verdicts.json").read_text(encoding="utf-8"))[file.name]
    return level, holds and file not in CORRECTED


@pytest.mark.replays(*in_every_release("orders/verdicts.json"))
@pytest.mark.parametrize(
    "file", cases("orders/*.txt", lambda file: (file.read_bytes(), recorded_verdict(file)))
)
def test_a_file_of_orders_keeps_its_verdict(file):
    level, holds = recorded_verdict(file)
    assert check(shipped().level(level), read_text(str(file))).verdict.holds is holds
