"""The stars of a level of cards: short orders, free nudges, and games and packs from before those."""

import json
import zipfile

import pytest

from engine.model.machine import LEVEL_RULES
from levels.cards.task import RUN
from levels.certification.reference_play import _stage
from levels.course.assignment import assignment_of
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.game import moves, par
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay, resume
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.levels.game.short_orders_helpers import make, write_long_orders
from tests.levels.stages import win
from tests.sessions import take_hint
from tests.soak import soak
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

LEVEL = shipped().level("urn")


def win_with_a_long_first_night(session):
    write_long_orders(session)
    make(session, RUN)
    win(session)
    return session


def earned(session):
    return [star.earned for star in session.stars]


def saved(home):
    [path] = home.plays()
    return path


def test_only_nights_that_orders_win_have_a_best_length():
    assert [night.best_lines for night in nights_of(LEVEL)] == [4, 7, None, 6]
    assert nights_of(shipped().level("granary"))[2].best_lines is None


def test_a_night_is_reopened_with_the_orders_that_won_it():
    session = LevelSession(LEVEL)
    write_long_orders(session)
    make(session, RUN)
    orders = session.run.now.orders
    assert par.invitation(session.step.position) == "Can you win it with 4 lines instead of 5, for a star?"
    session.play(moves.Retry())
    assert (session.status, session.run.now.orders) == ("playing", orders)
    assert "delete line 2" in [take_hint(session) for _ in range(3)][-1]
    _stage(session, session.tables.reference)
    assert par.short_orders(session.step.position) == "4 lines, as short as the best known"
    with pytest.raises(Refused):
        session.play(moves.Retry())


@pytest.mark.soak
def test_one_night_of_a_won_level_is_shortened_without_risking_the_win(tmp_path):
    home = Home(tmp_path)
    session = win_with_a_long_first_night(open_session(LEVEL, home=home))
    assert session.stars[1].why == "stage 1 took 5 lines; the best known has 4"
    session.play(moves.Retry())
    assert (session.stage, session.status) == (0, "playing")
    found = replay(read_transcript(saved(home)), LEVEL)
    assert (found.reason, found.won, found.stars, home.progress().stars("urn")) == ("", True, 2, 2)
    _stage(session, session.tables.reference)
    assert (session.status, earned(session)) == ("won", [True] * 3)
    assert session.debrief.text == nights_of(LEVEL)[0].lesson
    found = replay(read_transcript(saved(home)), LEVEL)
    assert (found.reason, found.stars, len(found.scores), home.progress().stars("urn")) == ("", 3, 4, 3)


@pytest.mark.parametrize(
    ("homework", "hints", "unaided"), [(False, 2, True), (False, 3, False), (True, 2, False)]
)
def test_nudges_are_free_except_in_homework(homework, hints, unaided):
    session = LevelSession(LEVEL.as_homework() if homework else LEVEL)
    for taken in range(hints):
        assert session.step.position.next_hint_is_free == (taken < 2 and not homework)
        take_hint(session)
    win(session)
    assert earned(session) == [True, True, unaided]


def as_release_1912e0c9_saved_it(path):
    header, *records = map(json.loads, path.read_text(encoding="utf-8").splitlines())
    records = [{**each, "stars": 3} if each["move"] == "end" else each for each in records]
    lines = (json.dumps(each) + "\n" for each in ({**header, "engine": 4}, *records))
    path.write_text("".join(lines), encoding="utf-8")


@pytest.mark.soak
def test_an_old_game_with_long_orders_keeps_three_stars(tmp_path):
    home = Home(tmp_path)
    win_with_a_long_first_night(open_session(LEVEL, home=home))
    for recorder in list(home._recorders):
        recorder.close()
    as_release_1912e0c9_saved_it(saved(home))
    found = replay(read_transcript(saved(home)), LEVEL)
    assert (found.reason, found.stars, Home(tmp_path).progress().stars("urn")) == ("", 3, 3)
    assert par.invitation(resume(saved(home), LEVEL, home).step.position) == ""


def handed_out(tmp_path, settings):
    """A pack's folder, and the path of a student's assignment of it."""
    (folder := tmp_path / "week").mkdir()
    (folder / "pack.toml").write_text(f'id = "week"\ntitle = "Week"\norder = ["urn"]\n{settings}', "utf-8")
    (file := tmp_path / "ada.assignment").write_bytes(assignment_of(open_pack(folder), b"key", "ada"))
    return folder, file


def mark(capsys, folder, game):
    run(["grade", str(game), "--levels", str(folder), "--format", "csv"])
    header, row = (line.split(",") for line in capsys.readouterr().out.lstrip("\ufeff").splitlines()[:2])
    return row[header.index("stars")], row[header.index("verdict")]


@pytest.mark.soak
@pytest.mark.parametrize(("format", "stars"), [(2, "3"), soak(3, "2")])
def test_a_pack_counts_lines_only_in_format_3(tmp_path, capsys, format, stars):
    folder, file = handed_out(tmp_path, f"format = {format}")
    home, pack = Home(tmp_path / "home"), open_pack(file)
    select_homework(home, pack)
    win_with_a_long_first_night(open_session(pack.level("urn"), home=home))
    assert mark(capsys, folder, saved(home)) == (stars, "ok")
    if format == 3:
        as_release_1912e0c9_saved_it(saved(home))
        assert mark(capsys, folder, saved(home))[1] == "other-level"
    else:
        assert read_transcript(saved(home)).header.rules == LEVEL_RULES
        assert b"best_lines" not in zipfile.ZipFile(file).read("urn.toml")


@pytest.mark.soak
def test_long_orders_from_the_campaign_cost_nothing_in_an_old_pack(tmp_path, capsys):
    folder, _ = handed_out(tmp_path, "format = 1")
    win_with_a_long_first_night(open_session(LEVEL, home=(home := Home(tmp_path / "home"))))
    assert mark(capsys, folder, saved(home)) == ("3", "ok")


@pytest.mark.soak
def test_a_copy_without_solutions_knows_their_lengths(tmp_path):
    _, file = handed_out(tmp_path, "format = 3\nmove_hints = false")
    level = open_pack(file).level("urn")
    assert "urn.scrambled" not in zipfile.ZipFile(file).namelist()
    assert not any("solution" in night for night in level.data["night"])
    assert [night.best_lines for night in nights_of(level)] == [4, 7, None, 6]
    assert level.play_digest == LEVEL.play_digest
