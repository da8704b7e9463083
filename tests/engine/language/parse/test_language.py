"""What a Python student types by habit either means what it does in Python, or gets advice at its line."""

from itertools import takewhile
from pathlib import Path

import pytest

from engine.checker.liveness.typed_runs import fault_free_run
from engine.checker.search.costs import cost_of
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.program import program_of
from engine.language.values import brief
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import fingerprint, rule, tidied
from tests.engine.language.harness import in_python, in_the_game, parsed, protocol
from tests.levels.typed.doorbell import judged
from tests.levels.typed.treaty import PAGE
from tui.view.typed.report import as_object, paragraphs

pytestmark = pytest.mark.slow

MEMORY = "x = None; n = 0; s = set(); l = []; d = {}"

HABITS = [
    "n += 2; n -= 1; n *= 7; n //= 2; n %= 2; x = -n",
    "s.add(1); s |= {2, 3}; s -= {2}; s.discard(9); s.update([4]); s.remove(1); x = s ^ {3, 5}",
    "l.append(1); l += [2]; l.extend((3, 4)); l.insert(0, 5); l.remove(2); x = l.pop(), l.pop(0), l[::-1]",
    "l = [3, 1, 2]; l.sort(); l.reverse(); l[0] = 7; del l[1]; x = l.index(1), l.count(7)",
    "d[me] = 1; d[me] += 1; d.update({2: 3}); d |= {4: 5}; del d[2], d[4]; x = d.get(9), d.get(9, 0)",
    "d.setdefault(1, set()).add(me); d.setdefault(1, set()).add(2); x = len(d[1])",
    "d = {1: {2: [3]}}; d[1][2].append(4); d[1][2][0] += 1",
    "d = {1: 5, 2: 4}; x = sum(d.values()), sorted(d.items()), 1 in d.keys(), min(d, key=d.get)",
    "d = {1: 5, 2: 4}\nfor key, value in d.items():\n    d[key] = value + 1",
    "d = {1: [], 2: []}\nfor key in d:\n    d[key].append(key)\n    n += key",
    "d = {1: 5, 2: 4}\nfor key in list(d):\n    del d[key]",
    "l = [1, 2]\nfor at, each in enumerate(l):\n    l[at] = each * 2",
    "l = [1, 2]\nfor each in l:\n    if each == 1:\n        l.remove(each)\n        break",
    "for each in range(9):\n    if each % 2:\n        continue\n    if each > 5:\n        break\n    n += each",
    "while n < 3:\n    n += 1",
    "going = True\nwhile going:\n    n += 1\n    going = n < 3",
    "if x is None and 1 not in s and not l:\n    n = 1\n    return\nn = 2",
    "if n:\n    pass\nelif willing is True:\n    x = 1\nelse:\n    ...",
    "first, (second, _) = 1, (2, 3); n, x = second, first",
    "l, x = [1], [2]; l, x = x, l; l.append(3)",
    "x = n = 3",
    "x = 'it’s “a–b”'",
    "s = {1, 2, 3}; s.difference_update([1]); s.intersection_update({2}); x = s.symmetric_difference({4})",
    "total: int = 2; n = total",
    "global n\nn = 1",
    "'''A docstring.'''\nassert n == 0, 'why'",
    "print('n is', n, f'{n / 2:.1f}', sep='')",
    "l = [1, 2]; print(l.pop())",
    "x = f'{me}-{n}', str(''), str('1'), str(None), int('12')",
    "x = [a + b for a, b in zip([1, 2], [3, 4]) if a], {k: 0 for k in OTHERS}, {len(k) for k in OTHERS}",
    "x = [sender for sender in OTHERS], list(enumerate(OTHERS, start=1)), list(reversed(OTHERS))",
    "x = max([(1, 'b'), (2, 'a')], key=lambda pair: pair[1]), max(l, default=0), sorted({1, 2}, reverse=True)",
    "l = [1, 2, 2]; x = max(set(l), key=l.count)",
    "x = max({1}, {2, 3}, key=len), next((k for k in l), {1})",
    "x = any(1 // k for k in (1, 0)), next(1 // k for k in (1, 0)), next(iter({7}))",
    "x = [0] * 2, 2 * [None], 0 <= n < 1, 1 if l else 2, l or 3",
    "l = [set() for _ in range(2)]; l[0].add(1)",
    "l = [0] * 2; l[0] += 1",
    "l = [1, 2]; x = [*l, 3], (0, *l), {*l, *{5}}, [*'ab', *{1: 2}], [*l][0]",
    "l = [1, 2, 3]; n, *x = l; *l, n = l; first, *s, last = 1, 2; s = set(s) | {first + last}",
    "(n, *l), *x = [1, 2], 3; *d[1], _ = 4, 5",
    "for first, *rest in [(1, 2, 3), (4,)]:\n    l += rest + [first]",
    "x = [rest for _, *rest in [(1, 2)]], list(zip(*[(1, 2), (3, 4)])), list(range(*(1, 3)))",
    "l = [1, 5]; x = max(*l), max(*l, 7), min(*[l]), max(*[{1}, {2, 3}], key=len), s.union(*[{1}, l])",
    "l = [1]; l.insert(*(0, 2)); print(*l, *[l.pop()])",
    "x = [isinstance(k, int) for k in (1, True, '1', None)], [isinstance(k, bool) for k in (1, True)]",
    "x = [isinstance(k, (str, (list, dict))) for k in (me, l, d, s, 0)], isinstance(s, set | int)",
    "l = [1, 2, 3, 4]; del l[3:]; del l[:1]; x = list(l); l[1:] = [7, 8]; l[:0] = {9}; l[::2] = 0, 0; del x[:]",
    "d = {1: 2}; x = {**d, 3: 4, **{1: 5}}, dict.fromkeys(OTHERS, 0), dict.fromkeys({1})",
    "l += {1}; l += {2: 0}; l += range(2); l += (k for k in (7, 7) if k not in l)",
    "l = [1]; l.extend(k for k in (1, 2, 2) if k not in l); l.sort(reverse=True); l.sort(key=lambda k: k % 2)",
    "d = {1: 2, 3: 4}; x = d.items() - {1: 2}.items(), d.items() & [(1, 2)], d.keys() - [1], [5] | d.keys()",
    "d = {1: 2, 3: 4}; x = {3: 4}.items() <= d.items(), {0: 0}.items() < d.items(), d.items() == {(1, 2)}",
    "for k in (k for k in (1, 1, 2) if k not in s):\n    s.add(k)\n    l.append(k)",
    # Few of these values are shared.
    "x = n; n += 1",
    "x = s.copy(); s.add(1)",
    "x = [*l]; l.append(1)",
    "l = [1, 2]; n, *x = l; x.append(1)",
    "x = list(OTHERS); x.remove(Bruno)",
    "x = s; s = set(); s.add(1)",
    "x = l; l = l + [1]",
    "key = 1; group = d.get(key, set()); group.add(me); d[key] = group",
    "d[1] = set(); group = d[1]; n = len(group); d[1].add(2)",
    "d = {1: set()}; x = max(d); d[1].add(2)",
    "d = {'n': 0, 's': set()}; x = d['n']; d['s'].add(1)",
    "l = [[], []]; x = l.pop(); x.append(1)",
    "group = set(); group.add(1); d[1] = group",
]

