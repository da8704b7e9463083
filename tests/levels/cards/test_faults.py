"""A fault model's keys, the rule that is made from them, and the powers that they give to the player."""

import re
from dataclasses import replace
from itertools import pairwise

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.checker.world.state import Cut
from engine.checker.world.transitions import World
from engine.language.setup import FaultModel, HandlerId, Line
from levels.cards.text.file import text_of
from levels.cards.text.program import check
from levels.cards.text.writing import assumptions
from levels.cards.tricks import runs_text, tricks
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.format.orders.faults import details_of
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import TEXTS
from tests.levels.cards.whole_enemy_helpers import LEVELS, NIGHTS
from tests.released.data import DATA
from tests.released.versions import released_level
from tests.soak import soak, soak_except
from tui.view.reports.orders_file import Report

pytestmark = pytest.mark.slow


def night_with(faults, more=""):
    """The first night of `paymaster`, under another fault model."""
    text = TEXTS["paymaster"].partition('[[night]]\ntitle = "Three riders"')[0]
    return nights_of(loads(text.replace('faults = { lost = "any" }', f"faults = {{ {faults} }}\n{more}")))[0]


LISTED_ENEMIES = {
    # The player is the enemy, so no orders are declared safe.
    *("two-emperors-1", "two-emperors-2", "count-the-seals-1", "one-man-one-vote-1"),
    # The traitors learn to repeat a seal in the next night. In a fault model, they always can.
    "count-the-seals-2",
    # `test_last_city.py` shows that a fault model gives the same verdicts.
    *("one-man-one-vote-2", "one-man-one-vote-3", "one-man-one-vote-4", "one-man-one-vote-5"),
}
"""The early nights that list their enemies and state their own rule."""
MODELLED = {name: night for name, night in NIGHTS.items() if name not in LISTED_ENEMIES}


def test_every_night_of_the_campaign_has_a_fault_model():
    assert {*LEVELS} - {*shipped().successors} == {level.id for level in shipped().levels if level.has_nights}
    assert all(setup.whole for night in MODELLED.values() for setup in night.setups)
    assert not any(NIGHTS[name].faults for name in LISTED_ENEMIES)


@pytest.mark.parametrize("id", LEVELS)
def test_an_enemy_with_a_name_is_introduced_before_the_first_run(id):
    level = shipped().level(id)
    first = nights_of(level)[0]
    is_in_the_picture = len(first.setups[0].cast) == 2
    stem = first.words.enemy.split()[-1].removesuffix("keeper")
    assert stem == "enemy" or is_in_the_picture or stem in f"{level.text.before} {first.story}"


def test_a_traitor_with_one_letter_for_each_receiver_is_said_to_lie():
    rule = nights_of(shipped().level("flight-computers"))[0].rule
    assert rule == "Radar, GPS or Laser may lie once to each receiver."


@pytest.mark.parametrize(
    ("faults", "rule"),
    [
        ("", "Every letter arrives on time."),
        ('order = "sent"', "No letter overtakes another."),
        ('order = "any"', "Letters arrive in any order."),
        ('lost = 2, order = "any"', "Two letters may be lost. Letters arrive in any order."),
        ('lost = "any", late = "any", order = "any"', "Any letter may be lost, late or overtaken."),
        ('lost = "any", lost_only = ["Anna"]', "Anna's letters may be lost."),
        (
            'late = 1, late_only = ["from Clerk"]',
            "One letter from the clerk may be held until all others arrive.",
        ),
        (
            'late = 2, late_only = ["not PAY"]',
            "Two letters other than PAY may be held until all others arrive.",
        ),
        (
            'lost = 1, late = 2, late_only = ["DONE"]',
            "One letter may be lost. Two DONE letters may be held until all others arrive.",
        ),
        ('max_delay = 3, timer = "current"', "Letters take up to 3 minutes."),
        ('crashes = 1, victims = ["Clerk"]', "The clerk may faint once."),
        ("crashes = 2", "Anybody may faint, up to 2 times in total."),
        ("crashes = 2, restarts = false", "Anna and the clerk may both faint."),
        ("asynchronous = true", "Any letter may be lost, late or repeated."),
    ],
)
def test_the_rule_is_made_from_the_faults(faults, rule):
    assert night_with(faults).rule == rule


