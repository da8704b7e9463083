"""The report points out the same history of edits, and the same protocol under other names."""

import re
from json import dumps
from json import loads as from_json
from pathlib import Path

import pytest

from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import homework_of
from levels.course.grading.matching.matches import compare, match_html, match_summary
from levels.course.grading.matching.protocol_shape import shape_of
from levels.course.grading.matching.signatures import MIN_SIZE, EditHistory, Signature, signatures_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Draft, Hint, Write
from levels.game.session import LevelSession
from levels.store.transcript import Header
from levels.typed.rulings import without_comments
from tests.levels.cards.examples import SUPPER
from tests.levels.course.grading.plays import shipped
from tests.levels.course.grading.tries import typed
from tests.levels.typed.samples import NAMES as SAMPLES
from tests.levels.typed.samples import page_for, text_of
from tui.cli.entry import run

pytestmark = pytest.mark.slow

LECTURE = text_of("treaty-right-lecture")
NAMES = {"votes": "acks", "acks": "v", "finish": "end", "outcome": "o", "VOTE": "ACK", "ACK": "OK", "yes": "y"}


def disguised(text):
    text = re.sub(r"\w+", lambda word: NAMES.get(word[0], word[0]), text.replace('"new"', "'fresh'"))
    sections = re.split(r"(?m)^(?=\S)", text.replace("    ", "  ").replace(", ", " ,  "))
    return "\n# My own work\n".join(reversed(sections))


def test_names_comments_layout_and_order_do_not_make_a_protocol_different():
    page = page_for("treaty")
    assert shape_of(page, disguised(LECTURE)) == shape_of(page, LECTURE)
    assert shape_of(page, LECTURE).size >= MIN_SIZE["protocol"]


@pytest.mark.parametrize(
    ("comment", "is_own"),
    [("Every city tells the others, once. This works in calm weather.", False), ("Anna coordinates.", True)],
)
def test_an_earlier_wording_of_the_starters_comment_is_not_the_students_own(comment, is_own):
    found = signatures_of(page_for("treaty"), f"# {comment}\n{without_comments(LECTURE)}")
    assert [each.kind for each in found] == ["protocol", *["text"] * is_own]


@pytest.mark.parametrize(
    ("old", "new"),
    [("len(acks) < 2", "len(votes) < 2"), ("== 2", "== 3"), ("Anna, ACK", "Anna, PREPARE"), ("all(", "any(")],
)
def test_any_other_change_does(old, new):
    page = page_for("treaty")
    assert shape_of(page, LECTURE.replace(old, new)).digest != shape_of(page, LECTURE).digest


@pytest.mark.parametrize(
    "codes",
    [
        ("x = [a for a in CITIES] + [a for a in CITIES]", "x = [a for a in CITIES] + [b for b in CITIES]"),
        ("x = min(CITIES, key=lambda x: x)", "x = min(CITIES, key=lambda y: y)"),
        ("go('go')\ndef go(x): return x", "leave('go')\ndef leave(x): return x"),
        ("x = f'{me:>3}'", "x = f'I am {me:>3}!'"),
    ],
)
def test_each_name_can_be_changed_on_its_own(codes):
    one, other = (shape_of(page_for("treaty"), f"city, on start():\n    {code}") for code in codes)
    assert one == other


def test_a_shape_is_the_same_on_every_python():
    text = (
        LECTURE + "\ndef extra(x: int = 1) -> str:\n    y: str = f'{x:>{x}}!'\n    return [z for z in y][1:]\n"
    )
    assert shape_of(page_for("treaty"), text) == ("0d5ccf325dbccb5d", 28)


@pytest.mark.soak
def test_protocols_that_were_written_separately_do_not_match():
    right = [name for name in SAMPLES if "-right-" in name]
    assert len({shape_of(page_for(name), text_of(name)).digest for name in right}) == len(right)


