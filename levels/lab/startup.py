"""Explains why a command did not start, from the files that it names. Nothing here runs a program."""

import os
import re
import shutil
import signal
import sys
from collections.abc import Sequence
from difflib import get_close_matches
from pathlib import Path
from urllib.parse import unquote

from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.text_encoding import decode_lossy

_USAGE = "give a .py file, or a command such as `-- node general.js`"
_INTERPRETERS = {
    **dict.fromkeys((".js", ".mjs", ".cjs"), "node"),
    ".java": "java",
    ".jar": "java -jar",
    ".rb": "ruby",
    ".pl": "perl",
    ".sh": "bash",
    ".go": "go run",
}
_PROGRAMS = (b"\x7fELF", b"\xcf\xfa\xed\xfe")
"""The start of a program for Linux, and for macOS."""
_COMPILED = (".c", ".cc", ".cpp", ".cs", ".hs", ".kt", ".rs", ".ts")


def why_not_started(command: Sequence[str], reason: str) -> str:
    """The cause and its fix. `reason` is the system's message, for when there is nothing better to say."""
    name, path = command[0], Path(command[0])
    if len(command) > 1 and os.path.isfile(whole := " ".join(command)):
        return f'put a file name with spaces in quotes: "{whole}"'
    if name and os.path.isdir(name):
        inside = [file for file in sorted(path.glob("*.py")) if "def decide" in _text(str(file))]
        return "is a folder; " + (f"give the file in it: {_quoted(str(inside[0]))}" if inside else _USAGE)
    if os.path.isfile(name):
        return _wrong_file(name) or reason
    if " " in name and shutil.which(name.split(" ")[0]):
        return f"there is no such file; write a command without quotes: `-- {name}`"
    if len(command) > 1 and not os.path.dirname(name) and not path.suffix:
        other = f"; try {name}3" if shutil.which(f"{name}3") else ""
        return f"this command is not installed, or not on your PATH{other}"
    files = os.listdir(path.parent) if os.path.isdir(path.parent) and os.access(path.parent, os.R_OK) else []
    longer = sorted(file for file in files if name and file.startswith(f"{path.name}."))
    if close := longer or get_close_matches(path.name, files, 1, 0.75):
        return f"there is no such file; did you mean {_quoted(str(path.parent / close[0]))}?"
    return f"there is no such file; {_USAGE}"


def why_no_answer(command: Sequence[str]) -> str:
    """A mistake in the command that explains why it gave no first answer, or ""."""
    name = command[0]
    if os.path.isfile(name) and not os.path.dirname(name) and (other := shutil.which(name)):
        return f"that was {other}; to start your own file, write ./{name}"
    for file in command:
        text = _text(file)
        reads_json = "json" in text and ("stdin" in text or "input(" in text)
        if Path(name).name.startswith(("py", "uv")) and "def decide" in text and not reads_json:
            return f"{file} does not read JSON lines, so give just {_quoted(file)}, without `{name}`"
        if "\r\n" in text and (file.endswith(".sh") or text.partition("\n")[0].endswith("sh\r")):
            return f"{file} has Windows line endings; save it with LF"
    return _wrong_shebang(name)


def _wrong_file(name: str) -> str:
    path, text = Path(name), _text(name)
    suffix = path.suffix.lower()
    if suffix == ".py":  # It was read, not started.
        return ""
    if suffix == ".ipynb":
        return "is a notebook; copy say and decide into a .py file"
    if ".py." in path.name.lower() or ("def decide(me, order, heard):" in text and text[:2] != "#!"):
        return f"the name of a Python file must end in .py; rename it to {path.name.split('.')[0]}.py"
    if suffix in _COMPILED:
        return "is source code; compile it, and give the program, such as `-- ./general`"
    if suffix == ".class":
        return f"needs Java: `-- java -cp {_quoted(str(path.parent))} {path.stem}`"
    if suffix in _INTERPRETERS and text[:2] != "#!":
        return f"needs the command that runs it: `-- {_INTERPRETERS[suffix]} {_quoted(name)}`"
    if text.startswith("#!") or _start(name).startswith(_PROGRAMS):
        if sys.platform == "win32":
            return f"Windows cannot start this file; {_USAGE}"
        if not os.access(name, os.X_OK):
            return f"is not executable; run `chmod +x {_quoted(name)}`"
        return _wrong_shebang(name)
    return f"is not a program for this system, and has no #! line; {_USAGE}"


def _wrong_shebang(name: str) -> str:
    line = _text(name).partition("\n")[0]
    if not line.startswith("#!"):
        return ""
    if read_bytes(name, 1) != b"#!":
        return "a byte-order mark hides its #! line; save it as UTF-8 without BOM"
    if line.endswith("\r"):
        return "its #! line has a Windows line ending; save it with LF"
    words = [word for word in line[2:].split() if not word.startswith("-")]
    for program in words[: 2 if words and words[0].endswith("/env") else 1]:
        if not shutil.which(program):
            return f"its #! line names {program}, which is not installed"
    return ""


def _start(file: str) -> bytes:
    try:
        return read_bytes(file, 100_000)
    except Unreadable:
        return b""


def _text(file: str) -> str:
    return decode_lossy(_start(file))


def _quoted(name: str) -> str:
    return f'"{name}"' if " " in name else name


# Reads the cause and place of a crash from a program's exit code and standard error.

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