HELPERS = """\
QUORUM = len(OTHERS) // 2 + 1
YES, NO = "yes", "no"
EMPTY = []
SIMPLE = (int, str)
def is_quorum(votes, extra=0):
    return len(votes) + extra >= QUORUM
def bump():
    n += 1
    d[0] = n
    return n
def fresh():
    items = []
    return items
def put(items):
    items.append(1)
    return items
def maybe(flag):
    if flag:
        found = 1
    return found
"""

WITH_HELPERS = [
    "x = is_quorum([1]), is_quorum([1], extra=1), YES, NO",
    "bump(); x = bump() + bump()",
    "d[1] = 0; d[1] += bump()",
    "d[bump()] = 5",
    "x = any(bump() for _ in range(3))",
    "x, l = fresh(), fresh(); l.append(1)",
    "l = put(l)",
    "l = put([2])",
    "x = is_quorum(*[[1]]), is_quorum(*[[1], 1]), is_quorum(*[[1]], extra=1), is_quorum([1], *[]), fresh(*l)",
    "x = is_quorum(*[[is_quorum(*[l])]], *[bump()])",
    "x = isinstance(n, SIMPLE), isinstance(l, SIMPLE)",
]


@pytest.mark.parametrize("code", HABITS + WITH_HELPERS)
def test_a_habit_means_what_it_does_in_python(code):
    parts = MEMORY, code, "pass", HELPERS
    assert in_the_game(*parts) == in_python(*parts)


