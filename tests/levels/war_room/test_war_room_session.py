"""War room games: multiple roles, steps and rounds, and what previews reveal."""

from typing import Any

import pytest

from engine.model.transitions import Model
from levels.game.move_rules import Refused
from levels.game.moves import DeliverOld, Finish, Redo
from levels.stage.turns import MAX_PREVIEW_OPTIONS
from levels.war_room import Sandbox, Setting, example, open_war_room
from tests.sessions import previewed
from tests.tui.view.generals.panels.reading import cells, events, panel, rows, table
from tui.view.board.model import Board
from tui.view.draw.goal import Goal
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of

OM: dict[str, Any] = {
    "protocol": "oral-messages",
    "generals": 4,
    "depth": 1,
    "order": "attack",
    "traitors": [3],
}
BEN_OR: dict[str, Any] = {"protocol": "ben-or", "generals": 3, "faults": 1}
MIXED = ["retreat", "retreat", "attack"]


def ben_or(**plays: Any) -> Sandbox:
    scenario = {**BEN_OR, "inputs": MIXED, "crashes": 1}
    return Sandbox(Setting(scenario, {"scheduler": "you", **plays}))


def promised(board: Board) -> dict[str, Any]:
    body = panel(board, "goal").body
    assert isinstance(body, Goal)
    return {promise.name: promise for promise in body.promises}


def timeline(board: Board) -> Timeline:
    body = panel(board, "timeline").body
    assert isinstance(body, Timeline)
    return body


def test_one_player_can_control_a_traitor_the_city_and_a_general() -> None:
    session = Sandbox(
        Setting(OM, {"traitor:3": "you", "network": "you", "general:1": "you"}, title="all hands")
    )
    assert board_of(session).header.seat == "you: L3, a traitor; the network; L1"
    kinds = []
    while not session.over:
        kinds.append(session.batch[0].subject.kind)
        for place, choice in enumerate(session.batch):
            if choice.subject.kind in ("decision", "word"):
                session.set(place, "retreat")
        session.dispatch()
    assert kinds == ["fate", "word", "fate", "decision"]
    assert session.status == "over"
    debrief = session.debrief
    assert debrief.won is None
    assert debrief.headline == "Violated: agreement, validity, consistency."
    assert ("lies in total", "2") in debrief.counts
    session.undo()
    assert session.status == "playing"


def test_properties_are_judged_ahead_with_rounds_and_immediately_without() -> None:
    session = Sandbox(Setting({**OM, "generals": 3, "traitors": [2]}, {"traitor:2": "you"}))
    assert promised(board_of(session))["validity"].holds is True
    session.set(0, "retreat")
    assert promised(board_of(session))["validity"].holds is False
    slow = ben_or()
    assert promised(board_of(slow))["termination"].holds is None


def test_one_key_delivers_a_letter_and_one_key_undoes_it() -> None:
    session = ben_or()
    first = rows(board_of(session), "dispatches").rows[0]
    assert first.at_once
    assert first.place == 0
    session.set(first.place, first.sets)
    session.dispatch()
    assert session.run.now.steps == 1
    session.undo()
    assert session.run.now.steps == 0
    assert not session.drafts
    session.play(Redo())
    assert session.run.now.steps == 1


def test_crash_and_timeout_keys_name_the_process_of_their_row() -> None:
    session = ben_or()
    board = board_of(session)
    assert [(letter.key, letter.by_row) for letter in board.letters] == [("k", True)]
    labels = {dict(row.keys)["k"] for row in rows(board, "dispatches").rows}
    assert labels == {"crash 0", "crash 1", "crash 2"}
    row = rows(board, "dispatches").rows[0]
    crash = dict(row.keys)["k"]
    session.set(0, crash)
    session.dispatch()
    assert session.run.now.crashed == (int(crash.removeprefix("crash ")),)
    assert [mark.kind for mark in timeline(board_of(session)).events] == ["crashed"]


