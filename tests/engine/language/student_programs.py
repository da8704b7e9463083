"""Seeded random programs in the style of students: records in tables, aliases, views and iterators.

They are valid both as Python and as the handlers of a protocol. Dictionaries get their keys in sorted order,
and sets are only read where their order cannot matter, because the language differs from Python in that.
"""

import re
from random import Random
from textwrap import indent

MEMORY = (
    "n = 0; out = []; log = [1, 2]; spare = []; seen = {1}; votes = {0: 1, 1: 2}; path = (1,); before = (); "
    'best = {"at": 0, "open": set(), "log": [3]}; rows = [[1], [2, 0]]; '
    'table = {0: {"at": 1, "open": {0, 1}, "log": []}, 1: {"at": 2, "open": set(), "log": [5]}}'
)
LOCALS = {
    "i": "0", "k": "0", "item": "[4]", "group": "{2}", "old": "()",
    "record": '{"at": 3, "open": {1}, "log": []}',
    "counts": "{0: 0, 1: 5}", "view": "votes.values()", "pairs": "votes.items()", "once": "zip([1], [2])",
}  # fmt: skip
COPIES = {
    "item": "list(item)", "group": "sorted(group)", "old": "len(old)", "view": "sum(view)",
    "record": 'record["at"] + len(record["log"]) + len(record["open"])',
}  # fmt: skip
HELPERS = """\
EMPTY = []
def fresh(at):
    return {"at": at, "open": set(), "log": []}
def find(key):
    return table[key]
def close(entry, who):
    entry["open"].discard(who)
    entry["at"] += 1
    return entry["at"]
def push(items, value=7):
    items.append(value)
    return items
def is_quorum(voters):
    return len(voters) >= 2
def restart_log():
    log = [9]
    return 1
def both():
    return log, seen
def total(items):
    return sum(items)
"""