def test_sets_and_dictionaries_are_read_in_sorted_order():
    found = in_the_game(MEMORY, "d[2] = d[1] = 0; x = [key for key in d], list({'b', 'a'})")
    assert found["x"] == ((1, 2), ("a", "b"))


def test_lists_are_tuples_and_truth_values_are_numbers():
    assert in_the_game(MEMORY, "x = [1] == (1,), n is False")["x"] == (True, True)
    assert in_the_game(MEMORY, "x = isinstance(l, tuple), isinstance(s, frozenset)")["x"] == (True, True)


def test_a_value_is_shown_as_a_list_unless_it_looks_like_a_tuple():
    found = in_the_game(MEMORY, "x = {1: [], 2: [1, 2], 3: (1, me), (4, 4): {(1, 2)}}")
    assert brief(found["x"]) == "{1: [], 2: [1, 2], 3: (1, Anna), (4, 4): {(1, 2)}}"


def mistake(text):
    """Its line and message, whether it shows when the text is read or when it runs."""
    error = rule(PAGE, tidied(text)).error
    assert error, "this text has no mistake"
    assert len(str(error)) <= 170
    return error.line, str(error)


STATEMENTS = {
    # Other languages.
    "n++": "write x += 1",
    "n =+ 1": "write x += 1",
    "if n && x: pass": "write and, or and not",
    "if n: pass\nelse if x: pass": "write elif",
    "// note": "a comment begins with #",
    "x = true": "write True",
    "x = null": "write None",
    "l.push(1)": "write .append",
    "n = l.length": "write len(items)",
    "n = l.size()": "write len(items)",
    "if n => 1: pass": "compare with",
    "if (n == 1) {": "end this line with a colon",
    "var total = 0": "leave out the first word",
    # Typos.
    "If n: pass": "in lower case",
    "else: pass": "has no “if” above it",
    "x = 'yes": "a quote is never closed",
    "if x == 'hi!'": "a colon is missing",
    "if n = 1: pass": "==",
    "n == 1": "write = instead of ==",
    "n = 1\n  n = 2": "indented too far",
    "x = (1,": "never closed",
    "start()": "cannot be called: move its lines into a def",
    "x = wiling": "did you mean “willing”?",
    "x = others": "did you mean “OTHERS”?",
    "x = anna": "did you mean “Anna”?",
    "x = WAITING": "if it is a word, write",
    "sing()": "did you mean “sign”?",
    "commit()": "or define it with def",
    "s.ad(1)": "did you mean “add”?",
    "sign": "add brackets: sign()",
    "x = d.values": "add brackets: .values()",
    "x = willing()": "a value, not a function",
    "sign(1)": "write sign()",
    "start_timer(5)": "a timer has no length",
    "x = is_quorum()": "write is_quorum(votes, extra)",
    "x = len(l, l)": "takes exactly one argument",
    "break": "not inside a loop",
    # Variables.
    "self.n = 1": "leave out “self.”",
    "total += 1": "declare it under “city, memory:”",
    "global done": "declare it under “city, memory:”",
    "willing = False": "cannot be changed",
    "OTHERS.remove(Bruno)": "put a .copy() of it",
    "for n in l: pass": "would overwrite the variable “n”",
    "x = sender": "only a letter's handler has a sender",
    "if sign: pass": "a deed cannot be read back",
    "del x": "del removes only an item",
    "del l[::2]": "a slice without a step",
    "d[1:] = []": "only a list can have a slice replaced",
    # What the language lacks.
    "import random": "nothing to import",
    "time.sleep(1)": "no clocks or dice",
    "x = len(l) / 2": "write //",
    "x = 0.5": "only whole numbers",
    "x = float('inf')": "only whole numbers",
    "x = *l": "* is not available",
    "x = d.get(*l)": "* is not available",
    "x = next((k for k in l), *l)": "* is not available",
    "send(*OTHERS, PING, 1)": "* is not available",
    "*x, *l = 1, 2": "only one name can take the rest",
    "x = [1 for *a, *b in l]": "only one name can take the rest",
    "x = type(n)": "write isinstance(x, int)",
    "x = isinstance(n)": "a value and a type",
    "x = isinstance(n, float)": "isinstance can test for bool, dict",
    "x = isinstance(n, (int, type(None)))": "write x is None",
    "x = l[1:2, 3]": "not part of the language",
    "x = f'{n:>2}'": "only have plain values",
    "x = str(l)": "cannot be turned into text",
    "x = dict.fromkeys()": "write dict.fromkeys(keys, value)",
    "fresh().sort(reverse=True)": "needs a variable and its own line",
    "x = set": "add brackets: set()",
    "x = set.union(s, s)": "write first.union(…)",
    "x = me.count('a')": "strings have no .count here",
    "x = (k for k in l)": "a generator cannot be stored",
    "x = next(l)": "write next(iter(items))",
    "def inner(): pass": "at the left margin",
    "raise ValueError": "there are no exceptions",
    "x = recv()": "add a heading",
    "while not s: send(me, PING, 1)": "no letter arrives while it runs",
    # Letters.
    "send(PING, Bruno)": "name the receiver first",
    "send(Bruno)": "name the receiver first",
    "send(Bruno, Carla, PING, 1)": "put several receivers in a list",
    "x = Bruno.n": "must come in a letter",
    "send(Bruno, ping, 1)": "as in send(TO, PING, value)",
    "send(Bruno, 'ping', 1)": "as in send(TO, PING, value)",
    "send(Bruno, ('PING', 1))": "a name in CAPITALS before its values",
    "send(Bruno, PIGN, 1)": "write PING, or add a heading",
    "send(Bruno, VOTE, 1)": "such as “city, on VOTE(a):”",
    "send(Bruno, PING)": "write send(TO, PING, value)",
    "send(Bruno, PING, rank=1)": "write send(TO, PING, value)",
    "send('Dora', PING, 1)": "nobody is called Dora",
    "broadcast(PING)": "write send(TO, LETTER",
    "Bruno.send(PING)": "write send(TO, LETTER",
    "x = PING(1)": "a letter is not a function",
    # Values of the wrong kind.
    "d.add(1)": "an empty set is written set()",
    "l.add(1)": "write .append",
    "s.append(1)": "write .add",
    "x.append(1)": "None has no .append",
    "d[me] += 1": "there is no key Anna",
    "x = OTHERS - s": "turn the list into a set",
    "s += {1}": "join them with |",
    "x = s[0]": "write sorted(…)",
    "x = max(l)": "empty",
    "n = x > 1": "not supported between instances of None and",
    "l += 1": "as in [item]",
    "l += me": "would add each character",
    "x = l.index({'a', 'b'})": "(the item is not in the list)",
    "x = list(enumerate([1, 2], 1_000_000_000))": "a number grows beyond",
    "x = next(k for k in l)": "give a default",
    "x = [*n]": "give a list or a set",
    "n, *x = l": "too few values",
    "x = is_quorum(*l)": "gets 0 values instead of 2",
    "sign(*OTHERS)": "gets 2 values instead of 0",
    "send(Bruno, PING, *OTHERS)": "gets 2 values instead of 1",
    "send(Bruno, *l)": "nobody reads the letter None",
    "d = {2: 0, 1: 0}; x = [*d][0]": "does not remember what came first",
    "x = l is l": "write ==",
    "d = {2: 0, 1: 0}; x = list(d.values())[0]": "does not remember what came first",
    "d = {2: 0, 1: 0}; x = next(iter(d))": "does not remember what came first",
    # Python would do something else.
    "x = OTHERS\nx.remove(Bruno)": "would change “OTHERS”, which is a constant",
    "x = EMPTY\nx.append(1)": "would change “EMPTY”, which is a constant",
    "x = d.values() == [1]": "does not compare the items of .values()",
    "values = d.values()\nx = values == []": "does not compare the items of .values()",
    "x = [] != reversed(l)": "does not compare the items of reversed(…)",
    "if zip(l, l): pass": "zip(…) is always true",
    "if not (k for k in l): pass": "a generator is always true",
    "if n and (k for k in l): pass": "a generator is always true",
    "x = n or zip(l, l) or 1": "zip(…) is always true",
    "x = bool(k for k in l)": "a generator is always true",
    "x = [k for k in l if reversed(k)]": "reversed(…) is always true",
    "pairs = zip(l, l); x = list(pairs)\nx = list(pairs)": "zip(…) can be read only once",
    "l.append(l)": "nested more than 100 deep",
    "l = [1, 2]\nfor at, each in enumerate(l): l[1] = 5": "loop over a copy",
    "l = [1, 2]\nfor each in l: l.remove(each)": "loop over a copy",
    "d = {1: 2}\nfor key in d.keys(): del d[key]": "loop over a copy",
    "l = [1, 2]\nx = [l.pop() for each in l]": "loop over a copy",
}


