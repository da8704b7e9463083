"""Translates expressions and assignments. Each becomes a JavaScript expression."""

import ast
import json
from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Final

from engine.checker.world.state import Numbering
from engine.language.library import CHANGES
from engine.language.parse.expressions import has_star
from engine.language.parse.sharing.nodes import CellCall, CellTarget, Let
from engine.language.parse.syntax import Invoke, IsInstance, Walrus
from engine.language.parse.views import Extend

OPERATORS: Final[Mapping[type, str]] = {
    ast.Add: "add", Extend: "extend", ast.Sub: "subtract", ast.Mult: "multiply", ast.FloorDiv: "floorDivide",
    ast.Mod: "modulo", ast.BitAnd: "and", ast.BitOr: "or", ast.BitXor: "xor",
    ast.Pow: "power", ast.LShift: "shiftLeft", ast.RShift: "shiftRight",
}  # fmt: skip
_COMPARISONS: Final[Mapping[type, str]] = {
    ast.Eq: "equals", ast.NotEq: "!equals", ast.Is: "is", ast.IsNot: "!is", ast.In: "isIn", ast.NotIn: "!isIn",
    ast.Lt: "less", ast.LtE: "atMost", ast.Gt: "greater", ast.GtE: "atLeast",
}  # fmt: skip
_KINDS: Final = {"str": 0, "list": 1, "tuple": 1, "set": 2, "frozenset": 2, "dict": 3, "bool": -1, "int": -2}
"""The number that stands for each type in the runtime's `isInstance`."""
_CELL_FUNCTIONS: Final = {
    "new": "create", "open_each": "openEach", "set_item": "setItem", "arguments": "builtinArguments",
}  # fmt: skip
"""The operations on cells that have another name in JavaScript."""


