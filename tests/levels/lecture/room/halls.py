"""Builds rooms with players."""

from levels.lecture.room.room import Room


def hall(players, seed=1):
    room = Room(seed)
    return room, [room.join(room.code) for _ in range(players)]


def answer_at_random(room, tokens, random):
    for token in tokens:
        view = room.view(token)
        room.answer(token, view["step"], [random.randrange(len(q["options"])) for q in view["questions"]])


def finish(room):
    while room.phase != "result":
        room.advance()
