"""No limit of the checker for cards changes a verdict without saying so."""

import pytest

from engine.checker.liveness import fault_free
from engine.checker.search.graph import Graph
from engine.checker.search.rounds.tallies import only_tallies
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Vocabulary, parse_expression, parse_statements
from engine.language.setup import ANY, FaultModel, Goal, HandlerId, Handlers, Line, Role, Setup
from tests.soak import soak

WORDS = Vocabulary({"Anna", "VALUES", "value"}, {"urn"}, {"urn"}, messages={"NOTE": ("value",)})
IN_TURN = "if value == len(urn): urn = urn + (0,)"
ANY_ORDER = "urn = sorted(urn + (0,))"


def night(cards, fails, lies=0, road=8):
    """Anna has one card for each event. Bruno is a traitor with this many different lies."""
    roles = {
        "clerk": Role({"urn": parse_expression("()", WORDS)}, frozenset()),
        "liar": Role({}, frozenset(), lies={"NOTE": {"value": parse_expression("VALUES", WORDS)}}),
    }
    setup = Setup(
        {"Anna": "clerk", "Bruno": "liar"},
        roles,
        {"NOTE": ("value",)},
        {event: (parse_statements(code, WORDS),) for event, code in cards.items()},
        {"Anna": "Anna", "VALUES": tuple(range(lies))},
        (Goal("wrong", "at-the-end", parse_expression(fails, WORDS)),),
        FaultModel(reorders=True, traitors=("Bruno",), lies=ANY, duplicates=False),
        rounds=1,
        capacity=road,
        loopback=True,
        whole=True,
    )
    return setup, Handlers() | {HandlerId("clerk", event): (Line(event),) for event in cards}


@pytest.mark.parametrize(
    ("card", "lies", "holds"),
    [(IN_TURN, 5, True), soak(IN_TURN, ANY + 1, None), (ANY_ORDER, 5, True), (ANY_ORDER, ANY + 1, None)],
)
def test_a_failure_that_needs_more_lies_than_the_search_tries_is_no_win(card, lies, holds):
    setup, orders = night({"NOTE": card}, f"len(Anna.urn) > {ANY}", lies)
    assert only_tallies(World(setup, orders)) is (card == ANY_ORDER)
    found = verdict([setup], orders)
    assert found.holds is holds
    assert ("at most 99 lies" in found.grew) is (holds is None)


def test_a_calm_run_that_is_cut_off_just_before_dawn_is_no_win(monkeypatch):
    setup, orders = night({"NOTE": ANY_ORDER, "dawn": "urn = (1,)"}, "Anna.urn")
    assert verdict([setup], orders).holds is False
    monkeypatch.setattr(fault_free, "MAX_STEPS", 1)
    assert verdict([setup], orders).holds is None


def test_many_copies_of_a_letter_are_not_taken_for_another_letter():
    cards = {"start": "send(Anna, NOTE, value=1); send(Anna, NOTE, value=2)", "NOTE": "pass"}
    world = World(*night(cards, "False", road=120))
    start, graph = world.initial(), Graph(world)
    one, other = world.after(start, world.moves(start)[0]).in_flight
    jams = [graph.node(start, (one,) * copies) for copies in range(2 * 120 + 2)]
    assert graph.node(start, (other,)) not in jams