@pytest.mark.parametrize(
    ("name", "restriction"),
    [
        ("three-scribes-2", "No letter is under way when Bruno starts."),
        ("three-scribes-3", "No letter is under way when Bruno or Carla starts."),
        ("three-scribes-4", "No letter is under way when Carla starts."),
        ("scribes-8", "Only held letters are under way when Bruno starts."),
        ("granary-key-1", ""),
    ],
)
def test_the_rule_says_who_starts_only_after_earlier_letters(name, restriction):
    assert "".join(re.findall(r"[A-Z][^.]* starts\.", NIGHTS[name].rule)) == restriction


def test_nights_of_a_level_that_state_the_same_rule_and_details_have_the_same_enemy():
    """“One traitor” is anybody in tonight's cast, and `first` only chooses which run is shown."""
    enemies = {}
    for name, night in MODELLED.items():
        faults = night.faults.model_dump(exclude={"first", "suspects"})
        assert (
            enemies.setdefault((name.rpartition("-")[0], night.rule, *details_of(night)), faults) == faults
        ), name


def test_the_details_state_the_limit_on_lies_that_the_search_has_and_the_win_reports():
    limited = []
    for name, night in MODELLED.items():
        searched = [
            each.searched.faults.lies for each in night.setups if each.searched and each.faults.traitors
        ]
        if night.faults.traitors and night.faults.lies == "any":
            limit = f"up to {min(searched)} lies"
            assert f"The search covers every run with {limit}" in " ".join(details_of(night)), name
            assert runs_text(night).startswith(f"every run with {limit}"), name
            limited.append(name)
        assert "check" not in night.rule.lower(), name
    assert {"the-urn-2", "chain-of-seals-4", "count-the-seals-4", "last-city-4"} <= set(limited)


def test_the_rule_includes_that_of_a_case():
    assert ["Carla may" in NIGHTS[f"granary-key-{number}"].rule for number in (2, 3)] == [True, False]


@pytest.mark.soak
def test_fault_models_that_differ_are_described_differently():
    models = [
        "", 'order = "sent"', 'order = "any"', "lost = 1", "lost = 2", 'lost = 1, lost_only = ["Anna"]',
        'lost = 1, lost_only = ["from Anna"]', 'lost = 1, lost_only = ["PAY"]', "late = 1", 'late = "any"',
        'late = "any", order = "any"', 'late = "any", bounds = { timeouts = 3 }', "crashes = 1",
        "crashes = 1, restarts = false", 'crashes = 1, victims = ["Anna"]', 'latecomers = ["Anna"]',
        'latecomers = ["Anna"], late = "any"', 'latecomers = ["Anna"], late = "any", alone = ["Anna"]',
    ]  # fmt: skip
    assert len({assumptions(night_with(each)) for each in models}) == len(models)


def test_nights_with_the_same_rule_have_the_same_enemy():
    def powers(night):
        return {(each.faults, *(code.source for code in each.targets.values())) for each in night.setups}

    pairs = [(a, b) for a, b in pairwise(NIGHTS.values()) if assumptions(a) == assumptions(b)]
    alike = [(a, b) for a, b in pairs if a.setups[0].cast == b.setups[0].cast]
    assert alike
    assert all(powers(a) == powers(b) for a, b in alike)


@pytest.mark.parametrize(
    ("faults", "more", "message"),
    [
        ("asynchronous = true, lost = 1", "", "“asynchronous” cannot be combined with “lost”"),
        ('lost_only = ["Anna"]', "", "“lost_only” needs “lost”"),
        ('lost = 1, lost_only = ["Ana"]', "", "there is no process or letter “Ana” here: did you mean “Anna”?"),
        ('lost = 1, lost_only = ["to Anna"]', "", "write items such as “Anna”, “from Anna”"),
        ('late = "any", late_only = ["PAY"]', "", "“late_only” needs a number in “late”"),
        ("max_delay = 5", "", "“max_delay” needs “timer”"),
        ('max_delay = 5, timer = "sand"', "", "there is no variable “sand”"),
        ("traitors = 3", "", "there are only 2 suspects"),
        ("late = 1", "rounds = 2", "in rounds, every letter and process is on time"),
        ('late = "any", bounds = { client = 2 }', "", "there is no bound “client”"),
        ('first = [{ traitors = ["Anna"] }]', "", "no situation has this cast"),
        ("", 'inputs = { RIDERS = "1" }', "give a tuple of values"),
    ],
)
def test_a_mistake_in_a_fault_model_is_explained(faults, more, message):
    with pytest.raises(LevelErrors, match=re.escape(message)):
        night_with(faults, more)


def test_a_narrow_enemy_has_no_power_that_the_rule_lacks():
    night = night_with('lost = 1, lost_only = ["PAY"], first = [{ captures = 3, holds = 2, reorders = true }]')
    [narrow] = night.setups[0].narrow
    assert (narrow.faults.captures, narrow.faults.holds, narrow.faults.reorders) == (1, 0, False)
    assert narrow.targets["capture"].source == "kind == 'PAY'"


