"""Advice about unsupported Python compiles when followed, and an offered line behaves like the original."""

import re
from textwrap import dedent, indent

import pytest

from engine.language.parse import advice
from engine.language.parse.syntax import CodeError
from levels.typed.rulings import mistake_in, tidied
from levels.typed.unsupported import unsupported_in
from tests.engine.language.harness import in_python, in_the_game, parsed, protocol
from tests.levels.typed.treaty import PAGE
from tui.view.typed.notes import mistake_list
from tui.view.typed.results import headline

pytestmark = pytest.mark.slow

IMPORTS = """\
import bisect, copy, heapq, math, collections
from collections import Counter, defaultdict, deque, namedtuple
from dataclasses import dataclass, field
from enum import Enum, auto
from heapq import heappop, heappush, nlargest
from typing import NamedTuple
"""
VOTE = 'Vote = namedtuple("Vote", ["phase", "voter"])\n'
NEXT = "def take():\n    n += 1\n    return n % 4\n"
SUBJECTS = '(0, 1, 2, True, None, "a", "b", [], [1], (1, 2), (2, 2), [1, 2, 3], {"k": 1}, {"j": [5]})'


def matching(cases):
    return "", f"for v in {SUBJECTS}:\n    match v:\n{indent(cases, ' ' * 8)}"