def test_old_letters_are_delivered_as_one_move() -> None:
    session = ben_or()
    while not session.step.position.old:
        session.dispatch()
    letters, count = session.step.position.old, session.run.now.steps
    assert "empty" in session.moves
    assert board_of(session).letters[-1].move == "empty"
    assert [row[4] for row in cells(board_of(session), "dispatches")].count("old") == len(letters)
    before = session.run.now.states
    session.play(DeliverOld())
    assert session.run.now.states == before
    assert session.run.now.steps >= count + len(letters)
    assert not session.step.position.old
    with pytest.raises(Refused, match="No old letters"):
        session.play(DeliverOld())
    session.undo()
    assert session.step.position.old == letters


def test_a_timeline_without_rounds_shows_its_last_steps() -> None:
    session = ben_or()
    for _ in range(30):
        if not session.over:
            session.dispatch()
    body = timeline(board_of(session))
    assert body.stepwise
    assert len(body.columns) == 16
    assert body.columns[-1] == str(session.run.now.steps)
    arrived = [arrow for arrow in body.arrows if arrow.arrives is not None]
    assert all(arrow.arrives >= max(arrow.column, 0) for arrow in arrived if arrow.arrives is not None)
    assert any(arrow.column == -1 for arrow in arrived)


def test_facts_have_one_row_per_process() -> None:
    session = ben_or()
    assert [line.split()[0] for line in table(board_of(session), "facts")] == list(session.model.machine.names)


def test_what_a_general_cannot_see_is_revealed_at_the_end() -> None:
    setting = Setting(OM, {"traitor:3": "flip", "general:1": "you"}, sees="own-view")
    session = Sandbox(setting)
    assert all(promise.holds is None for promise in promised(board_of(session)).values())
    assert not any("a lie" in event for event in events(board_of(session)))
    session.set(0, "attack")
    session.dispatch()
    assert session.over
    assert promised(board_of(session))["agreement"].holds is True
    assert any("L3 told" in event and "a lie" in event for event in events(board_of(session)))


def test_a_player_who_also_controls_the_city_sees_everything() -> None:
    session = Sandbox(Setting(OM, {"network": "you", "general:1": "you"}, sees="own-view"))
    assert session.batch[0].subject.kind == "fate"
    assert promised(board_of(session))["agreement"].holds is True


def test_a_coin_toss_is_the_same_after_undo_and_is_not_previewed() -> None:
    race = {"protocol": "longest-chain", "share": 30, "confirmations": 2, "traitors": [0]}
    session = Sandbox(Setting(race, {"traitor:0": "you", "nature": "seeded"}))
    assert previewed(session).preview is None
    session.play(Finish())
    first = session.run.picks
    assert sum(choice.owner == "nature" for choice in session.run.choices) > 2
    session.undo()
    assert session.run.picks != first
    session.play(Finish())
    assert session.run.picks == first
    assert Sandbox(session.setting).run.picks == first[:1]


def test_drafts_that_break_a_limit_are_not_played_to_the_end() -> None:
    session = open_war_room(example("flood-set").setting)
    for place in range(2):
        session.set(place, "crashes, reaching nobody")
    for move in (session.dispatch, lambda: session.play(Finish())):
        with pytest.raises(Refused, match="At most 1 of these can crash"):
            move()
    assert not session.over
    session.undo()
    session.play(Finish())
    assert session.over


def test_a_player_without_a_role_is_an_onlooker() -> None:
    session = Sandbox(Setting(OM, {"traitor:3": "seeded"}))
    assert session.over
    assert board_of(session).header.seat == "you: an onlooker"
    assert session.moves == {"consult", "restart"}


@pytest.mark.parametrize("move", ["hint", "claim", "bet", "next"])
def test_level_only_moves_are_refused_with_a_message(move: Any) -> None:
    reason = ben_or().refusal(move)
    assert reason is not None
    assert reason.endswith(".")


