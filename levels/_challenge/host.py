"""`python host.py FILE SECONDS`: serves a file's `say` and `decide` as JSON lines, with line numbers.

This script runs in the child process and imports only the standard library.
"""

import json
import os
import sys
import threading
import time
from collections.abc import Callable, Iterable
from types import FrameType, ModuleType


class Host:
    def __init__(self, path: str, seconds: float) -> None:
        self.path, self.seconds = path, seconds
        self.line, self.deadline = 0, float("inf")
        # Private copies of the pipes keep print() and input() out of the protocol.
        self.requests, self.replies = os.fdopen(os.dup(0), "rb"), os.dup(1)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)

    def serve(self) -> None:
        threading.Thread(target=self.watch, args=(threading.get_ident(),), daemon=True).start()
        module = None
        for request in map(json.loads, self.requests):
            self.line, self.deadline = 0, time.monotonic() + self.seconds
            try:
                module = module or self.load()
                self.reply(answer=self.call(module, request))
            except BaseException as error:
                import traceback  # Slow to import, and rarely needed.

                # Endless recursion overflows on a `def` line; the frames before it show the call.
                self.locate(list(traceback.walk_tb(error.__traceback__))[:500])
                self.reply(error=self.explain(error), loading=module is None)
            self.deadline = float("inf")

    def load(self) -> ModuleType:
        with open(self.path, "rb") as file:
            raw = file.read()
        source = raw.decode("utf-16" if raw[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", "replace")
        # Last on the path, so that a neighbouring random.py cannot hide the standard library's.
        sys.path.append(os.path.dirname(os.path.abspath(self.path)))
        sys.argv = [self.path]
        module = sys.modules["__general__"] = ModuleType("__general__")
        module.__file__ = self.path
        exec(compile(source, self.path, "exec"), vars(module))
        return module

    def call(self, module: ModuleType, request: dict[str, object]) -> object:
        name = str(request.pop("ask"))
        function: Callable[..., object] | None = getattr(module, name, None)
        signature = f"def {name}({', '.join(request)}):"
        if not callable(function):
            raise NameError(f"{name} is missing; add `{signature}`")
        sys.setprofile(self.note_return)
        try:
            return function(*request.values())
        except TypeError as error:
            if error.__traceback__ and error.__traceback__.tb_next:
                raise
            self.line = function.__code__.co_firstlineno
            raise TypeError(f"wrong parameters; write `{signature}`") from None
        finally:
            sys.setprofile(None)

    def note_return(self, frame: FrameType, event: str, _value: object) -> None:
        if event == "return" and frame.f_code.co_filename == self.path:
            self.line = frame.f_lineno

    def locate(self, stack: Iterable[tuple[FrameType, int]]) -> None:
        for frame, line in stack:
            if frame.f_code.co_filename == self.path:
                self.line = line or frame.f_code.co_firstlineno

    def explain(self, error: BaseException) -> str:
        if isinstance(error, SystemExit):
            return "the program called exit(); return an answer instead"
        if isinstance(error, EOFError):
            return "input() has nothing to read; use the function's arguments"
        if isinstance(error, SyntaxError) and error.filename == self.path:
            self.line = error.lineno or 0
            return f"{type(error).__name__}: {error.msg}"
        return f"{type(error).__name__}: {error}"[:300].removesuffix(": ")

    def watch(self, thread: int) -> None:
        """Report where an endless loop is, and end it even if the parent process is gone."""
        while time.monotonic() < self.deadline:
            time.sleep(0.05)
        try:
            import traceback

            self.locate(reversed(list(traceback.walk_stack(sys._current_frames()[thread]))))
            self.reply(error=f"no answer in {self.seconds:g} s; look for an endless loop")
        finally:
            os._exit(1)

    def reply(self, **fields: object) -> None:
        text = json.dumps({"line": self.line, **fields}, default=_as_json)
        os.write(self.replies, text.encode() + b"\n")


def _as_json(value: object) -> object:
    return list(value) if isinstance(value, set | frozenset) else repr(value)


if __name__ == "__main__":
    Host(sys.argv[1], float(sys.argv[2])).serve()
