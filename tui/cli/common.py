"""Helpers shared by the entry points: the error type, the data folder and terminal setup."""

import os
import sys
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from levels.store.home import Home
    from tui.app.main import StrategikonApp

NAME = "strategikon"


class CommandError(Exception):
    """An error to print on stderr as one sentence, with exit code 2."""


def no_terminal() -> bool:
    """Whether full-screen mode is unavailable."""
    if sys.platform == "emscripten":
        return False
    streams = (sys.stdin, sys.stdout)
    if any(stream is None or stream.closed or not stream.isatty() for stream in streams):
        return True
    return os.environ.get("TERM", "") == "dumb"


def open_home(student: str = "") -> "Home":
    from levels.store.home import Home

    home = Home.default()
    if student:
        home.student = student
    return home


def prepare_terminal() -> bool | None:
    """Set up key input, before Textual is imported. Returns the app's `ascii` argument."""
    from tui.app.input.terminal import set_escape_delay

    set_escape_delay(os.environ)
    from tui.app.input.terminal import supports_unicode

    return None if supports_unicode(os.environ) else True


def run_app(app: "StrategikonApp") -> int:
    from tui.app.input.terminal import terminal_size

    app.run(size=terminal_size())
    save_on_leaving(app.home)
    return app.return_code or 0


def save_on_leaving(home: "Home") -> bool:
    """Retry what could not be saved, and say so if it is lost. Returns whether all is saved."""
    if problem := home.save_again():
        print(f"{NAME}: your latest work is lost. {problem}", file=sys.stderr)
    return not problem


# Leads from the ID of a retired level to its successor. New games never start the old level.


def current_id(name: str) -> str:
    """Any other name stays as it is."""
    from levels.format.campaign import shipped

    if new := shipped().successors.get(name):
        print(f"{name} is retired, so this is its successor, {new}.", file=sys.stderr)
    return new or name


def note_retired(*names: str) -> None:
    """Name the successor of each retired level that a command is about to use as it is."""
    from levels.format.campaign import shipped

    for name in names:
        if not os.path.exists(name) and (new := shipped().successors.get(name)):
            print(
                f"{name} is retired, but this command still uses it. Its successor is {new}.", file=sys.stderr
            )
