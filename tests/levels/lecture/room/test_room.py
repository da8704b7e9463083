"""Joining, leaving, answering and voting, without sockets."""

from copy import deepcopy
from itertools import pairwise
from random import Random

import pytest

from levels.lecture.room.army import PHASES
from levels.lecture.room.room import MAX_PLAYERS, RequestRefused, RoomResult
from tests.levels.lecture.room.halls import answer_at_random, finish, hall


def refusal(room, action, *arguments):
    """Why a request is refused. Checks that it changed nothing."""
    before = deepcopy((room.revision, room.players))
    with pytest.raises(RequestRefused) as refused:
        action(*arguments)
    assert (room.revision, room.players) == before
    return refused.value.reason


@pytest.mark.parametrize(
    ("players", "size", "armies"), [(0, 3, 0), (1, 4, 1), (2, 3, 1), (5, 4, 2), (7, 3, 3), (400, 3, 134)]
)
def test_everyone_has_a_seat_a_question_in_each_phase_and_a_result(players, size, armies):
    room, tokens = hall(players)
    room.begin(size)
    places = [room.players[token].place for token in tokens]
    assert len(set(places)) == players
    assert armies < 2 or all(one[0] != other[0] for one, other in pairwise(places))
    for phase in PHASES:
        assert (room.phase, room.answered, room.waiting) == (phase, 0, players)
        answer_at_random(room, tokens, Random(1))
        assert (room.answered, room.waiting) == (players, 0)
        room.advance()
    room.advance()
    assert [result.armies for result in room.results] == [armies]
    assert all(room.view(token)["title"].startswith("Your army") for token in tokens)
    assert (room.example() is None) == (players == 0)


@pytest.mark.parametrize(
    ("armies", "fell", "text"),
    [
        (43, 23, "23 of 43 armies fell apart"),
        (33, 0, "All 33 armies held"),
        (2, 2, "Both armies fell apart"),
        (1, 0, "The army held"),
        (0, 0, "Nobody played"),
    ],
)
def test_headlines(armies, fell, text):
    assert RoomResult(3, False, armies, fell, 1).headline == text
    assert RoomResult(3, False, armies, 1, fell).protocol_headline == text


def test_joining_needs_the_code_or_a_known_token():
    room, (token,) = hall(1)
    assert refusal(room, room.join, "0000", "made up") == "code"
    assert room.join("", token) == token
    assert room.join(" ".join(room.code.lower()), "made up") not in (token, "made up")
    room.leave(token)
    assert room.connected == 2
    room.leave(token)
    assert room.connected == 1


def test_a_full_room_makes_space_only_when_nothing_is_lost():
    room, tokens = hall(MAX_PLAYERS)
    room.ask("Ready?", ["Yes", "No"])
    room.answer(tokens[0], room.step, [0])
    room.leave(tokens[0])
    assert refusal(room, room.join, room.code) == "full"
    room.leave(tokens[1])
    room.join(room.code)
    assert room.join("", tokens[0]) == tokens[0]
    assert (len(room.players), room.votes) == (MAX_PLAYERS, (1, 0))


def test_phones_that_wake_or_join_in_the_first_phase_all_get_a_seat():
    room, tokens = hall(6)
    for token in tokens[2:]:
        room.leave(token)
    room.begin(3)
    room.leave(tokens[0])
    before = room.view(tokens[0])
    for token in [*tokens[2:], "", tokens[0]]:
        room.join(room.code, token)
    assert len({player.place for player in room.players.values()} - {None}) == 7
    assert (len(room.armies), room.view(tokens[0])) == (3, before)


def test_later_arrivals_replace_only_those_who_left_without_playing():
    room, (sleeper, gone, idle) = hall(3)
    room.begin(4)
    answer_at_random(room, [sleeper], Random(1))
    room.advance()
    before = {token: room.view(token) for token in (sleeper, gone, idle)}
    room.leave(sleeper)
    room.leave(gone)
    first, second, third = (room.join(room.code) for _ in range(3))
    assert room.view(first)["secret"]
    assert room.view(second) == before[gone]
    assert room.view(room.join("", sleeper)) == before[sleeper]
    assert room.view(idle) == before[idle]
    room.leave(idle)
    assert room.view(room.join("", gone))["secret"] == room.view(third)["secret"] == []
    room.answer(third, room.step, [0])
    room.answer(gone, room.step, [2])
    finish(room)
    assert room.view(third)["title"] == "The army held"
    assert "Your prediction for the hall was right." in room.view(third)["texts"]
    assert "Your prediction for the hall was wrong." in room.view(gone)["texts"]
    room.begin(3)
    assert all(room.view(token)["secret"] for token in (third, gone))


def test_the_last_answer_counts_even_if_the_phone_then_sleeps():
    room, tokens = hall(4)
    room.begin(4)
    army = room.armies[0]
    seat = army.loyal_lieutenants[0]
    (token,) = (token for token in tokens if room.players[token].place == (0, seat))
    room.answer(token, room.step, [1])
    room.advance()
    room.advance()
    right = ("attack", "retreat").index(army.by_protocol().decisions[seat])
    room.answer(token, room.step, [right])
    room.answer(token, room.step, [1 - right])
    room.leave(token)
    room.advance()
    assert army.fell_apart
    assert "Your prediction for your army was right." in room.view(token)["texts"]


def test_an_answer_for_another_phase_or_game_is_stale():
    room, (token,) = hall(1)
    room.begin(3)
    answer_at_random(room, [token], Random(1))
    old = room.view(token)
    for move_on in (room.advance, lambda: room.begin(3), room.lobby):
        move_on()
        assert refusal(room, room.answer, token, old["step"], old["picks"]) == "stale"
        assert room.view(token)["picks"] is None


def test_malformed_answers_change_nothing():
    room, (token,) = hall(1)
    assert refusal(room, room.answer, token, 0, []) == "invalid"
    room.ask("Ready?", ["Yes", "No"])
    for picks in (None, "0", {}, [], [2], [-1], [True], [0.0], ["0"], [[0]], [0, 0]):
        assert refusal(room, room.answer, token, 1, picks) == "invalid"
    for step in (None, True, 1.0, "1"):
        assert refusal(room, room.answer, token, step, [0]) == "invalid"
    assert refusal(room, room.answer, "made up", 1, [0]) == "invalid"


def test_a_poll_counts_one_vote_per_phone_until_it_closes():
    room, (one, other) = hall(2)
    room.ask("Who lied?", ["C", "L1", "L2"])
    before = room.view(other)
    assert before["questions"] == [{"text": "Who lied?", "options": ["C", "L1", "L2"]}]
    for token, pick in ((one, 0), (one, 2), (room.join(room.code), 1)):
        room.answer(token, room.step, [pick])
    assert room.view(other) == before
    room.advance()
    assert refusal(room, room.answer, other, room.step, [0]) == "invalid"
    assert room.votes == (0, 1, 1)
    assert "You voted: L2" in room.view(one)["texts"]
    room.ask("Again?", ["Yes", "No"])
    assert room.votes == (0, 0)
