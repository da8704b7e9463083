"""`two-traitors` leads to OM(2), and its failures say what happened."""

from dataclasses import replace

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.transitions import World
from engine.language.run.machine import machine_of
from engine.language.setup import HandlerId, Handlers
from levels.cards.explain.diagnosis import diagnose
from levels.cards.lie_form import LieForm
from levels.cards.outcome_table import box_towards, outcome_table
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.soak import soak

pytestmark = pytest.mark.usefixtures("shared_verdicts")

FRIEND, GOSSIP, MARBLE = nights_of(shipped().level("two-traitors"))


def test_one_round_of_notes_falls_to_four_lies_and_beats_either_traitor_alone():
    assert FRIEND.verdict(FRIEND.solution).attack.fault_count == 4
    [setup] = FRIEND.setups
    alone = [replace(setup, faults=replace(setup.faults, traitors=(each,))) for each in ("Caesar", "Nero")]
    assert verdict(alone, FRIEND.solution).holds


def switched(night, orders, *offers):
    """The run after the boxes with these words in their descriptions have been switched."""
    trace = play(World(night.setups[0], orders))
    for words in offers:
        [box] = [each for each in outcome_table(night, trace).boxes if words in each.offer]
        assert box.switch.trick in tricks(trace)
        trace = box.switch.trick.applied_to(trace)
    return trace


ORDERS = [f"Caesar orders {each}" for each in ("Decius", "Felix", "Gaius")]


def test_the_lie_form_starts_at_a_lie_that_has_not_been_told():
    trace = play(World(FRIEND.setups[0], FRIEND.solution))
    for _ in range(3):
        lies = [each for each in tricks(trace) if each.kind == "lie" and each.at == 0]
        trace = LieForm(FRIEND, trace, lies).fill({})[0].applied_to(trace)
    assert trace.fault_count == 3


@pytest.mark.parametrize("order", ORDERS)
def test_taking_back_one_lie_keeps_the_others(order):
    assert switched(FRIEND, FRIEND.solution, *ORDERS, order).fault_count == 2


