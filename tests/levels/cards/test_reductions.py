"""The reductions apply only where they are sound, and change no verdict."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.search import graph
from engine.checker.search.reductions import clients, crashes_can_wait, twins
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.setup import HandlerId, Line
from levels.format.io.toml_source import source_of
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import nights_in, random_orders
from tests.levels.cards.verdicts_helpers import compared
from tests.released.versions import released_level
from tests.soak import larger

SCRIBES = nights_of(released_level("scribes", "1912e0c9"))
POLL = """
format = 1
id = "poll"
title = "Anna polls three voters"
source = "A test"
idea = "Symmetry"
theorem = "Voters are alike."
text = { before = "Ask.", won = "Asked." }
letters = { ASK = [], YES = [] }
roles.caller = { blocks = { start = "At first", YES = "A vote" }, kept = { votes = "0", to = "V1" } }
roles.voter = { blocks = { ASK = "A question" } }
cards.ask = { role = "caller", text = "Ask", code = "send(VOTERS, ASK)" }
cards.count = { role = "caller", text = "Count", code = "votes += 1" }
cards.vote = { role = "voter", text = "Vote", code = "send(sender, YES)" }
goals.done = { at_the_end = "Anna.votes < 2", says = "No majority." }

[[night]]
title = "Night"
story = "Story."
goal = "Goal."
rule = "Any order."
lesson = "Lesson."
cast = { Anna = "caller", V1 = "voter", V2 = "voter", V3 = "voter" }
constants = { VOTERS = "(V1, V2, V3)", TWO = "(V1, V2)", AGAIN = "(V1, V2, V3, V3)" }
goals = ["done"]
enemies = [{ reorders = true, crashes = 1, victims = ["V1", "V2", "V3"], restarts = false }]
new = ["ask", "count", "vote"]
open = ["caller.start", "caller.YES", "voter.ASK"]
solution = { "caller.start" = ["ask"], "caller.YES" = ["count"], "voter.ASK" = ["vote"] }
"""


@pytest.mark.parametrize(
    ("old", "new", "alike", "answered", "holds"),
    [
        ("", "", (1, 2, 3), (0,), True),
        ('["V1", "V2", "V3"]', '["V3"]', (1, 2), (0,), True),
        ("reorders = true", "reorders = false", (), (0,), True),
        ("reorders = true", 'reorders = true, latecomers = ["V2"]', (), (0,), True),
        ("send(VOTERS,", "send(TWO,", (), (0, 3), False),
        ("send(VOTERS,", "send(AGAIN,", (), (0,), True),
        ("send(VOTERS,", "send(to,", (), (), False),
        ("send(sender,", "send(Anna,", (1, 2, 3), (), True),
        ('"send(sender,', '"if me != V3: send(sender,', (), (0,), False),
        ('question" } }', 'question" }, memory = { who = "me" } }', (), (0,), True),
        ("votes += 1", "votes += sender != V3", (), (0,), False),
        ("Anna.votes < 2", "not V3.alive", (), (0,), False),
        ("Anna.votes < 2", "not voters[2].alive", (), (0,), False),
    ],
)
def test_whatever_tells_processes_apart_turns_a_reduction_off(old, new, alike, answered, holds):
    [night] = nights_in(source_of(POLL.replace(old, new).encode(), "poll.toml"))
    world = World(night.setups[0], night.solution)
    assert (twins(world), clients(world), night.verdict(night.solution).holds) == (alike, answered, holds)


@pytest.mark.parametrize(
    ("changes", "can_wait", "holds"),
    [
        ({}, True, True),
        ({"votes < 2": "votes < 3"}, True, False),
        # Only a crash between a voter's two letters leaves an odd number.
        ({'ASK" = ["vote"]': 'ASK" = ["vote", "vote"]', "votes < 2": "votes == 5"}, True, False),
        ({"crashes = 1": "crashes = 2"}, False, False),
        ({"restarts = false": "restarts = true"}, False, True),
        ({"reorders = true": "reorders = false"}, False, True),
        ({'at_the_end = "Anna.votes < 2"': 'never = "crashes and not Anna.votes"'}, False, False),
        ({'at_the_end = "Anna.votes < 2"': 'never = "not V1.alive and not Anna.votes"'}, False, False),
    ],
)
def test_a_crash_is_postponed_only_if_nobody_could_tell(changes, can_wait, holds):
    text = POLL
    for old, new in changes.items():
        text = text.replace(old, new)
    [night] = nights_in(source_of(text.encode(), "poll.toml"))
    assert crashes_can_wait(World(night.setups[0], night.solution)) is can_wait
    assert compared(night.setups[0], night.solution) is holds


def test_the_run_that_is_shown_has_its_crash_early():
    [night] = nights_in(source_of(POLL.replace("votes < 2", "votes < 3").encode(), "poll.toml"))
    moves = night.verdict(night.solution).attack.moves
    assert {move.subject for move in moves} == {0}, "no letter overtakes another"


@pytest.mark.soak
def test_a_crash_after_a_reply_takes_no_step_of_its_own(monkeypatch):
    night = SCRIBES[4]
    orders = night.solution | {
        HandlerId("scribe", "WRITE"): (Line("loyal"), *night.solution["scribe", "WRITE"])
    }
    attack = verdict(night.setups[-1:], orders).attack
    switch_off(monkeypatch)
    unreduced = verdict(night.setups[-1:], orders).attack
    assert (attack.fault_count, len(attack.moves)) == (1, len(unreduced.moves))


def switch_off(monkeypatch):
    monkeypatch.setattr(graph, "crashes_can_wait", lambda _: False)
    monkeypatch.setattr(graph.Graph, "refunds", lambda *_: [])
    monkeypatch.setattr(graph, "twins", lambda _: ())
    monkeypatch.setattr(graph, "clients", lambda _: ())


@pytest.mark.soak
@pytest.mark.parametrize(
    ("at", "count"),
    [
        *((0, 10), (1, 10), (3, 4), (4, 1), (6, 4)),
        *larger((0, 200), (3, 60), (4, 20), (5, 10)),
    ],
)
def test_the_simplest_attack_is_as_simple_without_them(at, count, monkeypatch):
    night, rng = SCRIBES[at], Random(at + count)
    setups = [*night.setups]
    if at == 0:
        dying = replace(setups[0].faults, crashes=1, victims=("S1", "S2", "S3"), restarts=False)
        setups.append(replace(setups[0], faults=dying))
    sample = [night.solution, *(random_orders(night, rng) for _ in range(count))]

    def tricks():
        attacks = [verdict([setup], orders).attack for orders in sample for setup in setups]
        return [each and each.fault_count for each in attacks]

    reduced = tricks()
    switch_off(monkeypatch)
    assert reduced == tricks()


@pytest.mark.parametrize("at", [0, 3])
def test_each_saves_more_than_half_of_the_states(at, monkeypatch):
    night = SCRIBES[at]
    reduced = night.verdict(night.solution).states
    switch_off(monkeypatch)
    assert 2 * reduced < night.verdict(night.solution).states
