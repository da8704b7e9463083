"""Checks a program against a challenge. Only the `challenge` command may use this: it runs the program."""

import json
import shutil
import sys
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import closing
from pathlib import Path

from engine._challenge.answers import IllegalAnswerError, Question, validated
from engine._challenge.catalog import Challenge
from engine._challenge.search import CancelledError, search
from levels._challenge.child import MAX_LINE, Child
from levels._challenge.report import Result, call_text, illegal_text, literal
from levels.io._file_errors import file_error
from levels.io.errors import LevelError, LevelErrors
from levels.io.files import Unreadable, read_bytes, reason
from levels.io.sanitize import clean

ANSWER_SECONDS = 5.0
LOG_LINES = 100
_HASH_SEEDS = ("0", "7")
"""Python orders the set {"attack", "retreat"} differently with these, so relying on its order is caught."""


def check(
    challenge: Challenge,
    command: Sequence[str],
    progress: Callable[[int], None] = lambda runs: None,
    stop: Callable[[], bool] = lambda: False,
    printed: Callable[[str], None] = lambda line: None,
) -> Result:
    """Check `command`, which is one Python file or a program with its arguments.

    `progress` gets the number of runs so far. At the end, `printed` gets the last lines of debugging output.

    Raises:
        LevelErrors: the program is broken.
        CancelledError: `stop` returned True.
    """
    log: deque[bytes] = deque(maxlen=LOG_LINES)
    try:
        with closing(_Program(challenge, command, _HASH_SEEDS[0], log, stop)) as first:
            verdict = search(challenge, first.ask, progress, stop)
        # Asking a new process in reverse order exposes most randomness and state.
        with closing(_Program(challenge, command, _HASH_SEEDS[1], deque(maxlen=0), stop)) as second:
            for question in reversed(verdict.answers):
                second.send(question)
            for question, before in reversed(verdict.answers.items()):
                if (after := second.receive(question)) != before:
                    raise second.mistake(
                        question,
                        f"answered {literal(before)}, then {literal(after)} to the same inputs; "
                        "do not rely on randomness, the order of a set, or state kept between calls",
                    )
        return Result(challenge, verdict, first.lines)
    finally:
        for line in log.copy():
            printed(clean(line.decode(errors="replace").rstrip()))


class _Program:
    """A running general that speaks JSON lines."""

    def __init__(
        self,
        challenge: Challenge,
        command: Sequence[str],
        seed: str,
        log: deque[bytes],
        stop: Callable[[], bool],
    ) -> None:
        self.challenge, self.stop, name = challenge, stop, command[0]
        self.file = name if name.lower().endswith(".py") else ""
        self.lines: dict[Question, int] = {}
        try:
            if self.file:
                read_bytes(name, 0)
                if command[1:]:
                    raise file_error(name, "give one Python file, without arguments")
                host = str(Path(__file__).with_name("host.py"))
                command = [sys.executable, "-PBu", host, name, str(ANSWER_SECONDS)]
            else:  # On Windows, only `which` finds scripts such as npx.cmd.
                command = [shutil.which(name) or name, *command[1:]]
            self.child = Child(command, {"PYTHONHASHSEED": seed, "PYTHONIOENCODING": "utf-8"}, log)
        except Unreadable as error:
            raise file_error(name, str(error)) from None
        except OSError as error:
            fix = "give a .py file, or a command such as `-- node general.js`"
            raise file_error(name, f"cannot be started: {reason(error)}; {fix}") from None

    def close(self) -> None:
        self.child.close()

    def ask(self, question: Question) -> object:
        self.send(question)
        return self.receive(question)

    def send(self, question: Question) -> None:
        me, to, order, heard = question
        head = {"ask": "decide", "me": me} if to is None else {"ask": "say", "me": me, "to": to}
        self.child.send(json.dumps({**head, "order": order, "heard": heard}))

    def receive(self, question: Question) -> object:
        # The Python host gets extra time, because its own timeout can report the line.
        line = self.child.receive(ANSWER_SECONDS + (5 if self.file else 0), self._raise_if_stopped)
        if line is None:
            fix = "look for an endless loop, and end each answer with a newline and a flush"
            raise self.mistake(question, f"no answer in {ANSWER_SECONDS:g} s; {fix}")
        if not line:
            fix = "" if self.file else "; it must keep reading JSON lines (or give just FILE.py)"
            raise self.mistake(question, f"the program exited without answering{fix}")
        if len(line) == MAX_LINE and not line.endswith(b"\n"):
            raise self.mistake(question, f"the answer is longer than {MAX_LINE:,} bytes")
        try:
            reply = json.loads(line)
            if type(reply.get("line")) is int:
                self.lines[question] = reply["line"]
            if reply.get("error"):
                raise self.mistake(question, str(reply["error"]), loading=bool(reply.get("loading")))
            return validated(self.challenge, question, reply["answer"])
        except IllegalAnswerError as error:
            problem = illegal_text(error)
        except KeyError:
            problem = 'the reply has no "answer"; to send nothing, answer null (not undefined)'
        except (ValueError, AttributeError, RecursionError):
            text = clean(line.decode(errors="replace").strip(), 60)
            problem = f'printed {text!r} instead of {{"answer": ...}}; send other output to standard error'
        raise self.mistake(question, problem)

    def mistake(self, question: Question, problem: str, loading: bool = False) -> LevelErrors:
        line = self.lines.get(question, 0)
        message = problem if loading else f"G{question.me} in {call_text(question)}: {problem}"
        return LevelErrors([LevelError(clean(self.file), line, 1 if line else 0, clean(message))])

    def _raise_if_stopped(self) -> None:
        if self.stop():
            raise CancelledError
