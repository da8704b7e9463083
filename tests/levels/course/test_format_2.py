"""Packs of format 2: shares for stages, cases for each student, and help that counts across attempts."""

import json
from contextlib import suppress
from pathlib import Path

import pytest

from levels.course.archive import archive_of
from levels.course.grading.platforms.platform_runs import grade_submission
from levels.course.homework import open_homework, select_homework
from levels.course.pack import open_pack
from levels.course.publishing import public_pack
from levels.format.campaign import shipped
from levels.game import moves
from levels.game.homework import deal_of
from levels.game.level_game import NO_MOVE_HINT
from levels.game.move_rules import Refused
from levels.game.opening import open_session, resume
from levels.generals.tasks.cases import Cases, CasesState
from levels.store.home import Home
from levels.store.transcript import read_transcripts
from tests.levels.course.format_2_helpers import win_stages
from tests.soak import soak_except
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("quick_course")]

HEAD = 'id = "week"\ntitle = "Week"\norder = {}\n{}[points]\nsolved = 4\nper_star = 2\n'
COURSE = ["--roster", "students.csv", "--key-file", "key"]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("week").mkdir()
    Path("students.csv").write_text("id\nada\nbob\n", encoding="utf-8")


def write_head(*levels, format=2, more=""):
    Path("week/pack.toml").write_text(f"format = {format}\n{HEAD.format(json.dumps(levels), more)}", "utf-8")


def set_homework(*levels, **head):
    write_head(*levels, **head)
    assert run(["assign", "week", *COURSE, "-o", "out"]) == 0


def attempt(level, file="out/ada.assignment", folder="home", student=""):
    home, homework = Home(folder), open_homework(file)
    select_homework(home, homework)
    return open_session(homework.level(level), home=home, student=student)


def graded(capsys, file="out/ada.assignment", *, export=True, levels="week", course=COURSE):
    if export:
        Path("work").mkdir(exist_ok=True)
        assert run(["export", file, "-o", "work/ada.jsonl"]) == 0
    capsys.readouterr()
    run(["grade", "work", "--levels", levels, *course, "--json"])
    return [row for row in map(json.loads, capsys.readouterr().out.splitlines()) if row["plays"]]


@pytest.mark.parametrize(("stages", "points"), [(1, 3.33), (2, 6.67), (3, 10)])
def test_each_stage_earns_its_share_in_grade_and_in_the_autograder(capsys, stages, points):
    set_homework("three-tents")
    win_stages(attempt("three-tents"), stages)
    [row] = graded(capsys)
    assert (row["points"], row["solved"]) == (points, stages == 3)
    assert row["reason"] == (f"{stages} of 3 stages won" if stages < 3 else "all three stars")
    assert run(["grade", "--autograder", "classroom50", "auto", "--levels", "week", *COURSE]) == 0
    [score], _ = grade_submission(Path("auto"), Path("work"), ["ada"])
    assert score[3] == points


def test_playing_on_never_lowers_the_points():
    write_head("three-tents")
    pack = open_pack("week")
    assert pack.share([3, 3], 3) == pack.share([3, 3, 1], 3) == 6.67 > pack.points(1, True)


def test_a_pack_that_was_handed_out_in_format_1_gives_nothing_for_a_stage(capsys):
    write_head("three-tents", format=1)
    win_stages(attempt("three-tents", "week", student="ada"), 2)
    assert run(["whoami", "ada"]) == 0
    assert [row["points"] for row in graded(capsys, "week", course=[])] == [0]


def test_a_hinted_win_is_not_hidden_by_playing_again(capsys):
    set_homework("the-fourth-general")
    hinted = attempt("the-fourth-general")
    hinted.play(moves.Hint())
    win_stages(hinted)
    again = attempt("the-fourth-general")
    assert not again.asking_costs
    assert [star.why for star in win_stages(again).stars if not star.earned] == [
        "you had help in an earlier attempt"
    ]
    [row] = graded(capsys)
    assert (row["points"], row["plays"], row["as_reported"]["help"]) == (8, 2, 1)


def test_a_hint_after_an_unaided_win_costs_nothing(capsys):
    set_homework("the-fourth-general")
    win_stages(attempt("the-fourth-general"))
    attempt("the-fourth-general").play(moves.Hint())
    assert [row["points"] for row in graded(capsys)] == [10]


def test_help_reaches_an_attempt_that_was_paused():
    set_homework("three-tents")
    home, homework = Home("home"), open_homework("out/ada.assignment")
    select_homework(home, homework)
    win_stages(open_session(homework.level("three-tents"), home=home), 1)
    open_session(homework.level("three-tents"), home=home).play(moves.ToggleOracle())
    game = resume(min(home.plays()), homework.level("three-tents"), home)
    assert sum(star.earned for star in win_stages(game).stars) == 2