@pytest.mark.parametrize(("code", "advice"), STATEMENTS.items())
def test_a_statement_gets_advice_at_its_last_line(code, advice):
    top = "" if code.endswith((",", "{")) else f"city, on PING(value):\n    pass\n{HELPERS}"
    line, message = mistake(protocol(MEMORY, code, top=top))
    assert advice in message
    assert "): test " not in message, "a guard would only hide where the bad value came from"
    assert line == 4 + code.count("\n")


START = "city, on start():\n"

TEXTS = [
    ("city, on start()\n    sign()", 1, "with the colon"),
    ("City, on start():\n    sign()", 1, "there is no role “City”: write city"),
    ("Anna, on start():\n    sign()", 1, "tell themselves apart with “me”"),
    ("city, on strat():\n    sign()", 1, "did you mean “start”?"),
    ("city, on timeout():\n    sign()", 1, "did you mean “timer”?"),
    ("city, on TIMEOUT():\n    sign()", 1, "write “city, on timer():”"),
    ("city, on vote(yes):\n    sign()", 1, "“city, on VOTE(…):”"),
    ("city, on VOTE(sender, yes):\n    sign()", 1, "remove “sender”"),
    ("def on_start(self):\n    sign()", 1, "this event has no values"),
    ("def start():\n    sign()", 1, "nothing calls “start”"),
    ("def handle_vote(yes):\n    sign()", 1, "nothing calls “handle_vote”"),
    ("class City:\n    pass", 1, "there are no classes"),
    ("sign()", 1, "indent this line, under a heading"),
    ("votes = []", 1, "indent this under “city, memory:”"),
    (f"{START}sign()", 2, "indent this line"),
    (f"{START}    sign()\n  city, on timer():\n    pass", 3, "a heading begins at the left margin"),
    (f"{START}    sign()\n    city, on timer()\n    pass", 3, "a heading begins at the left margin"),
    (f"{START}    sign()\n{START}    pass", 3, "line 1 has the same heading"),
    (f"{START}    if willing:\n    sign()", 3, "needs an indented line"),
    (f"{START}    (send(k, VOTE) for k in OTHERS)", 2, "never runs"),
    ("memory:\n    self.n = 0", 2, "leave out “self.”"),
    ("memory:\n    n", 2, "each with its first value"),
    ("memory:\n    a = b = set()", 2, "on a line of its own"),
    ("memory:\n    n = 0\ndisk:\n    n = 0", 2, "declared twice"),
    ("memory:\n    n = 0\ndisk:\n    m = n", 4, "the disk comes first"),
    ("memory:\n    n = 1 // 0", 2, "division"),
    ("disk:\n    vote = willing", 2, "the disk is prepared before"),
    ("memory:\n    vote = 0\non VOTE(vote):\n    pass", 3, "rename one of them"),
    (f"{START}    n = 1\n    print(n)\non timer():\n    if n: sign()", 5, "“n” is set in line 2"),
    (f"memory:\n    a = []\nN = len(a)\n{START}    if N: sign()", 3, "a constant cannot depend on variables"),
    ("OTHERS = [Anna]", 1, "“OTHERS” already exists"),
    ("def sign():\n    pass", 1, "“sign” already exists"),
    (f"def f():\n    f()\n{START}    f()", 2, "uses itself"),
    (f"def f(a=[]):\n    pass\n{START}    f()", 1, "a default must be a plain value"),
    ("#" * 20_001, 1, "at most 20,000 characters"),
]


