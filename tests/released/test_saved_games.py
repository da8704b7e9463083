"""Games saved by release d6e8fee8 keep their stars.

That release recorded one win of each level: with a bet on the first option, and a hint in every third game.
"""

import json
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.player_data.transcript import read_transcript
from levels.session.opening import replay
from tests.soak import SAMPLE_LEVELS, soak_except

pytestmark = pytest.mark.usefixtures("shared_answers")

GAMES = sorted(Path(__file__).with_name("games-d6e8fee8").iterdir())


# tests/campaign/test_display_text.py calls this too.
@pytest.mark.sample(every=3)
@pytest.mark.parametrize(
    "file",
    soak_except(GAMES, *(file for file in GAMES if file.stem.startswith(SAMPLE_LEVELS))),
    ids=lambda file: file.stem,
)
def test_a_saved_win_replays_to_the_same_stars(file):
    transcript = read_transcript(file)
    saved = json.loads(file.read_text(encoding="utf-8").splitlines()[-1])
    found = replay(transcript, shipped().level(transcript.header.level))
    assert (found.reason, found.match.status, found.stars) == ("", "won", saved["stars"])