class Counted:
    """Counts the calls of one method of an object."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, thing: Any, name: str) -> None:
        self.count = 0
        honest = getattr(thing, name)

        def counted(*given: Any, **named: Any) -> Any:
            self.count += 1
            return honest(*given, **named)

        monkeypatch.setattr(thing, name, counted)


@pytest.fixture
def many() -> Sandbox:
    """3,024 letters at the gate."""
    scenario = {**OM, "generals": 10, "depth": 3, "traitors": [0]}
    session = Sandbox(Setting(scenario, {"network": "you"}))
    for _ in range(3):
        session.dispatch()
    assert len(session.batch) == 3024
    return session


@pytest.mark.soak
def test_building_a_board_is_linear_in_the_number_of_letters(
    many: Sandbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent = len([entry for entry in many.run.journal if entry.kind == "sent"])
    words = Counted(monkeypatch, many.model.machine, "words")
    paths = Counted(monkeypatch, many.model.machine, "path")
    board = board_of(many)
    assert len(rows(board, "dispatches").rows) == 3024
    assert words.count <= 6 * sent
    assert paths.count <= 6 * sent
    assert len(board.describe) < 400


def test_lookahead_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    session = ben_or()
    advance = Counted(monkeypatch, session.model, "advance")
    _ = previewed(session)
    assert advance.count <= MAX_PREVIEW_OPTIONS
    assert isinstance(session.model, Model)


LEVELS: dict[str, Any] = {"protocol": "information-levels", "rounds": 4, "inputs": ["attack", "attack"]}


def told(session: Sandbox) -> str:
    board = board_of(session)
    return " ".join([*events(board), *board.describe, repr(board.panels)])


@pytest.mark.parametrize("seed", range(4))
def test_the_city_cannot_see_the_key_until_the_run_ends(seed: int) -> None:
    session = Sandbox(Setting({**LEVELS, "seed": seed}, {"network": "you"}))
    key = session.run.now.states[0].key
    assert ": Belisarius: the key: hidden." in events(board_of(session))
    assert f"the key: {key}" not in told(session)
    session.set(0, "capture")
    # Whether this parts the two hangs on the key.
    assert previewed(session).preview is None
    assert promised(board_of(session))["agreement"].why == "Belisarius and Narses have not decided"
    session.play(Finish())
    assert f": Belisarius: the key: {key}." in events(board_of(session))


def test_a_player_who_draws_the_key_can_see_it() -> None:
    session = Sandbox(Setting(LEVELS, {"nature": "you", "network": "you"}))
    session.set(0, "3")
    session.dispatch()
    assert ": Belisarius: the key: 3." in events(board_of(session))
    assert previewed(session).preview is not None


def test_steps_appear_only_in_the_clock() -> None:
    session = ben_or()
    session.dispatch()
    assert board_of(session).header.clock == "step 1"
    assert board_of(session).header.spent == ""


def test_an_endless_game_pauses_at_the_option_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("levels.stage.turns.MAX_WEIGHED", 40)
    found = example("ricart-agrawala")
    assert found is not None
    others = Setting({**found.setting.scenario, "entries": 5}, {"scheduler": "seeded"})
    session = open_war_room(others)
    session.play(Finish())
    assert session.status == "playing"
    assert session.feedback == "This run is long and may never end."
    assert 0 < session.run.now.steps < 80


def test_a_general_who_deviates_is_distinguished_from_a_traitor() -> None:
    session = Sandbox(Setting(OM, {"general:1": "you"}, sends=True))
    session.set(0, "retreat")
    row = board_of(session).panels[0].body.choices()[0, 0]
    assert row.why == "L1, to L2: RETREAT, though C told L1 ATTACK."
    assert not row.lie
    session.dispatch()
    assert "round 2: L1 told L2 that C said RETREAT; the rule says ATTACK." in events(board_of(session))
