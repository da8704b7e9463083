"""Typed protocols in the live cluster. The checker is the second method: both must judge a run alike."""

import pytest

from engine.checker.live.clock import MAX_REQUESTS
from levels.explain.story import Story
from levels.game import moves
from levels.game.move_rules import Refused
from levels.typed.live import attack_film, live_clock, same_attack, storm_film
from levels.typed.rulings import rule, tidied
from levels.war_room.cluster import moment_of
from levels.war_room.own_clusters import open_protocol
from tests.engine.checker.live.protocols_helpers import (
    FIGURE_8,
    RAFT,
    assert_plays_as_told,
    program,
    run,
    stored_story,
    told,
)
from tests.levels.typed import samples, treaty
from tests.levels.typed.service.samples import RIGHT, WRONG, text_of
from tests.levels.typed.service.worlds import FAILS_IN, PAGE
from tui.view.game_board import board_of
from tui.view.war_room.details import details_of

pytestmark = pytest.mark.slow


def live(text, page=PAGE):
    return open_protocol(live_clock(page, program(text, page)), "live")


@pytest.mark.parametrize("name", WRONG)
def test_a_failing_run_plays_as_the_checker_ran_it_and_the_right_code_survives_it(name):
    assert_plays_as_told(PAGE, story := stored_story(name))
    film = same_attack(PAGE, story, program(text_of(f"{name.partition('-')[0]}-right")))
    assert film.title.startswith(("The same attack: it breaks no goal now", "The same attack: it does not fit"))
    assert "no proof" in told(film)


def test_an_edit_that_fixes_nothing_meets_the_same_end_even_if_it_renames_a_letter():
    edited = text_of(FIGURE_8).replace("STORED", "ACK").replace("final", "committed")
    film = same_attack(PAGE, stored_story(FIGURE_8), program(edited))
    assert film.title == "The same attack: it still breaks a goal"
    assert told(film).endswith("No single chronicle can explain these replies.")


def test_a_crash_finds_its_place_again_in_a_handler_with_more_lines():
    name = "raft-wrong-votes-before-writing"
    edited = text_of(name).replace("    follow(theirs)\n", "    send(sender, HI)\n    follow(theirs)\n")
    film = same_attack(PAGE, stored_story(name), program(f"{edited}scribe, on HI():\n    pass\n"))
    assert film.title == "The same attack: it still breaks a goal"


def test_code_that_does_not_allow_a_step_or_does_nothing_is_not_said_to_survive():
    film = same_attack(PAGE, stored_story(FIGURE_8), program(FAILS_IN["Plague"]))
    assert film.title == "The same attack: it does not fit from step 4 on"
    assert "Step 4 does not happen with your new code." in [each.caption.text for each in film.clock.frames]
    idle = program("scribe, on request(ticket, word):\n    pass")
    assert same_attack(PAGE, stored_story(FIGURE_8), idle).title == "The same attack: the work is not done"


def test_work_that_an_attack_leaves_undone_is_done_after_the_fix():
    failure = rule(treaty.PAGE, tidied(treaty.STARTER))
    story = Story(failure.program, failure.verdict.attack)
    texts = f"# Only a comment.\n{treaty.STARTER}", treaty.TWO_PHASE
    assert [same_attack(treaty.PAGE, story, program(each, treaty.PAGE)).title for each in texts] == [
        "The same attack: the work is not done",
        "The same attack: it breaks no goal now",
    ]
    film = attack_film(treaty.PAGE, story, "")
    assert board_of(open_protocol(film.clock, "", film.clock.frames[-1].time)).header.par == "× goal missed"


def test_the_player_can_take_over_at_every_step_of_an_attack():
    film = attack_film(PAGE, stored_story("raft-wrong-vote-in-memory"), "")
    for frame in film.clock.frames:
        session = open_protocol(film.clock, "", frame.time)
        assert moment_of(session.step.position) == frame
        after = run(session, "take over", ms=100)
        assert (after.caption, after.time) == (None, frame.time + 100)
        assert not any(each.process in frame.now.crashed for each in after.changes if each.time > frame.time)
    with pytest.raises(Refused, match="The attack ends here"):
        open_protocol(film.clock, "", frame.time).play(moves.RunTo(frame.time + 1))


