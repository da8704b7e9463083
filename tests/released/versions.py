"""Campaign levels as an earlier release shipped them."""

from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.upgrade.archived_levels import played_version
from levels.store.transcript import read_transcript
from tests.released.data import DATA


def released_level(id: str, release: str) -> Level:
    """The version of a level that a release's recorded game was played on."""
    game = read_transcript(DATA[release] / f"games/{id}-0001.jsonl")
    level = played_version(shipped().level(id), game.header.digest)
    assert level is not None
    return level
