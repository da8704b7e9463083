"""Builds runs of oral messages with given votes, for the questions about them."""

from collections.abc import Mapping
from typing import Any

from engine.model.orders import Order
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Faults
from engine.protocols import machine


def run_from_reports(votes: Mapping[int, Order]) -> Run[Any]:
    """A run of OM(1) in which each lieutenant (numbered from 1) reports the order given in `votes`.

    The lieutenants cannot know who lied. C is the traitor here, because only C can cause any set of reports.
    """
    army = len(votes) + 1
    faults = Faults(traitors=(0,))
    built = machine("oral-messages", generals=army, depth=1)
    orders = Script.of([Says(0, (), lieutenant, order) for lieutenant, order in votes.items()])
    return play(Rounds(built, (votes[1], *(None,) * (army - 1)), faults), {"traitor": orders})
