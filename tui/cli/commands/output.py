"""Output shared by the commands: JSON Lines, errors and progress."""

import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import TextIO

from levels.format.io.errors import LevelError
from levels.store.outputs import Outputs
from tui.cli.progress import show_progress, status


def print_json(record: object, out: TextIO) -> None:
    print(json.dumps(record, ensure_ascii=False), file=out)


@contextmanager
def progress_line(noun: str, every: int, err: TextIO) -> Iterator[Callable[[int], None]]:
    """Yield a callback that shows how much has been checked, if `err` is a terminal. Erase it at the end."""
    with status("Working...", err):
        yield lambda done: None if done % every else show_progress(f"{done:,} {noun} checked...")


def print_errors(errors: Iterable[LevelError], as_json: bool, out: TextIO, err: TextIO) -> None:
    for error in errors:
        if as_json:
            print_json(error.as_object(), out)
        else:
            print(error, file=err)


def output_files(err: TextIO) -> Outputs:
    """The writer for a command's files, which says on `err` what it has kept."""
    return Outputs(partial(print, file=err))