@pytest.mark.parametrize("name", ["first-page-right-textbook", "council-right-two-urns"])
def test_the_starter_and_short_solutions_are_too_small(name):
    page = page_for(name)
    assert shape_of(page, page.file.page.starter).size == 0
    assert shape_of(page, text_of(name)).size < MIN_SIZE["protocol"]


def history(level, *moves):
    session, watcher = LevelSession(level), EditHistory()
    for move in moves:
        for each in (Draft(0, move), Dispatch()) if isinstance(move, str) else (move,):
            session.play(each)
            watcher.watch(session.step.position)
    return watcher.signatures()[0]


def test_only_a_students_own_wrong_turns_count_on_cards():
    level = loads(SUPPER, "supper.toml").as_homework()
    straight = "run", "add host.timer 1 wait:0", "run", "add host.timer 1 call:0", "run"
    wrong = "add host.timer 1 relax:0", "run", "delete host.timer 1 relax:0"
    assert history(level, *straight).size == 0
    assert history(level, Hint(), *wrong, *straight).size == 0
    assert history(level, *wrong, *straight).size == 1
    assert history(level, Hint(), "run", *wrong, *straight) == history(level, *wrong, *straight)
    assert history(level, *wrong, *straight).digest != history(level, *straight).digest


def test_adding_one_right_line_after_another_is_no_wrong_turn_on_a_page():
    def played(*texts):
        return history(shipped("first-page"), *(move for text in texts for move in (Write(text), Dispatch())))

    right = text_of("first-page-right-textbook")
    assert played(right.replace("    start_timer()\n", ""), right).size == 0
    assert played(right.replace("not in paid", "in paid"), right).size == 1


def signatures(*texts, level="first-page", **options):
    level, moves = shipped(level), [move.record for text in texts for move in (Write(text), Dispatch())]
    raw = Header(level.id, level.play_digest, 0, "ada").line() + "".join(f"{dumps(m)}\n" for m in moves)
    grader = Grader(homework_of(None), **options)
    grader.compares = True
    return grader.grade(Submission("ada", raw.encode())).attempts[0].signatures


@pytest.mark.soak
def test_the_signatures_do_not_depend_on_the_searches_for_a_report():
    names = "wrong-no-retry", "right-textbook", "wrong-by-shop", "right-only-open-bills", "right-batch"
    texts = [text_of(f"first-page-{name}") for name in names]
    assert signatures(*texts) == signatures(*texts, courses=True)


@pytest.mark.soak
def test_a_copy_that_was_run_and_then_changed_is_still_compared():
    copy = Signature("protocol", *shape_of(page_for("treaty"), LECTURE))
    assert copy in signatures(LECTURE, LECTURE.replace("== 2", "== 3"), level="treaty")


def test_the_starter_is_nobodys_work():
    page = page_for("treaty")
    assert not list(signatures_of(page, f"# Group 7\n{page.file.page.starter}"))


def submitted(student, *teammates, size=10, kind="protocol"):
    attempt = Attempt("treaty", "ok", "", counts=True, signatures=(Signature(kind, "same", size),))
    return Graded(f"{student}.jsonl", student, attempts=(attempt,), teammates=teammates)


def test_teams_are_not_listed():
    files = [submitted("ada"), submitted("Ada"), submitted("bob"), submitted("bob", "ada")]
    assert not compare(files).matches


@pytest.mark.parametrize(
    ("ids", "size", "kind", "is_short"),
    [
        ("ab", 9, "protocol", True),
        ("ab", 10, "protocol", False),
        ("abcde", 19, "protocol", True),
        ("abcde", 20, "protocol", False),
        ("abcde", 5, "text", False),
    ],
)
def test_short_or_common_work_is_too_short_to_tell(ids, size, kind, is_short):
    found = compare([submitted(id, size=size, kind=kind) for id in ids])
    assert [(each.students, each.is_short) for each in found.matches] == [(tuple(ids), is_short)]
    assert found.short == ({"treaty": list(ids)} if is_short else {})


