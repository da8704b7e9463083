"""Builds the board that the player sees in a game. Some panels run a search, so build it in the worker."""

from dataclasses import replace
from functools import cache, partial
from typing import Final

from levels.game.position import Position, Step
from levels.game.recording import Recording
from levels.game.session import Session
from levels.game.undo import can_undo
from levels.key_text import without_keys
from levels.option_text import brief_title
from levels.stage.snapshot import Snapshot
from tui.view import snapshot_board as panels
from tui.view.board.as_text import describe
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Body, Prose, Row
from tui.view.draw.chronicle import Course, PastMove
from tui.view.draw.grid import Grid, GridRow
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.generals.scene import build
from tui.view.stage.assemble import LazyBoard


def board_of(source: Position | Step | Session) -> Board:
    """The board of a position, a step, or a session's current step. Cached per position."""
    step = (
        source.step if isinstance(source, Session) else Step(source) if isinstance(source, Position) else source
    )
    position = step.position
    if step.searched:
        return build_board(position, replace(position.snapshot, thought=step.searched))
    if Board not in position.cache:
        position.cache[Board] = build_board(position, position.snapshot)
    board: Board = position.cache[Board]
    return board


def bet_panel(source: Position | Session) -> Panel | None:
    shows = source.level and source.level.bet and source.level.bet.shows
    if shows == "rules":
        rules = Prose(tuple(map(Line, board_of(source).rules.splitlines())))
        return Panel("rules", "Rules", rules, "low", "") if rules.lines else None
    return next((panel for panel in board_of(source).panels if panel.id == shows), None) if shows else None


def build_board(position: Position, snapshot: Snapshot) -> Board:
    """The board for a snapshot, with the level's texts and without the panels that the level hides."""
    plain, level, viewing = panels.board(snapshot), position.level, position.viewing
    # After a claim the picture shows an example, not the try that the player gave up.
    stale = ("messages", "votes", "facts") if snapshot.claimed else ()
    board = replace(
        plain,
        header=replace(
            plain.header,
            subtitle=level.subtitle if level else "",
            stages=(snapshot.number + 1, snapshot.stages),
        ),
        panels=tuple(p for p in plain.panels if p.id not in stale and _is_shown(position, p)),
        describe=() if isinstance(plain, LazyBoard) else plain.describe,
        moves=plain.moves if viewing or can_undo(position) else plain.moves - {"undo"},
        rules=snapshot.rules,
        intro=level.intro if level and not (position.stage or viewing or position.claimant) else "",
        story="" if viewing else _story(position),
        terms="" if viewing else snapshot.terms,
        costly=snapshot.costly,
        is_compact=level is None or level.has_nights or bool(level.board and level.board.overview),
        stake="" if viewing else snapshot.stake,
        fresh=position.tree.newest.number == 0 and not snapshot.over,
        build_scene=cache(plain.build_scene or partial(build, snapshot, plain, position)),
    )
    if isinstance(viewing, Recording):
        return replay_board(viewing, position, board)
    return without_choices(board, viewing.READ_ONLY) if viewing else board


def _story(position: Position) -> str:
    level = position.level
    if position.claimant:
        return ""
    if level is None or not position.stage:
        return level.intro if level else position.game.story
    text = level.stages[position.stage].text
    return " ".join(((text and text.before) or "").split())


def _is_shown(position: Position, panel: Panel) -> bool:
    table = position.level.board if position.level else None
    if table is None or table.shows(panel.id, position.stage):
        return True
    requested = panel.id == "worlds" and position.viewer is not None
    return requested or panel.slot == "main" or panel.id in ("goal", "decision", "seat")


# The boards of read-only positions: a solution, or a replay with its list of moves.

PANEL: Final = "play"
HELP: Final = "Each move, with the oracle's comment. Click a step to jump to it."


def replay_board(recording: Recording, position: Position, board: Board) -> Board:
    """The board without choices, and with the list of moves."""
    board = without_choices(board, recording.READ_ONLY)
    steps = tuple(
        PastMove(
            index, brief_title(each.title), *recording.verdict(position, index), loses=index == position.loss
        )
        for index, each in enumerate(recording.moments)
    )
    body = Course(steps, position.node.number, _winning_line(recording, position) if position.oracle_on else ())
    panels = (*board.panels, Panel(PANEL, "Moves", body, "low", HELP, plans=(40, 7)))
    return replace(board, panels=panels, describe=describe(board.header, panels, recording.READ_ONLY))


def _winning_line(recording: Recording, position: Position) -> tuple[Line, ...]:
    found = recording.solution(position, position.node.number)
    if found is None or found.verdict != "winnable" or position.run.over or not found.line:
        return ()
    picks = "; ".join(pick.brief or f"{pick.subject}: {pick.pick}" for pick in found.line)
    return (Line(f"It would win with {picks}.", "network"),)


def without_choices(board: Board, why: str) -> Board:
    panels = tuple(_panel(panel, why) for panel in board.panels)
    return replace(
        board,
        panels=panels,
        letters=(),
        act="",
        status=why,
        describe=describe(board.header, panels, why),
    )


def _panel(panel: Panel, why: str) -> Panel:
    """The panel without choices, and without the part of its help that explains them."""
    body: Body = panel.body
    match body:
        case Rows(rows=rows):
            body = replace(body, rows=tuple(_row(row) for row in rows))
        case Grid(rows=lines):
            body = replace(body, rows=tuple(_line(line) for line in lines))
    if body == panel.body and not panel.first:
        return panel
    return replace(panel, body=body, help=f"{without_keys(panel.help)} {why}".lstrip())


def _row(row: Row) -> Row:
    if row.place is None and row.state != "sealed":
        return row
    return replace(row, place=None, options=(), state="settled", why="", at_once=False, keys=())


def _line(line: GridRow) -> GridRow:
    cells = (
        cell if cell.place is None else replace(cell, place=None, options=(), why="") for cell in line.cells
    )
    return replace(line, cells=tuple(cells))
