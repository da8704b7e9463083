"""Names from the title screen with two tracks, which listed all the blank pages together."""

from typing import TYPE_CHECKING, Final

from tui.view.campaign._navigation import track_of

if TYPE_CHECKING:
    from levels.format.campaign import Pack
    from levels.player_data.home import Home

TRACKS: Final = ("The lecture", "Write protocols")


def leads_to_pages(pack: "Pack", home: "Home", won: str) -> bool:
    """Whether a win leads on along a track of blank pages."""
    return track_of(pack, home, won).has_pages
