"""`strategikon challenge` names the real cause of a failure, and shows only the output that belongs to it."""

import re
import shlex
import shutil
import sys
from pathlib import Path

import pytest

from engine.challenge.catalog import CHALLENGES, CallArguments, IllegalAnswerError, validate_answer
from levels.lab import host, runner
from levels.lab.report import answer_hint, line_hint
from levels.lab.startup import error_line, error_place, exit_text
from tests.soak import soak
from tests.tui.cli.challenge_helpers import FIX, FORGETFUL, OM1, SAY, Cli, cli, deciding, save

__all__ = ["cli"]

posix = pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX shell")
DECIDE = "def decide(me, order, heard):\n    "
ANSWER = """echo '{"answer": "attack"}'"""
LOOP = f"while read -r line; do {ANSWER}; done\n"


def error(cli: Cli, *command: str) -> str:
    code, _, err = cli("four-generals", *command)
    assert code == 2
    return err.splitlines()[-1]


def script(source: str, name: str = "general") -> str:
    Path(save(source, name)).chmod(0o755)
    return name


@pytest.mark.parametrize(
    ("source", "line", "cause"),
    [
        (SAY + FIX.replace("decide", "deside"), 5, "is deside a typo?"),
        (SAY + FIX.replace("order, heard", "heard, order"), 5, "wrong order"),
        ("class General:\n    def say(self, me, to, order, heard): pass", 2, "inside a class"),
        (f"{SAY}async {FIX}", 5, "not async def"),
        soak(f"{SAY}{DECIDE}yield 'attack'", 5, "not yield"),
        (f"import functools\n{SAY}@functools.cache\n{FIX}", 6, "unhashable type: 'list'"),
        soak(f"import enum\nO = enum.Enum('O', 'A')\n{SAY}{DECIDE}return O.A", 8, "enum's value"),
        soak(f"{OM1}exit()", 8, "move this code under"),
        soak("input()", 1, "move this code under"),
        soak("import json\nwhile True: json.loads(input())", 2, '-- python3 "my_general.py"'),
        soak("import nowhere", 1, "nor installed"),
        soak(f"{SAY}{DECIDE}import ctypes; ctypes.string_at(0)", 6, "SIGSEGV"),
    ],
)
def test_python_error_is_reported_with_its_line(cli: Cli, source: str, line: int, cause: str) -> None:
    message = error(cli, save(source))
    assert message.startswith(f"my_general.py:{line}:1: ")
    assert cause in message


@pytest.mark.parametrize(
    ("module", "source", "expected"),
    [
        ("engine", f"{DECIDE}return heard[5]", r"engine.py:2:1: G1 in .*IndexError"),
        ("helper", "\ndef decide(:", "helper.py:2:1: SyntaxError"),
        soak("helper", "\n1 / 0", r"helper.py:2:1: ZeroDivisionError.*called from my_general.py:1"),
        soak("queue", FIX, "my_general.py:1:1: .*hides your queue.py"),
    ],
)
def test_error_in_an_imported_file_is_located(cli: Cli, module: str, source: str, expected: str) -> None:
    save(source, f"{module}.py", "utf-16")
    assert re.match(expected, error(cli, save(f"from {module} import decide\n{SAY}")))


@pytest.mark.soak
def test_a_decision_names_its_file_and_not_its_decorator(cli: Cli) -> None:
    save(FORGETFUL, "helper.py")
    out = cli("four-generals", save("from helper import *\nf = decide\ndecide = lambda *a: f(*a)"))[1]
    assert "G1 decides retreat (helper.py, line 7)" in out


@pytest.mark.soak
@pytest.mark.parametrize(
    ("statement", "cause"),
    [
        soak("import random; return random.choice(['attack', 'retreat'])", "cause is randomness"),
        soak("return set(['attack', 'retreat']).pop()", "cause is the order of a set"),
        ("seen += heard[0]; return {'attack': 'attack'}[seen[0]]", r"failed \(KeyError.*cause is state"),
    ],
)
def test_nondeterministic_answers_report_the_cause(cli: Cli, statement: str, cause: str) -> None:
    assert re.search(cause, error(cli, deciding(statement)))


