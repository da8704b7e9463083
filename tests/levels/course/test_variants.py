"""Variants have different seats, the same difficulty, and correct texts."""

import re
from copy import deepcopy

import pytest

from engine.model.play_out import play as play_out
from levels.course.exchange import Exchange
from levels.course.variants import variant, variants, why_no_variants
from levels.format import campaign
from levels.format.build_model import build
from levels.format.io.toml_text import toml_text
from levels.format.level import Level, Stage
from levels.format.load import loads
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage, stage_agents
from tests.earlier_levels import earlier_level
from tests.levels.course.samples import SEVEN
from tests.paths import RELEASED_IDS
from tests.soak import soak

pytestmark = pytest.mark.slow

KEY = b"0123456789abcdef"
VARIED = (
    "third-round", "seventh-general", "ask-them-twice", "seven-tents", "three-all", "columns-of-truth",
    "dead-mans-order", "borrowed-seals", "endless", "never-changing",
)  # fmt: skip
"""The released levels that have variants, listed so that collecting the tests builds none."""


@pytest.fixture
def level(id: str) -> Level:
    return campaign.shipped().level(id)


@pytest.mark.soak
def test_levels_with_variants_and_without():
    assert len(variants(campaign.shipped().level("seven-tents"))) == 6
    levels = [level for level in campaign.shipped().levels if level.id in RELEASED_IDS]
    assert {level.id for level in levels if len(variants(level)) > 1} == set(VARIED)
    # A `[hall]` question does not rule out variants: they leave it out.
    assert len(variants(earlier_level("three-tents"))) == 2
    assert all(why_no_variants(level) for level in levels if level.id not in VARIED)


def _answers(level: Level) -> list[tuple[str, int | None]]:
    answers = (solve_within_limits(PlayableStage(stage))[0] for stage in level.stages)
    return [(answer.verdict, answer.par) for answer in answers]


SLOW = ("never-changing", "three-all")


@pytest.mark.parametrize(
    "id", [soak(id) if id in SLOW or campaign.shipped().level(id).slow else id for id in VARIED]
)
def test_the_par_of_every_variant_is_equal(level):
    assert len({tuple(_answers(each)) for each in variants(level)}) == 1


def _decisions(stage: Stage) -> tuple[object, ...]:
    """What everybody decides if the player is honest."""
    return play_out(build(stage.scenario, None, stage.cast), stage_agents(stage, 0)).now.decisions


@pytest.mark.parametrize("id", VARIED)
def test_swapped_generals_make_the_same_decisions(level):
    exchange = Exchange(level)
    seats = list(range(exchange.size))
    for group in exchange.groups:
        for old, new in zip(group, (*group[1:], group[0]), strict=True):
            seats[old] = new
    changed = loads(toml_text(exchange.data(seats)))
    for before, after in zip(level.stages, changed.stages, strict=True):
        done = _decisions(before)
        assert [_decisions(after)[seats[p]] for p in range(len(done))] == list(done)


@pytest.mark.parametrize("id", VARIED)
def test_the_texts_name_the_players_new_seat(level):
    for changed in variants(level):
        for stage in changed.stages[:1]:
            seats = stage.player.seats
            said = re.findall(r"You are (C|[LG]\d)\b", changed.text.before)
            if said and len(seats) == 1:
                assert stage.scenario.machine.names[seats[0]] == said[0]


def test_the_names_on_the_board_are_swapped_in_the_texts_too():
    found = set()
    for changed in variants(campaign.shipped().level("seven-tents")):
        stage = changed.stages[0]
        found.add(name := stage.scenario.machine.names[max(stage.player.seats)])
        assert f"Write Caesar's orders first, then {name}'s notes." in changed.text.before
    assert len(found) == 6


def test_variants_are_stable_and_depend_on_the_key():
    level = campaign.shipped().level("seven-tents")
    names = [f"student-{number}" for number in range(60)]
    first = [variant(level, KEY, name).play_digest for name in names]
    assert first == [variant(level, KEY, f" {name.upper()} ").play_digest for name in names]
    assert set(first) == {each.play_digest for each in variants(level)}
    assert first != [variant(level, b"another key of a lecturer", name).play_digest for name in names]
    with pytest.raises(ValueError, match="version 2"):
        variant(level, KEY, "ada", 2)


def test_editing_a_text_keeps_assigned_variants_where_possible():
    before, after = loads(SEVEN), _changed(_before("L1 and L2 sit together. L1 to L2 are friends."))
    left = {each.play_digest for each in variants(after)}
    assert 1 < len(left) < len(variants(before))
    own = {
        student: variant(before, KEY, student).play_digest for student in ("ada", "bob", "cleo", "dan", "eve")
    }
    kept = [student for student, digest in own.items() if digest in left]
    assert kept
    assert all(variant(after, KEY, student).play_digest == own[student] for student in kept)


def test_variants_never_change_so_old_assignments_can_be_graded():
    """These digests must never change: a change to the rules needs a new `VERSION`."""
    level = loads(SEVEN)
    assert [each.play_digest[:8] for each in variants(level)] == [
        "9b0c3663",
        "cdbc4c1b",
        "34269577",
        "96f1afde",
        "6242ac0f",
        "59f3884c",
    ]
    assert variant(level, KEY, "ada").play_digest[:8] == "cdbc4c1b"


def _changed(*changes: tuple[str, str]) -> Level:
    text = SEVEN
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    return loads(text)


