"""Invariants of every board of every shipped level, in each position that a game reaches."""

from collections.abc import Iterator
from dataclasses import replace
from random import Random

import pytest

from engine.model.transitions import Model
from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.format.io.sanitize import is_clean
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.stage.snapshot import NOTES, SUSPICIONS
from tests.levels.typed.ids import ON_A_BOARD
from tests.sessions import previewed
from tests.soak import soak_except, times_scale, without_pages
from tests.tui.view.generals.exhibits.look import picture
from tests.tui.view.generals.panels.reading import begun, ids, strings
from tui.view.board.model import Board
from tui.view.board.scene import Scene
from tui.view.cards.scene import CardsScene
from tui.view.draw.body import Prose, Row
from tui.view.draw.glyphs import ASCII
from tui.view.draw.grid import Grid, GridCell
from tui.view.draw.rows import Rows
from tui.view.game_board import board_of
from tui.view.generals.arguments import CaseView
from tui.view.generals.panels import log
from tui.view.snapshot_board import board as made

pytestmark = pytest.mark.slow

Position = tuple[LevelSession, Board]
WIDE = 78


def played_well(id: str) -> Iterator[Board]:
    """The boards of the reference solution, one a move, checked as they come."""
    boards: list[Board] = []

    def keep(_: object) -> None:
        if session.level.bet is None or session.bet_made:
            check(session, board_of(session))
            boards.append(board_of(session))

    session = LevelSession(shipped().level(id), record=keep)
    follow(session)
    yield from boards


def played_anyhow(id: str, seed: int) -> None:
    """A play by a seeded coin: sets, dispatches, undo; every board is checked."""
    coin = Random(seed)
    session = begun(LevelSession(shipped().level(id)))
    for _ in range(40):
        check(session, board_of(session))
        batch = session.batch
        try:
            if session.status == "between":
                session.next_stage()
            elif session.over or coin.random() < 0.08:
                session.undo()
            elif coin.random() < 0.3 or not batch:
                for place, choice in enumerate(batch):
                    session.set(place, coin.choice(choice.options).label)
                session.dispatch()
            else:
                place = coin.randrange(len(batch))
                session.set(place, coin.choice(batch[place].options).label)
        except Refused:
            continue


def items(board: Board) -> Iterator[Row | GridCell]:
    for panel in board.panels:
        if isinstance(panel.body, Rows):
            yield from panel.body.rows
        elif isinstance(panel.body, Grid):
            for row in panel.body.rows:
                yield from row.cells


def check(session: LevelSession, board: Board) -> None:
    assert len(ids(board)) == len(set(ids(board)))
    assert sum(not panel.first for panel in board.panels[1:]) <= 9, "each page of the drawer needs a digit"
    assert board.panels[0].slot == "main"
    assert sum(panel.first for panel in board.panels) == 1
    # A task that is no run, such as a plan, has no letters to draw.
    runs = isinstance(session.playing.model, Model) or hasattr(session.playing.model, "dealt")
    wanted = (
        {"goal", "field", "timeline", "chronicle"}
        if runs and not {"marks", "shown"} & set(ids(board))
        else {"goal"}
    )
    if "dawn" in ids(board):
        # A level of one look has its whole run in a picture of its own.
        wanted = wanted - {"timeline"}
    if chosen := session.level.board:
        wanted = {panel for panel in wanted if chosen.shows(panel, session.stage)}
    assert wanted <= set(ids(board))
    texts(board)
    places(session, board)
    events_of_now(session, board)


def events_of_now(session: LevelSession, board: Board) -> None:
    """The chronicle is kept from one draft to the next: it must not be that of another moment."""
    log._cache = ()
    anew = {panel.id: panel.body for panel in made(previewed(session)).panels}
    shown = [panel.body for panel in board.panels if panel.id == "chronicle"]
    has_log = session.level.board is None or session.level.board.shows("chronicle", session.stage)
    assert shown == [anew[id] for id in anew if id == "chronicle" and has_log]


