"""Writes one Python function of a `Frame`, line by line, and compiles it.

The text has only the compiler's own words. Everything that comes from a level or a player (a name, a string, a
number) is put in a numbered global by `constant`, so no input can become code. The line `x = y[0]` becomes:

    frame.line = k1
    if frame.left < 1: frame.charge(1)
    t1 = get(k2)
    frame.left -= 4
    t2 = t1[k3]
    names[k4] = frame.assigned[k4] = t2
    if frame.logs_all: frame.note()
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from types import CodeType, FunctionType
from typing import Any, Final

from engine.language.run.call_frame import Frame

_BUILTINS: Final = {each.__name__: each for each in (int, len, str, type)}
"""The only built-ins that a generated function can use."""


class FunctionWriter:
    """Collects the lines of a function, and the values that they use.

    Attributes:
        cost: the operations that are not yet charged. They are subtracted together, before the next line that
            can fail, branch or look at `Frame.left`.
    """

    def __init__(self) -> None:
        self._lines = ["def run(frame):", " names = frame.names", " get = names.get"]
        self._indent = " "
        self._globals: dict[str, Any] = {"__builtins__": _BUILTINS}
        self._temporaries = 0
        self.cost = 0

    def constant(self, value: object) -> str:
        """Stores a value in a new global of the function, and returns that global's name."""
        name = f"k{len(self._globals)}"
        self._globals[name] = value
        return name

    def write(self, line: str, is_safe: bool = False) -> None:
        """Add a line. If it `is_safe`, the `cost` can wait until after it."""
        if not is_safe:
            self._charge()
        self._lines.append(self._indent + line)

    def _charge(self) -> None:
        if self.cost:
            self._lines.append(f"{self._indent}frame.left -= {self.cost}")
            self.cost = 0

    def temporary(self, expression: str, is_safe: bool = False) -> str:
        """Write a line that assigns an expression to a temporary variable, and return that variable's name."""
        self._temporaries += 1
        name = f"t{self._temporaries}"
        self.write(f"{name} = {expression}", is_safe)
        return name

    def call(self, function: Callable[..., Any], *arguments: str) -> str:
        return self.temporary(f"{self.constant(function)}({', '.join(arguments)})")

    def free_temporaries(self) -> None:
        """Let the next lines reuse the names of the temporary variables."""
        self._temporaries = 0

    @contextmanager
    def block(self, heading: str) -> Iterator[None]:
        self.write(heading)
        self._indent += " "
        yield
        self._charge()
        self._indent = self._indent[1:]

    def function(self) -> Callable[[Frame], Any]:
        self._charge()
        # Python tunes a code object to the globals that it meets, so each function gets a copy.
        return FunctionType(_compiled("\n".join(self._lines)).replace(), self._globals)


@lru_cache(maxsize=1_000)
def _compiled(source: str) -> CodeType:
    """Compiles the source of one function to its code object.

    Code that differs only in its names and constants has the same source, and is compiled once.
    """
    module = compile(source, "<standing orders>", "exec")
    return next(each for each in module.co_consts if isinstance(each, CodeType))
