"""Seeded random programs that are valid both as Python and as the handlers of a protocol."""

from random import Random
from textwrap import indent

MEMORY = (
    "a = 1; b = 2; l = [1, 2]; m = [3]; s = {1}; t = set(); d = {0: 1, 1: 2}; g = {0: [], 1: [1]}; h = [[], []]"
)

# A capital stands for a random expression of a type: Integer, Key, Boolean, List, Set, Dictionary, a Group of
# lists by key, or Rows of lists. After @, it stands for something of that type that can be assigned to. Sets
# and dictionaries are only read in sorted order, where the language differs from Python on purpose.
PLACES = {
    "I": ["a", "b", "i", "d[K]"],
    "L": ["l", "m", "p", "q", "g[K]", "h[K]"],
    "S": ["s", "t", "u"],
    "D": ["d"],
    "G": ["g"],
    "R": ["h"],
}
LEAVES = {"I": ["0", "1", "2", "-1"], "L": ["[]", "[2, 0]"], "S": ["set()", "{0, 2}"], "K": ["0", "1", "k"]}
FORMS = {
    "I": ["(I + I)", "(I - I)", "(I * I % 7)", "(I // 2)", "len(L)", "len(S)", "sum(L)", "max(I, I)", "abs(I)",
          "min(S, default=I)", "L.count(I)", "D.get(I, I)", "(I if B else I)", "(I or I)", "sum(D.values())",
          "max(L, key=lambda x: -x, default=I)", "next((x for x in L if x > I), I)", "twice(I)", "int(f'{a}')"],
    "B": ["I < I", "I <= I != I", "I in L", "I not in S", "I in D", "L == L", "S <= S", "(not B)", "(B and B)",
          "(B or B)", "any(x > I for x in L)", "all(L)", "S.issubset(L)", "D.get(I) is None"],
    "L": ["[I, I]", "(L + L)[:4]", "L[1:]", "L[::-1]", "L.copy()", "list(L)", "sorted(S)", "sorted(D)",
          "(L or L)", "[x + I for x in L if B]", "list(range(I % 3))", "(L if B else L)", "G.get(I, L)",
          "max(R)", "same(L)", "[x * y % 5 for x, y in zip(L, L)]", "max(L, L, key=len)", "([I] * 2)",
          "sum(R, [])"],
    "S": ["{I, I}", "(S | S)", "(S & S)", "(S - S)", "(S ^ S)", "set(L)", "{x % 3 for x in L}", "S.union(L)"],
    "D": ["{0: I, 1: I}", "(D | {I: I})", "{x: y + 1 for x, y in D.items()}", "dict(D)"],
    "G": ["{0: L, 1: L}", "G.copy()", "{x: L for x in (0, 1)}", "{x: y for x, y in G.items()}",
          "dict(enumerate(R))"],
    "R": ["[L, L]", "([L] * 2)", "R[::-1]", "sorted(R)", "[x for x in R]", "[x[:] for x in R]"],
}  # fmt: skip
STATEMENTS = [
    "@I = I", "@I += I", "@L = L", "@L = @L", "@S = S", "@S = @S", "@D = D", "@G = G", "@R = R", "@L = @L = L",
    "@L, @L = L, L", "@L, @L = R", "@I, @I = I, I", "@L += L", "@S |= S", "@S -= S", "@L.append(I)",
    "@L.append(I)", "@L.extend(sorted(S))", "@L.insert(I, I)", "@L.sort()", "@L.clear()", "@S.add(I)",
    "@S.discard(I)", "@S.update(L)", "@D[I] = I", "@D.update(D)", "@G.setdefault(I, L).append(I)",
    "@R.reverse()", "@R.append(L)", "k = 1 - k", "if l: @I = l.pop()", "if h[2:]: @L = h.pop(0)",
    "p = g[k]; p.append(I); g[k] = p", "@I += bump(I)", "grow(L)", "@L = grow(L)", "if B: return",
]  # fmt: skip
BLOCKS = [
    "if B:", "for i in L:", "for i in range(2):", "for p in R:", "for k in (0, 1):",
    "for k, q in enumerate(R[:2]):",
]  # fmt: skip
MORE_FORMS = {
    "I": ["max(*L, I, I)", "min(I, *S, I)", "add(*L[:2], z=I)", "add(I, *L[:2])", "len(*[L])",
          "max(*[L + [I]])", "len(max(*[S, S], key=sum))"],
    "B": ["isinstance(I, bool)", "isinstance((B or I), bool)", "isinstance(B, int)", "isinstance(L, list)",
          "isinstance((L or S), (set, dict))", "isinstance((D or I), dict | str)", "isinstance(S, list)"],
    "L": ["[*L, I][:4]", "[I, *L, *sorted(S)][:4]", "[x for x, *_ in zip(L, L)]", "same(*[L])",
          "list(range(*[I % 2, 3]))", "max(*R, L)", "[sum(x) for x in zip(*R)]", "second(*R[:1], L)"],
    "S": ["{*L, I}", "{*S, *D}", "S.union(*R)"],
    "R": ["[*R][:3]", "[*R[:2], L]", "[L, *R][:3]", "[*R[:1], *R[:2]]", "[y for x, *y in [[0] + L, [1, 2]]]"],
}  # fmt: skip
MORE_STATEMENTS = [
    "@I, *@L = L + [I]", "*@L, @I = [I] + L", "@I, *@L, @I = [I, *L, I]", "@I, *@L = L", "@L, *_ = R",
    "*_, @L = R", "@L, *@R = [L, *R]", "*@R, @L = [*R, L]", "@L.insert(*[I, I])", "@S.update(*R)",
    "@R.append(*[L])", "grow(*R[:1])", "for i, *q in [[1] + L]: @L = q", "for *_, p in [R]: p.append(I)",
]  # fmt: skip
"""Those with `*` and `isinstance`."""
HELPERS = """\
def twice(x):
    return 2 * x
def same(items):
    return items
def bump(x):
    d[0] = b = x % 5
    return b
def grow(items):
    items.append(0)
    return items
"""
MORE_HELPERS = """\
def add(x, y=1, z=2):
    return x + 2 * y + 3 * z
def second(x, y):
    return y
"""


