"""`strategikon challenge --watch`: the failing run on the board, and checking again after a save."""

import os
import shutil
from contextlib import closing
from pathlib import Path
from queue import SimpleQueue

import pytest

from engine.challenge.catalog import CHALLENGES
from levels.format.campaign import shipped
from levels.lab.child import Child
from levels.lab.report import starter
from levels.lab.runner import check
from levels.store.home import Home
from tests.tui.challenge_watch_helpers import FORGETFUL, MAJORITY, finished, save, slides_for, text_of
from tests.tui.pseudo_terminal import PseudoTerminal
from tui.app.modes.challenge import ChallengeApp
from tui.app.modes.challenge_watcher import Watcher
from tui.app.widgets.status import StatusLine
from tui.cli.entry import run
from tui.view.board.film import Animation
from tui.view.draw.body import RenderContext

FOUR = CHALLENGES["four-generals"]


@pytest.fixture
def app(tmp_path, monkeypatch, unpainted):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("tui.app.modes.challenge.POLL_SECONDS", 1e6)
    return ChallengeApp(Watcher(FOUR, ["general.py"], check), home=Home(tmp_path / "home"), pack=shipped())


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(n, marks=[pytest.mark.soak] if n in ("two-crashes", "four-seals") else [])
        for n in CHALLENGES
    ],
)
def test_every_challenge_plays_round_by_round(name):
    challenge = CHALLENGES[name]
    slides = slides_for(name, starter(challenge))
    scenes = [slide.board.scene for slide in slides if slide.board.scene]
    assert [each.exhibit for each in scenes] == [None] * (challenge.rounds + 1)
    assert [bool(scene.narration.headline) for scene in scenes] == [False] * challenge.rounds + [True]
    assert scenes[0].content != scenes[1].content
    film = Animation(*scenes[-2:])
    frames = {str(film.at(tick).draw(RenderContext(80, 22)).lines) for tick in range(film.ticks)}
    # That starter fails without a crash, and the board folds the letters of such rounds.
    assert not frames if name == "two-crashes" else len(frames) > 2
    assert ("No program can pass" in text_of(slides[-1])) == bool(challenge.impossible)


@pytest.mark.parametrize(("name", "fault"), [("one-crash", "and crashes."), ("lost-letters", "(captured).")])
def test_failure_is_listed_first_in_its_round(name, fault):
    source = "def say(me, to, order, heard): return order\n"
    source += "def decide(me, order, heard): return heard[0][0] or order or 'retreat'"
    assert text_of(slides_for(name, source)[1]).splitlines()[0].endswith(fault)


@pytest.mark.soak
async def test_from_a_mistake_through_a_failing_run_to_a_win(app):
    Path("general.py").write_text("print('[bold]hi')\n1 / 0", encoding="utf-8")
    async with app.run_test() as pilot:
        screen = app.playback
        assert "Checking every run" in text_of(screen.slides[0])
        text = finished(app)
        assert all(part in text for part in ("general.py:2", "ZeroDivisionError", "[bold]hi"))
        save(FORGETFUL, app.poll)
        assert "G0 is a traitor." in finished(app)
        screen.animator.manual = True
        await pilot.press("enter", "right")
        assert screen.animator.running
        await pilot.press("enter")
        assert (screen.index, screen.animator.running) == (2, False)
        await pilot.press("space", "tab", "9", "tab", "tab")
        app.poll()
        assert "(a lie)" in text_of(screen.slides[1])
        assert screen.query_one(StatusLine).text == "G3 attacks, G1 retreats."
        assert screen.view.focused_panel.panel.id == "chronicle"
        save(MAJORITY, app.poll)
        assert "holds in all 83 runs.\nAssumptions:" in finished(app)
        assert screen.view.stage.panel.id == "result"


async def test_saving_and_leaving_kill_a_running_program(app, monkeypatch):
    started = SimpleQueue()

    def start(*args):
        child = Child(*args)
        started.put(child._process)
        return child

    monkeypatch.setattr("levels.lab.runner.Child", start)
    stuck = "import threading; threading.Event().wait()"
    Path("general.py").write_text(stuck, encoding="utf-8")
    async with app.run_test() as pilot:
        first, jobs = started.get(), [app.watcher.job]
        save(stuck + "\n", app.poll)
        second = started.get()
        jobs.append(app.watcher.job)
        assert (first.poll() is None, second.poll() is None) == (False, True)
        await pilot.press("escape")
        assert app.return_code == 0
    assert second.poll() is not None
    assert [type(job.exception()).__name__ for job in jobs] == ["CancelledError"] * 2


@pytest.mark.soak
@pytest.mark.skipif(not shutil.which("node"), reason="node is not installed")
def test_command_file_is_watched(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with closing(Watcher(FOUR, ["node", "general.js"], check)) as watcher:
        for word in ("first", "second"):
            save(f"console.log('{word}')", watcher.poll, "general.js")
            assert f"printed '{word}'" in text_of(watcher.job.result()[0])


@pytest.mark.parametrize(
    ("arguments", "message"),
    [([], "needs a program"), (["a.py", "--json"], "--json"), (["a.py"], "needs a terminal")],
)
def test_watch_explains_what_it_needs(arguments, message, capsys):
    assert run(["challenge", "four-generals", "--watch", *arguments]) == 2
    assert message in capsys.readouterr().err


def test_a_loyal_commander_follows_their_own_order():
    scene = slides_for("four-generals", starter(FOUR))[2].board.scene
    assert scene.narration.headline == "G0 ordered ATTACK, but G1, G2 and G3 retreat."


@pytest.mark.soak
@pytest.mark.skipif(os.name != "posix", reason="needs a pseudo-terminal")
def test_repeated_hangups_leave_no_child(tmp_path):
    pipe, file = tmp_path / "pid", tmp_path / "general.py"
    os.mkfifo(pipe)
    file.write_text(
        f"import os, signal\nprint(os.getpid(), file=open({str(pipe)!r}, 'w'))\nsignal.pause()",
        encoding="utf-8",
    )
    again = """
import signal
from tui.app.modes.challenge_watcher import Watcher
close = Watcher.close
Watcher.close = lambda self: (signal.raise_signal(signal.SIGHUP), close(self))
"""
    with PseudoTerminal(tmp_path, "challenge", FOUR.name, str(file), "--watch", before=again) as terminal:
        terminal.shows("Checking every run")
        pid = int(pipe.read_text(encoding="utf-8"))
        terminal.signal("SIGHUP")
        assert terminal.ends() == -1
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)
