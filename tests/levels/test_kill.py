"""No progress is lost to a killed process, a second window, or a full disk.

A helper process loads the levels once and forks for each player, so that each is a separate process, which
SIGKILL ends just like the real game.
"""

import errno
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from levels.format import campaign
from levels.game.move_rules import Refused
from levels.game.opening import open_session, resume
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.earlier_levels import number_claim_pack
from tests.sessions import hints_shown
from tests.soak import soak

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="Windows has neither SIGKILL nor fork")

SAFE: list[dict[str, Any]] = [
    {"move": "set", "place": 0, "label": "C"},
    {"move": "claim"},
    {"move": "withdraw"},
    {"move": "hint"},
    {"move": "claim"},
    {"move": "argue", "number": 1},
    {"move": "dispatch"},
    {"move": "set", "place": 0, "label": "silence"},
    {"move": "set", "place": 1, "label": "retreat"},
    {"move": "undo"},
    {"move": "redo"},
    {"move": "dispatch"},
    {"move": "goto", "node": 0},
    {"move": "set", "place": 0, "label": "L1"},
    {"move": "dispatch"},
    {"move": "set", "place": 0, "label": "retreat"},
    {"move": "dispatch"},
]
LAST_WORD: list[dict[str, Any]] = [
    {"move": "set", "place": 0, "label": "let through"},
    {"move": "dispatch"},
    {"move": "undo"},
    {"move": "set", "place": 0, "label": "capture"},
    {"move": "dispatch"},
    {"move": "next"},
    {"move": "set", "place": 0, "label": "let through"},
    {"move": "dispatch"},
    {"move": "set", "place": 0, "label": "capture"},
    {"move": "dispatch"},
    {"move": "next"},
    *(
        move
        for label in ("let through", "let through", "capture")
        for move in ({"move": "set", "place": 0, "label": label}, {"move": "dispatch"})
    ),
]
THREE_TENTS: list[dict[str, Any]] = [
    {"move": "set", "place": 0, "label": "attack"},
    {"move": "dispatch"},
    {"move": "next"},
    {"move": "predict", "option": 3},
    {"move": "set", "place": 0, "label": "attack"},
    {"move": "dispatch"},
    {"move": "set", "place": 0, "label": "retreat"},
    {"move": "dispatch"},
    {"move": "next"},
    *(
        move
        for label in ("RETREAT", "next case", "neither", "next case", "ATTACK")
        for move in ({"move": "set", "place": 0, "label": label}, {"move": "dispatch"})
    ),
]

HELPER = """\
import json, os, resource, signal, sys, traceback
from levels.game.opening import open_session, resume
from levels.store.home import Home
from levels.store.recorder import Busy
from levels.stage.playable import PlayableStage
from tests.earlier_levels import number_claim_pack
from tests.sessions import hints_shown

pack = number_claim_pack()

def say(**what):
    sys.stdout.write(json.dumps(what) + "\\n")
    sys.stdout.flush()

def stands(match, home):
    return dict(status=match.status, stage=match.stage, picks=list(match.run.picks), warning=home.warning,
                drafts=sorted(match.drafts.items()), hints=hints_shown(match),
                predicted=sorted(match.step.position.predicted.items()))

def play(order):
    home = Home(order["home"])
    level = pack.level(order["level"])
    if order["room"]:
        resource.setrlimit(resource.RLIMIT_FSIZE, (order["room"], order["room"]))
    try:
        match = resume(order["path"], level, home) if order["path"] else open_session(level, home=home)
    except Busy as busy:
        say(busy=str(busy))
        return
    say(**stands(match, home))
    for move in order["moves"]:
        match.move(move)
        say(**stands(match, home))
    signal.pause()

for line in sys.stdin:
    order = json.loads(line)
    if "reap" in order:
        os.waitpid(order["reap"], 0)
        say(gone=True)
        continue
    # Load the level and import its tasks before the fork, or each player would do that again.
    for stage in pack.level(order["level"]).stages:
        PlayableStage(stage)
    child = os.fork()
    if child:
        continue
    try:
        say(pid=os.getpid())
        play(order)
        os._exit(0)
    except BaseException:
        traceback.print_exc()
        say(failed=True)
        os._exit(1)
"""


