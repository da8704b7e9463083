"""What students' files show of the solutions, and what the game still gets from them."""

import re
from pathlib import Path
from zipfile import ZipFile

import pytest

from levels.course.archive import unscrambled, with_scrambled
from levels.course.assignment import readable_text
from levels.course.pack import open_pack
from levels.course.publishing import public_pack
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.game.session import LevelSession
from tests.levels.cards.examples import SUPPER
from tests.sessions import take_hint
from tests.soak import soak_except
from tui.cli.entry import run

pytestmark = pytest.mark.slow

ANSWERS = re.compile(rb"(?m)^(solution|wrong|reference|expect) =|reference\]|expect =|my remark")
FILES = ("week.pack", "out/ada.assignment", "page.pack", "auto/homework.pack")


@pytest.fixture
def hand_out(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    Path("week").mkdir()
    Path("week/supper.toml").write_text(f"# my remark\n{SUPPER}", "utf-8")
    Path("class.csv").write_text("id\nada\n", "utf-8")

    def write(more="", order='"supper", "last-word"'):
        head = f'format = 2 # my remark\nid = "week"\ntitle = "Week"\norder = [{order}]\n{more}'
        Path("week/pack.toml").write_text(head, "utf-8")
        assert run(["pack", "week"]) == 0
        assert run(["assign", "week.pack", "--roster", "class.csv", "--key-file", "key", "-o", "out"]) == 0
        assert run(["grade", "--autograder", "classroom50", "auto", "--levels", "week.pack"]) == 0
        Path("page.pack").write_bytes(public_pack(open_pack("week.pack")))

    return write


def has_solution(file):
    return "solution" in open_pack(file).level("supper").data["night"][0]


@pytest.mark.soak
def test_solutions_cannot_be_read_but_hints_and_check_still_use_them(hand_out, capsys):
    hand_out("move_hints = true")
    said = capsys.readouterr()
    for text in (said.out, said.err):
        assert "scrambled, not encrypted" in text
    for file in FILES:
        with ZipFile(file) as archive:
            assert not any(ANSWERS.search(archive.read(name)) for name in archive.namelist()), file
    assert list(map(has_solution, FILES)) == [True, True, True, False]
    game = LevelSession(open_pack("out/ada.assignment").level("supper"))
    assert "add “Send COME”" in [take_hint(game) for _ in range(3)][-1]
    assert open_pack("week.pack").texts["supper.toml"] == open_pack("week").texts["supper.toml"]
    assert run(["check", "week.pack"]) == 0


@pytest.mark.usefixtures("quick_course")
def test_by_default_no_file_has_a_solution_of_the_lecturers(hand_out, capsys):
    assert run(["new", "mine", "--like", "three-tents"]) == 0
    Path("week/mine.toml").write_text("# my remark\n" + Path("mine.toml").read_text("utf-8"), "utf-8")
    hand_out(order='"supper", "mine", "march-at-dawn"')
    assert "your solutions to supper are left out" in capsys.readouterr().out
    for file in FILES:
        texts = open_pack(file).texts  # Unscrambled.
        assert not ANSWERS.search(f"{texts['supper.toml']}{texts['mine.toml']}".encode()), file
    assert "solution" in open_pack("out/ada.assignment").level("march-at-dawn").data["night"][0]
    game = LevelSession(open_pack("out/ada.assignment").level("supper"))
    assert "Send COME" not in "".join(take_hint(game) for _ in range(3))
    assert run(["check", "week.pack"]) == 0
    assert run(["assign", "week", "--roster", "class.csv", "--key-file", "key", "-o", "from-folder"]) == 0
    assert Path("from-folder/ada.assignment").read_bytes() == Path("out/ada.assignment").read_bytes()


@pytest.mark.soak
def test_without_move_hints_no_file_has_the_orders_and_the_pack_still_checks(hand_out, capsys):
    hand_out("move_hints = false")
    assert "scrambled" not in "".join(capsys.readouterr())
    assert not any(map(has_solution, FILES))
    assert run(["check", "week.pack"]) == run(["pack", "week.pack", "-o", "again.pack"]) == 0
    assert Path("again.pack").read_bytes() == Path("week.pack").read_bytes()


@pytest.mark.soak
def test_an_unzipped_pack_plays_as_it_is_and_an_edit_to_it_counts(hand_out):
    hand_out("move_hints = true")
    with ZipFile("week.pack") as archive:
        archive.extractall("unzipped")
    assert has_solution("unzipped")
    file = Path("unzipped/supper.toml")
    file.write_text(file.read_text("utf-8").replace('"Supper"', '"Dinner"'), "utf-8")
    assert open_pack("unzipped").level("supper").title == "Dinner"


@pytest.mark.parametrize("length", [0, 5, 17])
def test_a_truncated_copy_is_ignored(length):
    readable, scrambled = with_scrambled("a.toml", "shown", "complete").values()
    assert (unscrambled(readable, scrambled), unscrambled(readable, scrambled[:length])) == (
        b"complete",
        b"shown",
    )


@pytest.mark.parametrize("id", soak_except(shipped().ids, "seven-tents", "one-last-letter"))
def test_the_readable_copy_of_a_level_has_no_answers_and_is_the_same_game(id):
    level = shipped().level(id)
    text = readable_text(level)
    assert not ANSWERS.search(text.encode())
    assert loads(text).play_digest == level.play_digest
