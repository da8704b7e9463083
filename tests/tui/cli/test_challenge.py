"""`strategikon challenge`, with real child processes and the examples in the manual."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from engine.challenge.catalog import CHALLENGES
from engine.challenge.search import CancelledError
from levels.lab import runner
from tests.docs.pages import blocks, text
from tests.soak import soak, soak_except
from tests.tui.cli.challenge_helpers import FIX, FORGETFUL, OM1, SAY, Cli, deciding, save
from tests.tui.cli.challenge_helpers import cli as cli

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[3]
PAGE = "docs/reference/challenges.md"


@pytest.mark.parametrize("language", ["python", "js"])
def test_om1_needs_four_generals_and_its_own_vote(cli: Cli, language: str) -> None:
    if language == "python":
        right, wrong = [save(OM1)], [save(FORGETFUL, "wrong.py")]
    elif shutil.which("node"):
        (source,) = blocks(PAGE, "js")
        right = ["node", save(source, "right.js")]
        wrong = ["node", save(source.replace("heard[0][0], ", ""), "wrong.js")]
    else:
        pytest.skip("node is not installed")
    for name, command, expected in [
        ("four-generals", right, (0, True, 0, 83, 0)),
        ("three-generals", right, (1, False, 4, 23, 1)),
        ("four-generals", wrong, (1, False, 30, 83, 1)),
    ]:
        code, out, _ = cli(name, "--json", "--", *command)
        result = json.loads(out)
        lies = sum("a lie" in step for step in result["simplest"])
        assert (code, result["holds"], result["failures"], result["runs"], lies) == expected
        assert all(f"`{key}`" in text(PAGE) for key in result)


@pytest.mark.parametrize("name", soak_except(CHALLENGES, "two-generals", "three-generals"))
def test_starters_run_and_fail_and_impossible_challenges_are_explained(cli: Cli, name: str) -> None:
    assert cli(name, "--starter", "my general.py")[0] == 0
    code, out, err = cli(name, "my general.py")
    assert (code, err) == (1, "")
    assert out.split("\n\n")[-1].startswith("No program can pass") == (
        name in ("two-generals", "three-generals")
    )


def test_a_lost_message_is_reported(cli: Cli) -> None:
    source = "say = lambda me, to, order, heard: order\ndecide = lambda me, order, heard: "
    out = cli("lost-letters", save(source + "order or heard[0][0] or 'retreat'"))[1]
    assert "Round 1, letter 1, G0 to G1: attack (lost)." in out


def test_every_challenge_prints_its_task(cli: Cli) -> None:
    listed = [json.loads(line) for line in cli("--json")[1].splitlines()]
    assert len(listed) == 8
    for each in listed:
        assert each["task"] in " ".join(cli(each["challenge"])[1].split())


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("my_general.py", "choose one of: lost-letters"),
        ("--starter new.py", "challenge NAME --starter"),
        ("one-crash --starter my_general.py", "already exists"),
        ("one-crash --starter new.js", "must end in .py"),
        ("one-crash --starter missing/new.py", "no such file"),
        ("one-crash missing.py", "no such file"),
        ("one-crash my_general.py other.py", "give one Python file"),
        ("one-crash general.js", "-- node general.js"),
    ],
)
def test_wrong_arguments_change_no_file(cli: Cli, arguments: str, message: str) -> None:
    file = save(OM1)
    code, _, err = cli(*arguments.split())
    assert code == 2
    assert message in err
    assert {path.name: path.read_text("utf-8") for path in Path().iterdir()} == {file: OM1}


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", soak("cp1252")])
def test_file_is_accepted_as_students_save_it(cli: Cli, encoding: str) -> None:
    for neighbour in ("random.py", "json.py"):
        save("raise RuntimeError", neighbour)
    save(SAY, "helper.py")
    source = f"# Zoë\nimport random\nfrom helper import say\nprint('\\x1b[2Jhi')\n{FIX}"
    source += "if __name__ == '__main__':\n    input()\n"
    code, _, err = cli("four-generals", save(source.replace("\n", "\r\n"), "Zoë (1).PY", encoding))
    assert (code, err) == (0, "Your program's last output:\n  [2Jhi\n")
    assert not Path("__pycache__").exists()


@pytest.mark.parametrize(
    ("statement", "message"),
    [
        ("pass", "answered None (is a return missing?); allowed: 'attack', 'retreat'"),
        ("return 'ATTACK'", "answered 'ATTACK' (use lower case)"),
        ("return heard[2]", "IndexError: list index out of range"),
        soak("return input('Order?')", "input() has nothing to read"),
        soak("import sys; sys.exit()", "called exit()"),
        ("while True: pass", "look for an endless loop"),
        soak("import random; return random.choice(['attack', 'retreat'])", "to the same inputs"),
        ("seen.append(me); return 'attack' if seen[1:] else 'retreat'", "'attack', then 'retreat'"),
        soak("return set(['attack', 'retreat']).pop()", "the order of a set"),
        soak("while True: print(me)", "look for an endless loop"),
        soak("return decide(me, order, heard)", "RecursionError"),
        soak("return say", "answered '<function say"),
    ],
)
def test_a_mistake_names_the_general_inputs_and_line(
    cli: Cli, monkeypatch: pytest.MonkeyPatch, statement: str, message: str
) -> None:
    if "while" in statement:
        monkeypatch.setattr(runner, "ANSWER_SECONDS", 0.3)
    code, out, err = cli("four-generals", deciding(statement), "--json")
    assert code == 2
    assert re.search(r"my_general.py:6:1: G(\d) in decide\(\1, None, \[\[.*\]\]\): ", err)
    assert message in json.loads(out)["message"]


@pytest.mark.parametrize(
    ("source", "line", "message"),
    [
        ("", 0, "add `def say(me, to, order, heard):`"),
        ("\ndef say(me, to, order, heard)\n", 2, "SyntaxError: expected ':'"),
        soak("\ndef say(me): pass", 2, "write `def say(me, to, order, heard):`"),
    ],
)
def test_incomplete_file_is_reported_with_its_line(cli: Cli, source: str, line: int, message: str) -> None:
    code, out, _ = cli("four-generals", save(source), "--json")
    assert (code, json.loads(out)["line"]) == (2, line)
    assert message in out


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("print('here')", "printed 'here' instead of"),
        soak("print('null')", "printed 'null' instead of"),
        ("print('{}')", "answer null (not undefined)"),
        soak("print('x' * 9999)", "longer than 4,096 bytes"),
        ("1 / 0", "ZeroDivisionError"),
        ("input(); input()", "a newline and a flush"),
        ("import sys; sys.exit(input())", blocks(PAGE, "json")[0].splitlines()[0]),
    ],
)
def test_broken_command_is_reported(
    cli: Cli, monkeypatch: pytest.MonkeyPatch, script: str, message: str
) -> None:
    if "flush" in message:
        monkeypatch.setattr(runner, "ANSWER_SECONDS", 0.1)
    code, _, err = cli("four-generals", "--", sys.executable, "-Sc", script)
    assert code == 2
    assert "G0 in say(0, 1, 'attack', []): " in err
    assert message in err


def test_the_status_line_counts_the_runs(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tui.cli.commands.challenge._PROGRESS_RUNS", 40)
    shown: list[str] = []
    monkeypatch.setattr("tui.cli.commands.output.show_progress", shown.append)
    cli("four-generals", save(OM1))
    assert shown == ["40 runs checked...", "80 runs checked..."]


@pytest.mark.usefixtures("cli")
def test_a_check_can_be_cancelled_while_it_waits() -> None:
    file = deciding("open('waiting', 'w').close()\n    while True: pass")
    with pytest.raises(CancelledError):
        runner.check(CHALLENGES["four-generals"], [file], stop=Path("waiting").exists)


@pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals and named pipes")
@pytest.mark.usefixtures("cli")
@pytest.mark.parametrize("ending", soak_except(["error", "SIGINT", "SIGTERM", "SIGHUP"], "SIGTERM"))
def test_no_child_or_grandchild_survives(ending: str) -> None:
    os.mkfifo("alive")
    file = save(
        "import subprocess\npipe = open('alive', 'w')\n"
        "child = subprocess.Popen(['sh', '-c', 'echo started; sleep 30; echo survived'], stdout=pipe)\n"
        "open('go').read()\n"
    )
    os.mkfifo("go")
    # The test runner may have been started with these signals ignored.
    script = (
        "from signal import *; signal(SIGINT, default_int_handler); signal(SIGHUP, SIG_DFL);"
        "from tui.cli.entry import main; main()"
    )
    command = [sys.executable, "-c", script, "challenge", "four-generals", file]
    with (
        subprocess.Popen(command, env={**os.environ, "PYTHONPATH": str(ROOT)}) as game,
        open("alive", "rb") as pipe,
    ):
        assert pipe.readline() == b"started\n"
        if ending == "error":
            save("", "go")
        else:
            game.send_signal(getattr(signal, ending))
        assert pipe.read() == b""  # The pipe closes only when all its writers are gone.
    assert game.returncode == (2 if ending == "error" else 130)
