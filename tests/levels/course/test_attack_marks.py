"""A page that opens with an attack: its stars, saved games, marks, and what students get."""

import json
import tomllib
import zipfile
from dataclasses import replace
from random import Random

import pytest

from engine.checker.by_hand.decisions import parse_script
from engine.checker.by_hand.rules import attempt
from engine.checker.search.verdicts import Verdict
from levels.course.assignment import assignment_of
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.course.instructions import Access, course_instructions
from levels.course.pack import open_pack
from levels.course.publishing import pack_file, public_pack
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_text import toml_text
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.game.best_scores import best_scores
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.typed import rulings
from levels.typed.attack.progress import AttackProgress, AttackReplay, attack_text, position_after
from tests.levels.course.attack_marks_helpers import HINT, LONG, write
from tests.levels.course.night_marks_helpers import Course
from tests.levels.course.samples import ACCEPT_SOLUTIONS
from tests.small_pages import ATTACK_PAGE, RIGHT, SHORTEST_ATTACK, STARTER, STARTS_ONCE, WASTEFUL
from tests.soak import soak
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("short_attacks")]

LAMP = tomllib.loads(ATTACK_PAGE)
BEGUN, SHORT = "[attack]\nlose Anna Bruno LIGHT", f"[attack]\n{SHORTEST_ATTACK}"
FIX, OTHER_FIX, HALF_FIX = RIGHT, WASTEFUL, STARTS_ONCE


def page_text(**more):
    attack = {**LAMP["attack"], "broken": "Spoiler.", **more}
    hints = [*LAMP["hint"], {"text": "Repeat LIGHT until Bruno answers DONE.", "outline": True}]
    return toml_text({**LAMP, "id": "broken", "attack": attack, "hint": hints})


@pytest.fixture
def course(tmp_path, capsys):
    course = Course(tmp_path, capsys)
    (course.week / "broken.toml").write_text(page_text(), "utf-8")
    course.hand_out("", 5, "broken")
    return course


def graded(course, monkeypatch, edit=bytes):
    """The only attempt, which must be the same with any shortcuts as in a full replay."""
    submission = Submission("ada.jsonl", edit(course.export().file.read_bytes()))

    def grade(report):
        grader = Grader(homework_of(course.week), courses=report)
        grader.compares = grader.best_only = True
        return grader.grade(submission).attempts[0]

    quick, reported = grade(False), grade(True)
    with monkeypatch.context() as patch:
        patch.setattr(Grader, "_searches", lambda *_: None)
        full = grade(True)
    assert quick == replace(reported, course=None) == replace(full, course=None)
    failures = [
        [each.orders for night in one.course.nights for each in night.failed] for one in (reported, full)
    ]
    assert failures[0] == failures[1]
    assert not full.analysis_error
    return full


def test_a_shorter_attack_after_the_win_earns_a_star_that_is_saved(tmp_path):
    level, home = loads(page_text()), Home(tmp_path)
    session = write(open_session(level, home=home), LONG, FIX)
    missing = [(each.title, each.why) for each in session.stars if not each.earned]
    assert missing == [("short attack", "your shortest attack took 4 moves, and par is 2")]
    write(session, BEGUN, SHORT, BEGUN)
    assert home.progress().stars("broken") == 3
    replayed = replay(read_transcript(home.progress().best("broken")), level)
    assert (replayed.stars, replayed.line) == (3, 0)
    assert best_scores(level, home.plays(), home.verdicts).scores == {"decisions": 2}


def test_the_cached_replay_agrees_with_one_from_the_start():
    page, rng, progress = page_of(loads(page_text())), Random(1), AttackProgress()
    cached = AttackReplay(page.target)
    choices = parse_script(f"{SHORTEST_ATTACK}; talk; talk Anna Bruno; cut Bruno; heal")
    for number in range(150):
        now = position_after(page.target, progress.decisions[: rng.randint(0, 5)])
        now = attempt(now, rng.choice(choices)) or now
        text = attack_text(now.decisions, number > 100)
        before, progress = progress, AttackReplay(page.target).progress(progress, text)
        assert cached.progress(before, text) == progress
    assert progress.best


