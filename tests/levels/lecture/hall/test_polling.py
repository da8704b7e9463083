"""Phone votes in a presentation, without sockets or a screen."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.lecture.room.lecture import Lecture, restore, save
from levels.lecture.room.room import RequestRefused, Room
from tui.view.hall.show import Show
from tui.web.phones.polling import Polling

# Page numbers in three-tents.
PREDICTION, DECISION, RESULT = 8, 9, 10


def opened(saved: str) -> Show:
    show = Show(shipped().level("three-tents"), saved)
    while show.is_waiting:
        show.compute_pages()
        show.refresh_pages()
    return show


def voting(*picks: int) -> Polling:
    room = Room()
    polling = Polling(opened(str(DECISION)), room)
    for pick in picks:
        room.answer(room.join(room.code), room.step, [pick])
    polling.sync()
    return polling


def turn_to(polling: Polling, page: int) -> None:
    while polling.show.place != page:
        assert polling.show.forward() if polling.show.place < page else polling.show.back()
        polling.sync()


def result(polling: Polling) -> str:
    turn_to(polling, RESULT)
    page = polling.show.page
    return f"{page.big} {page.of} {page.deed}"


def test_raised_hands_add_to_phone_votes_and_a_last_moment_change_counts() -> None:
    polling = voting(1, 0, 1)
    room = polling.room
    first = next(iter(room.players))
    polling.show.count(10)
    polling.show.forward()
    room.answer(first, room.step, [0])
    assert result(polling) == "12 of 13 of you marched alone"
    with pytest.raises(RequestRefused):
        room.answer(first, room.step, [1])


def test_going_back_neither_ends_nor_reopens_a_vote() -> None:
    polling = voting(0, 0, 1)
    turn_to(polling, 0)
    turn_to(polling, DECISION)
    assert (polling.is_open, polling.room.votes) == (True, (2, 1))
    for page in (RESULT, PREDICTION, DECISION):
        turn_to(polling, page)
    assert not polling.is_open
    assert result(polling) == "2 of 3 of you marched alone"


def test_a_vote_skipped_by_mistake_reopens() -> None:
    polling = voting()
    turn_to(polling, RESULT)
    assert polling.room.phase == "closed"
    turn_to(polling, DECISION)
    assert polling.is_open


def test_nobody_votes_twice_after_a_restart(tmp_path: Path) -> None:
    before = voting(1, 0, 1)
    save(before.room, tmp_path / "room.json")
    room = restore(tmp_path / "room.json")
    after = Polling(opened(before.show.saved_state), room)
    room.answer(room.join("", next(iter(room.players))), room.step, [0])
    assert result(after) == "2 of 3 of you marched alone"


@pytest.mark.soak
def test_counts_outlast_the_rooms_poll() -> None:
    before = voting(0, 0, 1)
    assert Lecture(before.room).page == "lobby"
    for room in (before.room, Room(), voting(1).room):
        after = Polling(opened(before.show.saved_state), room)
        assert not after.is_open
        assert result(after) == "2 of 3 of you marched alone"


def test_starting_over_clears_the_votes_but_phones_stay() -> None:
    polling = voting(0, 1)
    polling.show.reset()
    polling.sync()
    assert (polling.show.saved_state, polling.room.phase, polling.room.connected) == ("", "lobby", 2)


@pytest.mark.parametrize(
    ("phones", "expected"), [("", "61"), ("phones.1=4,0", "65"), ("phones.1=1 phones.1=x,1 phones.9=1,1", "61")]
)
def test_saved_presentations_open_without_a_room(phones: str, expected: str) -> None:
    assert opened(f"{RESULT} 1=61,19 {phones}").page.big == expected


def test_phones_count_towards_who_predicted_correctly() -> None:
    show = opened("99 p0=1,1,1,1 phones.p0=2,2,2,2")
    while show.page.deed != "got it right":
        assert show.back()
    assert (show.page.big, show.page.of) == ("3", "of 12 of you")