# <name> stands for one of that name's forms. The first forms of each name need no others but <key>.
GRAMMAR = {
    "key": (["0", "1", "k"], []),
    "int": (
        ["0", "1", "2", "n", "i", "votes[<key>]"],
        ["(<int> + <int>) % 9", "len(<list>)", "len(<set>)", '<record>["at"]', "close(<record>, <int>)",
         "sum(<view>)", "len(<view>)", "sum(a * b for a, b in <iterator>) % 9", "restart_log()",
         "total(x for x in <list>)", "push(<list>, <int>).pop()", "len(<tuple>)", "<list>.count(<int>)",
         "max(<view>)", "len(dict(<pairs>))", "sum(len(x) for x in <rows>)"],
    ),
    "bool": (
        ["n < 2", "k == 0"],
        ["<int> < <int>", "is_quorum(<set>)", "<int> in <view>", "<pairs> <= <pairs>", "<pairs> == <pairs>",
         "(<key>, <int>) in <pairs>", "<list> == <list>", "not <list>", "<list> in <rows>", "<list> and <set>",
         "<dict>.keys() - <list>", "<pairs> - <pairs>", "<pairs> & <pairs>", "<pairs> | <pairs>", "view",
         'any(x["open"] for x in <table>.values())', "<dict>.keys() >= <set>", "<record> == <record>", "once"],
    ),
    "list": (
        ["log", "spare", "item", "rows[0]", "rows[-1]", "[2, 0]", "[]"],
        ['<record>["log"]', "<list>[:3]", "<list>.copy()", "push(<list>)", "(<list> or <list>)", "list(<view>)",
         "(<list> if <bool> else <list>)", "max(<rows>)", "min(<rows>, key=len)", "sorted(<set>)", "both()[0]",
         "(<list> + <list>)[:4]", "next(x for x in <rows>)", "list(reversed(<list>))", "[<int>, <int>]",
         '<record>.get("log", <list>)', '<record>.setdefault("log", <list>)', "[a for a, _ in <iterator>]",
         "sum(<rows>, [])[:3]", "list(EMPTY)"],
    ),
    "set": (
        ["seen", "group", "{0, 2}"],
        ['<record>["open"]', "(<set> | <set>)", "(<set> - <set>)", "set(<view>)", "both()[1]", "<set>.copy()",
         "(<dict>.keys() & <list>)", "{x for x in <list>}"],
    ),
    "tuple": (["path", "old", "before", "(2,)"], ["(<tuple> + <tuple>)[:3]", "tuple(<list>)"]),
    "dict": (
        ["votes", "counts"],
        ["{**<dict>, <key>: <int>}", "dict.fromkeys((0, 1), <int>)", "dict(<dict>)", "(<dict> | <dict>)"],
    ),
    "view": (["view", "votes.values()"], ["<dict>.values()"]),
    "pairs": (["pairs", "votes.items()"], ["<dict>.items()"]),
    "iterator": (["enumerate(log)"], ["zip(<list>, <list>)", "enumerate(<view>)", "once", "<pairs>"]),
    "record": (
        ["best", "record", "table[<key>]"],
        ["find(<key>)", "fresh(<int>)", "<table>.get(<key>)", "<table>.setdefault(<key>, <record>)",
         'max(<table>.values(), key=lambda x: x["at"])', "dict(<record>)", '{**<record>, "at": <int>}',
         '{"at": <int>, "open": <set>, "log": <list>}', "[x for x in <table>.values()][<key>]"],
    ),
    "table": (
        ["table"],
        ["<table>.copy()", "dict.fromkeys([0, 1], <record>)", "{0: <record>, 1: <record>}",
         "dict(<table>.items())", "{a: b for a, b in <table>.items()}", "dict(zip((0, 1), [<record>] * 2))"],
    ),
    "rows": (
        ["rows"],
        ["[<list>, <list>]", "sorted(<rows>)", "<rows>[::-1]", '[x["log"] for x in <table>.values()]',
         "([<list>] * 2)", "[*<rows>, <list>][:3]", "list(reversed(<rows>))"],
    ),
    "list name": (["log", "spare", "item", "item", "rows[0]"], ['<record>["log"]']),
    "set name": (["seen", "group"], ['<record>["open"]']),
    "record name": (["best", "record", "record", "table[<key>]"], []),
    "tuple name": (["path", "old", "before"], []),
}  # fmt: skip
STATEMENTS = [
    "<list name> = <list>", "<set name> = <set>", "<record name> = <record>", "<record name> = <record>",
    "<tuple name> = <tuple>", "<tuple name> += (<int>,)", "<tuple name> += <tuple>", "table = <table>",
    "rows = <rows>", "counts = <dict>", "votes = <dict>", "n = <int>", "k = 1 - k", "<list>.append(<int>)",
    "<list>.append(<int>)", "<list name> += [<int>]", "<list name> += <list>[:2]", "<list name> += {<int>}",
    "<set>.add(<int>)", "<set>.discard(<int>)", "<set name> |= <set>", "<set name> -= <set>",
    '<record>["at"] += <int>', '<record>["at"] = <int>', "close(<record>, <int>)", "push(<list>)",
    "<dict>[<key>] = <int>", "<dict>.update(<pairs>)", "<record>.update(<record>)", "del <list>[<key>:]",
    "<list>[<key>:] = <list>", "<list>[:1] = <view>", "<list>.sort()", "item.sort(key=lambda x: -x)",
    "rows.sort()", "rows.reverse()", "rows.append(<list>)", "rows.insert(0, <list>); rows.remove(rows[-1])",
    "rows.extend(<rows>[:1])", "if len(rows) > 1: item = rows.pop(0)", "<list>.clear()", "view = <view>",
    "pairs = <pairs>", "once = zip(<list>, <list>)", "once = enumerate(<list>)", "item, group = both()",
    "log, spare = spare, log", "item, *rows = [<list>, *<rows>]", "log = item = <list>",
    "log.extend(x for x in <list>[:] if x not in log)", "out.append(<int>)", "out.append(list(<list>))",
    "out.append(sorted(<view>))", "out.append(bool(<bool>))", "out.append(len([x.append(1) for x in <rows>]))",
    "out.append(<list> + [push(<list>).pop(0)])", "if <bool>: return",
]  # fmt: skip
BLOCKS = [
    "if <bool>:", "for record in <table>.values():", "for k, record in <table>.items():", "for item in <rows>:",
    "for i, item in enumerate(<rows>):", "for i in <list>[:2]:", "for k in <dict>:", "for i in <view>:",
    "for i, _ in <iterator>:", "for i in (x for x in <list>[:3] if x not in seen):",
    'for record in sorted(<table>.values(), key=lambda x: x["at"]):',
]  # fmt: skip


