"""The moves of a service in the `World`: requests, timers, deaths, partitions, and the calm clients."""

import pytest

from engine.checker.liveness.typed_runs import fault_free_run_from, judged_run
from engine.checker.world.goals import UNASKED
from engine.checker.world.state import Failure
from engine.language.parse.syntax import CodeError
from engine.language.setup import ERROR
from tests.levels.typed.service.worlds import FAILS_IN, Game, words

ALONE = FAILS_IN["Plague"]
PINGS = """\
scribe, on request(ticket, word):
    start_timer()
    send(OTHERS, PING)
scribe, on PING():
    pass
scribe, on timer():
    pass
"""
TWO_TIMERS = """\
scribe, on start():
    if me == S1:
        start_timer("slow", 100)
        start_timer(length=1, name="fast")
scribe, on request(ticket, word):
    if word is None:
        cancel_timer("slow")
    else:
        start_timer("slow", 100)
scribe, on timer(name):
    pass
"""


def on_request(code, rest=""):
    return f"scribe, on request(ticket, word):\n    {code}\n{rest}"


def steps_of(run):
    world = run.world
    return [
        words(world, letters[move.subject]) if (letters := world.messages_for(state, move)) else move.kind
        for state, move in zip(run.states, run.moves, strict=False)
    ]


def calm_rest(game):
    return fault_free_run_from(game.world, game.state, timeouts=10, messages=100)


# Requests and replies.


def test_a_new_client_or_an_old_one_may_ask_any_living_server():
    game = Game("Plague", ALONE).do("write S1", "kill S2")
    assert game.state.history.replies == {47: ((("owl",),),)}
    assert game.options() == ["retry 47 S1", "retry 47 S3", "write S1", "write S3", "read S1", "read S3"]


def test_in_calm_weather_a_new_client_follows_the_script():
    game = Game("Calm", ALONE)
    assert game.options() == ["write S1", "write S2", "write S3"]
    assert game.do("write S1", "write S1").options("write") == []


def test_the_clients_run_out():
    game = Game("Crowd", ALONE).do(*["read S1"] * 16)
    assert game.options() == game.options("retry")
    assert len(game.options()) == 16 * 3


def test_a_reply_counts_only_if_it_comes_before_the_crash():
    text = on_request("reply(ticket, [word])")
    before, after = (Game("Fever", text).do(f"write S1, crash after {lines}").state for lines in (0, 1))
    assert (list(before.history.requests), before.history.replies) == ([47], {})
    assert list(after.history.replies) == [47]


def test_a_waiting_client_is_a_failure_only_at_the_end():
    game = Game("Crowd", ALONE).do("write S2")
    assert (game.world.violation(game.state), game.world.unmet(game.state).goal) == (None, "waits")
    assert game.world.unmet(game.do("retry 47 S1").state) is None


@pytest.mark.parametrize(("ticket", "item"), [("12", 12), ("None", None), ("[ticket]", (47,)), ("'47'", "47")])
def test_a_reply_to_a_ticket_that_no_client_has_is_a_failure(ticket, item):
    game = Game("Crowd", on_request(f"reply({ticket}, [word])")).do("write S1")
    assert game.world.violation(game.state) == Failure(UNASKED, item)


def test_a_reply_cannot_come_before_its_request():
    run = judged_run(Game("Calm", "scribe, on start():\n    reply(47, ['owl'])\n").world)
    assert (len(run.moves), run.failure) == (1, Failure(UNASKED, 47))


def test_a_variable_may_be_called_reply():
    text = ALONE.replace("replies", "reply")
    assert "reply(ticket, reply[ticket])" in text
    assert judged_run(Game("Calm", text).world).failure is None


# Timers.


def test_each_name_is_a_timer_of_its_own():
    game = Game("Crowd", TWO_TIMERS)
    assert game.timers == ["slow S1", "fast S1"]
    assert game.do("write S1").timers == ["fast S1", "slow S1"]
    assert game.do("write S2", "read S1", "read S3").timers == ["fast S1", "slow S2"]
    assert game.do("timeout fast S1").timers == ["slow S2"]


def test_the_enemy_ignores_the_lengths():
    assert Game("Crowd", TWO_TIMERS).options("timeout") == ["timeout slow S1"]
    assert Game("Storm", TWO_TIMERS).options("timeout") == ["timeout slow S1", "timeout fast S1"]


@pytest.mark.parametrize("name", ["None", "7", "word is None", "[ticket, {word: True}]", "f'{word is None}'"])
def test_a_handler_gets_the_name_of_its_timer(name):
    rest = f"""\
scribe, memory:
    asked = None
scribe, on timer(name):
    ticket, word = asked
    if name == ({name}):
        reply(ticket, [word])
"""
    game = Game("Crowd", on_request(f"asked = (ticket, word)\n    start_timer({name})", rest)).do("write S1")
    assert game.do(*game.options("timeout")).state.history.replies == {47: ((("owl",),),)}


