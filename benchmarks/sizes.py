"""Measures the attack on a protocol's own sizes: the bugs that it finds, and what it costs a right protocol.

`SEED` selects the sizes. The verdict on each protocol goes to standard error.
"""

import os
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import nullcontext

from benchmarks.report import Figure
from engine.checker.search.verdicts import Verdict
from engine.judge.sizes import sizes_in
from levels.format.tracks import page_topics
from levels.typed.rulings import read, rule, tidied
from tests.engine.simulator import sized
from tests.levels.typed.samples import page_for


def figures() -> Iterator[Figure]:
    outcomes = Counter(_outcome(*each) for each in sized.family(os.environ.get("SEED", "1")))
    note = ", ".join(f"{count} {outcome}" for outcome, count in sorted(outcomes.items()))
    yield Figure("bugs behind a size that win without a warning", outcomes["missed"], 0, "bugs", note)
    for name, id, text in _right_protocols():
        (_, before), (verdict, now) = (_judged(id, text, each) for each in (False, True))
        note = "FAILS" if not verdict.holds else "wins with a warning" if verdict.needed_sizes else "wins"
        yield Figure(f"CPU time of {name}", now / before, 1.25, "times", f"{note}; {before:.1f} s without it")


def _outcome(name: str, size: int) -> str:
    text = sized.text_of(name, size)
    if not _judged(name, text, False)[0].holds:
        outcome = "refuted without it"
    else:
        verdict = _judged(name, text, True)[0]
        outcome = (
            "refuted only by it" if not verdict.holds else "warned of" if verdict.needed_sizes else "missed"
        )
    print(f"{outcome:<22}{size:>4} {name}", file=sys.stderr)
    return outcome


def _right_protocols() -> Iterator[tuple[str, str, str]]:
    """Those that have a size. The others meet exactly the same attack as before."""
    for id in page_topics():
        page = page_for(id)
        for number, text in enumerate(page.solutions, 1):
            if sizes_in(read(page, tidied(text)).within(page.scored)):
                yield f"{id}, solution {number}", id, text
    for name in sized.RIGHT:
        yield name.replace("-wrong-", ", "), name, sized.text_of(name, 20, is_right=True)


def _judged(id: str, text: str, attacks_sizes: bool) -> tuple[Verdict, float]:
    """The verdict, and the CPU time for it."""
    page, began = page_for(id), sum(os.times()[:4])
    with nullcontext() if attacks_sizes else sized.without_size_attack():
        ruling = rule(page, tidied(text), full_proof=False)
    assert not ruling.mistake, ruling.mistake
    return ruling.verdict, sum(os.times()[:4]) - began