@pytest.mark.parametrize("name", RIGHT)
def test_each_design_answers_through_a_partition_and_a_crash(name):
    session = live(text_of(name))
    run(session, "write S1")
    run(session, "split S1", "write S1", ms=2_000)
    history = run(session, "heal", "crash S2", "read 2", ms=2_000).now.noted[0]
    assert list(history.replies.values())[-1] == ((("owl", "fox"),),)
    assert (history.waiting, moment_of(session.step.position).violations) == ([], ())


def test_the_player_can_split_the_brain_of_a_primary_and_its_backup():
    session = live(FAILS_IN["Flood"])
    run(session, "split S1", "write S1", "crash S1", ms=0)
    moment = run(session, "write S2")
    assert [each.name for each in moment.violations] == ["one-chronicle"]
    story = details_of(session.turns.protocol, moment).broken_story(moment.violations[0])
    assert story.startswith("Ticket 47 (owl) got [owl], and 12 (fox) got [fox]. No single chronicle")


def test_a_timer_takes_its_length_and_a_leader_without_lengths_stays_leader():
    assert all(200 <= span.end <= 300 for span in moment_of(live(RAFT).step.position).timers.values())
    session = live(RAFT.replace('", 10)', '")').replace('", 3)', '")'))
    terms = {
        session.turns.protocol.machine.variables(p, s)["term"]
        for p, s in enumerate(run(session, ms=3_000).now.states)
    }
    assert terms == {1}


def test_clients_get_new_tickets_until_the_limit():
    session = live(FAILS_IN["Plague"])
    history = run(session, *["write S1"] * MAX_REQUESTS, ms=0).now.noted[0]
    assert len(history.replies) == MAX_REQUESTS
    with pytest.raises(Refused, match="To bring more clients, start again"):
        run(session, "write S1")


def test_print_an_error_and_a_flood_are_told():
    starter = PAGE.file.page.starter
    session = live(starter.replace("if me == S1:", 'print("got", ticket)\n    if me == S1:'))
    run(session, "write S1", ms=0)
    assert board_of(session).status.startswith(
        "S1 gets the request 47 (owl): prints “got 47”; reply(47, [owl])"
    )
    session = live(starter.replace("words.append(word)", "words.append(words[5])"))
    run(session, "write S1", ms=0)
    assert "S1's code stops at line 10" in board_of(session).status
    session = live("scribe, on start():\n    send(OTHERS, X)\nscribe, on X():\n    send(OTHERS, X)\n")
    run(session)
    assert "Over 100 letters are on the road" in session.refusal("clock")


def test_the_player_is_the_traitor_and_splits_a_single_vote():
    page = samples.page_for("council")
    failure = rule(page, tidied(page.file.page.starter))
    story = Story(failure.program, failure.verdict.attack)
    session = open_protocol(live_clock(page, failure.program, story.trace.world.setup), "")
    for lie in (each.letter.envelope for each in story.steps if each.letter and not each.letter.scene):
        session.play(moves.Draft(0, f"{story.machine.words(lie.payload)} to {story.names[lie.receiver]}"))
        session.play(moves.Dispatch())
    assert [each.name for each in run(session).violations] == [story.trace.failure.goal]


@pytest.mark.parametrize(
    "level", ["first-page", "same-page", "treaty", "council", "road", "archive", "chronicle"]
)
def test_a_solution_survives_the_faults_of_its_storm(level):
    page = samples.page_for(level)
    film = storm_film(page, program(page.solutions[0], page), "")
    last, enemy = film.clock.frames[-1], page.weathers[-1].setups[0].faults
    assert told(film) == "The faults are over, and this run has met every goal."
    assert bool(last.chosen) == bool(enemy.traitors)
    assert bool(last.now.restarts) == bool(enemy.crashes)
    assert any(each.lost for each in film.clock.frames) == enemy.asynchronous


@pytest.mark.soak
def test_a_storm_says_so_if_the_protocol_does_not_survive_it():
    assert "the work is not done yet" in told(storm_film(treaty.PAGE, program(treaty.STARTER, treaty.PAGE), ""))


def test_time_passes_while_a_client_keeps_asking_the_same_server():
    moment = run(live("", samples.page_for("ticket-office")), "write North", ms=200)
    assert (moment.time, moment.now.steps) == (200, 3)


def test_an_error_at_the_start_is_reported():
    session = live("city, on start():\n    send([me][1], HELLO)\ncity, on HELLO():\n    sign()\n", treaty.PAGE)
    assert "Anna's code stops at line 2" in board_of(session).status
