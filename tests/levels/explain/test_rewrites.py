"""Writing the same bug in another way changes none of the facts about it."""

import re
from random import Random

import pytest

from levels.explain.why.dataflow import backward_slice
from tests.levels.explain.runs import Run
from tests.soak import scaled

pytestmark = pytest.mark.slow

PROTOCOL = """\
city, memory:
    tally = {first}
    heard = set()
    spare = 0
city, on start():
    send({receivers}, BALLOT, willing)
city, on BALLOT(agrees):
    # unrelated
    heard.add(sender)
    # temporary
    if {counts}:
        tally += 1
    # temporary
    if {waits}:
        return
    # temporary
    if {signs}:
        sign()
    {otherwise}
"""
"""Rewrites replace its comments, so that every statement keeps its line."""
CHOICES = {
    "first": ["0", "1", "-1"],
    "receivers": ["OTHERS", "[Anna]", "[Anna, Bruno]"],
    "counts": ["agrees", "not agrees", "agrees and sender != Carla"],
    "waits": ["len(heard) < 2", "len(heard) < 3", "Bruno not in heard"],
    "signs": ["tally == 3", "tally >= 1", "tally > len(heard)", "tally == 2 and willing"],
    "otherwise": ["", "else: refuse()"],
}
NAMES = {"tally": "log", "heard": "term", "agrees": "a"}
REWRITES = {
    "renamed": lambda text: re.sub("|".join(NAMES), lambda found: NAMES[found[0]], text),
    "compared": lambda text: re.sub(r"if (.*):", r"if (\1) == True:", text),
    "temporary": lambda text: re.sub(r"# temporary\n    if (.*):", r"holds = \1\n    if holds:", text),
    "unrelated": lambda text: text.replace("# unrelated", "if spare > 0: spare = 0"),
}


def facts(narrator):
    """The first screen's steps, lines and results, and the variables' values that lie behind its lines."""
    inquiry, names = narrator.inquiry, {new: old for old, new in NAMES.items()}
    record, summary = inquiry.record, inquiry.summary
    cited = [(each.step, each.line) for each in summary.findings if each.step and each.line]
    lines = [e for step, line in cited for e in record.executions(record.step(step)) if e.line == line]
    values = (each for each in backward_slice(record, lines).values if record.is_variable(0, each.name))
    return {
        "opening": (summary.step, inquiry.opening),
        "claims": [re.findall(r"(?:[Ll]ine|steps?) \d+|is true|is false", e.text) for e in summary.findings],
        "causes": inquiry.overview.causes,
        "values": {(e.step, names.get(e.name, e.name), e.path, record.read(e)) for e in values},
    }


@pytest.mark.parametrize("rewrite", REWRITES)
def test_a_rewrite_keeps_the_facts(rewrite):
    failures = 0
    for seed in range(scaled(45)):
        random = Random(seed)
        text = PROTOCOL.format_map({name: random.choice(forms) for name, forms in CHOICES.items()})
        rewritten = REWRITES[rewrite](text)
        assert rewritten != text
        one, other = (Run(each, setup=seed).at_random(seed, seed % 8).finished() for each in (text, rewritten))
        assert facts(one) == facts(other), rewritten
        failures += bool(facts(one)["values"])
    assert failures > 5
