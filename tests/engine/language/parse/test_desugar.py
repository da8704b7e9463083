"""`match`, `:=`, classes and the types of `collections` mean what they do in Python, or are refused."""

from textwrap import indent

import pytest

from engine.language.parse.sharing.nodes import CellCall
from engine.language.parse.syntax import CodeError
from engine.language.program import warnings_of
from engine.language.run.prints import printed
from engine.language.values import brief
from tests.engine.language.harness import in_python, in_the_game, parsed, protocol
from tests.engine.language.run.sharing_helpers import machine_for
from tests.levels.typed.doorbell import judged

IMPORTS = """\
import collections, typing
from collections import Counter, defaultdict, deque, namedtuple
from dataclasses import dataclass, field, replace
from enum import Enum, IntEnum, StrEnum, auto
from typing import NamedTuple
"""
VOTE = 'Vote = namedtuple("Vote", ["phase", "voter"])\n'
NEXT = "def take():\n    n += 1\n    return n % 4\n"
SUBJECTS = '(0, 2, True, None, "a", "b", [], [1], (1, 2), (2, 2), [1, 2, 3], {"k": 1}, {"j": [5]})'


def matching(cases):
    return "", f"for v in {SUBJECTS}:\n    match v:\n{indent(cases, ' ' * 8)}"


# Each is (memory, a handler that adds its results to `out`, and perhaps the lines at the left margin).
CASES = [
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
    ("l = [0, 2]", "out.append([y for x in l if (y := x + n)] + [y]); out.append(n + (n := 5))"),
    (
        "l = [[1], [2]]",
        "if any(len(row := x) for x in l):\n    row.append(3)\nout.append([list(x) for x in l])",
    ),
    ("d = {1: []}", "if (row := d.get(1)) is not None:\n    row.append(n)\nout.append(list(d[1]))"),
    ("", "len = [5]\nmatch len:\n    case [sorted]: out.append(Counter([sorted]).most_common())"),
    ("", "match {1: 2, 3: 4}:\n    case {1: a, **more}: out += [a, more]"),
    ("", "match [n]:\n    case [_] as l if l.append(2):\n        pass\n    case l: out += l"),
    ("a = Counter(x=2, y=1); b = Counter('xz')", "a -= b\nout += [dict(a), dict(a | b), a == b, a <= a + b]"),
    ("c = Counter()", "same = c\nc += Counter([n])\nc[5] = 0\nout += [dict(same), c == Counter({0: 1})]"),
    ("q = deque([1, 2, 3], 2)", "q.appendleft(n); q.rotate(); q += [7]\nout += [list(q), q.maxlen]"),
    ("s = {'a': defaultdict(int), 'b': {1: 2}}", "s['a'][1] += s['b'][1]\nout.append(s['a'][2])"),
    (
        "",
        "out += [Vote(1, 2).voter, Reply(3, 4).voter, [each.voter for each in [Reply(5, 6)]]]",
        f"{VOTE}Reply = NamedTuple('Reply', [('voter', int), ('phase', int)])\n",
    ),
    ("", "out += [V(1), V(1, 3).b]", "V = namedtuple('V', 'a b', defaults=[2])\n"),
    (
        "",
        "out += [Size.BIG + 1, Size(n).name, Word.ONE, Word('one') == 'one', [each.name for each in Side]]",
        "class Size(IntEnum):\n    NONE = 0\n    BIG = auto()\nclass Word(StrEnum):\n    ONE = auto()\n"
        "Side = Enum('Side', 'LEFT RIGHT')\n",
    ),
    ("", "out += [A, B, C, D, E, F]", "A, B = range(1, 3)\nC, (D, E), *F = [1, 'xy', 3]\n"),
    (
        "c: Clock = {}",
        "type Own = int\nout.append(first(typing.cast(Log, [1])))",
        "type Log[T] = list[T]\nClock = dict[str, int] | None\n"
        "def first[T](log: Log[T]) -> T:\n    return log[0]\n",
    ),
]


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case[0]} {case[1]}"[:60])
def test_it_means_what_it_does_in_python(case):
    parts = f"out = []\nn = 0\n{case[0]}", case[1], case[1], IMPORTS + "".join(case[2:])
    expected, found = in_python(*parts), in_the_game(*parts)
    assert expected["out"]
    assert (found["out"], found["n"]) == (expected["out"], expected["n"])


ROLE = "class Role(Enum):\n    LOW = 1\n    TOP = 2\n"
FROZEN = "@dataclass(frozen=True)\nclass Ballot:\n    rank: int\n"
TWINS = f"{VOTE}Reply = namedtuple('Reply', 'voter phase')\n"