@pytest.mark.soak
def test_a_prompt_in_an_endless_loop_prints_little(cli: Cli, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(runner, "ANSWER_SECONDS", 0.3)
    source = "while True:\n    try: input('Order? ')\n    except EOFError: print('Try again')"
    err = cli("four-generals", save(source))[2]
    assert "input() has nothing to read" in err
    assert "say(" not in err
    assert len(err) < 500


def test_only_the_failing_run_is_printed(cli: Cli) -> None:
    source = "print('loading')\ndef say(*a): print('say', a); return a[2]\n"
    source += "def decide(*a): print('decide', a, end=''); return 'retreat'"
    _, out, err = cli("four-generals", save(source))
    heading, *lines = err.splitlines()
    calls = [line.removeprefix("  In ").removesuffix(":") for line in lines[::2]]
    assert heading == "Your program's output in the failing run:"
    assert [line.strip().replace(" (", "(") for line in lines[1::2]] == calls
    assert calls[:3] == [f"say(0, {to}, 'attack', [])" for to in (1, 2, 3)]
    assert calls[9:] == re.findall(r"decide\(.*", out)


def test_only_the_broken_call_is_printed(cli: Cli) -> None:
    err = cli("four-generals", deciding("print('I am', me); return ['attack'][me == 3]"))[2]
    assert err.splitlines()[:-1] == ["Your program's output in this call:", "  I am 3"]


def test_signatures_are_explained(cli: Cli) -> None:
    cli("three-seals", "--starter", "general.py")
    assert 'retreat:0:1 is the chain ["retreat", 0, 1]' in cli("three-seals", "general.py")[1]


@pytest.mark.parametrize(
    ("file", "source", "command", "cause"),
    [
        ("general.py", OM1, ".", "is a folder; give the file in it: general.py"),
        ("general.py", OM1, "general", "did you mean general.py?"),
        ("general.py", OM1, "genral.py", "did you mean general.py?"),
        ("general.py.txt", OM1, "general.py", "did you mean general.py.txt?"),
        ("general.py.txt", "", "general.py.txt", "rename it to general.py"),
        ("my general.py", OM1, "my general.py", 'in quotes: "my general.py"'),
        ("general.py", OM1, "python -u general.py", "put -- before the command"),
        ("general.js", "", "nodde general.js", "not installed"),
        ("General.java", "", "General.java", "`-- java General.java`"),
        ("General.class", "", "General.class", "`-- java -cp . General`"),
        ("general.c", "", "general.c", "compile it"),
        pytest.param("general", f"#!/bin/sh\n{LOOP}", "./general", "chmod +x ./general", marks=posix),
        pytest.param("general.sh", LOOP, "'sh general.sh'", "without quotes", marks=posix),
        pytest.param("general.sh", f"{LOOP[:-1]}\r\n", "sh general.sh", "Windows line endings", marks=posix),
    ],
)
def test_wrong_command_is_diagnosed(cli: Cli, file: str, source: str, command: str, cause: str) -> None:
    save(source, file)
    assert cause in error(cli, *shlex.split(command))


@pytest.mark.parametrize("ending", ["", soak("print('testing')")])
def test_python_is_not_needed_as_the_command(cli: Cli, ending: str) -> None:
    assert "give just my_general.py" in error(cli, sys.executable, save(OM1 + ending))


@posix
@pytest.mark.parametrize(
    ("source", "cause"),
    [
        (LOOP, "has no #! line"),
        ("#!/bin/sh\r\n", "Windows line ending"),
        ("\ufeff#!/bin/sh\n", "byte-order mark"),
        ("#!/bin/nowhere\n", "names /bin/nowhere"),
        ("#!/usr/bin/env nowhere\n", "names nowhere"),
        ("#!/bin/sh\nkill -SEGV $$", "crashed with SIGSEGV"),
        ("#!/bin/sh\nexit 3", "exited with code 3"),
        ("#!/bin/sh\nnowhere", "general:2:1: "),
        (f"#!/bin/sh\nwhile read -r line; do {ANSWER}; {ANSWER}; done", "more answers than"),
    ],
)
def test_broken_script_is_diagnosed(cli: Cli, source: str, cause: str) -> None:
    assert cause in error(cli, script(source))


@posix
def test_local_script_runs_and_may_ignore_eof(cli: Cli) -> None:
    assert cli("three-generals", script(f"#!/bin/sh\nwhile :; do read -r line; {ANSWER}; done"))[0] == 1
    assert "write ./true" in error(cli, script(f"#!/bin/sh\n{LOOP}", "true"))


@posix
@pytest.mark.parametrize(
    ("source", "cause"),
    [
        (f"cat >/dev/null; {ANSWER}", "only when its input ended"),
        ("printf '{}'; cat >/dev/null", "end each answer with a newline"),
        soak("while :; do :; done", "endless loop"),
    ],
)
def test_command_without_output_is_diagnosed(
    cli: Cli, monkeypatch: pytest.MonkeyPatch, source: str, cause: str
) -> None:
    monkeypatch.setattr(runner, "ANSWER_SECONDS", 0.05)
    assert cause in error(cli, "--", "sh", "-c", source)


@pytest.mark.parametrize(
    ("program", "file", "source", "cause"),
    [
        (sys.executable, "a b.py", "import json\njson.loads('x')", "JSONDecodeError"),
        soak("node", "a b.js", "\nnull.x", "TypeError"),
        soak("node", "a b.mjs", "\nnull.x", "TypeError"),
        soak("perl", "a b.pl", "\ndie 'oops'", "oops"),
        soak("java", "G.java", "class G { public static void main(String[] a) {\na[0] = null; } }", "Bounds"),
    ],
)
def test_error_location_is_read_from_the_stack_trace(
    cli: Cli, program: str, file: str, source: str, cause: str
) -> None:
    if not shutil.which(program):
        pytest.skip(f"{program} is not installed")
    assert re.match(f"{file}:2:1: .*{cause}", error(cli, program, save(source, file)))


def test_debug_output_is_not_mistaken_for_the_cause() -> None:
    output = ["round 1: 2 votes", "heard (a:1)"]
    assert (error_line(output), error_place(output)) == ("", None)
    assert "SIGSEGV" in exit_text(0xC0000005)


@pytest.mark.parametrize(
    ("answer", "hint"),
    [
        ("attack", "a list of chains"),
        (["attack", 0, 1], "a list of chains"),
        ([["attack", "0", "1"]], "the numbers of its signers"),
        ([["attack", 0]], "end with your own number"),
        ([["attack", 1]], "needs 2 signatures"),
        ([["attack", 1, 1]], "already signed"),
        ([["retreat", 0, 1]], "cannot forge"),
    ],
)
def test_invalid_chain_gets_a_hint(answer: object, hint: str) -> None:
    question = CallArguments(1, 2, None, (((("attack", 0),), None, None),))
    with pytest.raises(IllegalAnswerError) as raised:
        validate_answer(CHALLENGES["three-seals"], question, answer)
    assert hint in answer_hint(raised.value)


@pytest.mark.parametrize(
    ("line", "hint"),
    [
        ("{", "one line"),
        ("attack", "JSON object"),
        ("{ answer: 1 }", "double quotes"),
        ("hi", "standard error"),
    ],
)
def test_invalid_answer_line_gets_a_hint(line: str, hint: str) -> None:
    assert hint in line_hint(line)


def test_a_crash_is_never_located_in_the_host_script():
    assert error_place([f'  File "{host.__file__}", line 70, in load']) is None
