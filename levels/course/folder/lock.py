"""Lets one command at a time change a course."""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from time import sleep
from typing import Final

from levels.course.folder.course_file import Course
from levels.format.io.errors import file_error
from levels.format.io.files import reason, remove_unfinished, try_lock

_POLL_SECONDS: Final = 0.1


@contextmanager
def locked(course: Course, on_wait: Callable[[], object]) -> Iterator[None]:
    """Wait for any other command, and clear away what a killed one has left. The lock ends with its process."""
    with ExitStack() as stack:
        try:
            course.folder.mkdir(parents=True, exist_ok=True)
            descriptor = os.open(course.folder / ".lock", os.O_RDWR | os.O_CREAT, 0o666)
            stack.callback(os.close, descriptor)
            while not try_lock(descriptor):
                on_wait()
                sleep(_POLL_SECONDS)
            # The file has a size only while a command runs, so a normal start need not search the folders.
            for folder, _, _ in course.root.walk() if os.fstat(descriptor).st_size else ():
                remove_unfinished(folder)
            os.ftruncate(descriptor, 1)
            stack.callback(os.ftruncate, descriptor, 0)
        except OSError as error:
            raise file_error(str(course.folder), f"cannot be written: {reason(error)}") from None
        yield