def test_a_narrow_enemy_never_grants_a_win():
    night = night_with('lost = "any", first = [{ captures = 1 }]')
    orders = night.wrong["one retry"]
    assert night.setups[0].narrow
    assert night.verdict(orders).attack.fault_count == 2


def test_every_input_and_every_traitor_is_tried():
    situations = {(each.faults.traitors, each.constants["WISH"]) for each in NIGHTS["urn-2"].setups}
    lieutenants = {
        ((name,), wish) for name in ("Primus", "Secundus", "Tertius") for wish in ("attack", "retreat")
    }
    assert situations == {*lieutenants, (("Caesar",), "attack")}


def test_a_win_without_a_timer_says_nothing_about_timers():
    fence, no_lock = nights_of(shipped().level("granary-key"))[3:5]
    assert "early timeouts" in runs_text(fence, fence.solution)
    assert runs_text(no_lock, no_lock.solution) == "every run that the rule allows"


def test_a_win_within_bounds_states_them():
    assert runs_text(NIGHTS["urn-2"]) == "every run with up to 4 lies"
    assert runs_text(NIGHTS["granary-5"]) == "every run with up to 8 early timeouts"
    assert (
        "The search covers every run with up to 4 lies. Beyond that limit, it only tries 16 random runs."
        in details_of(NIGHTS["urn-2"])
    )


def checked(level, night, text):
    return check(shipped().level(level), text_of(text, "orders.txt"), night)


@pytest.mark.soak
def test_random_runs_refute_a_limit_that_is_beyond_the_bounds():
    orders = """
keeper, memory:
    knocks = 0
keeper, on OPEN(text, seals):
    knocks = min(9, knocks + 1)
    if knocks == 9: last = 0
    if Caesar not in seals or text <= last: stop()
    last = text
    opened += 1
commander, on start():
    send((GATE, Spy), OPEN, text=1, seals=(me,))
    if CARTS > 1: send((GATE, Spy), OPEN, text=2, seals=(me,))
"""
    assert checked("open-sesame", 2, orders.replace("last = 0", "pass")).verdict.holds
    attack = checked("open-sesame", 2, orders).verdict.attack
    assert attack.failure.goal == "goths"
    assert 4 < attack.fault_count <= 8


@pytest.mark.parametrize("check", ["seals != (Caesar,)", "Spy in seals", "len(seals) != 1"])
def test_the_spy_can_pass_a_letter_on_unchanged_or_leave_it_unsealed(check):
    orders = f"keeper, on OPEN(text, seals):\n    if {check}: stop()\n    opened += 1"
    assert checked("open-sesame", 3, orders).verdict.attack.failure.goal == "goths"


def test_nobody_can_see_who_brought_an_anonymous_letter():
    with pytest.raises(LevelErrors, match="this role does not know “sender”: check the signatures"):
        checked("open-sesame", 3, "keeper, on OPEN(text, seals):\n    if sender == Caesar: opened += 1")


def test_a_traitor_can_seal_a_letter_twice():
    orders = """
lieutenant, on ORDER(order, seals):
    if round > 1: stop()
    urn = sorted(set(urn) | {order})
    send(ARMY, NOTE, order=order, seals=seals + (me,))
lieutenant, on NOTE(order, seals):
    if len(seals) < 2: stop()
    urn = sorted(set(urn) | {order})
lieutenant, on dawn():
    acts = 'attack' if urn == ('attack',) else 'retreat'
"""
    assert checked("urn", 4, orders.replace("len(seals)", "len(set(seals))")).verdict.holds
    assert checked("urn", 4, orders).verdict.holds is False


WATCH = """
captain, on start():
    send((left, right), NEWS, beast=belief)
    {start}
captain, on NEWS(beast):
    if beast == 'wolves' != belief:
        belief = beast
        {news}
"""


def test_a_crash_can_come_between_the_letters_of_one_send():
    dawn = "captain, on dawn():\n    acts = belief"
    found = checked("night-watch", 2, WATCH.format(start="", news="") + dawn)
    assert [move.crash for move in found.verdict.attack.moves if move.crash is not None] == [Cut(1, 1)]
    assert "line 3: sends NEWS" in "\n".join(Report(found).paragraphs())
    assert checked(
        "night-watch", 2, WATCH.format(start="", news="send(left, NEWS, beast=belief)") + dawn
    ).verdict.holds