@pytest.mark.parametrize(("text", "line", "advice"), TEXTS, ids=[each[2] for each in TEXTS])
def test_a_text_gets_advice_at_the_right_line(text, line, advice):
    found, message = mistake(text)
    assert advice in message
    assert found == line


@pytest.mark.parametrize(
    ("code", "warning"),
    [
        ("done = True", "“done” is set here but never read: use it, or declare it under “city, memory:”."),
        ("comitted = 1", "“comitted” is set here but never read: did you mean “committed”?"),
        ("committed = {}.keys()", "after this event, the variable holds a copy of .keys(), unlike in Python"),
    ],
)
def test_a_warning_does_not_stop_the_run(code, warning):
    ruling = rule(PAGE, protocol("committed = 0", code))
    assert (ruling.error, ruling.verdict.holds) == (None, False)
    *_, before_verdicts = takewhile(lambda each: not each.startswith("Calm: "), paragraphs(ruling))
    assert before_verdicts.startswith(f"Warning, line 4: {warning}")
    assert as_object("treaty", ruling)["warnings"] == [before_verdicts]


def test_a_long_protocol_in_the_style_of_a_student_runs():
    road, text = page_of(shipped().level("road")), Path(__file__).with_name("paxos_by_habit.txt").read_text()
    program = program_of(text, road.scored, road.public)
    assert cost_of(fault_free_run(World(program.within(road.scored), program.handlers)))


