"""The stages of `the-last-hand` about topics have one solution each, for the reasons that they give."""

from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage


def outcomes(stage):
    """The labels of each plan -> its outcome."""
    task = PlayableStage(shipped().level("the-last-hand").stages[stage - 1]).model
    return {task.setting(picks).labels: task.outcome(picks) for _, picks in task.settings}


def test_only_a_topic_of_its_own_keeps_the_ship_from_bruno():
    plans = outcomes(1)
    assert [labels for labels, outcome in plans.items() if outcome.holds] == [("port", "town", "both")]
    assert "Bruno reads SHIP, but does not want it" in plans["town", "town", "town"].why
    assert "Dora never reads SHIP" in plans["port", "town", "town"].why


def test_publishers_write_only_to_the_broker_and_hear_nothing():
    run = outcomes(1)["town", "town", "town"].run
    sent = {(entry.process, entry.peer) for entry in run.journal if entry.kind == "sent"}
    assert sent == {(1, 0), (2, 0), (0, 3), (0, 4)}


def test_a_latecomer_needs_a_retained_message_on_each_of_two_topics():
    plans, kept = outcomes(2), "each topic's last"
    assert [labels for labels, outcome in plans.items() if outcome.holds] == [("port", "both", kept)]
    overwritten = plans["town", "town", kept].run
    assert len(overwritten.now.states[3].read) == 1