class _Source(Random):
    """Random choices, and what they are made from."""

    forms, statements = FORMS, STATEMENTS


def program(seed: int, has_stars: bool = False) -> tuple[str, str, str, str]:
    """The memory, the code for the start and for a timeout, and the helper functions."""
    random = _Source(seed)
    if has_stars:
        random.forms = {kind: forms + MORE_FORMS.get(kind, []) for kind, forms in FORMS.items()}
        random.statements = STATEMENTS + MORE_STATEMENTS
    first = "i, k, p, q, u = 0, 0, [], [1], set()\n"
    lasts = (random.choice(["pass", "a += i + sum(p) + len(q) + len(u)"]) for _ in range(2))
    start, timer = (f"{first}{_block(random, 0, False)}\n{last}" for last in lasts)
    return MEMORY, start, timer, HELPERS + MORE_HELPERS * has_stars


def _block(random: _Source, depth: int, in_loop: bool) -> str:
    lines = []
    for _ in range(random.randint(1, 4 - depth)):
        if depth < 2 and random.random() < 0.25:
            head = random.choice(BLOCKS)
            lines += [
                _filled(random, head, 1),
                indent(_block(random, depth + 1, in_loop or head != "if B:"), "    "),
            ]
            if head == "if B:" and random.random() < 0.5:
                lines += ["else:", indent(_block(random, depth + 1, in_loop), "    ")]
        else:
            lines.append(
                _filled(
                    random, random.choice(random.statements + ["if B: break", "if B: continue"] * in_loop), 2
                )
            )
    return "\n".join(lines)


def _filled(random: _Source, form: str, depth: int) -> str:
    text = ""
    for before, each in zip(" " + form, form, strict=False):
        if each not in "IKBLSDGR":
            text += each.strip("@")
        elif before == "@":
            text += _filled(random, random.choice(PLACES[each]), 0)
        else:
            simple = PLACES.get(each, []) + LEAVES.get(each, [])
            is_simple = each == "K" or (simple and (depth <= 0 or random.random() < 0.5))
            text += _filled(random, random.choice(simple if is_simple else random.forms[each]), depth - 1)
    return text
