"""Letters are not sent once the purse is empty, and nobody is blamed for those that were sent."""

from levels.war_room import Sandbox, Setting
from tests.tui.view.generals.panels.reading import events
from tui.view.game_board import board_of
from tui.view.stage.side_by_side import messages_by_key

ARMY = {"protocol": "oral-messages", "generals": 5, "depth": 2, "order": "attack", "traitors": [2]}
PACKETS = {"price": 1, "purse": 27, "paid": "packet"}
"""In the last round there is no messenger left from L2 to L1."""


def played(traitor: dict[str, object]) -> Sandbox:
    scripts = {"traitor:2": traitor}
    return Sandbox(Setting({**ARMY, "network": PACKETS}, {"traitor:2": "script"}, scripts))


def test_log_does_not_blame_an_honest_letter_for_an_unsent_lie() -> None:
    session = played({"says": [{"general": 2, "heard": [0, 3], "to": 1, "order": "retreat"}]})
    lines = events(board_of(session))
    assert lines.count("round 3: There is no gold left to carry L2's letter to L1.") == 2
    assert not [line for line in lines if "he should have written" in line]
    assert not any(lie for _, lie, _ in messages_by_key(session.run).values())


def test_silence_is_not_a_captured_letter() -> None:
    session = played({"says": [{"general": 2, "heard": [0, 3], "to": 4, "order": "silence"}]})
    silences = [word for word in messages_by_key(session.run).values() if word[0] is None]
    assert silences == [(None, True, False)]