# More of the same, with `match`, `:=`, classes and the types of `collections`.
MODERN_MEMORY = (
    "tally = Counter([0, 0, 1]); other = Counter(); by_key = defaultdict(list); sums = defaultdict(int); "
    "nested = defaultdict(lambda: defaultdict(set)); line = deque([3]); recent = deque([1], maxlen=2); "
    "role = Role.LOW; phase = Phase.ONE; last = Entry(1, [2]); vote = Vote(0, 1); ballot = Ballot(0); "
    "slot = Slot(1); box = set(); history = [Entry(0, [])]"
)
MODERN_HELPERS = """\
import collections
from collections import Counter, defaultdict, deque, namedtuple
from dataclasses import dataclass, field, replace
from enum import Enum, IntEnum, auto
from typing import NamedTuple
type Log = list[int]
Table = dict[str, int]
NONE, SOME, MANY = range(3)
FIRST, *REST = [4, 5, 6]
class Role(Enum):
    LOW = auto()
    TOP = auto()
    BEST = 2
class Phase(IntEnum):
    ONE = 1
    TWO = 2
class Entry(NamedTuple):
    term: int
    log: Log
    role: Role = Role.LOW
Vote = namedtuple("Vote", "voter term")
@dataclass(frozen=True)
class Ballot:
    term: int
    role: Role = Role.TOP
@dataclass(frozen=True)
class Refusal:
    term: int
    role: Role = Role.TOP
@dataclass(frozen=True, order=True)
class Rank:
    number: int
    owner: int = 0
@dataclass
class Slot:
    at: int
    seen: set = field(default_factory=set)
    counts: Counter = field(default_factory=Counter)
def bump(counter, key):
    counter[key] += 1
    return counter[key]
def latest(entries):
    return max(entries, key=lambda each: each.term)
"""
MODERN_FORMS = {
    "int": [
        "<counter>[<int>]", "sums[<int>]", "<counter>.total() % 9", "len(<counter>)", "len(by_key)",
        "<role>.value", "<phase>.value", "(<phase> + 1)", "<entry>.term", "<vote>.term", "<ballot>.term",
        "<slot>.at", "(i := <int>)", "(n := <int>)", "bump(<counter>, <key>)", "len(<deque>)", "MANY", "FIRST",
        "max(Rank(<int>), Rank(owner=1, number=2)).owner", "len(<role>.name)", "len(nested[<key>])",
        "REST[<key>]", "len(sums)",
    ],
    "bool": [
        "<role> is <role>", "<role> in (Role.LOW, None)", "<counter> == <counter>", "<counter> <= <counter>",
        "<counter> > <counter>", "<ballot> == <ballot>", "<ballot> in box", "<phase> < <phase>", "<deque>",
        "isinstance(<thing>, Ballot)", "isinstance(<thing>, (Role, Entry, set))", "<vote> == (0, 1)",
        "(item := <list>) and item[0]", "any((group := x) for x in [<set>, <set>])", "<key> in by_key",
    ],
    "list": [
        "by_key[<key>]", "<entry>.log", "(item := <list>)", "list(<deque>)", "sorted(<counter>.elements())",
        "[count for _, count in <counter>.most_common(2)]", "[each.value for each in Role]", "<entry>[1]",
        "[i for x in <list> if (i := x + 1) > 1]", "[each.term for each in history]",
    ],
    "set": ["nested[<key>][<int>]", "<slot>.seen", "(group := <set>)", "{each.term for each in box}"],
    "list name": ["by_key[<key>]"],
    "set name": ["nested[<key>][<key>]", "slot.seen"],
}  # fmt: skip
MODERN_GRAMMAR = {
    "counter": (
        ["tally", "other"],
        ["Counter(<list>)", "Counter(<dict>)", "Counter(x for x in <set>)", "<slot>.counts", "<counter>.copy()",
         "(<counter> + <counter>)", "(<counter> - <counter>)", "(<counter> | <counter>)",
         "(<counter> & <counter>)", "collections.Counter(<counter>)"],
    ),
    "counter name": (["tally", "other", "slot.counts"], []),
    "deque": (["line", "recent"], ["deque(<list>)", "deque(<list>, 2)"]),
    "deque name": (["line", "recent"], []),
    "role": (
        ["role", "Role.LOW", "Role.BEST"],
        ["Role(<key> + 1)", 'Role["TOP"]', "<entry>.role", "<ballot>.role"],
    ),
    "phase": (["phase", "Phase.TWO"], ["Phase(<key> + 1)"]),
    "entry": (
        ["last", "history[-1]"],
        ["Entry(<int>, <list>)", "Entry(0, role=<role>, log=<list>)", "<entry>._replace(term=<int>)",
         "latest(history)", "Entry(*<entry>)"],
    ),
    "vote": (["vote"], ["Vote(<int>, term=<int>)", "<vote>._replace(voter=2)"]),
    "ballot": (["ballot"], ["Ballot(<int>, <role>)", "Refusal(<int>)", "replace(<ballot>, term=<int>)"]),
    "slot": (["slot"], ["Slot(<int>)", "Slot(0, <set>)"]),
    "thing": (["None", "n"], ["<ballot>", "<role>", "<entry>", "<vote>", "<set>"]),
    "subject": (["n", "path"], ["<int>", "<list>", "<dict>", "(<int>, <list>)", "<rows>", "<role>"]),
    "pattern": (
        ["0", "1 | 2", "None", "[]", "Role.LOW", "Phase.TWO"],
        ["[i]", "[1, *item]", "[*_, 2]", "(int(i), [*item])", "{0: int() as i}", "[0, int(i)] | [int(i), _]",
         "[list(item), *_]", "{1: 2, **counts}"],
    ),
}  # fmt: skip
MODERN_STATEMENTS = [
    "<counter name>[<int>] += <int>", "<counter name>[<key>] -= 1", "sums[<int>] += <int>", "other = <counter>",
    "<counter name>.update(<list>)", "<counter name>.subtract(<counter>)", "del <counter name>[<int>]",
    "<counter name> |= <counter>", "<counter name> += <counter>", "tally = <counter>",
    "by_key.pop(<key>, None)",
    "<deque name>.append(<int>)", "<deque name>.appendleft(<int>)", "<deque name>.extend(<list>)",
    "<deque name>.extendleft(<list>)", "<deque name>.rotate(<int> - 1)", "<deque name> += <list>",
    "if recent: out.append(recent.popleft())", "[recent.append(x) for x in <list>]", "role = <role>",
    "phase = <phase>", "last = <entry>", "vote = <vote>", "ballot = <ballot>", "slot = <slot>",
    "box.add(<ballot>)", "history.append(<entry>)", "slot.at += <int>", "n, item, role = <entry>",
    "out.append(dict(<counter>))", "out.append(f'{<role>}')", "out.append(<ballot>)",
    "match <subject>:\n    case <pattern>: out.append(1)\n    case <pattern> if <bool>: out.append(2)\n"
    "    case _: out.append(3)",
    "match <thing>:\n    case Ballot(i, Role.TOP): out.append(i)\n"
    "    case Entry(log=item) if item: item.pop()\n"
    "    case Vote(0, i) | Refusal(term=i): out.append(-i)\n    case Role(): out.append(7)",
]  # fmt: skip
_CLASSIC = GRAMMAR, STATEMENTS
_MODERN = (
    {name: (simple, others + MODERN_FORMS.get(name, []) * 2) for name, (simple, others) in GRAMMAR.items()}
    | MODERN_GRAMMAR,
    STATEMENTS + MODERN_STATEMENTS * 3,
)


