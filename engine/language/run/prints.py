"""Computes what a handler prints, by running it again for display.

A search never evaluates the arguments of `print`, unless they call a helper or change a value. Here they get
a frame of their own, so that not even an error in one changes what the handler does.
"""

import ast
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final, NamedTuple

from engine.language.library import OPERATORS, Misuse
from engine.language.parse.syntax import Code, CodeError, Print
from engine.language.readable import readable
from engine.language.run.call_frame import Frame, Stop
from engine.language.run.cells import without_cells
from engine.language.run.compiler import value_of
from engine.language.run.interpreter import run_statements
from engine.language.run.machine import Variables
from engine.language.run.typed_machine import TypedMachine
from engine.language.values import size_of

MAX_LINES: Final = 20
MAX_CHARACTERS: Final = 300
"""The most lines of output of one handler, and the most characters of one `print`."""


class Printed(NamedTuple):
    """A line of output. `at` is the index of its `print` among all the statements of `TypedMachine.effects`."""

    at: int
    line: int
    text: str


def printed(
    machine: TypedMachine, process: int, state: Variables, event: str, given: Mapping[str, Any]
) -> list[Printed]:
    """What a handler prints if no crash interrupts it. The texts have only printable characters."""
    code, names = machine.scope(process, state, event, given)
    if code is None or not any(hasattr(node, "print") for node in code.nodes):
        return []
    frame = _PrintingFrame(code, names)
    with suppress(CodeError):
        run_statements(frame)
    ran = len(machine.effects(process, state, event, given)[0])  # A wrong `send` ends it earlier.
    # A loop that runs out of work leaves nothing in the log, so its output goes with the error.
    found = [each._replace(at=min(each.at, len(frame.log))) for each in frame.output]
    found = [each for each in found if each.at < ran]
    if len(found) > MAX_LINES:
        found[MAX_LINES:] = [found[MAX_LINES]._replace(text="(more output is left out)")]
    return found


class _PrintingFrame(Frame):
    """A frame that evaluates each `print`, and collects its lines as its `output`."""

    def __init__(self, code: Code, names: dict[str, Any]) -> None:
        super().__init__(code, names, None)
        self.output: list[Printed] = []

    def show(self, call: Print, values: tuple[Any, ...] | None) -> None:
        if len(self.output) > MAX_LINES:
            return
        try:
            with Frame(self.code, without_cells(self), None) as frame:
                text = _Printer(call, frame).text(values)
        except CodeError as error:
            text = f"(error in print: {error})"
        except RecursionError, Stop:
            text = "(error in print: this cannot be computed here: assign it to a variable first)"
        if len(text) > MAX_CHARACTERS:
            text = text[:MAX_CHARACTERS] + "..."
        lines = (
            "".join(c if c.isprintable() else ascii(c)[1:-1] for c in each)
            for each in text.expandtabs().split("\n")
        )
        self.output += (Printed(len(self.log) - 1, self.log[-1].line, each) for each in lines)


class _Printer:
    """Evaluates the arguments of one `print`, in which more of Python's text formatting is allowed."""

    def __init__(self, call: Print, frame: Frame) -> None:
        self._call, self._check, self._frame = call.call, call.check, frame

    def text(self, values: tuple[Any, ...] | None) -> str:
        if values is None:
            values = tuple(item for each in self._call.args for item in self._spread(each))
        options = {each.arg: self._value(each.value) for each in self._call.keywords if each.arg != "file"}
        sep, end = options.get("sep"), options.get("end")
        texts = map(self._text, values[: MAX_CHARACTERS + 2])
        text = (" " if sep is None else self._text(sep)).join(texts)
        return text if end is None else (text + self._text(end)).removesuffix("\n")

    def _spread(self, node: ast.expr) -> Any:
        if isinstance(node, ast.Starred):
            return self._frame.items(self._value(node.value))
        return [self._value(node)]

    def _text(self, value: Any, is_repr: bool = False) -> str:
        self._frame.charge(size_of(value))
        text = value if isinstance(value, str) and not is_repr else readable(value, quotes=True)
        return text[: MAX_CHARACTERS + 1]

    def _value(self, node: ast.expr) -> Any:
        match node:
            case ast.Constant(str() | float() as constant):
                return constant
            case ast.JoinedStr(parts):
                return self._text("".join(map(self._value, parts)))
            case ast.FormattedValue(inner, conversion, form):
                value, spec = self._value(inner), self._value(form) if form else ""
                if re.search(r"\d{4}", spec):
                    raise Misuse("this format is too wide: use a width below 1000")
                if conversion != -1 or not isinstance(value, int | float):
                    value = self._text(value, is_repr=conversion in (ord("r"), ord("a")))
                return format(value, spec)
            case ast.Call(ast.Name("str" | "repr" as name), [inner], []):
                return self._text(self._value(inner), is_repr=name == "repr")
            case ast.Call(ast.Attribute(ast.Constant(str(sep)), "join"), [items], []):
                return self._text(self._text(sep).join(self._frame.items(self._value(items))))
            case ast.Call(ast.Attribute(ast.Constant(str()), "format")) | ast.BinOp(
                ast.Constant(str()), ast.Mod()
            ):
                raise Misuse('there is no .format or % for text here: write an f-string, as in f"term {term}"')
            case ast.IfExp(test, then, otherwise):
                return self._value(then if self._value(test) else otherwise)
            case ast.BinOp(left, ast.Add() | ast.Mult() | ast.Div() as operator, right):
                return self._combined(self._value(left), operator, self._value(right))
        return value_of(self._check(node))(self._frame)

    def _combined(self, left: Any, operator: ast.operator, right: Any) -> Any:
        if isinstance(operator, ast.Div):
            return left / right
        if isinstance(operator, ast.Mult) and {type(left), type(right)} == {str, int}:
            text, times = (left, right) if isinstance(left, str) else (right, left)
            return self._text(text * min(times, MAX_CHARACTERS + 1))
        if float in (type(left), type(right)):
            return OPERATORS[type(operator)](left, right)
        return self._frame.combined(left, type(operator), right)
