"""What `test_par.py` shares with other tests."""

from levels.format.campaign import shipped
from levels.game.stars import Score, stars
from levels.typed.rulings import Ruling, read, tidied, with_cost
from levels.typed.task import BlankPage, PageState


def stars_if_won(page, text):
    """The stars for this protocol alone, without an attack on it."""
    program = read(page, tidied(text))
    won = PageState(text, winners=(with_cost(Ruling(page, text, program), program),))
    score = Score((0,), standing=BlankPage(page).standing(won))
    return sum(each.earned for each in stars(shipped().level(page.file.id), score))