def test_a_pair_that_is_a_set_is_read_in_sorted_order():
    pairs = "[{'a', 'b'}, {'d', 'c'}, {'e', 'f'}, {'h', 'g'}]"
    found = in_the_game(MEMORY, f"x = dict({pairs}); d.update({pairs})")
    assert found["x"] == found["d"] == {"a": "b", "c": "d", "e": "f", "g": "h"}


def test_a_helper_forgets_its_variables_between_calls():
    with pytest.raises(CodeError, match="“found” has no value here"):
        in_the_game(MEMORY, "x = maybe(True), maybe(False)", top=HELPERS)


@pytest.mark.parametrize("text", ["", "\n\n", "# Nothing yet.", "city, memory:\ncity, on start():\n  # Later."])
def test_a_text_without_code_runs_and_loses(text):
    ruling = rule(PAGE, tidied(text))
    assert (ruling.error, ruling.verdict.holds) == (None, False)


def test_a_comprehension_may_call_its_variable_sender_in_any_handler():
    assert rule(PAGE, f"{START}    if [sender for sender in OTHERS]: refuse()").error is None


PLAIN = """\
city, memory:
    votes = {}

city, on start():
    send(OTHERS, VOTE, "yes", -1)

city, on VOTE(word, rank):
    if word != "no":
        votes[sender] = rank
        sign()
        return
"""

