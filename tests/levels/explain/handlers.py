"""Seeded random protocols for `treaty`, with the loops, early exits, helpers and local names of real ones."""

import re
from random import Random
from textwrap import indent

from tests.engine.language import programs, student_programs
from tests.engine.language.harness import protocol

_PROTOCOL = """\
city, disk:
    term = 1
    log = [2, 0, 3]
city, memory:
    count = 2
    acks = {0, 3}
    votes = {0: 3, 1: 1}
    rows = {0: [1], 1: [4, 2]}
city, on start():
    send(OTHERS, NOTE, 1, [3, 1])
city, on NOTE(number, items):
    found, item, part = 0, 1, [0]
BODY
    send(sender, SEEN, found, part)
city, on SEEN(answer, rest):
    count = answer
def larger(one, other):
    if one > other:
        return one
    return other
def has(values, wanted):
    for each in values:
        if each == wanted:
            return True
    return False
def raised(least):
    if term < least:
        term = least
    return term
"""
# <name> stands for one of that name's forms. The first forms of each name need no others.
_GRAMMAR = {
    "key": (["0", "1", "number % 2", "count % 2"], []),
    "int": (
        ["1", "term", "count", "number", "found", "item"],
        ["votes[<key>]", "log[<key>]", "items[-1]", "(<int> + <int>)", "len(<list>)", "larger(<int>, <int>)",
         "raised(<int>)", "votes.get(<int>, <int>)", "(<int> if <bool> else <int>)", "max(<list> + [<int>])",
         "next((x for x in <list> if x > <int>), 0)", "len(acks)"],
    ),
    "bool": (
        ["item > number", "term < count", "item in acks", "found == term"],
        ["<int> < <int>", "<int> in <list>", "<int> not in acks", "has(<list>, <int>)", "(<bool> and <bool>)",
         "(<bool> or <bool>)", "any(has(items, x) for x in <list>)", "<int> <= <int> < <int>"],
    ),
    "list": (
        ["log", "items", "part"],
        ["rows[<key>]", "sorted(acks)", "<list>[1:]", "[<int>, <int>]", "[x + 1 for x in <list>]"],
    ),
}  # fmt: skip
_STATEMENTS = [
    "found = <int>", "found = <int>", "found += <int>", "term = <int>", "count, found = <int>, <int>",
    "votes[<key>] = <int>", "votes[<key>] += <int>", "acks.add(<int>)", "acks.discard(<int>)",
    "log.append(<int>)", "log.insert(<key>, <int>)", "del log[<key>]", "part = list(<list>)",
    "part.append(<int>)", "row = rows[<key>]\nfound = row[0]", "row = rows[<key>]\nrow.append(<int>)",
    "send(me, SEEN, <int>, <list>)", "if <bool>:\n    return", "if <bool>:\n    sign()",
]  # fmt: skip
_EXITS = ["if <bool>:\n    break", "if <bool>:\n    continue"] * 4
_BLOCKS = [
    "if <bool>:", "if <bool>:", "if <bool>:", "for item in list(<list>):", "for item in range(<int> % 4):",
    "for item, found in enumerate(<list>[:3]):", "for item in (x for x in items if x != <int>):",
    "turn = item % 4\nwhile turn < 3:\n    turn += 1",
]  # fmt: skip


def with_handler(body):
    """The protocol with these statements for the letter NOTE. They begin in line 13."""
    return _PROTOCOL.replace("BODY", indent(body, "    "))


def random_protocol(seed):
    return with_handler(_block(Random(seed)))


def any_protocol(seed):
    """In turn one of these protocols, and one from each of the generators that test the language."""
    if seed % 3 == 0:
        return random_protocol(seed)
    memory, start, timer, top = (
        programs.program(seed, True) if seed % 3 == 1 else student_programs.program(seed, modern=seed % 2)
    )
    return protocol(memory.replace("; ", "\n"), f"start_timer()\n{start}", timer, top)


def _block(random, depth=0, in_loop=False):
    lines = []
    for _ in range(random.randint(2, 4) - bool(depth)):
        if depth < 2 and random.random() < 0.4:
            head = random.choice(_BLOCKS[:-1] if in_loop else _BLOCKS)
            is_loop = not head.startswith("if")
            lines += _filled(random, head), indent(_block(random, depth + 1, in_loop or is_loop), "    ")
            if not is_loop and random.random() < 0.4:
                lines += "else:", indent(_block(random, depth + 1, in_loop), "    ")
        else:
            lines.append(_filled(random, random.choice(_STATEMENTS + _EXITS * in_loop)))
    return "\n".join(lines)


def _filled(random, form, depth=2):
    def choose(found):
        simple, others = _GRAMMAR[found[1]]
        is_simple = not (depth and others) or random.random() < 0.5
        return _filled(random, random.choice(simple if is_simple else others), depth - 1)

    return re.sub(r"<([a-z]+)>", choose, form)
