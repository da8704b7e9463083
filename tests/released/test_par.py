"""Par takes no star from a saved game, and changes no mark in a pack before format 6."""

from dataclasses import replace

import pytest

from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.course.homework import select_homework
from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session, replay
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.typed.wins import par_of
from tests.levels.course.grading.searches_helpers import tried
from tests.levels.course.grading.tries import submission
from tests.levels.typed.samples import text_of
from tests.quick_wins import quick_wins
from tests.released.data import DATA

LEVEL = shipped().level("first-page")
AT_PAR = text_of("first-page-right-stop-and-wait")
ABOVE_PAR = text_of("first-page-right-bank-asks")
HEADS = {**{f"format = {each}": 1 for each in range(1, 6)}, "format = 6\nupgraded = true": 1, "format = 6": 2}
"""The stars for par in each kind of pack."""


def pack_in(folder, head):
    folder.mkdir()
    (folder / "pack.toml").write_text(f'{head}\nid = "week"\ntitle = "Week"\norder = ["first-page"]', "utf-8")
    return open_pack(folder)


def graded(homework, file):
    [attempt] = Grader(homework).grade(file).attempts
    return attempt.verdict, attempt.stars


@pytest.mark.parametrize("head", HEADS)
def test_only_a_new_pack_has_par(head, tmp_path):
    level = pack_in(tmp_path / "week", head).level(LEVEL.id)
    assert bool(par_of(page_of(level))) == (HEADS[head] == 2)


@pytest.mark.parametrize("head", HEADS)
@quick_wins()
def test_the_game_and_the_grader_give_the_stars_of_the_packs_format(head, tmp_path):
    pack = pack_in(tmp_path / "week", head)
    home = Home(tmp_path / "home")
    select_homework(home, pack)
    game = open_session(pack.level(LEVEL.id), student="ada", home=home)
    game.play(Write(AT_PAR))
    game.play(Dispatch())
    assert sum(each.earned for each in game.stars) == HEADS[head]
    [saved] = (tmp_path / "home").rglob("*.jsonl")
    file = Submission("ada.jsonl", saved.read_bytes())
    assert graded(homework_of(tmp_path / "week"), file) == ("ok", HEADS[head])


@pytest.mark.parametrize(("text", "stars"), [(AT_PAR, 1), (AT_PAR, 2), (AT_PAR, 3), (ABOVE_PAR, 2)])
@quick_wins()
def test_the_further_stars_of_a_campaign_game_are_only_a_claim_in_format_1(text, stars, tmp_path):
    pack_in(tmp_path / "week", "format = 1")
    [attempt] = (
        Grader(homework_of(tmp_path / "week")).grade(submission(LEVEL, "ada", tried(text, stars))).attempts
    )
    assert (attempt.verdict, attempt.stars, attempt.as_claimed().stars) == ("ok", 1, stars)


@quick_wins()
def test_the_grader_finds_par_in_a_try_that_does_not_claim_it():
    file = submission(LEVEL, "ada", [*tried(ABOVE_PAR, 1), *tried(AT_PAR)])
    assert graded(Homework("all"), file) == ("ok", 2)


@quick_wins()
def test_a_saved_game_keeps_its_stars_and_its_textbook_win_gains_one():
    whole = read_transcript(DATA["825033cb"] / "games" / "council-0001.jsonl")
    first = next(at for at, move in enumerate(whole.moves) if move["move"] == "end")
    assert whole.moves[first]["stars"] == 1
    games = replace(whole, moves=whole.moves[: first + 1]), whole
    results = [replay(each, shipped().level("council")) for each in games]
    assert [(each.reason, each.stars) for each in results] == [("", 2), ("", 3)]


@pytest.mark.parametrize("move_hints", ["true", "false"])
def test_homework_that_took_all_eleven_released_hints_of_chronicle_still_replays(move_hints, tmp_path):
    head = f'format = 5\nid = "week"\ntitle = "Week"\norder = ["chronicle"]\nmove_hints = {move_hints}'
    (tmp_path / "pack.toml").write_text(head, "utf-8")
    level, saved = open_pack(tmp_path).level("chronicle"), tmp_path / "ada.jsonl"
    saved.write_bytes(submission(level, "ada", [{"move": "hint"}] * 11).raw)
    assert replay(read_transcript(saved), level).reason == ""
