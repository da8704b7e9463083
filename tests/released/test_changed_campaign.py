"""Changing the campaign costs players and students nothing. The literal values are from release d6e8fee8."""

import io
import json
import shutil
from datetime import date, timedelta
from pathlib import Path

import pytest

from levels.codex import entries, entry_about, page
from levels.course.assignment import assignment_of
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.assigned_variants import ByKey, ByTable
from levels.course.grading.replaying.grader import Grader
from levels.course.grading.reports.insights import CommonLosingMove, board_of
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.exam_file import short_level, today_id
from levels.format.friend_code import letters_text, parse_friend_code
from levels.format.load import loads
from levels.format.upgrade import archived_levels
from levels.format.upgrade.formats import SPLIT_FROM
from levels.game.opening import resume
from levels.game.today import result_of
from levels.store.home import Home
from tests.released.data import DATA
from tui.cli.entry import run
from tui.view.game_board import board_of as board_of_game

pytestmark = pytest.mark.usefixtures("quick_course")

GAMES = DATA["d6e8fee8"] / "games"
IDS = sorted(file.stem.removesuffix("-0001") for file in GAMES.iterdir())
KEY = b"course key"
ORIGINAL = "50d941550ea7a6b1b85f30b6f7ad9e375a09c614cfb570db3fab805d005b6f23"
ADA = "bb0e029383fe0868ba794fafd1a5340bd6f8711188f77d7b2c8cdc27300013b8"
BOB = "87988c90988c8ffc2fa900cbd761610c1aff0c670b601a39616615df26539e98"


def game(id, **header):
    first, *moves = map(json.loads, (GAMES / f"{id}-0001.jsonl").read_text(encoding="utf-8").splitlines())
    return [first | header, *moves]


def encoded(lines):
    return "".join(json.dumps(line) + "\n" for line in lines).encode()


def home_with(folder, *games):
    (folder / "transcripts").mkdir()
    for lines in games:
        (folder / "transcripts" / f"{lines[0]['level']}-0001.jsonl").write_bytes(encoded(lines))
    return Home(folder)


def test_all_stars_are_kept(tmp_path):
    assert all(map(shipped().has, IDS))
    assert home_with(tmp_path, *map(game, IDS)).progress().earned == {id: game(id)[-1]["stars"] for id in IDS}


@pytest.mark.parametrize("id", IDS)
@pytest.mark.usefixtures("shared_answers")
def test_a_half_played_game_can_be_finished(id, tmp_path):
    *lines, end = game(id)
    half = len(lines) // 2 + 1
    home = home_with(tmp_path, lines[:half])
    (saved,) = home.progress().unfinished
    session = resume(saved.path, shipped().level(id), home)
    assert board_of_game(session).describe
    for move in lines[half:]:
        session.move({key: value for key, value in move.items() if key != "at"})
    assert home.progress().stars(id) == end["stars"]


def test_unfinished_games_of_the_first_release_open(tmp_path):
    released = DATA["2807cc6"] / "home"
    home = Home(shutil.copytree(released, tmp_path / "home"))
    games = [saved for saved in home.progress().unfinished if shipped().has(saved.level_id)]
    assert games
    for saved in games:
        session = resume(saved.path, shipped().level(saved.level_id), home)
        assert session.status != "won"
        assert board_of_game(session).describe


@pytest.mark.replays(DATA["d6e8fee8"] / "codex.tsv")
def test_no_codex_entry_needs_more_wins_than_it_did():
    needs = {entry.id: (entry.after, entry.or_after or entry.after) for entry in entries()}
    for line in (DATA["d6e8fee8"] / "codex.tsv").read_text(encoding="utf-8").splitlines():
        id, *won = line.split("\t")
        won += [new for old, new in shipped().successors.items() if old in won]
        assert any(set(levels) <= set(won) for levels in needs[id]), id


