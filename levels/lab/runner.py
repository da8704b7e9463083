"""Checks a program against a challenge. Only the `challenge` command may use this: it runs the program."""

import json
import os
import shutil
import sys
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from contextlib import closing, suppress
from itertools import groupby
from pathlib import Path

from engine.challenge.catalog import CallArguments, Challenge, IllegalAnswerError, Payload, validate_answer
from engine.challenge.search import CancelledError, search
from levels.format.io.errors import LevelError, LevelErrors, file_error
from levels.format.io.files import Unreadable, read_bytes, reason
from levels.format.io.sanitize import clean
from levels.lab.child import MAX_LINE, Child
from levels.lab.report import ChallengeResult, call_text, illegal_text, line_hint, literal
from levels.lab.startup import error_line, error_place, exit_text, short_path, why_no_answer, why_not_started

ANSWER_SECONDS = 5.0
LOG_LINES = 100
_LOG_WIDTH = 300
_EXIT_SECONDS = 1.0
_EXTRA_SECONDS = 0.05
_HASH_SEEDS = ("0", "7")
"""Python orders the set {"attack", "retreat"} differently with these, so relying on its order is caught."""


def check(
    challenge: Challenge,
    command: Sequence[str],
    progress: Callable[[int], None] = lambda runs: None,
    stop: Callable[[], bool] = lambda: False,
    printed: Callable[[str], None] = lambda line: None,
) -> ChallengeResult:
    """Check `command`, which is one Python file or a program with its arguments.

    `progress` gets the number of runs so far. At the end, `printed` gets a heading and the debugging output
    of the failing run or the broken call, or the last lines if nothing failed.

    Raises:
        LevelErrors: the program is broken.
        CancelledError: `stop` returned True.
    """

    def start(seed: str) -> closing[_Program]:
        return closing(_Program(challenge, command, seed, stop))

    def show(heading: str, lines: Sequence[str]) -> None:
        for line in [heading, *lines] if lines else []:
            printed(line)

    try:
        with start(_HASH_SEEDS[0]) as first:
            verdict = search(challenge, first.ask, progress, stop)
            opening = next(iter(verdict.answers))
            if first.outputs[opening] and not verdict.holds:
                with suppress(_BrokenError):  # Ask again, to leave out what the program printed as it started.
                    first.ask(opening)
            first.reject_extra_answers(next(reversed(verdict.answers)))
        _require_same_answers(start, verdict.answers)
    except _BrokenError as error:
        show("Your program's output in this call:", error.output)
        raise
    if verdict.holds:
        show("Your program's last output:", _readable(first.log))
    else:
        lines = []
        for question in verdict.questions():
            if output := first.outputs[question]:
                lines += [f"In {call_text(question)}:", *(f"  {line}" for line in output)]
        show("Your program's output in the failing run:", lines)
    return ChallengeResult(challenge, verdict, first.lines, first.files)


def _require_same_answers(
    start: Callable[[str], closing[_Program]], answers: dict[CallArguments, Payload]
) -> None:
    """Ask a new process in reverse order, which exposes most randomness and state."""

    def repeat(seed: str, pipelined: bool = False) -> tuple[_Program, dict[CallArguments, object]]:
        again: dict[CallArguments, object] = {}
        with start(seed) as program, suppress(_BrokenError):
            for question in reversed(answers) if pipelined else ():
                program.send(question)
            for question in reversed(answers):
                again[question] = program.receive(question) if pipelined else program.ask(question)
        return program, again

    # Sending all questions at once is faster, but mixes up their output. So a failure is repeated slowly.
    fast, fast_answers = repeat(_HASH_SEEDS[1], pipelined=True)
    if fast_answers == answers:
        return
    second, again = repeat(_HASH_SEEDS[1])
    if again != fast_answers:
        cause = "randomness or the clock"
        if again == answers:
            second, again, fast.outputs = fast, fast_answers, {question: [] for question in answers}
    elif repeat(_HASH_SEEDS[0])[1] == answers:
        cause = "the order of a set; sort it first"
    else:
        cause = "state kept between calls, such as a global variable, default argument or random generator"
    question = next(q for q in reversed(answers) if q not in again or again[q] != answers[q])
    after = f"{literal(again[question])} to" if question in again else f"failed ({second.problem}) on"
    problem = f"answered {literal(answers[question])}, then {after} the same inputs"
    raise second.mistake(question, f"{problem}; the likely cause is {cause}")


def _readable(output: Iterable[bytes]) -> list[str]:
    """Safe, short lines, without repetitions."""
    texts = (clean(line.decode(errors="replace").rstrip(), _LOG_WIDTH) for line in output)
    counted = ((text, len(list(same))) for text, same in groupby(texts))
    return [text if count == 1 else f"{text} ({count} times)" for text, count in counted]


class _BrokenError(LevelErrors):
    """A call failed. `output` is what the program printed during it."""

    def __init__(self, error: LevelError, output: Sequence[str]) -> None:
        super().__init__([error])
        self.output = output


