"""Opens a file in the player's own editor."""

import os
import shlex
import shutil
import signal
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from levels.format.io.files import reason

_DEFAULTS = ("nano", "vim", "vi")


def edit_file(path: Path) -> str:
    """Waits until the editor ends. Returns what went wrong, or ""."""
    is_windows = os.name == "nt"
    default = "notepad" if is_windows else next(filter(shutil.which, _DEFAULTS), "")
    editor = os.environ.get("VISUAL", "").strip() or os.environ.get("EDITOR", "").strip() or default
    remedy = f"Set EDITOR, or open {path} yourself."
    if not editor:
        return f"No editor was found. {remedy}"
    try:
        with _interrupts_ignored():
            subprocess.run([*_command(editor, is_windows), path], check=False)
    except (OSError, ValueError) as error:
        why = reason(error) if isinstance(error, OSError) else error
        return f"Cannot start “{editor}”: {why}. {remedy}"
    return ""


def _command(editor: str, is_windows: bool) -> list[str]:
    if shutil.which(editor):  # A path with spaces needs no quotes.
        words = [editor]
    elif is_windows:
        # This mode keeps backslashes, but also the quotes.
        words = [each[1:-1] if each[0] in "\"'" else each for each in shlex.split(editor, posix=False)]
    else:
        words = shlex.split(editor)
    program = os.path.expanduser(words[0])
    # Windows would find only an .exe by itself, and not code.cmd.
    return [shutil.which(program) or program, *words[1:]]


@contextmanager
def _interrupts_ignored() -> Iterator[None]:
    """The terminal sends Ctrl+C to the game as well as to the editor, which would inherit `SIG_IGN`."""
    names = ("SIGINT", "SIGQUIT") if threading.current_thread() is threading.main_thread() else ()
    numbers = (getattr(signal, name) for name in names if hasattr(signal, name))
    handlers = {number: signal.signal(number, lambda *_: None) for number in numbers}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