@pytest.mark.replays(DATA["1912e0c9"] / "codex.tsv")
def test_whatever_unlocked_a_codex_entry_in_1912e0c9_still_does():
    """Each row has an entry, a smallest set of wins that unlocked it, and the number of papers then shown."""
    by_id = {entry.id: entry for entry in entries()}
    for line in (DATA["1912e0c9"] / "codex.tsv").read_text(encoding="utf-8").splitlines():
        id, won, papers = line.split("\t")
        shown = page(by_id[id], shipped(), won.split().__contains__)
        assert (shown.missing, len(shown.papers) >= int(papers)) == ((), True), line


def test_the_codex_keeps_the_idea_of_a_retired_level():
    for old, new in shipped().successors.items():
        levels = page(entry_about(new), shipped(), {old}.__contains__).levels
        halves = [each.id for each in levels if old in SPLIT_FROM.get(each.id, ())]
        assert {each.id for each in levels if each.idea} == {new, *halves}


WEEKENDS = [day for n in range(42) if short_level(day := date(2026, 11, 2) + timedelta(n))]


@pytest.mark.parametrize("day", WEEKENDS, ids=short_level)
def test_a_daily_level_keeps_its_result(day, tmp_path):
    lines = game(short_level(day), level=today_id(day))
    result = result_of(shipped().level(today_id(day)), home_with(tmp_path, lines))
    assert sum(result.marks) == lines[-1]["stars"]


def test_a_friend_code_opens_the_same_level():
    level = loads(letters_text(parse_friend_code("INBOX-08AR0-F1114-RMEZA")))
    assert level.play_digest == "42bf90c32975d929b472579fb321bb176aa6a19e57a2ead61f2b40d04ef3ce0c"


@pytest.fixture(params=["named", "copied"])
def pack(request, tmp_path):
    """A pack that names campaign levels, or has a released one in it, as a .pack file does."""
    folder = tmp_path / "week"
    folder.mkdir()
    head = 'format = 1\nid = "week"\ntitle = "Week"\norder = ["hold-the-line", "seven-tents"]\n'
    (folder / "pack.toml").write_text(head, encoding="utf-8")
    if request.param == "copied":
        released = archived_levels.FOLDER / archived_levels.file_name("hold-the-line", ORIGINAL)
        shutil.copy(released, folder / "hold-the-line.toml")
    return folder


def graded(homework, given, digest):
    lines = game("hold-the-line", digest=digest, student="ada", pack="week")
    (attempt,) = Grader(homework, given=given).grade(Submission("ada.jsonl", encoded(lines))).attempts
    return attempt.verdict, attempt.stars if attempt.counts else 0


def test_old_variants_are_graded_as_before(pack):
    homework = homework_of(pack)
    given = ByKey(homework, KEY)
    assert graded(homework, given, ADA) == graded(homework, None, ADA) == ("ok", 2)
    assert graded(homework, given, BOB) == graded(homework, given, ORIGINAL) == ("other-student", 0)
    assert ByTable(homework, [{"hold-the-line": ADA}])(homework.level("hold-the-line"), "0").play_digest == ADA


@pytest.mark.parametrize("pack", ["copied"], indirect=True)
def test_an_old_assignment_accepts_only_its_own_variant(pack, tmp_path):
    file = tmp_path / "ada.assignment"
    file.write_bytes(assignment_of(open_pack(pack), KEY, "ada"))
    assert graded(homework_of(file), None, ADA) == ("ok", 2)
    assert graded(homework_of(file), None, ORIGINAL) == ("other-level", 0)


def test_a_student_keeps_the_stars_of_a_pack(pack, tmp_path):
    home = home_with(tmp_path, game("hold-the-line", pack="week"))
    select_homework(home, open_pack(pack))
    assert home.progress().earned == {"hold-the-line": 2}