def test_a_short_protocol_without_a_match_is_still_too_short_to_tell():
    found = compare([submitted("ada", size=3)])
    assert list(match_summary(homework_of(None), found, ())) == [
        "treaty: not checked for copying, as a protocol this short is often written the same way: 1 student"
    ]


def test_a_match_names_the_students_as_text():
    html = "".join(match_html(homework_of(None), compare([submitted("<i>"), submitted("b", "c")]), ()))
    assert "<td>&lt;i&gt;, b and c</td>" in html
    assert "changes no mark" in html


def holding(student, level, text):
    attempt = Attempt(level.id, "ok", "", counts=True, signatures=tuple(signatures_of(page_of(level), text)))
    return Graded(f"{student}.jsonl", student, attempts=(attempt,))


@pytest.mark.parametrize("id", ["one-gate", "chronicle"])
def test_a_built_in_solution_is_found_as_it_is_and_in_disguise(id):
    level = shipped(id)
    text = page_of(level).solutions[0]
    found = compare([holding("ada", level, text), holding("bob", level, disguised(text))], homework_of(None))
    assert {each.source for each in found.matches} == {f"a built-in solution ({id}, protocol 1)"}
    assert {each.students: each.is_short for each in found.matches} == {
        ("ada",): False,
        ("ada", "bob"): id == "one-gate",
    }


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


@pytest.mark.soak
@pytest.mark.usefixtures("folder")
def test_a_lecturers_page_is_compared_with_its_own_solutions_and_the_campaigns():
    assert run(["new", "pact", "--like", "treaty"]) == 0
    bare, original = homework_of("pact.toml"), page_for("treaty").solutions[1]
    files = [holding("ada", bare.level("pact"), original), holding("bob", bare.level("pact"), LECTURE)]
    found = compare(files, bare)
    assert [each.source for each in found.matches] == ["a built-in solution (treaty, protocol 2)"]
    assert "not compared with your solutions" in list(match_summary(bare, found, ()))[-1]

    with open("pact.toml", "a", encoding="utf-8") as file:
        file.write(f"[[protocol]]\ntext = {dumps(disguised(LECTURE))}\n")
    found = compare(files, homework_of("pact.toml"))
    assert (found.matches[1].source, found.without_solutions) == ("your solution (pact, protocol 1)", [])


@pytest.mark.soak
@pytest.mark.usefixtures("folder")
def test_every_output_lists_a_match_and_no_mark_changes(capsys):
    def grade(*arguments):
        code = run(["grade", *arguments, "--roster", "class.csv", "--json"])
        out, err = capsys.readouterr()
        return code, [row for row in map(from_json, out.splitlines()) if row["level"]], err

    Path("class.csv").write_text("id,name\nn1,Kim Lee\nN2,Kim Lee\n")
    Path("a.jsonl").write_bytes(typed("n1", LECTURE).raw)
    Path("b.jsonl").write_bytes(typed("N2", disguised(LECTURE)).raw)
    code, (first, second), said = grade("a.jsonl", "b.jsonl", "--html", "report.html")
    size = shape_of(page_for("treaty"), LECTURE).size
    match = {"students": ["N2"], "source": None, "same": {"protocol": size}, "too_short": False}
    assert (first.pop("matches"), second["matches"][0]["students"]) == ([match], ["n1"])
    assert grade("a.jsonl") == (code, [first], "the campaign: 2 students, 1 without a submission\n")
    assert "treaty: Kim Lee (n1), Kim Lee (N2): the same protocol if names are ignored" in said
    assert said == grade("a.jsonl", "b.jsonl")[2] + "The report is in report.html\n"
    assert "<td>Kim Lee (n1) and Kim Lee (N2)</td>" in Path("report.html").read_text("utf-8")


def test_the_report_counts_but_does_not_name_a_student_who_matches_nobody():
    found = compare([submitted("zoe", size=3), submitted("bob"), submitted("kim")])
    html = "".join(match_html(homework_of(None), found, ()))
    assert "bob and kim" in html
    assert "1 student wrote a protocol that matches no other" in html
    assert "zoe" not in html