@pytest.mark.parametrize(
    ("texts", "attack", "fix", "stars"),
    [
        ((BEGUN,), 0, 0, 0),
        ((SHORT, STARTER), 5, 0, 0),
        ((HINT, FIX), 0, 5, 0),
        ((SHORT, HALF_FIX, "oops"), 5, 2.5, 0),
        ((SHORT, HALF_FIX, FIX, HINT), 5, 5, 3),
        ((LONG, FIX), 4, 5, 2),
        ((FIX, SHORT), 5, 5, 3),
        ((LONG, FIX, HALF_FIX, SHORT), 5, 5, 3),
        ((LONG, HINT, SHORT, FIX), 4, 5, 2),
        ((HINT, SHORT, FIX), 2.5, 5, 2),
        soak((HINT, FIX, OTHER_FIX, HALF_FIX, LONG), 2, 5, 1),
    ],
)
def test_each_part_earns_its_own_points(course, monkeypatch, texts, attack, fix, stars):
    write(course.start(), *texts)
    found = graded(course, monkeypatch)
    assert [each.points for each in homework_of(course.week).nights_of(found)] == [attack, fix]
    assert (found.stars, found.verdict) == (stars, "ok" if stars else "unfinished")
    assert course.export().results[0].endswith(f"(attack {attack} of 5, fix {fix} of 5)")
    assert "protocol" not in {each.kind for each in found.signatures}


def test_a_hint_is_warned_of_as_long_as_it_can_cost_points(course):
    write(session := course.start(), LONG)
    assert session.asking_costs
    write(session, SHORT)
    assert not session.asking_costs


def test_a_hint_counts_after_starting_again_and_the_outputs_show_both_parts(course):
    write(course.start(), HINT)
    session = course.start()
    assert not session.asking_costs
    write(session, SHORT, FIX)
    course.set("[nights.broken]\nweights = [1, 4]", 5, "broken")
    (decisions := course.folder / "decisions.csv").write_text(ACCEPT_SOLUTIONS, "utf-8")
    outputs = "--feedback", course.folder / "notes", "--html", course.folder / "report.html"
    row = course.grade(*outputs, "--decisions", decisions)
    assert row["points"] == 9
    assert "; attack 1 of 2, fix 8 of 8;" in row["reason"]
    for name in ("notes/ada.txt", "report.html"):
        text = (course.folder / name).read_text("utf-8")
        assert "Attack: 1 of 2" in text
        assert "Fix: 8 of 8" in text
    assert "the attack is worth 2 and the fix is worth 8" in course_instructions(
        open_pack(course.week), Access()
    )


def test_a_hint_in_another_data_folder_counts(course):
    write(course.start("first"), BEGUN, HINT)
    first = course.export("ada-first.jsonl").file
    header, moves = first.read_text("utf-8").split("\n", 1)
    first.write_text(f"{json.dumps(json.loads(header) | {'began': '2020-01-01T00:00:00Z'})}\n{moves}", "utf-8")
    write(course.start(), SHORT, FIX)
    row = course.grade(first)
    assert (row["points"], row["stars"]) == (7.5, 2)


def test_a_page_without_a_fix_is_marked_by_its_attack(course, monkeypatch):
    (course.week / "broken.toml").write_text(page_text(fix=False), "utf-8")
    course.hand_out("", 2, "broken")
    write(course.start(), LONG)
    assert homework_of(course.week).points_of(graded(course, monkeypatch)) == 8