def test_without_names_a_process_has_one_timer():
    game = Game("Crowd", on_request("start_timer(3)\n    start_timer(5)", "scribe, on timer():\n    pass\n"))
    assert game.do("write S1").timers == ["None S1"]


@pytest.mark.parametrize("fault", ["kill S2", "write S2, crash after 1"])
def test_a_death_or_a_crash_stops_the_timers_of_that_process(fault):
    assert Game("Fever", TWO_TIMERS).do("write S2", fault).timers == ["slow S1", "fast S1"]


@pytest.mark.parametrize(
    ("call", "fields", "message"),
    [
        ("start_timer('a')", "", r"write start_timer\(length\).*heading “scribe, on timer\(name\):”"),
        ("cancel_timer('a')", "", r"write cancel_timer\(\).*To give timers names"),
        ("start_timer(3, 'a')", "name", r"write start_timer\(name, length\), or leave the brackets empty$"),
        ("start_timer('a', 3, 4)", "name", r"write start_timer\(name, length\)"),
        ("start_timer('a', name='b')", "name", r"write start_timer\(name, length\)"),
        ("cancel_timer('a', 3)", "name", r"write cancel_timer\(name\)"),
        ("start_timer()", "name, length", "a timer has only a name"),
    ],
)
def test_a_wrong_call_of_a_timer_is_refused_with_its_fix(call, fields, message):
    with pytest.raises(CodeError, match=message):
        Game("Calm", on_request(call, f"scribe, on timer({fields}):\n    pass\n"))


@pytest.mark.parametrize(("length", "shown"), [("0", "0"), ("word", "owl"), ("True", "True"), ("[1]", "[1]")])
def test_a_length_must_be_a_whole_number_from_one(length, shown):
    game = Game("Calm", on_request(f"start_timer({length})")).do("write S1")
    assert game.world.violation(game.state) == Failure(ERROR, "S1")
    error = (2, f"a timer cannot have the length {shown}: give a whole number from 1")
    assert error in game.world.variables(game.state)[0]


# Faults.


@pytest.mark.parametrize(
    ("weather", "faults"), [("Crowd", []), ("Plague", ["kill"]), ("Flood", ["kill", "partition"])]
)
def test_in_a_timely_weather_letters_arrive_in_order_and_before_any_timeout(weather, faults):
    game = Game(weather, PINGS).do("write S1")
    assert {each.split()[0] for each in game.options()} == {"deliver", "retry", "write", "read", *faults}
    assert game.options("deliver") == ["deliver PING S2"]
    assert game.do("deliver PING S2", "deliver PING S3").options("timeout") == ["timeout None S1"]


def test_a_dead_server_reads_nothing_but_its_letters_arrive():
    game = Game("Plague", PINGS).do("write S1", "write S2", "kill S2")
    assert game.road == ["PING S3", "PING S1", "PING S3"]
    assert game.options("kill") == []


def test_a_partition_stops_the_letters_that_would_cross_it_but_no_client_or_timer():
    game = Game("Flood", PINGS).do("write S1", "write S2", "partition S2")
    assert (game.road, game.options("partition")) == (["PING S3"], [])
    game.do("deliver PING S3", "write S2")
    assert (game.road, game.timers) == ([], ["None S1", "None S2"])
    assert game.do("heal").road == []
    assert game.options("heal") == []
    assert game.do("write S2", "partition S3").road == ["PING S1"]


def test_a_server_that_is_cut_off_can_write_to_itself():
    game = Game("Flood", PINGS.replace("OTHERS", "SCRIBES"))
    assert game.do("partition S2", "write S2").road == ["PING S2"]


# The calm clients.


def test_calm_clients_come_one_at_a_time_and_begin_with_the_server_that_replied_last():
    run = judged_run(Game("Calm", ALONE.replace("me == S1", "me == S3")).world)
    assert (run.ending, run.failure) == ("quiet", None)
    assert steps_of(run) == [
        "request 47 S1",
        "request 47 S2",
        *(f"request {ticket} S3" for ticket in (47, 12, 83, 29, 65, 31)),
    ]


def test_calm_clients_ask_every_living_server_between_two_timeouts():
    run = calm_rest(Game("Flood", PINGS).do("kill S3", "partition S1", "write S1"))
    asked = ["request 47 S1", "PING S2", "request 47 S2", "PING S1"]
    assert steps_of(run) == ["heal", *asked[2:], "timer None S1", *asked[:3]]
    assert (run.ending, run.failure.goal) == ("loop", "waits")


def test_without_timers_calm_clients_keep_asking():
    rest = "scribe, memory:\n    asked = 0\n"
    text = on_request("asked += 1\n    if me == S3 and asked == 3:\n        reply(ticket, [word])", rest)
    run = calm_rest(Game("Crowd", text).do("write S1"))
    assert (steps_of(run).count("request 47 S3"), run.ending, run.failure) == (3, "quiet", None)
