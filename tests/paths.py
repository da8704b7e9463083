"""The levels of the two paths."""

from pathlib import Path

from levels.format.campaign import shipped
from levels.format.tracks import Track
from tui.view.campaign.navigation import track_ids

SECOND_PATH = track_ids(shipped(), Track.REAL_SYSTEMS)
BOTH_PATHS = [*track_ids(shipped(), Track.LECTURE), *SECOND_PATH]
WITH_CARDS = [id for id in BOTH_PATHS if "night" in shipped().level(id).data]

_FORMS = Path(__file__).with_name("released") / "level-forms.tsv"
RELEASED_IDS = frozenset(line.split("\t")[0] for line in _FORMS.read_text(encoding="utf-8").splitlines())
"""The lists and counts in tests and docs need only these levels, so that a new level changes none of them."""