@pytest.mark.soak
@pytest.mark.parametrize(("year", "points"), [("2020", 8), ("2099", 10)])
def test_help_on_another_computer_counts_if_it_came_first(capsys, year, points):
    set_homework("the-fourth-general")
    attempt("the-fourth-general", folder="laptop").play(moves.Hint())
    win_stages(attempt("the-fourth-general"))
    graded(capsys)
    [file] = Path("laptop/transcripts").iterdir()
    header, rest = file.read_text("utf-8").split("\n", 1)
    header = json.dumps({**json.loads(header), "began": f"{year}-01-01T00:00:00Z"})
    Path("work/ada-laptop.jsonl").write_text(f"{header}\n{rest}", "utf-8")
    [row] = graded(capsys, export=False)
    assert (row["points"], row["plays"], "earlier attempt" in row["reason"]) == (points, 2, points == 8)


@pytest.mark.soak
def test_the_report_counts_lost_attempts(capsys):
    set_homework("the-fourth-general")
    for _ in range(3):
        lost = attempt("the-fourth-general")
        while lost.status == "playing":
            for place, choice in enumerate(lost.batch):
                lost.play(moves.Draft(place, choice.options[choice.honest].label))
            lost.play(moves.Dispatch())
    win_stages(attempt("the-fourth-general"))
    graded(capsys, course=[*COURSE, "--html", "report.html"])
    assert "Median number of tries: 4." in Path("report.html").read_text("utf-8")


def test_a_friends_moves_do_not_win(capsys):
    set_homework("the-fourth-general", more='alike = ["the-fourth-general"]\n')
    win_stages(attempt("the-fourth-general", "out/bob.assignment", "bob"))
    [bobs] = read_transcripts(next(Path("bob/transcripts").iterdir()))
    copy = attempt("the-fourth-general")
    with suppress(Refused):
        for move in bobs.moves:
            copy.move(move)
    assert copy.status == "playing"
    assert [row["points"] for row in graded(capsys)] == [0]


def test_a_friends_file_under_another_name_is_noticed(capsys):
    set_homework("the-fourth-general", more='alike = ["the-fourth-general"]\n')
    win_stages(attempt("the-fourth-general", "out/bob.assignment", "bob"))
    Path("work").mkdir()
    text = next(Path("bob/transcripts").iterdir()).read_text("utf-8")
    Path("work/ada.jsonl").write_text(text.replace('"bob"', '"ada"'), "utf-8")
    [row] = graded(capsys, export=False)
    assert (row["verdict"], row["points"]) == ("other-student", 0)


def test_a_game_from_the_campaign_does_not_count(capsys):
    write_head("the-fourth-general")
    win_stages(open_session(shipped().level("the-fourth-general"), home=Home("home"), student="ada"))
    Path("work").mkdir()
    assert run(["export", "the-fourth-general", "-o", "work/ada.jsonl"]) == 0
    [row] = graded(capsys, export=False, course=[])
    assert (row["verdict"], row["points"]) == ("other-level", 0)


def test_a_student_who_sets_an_id_after_playing_a_shared_pack_keeps_the_mark(capsys):
    write_head("the-fourth-general")
    deals = {win_stages(attempt("the-fourth-general", "week")).level.deal for _ in range(2)}
    assert len(deals) == 2
    assert run(["whoami", "ada", "--mine"]) == 0
    assert [(row["student"], row["points"]) for row in graded(capsys, "week", course=[])] == [("ada", 10)]


def has_cases(stage):
    return (stage.task and stage.task.kind == "cases") or (stage.claim and stage.claim.play)


WITH_CASES = [level.id for level in shipped().levels if any(map(has_cases, level.stages))]


@pytest.mark.parametrize("id", soak_except(WITH_CASES, "one-last-letter", "one-administrator", "endless"))
def test_students_get_different_cases_that_are_equally_hard(id):
    level = shipped().level(id)
    for number in (number for number, stage in enumerate(level.stages) if has_cases(stage)):
        series = []
        for deal in (0, *(deal_of("week", f"student {each}") for each in range(12))):
            task = Cases.from_stage(level.with_deal(deal).stages[number], None)
            series.append([task.case(CasesState(task.initial().series, at)) for at in range(task.length)])
        assert len({tuple(len(case.targets) for case in cases) for cases in series}) == 1
        assert len({tuple(case.answer for case in cases) for cases in series[1:]}) > 1
        assert not any(case.objection(case.answer) for cases in series for case in cases)


@pytest.mark.parametrize("how", ["key", "flag"])
def test_the_hint_that_gives_the_move_can_be_switched_off(how):
    write_head("seven-tents", more="move_hints = false\n" if how == "key" else "")
    assert run(["pack", "week", *(["--no-move-hints"] if how == "flag" else [])]) == 0
    assert run(["assign", "week.pack", *COURSE, "-o", "out"]) == 0
    game = attempt("seven-tents")
    first, second, last = [game.play(moves.Hint()).hints[-1] for _ in range(3)]
    assert NO_MOVE_HINT == last == second != first
    assert "Hints never give the move." in Path("out/handout/students.md").read_text("utf-8")


