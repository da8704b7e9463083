"""Advice about unsupported Python compiles when followed, and one run gives all of it."""

import re

import pytest

from engine.language.parse import advice
from engine.language.parse.syntax import CodeError
from levels.typed.rulings import mistake_in, tidied
from levels.typed.unsupported import unsupported_in
from tests.engine.language.harness import parsed, protocol
from tests.levels.typed.treaty import PAGE
from tui.view.typed.notes import mistake_list

pytestmark = pytest.mark.slow


def listed(text):
    """What the first run prints."""
    ruling = mistake_in(PAGE, tidied(text))
    return mistake_list(ruling) or [f"Line {ruling.mistake.line}: {ruling.mistake}"]


PROCESS = "class Node:\n    def __init__(self):\n        self.term = 0\n"
RECORD = "@dataclass\nclass Entry:\n    term: int\n    def is_newer(self, other):\n        return True\n"
# Each is (a handler, the left margin, and words of the advice for each line).
GENERAL = [
    ("heapq.heappush(q, 1)", "import heapq\n", {4: "keep a sorted list", 7: "delete this line"}),
    ("q = OrderedDict()", "from collections import OrderedDict\n", {4: "keep its keys in a list"}),
    ("try:\n    x = q[1]\nexcept:\n    pass", "", {4: "test with if"}),
    ("q = r.choice([1])", "import random as r\n", {4: "no clocks or dice", 7: "delete"}),
    ("q = product([1])", "from itertools import product\n", {4: "write a loop", 7: "delete"}),
    ("logging.info(json.dumps(q))\nq = sys.maxsize", "", {4: "print", 5: "10**9"}),
    ("q = ord(me)\nq = hex(1)", "", {4: ".index", 5: "with a loop"}),
    ("q = 1e9\nq = t'{me}'", "", {4: "write 1000000000", 5: "an f-string"}),
    ("q = list(f(1, 2))", "def f(*items):\n    yield items\n", {7: "pass a list", 8: "collect the items"}),
    ("q = {1: f}\nq[1]()", "def f():\n    pass\n", {4: "with if or match", 5: "with if or match"}),
    ("f()", "@cache\ndef f():\n    pass\n", {7: "cannot have a decorator"}),
    ("pass", "async def f(): pass\nif __name__ == '__main__': f()\n", {7: "async", 8: "delete this block"}),
    ("q = Entry(1).is_newer(q)", RECORD, {4: "write a helper function", 10: "write a helper function"}),
    ("pass", PROCESS, {7: "write headings"}),
]  # fmt: skip


@pytest.mark.parametrize(("code", "top", "expected"), GENERAL)
def test_one_run_gives_true_advice_for_each_line(code, top, expected):
    found = {}
    for each in listed(protocol("q = []", code, top=top)):
        number, advice_given = re.fullmatch(r"Line (\d+): (.*)", each).groups()
        found[int(number)] = found.get(int(number), "") + advice_given
    assert found.keys() == expected.keys(), found
    assert all(words in found[line] for line, words in expected.items()), found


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
    "x = items.size()": "x = len(items)",
    "x = items.has(1)": "x = 1 in items",
    "x = me.join(items)": "x = f'{n}'",
    "x = me.upper()": "x = me == 'A'",
    "x = items.empty()": "x = not items",
    "x = n.equals(1)": "x = n == 1",
    "items.push(1)": "items.append(1)",
    "votes.put(1, 2)": "votes[1] = 2",
    "votes.popitem()": "votes.pop(min(votes))",
    "x = votes.fromkeys(items)": "x = dict.fromkeys(items, 0)",
    "x = items.most_common()": "x = Counter(items).most_common(1)",
    "def f(): pass": "pass",
    "x = n / 2": "x = n // 2",
    "x = votes.get(*items)": "x = votes.get(items[0]) + items",
    "x = f'{n:3}'": "x = f'{n}'",
    "x = +n": "n += 1",
    "x: int": "x = None",
    "send(me, me, a=1)": "send(me, me, 1)",
    "raise n": "if n: return",
    "x = lambda: 1": "x = min(items, key=lambda k: -k)",
    "yield": "return items",
    "await n": "return",
    "async def f(): pass": "pass",
    "class A: pass": "pass",
    "x = t'{n}'": "x = f'{n}'",
    "logging.info(n)": "print(n)",
    "x = json.dumps(n)": "kept = n",
    "x = sys.maxsize": "x = 10**9",
    "x = reduce(max, items)": "x = [k for k in items]",
    "x = ord(me)": "x = sorted([me, *OTHERS]).index(me)",
    "x = getattr(n, 'term')": "x = n",
    "x = OrderedDict()": "x = {}",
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
    every = {*advice.NAMES.values(), *advice.METHODS.values(), *advice.CONSTRUCTS.values()}
    untried = {each for each in every if not any(each in message for message in messages)}
    # These need a level's own code, an old pack or another level.
    kinds = (":=", "this homework", "“knows”")
    assert [each for each in untried if not any(kind in each for kind in kinds)] == []


def test_a_typo_or_a_syntax_error_hides_nothing():
    for mistake, words in (("x = nn", "did you mean “n”"), ("if n\n    pass", "a colon is missing")):
        first, second = listed(protocol("n = 0", f"{mistake}\nraise n"))
        assert words in first
        assert "no exceptions" in second


def test_the_players_own_names_are_left_alone():
    text = protocol("heapq = []", "heappush(heapq, 1)\nx = 1 / 2", top="def heappush(q, k):\n    q.append(k)\n")
    assert [each.line for each in unsupported_in(PAGE, tidied(text))] == [5]
