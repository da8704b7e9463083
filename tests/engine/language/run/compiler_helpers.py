"""What `test_compiler.py` shares with other tests."""

OTHER_CODE = [
    "send(OTHERS, PING, l); start_timer(); cancel_timer(); sign(); stop(); n = 1",
    "x = maybe(True), maybe(False)",
    "if n: k = 1\nx = k",
    "for k in (1, 2):\n    continue",
    "for k in (1, 2):\n    x = k",
    "for k in (1, 2):\n    for j in (1, 2):\n        if j > k: return\n        n += j",
    "while n < 9:\n    n += 1\n    if n == 2: continue\n    if n == 4: break",
    "while bump() < 3: pass",
    "while True: n = 1",
    "assert l, 'empty'",
    "l = [1, 2, 3]\nif l.pop(): x = [bump() for k in range(2) for j in range(k + 1) if l.pop() or j]",
    "x = 0 < bump() < bump() < 2 < bump()",
]


def nested(heading, depth):
    lines = [" " * at + heading.replace("#", str(at)) for at in range(depth)]
    return "\n".join([*lines, " " * depth + "x = 2"])


DEEP = {
    "for": lambda depth: nested("for k# in [1]:", depth),
    "while": lambda depth: nested("while x == 1:", depth),
    "if": lambda depth: nested("if x:", depth),
    "elif": lambda depth: "if not x: pass\n" + "elif not x: pass\n" * depth + "else: x = 2",
    "and": lambda depth: "x = " + "x and (" * depth + "2" + ")" * depth,
    "conditions": lambda depth: "x = " + "0 if not x else " * depth + "2",
    "comparisons": lambda depth: "x = " + "0 < 1 <= (" * depth + "2" + ")" * depth,
    "loops of a comprehension": lambda depth: "x = [2 " + "for k in [1] " * depth + "]",
    "comprehensions": lambda depth: "x = " + "[" * depth + "2" + " for k in [1]]" * depth,
    "calls": lambda depth: "x = " + "abs(" * depth + "2" + ")" * depth,
    "a long chain": lambda depth: "x = " + "x and 1 <= " * depth * 5 + "1 <= " * depth * 5 + "2",
}