@pytest.mark.parametrize(
    ("memory", "code", "top", "line", "words"),
    [
        ("d = defaultdict(int)", "d = {}\nx = d[1]", "", 5, "the defaultdict of line 2, or the dict of line 4"),
        ("d = defaultdict(int)", "d = defaultdict(set)\nx = d[1]", "", 5, "make both in the same way"),
        ("n = 0; d = defaultdict(lambda: n)", "x = d[1]", "", 2, "cannot use “n”"),
        ("v = Vote(1, 2)", "v = Reply(1, 2)\nx = v.voter", TWINS, 5, "may be Reply or Vote"),
        ("v = Vote(1, 2)", "v = (1, 2)\nx = isinstance(v, Vote)", VOTE, 5, "the tuple of line 4"),
        ("v = Vote(1, 2)", "x = v.rank", VOTE, 4, "it has phase, voter"),
        ("v = Vote(1)", "pass", VOTE, 2, "write Vote(phase, voter)"),
        ("b = Ballot(1)", "b.rank += 1", FROZEN, 4, "cannot be changed"),
        ("r = Role.LOW", "x = r < Role.TOP", ROLE, 4, "have no order"),
        ("r = Role.TOPP", "pass", ROLE, 2, "did you mean “TOP”"),
        ("n = 0", "match n:\n    case LOW: pass", "LOW = 1\n", 5, "case x if x == LOW"),
        ("n = 0", "match n:\n    case x: pass\n    case 1: pass", "", 5, "put it last"),
        ("n = 0", "x = [k := 1 for k in OTHERS]", "", 4, "use another name"),
        ("n = (k := 1)", "pass", "", 2, "plain first value"),
        ("n = 0", "pass", "class Anna(Enum):\n    ONE = 1\n", 7, "rename this class"),
        (
            "n = Knot()",
            "pass",
            "@dataclass\nclass Knot:\n    end: int = field(default_factory=Knot)\n",
            9,
            "“Knot”",
        ),
        ("n = 0", "pass", "Limit = 3\n", 7, "use CAPITALS"),
    ],
)
def test_what_would_mean_something_else_is_refused(memory, code, top, line, words):
    with pytest.raises(CodeError) as raised:
        parsed(protocol(memory, code, top=top))
    assert (raised.value.line, words in str(raised.value)) == (line, True), raised.value


def test_defaults_that_multiply_are_refused():
    fields = "".join(f"    f{at}: int = Kind{{}}()\n" for at in range(9))
    top = "".join(f"@dataclass\nclass Kind{n + 1}:\n{fields.format(*[n] * 9)}" for n in range(12))
    with pytest.raises(CodeError, match="too complex"):
        parsed(protocol("n = Kind12()", "pass", top=f"@dataclass\nclass Kind0:\n    pass\n{top}"))


def test_a_value_keeps_its_type_in_a_message():
    text = f"""{ROLE}{FROZEN}{TWINS}
visitor, on start():
    send(Bruno, RING, Counter([Role.TOP]), [Reply(1, 2)], Ballot(3))
host, on RING(tally: dict[Role, int], replies: list[Reply], ballot):
    note((tally[Role.LOW], tally[Role.TOP], replies[0].voter, Vote(1, 2).voter, ballot.rank))
"""
    assert judged(text, never="Bruno.note not in ((), ((0, 1, 1, 2, 3),))", at_the_end="False").verdict.holds


@pytest.mark.parametrize(
    ("first", "code", "after"),
    [
        ("deque([1], maxlen=1)", "kept.append(2)", "[2]"),
        ("Counter([1])", "kept |= Counter([2])", "{1: 1, 2: 1}"),
    ],
)
def test_no_crash_can_come_inside_one_change(first, code, after):
    machine, names = machine_for(f"disk:\n    kept = {first}\non start():\n    {code}")
    lines = machine.run_handler(0, machine.begin(0), "start", {})
    assert [brief(each.variables[names.index("kept")]) for each in lines] == [after]


def test_printing_a_missing_key_does_not_add_it():
    text = protocol("votes = defaultdict(set)", "print(f'{votes[1]}', len(votes))")
    machine, _ = machine_for(text)
    assert [each.text for each in printed(machine, 0, machine.begin(0), "start", {})] == ["set() 0"]


def test_the_usual_idioms_need_no_cells_and_cause_no_warning():
    code = "votes[1].add(me); tally[me] += 1; recent.append(1)\nif (n := len(votes[1])) > 1: recent.append(n)"
    program = parsed(protocol("votes = defaultdict(set); tally = Counter(); recent = deque(maxlen=3)", code))
    assert not any(isinstance(node, CellCall) for [each] in program.cards.values() for node in each.nodes)
    assert warnings_of(program) == []


def test_the_players_own_names_are_left_alone():
    parts = "deque = [1]; n = 0", "n = Counter(deque)", "pass", "def Counter(items):\n    return len(items)\n"
    assert in_the_game(*parts)["n"] == 1