# Each is (memory, a handler that adds its results to `out`, and perhaps the lines at the left margin).
EXACT = [
    ("d = defaultdict(set)", "d[1].add(n); n += 1\nout += [len(d[2]), sorted(d), sorted(d[1])]"),
    ("d = defaultdict(int)", "d[me] += 2\nd['z'] += len(d)\nif d['q'] > 0: n = 1\nout.append(dict(d))"),
    ("d = collections.defaultdict(list)", "l = d[1]\nd[1] += [3]\nd[2].append(4)\nout += [list(l), len(d)]"),
    ("d = defaultdict(lambda: defaultdict(int))", "d[1][2] += 1\nout += [d[1][2], d[3][4], len(d)]"),
    ("d = defaultdict(Counter)", "d[1]['a'] += 1\nout += [d[1]['b'], len(d[1]), d[1].most_common(1)[0]]"),
    ("d = defaultdict(lambda: FIRST, {1: 2})", "d[1] -= 1\nout += [d[k] for k in (1, 5)]", "FIRST = -1\n"),
    ("", "d: dict = defaultdict(list)\nfor k in (1, 2, 1):\n    d[k].append(k)\nout += d.values()"),
    ("d = dd(set)", "d[1] |= {2}\nout.append(sorted(d[1]))", "from collections import defaultdict as dd\n"),
    ("c = Counter()", "c['a'] += 1\nc.update(['b', 'a'])\ndel c['z']\nout += [c['x'], len(c), c.total()]"),
    ("c = Counter([1, 1, 2])", "out += c.most_common()\nout += c.most_common(1)"),
    ("l = [3, 1, 3]", "c = Counter(l)\nout += [c[3], c[7], Counter(x for x in l if x).most_common(1)[0][1]]"),
    ("d = defaultdict(int)", "if f'é{n}' and d[f'{me}'] == 0: out.append(f'{d[1]}!'); n += 1"),
    ("q = []", "for k in (3, 1, 2):\n    heapq.heappush(q, (k, me))\nout += [q[0], heapq.heappop(q), q[0]]"),
    (
        "q = [3, 1, 2]",
        "h.heapify(q)\nif q: h.heappush(q, 0)\nwhile q: out.append(h.heappop(q))",
        "import heapq as h\n",
    ),
    ("q = [2]", "heappush(q, 1); out += [heappop(q), nlargest(2, [1, 3, 2], key=lambda k: -k)]"),
    ("q = [1, 5]", "bisect.insort(q, 3)\nout += [bisect.bisect_left(q, 3), bisect.bisect_right(q, 3), *q]"),
    ("q = deque()", "q.append(1); q.appendleft(2)\nout += [q.popleft(), len(q), list(deque([1, 2]))]"),
    ("q = deque(maxlen=2)", "for k in (1, 2, 3):\n    q.append(k)\n    out.append(list(q))"),
    ("", "v = Vote(1, voter=me)\nout += [v.voter, v._replace(phase=2), {v: 1}[Vote(1, me)]]", VOTE),
    (
        "",
        "a, b = Pair(\n    1,  # first\n    2)\nout += [a, b, Pair(3, 4).y]",
        "Pair = namedtuple('Pair', 'x, y')\n",
    ),
    (
        "",
        "out += [Entry(1).word, Entry(1) < Entry(2)]",
        "class Entry(NamedTuple):\n    term: int\n    word: str = 'é'\n",
    ),
    (
        "s = Slot(1)",
        "t = s\nt.rank += 1\ns.acks.add(me)\nout += [s.rank, len(Slot(0).acks), s == Slot(2, {me})]",
        "@dataclass\nclass Slot:\n    rank: int\n    acks: set = field(default_factory=set)\n",
    ),
    (
        "",
        "out.append(max({Key(1, 2), Key(2, 1)}).b)",
        "@dataclass(frozen=True, order=True)\nclass Key:\n    a: int\n    b: int\n",
    ),
    (
        "r = Part.LOW",
        "out.append(r is Part.LOW)\nr = Part.TOP",
        "class Part(Enum):\n    LOW = auto()\n    TOP = auto()\n",
    ),
    ("", "out += [math.ceil(7 / 2), math.ceil((n - 7) / 2), math.floor(-7 / 2), copy.copy([1])]"),
    ("", f"out += [(type(v) is int, type(v) != str) for v in {SUBJECTS}]"),
    ("", "if (k := take()) > 1:\n    out.append(k)\nelse:\n    out.append(-k)", NEXT),
    ("", "while (k := take()) != 0:\n    if k == 2: continue\n    out.append(k)", NEXT),
    (
        "",
        "for j in range(6):\n    if j % 2 and (k := take()) > 1 and (m := k + 1):\n        out.append(m)",
        NEXT,
    ),
    ("", "while n < 2 or (k := take()):\n    n += n < 2\n    out.append(n)", NEXT),
    ("", "x = (a := take()) + (b := a * 2)\nfor k in (l := [a, b]):\n    out += [k, x, l]", NEXT),
    (
        "d = defaultdict(int)",
        "for j in range(7):\n    if j == 1:\n        pass\n    elif (k := take()) == 1:\n        d[k] += 1\n"
        "    elif (m := take()) > 1:  # ünï\n        out.append(m)\n    else:\n        out.append(dict(d))",
        NEXT,
    ),
    matching(
        "case 0 | 'a':\n    out.append(1)\ncase True: out.append(2)\ncase None | []:\n    pass\ncase _:\n"
        "    out.append(v)"
    ),
    matching(
        "case (a, b) if a == b: out.append(a)\ncase [1, *more, z]:\n    out += [more, z]\ncase [_] as l:\n"
        "    out += l"
    ),
    matching(
        "case {'k': k}:\n    out.append(k)\ncase {'j': [j]}:\n    out.append(j)\ncase str(s):\n"
        "    out.append(s)\ncase other:\n    n = other"
    ),
    ("", "match take():\n    case 2:\n        out.append(2)\n    case k:\n        out.append(-k)", NEXT),
    (
        "",
        "match (n, me):\n    case (0, who):\n        n, out = 1, [who]\n    case _, 'Anna':\n"
        "        out.append(0)",
    ),
    (
        "d = {1: 2}",
        "for k in (1, 2):\n    try:\n        x = d[k]\n        n += x\n    except KeyError:\n        x = 0\n"
        "    out.append(x)",
    ),
    (
        "l = [1, 2]",
        "for k in range(-3, 3):\n    try: out.append(l[k])\n    except IndexError: out.append(None)",
    ),
    ("q = [1]", "try:\n    out.append(heappop(q))\nexcept IndexError:\n    out.append(0)"),
    ("s = {1}", "try:\n    s.remove(1)\nexcept KeyError:\n    out.append(0)"),
    ("l = []", "try:\n    out.append(max(k for k in l))\nexcept ValueError:\n    l.append(4)"),
    ("", "try:\n    out.append(6 // n)\nexcept ZeroDivisionError:\n    n = 2"),
    (
        "l = []",
        "c = Counter(l)\ntry:\n    x = c.most_common(1)[0]\nexcept IndexError:\n    x = None\nl += [5]\n"
        "out += [x]",
    ),
]


def listed(text):
    """What the first run prints."""
    ruling = mistake_in(PAGE, tidied(text))
    return mistake_list(ruling) or [headline(ruling)[0]]