@pytest.mark.parametrize("kind", ["ORDER", "NOTE", "GOSSIP"])
def test_a_retreat_does_what_silence_does_so_the_traitors_need_not_write_it(kind):
    block, letter = (
        HandlerId("lieutenant", kind),
        {"round": 2, "sender": "Nero", "about": "Felix", "order": "retreat"},
    )
    for line in GOSSIP.offered(block) or GOSSIP.solution[block]:
        machine = machine_of(GOSSIP.setups[0], Handlers() | {block: (line,)})
        me = machine.names.index("Decius")
        [result] = machine.run_handler(me, machine.begin(me), kind, letter)
        assert result.variables == machine.begin(me)
        assert all(each.payload.values[-1] == "retreat" for each in result.commands)


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (GOSSIP, "one round of notes", "Nero wrote to some tents only"),
        (GOSSIP, "one big urn", "4 false votes"),
        (GOSSIP, "a flat majority", "All honest letters together made 10 votes"),
        (GOSSIP, "gossip goes unread", "enjoyed it, and forgot it"),
        (GOSSIP, "four slips are needed", "held 3 attacks"),
        (GOSSIP, "the files vote too late", "decided first"),
        soak(GOSSIP, "filed by sender", "Only Caesar lied"),
        soak(GOSSIP, "gossip about oneself", "a rumour about himself"),
        (GOSSIP, "two slips are enough", "The traitors framed him"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_failure_says_what_happened(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_table_shows_each_file_with_its_lies_and_what_it_counted_as():
    attack = GOSSIP.verdict(GOSSIP.wrong["two slips are enough"]).attack
    assert {
        "Decius / File on Felix: Marcus (from a traitor) Nero (from a traitor) → vote",
        "Decius / In the urn: 4 ATTACK",
        "Decius / At dawn: attacks",
        "Felix / In the urn: 0 ATTACK",
        "Felix / At dawn: retreats",
    } <= set(outcome_table(GOSSIP, attack).sentences())


def test_every_box_is_a_lie_that_somebody_counts():
    calm = play(World(MARBLE.setups[0], MARBLE.solution))
    boxes = outcome_table(MARBLE, calm).boxes
    assert len({each.switch.envelope for each in boxes}) == len(boxes) == 12
    for box in boxes:
        trick = box.switch.trick
        before = calm.states[trick.at]
        assert calm.world.after(before, trick.move).locals != before.locals


@pytest.mark.parametrize(
    ("lies", "comment"),
    [
        (["Marcus writes to Felix"], "Felix got a private NOTE from Marcus, and told the whole camp"),
        (["Nero gossips to Felix"], "needs more witnesses"),
    ],
)
def test_the_old_tricks_fail_against_the_marble(lies, comment):
    trace = switched(MARBLE, MARBLE.solution, *ORDERS, *lies)
    assert not trace.failure
    assert comment in diagnose(MARBLE, trace).cause


@pytest.mark.soak
def test_three_traitors_split_the_army_with_a_lie_in_every_round():
    lies = "Marcus writes to Decius", "Marcus writes to Felix", "Nero gossips to Gaius"
    assert switched(MARBLE, MARBLE.solution, *ORDERS, *lies).failure.goal == "split"


@pytest.mark.soak
@pytest.mark.parametrize("votes", ["3+", "4+"])
def test_the_hints_lead_to_a_win_although_only_some_lies_have_a_box(votes):
    total, decide = MARBLE.solution[dawn := HandlerId("lieutenant", "dawn")]
    decide = decide._replace(setting=MARBLE.cards["decide"].settings.index(votes))
    orders = MARBLE.solution | {dawn: (total, decide)}
    attack, trace = MARBLE.verdict(orders).attack, switched(MARBLE, orders)
    while box := box_towards(MARBLE, attack, trace):
        trace = box.switch.trick.applied_to(trace)
    assert trace.failure


@pytest.mark.soak
@pytest.mark.parametrize("spared", ["ORDER", "NOTE", "GOSSIP"])
def test_no_attack_on_the_marble_can_spare_a_round(spared):
    [setup] = MARBLE.setups
    roles = {
        name: replace(role, lies={kind: fields for kind, fields in role.lies.items() if kind != spared})
        for name, role in setup.roles.items()
    }
    assert verdict([replace(setup, roles=roles)], MARBLE.solution).holds


@pytest.mark.soak
@pytest.mark.parametrize("traitors", [("Caesar", "Decius"), ("Felix", "Lucius")])
def test_the_solution_also_holds_against_traitors_who_are_not_suspects(traitors):
    setups = [
        replace(each, faults=replace(each.faults, traitors=traitors), narrow=()) for each in GOSSIP.setups[:2]
    ]
    assert verdict(setups, GOSSIP.solution).holds


@pytest.mark.soak
@pytest.mark.parametrize(
    ("event", "at", "enough", "cause"),
    [
        ("NOTE", 1, "3+", "The couriers have resigned"),
        ("NOTE", 1, "4+", "took one witness for a crowd"),
        ("GOSSIP", 1, "3+", "counted it more than once"),
        ("dawn", 0, "3+", "the same file voted again"),
    ],
)
def test_a_doubled_line_is_explained(event, at, enough, cause):
    total, decide = GOSSIP.solution[dawn := HandlerId("lieutenant", "dawn")]
    total = total._replace(setting=GOSSIP.cards["sum-up"].settings.index(enough))
    orders = GOSSIP.solution | {dawn: (total, decide)}
    lines = orders[block := HandlerId("lieutenant", event)]
    attack = GOSSIP.verdict(orders | {block: (*lines[: at + 1], *lines[at:])}).attack
    assert cause in diagnose(GOSSIP, attack).cause
