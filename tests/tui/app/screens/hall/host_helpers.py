"""What `test_host.py` shares with other tests."""

from random import Random

from levels.lecture.room.lecture import Lecture
from levels.lecture.room.room import Room, protocol_picks

URL = "http://198.51.100.200:8804/#TENT4CMP"
"""Only ever drawn, never opened."""


class Clock:
    now = 0.0

    def __call__(self) -> float:
        return self.now


def answer(room: Room, share: float = 1.0) -> None:
    random = Random(0)
    for token in room.players:
        if random.random() < share:
            room.answer(token, room.step, protocol_picks(room, token))


def lecture_at(page: str, size: int = 3, phones: int = 6, clock=None) -> Lecture:
    room = Room(1)
    room.code = "TENT4CMP"
    for _ in range(phones):
        room.join(room.code)
    lecture = Lecture(room, clock or Clock())
    if page != "lobby":
        lecture.explain(size, False)
    while lecture.page != page:
        (lecture.end_phase if lecture.playing else lecture.forward)()
    if lecture.playing:
        answer(room, 0.6)
    return lecture