class ExpressionWriter(ABC):
    """Writes the expressions of one function.

    `places` has the process's variables, and `in_cells` those of them that this function keeps in cells.
    The operations that are certain to run are added up in `_cost`, and charged together.
    """

    def __init__(
        self, tables: SymbolTables, places: Mapping[str, int], in_cells: Sequence[str], is_watched: bool
    ) -> None:
        self._tables, self._places, self._in_cells = tables, places, in_cells
        self._is_watched = is_watched
        """Whether it is the player's code, which the search steers through."""
        self._call = tables.call
        self._locals: dict[str, str] = {}
        self._always_set = set[str]()
        self._count = 0
        """The number of JavaScript variables that the function uses so far."""
        self._cost = 0

    @abstractmethod
    def _invoke(self, node: Invoke) -> str: ...

    # Variables.

    def _temporary(self) -> str:
        self._count += 1
        return f"v{self._count}"

    def _variable(self, name: str) -> str:
        """The JavaScript for a variable, which can be read or assigned to."""
        if name in self._places:
            return f"{'cells_' if name in self._in_cells else 'variables'}[{self._places[name]}]"
        if "." in name or name.endswith("'"):
            return self._locals.get(name) or self._locals.setdefault(name, self._temporary())
        return f"frame.names[{self._tables.names(name)}]"

    def _read(self, name: str) -> str:
        code = self._variable(name)
        if "." not in name or name in self._always_set:
            return code
        return f"({code} === undefined ? {self._call('mistake')} : {code})"

    def _kept(self, code: str, steps: list[str]) -> str:
        """Adds a step that computes a value, and returns the variable that then holds it."""
        steps.append(f"{(name := self._temporary())} = {code}")
        return name

    # Costs.

    def _costed(self, write: Callable[[], str]) -> tuple[int, str]:
        outer, self._cost = self._cost, 0
        code = write()
        cost, self._cost = self._cost, outer
        return cost, code

    def _maybe(self, write: Callable[[Any], str], node: ast.AST) -> str:
        """Translate an expression that may be skipped, so that its cost is charged only if it runs."""
        cost, code = self._costed(lambda: write(node))
        return f"(frame.left -= {cost}, {code})"

    # Expressions.

    def value(self, node: ast.AST) -> str:
        if isinstance(node, ast.NamedExpr):  # One of the player's constants.
            return self.value(node.value)
        self._cost += 1
        match node:
            case ast.Name(name):
                return self._read(name)
            case ast.Constant(constant):
                return self._tables.constant(constant)
            case ast.Attribute(owner, name):
                return self._call("field", self.value(owner), self._tables.attributes(name))
            case ast.Subscript(owner, ast.Slice() as bounds):
                return self._slice(node, owner, bounds)
            case ast.Subscript(owner, index):
                return self._call("itemAt", self.value(owner), self.value(index))
            case ast.Slice(lower, upper, step):
                return self._call(
                    "sliceKey", self._array(each or ast.Constant(None) for each in (lower, upper, step))
                )
            case ast.Compare():
                return self._comparison(node)
            case ast.BoolOp(op, [first, *others]):
                result, sign = self._temporary(), "!" if isinstance(op, ast.And) else ""
                parts = [self.value(first), *(self._maybe(self.value, each) for each in others)]
                tests = (sign + self._call("truth", f"{result} = {each}") for each in parts)
                return f"({' || '.join(tests)}, {result})"
            case ast.BinOp(left, op, right):
                has_threshold = isinstance(op, ast.Mod)
                return self._applied(
                    OPERATORS[type(op)], self.value(left), self.value(right), node, has_threshold
                )
            case ast.UnaryOp(ast.Not(), operand):
                return f"!{self.test(operand)}"
            case ast.UnaryOp(ast.Invert(), operand):
                return self._call("inverted", self.value(operand))
            case ast.UnaryOp(_, operand):
                return self._call("negative", self.value(operand))
            case ast.IfExp(test, then, otherwise):
                branches = (self._maybe(self.value, each) for each in (then, otherwise))
                return f"({self.test(test)} ? {' : '.join(branches)})"
            case ast.Call(ast.Name(name)):
                return self._function_call(node, name)
            case ast.Call(ast.Attribute(owner, name), arguments):
                return self._method_call(owner, name, arguments)
            case Invoke():
                return self._invoke(node)
            case Walrus(target, value):
                found = self._temporary()
                return _sequence([f"{found} = {self.value(value)}", self.store(target, found), found])
            case IsInstance():
                kinds = self._tables.define(str([_KINDS[each] for each in node.types]))
                return self._call("isInstance", self.value(node.value), kinds)
            case ast.Starred(spread):
                return f"...{self._call('spread', self.value(spread))}"
            case ast.Lambda(ast.arguments(args=[ast.arg(name)]), body):
                return self._key_function(name, body)
            case CellCall():
                return self._cell_call(node)
            case Let():
                self._always_set.update(node.keys)
                steps = [
                    f"{self._variable(k)} = {self.value(v)}"
                    for k, v in zip(node.keys, node.values, strict=True)
                ]
                return _sequence([*steps, self.value(node.result)])
        return self._collection(node)

    def test(self, node: ast.AST) -> str:
        """Translate an expression as a condition, whose result is a JavaScript Boolean."""
        match node:
            case ast.BoolOp(op, [first, *others]):
                self._cost += 1
                parts = [self.test(first), *(self._maybe(self.test, each) for each in others)]
                return f"({(' && ' if isinstance(op, ast.And) else ' || ').join(parts)})"
            case ast.Compare() | ast.UnaryOp(ast.Not()) | IsInstance():
                return self.value(node)
        return self._call("truth", self.value(node))

    def _array(self, nodes: Iterable[ast.AST]) -> str:
        return f"[{', '.join(map(self.value, nodes))}]"

    def _watch(self, node: ast.AST, left: str, right: str) -> list[str]:
        """The code that tells the search how far apart two numbers are. Empty outside the player's code."""
        number = self._tables.comparisons
        return [self._call("watch", number(place_of(node)), left, right)] if self._is_watched else []

    def _applied(self, function: str, left: str, right: str, node: ast.AST, has_threshold: bool) -> str:
        """A call of the runtime's `function` for an operator. A "!" before its name negates the result."""
        steps = list[str]()
        if has_threshold and self._is_watched:
            left, right = self._kept(left, steps), self._kept(right, steps)
            steps += self._watch(node, left, right)
        return _sequence(
            [*steps, ("!" if function.startswith("!") else "") + self._call(function.lstrip("!"), left, right)]
        )

    def _comparison(self, node: ast.Compare) -> str:
        tests, left = [], self.value(node.left)
        for at, (operator, operand) in enumerate(zip(node.ops, node.comparators, strict=True)):
            right, sides = self._maybe(self.value, operand) if at else self.value(operand), (node.left, operand)
            next_left = self._temporary() if node.ops[at + 1 :] else ""
            has_threshold = not isinstance(operator, ast.In | ast.NotIn) and not any(map(_is_no_number, sides))
            right = f"{next_left} = {right}" if next_left else right
            tests.append(self._applied(_COMPARISONS[type(operator)], left, right, operand, has_threshold))
            left = next_left
        return f"({' && '.join(tests)})"

    def _slice(self, node: ast.AST, owner: ast.expr, bounds: ast.Slice) -> str:
        """Translate a slice. A fixed bound, as in `log[-6:]`, is reported as a threshold for the length."""
        steps = list[str]()
        whole, given = self._kept(self.value(owner), steps), []
        for bound in (bounds.lower, bounds.upper, bounds.step):
            given.append(self._kept(self.value(bound), steps) if bound else "null")
            if bound and _is_fixed(bound):
                steps += self._watch(node, f"{whole}?.items?.length", f"Math.abs({given[-1]})")
        return _sequence([*steps, self._call("made", self._call("sliced", whole, *given))])

    # Calls.

    def _function_call(self, node: ast.Call, name: str) -> str:
        match name, node.args:
            case "any" | "all" | "next", [ast.GeneratorExp(item, loops), *default]:
                return self._lazy_call(name, item, loops, default)
            case "next", _:
                return self._call("next", self._array(node.args))
            case "len", [argument] if not isinstance(argument, ast.Starred):
                return self._call("length", self.value(argument))
        steps, given = list[str](), self._array(node.args)
        match name, node.args:
            case "max" | "min", _ if has_star(node.args):
                given = self._call("candidates", given)
            case "max" | "min", [ast.Tuple([_, _] as pair)] if any(map(_is_fixed, pair)):
                given = self._kept(given, steps)
                steps += self._watch(node, f"{given}[0].items[0]", f"{given}[0].items[1]")
        self._tables.used.add("BUILTINS")
        options = (
            [f"{{{', '.join(f'{e.arg}: {self.value(e.value)}' for e in node.keywords)}}}"]
            if node.keywords
            else []
        )
        builtin = self._tables.define(f"BUILTINS[{json.dumps(name)}]")
        return _sequence([*steps, self._call("call", builtin, given, *options)])

    def _lazy_call(self, name: str, item: ast.expr, loops: Sequence[ast.comprehension], default: Any) -> str:
        """Translate `any`, `all` or `next` of a generator, which stops early as it does in Python."""
        if name == "next":
            otherwise = "...given" if default else ""
            loop = self._loops(loops, lambda: f"return {self.value(item)};")
            end = "given[0]" if default else self._call("mistake")
            return f"(({otherwise}) => {{ {loop} return {end}; }})({', '.join(map(self.value, default))})"
        stops_at, sign = ("true", "") if name == "any" else ("false", "!")
        loop = self._loops(loops, lambda: f"if ({sign}{self.test(item)}) return {stops_at};")
        return f"(() => {{ {loop} return !{stops_at}; }})()"

    def _key_function(self, name: str, body: ast.expr) -> str:
        outer = self._locals.copy()
        parameter = self._locals[name] = self._temporary()
        result = self._call("keyResult", self._maybe(self.value, body))
        self._locals |= {name: outer[name]} if name in outer else {}
        return f"(({parameter}) => {result})"

    def _method(self, name: str) -> str:
        return self._tables.define(self._call("method", json.dumps(name)))

    def _method_call(self, owner: ast.expr, name: str, arguments: Sequence[ast.expr]) -> str:
        if name not in CHANGES:
            return self._call("query", self.value(owner), self._method(name), self._array(arguments))
        steps = list[str]()
        root, keys = self._place(owner, steps)
        given = self._kept(self._array(arguments), steps)
        changed = self._call("change", self._read(root), _listed(keys), self._method(name), given)
        return _sequence([*steps, f"{self._variable(root)} = {changed}", "frame.result"])

    def _cell_call(self, node: CellCall, *last: str) -> str:
        options: list[object] = [json.dumps(each) for each in node.options if isinstance(each, str | int)]
        match node.operation, node.options:
            case "constant", (levels, name):
                options = [levels, self._tables.constant(name)]
            case "change", (name,):
                options = [self._method(name)]
            case "update", (levels, operator, in_place):
                self._tables.used.add(OPERATORS[operator])
                options = [levels, OPERATORS[operator], json.dumps(in_place)]
            case "bind", (levels, name):
                options = [levels, self._places[name]]
            case "sharing", (names,):
                options = [_listed(map(self._tables.constant, names))]
            case "loop", _:
                options = []
        function = _CELL_FUNCTIONS.get(node.operation, node.operation)
        return self._call(f"cells.{function}", *options, *map(self.value, node.arguments), *last)

    # Collections and loops.

    def _collection(self, node: ast.AST) -> str:
        match node:
            case ast.Tuple(parts) | ast.List(parts):
                return self._call("display", self._array(parts))
            case ast.Set(parts):
                self._tables.used.add("collected")
                return self._call("madeSet", f"{self._array(parts)}.map(collected)")
            case ast.Dict(keys, values):
                pairs = (ast.Tuple([key, value]) for key, value in zip(filter(None, keys), values, strict=True))
                return self._call(
                    "madeDict", _listed(self._call("collected", self.value(each)) for each in pairs)
                )
            case ast.DictComp(key, value, loops):
                return self._comprehension("madeDict", ast.Tuple([key, value]), loops)
            case ast.GeneratorExp(item, loops) | ast.ListComp(item, loops) | ast.SetComp(item, loops):
                return self._comprehension(
                    "madeSet" if isinstance(node, ast.SetComp) else "madeList", item, loops
                )
        raise AssertionError(node)

    def _comprehension(self, maker: str, item: ast.expr, loops: Sequence[ast.comprehension]) -> str:
        loop = self._loops(loops, lambda: f"found.push({self._call('collected', self.value(item))});")
        return f"((found) => {{ {loop} return {self._call(maker, 'found')}; }})([])"

    def _loops(self, loops: Sequence[ast.comprehension], body: Callable[[], str]) -> str:
        """The statements for the clauses of a comprehension, around those of the `body`."""
        if not loops:
            return body()
        first, *others = loops

        def turn(item: str) -> str:
            names = {each.id for each in ast.walk(first.target) if isinstance(each, ast.Name)}
            outer = self._locals.copy()
            self._locals |= {name: self._temporary() for name in sorted(names)}
            self._cost += 1
            code = f"{self.store(first.target, item)}; "
            code += self._tested(first.ifs, lambda: self._loops(others, body))
            self._locals |= {name: outer[name] for name in names if name in outer}
            return code

        return self._each(first.iter, turn)

    def _tested(self, tests: Sequence[ast.expr], body: Callable[[], str]) -> str:
        if not tests:
            return body()
        return f"if ({self.test(tests[0])}) {self._block(lambda: self._tested(tests[1:], body))}"

    def _block(self, body: Callable[[], str]) -> str:
        """Wrap statements in braces, with a charge for their cost."""
        cost, code = self._costed(body)
        return f"{{ {self._call('charge', cost)}; {code} }}"

    def _each(self, items: ast.expr, turn: Callable[[str], str]) -> str:
        """Translate a loop over `items`. `turn` writes its body, given the variable that holds the item."""
        item = self._temporary()
        if isinstance(items, ast.GeneratorExp):
            outer = self._locals.copy()

            def with_item() -> str:
                code, inner = f"{item} = {self.value(items.elt)};", self._locals.copy()
                self._locals |= outer  # The generator's own variables are not those of the loop around it.
                code += f" {turn(item)}"
                self._locals |= inner
                return code

            return self._loops(items.generators, with_item)
        is_iterable = isinstance(items, CellCall) and items.operation == "loop"
        source = self.value(items) if is_iterable else self._call("items", self.value(items))
        return f"for ({item} of {source}) {self._block(lambda: turn(item))}"

    # Assignment.

    def store(self, target: ast.AST, value: str) -> str:
        """An expression that assigns a value, which is computed already."""
        steps = list[str]()
        match target:
            case ast.Name(name):
                return f"{self._variable(name)} = {value}"
            case ast.Starred(rest):
                return self.store(rest, value)
            case ast.Tuple(parts) | ast.List(parts):
                star = next((at for at, part in enumerate(parts) if isinstance(part, ast.Starred)), -1)
                items = self._kept(self._call("unpack", value, len(parts), star), steps)
                steps += (self.store(part, f"{items}[{at}]") for at, part in enumerate(parts))
            case CellTarget():
                result = self._kept(self._cell_call(target.call, value), steps)
                steps += [self.store(target.then, result)] if target.then else []
            case _:
                root, keys = self._place(target, steps)
                steps.append(
                    f"{self._variable(root)} = {self._call('write', self._read(root), _listed(keys), value)}"
                )
        return _sequence(steps)

    def _place(self, node: ast.AST, steps: list[str]) -> tuple[str, list[str]]:
        """Split a target such as `a[i][j]` into its variable and keys.

        The code that computes the keys is added to `steps`.
        """
        match node:
            case ast.Subscript(owner, index):
                root, keys = self._place(owner, steps)
                return root, [*keys, self._kept(self.value(index), steps)]
            case ast.Call(ast.Attribute(owner, "setdefault"), [index, default]):
                root, keys = self._place(owner, steps)
                given = [self._kept(self.value(each), steps) for each in (index, default)]
                changed = self._call("setDefault", self._read(root), _listed(keys), _listed(given))
                steps.append(f"{self._variable(root)} = {changed}")
                return root, [*keys, given[0]]
        assert isinstance(node, ast.Name)
        return node.id, []

    def _update(self, node: ast.AugAssign) -> str:
        steps = list[str]()
        root, keys = self._place(node.target, steps)
        old = self._call("read", self._read(root), _listed(keys))
        new = self._applied(
            OPERATORS[type(node.op)], old, self.value(node.value), node, isinstance(node.op, ast.Mod)
        )
        written = self._call("write", self._read(root), _listed(keys), self._kept(new, steps))
        return _sequence([*steps, f"{self._variable(root)} = {written}"])


