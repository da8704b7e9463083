"""What a protocol would earn if it held, which needs no search."""

from engine.language.parse.syntax import CodeError
from levels.format.page.page import Page
from levels.typed.rulings import Ruling, _with_cost, read


def if_won(page: Page, text: str) -> Ruling | None:
    """A ruling without a verdict, which has the scores and the name of a win; None after an error."""
    try:
        program = read(page, text)
        return _with_cost(Ruling(page, text, program), program)
    except CodeError:
        return None
