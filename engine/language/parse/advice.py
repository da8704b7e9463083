"""Repairs or explains what people type and paste: odd characters, and habits from other languages."""

import ast
import builtins
import re
from collections.abc import Iterator, Mapping
from typing import Final

from engine.util.grammar import upper

_SEND: Final = "write send(TO, MESSAGE, values…), where TO is a name, several names, or sender"
_TIMER: Final = "call start_timer(), and put what follows under “on timer():”"
_NO_CHANCE: Final = "there are no clocks or dice: use a counter, or “me”"
_SORTED: Final = "keep a sorted list, with items.append(item), items.sort() and items.pop(0)"
_NO_WAITING: Final = "a handler cannot wait: end it, and carry on in the handler of the answer"

NAMES: Final[Mapping[str, str]] = {
    **dict.fromkeys(("true", "TRUE"), "write True"),
    **dict.fromkeys(("false", "FALSE"), "write False"),
    **dict.fromkeys(("null", "NULL", "none", "nil"), "write None"),
    "self": "leave out “self.”: a variable is just its name, and the process is “me”",
    "sender": "only a message's handler has a sender, so save it in a variable there",
    "this": "a variable is just its name, and the process is “me”",
    **dict.fromkeys(("msg", "message"), "name the message's values in its heading, as in “on HELLO(value):”"),
    **dict.fromkeys(("float", "inf", "math"), "there are only whole numbers, so use //, or a large number"),
    "type": "write isinstance(x, int), or compare the value itself, as in x is None",
    "iter": "write next(iter(items)) in one piece, or use a for loop",
    "copy": "write items.copy()",
    "deepcopy": "write items.copy(), and copy what is inside too, as in [row.copy() for row in rows]",
    **dict.fromkeys(("broadcast", "reply", "send_to", "send_all", "sendall", "multicast"), _SEND),
    **dict.fromkeys(("sleep", "wait", "set_timer", "set_timeout", "restart_timer", "reset_timer"), _TIMER),
    **dict.fromkeys(("random", "randint", "choice", "time", "uuid", "id", "hash"), _NO_CHANCE),
    **dict.fromkeys(
        ("receive", "recv"), "a message runs its handler: add a heading such as “on HELLO(value):”"
    ),
    **dict.fromkeys(("write", "save", "persist", "disk"), "declare a variable under “disk:”, and assign to it"),
    **dict.fromkeys(("map", "filter"), "write a comprehension, as in [x + 1 for x in items if x]"),
    **dict.fromkeys(("memory", "state"), "a variable is just its name, declared under “memory:”"),
    **dict.fromkeys(("input", "open"), "a process reads only its variables and its messages"),
    "OTHERS": "this role does not have it under “knows”, so define it, or use the names that the level lists",
    "timer": _TIMER,
    "round": "there are only whole numbers, and only some levels have rounds",
    "pow": "write a ** b, or multiply",
    "divmod": "write a // b and a % b",
    "stop_timer": "write cancel_timer()",
    "exit": "write return",
    **dict.fromkeys(("heapq", "heappush", "heappop", "heapify", "bisect", "insort"), _SORTED),
    **dict.fromkeys(("logging", "logger", "pprint"), "write print(…), whose text is shown at its step"),
    **dict.fromkeys(("json", "pickle"), "messages and disk variables hold the values themselves"),
    **dict.fromkeys(("sys", "maxsize"), "for a number that is larger than all others, write 10**9"),
    **dict.fromkeys(("itertools", "functools", "reduce"), "write a loop or a comprehension"),
    **dict.fromkeys(("asyncio", "threading", "queue", "socket"), _NO_WAITING),
    **dict.fromkeys(("ord", "chr"), "for a process's number, write its .index in a sorted list of all names"),
    **dict.fromkeys(("datetime", "secrets"), _NO_CHANCE),
    **dict.fromkeys(("asdict", "astuple", "getattr"), "read each field by its name, as in entry.term"),
    "OrderedDict": "use {}, and keep its keys in a list if their order matters",
}

REPLY_NAMES: Final = ("client", "respond", "answer", "send_reply", "response")
"""The wrong names that people try in a service, when they want to answer a client."""

