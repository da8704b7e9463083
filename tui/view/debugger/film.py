"""Records a sample run of a winning protocol, to be shown after the win or saved to a file."""

from engine.util.grammar import upper
from levels.typed.live import Film, storm_film
from levels.typed.rulings import Ruling
from tui.view.debugger.results import amounts


def win_film(ruling: Ruling) -> Film:
    """Record a sample run of a winning protocol.

    Its titles have the protocol's real name, its scores, and whether it is proved.
    """
    assert ruling.program is not None
    page, verdict = ruling.page, "tested, not proved" if ruling.tested else "survives every weather"
    film = storm_film(page, ruling.program, ruling.name.title if ruling.name else "A protocol that wins")
    scores = f": {amounts(ruling.scores)}" if ruling.scores else ""
    return film._replace(subtitle=f"{film.subtitle}\n{upper(verdict)}{scores}")
