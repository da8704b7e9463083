"""Counts runs and failures by direct recursion over rounds, without importing the engine."""

from itertools import combinations, permutations, product

ORDERS = ("attack", "retreat")


def subsets(items, most=None):
    sizes = range((len(items) if most is None else most) + 1)
    return [some for size in sizes for some in combinations(items, size)]


def count(rules, general):
    """(runs, failures). Only the kind, sizes and fault limits of `rules` are read."""
    results = []
    for traitors in subsets(range(rules.generals), rules.traitors):
        loyal = [p for p in range(rules.generals) if p not in traitors]
        given = [p for p in loyal if p == 0 or rules.kind == "peers"]
        for orders in product(ORDERS, repeat=len(given)):
            results += play(rules, general, traitors, dict(zip(given, orders, strict=True)), loyal, [], 0)
    return len(results), results.count(False)


def forgeries(rules, traitors, history, sender, to):
    if rules.kind == "oral":
        return (*ORDERS, None)
    seen = [c for mail in history for (_, p), letter in mail.items() if p in traitors for c in letter or ()]
    signatures = {chain[:end] for chain in seen for end in range(len(chain) + 1)}
    chains = [
        (order, *path)
        for order, path in product(ORDERS, permutations(range(rules.generals), len(history) + 1))
        if path[0] == 0 and path[-1] == sender and to not in path
        if all(p in traitors or (order, *path[: i + 1]) in signatures for i, p in enumerate(path))
    ]
    return [some or None for some in subsets(chains)]


def play(rules, general, traitors, orders, up, history, lost):
    """For each way to finish the run, whether agreement and validity hold."""
    everyone, commanded = range(rules.generals), rules.kind in ("oral", "signed")

    def ask(me, to):
        heard = tuple(tuple(mail.get((p, me)) for p in everyone) for mail in history)
        answer = general(me, to, orders.get(me), heard)
        return tuple(sorted(map(tuple, answer))) if isinstance(answer, list) else answer

    if len(history) == rules.rounds:
        decisions = {ask(p, None) for p in up if p or not commanded}
        yield len(decisions) == 1 and (lost > 0 or not orders or decisions <= set(orders.values()))
        return
    links = [(p, q) for p, q in permutations(everyone, 2) if not commanded or (q and bool(p) == bool(history))]
    sent = {(p, q): said for p, q in links if p in up and q in (*up, *traitors) and (said := ask(p, q))}
    free = [(p, q) for p, q in links if p in traitors and q in up]
    for lies in product(*(forgeries(rules, traitors, history, *link) for link in free)):
        for crashing in subsets(up, rules.crashes - (rules.generals - len(up) - len(traitors))):
            for unsent, captured in product(
                subsets([link for link in sent if link[0] in crashing]),
                subsets(sent, None if rules.captures is None else rules.captures - lost),
            ):
                mail = {link: said for link, said in sent.items() if link not in unsent + captured}
                mail.update(zip(free, lies, strict=True))
                left = [p for p in up if p not in crashing]
                yield from play(rules, general, traitors, orders, left, [*history, mail], lost + len(captured))
