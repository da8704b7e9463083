"""Every move of a traitor, compared with a count that does not use the engine."""

from collections import defaultdict
from functools import cache
from itertools import product
from random import Random

import pytest

from levels.lecture.room.army import PHASES, Army, breakable_deals
from levels.lecture.room.room import protocol_picks
from tests.levels.lecture.room.halls import answer_at_random, finish, hall
from tui.view.reports.playback import slides_of

pytestmark = pytest.mark.slow

A, R = "attack", "retreat"
BUTTONS = {"Attack": {A}, "Retreat": {R}, "Nothing": set(), "Both": {A, R}}
GAMES = [(3, False), (4, False), (3, True), pytest.param(4, True, marks=pytest.mark.soak)]


def inboxes(size, signed, traitor, order, taps):
    """For each lieutenant, the orders from the commander and then from each other lieutenant."""
    lieutenants = range(1, size)
    lies = dict(zip([k for k in lieutenants if k != traitor], map(BUTTONS.get, taps), strict=True))
    first = lies if traitor == 0 else {k: {order} for k in lieutenants}

    def relayed(sender, to):
        if sender == traitor:
            return lies[to] & {order} if signed else lies[to]
        return first[sender] if signed else first[sender] or {R}

    return {k: [first[k], *(relayed(j, k) for j in lieutenants if j != k)] for k in lieutenants}


def protocol_decisions(size, signed, traitor, order, taps):
    def attacks(inbox):
        return set().union(*inbox) == {A} if signed else 2 * inbox.count({A}) > len(inbox)

    received = inboxes(size, signed, traitor, order, taps)
    return {A if attacks(inbox) else R for seat, inbox in received.items() if seat != traitor}


def falls(decisions, traitor, order):
    return len(decisions) > 1 or (traitor != 0 and decisions != {order})


def play(size, signed, traitor, order, taps, decisions=None):
    """Play one army. Returns the room, and the view of each phase and seat before it answers."""
    room, tokens = hall(size)
    room.begin(size, signed)
    room.armies[0] = Army(1, size, signed, traitor, order)
    tokens.sort(key=lambda token: room.players[token].place)
    views = {}
    for phase in (*PHASES, "result"):
        views |= {(phase, seat): room.view(token) for seat, token in enumerate(tokens)}
        if phase == ("relay" if traitor else "order"):
            options = views[phase, traitor]["questions"][0]["options"]
            room.answer(tokens[traitor], room.step, [options.index(tap) for tap in taps])
        if phase == "decide":
            for seat, decision in (decisions or {}).items():
                room.answer(tokens[seat], room.step, [(A, R).index(decision)])
        room.advance()
    return room, views


@cache
def worlds(size, signed):
    return {
        (traitor, order, taps): play(size, signed, traitor, order, taps)
        for traitor, order in product(range(size), (A, R))
        for taps in product(list(BUTTONS)[: 3 + signed], repeat=size - 1 - (traitor > 0))
    }


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_only_three_generals_without_signatures_can_be_beaten(size, signed):
    beaten = set()
    for world, (room, _) in worlds(size, signed).items():
        expected = falls(protocol_decisions(size, signed, *world), *world[:2])
        assert room.results[0].fell_by_protocol == room.results[0].fell_apart == expected
        if expected:
            beaten.add(world)
    lies = set(product((1, 2), [A], [("Retreat",), ("Nothing",)]))
    assert beaten == (lies if (size, signed) == (3, False) else set())
    assert set(breakable_deals(size, signed)) == {world[:2] for world in beaten}


@pytest.mark.parametrize("players", range(13))
def test_every_class_gets_an_army_of_three_that_a_traitor_can_break(players):
    for seed in range(10):
        room, _ = hall(players, seed)
        room.begin(3)
        room.join(room.code)
        deals = [(army.traitor, army.order) for army in room.armies]
        assert any(falls(protocol_decisions(3, False, *deal, ["Retreat"]), *deal) for deal in deals if deal[0])


