"""The levels of the two paths."""

from levels.format._tracks import Track
from levels.format.campaign import shipped
from tui.view.campaign._navigation import track_ids

SECOND_PATH = track_ids(shipped(), Track.REAL_SYSTEMS)
BOTH_PATHS = [*track_ids(shipped(), Track.LECTURE), *SECOND_PATH]
