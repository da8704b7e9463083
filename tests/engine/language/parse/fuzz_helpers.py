"""What `test_fuzz.py` shares with other tests."""

GROWTH = [
    "x = [x]", "x = (x, y)", "x = {x}", "x = {x: y}", "x = {1: x}", "x = x + x", "x += y", "x *= 200",
    "x = x * x", "x = [x] * 200", "x = 200 * [[y] * 200]", "x.append(x)", "x.extend(x)", "x.add(y)", "x[y] = x",
    "x |= {y}", "x.setdefault(y, []).append(x)", "x = f'{x}{y}'", "x = int(str(x) + '9')",
    "x = list(zip(x, x, y))", "x = -x", "x = list(enumerate(x))", "x = sum([x, y], x)", "x = list(x.items())",
    "x = range(999999999)", "x, y = y, x", "x = [[y for a in x] for b in x]",
    "x = sorted([x, y], key=lambda a: [a] * 99)", "while x: x = [x]", "while True: send(OTHERS, PING, x)",
    "for a in range(150):\n    for b in range(150): y = x == x", "y = x", "x = [*x, *x]", "x = {*x, y}",
    "y, *x = [x, x, y]", "x = list(zip(*[x] * 99))",
]  # fmt: skip
FIRST = ["2", "'ab'", "[1]", "[[1]]", "{1}", "{1: [2]}"]
