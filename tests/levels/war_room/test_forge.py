"""Altering a letter under a loyal seal can be tried, and is always detected."""

import pytest

from levels.game.move_rules import Refused
from levels.game.moves import Forge
from levels.war_room import Sandbox, Setting

SM = {
    "protocol": "signed-messages",
    "generals": 4,
    "depth": 1,
    "order": "attack",
    "traitors": [1],
}


def relaying() -> Sandbox:
    """L1, a traitor, is about to pass on what the loyal commander has sealed."""
    session = Sandbox(Setting(SM, {"traitor:1": "you"}))
    while not session.step.position.can_forge:
        session.dispatch()
    return session


def test_a_forgery_is_detected_costs_a_lie_and_has_no_effect() -> None:
    session = relaying()
    place = next(
        p for p, choice in enumerate(session.batch) if choice.options[choice.honest].label != "silence"
    )
    assert "forge" in session.moves
    before = session.step.position.snapshot.spent.get("lies", 0)
    session.play(Forge(place))
    assert session.feedback.startswith("Everybody sees that the seal of C is broken: L")
    assert session.drafts[place] == "silence"
    assert session.step.position.snapshot.spent["lies"] == before + 1
    session.undo()
    assert place not in session.drafts
    assert session.feedback == ""


def test_a_forgery_is_recorded_in_the_transcript() -> None:
    records = []
    setting = Setting(SM, {"traitor:1": "you"})
    session = Sandbox(setting, record=records.append)
    while not session.step.position.can_forge:
        session.dispatch()
    session.play(Forge(0))
    session.dispatch()
    again = Sandbox(setting)
    for record in records:
        again.move(record)
    assert again.run.picks == session.run.picks
    assert {"move": "forge", "place": 0} in records


def test_oral_messages_and_ones_own_seal_cannot_be_forged() -> None:
    for scenario, owner in (
        ({**SM, "protocol": "oral-messages"}, "traitor:1"),
        ({**SM, "traitors": [0]}, "traitor:0"),
    ):
        session = Sandbox(Setting(scenario, {owner: "you"}))
        with pytest.raises(Refused, match="No letter here has a loyal general's seal"):
            session.play(Forge(0))


def test_an_invalid_position_is_refused() -> None:
    with pytest.raises(Refused, match="nothing to forge"):
        relaying().play(Forge(99))