METHODS: Final[Mapping[str, str]] = {
    **dict.fromkeys(("size", "length", "len"), "write len(items)"),
    **dict.fromkeys(("contains", "includes", "has", "has_key"), "write item in items"),
    **dict.fromkeys(("format", "join"), "send the values themselves, or write an f-string"),
    **dict.fromkeys(("upper", "lower", "strip", "split", "startswith"), "compare whole strings, with =="),
    **dict.fromkeys(("is_empty", "isEmpty", "empty"), "write not items"),
    "equals": "compare with ==",
    "push": "write .append",
    "put": "write votes[key] = value",
    "popitem": "write votes.pop(min(votes))",
    "fromkeys": "write dict.fromkeys(keys, value)",
    "most_common": "only a Counter has it, so write Counter(items).most_common(1)",
    "send": _SEND,
}

CONSTRUCTS: Final[Mapping[type | tuple[type, ...], str]] = {
    ast.FunctionDef: "define a helper function at the left margin, outside any heading: move this one left",
    ast.Div: "there are only whole numbers here: write //",
    (
        ast.Pow,
        ast.LShift,
        ast.RShift,
    ): "this operator is not available in this homework: multiply or divide instead",
    ast.Starred: "* is not available here: name each value, or join lists with +",
    ast.FormattedValue: "an f-string can only have plain values here, as in {rank}",
    ast.UAdd: "a + cannot stand before a value here: to count, write x += 1",
    ast.Invert: "there is no ~ in this homework: write (-1 - x) for ~x",
    ast.AnnAssign: "give this variable a value, as in: decision = None",
    ast.keyword: "give the values without names, since the kind of message is computed",
    ast.NamedExpr: "a level's code cannot assign with :=, so repeat the expression",
    (ast.Try, ast.Raise): "there are no exceptions here: test with if, and leave with return",
    ast.Lambda: "here, a lambda can only follow key=: define a helper function at the left margin",
    (ast.Await, ast.AsyncFor, ast.AsyncWith): _NO_WAITING,
    ast.AsyncFunctionDef: "nothing can wait here: delete “async”, and write a heading for each event",
    (ast.Yield, ast.YieldFrom): "there is no “yield” here: collect the items in a list, and return that",
    ast.TemplateStr: "there are no t-strings here: write an f-string",
    ast.ClassDef: "define a class at the left margin, outside any heading: move this one left",
    ast.With: "there is no “with” here: no other code runs during a handler, so it needs no lock",
    ast.Attribute: "there are no attributes here: use an index such as pair[0], or a method with ()",
}
OTHER: Final = "this is not part of the language: use assignments, if, for, return and calls"
CLASS: Final = (
    "a class must be an Enum, a NamedTuple or a dataclass here: for a process, write headings instead"
)
METHOD: Final = "a class cannot have methods here: write a helper function that takes the object as a parameter"
NO_VALUE: Final = "a function is no value here: choose with if or match, and call each function by its name"
BUILTINS: Final = frozenset(each for each in vars(builtins) if each.islower())

_PARAMETERS: Final = "a function has only plain parameters here: for any number of values, pass a list"
_DECORATOR: Final = "a function cannot have a decorator here: delete this line"
_MAIN: Final = "the game calls your handlers itself: delete this block"
_OTHERWISE: Final = "write what it does with a loop, or in a helper function"
_IMPORTS: Final = "only collections, dataclasses, enum and typing can be imported here"
GENERAL: Final = (
    *NAMES.values(), *METHODS.values(), *CONSTRUCTS.values(), OTHER, CLASS, METHOD, NO_VALUE, _PARAMETERS,
    _DECORATOR, _MAIN, _OTHERWISE, _IMPORTS, "there are only whole numbers",
)  # fmt: skip
"""A message with one of these is about Python that the language lacks."""


def about_function(name: str) -> str:
    return f"there is no “{name[:60]}” here: {NAMES.get(name, _OTHERWISE)}"


def about_import(module: str) -> str:
    return f"{_IMPORTS}: delete this line" + (f". {upper(NAMES[module])}" if module in NAMES else "")


def about_float(number: float) -> str:
    is_whole = number.is_integer() and number <= 10**9
    return f"there are only whole numbers here: write {int(number) if is_whole else 'a fraction as n * 2 // 3'}"


def about_definition(helper: ast.FunctionDef) -> Iterator[tuple[ast.AST, str]]:
    yield from ((each, _DECORATOR) for each in helper.decorator_list)
    if (given := helper.args).vararg or given.kwarg or given.kwonlyargs or given.posonlyargs:
        yield helper, _PARAMETERS


def at_the_margin(node: ast.stmt) -> str:
    """The advice for a statement outside any heading, if indenting it would not help."""
    if isinstance(node, ast.If) and "__name__" in (getattr(each, "id", "") for each in ast.walk(node.test)):
        return _MAIN
    return CONSTRUCTS[ast.AsyncFunctionDef] if isinstance(node, ast.AsyncFunctionDef) else ""


