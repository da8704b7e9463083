"""The claims of `nine-towns` about its map and inputs, and its large cast in the simulator and the views."""

from functools import cache

import pytest

from levels.typed.live import storm_film
from levels.typed.rulings import read, rule, scores_if_won, tidied
from tests.engine.simulator.simulated import attacked_by
from tests.levels.typed.samples import page_for
from tests.levels.typed.sentences import assert_is_true
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain, width_of
from tui.view.results.animation import shots
from tui.view.typed import run
from tui.view.typed.results import narrator_of

PAGE = page_for("nine-towns")
LINKS = PAGE.scored.links


def protocol(start):
    return tidied(next(each.text for each in PAGE.file.protocol if each.text.startswith(f"# {start}")))


def distances(start, dead=None):
    found, queue = {start: 0}, [start]
    for town in queue:
        for other in set(LINKS[town]) - {dead, *found}:
            found[other] = found[town] + 1
            queue.append(other)
    return found


@cache
def starter_run():
    return narrator_of(rule(PAGE, tidied(PAGE.file.page.starter)))


def test_the_map_stays_connected_after_any_death():
    for dead in LINKS:
        assert len(distances(LINKS[dead][0], dead)) == 8


def test_the_record_for_hours_is_the_longest_distance():
    assert max(max(distances(each).values()) for each in LINKS) == PAGE.records["hours"]
    assert distances("Bay")["Gap"] == PAGE.records["hours"]


def test_each_price_is_once_the_only_one_that_differs_from_the_scored_run():
    scored = set(PAGE.scored.constants["PRICES"])
    changes = [set(each["PRICES"]) - scored for each in PAGE.scored.simulation.inputs]
    assert all(len(each) == 1 for each in changes)
    assert {town for each in changes for town, _ in each} == set(LINKS)


@pytest.mark.soak
def test_each_record_takes_another_design():
    assert scores_if_won(PAGE, protocol("Flooding")) == {"hours": 3}
    assert scores_if_won(PAGE, protocol("Gather")) == {"letters": 16, "hours": 5, "effort": 80}
    assert scores_if_won(PAGE, protocol("Four hubs")) == {"letters": 18, "hours": 4, "effort": 72}


def test_hundreds_of_letters_still_get_a_score():
    assert scores_if_won(PAGE, protocol("Each price is sent")) == {"letters": 324, "hours": 3, "effort": 972}


@pytest.mark.parametrize("start", ["It takes the sender", "If its own price"])
def test_checking_one_town_at_a_time_gives_the_same_failures(start):
    trace = rule(PAGE, protocol(start)).verdict.attack
    assert trace.world._has_local_goals
    assert trace.failure.goal == "untrue"
    for state in trace.states:
        whole = trace.world.failure_of("never", state.locals, state.down, 0, 0)
        assert repr(trace.world.violation(state)) == repr(whole)


@pytest.mark.soak
def test_an_outage_in_which_one_town_hears_nothing_outlasts_a_rumour():
    program = read(PAGE, protocol("Rumour"))
    assert attacked_by("outages", program.handlers, program.within(PAGE.weathers[1].setups[0]), steps=100_000)


def test_a_long_silence_is_no_answer():
    program = read(PAGE, protocol("It takes a long silence"))
    assert attacked_by(
        "silences", program.handlers, *program.within(PAGE.weathers[1].setups[0]).with_generated_inputs
    )


def test_a_low_picture_names_every_town():
    film = storm_film(PAGE, read(PAGE, protocol("Four hubs")), "")
    text = "\n".join(map(plain, shots(film, 1)[0].draw(76, 15, UNICODE)))
    assert all(f"[{each}]" in text for each in LINKS)


def test_a_town_dies_in_the_storm_after_a_win():
    last = storm_film(PAGE, read(PAGE, protocol("Four hubs")), "").clock.frames[-1]
    assert len(last.now.crashed) == 1
    assert last.caption.text.endswith("has met every goal.")


@pytest.mark.soak
@pytest.mark.parametrize(("width", "heading"), [(80, "A B C D E F G H I"), (120, "Ash Bay Cam Dee Elm")])
def test_the_chart_has_room_for_its_labels(width, heading):
    narrator = starter_run()
    assert_is_true(narrator)
    lines = run.draw(narrator, 8, [], width, 21, UNICODE).lines
    assert any(heading in plain(each) for each in lines)
    assert any("lost: NEWS(Ivy, 53)" in plain(each) for each in lines)
    assert max(map(width_of, lines)) <= width