def test_joining_first_does_not_reveal_the_deal():
    deals = set()
    for seed in range(60):
        room, tokens = hall(7, seed)
        room.begin(3)
        army = room.armies[room.players[tokens[0]].place[0]]
        deals.add((army.traitor, army.order))
    assert deals == set(product(range(3), (A, R)))


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_a_choice_that_may_be_ignored_says_so_outside_the_card(size, signed):
    warnings = {"What do you tell": "Only a traitor's choice is sent", "What do you do": "does not count"}
    _, views = next(iter(worlds(size, signed).values()))
    asked = [view for view in views.values() if "What do you" in str(view["questions"])]
    assert len(asked) == 2 * size - 1
    for view, (question, warning) in product(asked, warnings.items()):
        assert (question in view["questions"][0]["text"]) == (warning in " ".join(view["texts"]))


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_views_are_equal_exactly_when_a_general_cannot_tell_the_worlds_apart(size, signed):
    for phase, seat in product(PHASES, range(size)):
        seen = defaultdict(set)
        for (traitor, order, taps), (_, views) in worlds(size, signed).items():
            if seat:
                inbox = inboxes(size, signed, traitor, order, taps)[seat]
                known = tuple(map(frozenset, inbox[: {"order": 0, "relay": 1, "decide": size}[phase]]))
            else:
                known = order if traitor else None
            seen[seat == traitor, known].add(repr(views[phase, seat]))
        assert all(len(shown) == 1 for shown in seen.values())
        assert len(set().union(*seen.values())) == len(seen)


def test_the_two_worlds_of_the_impossibility_proof_look_the_same():
    _, lying_commander = play(3, False, 0, R, ("Attack", "Retreat"))
    _, lying_lieutenant = play(3, False, 2, A, ("Retreat",))
    assert lying_commander["decide", 1] == lying_lieutenant["decide", 1]
    card = ["You are loyal.", "The commander sent ATTACK.", "Lieutenant 2 sent RETREAT."]
    assert lying_commander["decide", 1]["secret"] == card
    assert lying_lieutenant["relay", 1]["secret"][-1].startswith("You send ATTACK")


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_a_neighbour_sees_the_same_screen_whatever_the_role(size, signed):
    screens = defaultdict(set)
    for room, views in worlds(size, signed).values():
        for (phase, seat), view in views.items():
            assert 1 <= len(view["secret"]) <= 5
            screens[phase, seat, phase == "result" and room.results[0]].add(repr(view | {"secret": None}))
    assert {len(shown) for shown in screens.values()} == {1}


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_both_totals_are_right_for_a_room_that_taps_at_random(size, signed):
    room, tokens = hall(120)
    room.begin(size, signed)
    tapped, random = {}, Random(2)
    for phase in PHASES:
        answer_at_random(room, tokens, random)
        for token in tokens:
            view = room.view(token)
            taps = [q["options"][pick] for q, pick in zip(view["questions"], view["picks"], strict=True)]
            tapped[phase, *room.players[token].place] = taps
        room.advance()
    fell = by_protocol = 0
    for index, army in enumerate(room.armies):
        roles = army.traitor, army.order
        taps = tapped["relay" if army.traitor else "order", index, army.traitor]
        by_protocol += falls(protocol_decisions(size, signed, *roles, taps), *roles)
        fell += falls({tapped["decide", index, k][0].lower() for k in range(1, size) if k != roles[0]}, *roles)
    assert (room.results[0].fell_apart, room.results[0].fell_by_protocol) == (fell, by_protocol)
    assert fell > by_protocol


def test_people_can_break_an_army_of_four_and_are_told_how():
    room, views = play(4, False, 3, A, ("Retreat", "Retreat"), {1: R})
    view = views["result", 1]
    assert view["title"] == "Your army fell apart"
    assert view["texts"][1].endswith("it holds.")
    assert view["secret"] == [
        "Lieutenant 3 was the traitor.",
        "The commander ordered ATTACK.",
        "You retreated, against the protocol.",
        "Lieutenant 2 attacked.",
    ]
    assert "retreat" in slides_of(room.example().run, "Army 1")[-1].board.status


@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_the_example_is_a_finished_run_with_a_lie(size, signed):
    room, tokens = hall(30)
    room.begin(size, signed)
    for _ in PHASES:
        assert room.example() is None
        for token in tokens:
            room.answer(token, room.step, protocol_picks(room, token))
        room.advance()
    army = room.example()
    assert army.run.over
    assert army.run.spent()["lies"]
    assert army.fell_apart == army.fell_by_protocol == ((size, signed) == (3, False))
    assert len(slides_of(army.run, "Army")) == 3
    silent, _ = hall(30)
    silent.begin(size, signed)
    finish(silent)
    assert [army.run.picks for army in silent.armies] == [army.run.picks for army in room.armies]


@pytest.mark.soak
@pytest.mark.parametrize(("size", "signed"), GAMES)
def test_every_army_can_be_replayed(size, signed):
    for room, _ in worlds(size, signed).values():
        assert slides_of(room.example().run, "Army")[-1].board.status