def test_without_move_hints_a_false_claim_does_not_offer_the_solution():
    write_head("shared-seals", more="move_hints = false\n")
    game = attempt("shared-seals", "week")
    game.play(moves.Claim())
    assert (game.step.position.score.false_claims, game.step.position.missed) == (1, None)


def test_the_handout_says_how_points_are_earned():
    set_homework("three-tents", "exam-3")
    text = Path("out/handout/students.md").read_text("utf-8")
    for part in ("4 points for solving it and 2 points for each", "earns its share", "1 point for each right"):
        assert part in text


def test_a_pack_file_of_format_1_stays_so_when_it_is_packed_or_assigned_again():
    write_head("three-tents", format=1)
    Path("week.pack").write_bytes(archive_of(open_pack("week").texts))
    assert run(["assign", "week.pack", *COURSE, "-o", "out"]) == run(["pack", "week"]) == 0
    assert run(["assign", "week", *COURSE, "-o", "out"]) == 0
    assert open_pack("week.pack").format == open_pack("out/ada.assignment").format == 1
    assert "Only whole levels count" in Path("out/handout/students.md").read_text("utf-8")
    write_head("three-tents")
    assert run(["assign", "week", *COURSE, "-o", "out"]) == 2


@pytest.mark.parametrize("format", [1, 2])
def test_every_file_has_the_format_of_its_folder(format):
    set_homework("last-word", format=format)
    assert run(["pack", "week"]) == run(["pack", "week.pack", "-o", "again.pack"]) == 0
    assert run(["grade", "--autograder", "classroom50", "auto", "--levels", "week"]) == 0
    Path("page.pack").write_bytes(public_pack(open_pack("week")))
    for file in ("week.pack", "again.pack", "out/ada.assignment", "auto/homework.pack", "page.pack"):
        assert (open_pack(file).format, open_pack(file).upgraded) == (format, False)


UPGRADED = {"format": 2, "more": "upgraded = true\n"}


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ({"format": 1}, {"format": 2}, "no longer counts attempts of format 1"),
        (UPGRADED, {"format": 2}, "no longer counts attempts of format 1"),
        ({"format": 1}, UPGRADED, "had format 1, and now has format 2"),
        (UPGRADED, {"format": 1}, "had format 2, and now has format 1"),
    ],
)
def test_pack_says_when_it_replaces_a_file_of_another_format(capsys, old, new, said):
    for head, warns in ((old, False), (new, True), (new, False)):
        write_head("last-word", **head)
        assert run(["pack", "week"]) == 0
        out = capsys.readouterr().out
        assert (said in out, "format" in out) == (warns, warns)


def test_assignments_that_were_upgraded_change_their_format_only_on_request(capsys):
    set_homework("last-word", **UPGRADED)
    handed_out = Path("out/ada.assignment").read_bytes()
    set_homework("last-word", format=1)
    assert "keep format 2, although the pack has format 1" in capsys.readouterr().err
    assert Path("out/ada.assignment").read_bytes() == handed_out
    assert run(["assign", "week", *COURSE, "-o", "out", "--replace"]) == 0
    assert "had format 2, and now have the pack's format 1" in capsys.readouterr().err
    assert open_pack("out/ada.assignment").format == 1


@pytest.mark.soak
def test_a_false_claim_counts_as_having_played(capsys):
    set_homework("shared-seals")
    attempt("shared-seals").play(moves.Claim())
    assert [row["verdict"] for row in graded(capsys)] == ["unfinished"]


def test_pack_does_not_warn_about_an_exam(capsys):
    write_head("exam-3")
    assert run(["pack", "week"]) == 0
    assert "warning" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("due", "uploaded", "decision", "total"),
    [
        ("23:59:00", "15-23-59-59", "", 10),
        ("23:59:00", "16-00-00-00", "", 9),
        ("12:00:00", "15-12-00-40", "", 10),
        ("23:59:00", "16-23-59-30", "", 9),
        ("23:59:00", "17-12-00-30", "ada,extension,2027-01-17 12:00", 10),
        ("23:59:00", "17-12-01-00", "ada,extension,2027-01-17 12:00", 9),
    ],
)
def test_a_deadline_runs_to_the_end_of_its_minute(capsys, due, uploaded, decision, total):
    set_homework("the-fourth-general", more=f'due = 2027-01-15T{due}\ntime_zone = "Europe/Berlin"\n')
    win_stages(attempt("the-fourth-general"))
    graded(capsys)
    Path("work/ada.jsonl").rename(f"work/Week_ada_attempt_2027-01-{uploaded}_hw.jsonl")
    Path("decisions.csv").write_text(f"student,decision,value\n{decision}\n", "utf-8")
    [row] = graded(
        capsys, export=False, course=[*COURSE, "--late-penalty", "1", "--decisions", "decisions.csv"]
    )
    assert row["total"] == total
