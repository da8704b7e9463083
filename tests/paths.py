"""The levels of the two paths."""

from levels.format.campaign import shipped
from levels.format.tracks import Track
from tui.view.campaign.navigation import track_ids

SECOND_PATH = track_ids(shipped(), Track.REAL_SYSTEMS)
BOTH_PATHS = [*track_ids(shipped(), Track.LECTURE), *SECOND_PATH]
WITH_CARDS = [id for id in BOTH_PATHS if "night" in shipped().level(id).data]