class Stage:
    """Starts and kills player processes, which all save their games in `home`."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.helper = subprocess.Popen(
            [sys.executable, "-c", HELPER], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        self.alive: list[int] = []

    def _ask(self, **order: Any) -> None:
        assert self.helper.stdin is not None
        self.helper.stdin.write(json.dumps(order) + "\n")
        self.helper.stdin.flush()

    def _hear(self) -> dict[str, Any]:
        assert self.helper.stdout is not None
        said: dict[str, Any] = json.loads(self.helper.stdout.readline())
        return said

    def player(
        self, level: str, moves: list[dict[str, Any]], path: Path | None = None, room: int = 0
    ) -> tuple[int, list[dict[str, Any]]]:
        """Start a process that makes these moves and waits. Returns its pid and its report of each position.

        Args:
            path: the transcript to resume; None starts a new game.
            room: the maximum file size in bytes; 0 for no limit.
        """
        self._ask(home=str(self.home), level=level, moves=moves, path=str(path or ""), room=room)
        pid = self._hear()["pid"]
        self.alive.append(pid)
        said = [self._hear()]
        if "busy" not in said[0]:
            said += [self._hear() for _ in moves]
        return pid, said

    def kill(self, pid: int) -> None:
        """Send SIGKILL, and wait until the process has ended."""
        self.alive.remove(pid)
        os.kill(pid, signal.SIGKILL)
        self._ask(reap=pid)
        assert self._hear() == {"gone": True}

    def close(self) -> None:
        """Kills whoever is left."""
        for pid in list(self.alive):
            self.kill(pid)
        assert self.helper.stdin is not None
        self.helper.stdin.close()
        self.helper.wait()
        assert self.helper.stdout is not None
        self.helper.stdout.close()


@pytest.fixture
def stage(tmp_path: Path) -> Iterator[Stage]:
    stage = Stage(tmp_path / "home")
    yield stage
    stage.close()


def stands(session: LevelSession) -> dict[str, Any]:
    """What a player says of a match, when nothing is wrong with the folder."""
    said = {
        "status": session.status,
        "stage": session.stage,
        "picks": session.run.picks,
        "drafts": sorted(session.drafts.items()),
        "hints": hints_shown(session),
        "predicted": sorted(session.step.position.predicted.items()),
        "warning": "",
    }
    again: dict[str, Any] = json.loads(json.dumps(said))
    return again


def positions(level: str, moves: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Where a match stands at first and after each move, without a file."""
    session = LevelSession(number_claim_pack().level(level))
    found = [stands(session)]
    for move in moves:
        session.move(move)
        found.append(stands(session))
    return found


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "moves"),
    [soak("retreat-to-be-safe", SAFE), soak("last-word", LAST_WORD), ("three-tents", THREE_TENTS)],
)
def test_a_game_killed_after_any_move_resumes_at_that_move(
    stage: Stage, level: str, moves: list[dict[str, Any]]
) -> None:
    expected = positions(level, moves)
    assert expected[-1]["status"] == "won"
    home = Home(stage.home)
    for done in range(1, len(moves)):
        pid, said = stage.player(level, moves[:done])
        assert said == expected[: done + 1]
        stage.kill(pid)

        (left,) = home.progress().unfinished
        assert (left.level_id, left.path.suffix) == (level, ".jsonl")
        pid, said = stage.player(level, moves[done:], path=left.path)
        assert said == expected[done:], f"killed after move {done}"
        stage.kill(pid)
        # It was won before the second kill, and that is known.
        assert home.progress().unfinished == ()
        assert home.progress().won(level)
        assert [move for move in read_transcript(left.path).moves if move["move"] != "end"] == moves
    assert len(list(home.transcripts.iterdir())) == len(moves) - 1


@pytest.mark.soak
def test_a_kill_after_a_restart_keeps_the_earlier_stages(stage: Stage) -> None:
    second = LAST_WORD.index({"move": "next"}) + 1
    moves = [*LAST_WORD[: second + 2], {"move": "restart"}]
    pid, said = stage.player("last-word", moves)
    stage.kill(pid)
    (left,) = Home(stage.home).progress().unfinished
    _, again = stage.player("last-word", [], path=left.path)
    assert again == [said[-1]]
    assert again[0]["stage"] == 1


@pytest.mark.soak
def test_a_kill_before_the_first_move_leaves_no_files(stage: Stage) -> None:
    pid, _ = stage.player("retreat-to-be-safe", [])
    stage.kill(pid)
    assert Home(stage.home).progress().unfinished == ()
    assert not stage.home.exists()


