"""`python host.py FILE SECONDS`: serves a file's `say` and `decide` as JSON lines, with line numbers.

This script runs in the child process. It imports none of the game's packages, whose names a student may use.
"""

import builtins
import faulthandler
import json
import os
import re
import runpy
import sys
import threading
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import cache
from importlib.machinery import SourceFileLoader
from types import FrameType, ModuleType

TYPE_CHECKING = False  # Importing typing would slow every start.
if TYPE_CHECKING:
    from typing import Any, NoReturn

_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep
_TEXT_ENCODING = os.path.join(os.path.dirname(__file__), "../format/io/text_encoding.py")
_decode = runpy.run_path(_TEXT_ENCODING)["decode_lossy"]
_MAIN_ONLY = 'move this code under `if __name__ == "__main__":`'


class _DefinitionError(Exception):
    """`say` or `decide` cannot be called."""


class Host:
    def __init__(self, path: str, seconds: float) -> None:
        self.path, self.seconds, self.folder = path, seconds, os.path.dirname(os.path.abspath(path))
        self.file, self.line, self.deadline = path, 0, float("inf")
        self.source, self.name = "", ""
        self.loading, self.prompted, self.returned = True, False, False
        # Private copies of the pipes keep print() and input() out of the protocol.
        self.requests, self.replies = os.fdopen(os.dup(0), "rb"), os.dup(1)
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)

    def serve(self) -> None:
        threading.Thread(target=self.watch, args=(threading.get_ident(),), daemon=True).start()
        faulthandler.enable(all_threads=False)
        vars(builtins).update(input=self.refuse_input)
        module = None
        for request in map(json.loads, self.requests):
            self.file, self.line, self.deadline = self.path, 0, time.monotonic() + self.seconds
            self.prompted = self.returned = False
            try:
                module = module or self.load()
                self.loading = False
                self.reply(answer=self.call(module, request))
            except BaseException as error:
                import traceback  # Slow to import, and rarely needed.

                # Endless recursion overflows on a `def` line; the frames before it show the call.
                caller = self.locate(list(traceback.walk_tb(error.__traceback__))[:500])
                loading = self.loading or isinstance(error, _DefinitionError)
                self.reply(error=self.explain(error) + caller, loading=loading)
            self.deadline = float("inf")

    def load(self) -> ModuleType:
        with open(self.path, "rb") as file:
            self.source = _decode(file.read())
        # After the standard library, so that a neighbouring random.py cannot break it, but before Strategikon.
        installed = (at for at, entry in enumerate(sys.path) if entry.endswith("-packages"))
        sys.path.insert(next(installed, len(sys.path)), self.folder)
        _decode_imports()
        sys.argv = [self.path]
        module = sys.modules["__general__"] = ModuleType("__general__")
        module.__file__ = self.path
        exec(compile(self.source, self.path, "exec", dont_inherit=True), vars(module))
        return module

    def call(self, module: ModuleType, request: dict[str, object]) -> object:
        self.name = str(request.pop("ask"))
        function: Callable[..., object] | None = getattr(module, self.name, None)
        signature = f"`def {self.name}({', '.join(request)}):`"
        if not callable(function):
            raise _DefinitionError(self.why_missing(module, signature))
        if code := getattr(getattr(function, "__wrapped__", function), "__code__", None):
            if _is_own(code.co_filename):
                self.file, self.line = code.co_filename, code.co_firstlineno
            names = code.co_varnames[: code.co_argcount]
            if set(names) == set(request) and names != tuple(request):
                raise _DefinitionError(f"the parameters are in the wrong order; write {signature}")
        sys.setprofile(self.note_return)
        try:
            return function(*request.values())
        except TypeError as error:
            sys.setprofile(None)
            import inspect

            try:
                inspect.signature(function).bind(*request.values())
            except TypeError:
                raise _DefinitionError(f"wrong parameters; write {signature}") from None
            raise error
        finally:
            sys.setprofile(None)

    def why_missing(self, module: ModuleType, signature: str) -> str:
        from difflib import get_close_matches

        found = re.finditer(r"(?m)^[ \t]*(?:async )?def (\w+)", self.source)
        defined = {each[1].lower(): each for each in found}
        if hasattr(module, self.name):
            return f"{self.name} is not a function; a variable may have replaced {signature}"
        if close := get_close_matches(self.name, defined, 1):
            match = defined[close[0]]
            self.line = self.source.count("\n", 0, match.start()) + 1
            if match[1] != self.name:
                return f"{self.name} is missing; is {match[1]} a typo? Write {signature}"
            if "stdin" not in self.source:
                return f"{self.name} is inside a class, function or `if`; write {signature} without indentation"
        if "json" in self.source and re.search(r"stdin|input\(", self.source):
            return f"{self.name} is missing; {self.as_command()}"
        return f"{self.name} is missing; add {signature}"

    def as_command(self) -> str:
        return f'to check a program that reads JSON lines, write `-- python3 "{self.path}"`'

    def refuse_input(self, _prompt: object = "") -> "NoReturn":
        self.prompted = True
        raise EOFError("input() has nothing to read")

    def note_return(self, frame: FrameType, event: str, _value: object) -> None:
        if event == "return" and _is_own(frame.f_code.co_filename):
            named = frame.f_code.co_name == self.name
            if named or not self.returned:  # A decorator returns later, but did not choose the answer.
                self.file, self.line, self.returned = frame.f_code.co_filename, frame.f_lineno, named

    def locate(self, stack: Iterable[tuple[FrameType, int]]) -> str:
        """Point at the user's innermost frame. In an imported file, return text that names its caller."""
        caller = ""
        for frame, line in stack:
            if _is_own(frame.f_code.co_filename):
                self.file, self.line = frame.f_code.co_filename, line or frame.f_code.co_firstlineno
                if self.file == self.path:
                    caller = f" (called from {self.path}:{self.line})"
        return "" if self.file == self.path else caller

    def explain(self, error: BaseException) -> str:
        text = f"{type(error).__name__}: {error}"[:300].removesuffix(": ")
        match error:
            case _DefinitionError():
                return str(error)
            case SystemExit():
                return (
                    f"the program called exit(); {_MAIN_ONLY if self.loading else 'return an answer instead'}"
                )
            case EOFError() if self.prompted:
                return self.no_input()
            case SyntaxError(filename=str(file)) if _is_own(file):
                self.file, self.line = file, error.lineno or 0
                return f"{type(error).__name__}: {error.msg}"
            case ModuleNotFoundError() if "not a package" not in text:
                return f"{text}; it is neither in your file's folder nor installed for {sys.executable}"
            case ImportError() | AttributeError():
                for name in sys.stdlib_module_names.intersection(re.findall(r"(?:from|module) '(\w+)'", text)):
                    if os.path.isfile(os.path.join(self.folder, f"{name}.py")):
                        return f"{text}; Python's own {name} module hides your {name}.py, so rename that file"
        if text == "BdbQuit":
            return "the debugger cannot run during a check; remove breakpoint(), or use print()"
        return text

    def no_input(self) -> str:
        fix = _MAIN_ONLY if self.loading else "use the function's arguments"
        if self.loading and "json.loads" in self.source:
            fix = self.as_command()
        return f"input() has nothing to read; {fix}"

    def watch(self, thread: int) -> None:
        """Report where an endless loop is, and end it even if the parent process is gone."""
        while time.monotonic() < self.deadline:
            time.sleep(0.05)
        try:
            import traceback

            # The loop is in a frame that lasts, unlike those of the functions that it calls.
            before = dict(traceback.walk_stack(sys._current_frames()[thread]))
            time.sleep(0.05)
            stack = list(traceback.walk_stack(sys._current_frames()[thread]))
            caller = self.locate((frame, line) for frame, line in reversed(stack) if frame in before)
            cause = self.no_input() if self.prompted else "look for an endless loop"
            self.reply(error=f"no answer in {self.seconds:g} s; {cause}{caller}", loading=self.loading)
        finally:
            os._exit(1)

    def reply(self, **fields: object) -> None:
        place = {"file": "" if self.file == self.path else self.file, "line": self.line}
        os.write(self.replies, json.dumps(place | fields, default=_as_json).encode() + b"\n")


@cache
def _is_own(file: str) -> bool:
    """Whether a file is the user's, and not part of Python, an installed package or this script."""
    return file != __file__ and not file.startswith(("<", _STANDARD_LIBRARY)) and "site-packages" not in file


def _decode_imports() -> None:
    """Accept the same encodings in imported files as in the main one."""
    original = SourceFileLoader.source_to_code

    def source_to_code(self: "Any", data: bytes, path: str, *more: "Any", **options: "Any") -> "Any":
        with suppress(SyntaxError, ValueError):
            return original(self, data, path, *more, **options)
        return original(self, _decode(data), path, *more, **options)

    # mypy rejects any assignment to a method, and this signature is narrower than the original.
    SourceFileLoader.source_to_code = source_to_code  # type: ignore[assignment, method-assign]


def _as_json(value: object) -> object:
    return list(value) if isinstance(value, set | frozenset) else repr(value)


if __name__ == "__main__":
    Host(sys.argv[1], float(sys.argv[2])).serve()