def followed(text):
    """The text after each printed piece of advice has been followed to the letter."""
    lines = text.split("\n")
    for item in reversed(re.split(r"\n(?=Line )", "\n".join(listed(text)))):
        message, _, block = item.partition("\n")
        first = int(re.match(r"Line (\d+)", message)[1])
        last = int(found[1]) if (found := re.search(r"lines \d+ to (\d+)", message)) else first
        quoted = re.search("write “(.*)”", message)
        assert block or quoted or ": delete " in message, message
        margin = re.match(" *", lines[first - 1])[0][4 * ("further left" in message) :]
        lines[first - 1 : last] = indent(dedent(block) or (quoted[1] if quoted else ""), margin).splitlines()
    return "\n".join(lines)


def parts_of(text):
    """The reverse of `protocol`."""
    return re.fullmatch(
        r"(?s)city, memory:\n(.*)city, on start\(\):\n(.*)city, on timer\(\):\n(.*)# top\n(.*)", text
    ).groups()


@pytest.mark.parametrize("imports", [IMPORTS, ""], ids=["imported", "not imported"])
@pytest.mark.parametrize("case", EXACT, ids=lambda case: f"{case[0]} {case[1]}"[:60])
def test_the_offered_lines_do_what_python_does(case, imports):
    memory, code, top = f"out = []\nn = 0\n{case[0]}", case[1], "".join(case[2:])
    changed = followed(protocol(memory, code, code, f"# top\n{imports}{top}"))
    expected = in_python(memory, code, code, IMPORTS + top)
    assert expected["out"]
    got = in_the_game(*parts_of(changed))
    assert (got["out"], got["n"]) == (expected["out"], expected["n"]), changed


# Each is (memory, a handler, the left margin, and words of the advice for each line).
GENERAL = [
    ("d = defaultdict(int)", "e = d\ne[1] += 1", "", {2: "setdefault"}),
    ("d = defaultdict(lambda: n)", "d[1] += 1", "", {2: "setdefault"}),
    ("c = Counter()", "x = c - c\nc[1] += 1", "", {2: "votes.count", 5: "votes.count"}),
    ("d = {}", "x = Counter(d)", "", {4: "votes.count"}),
    ("q = deque(maxlen=2)", "q.appendleft(1)", "", {2: "use a list", 4: "use a list"}),
    ("q = []", "heapq.heappushpop(q, 1)", "", {4: "sorted list"}),
    ("d = OrderedDict()", "pass", "", {2: "keep its keys in a list"}),
    ("l = []", "l = [y for x in l if (y := x)]", "", {4: "a line of its own"}),
    ("n = 0", "x = n + (n := 1)", "", {4: "a line of its own"}),
    ("n = 0", "match n:\n    case {**more}:\n        pass", "", {4: "if and elif"}),
    ("d = {}", "try:\n    x = d[1][2]\nexcept KeyError:\n    pass", "", {4: "test with if"}),
    ("d = {}", "try:\n    sign()\n    x = d[1]\nexcept KeyError:\n    pass", "", {4: "test with if"}),
    ("d = {}", "try:\n    x = d[1]\nexcept:\n    pass", "", {4: "test with if"}),
    ("n = 0", "n = r.choice([1])", "import random as r\n", {4: "no clocks or dice", 7: "delete"}),
    ("n = 0", "n = product([1])", "from itertools import product\n", {4: "with a loop", 7: "delete"}),
    ("n = 0", "n = V()", "V = namedtuple('V', 'a', defaults=[1])\n", {4: "use a tuple", 7: "use a tuple"}),
    ("n = 0", "n = Part.LOW", "class Part(IntEnum):\n    LOW = 1\n", {4: "strings", 7: "strings"}),
]


@pytest.mark.parametrize(("memory", "code", "top", "expected"), GENERAL)
def test_no_line_is_offered_that_might_behave_differently(memory, code, top, expected):
    lines = listed(protocol(memory, code, top=top))
    assert len(lines) == len(expected), lines
    for line, (number, words) in zip(lines, expected.items(), strict=True):
        assert line.startswith(f"Line {number}: ")
        assert words in line
        assert "write “" not in line