def texts(board: Board) -> None:
    for text in (*strings(replace(board, rules="")), *board.rules.split("\n")):
        assert is_clean(text), text
    for panel in board.panels:
        assert len(panel.title) <= 72, panel.title
        assert 1 <= panel.help.count(". ") + 1 <= 3, panel.help
        assert panel.help.endswith("."), panel.help
        body = panel.body
        if isinstance(body, Rows):
            assert all(len(cell) <= WIDE for row in body.rows for cell in row.cells)
            assert all(len(line.text) <= WIDE for line in (*body.above, *body.below))
            is_replaced = panel.id == "inbox" and board.scene and panel.id in board.scene.covers
            if panel.slot == "side" and not body.columns and not is_replaced:
                assert all(len(" ".join(row.cells)) <= 34 for row in body.rows)
        if isinstance(body, Grid):
            assert all(len(line.text) <= 2 * WIDE for line in (*body.above, *body.below))
        if isinstance(body, Prose):
            # Prose wraps.
            assert all(len(line.text) <= 2 * WIDE for line in body.lines)
    for item in items(board):
        # The status line has two lines.
        assert len(item.why) <= 2 * WIDE, item.why
    assert len(board.status) <= 2 * WIDE
    # Only the forge, the cases and the board in columns leave their instructions to the story.
    told = board.scene.narration.story if isinstance(board.scene.exhibit, CaseView) else ""
    told = board.story if board.header.level == "rule-forge" else told
    if isinstance(board.scene, Scene):
        told = board.scene.narration.story or board.story
    assert board.status or told or not board.moves & {"set"}
    assert all(sentence.strip() for sentence in board.describe)


def places(session: LevelSession, board: Board) -> None:
    scene = previewed(session)
    batch = () if scene.over else scene.batch
    shown = set()
    for item in items(board):
        if item.place is None:
            assert not item.options
            assert not (isinstance(item, Row) and item.state == "open")
            continue
        assert item.why
        if item.place >= NOTES:
            assert item.options == SUSPICIONS
            continue
        assert item.place < len(batch)
        labels = tuple(option.label for option in batch[item.place].options)
        if not item.options:
            # Something that only sets one answer, or that only letter keys act on.
            named = [label for _, label in getattr(item, "keys", ())] or [item.turns]
            assert {label for label in named if label} <= set(labels)
            shown.add(item.place)
            continue
        assert item.options == labels
        if isinstance(item, Row):
            assert item.value in (*labels, "")
            assert item.state == "open"
        shown.add(item.place)
    # Where there is nothing to choose there is nothing to show.
    # In standing orders, a key makes its move at once, so no row shows the choice.
    open_places = {place for place, choice in enumerate(batch) if len(choice.options) > 1}
    assert open_places <= shown or isinstance(board.scene, CardsScene)
    offered = {option.label for choice in batch for option in choice.options}
    for letter in board.letters:
        # A key without a label takes the next option, so every choice needs one.
        cycles = not letter.label and all(choice.options[1:] for choice in batch)
        assert letter.label in offered or cycles or letter.place is not None or letter.by_row


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, *without_pages(ON_A_BOARD[::8])))
@pytest.mark.usefixtures("shared_answers")
def test_boards_of_the_reference_solution(id: str) -> None:
    boards = list(played_well(id))
    assert boards
    for board in (boards[0], boards[len(boards) // 2], boards[-1]):
        assert board.scene is not None
        assert picture(board.scene).strip()
        assert picture(board.scene, 40, 15, glyphs=ASCII).isascii()


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, *without_pages(ON_A_BOARD[4::16])))
@pytest.mark.parametrize("seed", range(1, 1 + times_scale(1)))
@pytest.mark.usefixtures("shared_answers")
def test_boards_of_a_careless_game(id: str, seed: int) -> None:
    played_anyhow(id, seed)


@pytest.mark.parametrize("id", soak_except(shipped().ids, *without_pages(shipped().ids[::8])))
def test_equal_positions_give_equal_boards(id: str) -> None:
    session = begun(LevelSession(shipped().level(id)))
    other = begun(LevelSession(shipped().level(id)))
    assert board_of(session) == board_of(other)
