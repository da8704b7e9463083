"""A new task with a new role needs two files, rules and view, and an entry in each layer's table."""

import io
from contextlib import suppress
from pathlib import Path

import pytest

import levels.plugins
import tui.view.plugins
from levels.format.io.errors import LevelErrors
from levels.format.level_schema import schema
from levels.format.load import loads
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from tests.levels.generals.added import quorum, quorum_view
from tests.sessions import take_hint
from tui.cli.commands.check import check_paths
from tui.plain import Ended, PlainGame
from tui.view.game_board import board_of
from tui.view.reports.certification import certify

LEVEL = """\
format = 1
id = "two-archives"
title = "Two archives"
source = "Gifford 1979"
idea = "Two majorities meet."
theorem = "r + w > n."
[scenario]
protocol = "oral-messages"
generals = 3
depth = 0
order = "attack"
[player]
role = "archivist"
[task]
kind = "quorum"
copies = 3
[goal]
make = "overlap"
measure = "steps"
par = 4
[reference]
picks = ["2", "2"]
[text]
before = "Write some copies, read some copies."
won = "They meet."
"""


@pytest.fixture(autouse=True)
def added(monkeypatch):
    task, view = levels.plugins.task, tui.view.plugins.task_view
    monkeypatch.setattr(levels.plugins, "TASKS", (*levels.plugins.TASKS, "quorum"))
    monkeypatch.setattr(levels.plugins, "task", lambda kind: quorum.Quorum if kind == "quorum" else task(kind))
    monkeypatch.setattr(
        tui.view.plugins, "task_view", lambda kind: quorum_view.VIEW if kind == "quorum" else view(kind)
    )


def test_its_level_passes_certification() -> None:
    certificate = certify(loads(LEVEL, "two-archives.toml"), plays=20)
    assert certificate.findings == ()
    assert certificate.stars == 3


def test_it_can_be_played_with_hints_and_drawn() -> None:
    session = LevelSession(loads(LEVEL, "two-archives.toml"))
    assert session.playing.sentence == "Every read sees the last write"
    assert take_hint(session) == "The two numbers must come to more than 3."
    session.set(0, "1")
    session.set(1, "2")
    assert board_of(session).panels[0].title == "Copies"
    assert board_of(session).header.seat == "you: the archivist"
    assert board_of(session).act == "try it"
    session.dispatch()
    assert session.status == "lost"
    session.undo()
    session.set(0, "2")
    session.dispatch()
    assert session.status == "won"
    assert session.spent_by_stage == (4,)


def test_it_can_be_won_in_plain_mode():
    session = LevelSession(loads(LEVEL, "two-archives.toml"))
    with suppress(Ended):
        PlainGame(io.StringIO("2\n5\ntry it\n"), io.StringIO(), Refused).play(session)
    assert (session.status, session.step.position.score.spent) == ("won", (4,))


def test_its_tables_are_checked_and_in_the_schema() -> None:
    with pytest.raises(LevelErrors) as caught:
        loads(LEVEL.replace("copies = 3", "copies = 12"), "a.toml")
    assert [error.message for error in caught.value.errors] == ["“copies” must be at most 9, not 12"]
    text = str(schema())
    assert "archivist" in text
    assert "How many copies there are." in text


def test_an_unknown_role_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "a.toml"
    file.write_text(LEVEL.replace("archivist", "astronomer"), encoding="utf-8")
    err = io.StringIO()
    assert check_paths([str(file)], out=io.StringIO(), err=err) == 2
    assert "“role” must be “traitor”, “city”, “scheduler”, “general”" in err.getvalue()


def test_a_role_without_its_task_is_refused() -> None:
    text = LEVEL.replace('[task]\nkind = "quorum"\ncopies = 3\n', "")
    with pytest.raises(LevelErrors) as caught:
        loads(text, "a.toml")
    messages = [error.message for error in caught.value.errors]
    assert 'the archivist needs a [task] with kind = "quorum"' in messages
