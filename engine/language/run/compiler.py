"""Translates checked syntax trees into Python functions of a `Frame`, which charge and log what they do.

Each part of an expression becomes a line of its own. Each helper, loop and `for` of a comprehension becomes a
function of its own, so the deepest code that the parser accepts is within the limits of Python's compiler.
"""

import ast
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from enum import Enum, auto
from functools import partial
from typing import Any, Final

from engine.language.library import CHANGES, FUNCTIONS, OPERATORS, TYPES
from engine.language.parse.expressions import has_star
from engine.language.parse.sharing.nodes import CellCall, CellTarget, Let, LoadCells
from engine.language.parse.syntax import MAX_NUMBER, Action, CodeError, Invoke, IsInstance, Walrus
from engine.language.parse.views import Extend
from engine.language.run import cells, operations
from engine.language.run.call_frame import FREE_TEXT, Frame, Statement, Stop
from engine.language.run.function_writer import FunctionWriter
from engine.language.run.operations import Place, Value
from engine.language.values import FrozenDict, Record

_SYMBOLS: Final[Mapping[type, str]] = {
    ast.Add: "+", Extend: "+", ast.Sub: "-", ast.Eq: "==", ast.NotEq: "!=", ast.Lt: "<", ast.LtE: "<=",
    ast.Gt: ">", ast.GtE: ">=", ast.In: "in", ast.NotIn: "not in",
}  # fmt: skip
"""The operators that are written out, which saves a call."""


class Jump(Enum):
    BREAK = auto()
    CONTINUE = auto()
    RETURN = auto()


Body = Callable[[Frame], Jump | None]
Store = Callable[[Frame, Any], None]
Bound = Mapping[str, object]
"""The variables of the comprehensions and lambdas around a node -> their keys in `Frame.bound`."""
NOTHING_BOUND: Final[Bound] = FrozenDict()


def body_of(nodes: Iterable[ast.AST]) -> Body:
    return Compiler().statements(nodes).function()


def value_of(node: ast.AST, bound: Bound = NOTHING_BOUND) -> Value:
    return Compiler()._function_of(node, bound)


