"""Grading gives a verdict for any sequence of moves in a submission."""

import json
from random import Random
from typing import Any

import pytest

import levels.course.grading.replaying.grader
from levels.course.grading.homework import Homework
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.grader import Grader
from levels.format import campaign
from levels.store.transcript import Move, Transcript
from tests.levels.course.grading.plays import play, shipped
from tests.levels.game.workings_helpers import drawn, won
from tests.soak import times_scale

LABELS = (
    "attack",
    "retreat",
    "silence",
    "capture",
    "let through",
    "=",
    "yes",
    "0",
    "delay 1",
    "L2",
    "C",
    "traitor",
)
PLAIN = (
    "dispatch",
    "empty",
    "finish",
    "undo",
    "redo",
    "hint",
    "consult",
    "claim",
    "withdraw",
    "watch",
    "next",
    "restart",
)


def any_move(random: Random) -> Move:
    """A move of the right form that the game may never have offered."""
    moves: tuple[Move, ...] = (
        {
            "move": "set",
            "place": random.choice((0, 1, 5, 999, 1000, 1007, 10**6)),
            "label": random.choice(LABELS),
        },
        {"move": "goto", "node": random.randrange(20)},
        {"move": "bet", "option": random.randrange(7)},
        {"move": "forge", "place": random.randrange(9)},
        {"move": "argue", "number": random.choice((0, 1, 2, 3, 4, 10**6))},
        {"move": "end", "won": random.random() < 0.5, "stars": random.randrange(4)},
    )
    return random.choice((*moves, *({"move": name} for name in PLAIN)))


def disturbed(moves: tuple[Move, ...], random: Random) -> list[Move]:
    """Moves with some that are added, left out, exchanged or repeated."""
    found = list(moves)
    for _ in range(random.randrange(1, 6)):
        place, other = (random.randrange(len(found) + 1) for _ in range(2))
        match random.randrange(5):
            case 0 if found[place:]:
                del found[place]
            case 1 if found[place:] and found[other:]:
                found[place], found[other] = found[other], found[place]
            case 2:
                found = found[:place] + found[place:] * 2
            case _:
                found.insert(place, any_move(random))
    return found


@pytest.mark.soak
@pytest.mark.usefixtures("shared_answers", "short_attacks")
def test_arbitrary_moves_get_a_verdict() -> None:
    random, grader = Random(1), Grader(Homework("the campaign"))
    plays: list[Transcript] = []
    pack = campaign.shipped()
    for level in map(pack.level, pack.ids):
        plays += (won(level), drawn(level, 2))
    for number in range(times_scale(1_000)):
        one = random.choice(plays)
        moves = disturbed(one.moves, random)
        text = one.header.line() + "".join(f"{json.dumps(move)}\n" for move in moves)
        (attempt,) = grader.grade(Submission("play.jsonl", text.encode())).attempts
        assert attempt.verdict in ("ok", "edited", "unfinished"), (
            number,
            one.header.level,
            moves,
            attempt.reason,
        )


def test_a_bug_in_the_game_affects_only_one_attempt(monkeypatch: pytest.MonkeyPatch) -> None:
    replay = levels.course.grading.replaying.grader.replay

    def faulty(transcript: Transcript, *others: Any, **options: Any) -> Any:
        if transcript.header.level == "last-word":
            raise KeyError("a fault")
        return replay(transcript, *others, **options)

    monkeypatch.setattr(levels.course.grading.replaying.grader, "replay", faulty)
    text = play(shipped("last-word"), "ada") + play(shipped("the-order"), "ada")
    first, second = Grader(Homework("the campaign")).grade(Submission("x", text.encode())).attempts
    assert (first.verdict, first.reason) == ("unreadable", "the game cannot replay this attempt (KeyError)")
    assert (second.verdict, second.stars) == ("ok", 3)
