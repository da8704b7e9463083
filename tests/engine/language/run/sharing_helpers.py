"""What `test_sharing.py` shares with other tests."""

from engine.language.run.typed_machine import TypedMachine
from tests.engine.language.harness import parsed
from tests.levels.typed.treaty import PAGE

SHARED = [
    "d = {1: {'open': {1, 2}}}; audit = d[1]; audit['open'].discard(1); x = len(audit['open'])",
    "d = {1: {'n': 0}, 2: {'n': 1}}\nfor audit in d.values(): audit['n'] += 5",
    "d = {1: [], 2: [3]}\nfor key, items in d.items(): items.append(key)",
    "words = d.setdefault(1, []); words.append(2); n = len(words)",
    "group = d.get(1, set()); group.add(1); d[1] = group; d.get(1).add(2); d.get(2, set()).add(3)",
    "group = set(); d[1] = group; group.add(1)",
    "old = s; s.add(1); x = len(old)",
    "x = s; s |= {1}",
    "x = l = []; l += [1]",
    "l = [[]]; x = l.copy(); x[0].append(1); x.append(2)",
    "l = [[]] * 2; l[0].append(1)",
    "d = dict.fromkeys(OTHERS, []); d[Bruno].append(1)",
    "l = [[], []]; _, *x = l; x[0].append(1)",
    "l = [[1], [0]]; min(l).append(2); sorted(l)[1].append(3); l.sort(); l.remove([1, 3])",
    "l = [[], []]; x = [1]; max(*l, x).append(2); min(x, *l[:0], [9]).append(3)",
    "l = [[1], [2]]; max(l, *[]).append(3); x = min(*[], l); x.append(4)",
    "l = [[1], [2]]; first = l[0]; l.pop(0); first.append(3); x = first",
    "d = {1: []}; old = d[1]; d[1] = [5]; old.append(1); x = old",
    "put(l); put(l).append(2); (l if n else s).add(1)",
    "l = [[1, 2], [3]]; x = [each.pop() for each in l]",
    "l = [1, 2]; x = l + [l.pop()]",
    "l = [1]; x = l == put(l)",
    # Equal lists are not the same list, and a tuple is never changed.
    "x = []; reasons = x if n else []; reasons.append(1); l = reasons",
    "x = (1,); before = x; x += (2,); l = before",
    "x = (1,); more = (2,); before = x; x += more; l = before",
    "x = frozenset(); before = x; x |= {1}; n = len(before)",
    "before = l; l += (1,); x = len(before)",
    # Views follow their dictionary.
    "keys = d.keys(); values = d.values(); d[1] = 2; x = len(keys), sum(values), bool(keys)",
    "d = {1: 2}; pairs = d.items(); d[3] = 4; x = {0: 0}.items() <= pairs, {3: 4}.items() <= pairs",
    "l = [1]; pairs = zip(l, [5, 6]); l.append(2); x = list(pairs)",
    "pairs = zip([], []); x = 1 if pairs else 2",
    "d = {1: 2}; x = d.items().isdisjoint([(1, 2)]), d.items().isdisjoint({3: 4}.items())",
]


def machine_for(text):
    program = parsed(text)
    return TypedMachine(program.within(PAGE.scored), program.handlers), list(program.roles["city"].variables)
