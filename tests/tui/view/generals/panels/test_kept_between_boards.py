"""Caching between boards is invisible: each board equals one built from scratch."""

from contextlib import suppress
from random import Random

import pytest

from levels.game.move_rules import Refused
from levels.war_room import Sandbox, Setting
from tests.sessions import previewed
from tui.view.board.model import Board
from tui.view.game_board import board_of
from tui.view.generals.panels import log
from tui.view.snapshot_board import board as made
from tui.view.stage import visibility

ARMY = {"protocol": "oral-messages", "generals": 7, "depth": 2, "order": "attack", "traitors": [0, 1]}


def anew(session: Sandbox) -> Board:
    """The board of this moment, with nothing kept."""
    log._cache = visibility._cache = ()
    session.turns._faced = ()
    return made(previewed(session))


@pytest.mark.parametrize(
    "setting",
    [
        Setting(ARMY, {"traitor:0": "you", "traitor:1": "you"}),
        Setting(ARMY, {"traitor:1": "you"}, sees="own-view"),
        Setting({**ARMY, "captures": 3}, {"network": "you"}),
        Setting({**ARMY, "protocol": "signed-messages"}, {"traitor:1": "you"}),
    ],
)
@pytest.mark.parametrize("large", [False, True])
def test_cached_board_equals_a_fresh_one(
    setting: Setting, large: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    if large:
        monkeypatch.setattr("levels.war_room.setting.SLOW_MOVE_THRESHOLD", 0)
    session, drawn = Sandbox(setting), Random(1)
    for _ in range(12):
        with suppress(Refused):
            if session.batch and drawn.random() < 0.5:
                session.set(drawn.randrange(len(session.batch)), "")
            elif drawn.random() < 0.3:
                session.undo()
            else:
                session.dispatch()
        assert board_of(session) == anew(session)
        assert board_of(session).describe == anew(session).describe