@pytest.mark.parametrize("has_runs", [True, False])
def test_a_fix_that_only_the_students_attack_refutes_hides_no_other(course, monkeypatch, has_runs):
    judged = rulings._judged

    def overlooking(page, program, *more):
        if rulings.fingerprint(program) == rulings.fingerprint(page.target.starter):
            return 3, Verdict(True, 0, results=("tested",) * 3)
        return judged(page, program, *more)

    def edit(raw):
        return b"".join(each for each in raw.splitlines(True) if has_runs or b"saved result" not in each)

    monkeypatch.setattr(rulings, "_judged", overlooking)
    write(course.start(), SHORT, HALF_FIX, STARTER)
    assert homework_of(course.week).points_of(graded(course, monkeypatch, edit)) == 7.5


@pytest.mark.parametrize(
    ("old", "new", "points"),
    [(b"\\ncalm", b"", 5), (b"calm", b"fly", 2.5), (b"lose Anna", b"lose Zed", 2.5), (b"[attack]", b"[x]", 5)],
)
def test_a_damaged_attack_earns_nothing(course, monkeypatch, old, new, points):
    write(course.start(), HALF_FIX, SHORT, FIX)
    found = graded(course, monkeypatch, lambda raw: raw.replace(old, new))
    assert (found.verdict, homework_of(course.week).points_of(found)) == ("edited", points)


@pytest.mark.parametrize("texts", [(SHORT, FIX), (FIX, SHORT)], ids=["attack first", "fix first"])
def test_a_fix_that_only_todays_judge_breaks_accuses_nobody(course, monkeypatch, texts):
    write(course.start(), *texts)
    right, wrong = (json.dumps(each.strip())[1:-1].encode() for each in (FIX, HALF_FIX))
    submission = Submission("ada.jsonl", course.export().file.read_bytes().replace(right, wrong))
    found = Grader(homework_of(course.week)).grade(submission).attempts[0]
    assert found.verdict == "unfinished"
    assert [homework_of(course.week).points_of(each) for each in (found, found.as_claimed())] == [7.5, 10]


def test_an_impossible_attack_is_refused():
    with pytest.raises(Refused, match="impossible"):
        write(open_session(loads(page_text())), "[attack]\ncrash Anna")


@pytest.mark.parametrize(
    ("more", "format", "message"),
    [
        ("", 4, "write format = 10"),
        ("upgraded = true", 5, "a new pack"),
        ("[nights.broken]\nfirst = 2", 5, "only “weights”"),
        ("[nights.broken]\nweights = [1]", 5, "two weights"),
        ("[nights.broken]\nweights = [0, 0]", 5, "two weights"),
    ],
)
def test_a_wrong_pack_is_explained(course, more, format, message):
    with pytest.raises(LevelErrors, match=message):
        course.set(more, format, "broken")


@pytest.mark.parametrize("publish", [pack_file, public_pack, lambda pack: assignment_of(pack, b"key", "ada")])
def test_students_get_no_solution(course, publish):
    source, file = open_pack(course.week), course.folder / "week.pack"
    file.write_bytes(publish(source))
    [level] = open_pack(file).levels
    assert "protocol" not in level.data
    assert "solution" not in level.data["attack"]
    assert not any(each.get("outline") for each in level.data["hint"])
    assert (level.play_digest, level.text) == (source.levels[0].play_digest, source.levels[0].text)
    with zipfile.ZipFile(file) as archive:
        readable = archive.read("broken.toml").decode()
    assert "Spoiler" not in readable
    assert loads(readable).text.won != level.text.won
    assert run(["check", str(file)]) == 0


@pytest.mark.parametrize("options", [[], ["--with-solutions"]])
def test_a_copy_has_the_attack_only_on_request(course, monkeypatch, options):
    monkeypatch.chdir(course.folder)
    assert run(["new", "copy", "--like", str(course.week / "broken.toml"), *options]) == 0
    copy = tomllib.loads((course.folder / "copy.toml").read_text("utf-8"))
    assert ("solution" in copy["attack"]) == ("protocol" in copy) == bool(options)
