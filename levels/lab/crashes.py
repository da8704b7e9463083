"""Reads the cause and place of a crash from a program's exit code and standard error."""

import os
import re
import signal
from collections.abc import Sequence
from urllib.parse import unquote

_SIGNALS = {
    "SIGSEGV": "a segmentation fault: look for a bad pointer or index, or endless recursion",
    "SIGABRT": "aborted: look for a failed assertion or an uncaught exception",
    "SIGFPE": "an arithmetic error: look for a division by zero",
    "SIGKILL": "killed: it may have run out of memory",
}
_WINDOWS = {0xC0000005: "SIGSEGV", 0xC00000FD: "SIGSEGV", 0xC0000094: "SIGFPE"}
_PLACES = (
    r'File "(.+?)", line (\d+)',  # Python
    r" at (.+?) line (\d+)",  # Perl
    r"\((?:file://)?([^()]+?):(\d+)(?::\d+)?\)",  # Java and Node stack frames
    r"^\s*(?:at )?(?:file://)?(.+?):(?: line | )?(\d+)\b",  # Compilers, shells, Node, Ruby and Go
    r"\s(\S+?):(\d+)\b",  # C assertions and Rust
)
_LIBRARY = re.compile(
    r"(?i)[\\/](lib[\\/]python[\d.]+|python[\d.]*[\\/]lib|site-packages|node_modules"
    r"|levels[\\/]lab)[\\/]"
)
_CAUSE = re.compile(r"^[\w.]*(Error|Exception)\b|\berror:|\bAssertion\b")


def exit_text(code: int | None) -> str:
    """How a program ended. `code` is None if it is still running."""
    if code is None:
        return "the program closed its standard output"
    # A shell reports its child's signal as 128 plus the number.
    names = {number: each.name for each in signal.Signals for number in (-each, 128 + each)} | _WINDOWS
    if name := names.get(code):
        return f"the program crashed with {name}" + (f" ({_SIGNALS[name]})" if name in _SIGNALS else "")
    return f"the program exited with code {code}" if code else "the program exited without answering"


def error_line(output: Sequence[str]) -> str:
    """The line of a stack trace or compiler message that names the error, or ""."""
    lines = [line.strip() for line in _innermost_first(output)]
    named = [*filter(_CAUSE.search, lines), *(line for line in lines if error_place([line]))]
    return named[0] if named else ""


def error_place(output: Sequence[str]) -> tuple[str, int] | None:
    """The innermost line of the user's own files that a stack trace or compiler message names."""
    for line in _innermost_first(output):
        for pattern in _PLACES:
            found = re.search(pattern, unquote(line) if "file://" in line else line)
            if found and os.path.isfile(found[1]) and not _LIBRARY.search(found[1]):
                return short_path(found[1]), int(found[2])
    return None


def short_path(file: str) -> str:
    return file.removeprefix(os.getcwd() + os.sep)


def _innermost_first(output: Sequence[str]) -> Sequence[str]:
    return output[::-1] if any("most recent call last" in line for line in output) else output