def test_the_report_draws_a_losing_move_on_the_version_that_was_played():
    lines = [*game("seven-tents")[:2], {"move": "dispatch"}, {"move": "dispatch"}]
    (attempt,) = Grader(homework_of(None), courses=True).grade(Submission("ada.jsonl", encoded(lines))).attempts
    (loss,) = attempt.course.losses
    session = board_of(shipped().level("seven-tents"), None, CommonLosingMove(loss.told, 1, 1, "ada", loss))
    assert (session.level.play_digest, session.run.picks) == (lines[0]["digest"], loss.picks)


@pytest.mark.parametrize("pack", ["copied"], indirect=True)
@pytest.mark.parametrize("source", ["week", "week.pack"])
def test_a_late_student_gets_the_version_that_was_assigned(pack, source, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("course.key").write_text("ab" * 32, encoding="utf-8")
    Path("students.csv").write_text("id\nada\n", encoding="utf-8")
    options = ["--roster", "students.csv", "--key-file", "course.key", "-o"]
    assert run(["assign", "week", *options, "out"]) == 0
    ada = Path("out/ada.assignment").read_bytes()
    Path("students.csv").write_text("id\nada\nbob\n", encoding="utf-8")
    assert run(["assign", "week", *options, "on-time"]) == 0
    # From here on the pack takes the campaign's present version, as it does after an update.
    (pack / "hold-the-line.toml").unlink()
    assert run(["pack", "week"]) == run(["assign", source, *options, "out"]) == 0
    assert "an update has changed hold-the-line;" in capsys.readouterr().err
    assert Path("out/ada.assignment").read_bytes() == ada
    assert Path("out/bob.assignment").read_bytes() == Path("on-time/bob.assignment").read_bytes()

    Path("course.key").write_text("cd" * 32, encoding="utf-8")
    assert run(["assign", source, *options, "out"]) == 2
    assert run(["assign", source, *options, "out", "--replace"]) == 0
    assert open_pack("out/ada.assignment").assignment.pack_digest == open_pack("week").digest


@pytest.mark.parametrize("id", shipped().successors)
def test_the_codex_has_one_entry_for_a_retired_level(id, capsys, tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    released = {"last-word": "two-generals", "three-tents": "three-generals", "night-watch": "crashes"}
    assert run(["codex", id, "--json"]) == 0
    entry = json.loads(capsys.readouterr().out)
    assert shipped().successors[id] in [level["id"] for level in entry["levels"]]
    assert entry["id"] == released.get(id, entry["id"])


@pytest.mark.parametrize("command", [("play", "--plain"), ("present", "--plain"), ("challenge",)])
@pytest.mark.parametrize("id", ["night-watch", "one-consul"])
def test_a_new_game_under_a_retired_id_opens_its_successor(id, command, capsys, tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr("sys.stdin", io.StringIO())
    results = [(run([*command, each]), capsys.readouterr().out) for each in (id, shipped().successors[id])]
    assert results[0] == results[1]


@pytest.mark.parametrize("command", ["challenge one-consul orders.txt", "simulate one-consul"])
def test_a_command_that_uses_a_retired_level_names_its_successor(command, capsys, tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    file = str(shipped().source("one-consul"))
    assert run(["challenge", file, "--starter", "orders.txt", "--night", "1"]) == 0
    capsys.readouterr()
    code, by_file = (
        run([file if each == "one-consul" else each for each in command.split()]),
        capsys.readouterr(),
    )
    assert run(command.split()) == code
    note = "one-consul is retired, but this command still uses it. Its successor is one-vote-each.\n"
    assert capsys.readouterr().err == note + by_file.err


@pytest.mark.parametrize("command", ["solve", "check"])
def test_the_notice_of_a_retired_level_stays_out_of_the_json(command, capsys):
    assert run([command, "last-word", "--json"]) == 0
    out, err = capsys.readouterr()
    assert {json.loads(line)["file"] for line in out.splitlines()} == {"last-word"}
    assert "Its successor is one-last-letter." in err
