"""The third round: its lessons, against the recursion of the paper."""

from itertools import combinations, product

import pytest

from engine.model.orders import ORDERS
from levels.format.campaign import FOLDER
from levels.format.io.errors import LevelErrors
from levels.format.load import load, loads
from levels.game import moves
from levels.game.session import LevelSession
from levels.generals.support.stories import story_links
from levels.stage.playable import PlayableStage
from tests.levels.stages import win
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

FILE = FOLDER / "03-notes-and-votes" / "third-round.toml"
LEVEL = load(FILE)
LOYAL = range(2, 7)


def send(session, *labels):
    for place, label in enumerate(labels):
        session.play(moves.Draft(place, label))
    session.play(moves.Dispatch())


def votes(session):
    return board_of(session).scene.content.worlds[0].tables[0].rows


def decisions(depth, commander, order, lieutenants, stories):
    told = {p: stories.get((commander, p), order) for p in lieutenants}
    if not depth:
        return told
    relayed = {p: decisions(depth - 1, p, told[p], lieutenants - {p}, stories) for p in lieutenants}
    counted = {p: [told[p], *(relayed[q][p] for q in lieutenants - {p})] for p in lieutenants}
    return {p: "attack" if 2 * e.count("attack") > len(e) else "retreat" for p, e in counted.items()}


def deeds(depth, stories):
    found = decisions(depth, 0, "attack", {1, *LOYAL}, stories)
    return {found[p] for p in LOYAL}


def every_story():
    links = story_links(LEVEL.stages[3].scenario)
    return [dict(zip(links, each, strict=True)) for each in product(ORDERS, repeat=len(links))]


def told_to_retreat(stories, traitor):
    return {p for p in LOYAL if stories[traitor, p] == "retreat"}


@pytest.mark.parametrize("others", ["retreat", "silence"])
@pytest.mark.parametrize("fooled", list(combinations(range(2, 8), 3))[::6], ids=str)
def test_the_liars_column_comes_first_and_ties(fooled, others):
    session = LevelSession(LEVEL)
    send(session, *("attack" if p in fooled else others for p in range(2, 8)))
    session.play(moves.NextStage())
    task = session.playing.model
    assert task.hasty.votes.count("attack") == 4
    send(session, "my row of notes")
    assert {tuple(row.cells) for row in votes(session) if row.label != "you"} == {(1,)}
    send(session, "attack")
    assert "Three rows have ATTACK from L1, and three RETREAT." in session.feedback
    send(session, "retreat")
    assert all(len(row.cells) >= 5 for row in votes(session))
    send(session, "retreat")
    assert session.status == "between"
    assert all(task.ballot(p, 1).tie and task.ballot(p).result == "retreat" for p in range(2, 8))


def test_two_rounds_split_seven_only_if_both_traitors_work_together():
    for stories in every_story():
        is_tipped = len(told_to_retreat(stories, 0)) == 2 and 0 < len(told_to_retreat(stories, 1)) < 5
        assert (len(deeds(1, stories)) == 2) == is_tipped


def test_three_rounds_never_split_and_only_one_pattern_steers():
    task, wins = PlayableStage(LEVEL.stages[3]).model, 0
    for stories in every_story():
        ordered, noted = told_to_retreat(stories, 0), told_to_retreat(stories, 1)
        (deed,) = deeds(2, stories)
        outcome = task.outcome((0, *(ORDERS.index(each) for each in stories.values())))
        assert outcome.holds == (deed == "retreat" and len(ordered) <= 2 and not ordered & noted)
        assert outcome.holds == ((len(ordered), len(noted - ordered), len(noted)) == (2, 3, 3))
        wins += outcome.holds
    assert wins == 10


def test_the_win_shows_five_equal_bottom_rows():
    session = LevelSession(LEVEL)
    win(session)
    *rows, note = votes(session)
    assert [row.cells for row in rows] == [rows[0].cells] * 5
    assert note.label.endswith("2 ATTACK and 3 RETREAT.")


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("liar_first = true", "liar_first = true, counts = true", "either “counts” or “liar_first”"),
        ('judge = "stories"', 'judge = "tents"', '“steer” needs judge = "stories"'),
        ("generals = 7, depth = 2", "generals = 6, depth = 2", "“steer” needs oral-messages with 7 generals"),
    ],
)
def test_a_misused_option_is_reported(old, new, message):
    with pytest.raises(LevelErrors, match=message):
        loads(FILE.read_text("utf-8").replace(old, new))