@pytest.mark.parametrize(
    ("minutes", "goal"), [(20, "split"), soak(22, None), soak(30, None), soak(31, "frozen"), (35, "frozen")]
)
def test_a_timer_must_outlast_two_journeys(minutes, goal):
    text = WATCH.format(start=f"minutes = {minutes}; start_timer()", news="send(left, NEWS, beast=belief)")
    verdict = checked("night-watch", 5, text).verdict
    assert (verdict.holds, verdict.attack and verdict.attack.failure.goal) == (goal is None, goal)


def test_a_letter_is_searched_again_if_its_receiver_stops_ignoring_it():
    """The second PAY is ignored when it is sent, and read once the third has come first."""
    text = TEXTS["paymaster"].partition('[[night]]\ntitle = "Three riders"')[0]
    text = text.replace(
        'blocks.PAY = "When', 'ignores.PAY = "flag"\nblocks.timer = "Later"\nblocks.PAY = "When'
    )
    text = text.replace('faults = { lost = "any" }', 'faults = { late = "any" }')
    text = text.replace('"server.PAY"]', '"server.PAY", "server.timer"]', 1)
    orders = """
client, on start():
    send(Clerk, PAY, number=1); send(Clerk, PAY, number=1)
client, on DONE(number):
    current = 2
server, on PAY(number):
    paid += (number,); flag = True; start_timer(); send(sender, DONE, number=1)
server, on timer():
    flag = {flag}
"""
    level = loads(text)
    assert check(level, text_of(orders.format(flag=True), "orders.txt"), 1).verdict.holds
    assert (
        check(level, text_of(orders.format(flag=False), "orders.txt"), 1).verdict.attack.failure.goal == "twice"
    )


GAMES = DATA["1912e0c9"] / "games"
RELEASED = {id for id in ("march-at-dawn", *shipped().successors) if (GAMES / f"{id}-0001.jsonl").exists()}
ATTACKS = [name for name, night in NIGHTS.items() if night.attack and name.rpartition("-")[0] in RELEASED]


def board_of(night, earlier):
    """The run that the attacking player starts from."""
    return play(night.verdict(night.opening(earlier[night.number - 2].solution)).attack.world)


@pytest.mark.parametrize("name", soak_except(ATTACKS, "urn-2", "granary-1", "paymaster-3"))
@pytest.mark.usefixtures("shared_verdicts")
def test_the_attacker_has_the_whole_enemys_powers_and_finds_the_released_ones_first(name):
    level, _, number = name.rpartition("-")
    old, new = nights_of(released_level(level, "1912e0c9")), nights_of(shipped().level(level))
    before, now = (board_of(each[int(number) - 1], each) for each in (old, new))
    assert now.world.setup in NIGHTS[name].setups

    def menu(night, trace, at):
        return [each.text(night, trace) for each in tricks(trace) if each.at == at]

    for at in range(len(before.moves)):
        released = menu(old[int(number) - 1], before, at)
        if name == "granary-4":  # Only Anna's letters can be late now. No attack could use one of Bruno's.
            released = [each for each in released if "Bruno" not in each]
        assert menu(NIGHTS[name], now, at)[: len(released)] == released


@pytest.mark.parametrize("faults", ['late = "any", order = "any"', "asynchronous = true"])
def test_the_attacker_chooses_where_a_held_letter_lands(faults):
    night = night_with(faults)
    run = play(World(night.setups[0], night.wrong["three copies, no receipt"]))
    run = next(each for each in tricks(run) if each.move.kind == "hold").applied_to(run)
    landings = [each.at for each in tricks(run) if each.move.kind == "release"]
    assert {len(run.states[at].in_flight) for at in landings} == {1, 2}


def test_a_setup_with_another_enemy_faces_only_that_enemy():
    night = nights_of(shipped().level("half-the-army"))[0]
    assert night.verdict(night.solution).holds is False
    assert verdict(
        [replace(night.setups[0], faults=FaultModel(traitors=("Caesar",), lies=2))], night.solution
    ).holds


def test_a_stronger_enemy_is_not_held_to_the_bounds_of_the_old_one():
    setup = nights_of(shipped().level("granary"))[-1].setups[0]
    assert replace(setup, capacity=9).searched is setup.searched is not None
    assert replace(setup, faults=FaultModel(delays=20)).searched is None


@pytest.mark.soak
def test_a_refused_captain_may_still_send_his_key_back():
    night = nights_of(shipped().level("granary"))[-1]
    polite = {HandlerId("captain", "REFUSED"): (Line("back", 0), Line("ask", 0))}
    assert night.verdict(night.solution | polite).holds
