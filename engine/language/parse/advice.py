"""What to write instead, for the habits from Python and other languages that a protocol cannot use."""

import ast
from collections.abc import Mapping
from typing import Final

_SEND: Final = "write send(TO, LETTER, values…), where TO is a name, several names, or sender"
_TIMER: Final = "call start_timer(), and put what follows under “on timer():”"
_NO_CHANCE: Final = "there are no clocks or dice: use a counter, or “me”"

NAMES: Final[Mapping[str, str]] = {
    **dict.fromkeys(("true", "TRUE"), "write True"),
    **dict.fromkeys(("false", "FALSE"), "write False"),
    **dict.fromkeys(("null", "NULL", "none", "nil"), "write None"),
    "self": "leave out “self.”: a variable is just its name, and the process is “me”",
    "sender": "only a letter's handler has a sender, so save it in a variable there",
    "this": "a variable is just its name, and the process is “me”",
    **dict.fromkeys(("msg", "message"), "name the letter's values in its heading, as in “on HELLO(value):”"),
    **dict.fromkeys(("float", "inf", "math"), "there are only whole numbers, so use //, or a large number"),
    "type": "write isinstance(x, int), or compare the value itself, as in x is None",
    "iter": "write next(iter(items)) in one piece, or use a for loop",
    "deque": "use a list, with .append(item) and .pop(0)",
    "copy": "write items.copy()",
    "deepcopy": "write items.copy(), and copy what is inside too, as in [row.copy() for row in rows]",
    **dict.fromkeys(("broadcast", "reply", "send_to", "send_all", "sendall", "multicast"), _SEND),
    **dict.fromkeys(("sleep", "wait", "set_timer", "set_timeout", "restart_timer", "reset_timer"), _TIMER),
    **dict.fromkeys(("random", "randint", "choice", "time", "uuid", "id", "hash"), _NO_CHANCE),
    **dict.fromkeys(("receive", "recv"), "a letter runs its handler: add a heading such as “on HELLO(value):”"),
    **dict.fromkeys(("write", "save", "persist", "disk"), "declare a variable under “disk:”, and assign to it"),
    **dict.fromkeys(("map", "filter"), "write a comprehension, as in [x + 1 for x in items if x]"),
    **dict.fromkeys(("memory", "state"), "a variable is just its name, declared under “memory:”"),
    **dict.fromkeys(("input", "open"), "a process reads only its variables and its letters"),
    "OTHERS": "this role does not have it under “knows”, so define it, or use the names that the level lists",
    "timer": _TIMER,
    "round": "there are only whole numbers, and only some levels have rounds",
    "pow": "write a ** b, or multiply",
    "divmod": "write a // b and a % b",
    "stop_timer": "write cancel_timer()",
    "exit": "write return",
    "defaultdict": "use {}, and write votes.setdefault(key, set()).add(item)",
    "Counter": "use a list, and write votes.count(item)",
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
    "popleft": "write .pop(0)",
    "popitem": "write votes.pop(min(votes))",
    "fromkeys": "write dict.fromkeys(keys, value)",
    "most_common": "write max(items, key=items.count)",
    "send": _SEND,
}

CONSTRUCTS: Final[Mapping[type | tuple[type, ...], str]] = {
    (ast.Import, ast.ImportFrom): "there is nothing to import: delete this line",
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
    ast.keyword: "give the values without names, since the kind of letter is computed",
    ast.NamedExpr: "there is no := here: assign on a line of its own",
    ast.Match: "there is no “match” here: write if and elif",
    (ast.Try, ast.Raise): "there are no exceptions here: test with if, and leave with return",
    ast.Lambda: "here, a lambda can only follow key=: define a helper function at the left margin",
    (ast.Await, ast.Yield): "a handler cannot wait: end it, and carry on in the handler of the answer",
    ast.Attribute: "there are no attributes here: use an index such as pair[0], or a method with ()",
}
OTHER: Final = "this is not part of the language: use assignments, if, for, return and calls"