def program(seed: int, modern: bool = False) -> tuple[str, str, str, str]:
    """The memory, the code for the start and for a timeout, and the helper functions."""
    random = Random(seed)
    # With few statements, few values are shared, and a gap in the analysis cannot be covered by another line.
    size = random.choice([1, 2, 3, 6])
    start, timer = (_with_locals(_block(random, _MODERN if modern else _CLASSIC, size)) for _ in range(2))
    if modern:
        return f"{MEMORY}; {MODERN_MEMORY}", start, timer, HELPERS + MODERN_HELPERS
    return MEMORY, start, timer, HELPERS


def _with_locals(code: str) -> str:
    """The local variables that the code uses get first values, and their last ones are copied to `out`."""
    used = [name for name in LOCALS if re.search(rf"\b{name}\b", code)]
    first = [f"{name} = {LOCALS[name]}" for name in used]
    return "\n".join([*first, code, *(f"out.append({COPIES[name]})" for name in used if name in COPIES)])


def _block(random: Random, language: tuple, size: int, depth: int = 0) -> str:
    (grammar, statements), lines = language, []
    for _ in range(random.randint(1, size)):
        if depth < 2 and random.random() < 0.25:
            lines.append(_filled(random, grammar, random.choice(BLOCKS), 1))
            lines.append(indent(_block(random, language, 2, depth + 1), "    "))
        else:
            lines.append(_filled(random, grammar, random.choice(statements), 2))
    return "\n".join(lines)


def _filled(random: Random, grammar: dict, form: str, depth: int) -> str:
    def choose(found: re.Match[str]) -> str:
        simple, others = grammar[found[1]]
        is_simple = depth <= 0 or not others or random.random() < 0.5
        return _filled(random, grammar, random.choice(simple if is_simple else others), depth - 1)

    return re.sub(r"<([a-z][a-z ]*)>", choose, form)
