"""`strategikon challenge`: lists or describes challenges, writes a starter file, or checks a program."""

import re
import signal
from collections.abc import Sequence
from contextlib import ExitStack
from textwrap import fill
from typing import TextIO

from engine.challenge.catalog import CHALLENGES, Challenge
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from levels.lab.report import starter, summary, task
from levels.lab.runner import check
from tui.cli.commands.output import print_json, progress_line

_WIDTH = 79
_PROGRESS_RUNS = 1_000


def is_level(name: str) -> bool:
    """Whether a name stands for a level or its file, rather than for one of the `CHALLENGES`."""
    from levels.format.campaign import shipped

    return name.lower() not in CHALLENGES and (
        name in shipped().all_ids or name.lower().endswith((".toml", ".pack"))
    )


def _orders_levels() -> list[str]:
    """The built-in levels of standing orders, and blank pages. Loading every level would take seconds."""
    from levels.format.campaign import shipped

    sources = (source for chapter in shipped().chapters for source in chapter.sources)
    found = (each for each in sources if re.search(rb"\n(\[\[night]]|\[page])", each.read_bytes()))
    return [each.name.removesuffix(".toml") for each in found]


def find_challenge(name: str) -> Challenge:
    if name.lower() not in CHALLENGES:
        names = ", ".join([*CHALLENGES, *_orders_levels()])
        raise file_error("", f"there is no challenge “{name}”; choose one of: {names}")
    return CHALLENGES[name.lower()]


def list_challenges(*, as_json: bool, out: TextIO) -> int:
    for name, challenge in CHALLENGES.items():
        if as_json:
            print_task(challenge, as_json=True, out=out)
        else:
            print(f"{name:16}{summary(challenge)}", file=out)
    if not as_json:
        print("\nRead a task: strategikon challenge four-generals", file=out)
    return 0


def print_task(challenge: Challenge, *, as_json: bool, out: TextIO) -> int:
    name, paragraphs = challenge.name, task(challenge)
    if as_json:
        print_json({"challenge": name, "summary": summary(challenge), "task": " ".join(paragraphs[1:])}, out)
    else:
        start = f"Get started: strategikon challenge {name} --starter my_general.py"
        print(*(fill(text, _WIDTH) for text in paragraphs), start, sep="\n\n", file=out)
    return 0


def write_starter(challenge: Challenge, file: str, *, as_json: bool, out: TextIO) -> int:
    if not file.lower().endswith(".py"):
        raise file_error(file, "the starter is a Python file, so its name must end in .py")
    try:
        with open(file, "x", encoding="utf-8") as stream:
            stream.write(starter(challenge))
    except FileExistsError:
        raise file_error(file, "already exists; choose another name, or omit --starter to check it") from None
    if as_json:
        print_json({"challenge": challenge.name, "file": clean(file)}, out)
    else:
        shown = clean(f'"{file}"' if " " in file else file)
        print(f"{shown} created. Check it:\n  strategikon challenge {challenge.name} {shown}", file=out)
    return 0


def check_program(
    challenge: Challenge, command: Sequence[str], *, as_json: bool, out: TextIO, err: TextIO
) -> int:
    printed: list[str] = []

    try:
        with progress_line("runs", _PROGRESS_RUNS, err) as progress, interrupt_on_termination():
            result = check(challenge, command, progress, printed=printed.append)
    finally:
        if printed:
            print(*printed, sep="\n  ", file=err)
    if as_json:
        print_json(result.as_object(), out)
    else:
        for text in result.paragraphs():
            # Indented lines contain calls to paste, so they are not wrapped.
            print(text if text.startswith(" ") else fill(text, _WIDTH), file=out)
    return 0 if result.verdict.holds else 1


def interrupt_on_termination() -> ExitStack:
    """Treat `kill` and a closed terminal like Ctrl-C, so that the child process is cleaned up."""
    restore = ExitStack()
    for name in ("SIGTERM", "SIGHUP", "SIGQUIT", "SIGBREAK"):
        if (number := getattr(signal, name, None)) and signal.getsignal(number) == signal.SIG_DFL:
            restore.callback(signal.signal, number, signal.signal(number, signal.default_int_handler))
    return restore