FOLLOWED = {
    "x = true": "x = True",
    "x = false": "x = False",
    "x = null": "x = None",
    "x = self.n": "x = n",
    "x = this": "x = me",
    "x = sender": "x = n",
    "x = msg": "x = n",
    "x = float(1)": "x = 10**9 // 2",
    "x = type(n)": "x = isinstance(n, int) or n is None",
    "x = iter(items)": "x = next(iter(items))",
    "x = deque": "items.append(1); items.pop(0)",
    "x = copy": "x = items.copy()",
    "x = deepcopy(items)": "x = [row.copy() for row in items]",
    "broadcast(1)": "send(OTHERS, HELLO, 1)",
    "sleep(1)": "start_timer()",
    "x = random()": "n += 1; x = me",
    "recv()": "pass",
    "save(n)": "kept = n",
    "x = map(str, items)": "x = [x + 1 for x in items if x]",
    "x = state": "x = n",
    "x = input()": "x = n",
    "x = round(n)": "x = n",
    "x = pow(n, 2)": "x = n ** 2",
    "x = divmod(n, 2)": "x = n // 2, n % 2",
    "stop_timer()": "cancel_timer()",
    "exit()": "return",
    "x = defaultdict": "votes.setdefault(1, set()).add(2)",
    "x = Counter": "x = items.count(1)",
    "x = items.size()": "x = len(items)",
    "x = items.has(1)": "x = 1 in items",
    "x = me.join(items)": "x = f'{n}'",
    "x = me.upper()": "x = me == 'A'",
    "x = items.empty()": "x = not items",
    "x = n.equals(1)": "x = n == 1",
    "items.push(1)": "items.append(1)",
    "votes.put(1, 2)": "votes[1] = 2",
    "x = items.popleft": "items.pop(0)",
    "votes.popitem()": "votes.pop(min(votes))",
    "x = votes.fromkeys(items)": "x = dict.fromkeys(items, 0)",
    "x = items.most_common()": "x = max(items, key=items.count)",
    "def f(): pass": "pass",
    "x = n / 2": "x = n // 2",
    "x = votes.get(*items)": "x = votes.get(items[0]) + items",
    "x = f'{n:3}'": "x = f'{n}'",
    "x = +n": "n += 1",
    "x: int": "x = None",
    "send(me, me, a=1)": "send(me, me, 1)",
    "raise n": "if n: return",
    "x = lambda: 1": "x = min(items, key=lambda k: -k)",
    "yield": "return",
    "x = items.first": "x = items[0]",
    "with n: pass": "if n: return",
    "x = heapq.merge(items)": "items.append(1); items.sort(); items.pop(0)",
}
HELLO = "city, disk:\n    kept = 0\ncity, on HELLO(value):\n    n = value\n"
MEMORY = "n = 0; items = []; votes = {}"


def test_general_advice_compiles_when_it_is_followed():
    messages = []
    for wrong, right in FOLLOWED.items():
        with pytest.raises(CodeError) as raised:
            parsed(protocol(MEMORY, wrong, top=HELLO))
        messages.append(str(raised.value))
        parsed(protocol(MEMORY, right, top=HELLO))
    every = {*advice.NAMES.values(), *advice.METHODS.values(), *advice.CONSTRUCTS.values(), advice.OTHER}
    untried = {each for each in every if not any(each in message for message in messages)}
    # The first three have `EXACT` cases, and the others need an old pack or another level.
    kinds = ("import", ":=", "“match”", "this homework", "“knows”")
    assert [each for each in untried if not any(kind in each for kind in kinds)] == []


def test_a_typo_or_a_syntax_error_hides_nothing():
    for mistake, words in (("x = nn", "did you mean “n”"), ("if n\n    pass", "a colon is missing")):
        first, second = listed(protocol("n = 0", f"{mistake}\nq = deque()"))
        assert words in first
        assert "write “q = []”" in second


def test_the_first_mistake_is_never_one_that_follows_from_unsupported_python():
    for text in (protocol("q = []", "heapq.heapify(q)"), protocol("n = 0", "n = Vote(1, 2)", top=VOTE)):
        assert "write “" in str(mistake_in(PAGE, tidied(text)).mistake)


def test_the_players_own_names_are_left_alone():
    text = protocol("heapq = []", "heappush(heapq, 1)\nx = 1 / 2", top="def heappush(q, k):\n    q.append(k)\n")
    assert [each.line for each in unsupported_in(PAGE, tidied(text))] == [5]


def test_code_on_the_line_of_its_heading():
    assert followed("city, memory: q = deque()\ncity, on start(): q.popleft()\n") == (
        "city, memory: q = []\ncity, on start(): q.pop(0)\n"
    )
