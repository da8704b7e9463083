"""What `test_workings.py` shares with other tests."""

from collections.abc import Iterator
from random import Random
from typing import Any

from levels.certification.reference_play import follow
from levels.format.level import Level
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.store.transcript import Header, Transcript


def transcript(level: Level, moves: list[dict[str, Any]], seed: int = 0) -> Transcript:
    return Transcript("play", Header(level.id, level.play_digest, seed), tuple(moves), 0)


def won(level: Level) -> Transcript:
    moves: list[dict[str, Any]] = []
    follow(LevelSession(level, record=moves.append))
    return transcript(level, moves)


def drawn(level: Level, seed: int) -> Transcript:
    """A play of random moves, as somebody plays who tries things out."""
    random, moves = Random(seed), list[dict[str, Any]]()
    play = LevelSession(level, seed % 2, record=moves.append)
    for _ in range(12):
        for record in some(play, random):
            try:
                play.move(record)
            except Refused:
                continue
    return transcript(level, moves, seed % 2)


def some(play: LevelSession, random: Random) -> Iterator[dict[str, Any]]:
    if play.status == "betting":
        yield {"move": "bet", "option": random.randrange(len(play.bet_options))}
    for place, choice in enumerate(play.batch):
        if random.random() < 0.5:
            yield {"move": "set", "place": place, "label": random.choice(choice.options).label}
    yield {"move": random.choice(["dispatch", "dispatch", "dispatch", "undo", "restart", "next", "claim"])}
    yield {"move": "argue", "number": random.randrange(5)}
