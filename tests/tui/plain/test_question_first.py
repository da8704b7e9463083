"""On a small screen, plain mode never lists the answers before their question and its facts."""

import io
import re
from contextlib import suppress
from dataclasses import replace

import pytest

from levels.format.campaign import shipped
from levels.format.exam_file import PATH_EXAMS
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.generals.exam_paper.paper import GROUPS, generators
from levels.generals.tasks.cases import CasesTask
from tests.campaign.plain_player import opened
from tui.plain import Ended, PlainGame
from tui.plain.options import options
from tui.view.board.as_text import panel_lines
from tui.view.game_board import bet_panel, board_of

pytestmark = pytest.mark.slow

SEEDS = (1, 2, 3, 4, 1_000_017)
CHOICE = re.compile(r"^ +\d+  \S|: \(\d+\) ", re.MULTILINE)


class Terminal(io.StringIO):
    """Types `rest` for as long as it is offered, and collects the screens."""

    def __init__(self, columns, is_typed):
        super().__init__()
        self.columns, self._is_typed = columns, is_typed
        self.out, self.screens = io.StringIO(), []

    def isatty(self):
        return self._is_typed

    def readline(self):
        self.screens.append(self.out.getvalue())
        self.out.seek(self.out.truncate(0))
        return "rest\n" if "Type rest for" in self.screens[-1] else ""


@pytest.fixture(params=[(80, 24, False), (80, 24, True), (80, 16, False), (40, 16, True)], ids=str)
def screens_of(request, monkeypatch):
    columns, rows, is_typed = request.param
    monkeypatch.setenv("LINES", str(rows))
    monkeypatch.setattr(PlainGame, "terminal", min(78, columns) if is_typed else 0)

    def play(session):
        terminal = Terminal(columns, is_typed)
        with suppress(Ended), (game := PlainGame(terminal, terminal.out, Refused)).paged():
            game.play(session)
        return terminal.screens

    return play


def squeezed(text):
    return "".join(text.split())


def assert_asked_first(screens, question, panel):
    """Each screen with answers has the question, and the first of them follows every word of the panel."""
    answering = [at for at, screen in enumerate(screens) if CHOICE.search(screen)]
    assert answering, screens
    for at in answering:
        assert squeezed(question) in squeezed(screens[at]), screens[at]
    seen = squeezed("".join(screens[: answering[0] + 1]))
    facts = [line for line in panel_lines(panel) if line.strip()] if panel else []
    assert [word for line in facts for word in line.split() if word not in seen] == [], screens


def test_the_exams_cover_every_kind_of_question():
    assert {kind for seed in SEEDS for kind in generators(seed)} >= {e for _, kinds in GROUPS for e in kinds}
    assert SEEDS[-1] in PATH_EXAMS


@pytest.mark.parametrize("seed", SEEDS)
def test_an_exam(seed, screens_of):
    session = LevelSession(shipped().level(f"exam-{seed}"))
    while session.status == "playing":
        board = board_of(session)
        facts, answer = board.panels[:2]
        assert_asked_first(screens_of(session), answer.body.above[0].text, facts)
        with_notes = {": ".join(row.cells) for row in answer.body.rows if row.sets}
        assert with_notes <= {each.text for each in options(board)}
        for place, label in {each.place: each.label for each in options(board)}.items():
            session.play(moves.Draft(place, label))
        session.play(moves.Dispatch())


def on_a_board():
    return [level for level in map(shipped().level, shipped().ids) if not (level.is_page or level.has_nights)]


def test_a_series_of_cases(screens_of):
    stages = [
        (e.id, n)
        for e in on_a_board()
        for n, stage in enumerate(e.stages, 1)
        if isinstance(stage.task, CasesTask)
    ]
    assert stages
    for id, number in stages:
        session = opened(id, number)
        if session.step.position.prediction:
            session.play(moves.SkipPrediction())
        board = board_of(session)
        case = board.panels[0]
        screens = screens_of(session)
        assert_asked_first(
            screens, board.scene.narration.story, replace(case, body=replace(case.body, rows=()))
        )


def test_a_bet(screens_of):
    for level in on_a_board():
        if (session := LevelSession(level)).status == "betting":
            assert_asked_first(screens_of(session), session.bet_question, bet_panel(session))


def test_a_prediction(screens_of):
    asked = [(level.id, level.predictions[0]) for level in on_a_board() if level.predictions]
    asked = [(id, each) for id, each in asked if each.after == 1]
    assert asked
    for id, prediction in asked:
        session = opened(id, 2)
        session.update_position(predicted={})
        assert_asked_first(screens_of(session), prediction.question, None)
