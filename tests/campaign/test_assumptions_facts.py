"""The assumptions stated in the texts are necessary, and the numbers are right."""

import io
import json
from itertools import product
from pathlib import Path
from typing import Any

import pytest

from engine.model.events import Message, RoundEnd
from engine.model.machine import RULES
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import Plan, count_traffic
from engine.protocols.synchronous.phase_king import NOTHING, PhaseKing, PhaseKingState, Voice
from levels.format.build_model import build
from levels.format.campaign import shipped
from levels.format.scenario import Scenario
from levels.game.opening import level_for_transcript
from levels.stage.playable import PlayableStage
from levels.store.transcript import Header
from tests.campaign.lesson_facts_helpers import table
from tests.campaign.machines_facts_helpers import holding, plan
from tests.released.level_forms_helpers import RELEASED
from tui.cli.commands.solve import solve_files


def breaks(folder: Path, promise: str, protocol: str, **parameters: Any) -> bool:
    """Whether `strategikon solve` finds a run that breaks the promise. It must know the answer."""
    keys = "\n".join(f"{name} = {json.dumps(value)}" for name, value in parameters.items())
    file, out = folder / "scenario.toml", io.StringIO()
    goal = f'break = "{promise}"\nmeasure = "none"'
    file.write_text(f'[scenario]\nprotocol = "{protocol}"\n{keys}\n[goal]\n{goal}\n', "utf-8")
    solve_files([str(file)], as_json=True, out=out, err=out)
    return {"winnable": True, "impossible": False}[json.loads(out.getvalue())["verdict"]]


def test_an_acceptor_may_answer_any_prepare_if_it_keeps_its_promise(tmp_path: Path) -> None:
    assert not breaks(tmp_path, "agreement", "paxos", inputs=[RETREAT, ATTACK], mutant="promise-below-promise")


@pytest.mark.parametrize(
    ("rules", "mutant"), [(1, "lower-promise"), (2, "lower-promise"), (RULES, "promise-below-promise")]
)
def test_saved_games_keep_the_mutant_they_were_played_with(rules: int, mutant: str) -> None:
    scenario = Scenario.model_validate(
        {"protocol": "paxos", "order": ATTACK, "mutant": "promise-below-promise"}
    )
    machine: Any = scenario.with_rules(rules).machine
    assert machine.mutant == mutant


@pytest.mark.soak
@pytest.mark.parametrize("digest", [digest for id, digest in RELEASED if id == "spot-the-mutant"])
def test_striking_out_line_1_still_loses_in_saved_games(digest: str) -> None:
    level = level_for_transcript(Header("spot-the-mutant", digest, rules=2), shipped().level("spot-the-mutant"))
    task: Any = PlayableStage(level.stages[0]).model
    assert task.outcome((0,)).holds is False


@pytest.mark.parametrize(("crashes", "spare"), product((1, 2, 3), (1, 2)))
def test_f_rounds_fail_only_with_at_least_f_plus_2_generals(tmp_path: Path, crashes: int, spare: int) -> None:
    inputs = [RETREAT] + [ATTACK] * (crashes + spare - 1)
    sizes = {"generals": len(inputs), "faults": crashes, "rounds": crashes, "crashes": crashes}
    assert breaks(tmp_path, "agreement", "flood-set", inputs=inputs, **sizes) == (spare == 2)


def test_absent_edges_mean_a_complete_graph_and_not_a_ring(tmp_path: Path) -> None:
    army = {"generals": 5, "depth": 1, "order": ATTACK, "traitors": [1]}
    ring = [[general, (general + 1) % 5] for general in range(5)]
    assert not breaks(tmp_path, "validity", "oral-messages-on-graph", **army)
    assert breaks(tmp_path, "validity", "oral-messages-on-graph", edges=ring, **army)
    assert breaks(tmp_path, "validity", "oral-messages-on-graph", neighbours=2, **army)


def test_captures_default_to_unlimited_only_for_an_adversarial_network() -> None:
    scenarios = ({"protocol": "acknowledgements"}, {"protocol": "oral-messages", "generals": 4})
    models = [build(Scenario.model_validate({"depth": 1, "order": ATTACK, **each})) for each in scenarios]
    assert [model.faults.captures for model in models] == [None, 0]


def test_a_plan_that_survives_one_lost_letter_may_or_may_not_survive_two(tmp_path: Path) -> None:
    assert breaks(tmp_path, "agreement", "flooding-messengers", copies=2, order=ATTACK, captures=2)
    assert not breaks(tmp_path, "agreement", "flooding-messengers", copies=3, order=ATTACK, captures=2)


def test_all_the_kings_compares_armies_of_one_size() -> None:
    kings = Plan.of("phase-king", generals=13, faults=3, variant=2)
    notes = Plan.of("oral-messages", generals=13, depth=3)
    text = f"sends {count_traffic(kings)[0]} words instead of {count_traffic(notes)[0]:,}"
    assert text in shipped().level("all-the-kings").text.won
    assert kings.machine.rounds == 2 * notes.machine.rounds


@pytest.mark.parametrize("faults", [1, 2, 3])
def test_with_4f_plus_1_a_three_quarters_majority_overrides_the_king(faults: int) -> None:
    generals = 4 * faults + 1
    machine = PhaseKing(generals, faults, variant=2)
    king_speaks = RoundEnd(2, (Message(1, 0, 1, Voice("rules", RETREAT), 2),))
    for votes in range(generals + 1):
        after, _ = machine.step(1, PhaseKingState(ATTACK, support=votes), king_speaks)
        assert (after.order == ATTACK) == (4 * votes >= 3 * generals)


@pytest.mark.parametrize("order", [ATTACK, RETREAT])
def test_an_undecided_king_announces_his_own_order(order: str) -> None:
    inbox = tuple(Message(sender, sender, 0, Voice("proposes", NOTHING), 2) for sender in (1, 2, 3))
    sent: Any = PhaseKing(4, 1).step(0, PhaseKingState(order), RoundEnd(2, inbox))[1]
    assert {each.payload for each in sent} == {Voice("rules", order)}


def test_only_one_affordable_army_survives_two_traitors() -> None:
    assert [tuple(labels) for labels in holding(plan("seven-tents", 1))] == [("7", "2")]


@pytest.mark.parametrize("generals", [4, 5, 6])
def test_signed_messages_on_a_ring_take_m_plus_d_rounds(generals: int) -> None:
    ring = [(general, (general + 1) % generals) for general in range(generals)]
    diameter = generals - 2
    for rounds, verdict in ((diameter, "broken"), (1 + diameter, "holds")):
        army = Plan.of("signed-messages", generals=generals, depth=rounds - 1, edges=ring)
        assert assess(army, Adversary(traitors=1)).verdict == verdict


def test_fixed_shares_leave_five_planes_circling_if_all_call_south() -> None:
    scenario = Scenario.model_validate(
        {"protocol": "landing-slots", "rule": "own", "north": 5, "planes": [0, 8]}
    )
    towers: Any = Run(build(scenario)).finish_honestly().now.states
    assert [(tower.called, len(tower.given)) for tower in towers] == [(0, 0), (8, 3)]


def test_a_hint_counts_the_votes_of_the_general_whose_decision_is_asked() -> None:
    task = table("count-the-notes", 1)
    assert task.hint(Run(task), {}, 2).text == "Count the votes: 2 say ATTACK, 2 say RETREAT."
    assert task.hint(Run(task), {0: RETREAT}, 2).text == "Count L2's votes: 3 say ATTACK, 1 says RETREAT."