SPELLINGS = [
    ("    ", "\t"),
    ("    ", "  "),
    ("        votes", "\t\tvotes"),
    (" ", "\N{NO-BREAK SPACE}"),
    ("\n", "\r\n"),
    ("\n", "\r"),
    ("\n", "  \n"),
    ("\n", "  # Why?\n\n"),
    ("city, memory", "\ufeffcity, memory"),
    ("sign", "\u200bsign"),
    ('"yes"', "“yes”"),
    ('"yes"', "‘yes’"),
    ("-1", "–1"),
    ("sign()", "\x1b[32msign\x1b[0m()"),
    ("!=", "≠"),
    (":", "："),
    (PLAIN, f"```python\n{PLAIN}```\n"),
    (PLAIN, "    " + PLAIN.replace("\n", "\n    ")),
    (PLAIN, PLAIN.rstrip()),
    ("city, ", ""),
    ("city, ", "city "),
    ("city, ", "city: "),
    ("city, on ", "def on_"),
    ("city, on start():", "def on_start() -> None:"),
    ("start()", "start"),
    ("(word, rank)", "(word: str, rank: int)"),
    ("votes = {}", "votes: dict[str, int] = {}"),
    ("VOTE,", '"VOTE",'),
    ('VOTE, "yes", -1', 'VOTE("yes", -1)'),
    ('"yes", -1', 'rank=-1, word="yes"'),
    ("sign()\n        return", "return sign()"),
]


@pytest.mark.parametrize(("old", "new"), SPELLINGS, ids=lambda each: ascii(each[:20]))
def test_another_spelling_is_the_same_protocol(old, new):
    assert old in PLAIN
    assert fingerprint(parsed(PLAIN.replace(old, new))) == fingerprint(parsed(PLAIN))


@pytest.mark.parametrize("to", ["OTHERS", "[Bruno, Anna, Carla]", "{'Anna', 'Bruno', 'Carla'}", "me"])
def test_a_letter_goes_to_a_name_or_to_several(to):
    ruling = rule(PAGE, f"{START}    send({to}, GO)\non GO():\n    refuse()")
    assert ruling.error is None
    assert not ruling.verdict.holds


@pytest.mark.parametrize(
    "call", ["send(Bruno, RING, *pair)", "send(Bruno, RING, *pair[:1], b=2)", "send(Bruno, *[RING, *pair])"]
)
def test_a_star_spreads_the_values_of_a_letter_and_of_a_deed(call):
    text = f"visitor, on start():\n    pair = 1, 2\n    {call}\nhost, on RING(a, b):\n    note(*[(a, b)])"
    ruling = judged(text, never="Bruno.note == ((1, 2),)", at_the_end="False")
    assert (ruling.error, ruling.verdict.attack.failure.goal) == (None, "unsafe")


def test_a_letter_does_nothing_to_a_role_that_has_no_heading_for_it():
    ruling = judged("visitor, on start():\n    send(Carla, RING, 1)\nhost, on RING(x):\n    open()")
    machine = ruling.verdict.attack.world.machine
    assert machine.run_handler(2, machine.begin(2), "RING", {"x": 1, "sender": "Anna"}) == ()
