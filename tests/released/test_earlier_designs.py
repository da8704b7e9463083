"""What worked on release 1912e0c9 with a level that 40c156d8 changed or retired still works."""

import io
import json
from contextlib import suppress

import pytest

from levels.cards.edits import edit_towards
from levels.cards.text.check import check
from levels.cards.text.file import text_of
from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.format.earlier_versions import REDESIGNED, earlier_design
from levels.format.orders.stages import nights_of
from levels.player_data.home import Home
from levels.session.earlier_design import is_wrong_win
from levels.session.opening import open_match
from levels.tasks.orders import label_of
from strategikon import LevelSession, Refused, moves, play, start
from tests.campaign.plain_player import orders_command
from tests.released.versions import released_level
from tui.cli.entry import run
from tui.plain._earlier_scripts import NOTICE
from tui.view.orders_file.report import Report

pytestmark = pytest.mark.usefixtures("shared_answers")

LAST_WORD = "2;skip;1;2;1;1;1;back;2"
"""Loses the last stage of 1912e0c9's `last-word` at the third letter, and goes back. Today there are six."""


@pytest.fixture
def pipe(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))

    def pipe(script, *arguments):
        monkeypatch.setattr("sys.stdin", io.StringIO(script.replace(";", "\n") + "\n"))
        assert run([*arguments, "--plain"]) == 0
        return " ".join(capsys.readouterr().out.split())

    return pipe


@pytest.mark.soak
@pytest.mark.parametrize("id", REDESIGNED)
def test_the_earlier_design_is_the_released_one(id):
    level = shipped().level(id)
    assert earlier_design(level).play_digest == released_level(id, "1912e0c9").play_digest
    # `is_wrong_win` relies on this.
    for earlier, night in zip(nights_of(earlier_design(level)), nights_of(level), strict=False):
        assert earlier.open == night.open
        assert all(
            len(card.settings) <= len(night.cards[name].settings) for name, card in earlier.cards.items()
        )


def test_an_old_script_can_run_twice_and_leaves_only_its_wins(pipe):
    for _ in range(2):
        assert NOTICE in pipe(LAST_WORD, "play", "last-word")
    assert [game.won for game in Home.default().plays().values()] == [True, True]


@pytest.mark.soak
def test_the_lines_after_an_old_win_go_to_the_next_level(pipe):
    pipe(f"{LAST_WORD};impossible;yes;5;go;go;2;go;go;6;go", "play", "lesson")
    assert Home.default().progress().won("last-word")
    assert Home.default().progress().won("chain-of-worlds")


def test_a_script_that_wins_neither_version_is_saved_as_before(pipe):
    printed = pipe("2;skip;1;2;1;1;1", "play", "last-word")
    assert NOTICE not in printed
    assert printed.endswith("Game saved.")
    [game] = Home.default().plays().values()
    assert (game.won, game.header.digest) == (False, shipped().level("last-word").play_digest)


def test_march_at_dawn_is_won_after_six_nights_and_a_program_can_play_the_seventh():
    level = shipped().level("march-at-dawn")
    session = LevelSession(level)
    follow(session)
    assert (session.status, session.stage) == ("won", 5)
    session.next_stage()
    assert (session.status, session.stage) == ("playing", 6)
    assert nights_of(session.level)[6].title == "Place your bet"


@pytest.mark.soak
def test_a_game_on_screen_or_on_record_never_changes_its_version():
    level = shipped().level("march-at-dawn")
    for session in (open_match(level), LevelSession(level, record=lambda _: None)):
        follow(session)
        with pytest.raises(Refused):
            session.next_stage()


def test_a_move_that_no_version_allows_is_refused_in_the_words_of_today():
    with pytest.raises(Refused, match="not won"):
        play(start(shipped().level("urn")), moves.NextStage())


def wrong_win():
    """The commands and moves of a win of 1912e0c9's `night-watch`, with orders that today's night 2 refutes."""
    level, commands, records = shipped().level("night-watch"), [], []
    session = LevelSession(earlier_design(level), record=records.append)
    wrong = nights_of(level)[1].wrong["a deputy as well"]
    while session.status != "won":
        if session.status == "between":
            assert is_wrong_win(level, session.step.position) is (session.stage == 1)
            session.next_stage()
        task, now = session.turns.model, session.run.now
        [label] = task.reference_answers(None, 0, session.run).values()
        if (session.stage, now.phase) == (1, "writing"):
            label = label_of(edit_towards(task.night, now.orders, wrong))
        commands.append(orders_command(session, label))
        session.set(0, label)
        session.dispatch()
    return commands, records


@pytest.mark.soak
def test_orders_that_only_the_old_enemy_accepted_do_not_win(pipe):
    commands, records = wrong_win()
    assert NOTICE not in pipe(";".join(commands), "play", "night-watch")
    assert not Home.default().progress().won("night-watch")
    session = LevelSession(shipped().level("night-watch"))
    with suppress(Refused):
        for record in records:
            session.move(record)
    assert (session.status, session.stage) == ("playing", 1)


@pytest.mark.parametrize("id", shipped().successors)
def test_the_codex_has_one_entry_for_a_retired_level(id, capsys, tmp_path, monkeypatch):
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    released = {"last-word": "two-generals", "three-tents": "three-generals", "night-watch": "crashes"}
    assert run(["codex", id, "--json"]) == 0
    entry = json.loads(capsys.readouterr().out)
    assert shipped().successors[id] in [level["id"] for level in entry["levels"]]
    assert entry["id"] == released.get(id, entry["id"])


def watch(heard):
    """Orders for the first night of `night-watch` in which each captain also writes to himself."""
    code = f"""
captain, on start():
    send([me, left, right], NEWS, beast=belief)
captain, on NEWS(beast):
    heard |= {{sender}}
    if beast == 'wolves': belief = beast
captain, on dawn():
    if len(heard) == {heard}: acts = belief
"""
    return check(shipped().level("night-watch"), text_of(code, "orders.txt"), 1)


@pytest.mark.parametrize(("heard", "holds", "dropped"), [(2, True, True), (3, True, False), (4, False, False)])
def test_orders_may_rely_on_either_fate_of_a_letter_to_oneself(heard, holds, dropped):
    checked = watch(heard)
    assert (checked.verdict.holds, checked.drops_own_letters) == (holds, dropped)
    assert ("Letters to oneself were dropped" in Report(checked).as_object()["assumptions"]) is dropped
