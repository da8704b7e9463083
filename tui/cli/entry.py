"""The entry point: starts the game or runs a command, and turns errors into one line and an exit code.

The argument parser is imported only if there are arguments, so that the game starts faster.
"""

import errno
import gc
import os
import sys
from collections.abc import Sequence
from io import TextIOWrapper
from itertools import pairwise

from tui.app.input.terminal import supports_unicode
from tui.cli.common import NAME, CommandError
from tui.cli.launch import play_game

INTERRUPTED = 130
_LAYERS = ("engine", "levels", "tui")
_SCREENS = ("play", "today", "exam", "present", "host")
"""The commands that open a screen without `--watch`."""


def run(arguments: Sequence[str] | None = None) -> int:
    """Run a command line and return its exit code. This never raises."""
    if sys.stdout is None:
        return _report_error(CommandError("standard output is closed"))
    if os.environ.get("NO_COLOR") == "":
        # According to no-color.org an empty value means unset, but Textual only checks for the variable.
        del os.environ["NO_COLOR"]
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            _set_encoding(stream)
    given = sys.argv[1:] if arguments is None else arguments
    if isinstance(sys.stdout, TextIOWrapper) and _prints_json(given):
        # JSON is UTF-8 whatever the locale (RFC 8259, section 8.1).
        sys.stdout.reconfigure(encoding="utf-8", errors="backslashreplace")
    try:
        code = _run(arguments)
        sys.stdout.flush()
        return code
    except KeyboardInterrupt:
        return INTERRUPTED
    except Exception as error:
        # Windows reports a closed pipe as an invalid argument.
        closed = sys.platform == "win32" and isinstance(error, OSError) and error.errno == errno.EINVAL
        if closed or isinstance(error, BrokenPipeError):
            _drop_output()
            return 0
        code = _report_error(error, as_json="--json" in given)
        try:
            sys.stdout.flush()
        except OSError:
            _drop_output()
        return code


def _prints_json(arguments: Sequence[str]) -> bool:
    flag = "--json" in arguments or "--format=json" in arguments or ("--format", "json") in pairwise(arguments)
    return flag or "schema" in arguments[:1]


def _set_encoding(stream: TextIOWrapper) -> None:
    """Choose an encoding that the stream's reader understands, and an error handler that never fails."""
    if stream.isatty() and not supports_unicode(os.environ):
        from tui.app.look.spelling import ASCII_ERROR_HANDLER

        stream.reconfigure(encoding="ascii", errors=ASCII_ERROR_HANDLER)
    elif sys.platform == "win32" and not stream.isatty():
        # Windows defaults to a legacy code page for files and pipes, but readers expect UTF-8.
        stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    else:
        stream.reconfigure(errors="backslashreplace")


def _drop_output() -> None:
    """Redirect standard output to the null device, since the interpreter flushes it once more at exit."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)


def _run(arguments: Sequence[str] | None) -> int:
    completes = "_STRATEGIKON_COMPLETE" in os.environ
    if not (sys.argv[1:] if arguments is None else arguments) and not completes:
        return play_game()
    from tui.cli.parser import run_command

    return run_command(arguments)


def _report_error(error: Exception, as_json: bool = False) -> int:
    """Print an error, and with `as_json` also as JSON on standard output. Returns the exit code."""
    from engine.simulator.host import SimulatorUnavailableError
    from levels.format.io.errors import LevelErrors, whole_file_error
    from levels.format.io.sanitize import clean

    message = clean(" ".join(str(error).split()), 400) or type(error).__name__
    if isinstance(error, LevelErrors):
        errors = list(error.errors)
    elif isinstance(error, OSError) and error.filename is not None:
        errors = [whole_file_error(str(error.filename), (error.strerror or "cannot be read").lower())]
    elif isinstance(error, OSError):
        errors = [whole_file_error("", f"the output cannot be written: {(error.strerror or message).lower()}")]
        as_json = False
    elif isinstance(error, CommandError):
        errors = [whole_file_error("", message)]
    elif isinstance(error, SimulatorUnavailableError):
        errors = [whole_file_error("", error.in_one_line)]
    else:
        errors = [whole_file_error("", f"something went wrong ({type(error).__name__}): {message}")]
    for each in errors:
        if as_json:
            import json

            print(json.dumps(each.as_object(), ensure_ascii=False))
        if sys.stderr is not None:
            print(each if isinstance(error, LevelErrors) else f"{NAME}: {each}", file=sys.stderr)
    return 2


def _import_lazily() -> None:
    """From now on, load one of our modules only when another first uses a name from it (PEP 810).

    Most commands use a small part of what their modules import, so this saves them a third of their time.
    Module-level code must therefore not rely on the side effects of an import.
    """

    def is_ours(importer: str | None, imported: str, names: object) -> bool:
        return all((each or "").partition(".")[0] in _LAYERS for each in (importer, imported))

    if sys.version_info >= (3, 15):  # The browser has 3.14.
        # The filter also overrides the standard library's own lazy imports, and those of `inspect` are slow.
        import inspect  # noqa: F401

        sys.set_lazy_imports_filter(is_ours)
        sys.set_lazy_imports("all")


def _may_open_screen(arguments: Sequence[str]) -> bool:
    """A screen loads all that it needs before the first key, which must be answered at once."""
    return "--plain" not in arguments and (not arguments or arguments[0] in _SCREENS or "--watch" in arguments)


def main() -> None:
    if not _may_open_screen(sys.argv[1:]):
        _import_lazily()
    # Commands create many objects and little garbage, and what is left at the end need not be collected.
    gc.set_threshold(20_000)
    code = run()
    gc.freeze()
    sys.exit(code)


if __name__ == "__main__":
    main()
