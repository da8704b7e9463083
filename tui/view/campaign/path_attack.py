"""A page on the main path is complete after its attack. Its typed fix is the way into the track of pages."""

from typing import TYPE_CHECKING, Final

from levels.format.page.page import page_of
from levels.format.tracks import Track
from levels.store.progress import ATTACKS, attack_stars, attacks_setting
from tui.view.campaign.cards import main_path
from tui.view.campaign.navigation import current_track

if TYPE_CHECKING:
    from levels.format.campaign import LevelCollection
    from levels.game.session import Session
    from levels.store.home import Home

OFFER: Final = (
    "The main path needs no programming. But if you know a little Python, you can now fix this code, in the "
    f"track “{Track.WRITE_PROTOCOLS.value}”."
)


def is_path_attack(pack: "LevelCollection", home: "Home", session: "Session") -> bool:
    level = session.level
    if not (level and level.is_page and pack.exams and level.id in main_path(pack)):
        return False
    return level.play_digest == pack.level(level.id).play_digest and not current_track(pack, home).has_pages


def attack_criteria(session: "Session") -> dict[str, bool]:
    """The title of each star of a game's attack, and whether it is earned. Empty until it has worked."""
    assert session.level is not None
    target, attack = page_of(session.level).target, session.run.now.attack
    if target is None or not attack.best:
        return {}
    return {
        "goal": True,
        "best score": len(attack.best) <= target.table.par,
        "on your own": bool(attack.unaided),
    }


def record_attack(home: "Home", session: "Session") -> int:
    """Save the stars of a game's attack if they are the best so far. Returns them; 0 if it has not worked."""
    assert session.level is not None
    stars = sum(attack_criteria(session).values())
    name = home.personal(ATTACKS)
    known = attack_stars(home.settings.get(name))
    if stars > known.get(session.level.id, 0):
        home.save_settings({**home.settings, name: attacks_setting(known | {session.level.id: stars})})
    return stars