class _Program:
    """A running general that speaks JSON lines. It records the place and the output of every answer."""

    def __init__(
        self, challenge: Challenge, command: Sequence[str], seed: str, stop: Callable[[], bool]
    ) -> None:
        self.challenge, self.command, self.stop, name = challenge, command, stop, command[0]
        self.file = name if name.lower().endswith(".py") else ""
        self.lines: dict[CallArguments, int] = {}
        self.files: dict[CallArguments, str] = {}
        self.outputs: dict[CallArguments, list[str]] = {}
        self.log: deque[bytes] = deque(maxlen=LOG_LINES)
        self.problem = ""
        try:
            if self.file:
                read_bytes(name, 0)
                if command[1:]:
                    raise file_error(name, "give one Python file, without arguments")
                host = str(Path(__file__).with_name("host.py"))
                command = [sys.executable, "-PBu", host, name, str(ANSWER_SECONDS)]
            else:  # On Windows, only `which` finds scripts such as npx.cmd.
                command = [shutil.which(name) or os.path.abspath(name), *command[1:]]
            self.child = Child(command, {"PYTHONHASHSEED": seed, "PYTHONIOENCODING": "utf-8"}, self.log)
        except (Unreadable, OSError) as error:
            cause = f"cannot be started: {reason(error)}" if isinstance(error, OSError) else str(error)
            raise file_error(name, why_not_started(self.command, cause)) from None

    def close(self) -> None:
        self.child.close()

    def ask(self, question: CallArguments) -> object:
        self.send(question)
        return self.receive(question)

    def send(self, question: CallArguments) -> None:
        me, to, order, heard = question
        head = {"ask": "decide", "me": me} if to is None else {"ask": "say", "me": me, "to": to}
        self.child.send(json.dumps({**head, "order": order, "heard": heard}))

    def receive(self, question: CallArguments) -> object:
        # The Python host gets extra time, because its own timeout can report the line.
        line = self.child.receive(ANSWER_SECONDS + (5 if self.file else 0), self._raise_if_stopped)
        code = self.child.exit_code() if line == b"" else None
        self.outputs[question] = _readable(self.child.output())
        if line is None:
            raise self.mistake(question, f"no answer in {ANSWER_SECONDS:g} s; {self._why_silent()}")
        if not line:
            raise self.mistake(question, self._why_exited(question, code))
        if len(line) == MAX_LINE and not line.endswith(b"\n"):
            raise self.mistake(question, f"the answer is longer than {MAX_LINE:,} bytes")
        return self._answer(question, line)

    def reject_extra_answers(self, question: CallArguments) -> None:
        """A program that answers twice is out of step, so its answers belong to other questions."""
        if self.file:
            return
        self.child.end_requests()
        if b'"answer"' in (self.child.receive(_EXTRA_SECONDS, self._raise_if_stopped) or b""):
            problem = "the program printed more answers than it was asked for; print one line per question"
            raise self.mistake(question, problem, loading=True)

    def mistake(self, question: CallArguments, problem: str, loading: bool = False) -> _BrokenError:
        self.problem, line = problem, self.lines.get(question, 0)
        message = problem if loading else f"G{question.me} in {call_text(question)}: {problem}"
        error = LevelError(clean(self.files.get(question) or self.file), line, 1 if line else 0, clean(message))
        return _BrokenError(error, self.outputs[question])

    def _answer(self, question: CallArguments, line: bytes) -> object:
        try:
            reply = json.loads(line)
            if type(reply.get("line")) is int:
                self.lines[question] = reply["line"]
                self.files[question] = clean(short_path(str(file))) if (file := reply.get("file")) else ""
            if reply.get("error"):
                raise self.mistake(question, str(reply["error"]), loading=bool(reply.get("loading")))
            return validate_answer(self.challenge, question, reply["answer"])
        except IllegalAnswerError as error:
            self.reject_extra_answers(question)
            problem = illegal_text(error)
        except KeyError, ValueError, AttributeError, RecursionError:
            text = clean(line.decode(errors="replace").strip(), 60)
            shown = repr(text) if text else "an empty line"
            problem = (
                f'printed {shown} instead of {{"answer": ...}}; {self._wrong_command() or line_hint(text)}'
            )
        raise self.mistake(question, problem)

    def _why_silent(self) -> str:
        """Close the input, to distinguish a program that buffers its answer from one that is still busy."""
        self.child.end_input()
        line = self.child.receive(_EXIT_SECONDS, self._raise_if_stopped)
        if line is None:
            return "look for an endless loop, or a slow start"
        if not line:
            return "it waits for more input; answer each line as you read it, with a newline and a flush"
        if not line.endswith(b"\n"):
            return "end each answer with a newline and a flush"
        return "it is slow, or answered only when its input ended; read line by line, and flush each answer"

    def _why_exited(self, question: CallArguments, code: int | None) -> str:
        output = self.outputs[question]
        if code and (place := error_place(output)):
            self.files[question], self.lines[question] = place
        cause = self._wrong_command() or (error_line(output) if code else "")
        if not cause and code == 0 and not self.file:
            cause = "it must keep reading JSON lines, and answer each one"
        return f"{exit_text(code)}; {cause}" if cause else exit_text(code)

    def _wrong_command(self) -> str:
        return why_no_answer(self.command) if len(self.outputs) == 1 and not self.file else ""

    def _raise_if_stopped(self) -> None:
        if self.stop():
            raise CancelledError
