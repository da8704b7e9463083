"""The symbol table covers every symbol that panels draw, and explains only those on the board."""

import pytest

from levels.format.campaign import shipped
from levels.format.io.sanitize import clean
from levels.game.opening import open_session
from tui.view.board.glossary import ORDERS, SYMBOLS, WORDS, meanings
from tui.view.draw.body import Body, RenderContext, drawn
from tui.view.draw.glyphs import ASCII
from tui.view.draw.lines import InkLine, plain
from tui.view.game_board import board_of

PUNCTUATION = set(" .,:;'’“”()[]?!%/-+\xa0")


def first_board(id: str) -> list[tuple[Body, list[InkLine]]]:
    """The panels of a level's first board, as they are drawn."""
    session = open_session(shipped().level(id))
    panels = [panel for panel in board_of(session).panels if panel.id != "code"]  # Python has its own symbols.
    return [(panel.body, drawn(panel.body, RenderContext(56, 14)).lines) for panel in panels]


@pytest.mark.soak
def test_every_symbol_on_every_first_board_is_in_the_table() -> None:
    unknown = set()
    for id in shipped().ids:
        for body, lines in first_board(id):
            known = {drawn for sign in SYMBOLS if isinstance(body, sign.kinds) for drawn in sign.drawn}
            signs = {sign for line in lines for sign in plain(line) if not sign.isalnum()}
            unknown |= {(id, type(body).__name__, sign) for sign in signs - PUNCTUATION - known}
    # A table's own lines are not symbols.
    assert {each for each in unknown if each[1:] not in (("Grid", "─"), ("Pair", "─"))} == set()


def test_only_the_symbols_on_the_board_are_explained() -> None:
    told = meanings(first_board("chain-of-worlds"))
    assert ("·", "still open") in told
    assert "●" not in dict(told)
    assert "R" not in dict(told)
    assert ("R", "RETREAT") in meanings(first_board("rule-forge"))


def test_question_mark_in_a_sentence_is_not_a_symbol() -> None:
    body, _ = first_board("last-word")[0]
    assert meanings([(body, [(("Who is it? He!", "plain"),)])]) == []


def test_checkbox_and_selected_answer_are_different_symbols() -> None:
    body, _ = first_board("live-with-it")[0]
    assert meanings([(body, [(("courier 1  [x]", "plain"),)])]) == [("[x]", "chosen")]
    assert meanings([(body, [(("loyal  [traitor]", "plain"),)])]) == [("[ ]", "the current answer")]


@pytest.mark.parametrize(("unicode", "ascii"), [("†", "%"), ("●", "*"), ("∙", ".")])
def test_legend_shows_symbols_as_they_are_drawn(unicode: str, ascii: str) -> None:
    board = first_board("rule-forge")
    assert unicode in dict(meanings(board))
    assert ascii in dict(meanings(board, ASCII))


def test_every_symbol_and_word_has_a_unique_id() -> None:
    ids = [*(sign.id for sign in SYMBOLS), *(word.name for word in WORDS), *(letter for letter, _, _ in ORDERS)]
    assert len(set(ids)) == len(ids)
    assert all(clean(id, 100).strip() == id for id in ids)


def test_words_are_explained_alongside_the_symbols() -> None:
    told = dict(meanings(first_board("rule-forge"), header="lies 0 · best possible 2"))
    assert told["world"] == "one possible version of events"
    assert told["best possible"] == "match it for a star"
    assert list(told)[-1] in {word.name for word in WORDS}