@pytest.mark.soak
def test_two_windows_can_play_but_only_one_resumes_a_game(stage: Stage) -> None:
    first, said = stage.player("retreat-to-be-safe", SAFE[:12])
    home = Home(stage.home)
    assert home.progress().unfinished == ()
    (path,) = home.transcripts.iterdir()

    second, refused = stage.player("retreat-to-be-safe", [], path=path)
    assert refused == [{"busy": "This game is open in another window."}]
    third, own = stage.player("three-tents", THREE_TENTS)
    fourth, same = stage.player("retreat-to-be-safe", SAFE[:-1])
    assert own[-1]["status"] == "won"
    assert same == positions("retreat-to-be-safe", SAFE[:-1])
    for pid in (second, third, fourth):
        stage.kill(pid)
    assert home.progress().won("three-tents")
    (left,) = home.progress().unfinished
    assert left.path != path

    # The first was never disturbed, and when it is gone its play is free.
    stage.kill(first)
    assert {left.path for left in home.progress().unfinished} == {left.path, path}
    _, again = stage.player("retreat-to-be-safe", [], path=path)
    assert again == [said[-1]]


@pytest.mark.soak
def test_on_a_full_disk_the_game_continues_with_one_warning(stage: Stage) -> None:
    pid, said = stage.player("retreat-to-be-safe", SAFE, room=512)
    expected = positions("retreat-to-be-safe", SAFE)
    assert [{**each, "warning": ""} for each in said] == expected
    warnings = {each["warning"] for each in said}
    assert warnings == {"", f"This game is not being saved: {os.strerror(errno.EFBIG).lower()}."}
    stage.kill(pid)
    # What there was room for is whole, and can be gone on with.
    (left,) = Home(stage.home).progress().unfinished
    kept = list(read_transcript(left.path).moves)
    assert 0 < len(kept) < len(SAFE)
    assert kept == SAFE[: len(kept)]
    _, again = stage.player("retreat-to-be-safe", SAFE[len(kept) :], path=left.path)
    assert again == expected[len(kept) :]


def refuse(code: int) -> Any:
    """A call of the system that fails."""

    def denied(*_: object, **__: object) -> None:
        raise OSError(code, os.strerror(code))

    return denied


def test_games_can_be_played_and_resumed_in_a_read_only_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    level = campaign.shipped().level("three-tents")
    before = Home(tmp_path)
    session = open_session(level, home=before)
    for move in THREE_TENTS[:3]:
        session.move(move)
    (path,) = before.transcripts.iterdir()
    kept = path.read_bytes()

    real = os.open

    def reads_only(file: Any, flags: int, *rest: Any, **named: Any) -> int:
        if flags & (os.O_WRONLY | os.O_RDWR | os.O_CREAT):
            raise OSError(errno.EROFS, os.strerror(errno.EROFS))
        return real(file, flags, *rest, **named)

    monkeypatch.setattr(os, "open", reads_only)
    monkeypatch.setattr(os, "replace", refuse(errno.EROFS))
    sentence = "This game is not being saved: read-only file system."
    for going_on in (True, False):
        home = Home(tmp_path)
        session = resume(path, level, home) if going_on else open_session(level, home=home)
        for move in THREE_TENTS[3:] if going_on else THREE_TENTS:
            session.move(move)
        assert session.status == "won"
        assert home.warning == sentence
    assert path.read_bytes() == kept
    assert list(before.transcripts.iterdir()) == [path]


def test_corrupt_small_files_are_set_aside_and_no_star_is_lost(tmp_path: Path) -> None:
    level = campaign.shipped().level("three-tents")
    session = open_session(level, home=Home(tmp_path))
    for move in THREE_TENTS:
        session.move(move)
    assert Home(tmp_path).progress().stars("three-tents") == 3
    (tmp_path / "progress.json").write_bytes(b"{\xff\x00 half a fi")
    (tmp_path / "settings.json").write_bytes(b"[1, 2")

    home = Home(tmp_path)
    assert home.progress().stars("three-tents") == 3
    assert home.settings == {}
    home.save_settings({"theme": "parchment"})
    assert home.warnings == [
        f"{tmp_path / name}.json is not valid: it was renamed to {name}.corrupt-1.json."
        for name in ("progress", "settings")
    ]
    assert (tmp_path / "progress.corrupt-1.json").read_bytes() == b"{\xff\x00 half a fi"
    assert (tmp_path / "settings.corrupt-1.json").read_bytes() == b"[1, 2"
    assert Home(tmp_path).settings == {"theme": "parchment"}
    assert Home(tmp_path).warning == ""


def test_a_transcript_of_a_changed_level_is_refused_and_left_alone(tmp_path: Path) -> None:
    level = campaign.shipped().level("three-tents")
    home = Home(tmp_path)
    open_session(level, home=home).move(THREE_TENTS[0])
    (path,) = (tmp_path / "transcripts").iterdir()
    changed = path.read_text(encoding="utf-8").replace(level.play_digest, "0" * 64)
    path.write_text(changed, encoding="utf-8")
    with pytest.raises(Refused, match="The level has changed since this was played"):
        resume(path, level, home)
    assert path.read_text(encoding="utf-8") == changed
