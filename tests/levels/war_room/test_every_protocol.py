"""Every protocol is playable in every role: seeded games in which each board is checked."""

from collections.abc import Iterator
from random import Random
from typing import Any

import pytest

from engine.protocols import PROTOCOLS
from levels.format.io.sanitize import is_clean
from levels.game.move_rules import Refused
from levels.game.moves import DeliverOld, Finish, Redo
from levels.game.position import REQUIRED
from levels.stage.snapshot import NOTES, MoveKind
from levels.store.transcript import move_error
from levels.war_room import Controller, Sandbox, Setting, example, initial
from levels.war_room.form import form
from levels.war_room.setting import owners_of
from tests.soak import soak
from tests.tui.view.generals.panels.reading import ids, strings
from tui.view.board.model import Board
from tui.view.draw.body import Row
from tui.view.draw.grid import Grid, GridCell
from tui.view.draw.rows import Rows
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of

WIDE = 78
MOVES = 14


def usual(id: str) -> Setting:
    """The shipped scenario of a protocol, else the form's first values; everybody is loyal."""
    shipped = example(id)
    if shipped is not None:
        return Setting(shipped.setting.scenario, title=id)
    made = form(id, initial(id)).setting
    assert made is not None, id
    return made


def everybody(id: str) -> Setting:
    """All parts are the player's, and the generals he holds write what they like."""
    setting = usual(id)
    plays: dict[str, Controller] = dict.fromkeys(owners_of(setting.checked.scenario), "you")
    return Setting(setting.scenario, plays, sends=True, title=id)


def faulty(id: str) -> Setting:
    """Whoever may misbehave is the player's; nature draws."""
    setting = usual(id)
    owners = owners_of(setting.checked.scenario)
    plays: dict[str, Controller] = {
        o: "you" for o in owners if o.partition(":")[0] not in ("general", "nature")
    }
    return Setting(setting.scenario, plays, title=id)


def one_general(id: str) -> Setting:
    """One loyal general is the player's, and he sees no more than that one; the others draw."""
    setting = usual(id)
    owners = owners_of(setting.checked.scenario)
    generals = [owner for owner in owners if owner.startswith("general:")]
    plays: dict[str, Controller] = {o: "seeded" for o in owners if not o.startswith("general:")}
    plays[generals[-1]] = "you"
    return Setting(setting.scenario, plays, sees="own-view", sends=True, title=id)


def items(board: Board) -> Iterator[Row | GridCell]:
    for panel in board.panels:
        if isinstance(panel.body, Rows):
            yield from panel.body.rows
        elif isinstance(panel.body, Grid):
            for row in panel.body.rows:
                yield from row.cells


def check(session: Sandbox) -> Board:
    """What is true of every board."""
    board = board_of(session)
    assert board_of(session) is board
    assert len(ids(board)) == len(set(ids(board)))
    assert len(board.panels[1:]) <= 9, "each page of the drawer needs a digit; the main panel is not a page"
    assert board.panels[0].id == "dispatches"
    assert sum(panel.first for panel in board.panels) == 1
    assert {"goal", "field", "timeline", "chronicle"} <= set(ids(board))
    for text in strings(board):
        assert is_clean(text), text
    for panel in board.panels:
        assert len(panel.title) <= 72, panel.title
        assert 1 <= panel.help.count(". ") + 1 <= 4
    shown = set()
    batch = () if session.over else session.batch
    for item in items(board):
        assert len(item.why) <= 2 * WIDE, item.why
        if item.place is None:
            assert not item.options
            continue
        assert item.place < NOTES
        assert item.why
        labels = tuple(option.label for option in batch[item.place].options)
        shown.add(item.place)
        if not item.options:
            # Something that only sets one answer.
            assert getattr(item, "turns", "") in (*labels, "")
            continue
        assert item.options == labels
        if isinstance(item, Row):
            assert item.state == "open"
            assert item.value in (*labels, "")
            assert item.sets in (*labels, "")
            assert all(label in labels for _, label in item.keys)
    assert shown == set(range(len(batch)))
    for choice in batch:
        labels = tuple(option.label for option in choice.options)
        assert len(set(labels)) == len(labels), labels
        for label in labels:
            assert not move_error({"move": "set", "place": 0, "label": label}), label
    assert board.status
    assert len(board.status) <= 2 * WIDE
    assert all(sentence.strip() for sentence in board.describe)
    timelines(board)
    return board


def timelines(board: Board) -> None:
    for panel in board.panels:
        if isinstance(panel.body, Timeline):
            body = panel.body
            for arrow in body.arrows:
                assert -1 <= arrow.column < len(body.columns)
                assert 0 <= arrow.drawn_column < len(body.columns)
                assert {arrow.sender, arrow.receiver} <= set(range(len(body.lanes)))
            assert all(0 <= m.column < len(body.columns) and m.lane < len(body.lanes) for m in body.events)
            assert len(body.decisions) == len(body.marks) == len(body.lanes)


def played(setting: Setting, seed: int) -> tuple[Sandbox, list[dict[str, Any]]]:
    """A play by a seeded coin: sets, dispatches, steps back and forth."""
    coin = Random(seed)
    records: list[dict[str, Any]] = []
    session = Sandbox(setting, record=records.append)
    check(session)
    for _ in range(MOVES):
        before = len(records)
        for _ in range(20):
            act(session, coin)
            if len(records) > before:
                break
        check(session)
    return session, records


def act(session: Sandbox, coin: Random) -> None:
    batch, dice = session.batch, coin.random()
    try:
        if dice < 0.08 or session.over:
            session.undo()
        elif dice < 0.12:
            session.play(Redo())
        elif dice < 0.16:
            session.goto(coin.choice(session.steps).node)
        elif dice < 0.2:
            session.play(DeliverOld())
        elif dice < 0.45 and batch:
            place = coin.randrange(len(batch))
            session.set(place, coin.choice(batch[place].options).label)
        else:
            for place, choice in enumerate(batch[:40]):
                if coin.random() < 0.5 or choice.subject.kind in REQUIRED:
                    session.set(place, coin.choice(choice.options).label)
            session.dispatch()
    except Refused:
        return


@pytest.mark.parametrize("id", list(PROTOCOLS))
@pytest.mark.parametrize("setup", [everybody, soak(faulty), soak(one_general)])
def test_every_role_can_be_played_and_replayed(id: str, setup: Any) -> None:
    setting = setup(id)
    session, records = played(setting, seed=len(id))
    # A general who is never asked anything looks on, and so does who plays where nobody can misbehave.
    looks_on = setup is not everybody and session.over and not session.batch and not session.drafts
    assert len(records) >= 10 or looks_on
    again = Sandbox(Setting.of(setting.data))
    for record in records:
        again.move(record)
    assert again.run.picks == session.run.picks
    assert again.drafts == session.drafts
    assert again.status == session.status
    assert board_of(again) == board_of(session)


@pytest.mark.parametrize("id", list(PROTOCOLS))
def test_a_game_can_be_finished_honestly_and_debriefed(id: str) -> None:
    session = Sandbox(usual(id))
    moves: set[MoveKind] = set(session.moves)
    if "finish" in moves:
        session.play(Finish())
    assert session.over or session.feedback
    if session.over:
        debrief = session.debrief
        assert debrief.won is None
        assert debrief.headline
        assert [promise.name for promise in debrief.promises] == [
            p.name for p in session.model.machine.properties() if p.promised
        ]
        assert dict(debrief.counts)["messages sent"]
        assert all(is_clean(text) for text in strings(debrief))