# Repairs and explains what people type or paste, for cards, order files and protocols alike.

_TYPOGRAPHY: Final = str.maketrans(
    dict(zip("“”„‘’‚–—−：，（）", "\"\"\"'''---:,()", strict=True)) | {"≠": "!=", "≤": "<=", "≥": ">="}
)
_STRING_OR_COMMENT: Final = re.compile(r"""(?<!\\)("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#.*)""")
_FENCE: Final = re.compile(r"^ *(```|~~~)[\w ]*$", re.MULTILINE)

_HABITS: Final = {
    r"\+\+|--$": "there is no ++ or --: write x += 1",
    r"&&|\|\||!(?!=)": "write and, or and not, instead of &&, || and !",
    r"^[A-Za-z]\w*<.*>\s+\w|\bnew\s+[A-Z]": "leave out types and “new”, as in: votes = {}",
    r"<>|=>|=<|===|!==": "compare with ==, !=, <= or >=",
    r"\belse\s+if\b": "write elif instead of else if",
    r"^(//|/\*)": "a comment begins with #",
    r"^send\s+\w": "write send(Anna, HELLO, …), with brackets",
    r"^(?=[A-Z])(?i:if|elif|else|for|while|def|return)\b": "write the first word in lower case",
    r"^(if|elif|else|for|while)\b.*(\{|\b(then|do):?)$": "end this line with a colon, and indent the next",
    r"^(var|let|const|int|bool|boolean|str|String)\s+\w": "leave out the first word, as in: x = 0",
    r"^(else|elif\b.*):": "this has no “if” above it: align the two",
}
_PYTHON_ERRORS: Final = {
    "expected an indented block": "the line that ends in a colon needs an indented line below it",
    "unexpected indent": "this line is indented too far: align it with the one above",
    "unindent does not match": "this indentation matches no line above: align it with one of them",
    "expected ':'": "a colon is missing at the end of this line",
    "unterminated string": "a quote is never closed: add the second one",
    "invalid syntax. Perhaps you forgot a comma": "a comma may be missing between two values",
    "Missing parentheses": "write print(…), with brackets",
}


def straightened(text: str) -> str:
    """Drop Markdown fences, and replace typographic quotes and dashes outside strings and comments."""
    parts = _STRING_OR_COMMENT.split(_FENCE.sub("", text))
    return "".join(part if at % 2 else part.translate(_TYPOGRAPHY) for at, part in enumerate(parts))


def syntax_message(error: SyntaxError, line: str) -> str:
    if "only supported in Python" in error.msg:
        return "this syntax is newer than Python 3.14: write it the earlier way"
    code = _STRING_OR_COMMENT.sub("", line).strip()
    habits = (text for pattern, text in _HABITS.items() if re.search(pattern, code))
    known = (text for start, text in _PYTHON_ERRORS.items() if error.msg.startswith(start))
    first, second = (known, habits) if isinstance(error, IndentationError) else (habits, known)
    return next(first, "") or next(second, f"{error.msg.rstrip('.?')}: write this line as in Python")


class CardSynonyms(ast.NodeTransformer):
    """Rewrites `return`, `is None`, `.add`, `.discard` and `.append` as a card would say them."""

    def visit_Return(self, node: ast.Return) -> ast.AST:
        return node if node.value else _located(ast.Expr(ast.Call(ast.Name("stop", ast.Load()), [], [])), node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        match node:
            case ast.Compare(_, [ast.Is() | ast.IsNot() as test], [ast.Constant(None)]):
                node.ops = [ast.Eq() if isinstance(test, ast.Is) else ast.NotEq()]
        return self.generic_visit(node)

    def visit_Expr(self, node: ast.Expr) -> ast.AST:
        self.generic_visit(node)
        match node.value:
            case ast.Call(ast.Attribute(ast.Name(name), "add" | "discard" | "append" as method), [item], []):
                operator = {"add": ast.BitOr(), "discard": ast.Sub(), "append": ast.Add()}[method]
                items = ast.Tuple([item], ast.Load()) if method == "append" else ast.Set([item])
                return _located(ast.AugAssign(ast.Name(name, ast.Store()), operator, items), node)
        return node


def _located(new: ast.AST, old: ast.AST) -> ast.AST:
    return ast.fix_missing_locations(ast.copy_location(new, old))