class Compiler(FunctionWriter):
    """Compiles checked nodes into one Python function.

    The methods for expressions return the name of the variable with the result.
    """

    def __init__(self, bound: Bound = NOTHING_BOUND, defined: Iterable[str] = ()) -> None:
        super().__init__()
        self._bound = bound
        self._defined = set(defined)
        """The local variables that certainly have a value at this point."""
        self._in_loop = False

    def _inner(self, bound: Bound = NOTHING_BOUND, defined: Iterable[str] = ()) -> Compiler:
        """The compiler for a function that this one calls."""
        return Compiler(bound, defined)

    def _function_of(self, node: ast.AST, bound: Bound) -> Value:
        compiler = self._inner(bound)
        compiler.write(f"return {compiler.value(node)}")
        return compiler.function()

    @contextmanager
    def _branch(self, heading: str) -> Iterator[None]:
        defined = self._defined.copy()
        with self.block(heading):
            yield
        self._defined = defined

    # Statements.

    def statements(self, nodes: Iterable[ast.AST]) -> Compiler:
        for node in nodes:
            self.free_temporaries()
            self.write(f"frame.line = {self.constant(getattr(node, 'lineno', 1))}")
            self.write("if frame.left < 1: frame.charge(1)")
            self.cost += 1
            self._statement(node)
        return self

    def _statement(self, node: ast.AST) -> None:
        match node:
            case ast.If(test, then, otherwise):
                with self._branch(f"if {self._logged_value(test, node)}:"):
                    self.statements(then)
                if otherwise:
                    with self._branch("else:"):
                        self.statements(otherwise)
            case ast.For() | ast.While():
                loop = self._inner(defined=self._defined)._loop_function(node)
                self.write(f"if {self.call(loop, 'frame')}: return {self.constant(Jump.RETURN)}")
            case ast.Break():
                self.write("break" if self._in_loop else f"return {self.constant(Jump.BREAK)}")
            case ast.Continue():
                self.write("continue" if self._in_loop else f"return {self.constant(Jump.CONTINUE)}")
            case ast.Return(value):
                self.write(f"frame.result = {self._logged_value(value or ast.Constant(None), node)}")
                self.write(f"return {self.constant(Jump.RETURN)}")
            case ast.Assert(test):
                holds = self._logged_value(test, node)
                self.write(f"if not {holds}: raise frame.error('this assertion is false')")
            case ast.Assign(targets, value):
                found = self.value(value)
                for target in targets:
                    self._store(target, found)
                self.write("if frame.logs_all: frame.note()")
            case ast.AugAssign(target, op, value):
                place, keys = self._place(target)
                old = self.temporary(f"{place}.read(frame, {keys})")
                new = self._combined(old, op, self.value(value))
                self.write(f"{place}.update(frame, {keys}, {old}, {new})")
                self.write("if frame.logs_all: frame.note()")
            case ast.Expr(ast.Call(ast.Name("send"), [to, ast.Name(kind)], keywords)):
                receivers = self.call(operations.receivers, "frame", self.value(to))
                fields = self.constant([each.arg for each in keywords])
                values = self._values(each.value for each in keywords)
                self.call(operations.send, "frame", receivers, self.constant(kind), fields, f"[{values}]")
            case ast.Expr(ast.Call(ast.Name("stop" | "start_timer" | "cancel_timer" as command))):
                self._command(command, [])
            case LoadCells():
                names = self.constant([each.id for each in node.variables])
                shared = self.value(node.sharing) if node.sharing else "()"
                self.call(cells.load, "frame", names, self.constant(node.levels), shared)
            case Action():
                self._command(node.name, node.arguments)
            case ast.Expr(value):
                self._show(node, self._logged_value(value, node))
            case _:
                self.write("if frame.logs_all: frame.note()")
                self._show(node, "None")

    def _show(self, node: ast.AST, values: str) -> None:
        if call := getattr(node, "print", None):
            self.write(f"frame.show({self.constant(call)}, {values})")

    def _logged_value(self, node: ast.AST, statement: ast.AST) -> str:
        """Compiles a statement's last expression, and then its log entry. Returns the value's name."""
        value = self.value(node)
        self._log(statement)
        return value

    def _log(self, statement: ast.AST) -> None:
        """Writes the line that logs a statement. If nothing was assigned, it reuses one constant entry."""
        entry = self.constant(Statement(getattr(statement, "lineno", 1), {}))
        self.write(f"if frame.logs_all: frame.note() if frame.assigned else frame.log.append({entry})")

    def _items(self, node: ast.AST) -> str:
        """Compiles the iterable of a loop.

        As in Python, a generator computes each item only when it is needed.
        """
        if isinstance(node, ast.GeneratorExp):
            return self._generator(node.elt, node.generators)
        return f"frame.items({self.value(node)})"

    def _command(self, name: str, arguments: Sequence[ast.AST]) -> None:
        if arguments:
            self.call(operations.command, "frame", self.constant(name), f"({self._values(arguments)})")
        else:
            self.write(f"frame.note({self.constant(name)})")
        if name == "stop":
            self.write(f"raise {self.constant(Stop)}")

    def _loop_function(self, node: ast.For | ast.While) -> Body:
        self._in_loop = True
        at_loop = f"frame.line = {self.constant(node.lineno)}"
        if isinstance(node, ast.For):
            items = self._items(node.iter)
            self._log(node)
            with self.block(f"for item in {items}:"):
                self.write(at_loop)
                self._store(node.target, "item")
                self.statements(node.body)
            self.write(f"else: {at_loop}")
            if isinstance(node.iter, ast.GeneratorExp):  # It may have changed something after its last item.
                self.write("if frame.logs_all and frame.assigned: frame.note()")
            return self.function()
        with self.block("while True:"):
            self.write(at_loop)
            self.write(f"if not {self._logged_value(node.test, node)}: break")
            self.statements(node.body)
        return partial(_while, node.lineno, self.function())

    # Assignment.

    def _store(self, target: ast.AST, value: str) -> None:
        match target:
            case ast.Name(name) if name in self._bound:
                self.write(f"frame.bound[{self.constant(self._bound[name])}] = {value}")
            case ast.Name(name):
                key = self.constant(name)
                self.write(f"names[{key}] = frame.assigned[{key}] = {value}")
                self._defined.add(name)
            case ast.Tuple(parts) | ast.List(parts):
                star = next((at for at, part in enumerate(parts) if isinstance(part, ast.Starred)), None)
                items = self.call(operations.unpack, "frame", value, str(len(parts)), str(star))
                for at, part in enumerate(parts):
                    self._store(part, f"{items}[{at}]")
            case ast.Starred(rest):
                self._store(rest, value)
            case CellTarget():
                result = self._cell_call(target.call, value)
                if target.then:
                    self._store(target.then, result)
            case _:
                place, keys = self._place(target)
                self.write(f"{place}.write(frame, {keys}, {value})")

    def _place(self, node: ast.AST) -> tuple[str, str]:
        """Compiles the target of a change, and returns the source text for its `Place` and for its keys."""
        place = self._place_of(node)
        name = self.constant(place)
        return name, self.temporary(f"{name}.keys(frame)") if place.steps else "()"

    def _place_of(self, node: ast.AST) -> Place:
        match node:
            case ast.Subscript(owner, index):
                default = None
            case ast.Call(ast.Attribute(owner, "setdefault"), [index, given]):
                default = self._function_of(given, self._bound)
            case _:
                assert isinstance(node, ast.Name)
                return Place(node.id, self._function_of(node, self._bound))
        place = self._place_of(owner)
        return replace(place, steps=(*place.steps, (self._function_of(index, self._bound), default)))

    # Expressions.

    def value(self, node: ast.AST) -> str:
        if isinstance(node, ast.NamedExpr):  # One of the player's constants.
            return self.value(node.value)
        if isinstance(node, ast.Name):
            return self._variable(node.id)
        self.cost += 1
        match node:
            case ast.Constant(constant):
                return self.constant(constant)
            case ast.Attribute(owner, name):
                return self._field(self.value(owner), self.constant(name))
            case ast.Subscript(owner, ast.Slice(lower, upper, step)):
                whole = self.value(owner)
                limits = ":".join(self.value(each) if each else "" for each in (lower, upper, step))
                return self.temporary(f"frame.made({whole}[{limits}])")
            case ast.Subscript(owner, index):
                return self.temporary(f"{self.value(owner)}[{self.value(index)}]")
            case ast.Compare():
                return self._comparison(node)
            case ast.BoolOp(op, [first, *others]):
                result = self.temporary(self.value(first))
                for part in others:  # The blocks follow each other, so a long chain is not deeply nested.
                    with self._branch(f"if {result}:" if isinstance(op, ast.And) else f"if not {result}:"):
                        self.write(f"{result} = {self.value(part)}")
                return result
            case ast.BinOp(left, op, right):
                return self._combined(self.value(left), op, self.value(right))
            case ast.UnaryOp(ast.Invert(), operand):
                return self.call(operations.inverted, "frame", self.value(operand))
            case ast.UnaryOp(op, operand):
                return self.temporary(f"{'not ' if isinstance(op, ast.Not) else '-'}{self.value(operand)}")
            case ast.IfExp(test, then, otherwise):
                result = self.temporary(self.value(test))
                for heading, part in ((f"if {result}:", then), ("else:", otherwise)):
                    with self._branch(heading):
                        self.write(f"{result} = {self.value(part)}")
                return result
            case ast.Call():
                return self._call(node)
            case Invoke():
                return self._invoke(node)
            case Walrus(target, value):
                self._store(target, found := self.value(value))
                return found
            case ast.Slice(lower, upper, step):
                bounds = (each or ast.Constant(None) for each in (lower, upper, step))
                return self.call(slice, self._values(bounds))
            case CellCall():
                return self._cell_call(node)
            case Let():
                for key, part in zip(node.keys, node.values, strict=True):
                    self.write(f"names[{self.constant(key)}] = {self.value(part)}")
                return self.value(node.result)
            case IsInstance():
                types = tuple(TYPES[name] for name in node.types)
                return self.call(isinstance, self.value(node.value), self.constant(types))
            case ast.Starred(spread):
                return f"*{self.call(operations.spread, 'frame', self.value(spread))}"
            case ast.Lambda(ast.arguments(args=[ast.arg(name)]), body):
                key = self.constant(self._function_of(body, {**self._bound, name: node}))
                return self.call(operations.key_function, "frame", self.constant(node), key)
            case ast.Tuple(parts) | ast.List(parts):
                return self.call(operations.display, "frame", f"({self._values(parts)})")
        kind, items = self._collection(node)
        return self.call(operations.collect, "frame", self.constant(kind), items)

    def _values(self, nodes: Iterable[ast.AST]) -> str:
        """Compiles a literal's items or a call's arguments, and returns their names, each with a comma."""
        return "".join(f"{self.value(each)}, " for each in nodes)

    def _variable(self, name: str) -> str:
        if name in self._bound:
            expression = f"frame.bound[{self.constant(self._bound[name])}]"
        else:
            key = self.constant(name)
            if "." in name and name not in self._defined:
                self.write(f"if {key} not in names: {self.constant(operations.unset)}(frame, {key})")
                self._defined.add(name)
            expression = f"get({key})"
        self.cost += 1
        return self.temporary(expression, is_safe=True)

    def _field(self, owner: str, name: str) -> str:
        is_record = f"type({owner}) is {self.constant(Record)}"
        refuse = f"{self.constant(operations.no_field)}(frame, {owner}, {name})"
        return self.temporary(f"{owner}.fields.get({name}) if {is_record} else {refuse}")

    def _combined(self, left: str, operator: ast.operator, right: str) -> str:
        general = f"frame.combined({left}, {self.constant(type(operator))}, {right})"
        if not isinstance(operator, ast.Add | ast.Sub):
            return self.temporary(general)
        # With two numbers, `combined` would only check the range and charge one operation.
        symbol = _SYMBOLS[type(operator)]
        result = self.temporary(f"{left} {symbol} {right} if {_are_numbers(left, right)} else None")
        in_range = f"-{MAX_NUMBER} <= {result} <= {MAX_NUMBER}"
        self.write(f"if {result} is not None and {in_range} and frame.left > 0: frame.left -= 1")
        self.write(f"else: {result} = {general}")
        return result

    def _comparison(self, node: ast.Compare) -> str:
        operands = [self.value(node.left), self.value(node.comparators[0])]
        result = self.temporary(self._test(operands[0], node.ops[0], operands[1]))
        for operator, part in zip(node.ops[1:], node.comparators[1:], strict=True):
            with self._branch(f"if {result}:"):
                operands.append(self.value(part))
                self.write(f"{result} = {self._test(operands[-2], operator, operands[-1])}")
        return result

    def _test(self, left: str, operator: ast.cmpop, right: str) -> str:
        is_free = f"{_are_numbers(left, right)} or {_are_words(left, right)} and frame.left >= 0"
        self.write(f"if not ({is_free}): frame.scan({left}, {right})")
        if type(operator) in _SYMBOLS:
            return f"{left} {_SYMBOLS[type(operator)]} {right}"
        return f"{self.constant(OPERATORS[type(operator)])}({left}, {right})"

    def _call(self, node: ast.Call) -> str:
        match node:
            case ast.Call(ast.Name("any" | "all" | "next" as name), [ast.GeneratorExp(item, loops), *default]):
                # As in Python, the generator runs only as far as the function reads it.
                return self.call(FUNCTIONS[name], self._generator(item, loops), self._values(default))
            case ast.Call(ast.Name("next"), arguments):
                return self.call(FUNCTIONS["next"], self._values(arguments))
            case ast.Call(ast.Name("len"), [argument]) if not isinstance(argument, ast.Starred):
                return self.temporary(f"frame.length({self.value(argument)})")
            case ast.Call(ast.Name("max" | "min" as name), [ast.Tuple(pair)], []) if _is_pair(pair):
                self.cost += 1  # For the tuple.
                function = self.constant(FUNCTIONS[name])
                return self.call(operations.choose, "frame", function, self._values(pair))
            case ast.Call(ast.Name(name), arguments, keywords):
                options = self.constant(
                    {each.arg: self._function_of(each.value, self._bound) for each in keywords}
                )
                function, given = self.constant(FUNCTIONS[name]), f"[{self._values(arguments)}]"
                if name in ("max", "min") and has_star(arguments):
                    given = self.call(operations.candidates, given)
                return self.call(operations.call, "frame", function, given, options)
            case ast.Call(ast.Attribute(owner, name), arguments) if name in CHANGES:
                place, keys = self._place(owner)
                given = f"[{self._values(arguments)}]"
                return self.call(operations.change, "frame", place, keys, self.constant(name), given)
            case ast.Call(ast.Attribute(owner, name), arguments):
                whole, given = self.value(owner), f"[{self._values(arguments)}]"
                return self.call(operations.query, "frame", whole, self.constant(name), given)
        raise AssertionError(node)

    def _cell_call(self, node: CellCall, last: str = "") -> str:
        arguments = self._values(node.arguments) + last
        return self.call(getattr(cells, node.operation), "frame", f"*{self.constant(node.options)}", arguments)

    def _invoke(self, node: Invoke) -> str:
        parameters = dict(zip(node.keys, node.arguments, strict=True))
        values = {key: self.value(argument) for key, argument in parameters.items()}
        for key, value in values.items():
            self.write(f"names[{self.constant(key)}] = {value}")
        line = self.temporary("frame.line")
        body = self._inner(defined=node.keys).statements(node.body).function()
        result = self.temporary(f"frame.result if {self.constant(body)}(frame) else None")
        for key in node.locals:
            self.write(f"names.pop({self.constant(key)}, None)")
        self.write(f"frame.line = {line}")
        return result

    def _collection(self, node: ast.AST) -> tuple[type, str]:
        """Compiles a set, a dictionary or a comprehension.

        Returns its type, and the source text for its items.
        """
        match node:
            case ast.Set(parts):
                return frozenset, f"({self._values(parts)})"
            case ast.Dict(keys, items):
                pairs = zip(filter(None, keys), items, strict=True)
                return FrozenDict, f"({self._values(ast.Tuple(list(pair)) for pair in pairs)})"
            case ast.GeneratorExp(item, loops) | ast.ListComp(item, loops) | ast.SetComp(item, loops):
                return frozenset if isinstance(node, ast.SetComp) else tuple, self._generator(item, loops)
            case ast.DictComp(key, item, loops):
                return FrozenDict, self._generator(ast.Tuple([key, item]), loops)
        raise AssertionError(node)

    def _generator(self, item: ast.AST, loops: Sequence[ast.comprehension]) -> str:
        return self.call(self._inner(self._bound, self._defined)._generator_function(item, loops), "frame")

    def _generator_function(self, item: ast.AST, loops: Sequence[ast.comprehension]) -> Value:
        """Compiles a comprehension's first loop into a generator function, which calls those of the others."""
        first, *others = loops
        with self.block(f"for item in {self._items(first.iter)}:"):
            variables = {each.id: each for each in ast.walk(first.target) if isinstance(each, ast.Name)}
            self._bound = {**self._bound, **variables}
            self._store(first.target, "item")
            self.cost += 1
            self.write("if frame.left < 0: frame.charge(0)")
            for test in first.ifs:
                self.write(f"if not {self.value(test)}: continue")
            self.write(f"yield from {self._generator(item, others)}" if others else f"yield {self.value(item)}")
        return self.function()


def _are_numbers(left: str, right: str) -> str:
    return f"type({left}) is int and type({right}) is int"


def _are_words(left: str, right: str) -> str:
    return f"type({left}) is str and type({right}) is str and len({left}) + len({right}) < {FREE_TEXT}"


def _is_pair(nodes: Sequence[ast.AST]) -> bool:
    return len(nodes) == 2 and not has_star(nodes)


def _while(line: int, loop: Body, frame: Frame) -> Jump | None:
    """Runs a compiled `while` loop, and reports it as endless if it runs out of work after many iterations.

    A loop that runs out of work leaves nothing in the log, which would be too long to search or show.
    """
    logged = len(frame.log)
    try:
        return loop(frame)
    except CodeError:
        if frame.left >= 0:
            raise
        turns = sum(each.line == line for each in frame.log[logged:])
        del frame.log[logged:]
        if turns < operations.ENDLESS_TURNS:
            raise
    frame.line = line
    raise frame.error(
        "this loop does not end: no message arrives while it runs, so test with if in each handler"
    )