def _sequence(steps: Sequence[str]) -> str:
    return f"({', '.join(steps)})" if steps[1:] else steps[0] if steps else "null"


def _listed(items: Iterable[str]) -> str:
    return f"[{', '.join(items)}]"


def _is_fixed(node: ast.AST) -> bool:
    """Whether a node is a number or a named constant, or the negative of one."""
    node = node.operand if isinstance(node, ast.UnaryOp) else node
    return isinstance(node, ast.NamedExpr) or (isinstance(node, ast.Constant) and not _is_no_number(node))


def _is_no_number(node: ast.AST) -> bool:
    return isinstance(node, ast.Tuple | ast.List) or (
        isinstance(node, ast.Constant) and type(node.value) is not int
    )


# The numbers that stand for names, strings and places in the generated code.


class SymbolTables:
    """The symbol tables that all the functions of one generated module share.

    Attributes:
        texts: the strings in the code.
        names: those that the level gives, to protocols or goals.
        attributes: those that follow a dot.
        blocks: where each run of statements without a branch begins.
        lines: each block's number -> its lines.
        comparisons: where each is that the search can steer toward.
        definitions: the module's constants and helper functions, as code.
    """

    def __init__(self) -> None:
        self.texts, self.names, self.attributes = Numbering[str](), Numbering[str](), Numbering[str]()
        self.blocks, self.comparisons = Numbering[Any](), Numbering[Any]()
        self.lines = defaultdict[int, set[int]](set)
        self.definitions = Numbering[str]()
        self.used = set[str]()
        """The runtime's functions that the code calls."""

    def call(self, function: str, *arguments: object) -> str:
        """A call of one of the runtime's functions."""
        self.used.add(function.partition(".")[0])
        return f"{function}({', '.join(map(str, arguments))})"

    def define(self, code: str) -> str:
        """Define a constant of the module, and return its name. Equal code is defined once."""
        return f"d{self.definitions(code)}"

    def constant(self, value: object) -> str:
        if isinstance(value, str):
            return f"texts[{self.texts(value)}]"
        assert value is None or isinstance(value, int)
        return "null" if value is None else str(value).lower()


def place_of(node: ast.AST) -> tuple[int, ...]:
    """A node's span in the source, which is the same for all copies of a node in a helper function."""
    return tuple(
        getattr(node, each, 0) or 0 for each in ("lineno", "col_offset", "end_lineno", "end_col_offset")
    )