def _before(text: str) -> tuple[str, str]:
    return "What the player needs to know before the first move, in at most 100 words.", text


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ([_before("Your friend sits in tent 6.")], "a text says “tent 6”, which depends on the seats"),
        ([_before("L6 and his neighbour.")], "a text says “neighbour”, which depends on the seats"),
        ([_before("C hates L5 to L1.")], "a text says “L5 to L1”, which depends on the seats"),
        ([_before("The way goes from L1 to L6.")], "its interchangeable generals all behave the same"),
        ([("[text]", '[cast."traitor:3"]\nagent = "split"\n\n[text]'), ("= [0, 6]\n\n[p", "= [0, 3, 6]\n\n[p")],
         "the agent “split” of traitor:3 may behave differently in other seats"),
    ],
)  # fmt: skip
def test_a_level_whose_seats_matter_says_why_it_has_no_variants(changes, why):
    assert why_no_variants(_changed(*changes)) == why


@pytest.mark.parametrize("id", ["three-worlds", "the-forgery"])
def test_a_fixed_world_rules_out_variants(level):
    assert why_no_variants(level) == "its fixed world refers to generals by seat number"


def test_knobs_that_append_a_value_for_each_seat_rule_out_variants():
    data = dict(campaign.shipped().level("three-worlds").data)
    level = loads(toml_text(data | {"stage": data["stage"][2:], "hint": []}))
    assert why_no_variants(level) == "its settings build a list in the order of the seats"


def test_groups_and_lists_in_texts_stay_true():
    level = _changed(_before("L1 to L3 are brave. L4, L5 and L6 are not. L2 and L6 hear ATTACK and RETREAT."))
    exchange = Exchange(level)
    assert exchange.groups == ((1, 2, 3), (4, 5, 6))
    seats = (0, 2, 3, 1, 6, 4, 5)
    assert exchange.data(seats)["text"]["before"] == (
        "L1 to L3 are brave. L4, L5 and L6 are not. L3 and L5 hear ATTACK and RETREAT."
    )


def test_custom_names_are_swapped_in_the_texts():
    named = SEVEN.replace("[player]", '[names]\nL1 = "Anna"\nL2 = "Bob"\nL6 = "Cleo"\n\n[player]').replace(
        "What the player needs", "Cleo is your friend, Anna and Bob are not. What the player needs"
    )
    data = Exchange(loads(named)).data((0, 6, 2, 3, 4, 5, 1))
    assert data["text"]["before"].startswith("Anna is your friend, Bob and Cleo are not.")
    assert data["names"] == {"L1": "Anna", "L2": "Bob", "L6": "Cleo"}
    assert data["player"]["seats"] == [0, 1]
    assert "“A” may mean something other" in why_no_variants(loads(named.replace('"Anna"', '"A"')))


def test_roads_inputs_and_scripts_move_with_their_generals():
    level = loads(
        SEVEN.replace('protocol = "oral-messages"', 'protocol = "signed-messages"').replace(
            "[player]", "edges = [[0, 1], [1, 2], [2, 3], [3, 4], [4, 5], [5, 6], [6, 0]]\n\n[player]"
        ).partition("[reference]")[0]
    )  # fmt: skip
    data = Exchange(level).data((0, 2, 1, 3, 4, 6, 5))
    assert data["scenario"]["edges"] == [[0, 2], [0, 5], [1, 2], [1, 3], [3, 4], [4, 6], [5, 6]]
    assert data["scenario"]["traitors"] == data["player"]["seats"] == [0, 5]
    flood = earlier_level("dominoes")
    assert Exchange(flood).data((3, 1, 2, 0))["stage"][0]["scenario"]["inputs"] == [
        "retreat",
        "attack",
        "attack",
        "attack",
    ]


def test_knobs_move_with_their_generals():
    level = earlier_level("whom-do-you-bribe")
    bribe = deepcopy(level.data["stage"][0])
    bribe["task"]["knob"][2]["buy"] = {"lieutenants": 3}
    data = Exchange(loads(toml_text({**level.data, "stage": [bribe]}))).data((0, 3, 1, 2, 4, 5, 6))
    knobs = data["stage"][0]["task"]["knob"]
    assert [knob["title"] for knob in knobs] == ["C", "L1", "L2", "L3", "L4", "L5", "L6"]
    assert [knob["add"]["seats"] for knob in knobs] == [[seat] for seat in range(7)]
    assert [knob["buy"].get("lieutenants") for knob in knobs] == [None, 3, 1, 1, 1, 1, 1]
    roads = earlier_level("the-long-road").data["stage"][0]
    roads = {
        **roads,
        "scenario": {**roads["scenario"], "edges": [[0, 1], [0, 5], [1, 2], [2, 3], [3, 4], [4, 5]]},
    }
    text = SEVEN.partition("[scenario]")[0] + '[text]\nbefore = "b"\nwon = "w"\n'
    data = Exchange(loads(text + toml_text({"stage": [roads]}))).data((0, 2, 1, 3, 4, 5))
    first = data["stage"][0]["task"]["knob"][0]
    assert (first["title"], first["add"]) == ("C-L1", {"edges": [[0, 1]]})


@pytest.mark.soak
def test_variants_do_not_contain_the_solution():
    for level in map(campaign.shipped().level, VARIED):
        for changed in variants(level)[1:]:
            assert "reference" not in str(changed.data)
            assert "expect" not in str(changed.data)
