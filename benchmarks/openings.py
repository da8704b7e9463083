"""How often the opening of an explanation leads to the bug, for mutants whose faulty line is known.

The mutants are those that work without faults, and that the first attacks refute. `SEED` selects them, and
the result for each goes to standard error.
"""

import os
import re
import sys
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice, takewhile
from typing import Final, NamedTuple

from benchmarks.mutants import RIGHT, Sample, samples
from benchmarks.report import Figure
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import ERROR
from engine.oracle.question import DEFAULT_LIMITS
from levels.explain.scenes import StoryStep
from levels.explain.story import Story
from levels.format.verdict_store import VerdictStore
from levels.stage.turns import Stopped
from levels.typed.rulings import Ruling, read, rule, tidied, without_comments
from tui.view.typed.report import report
from tui.view.typed.results import narrator_of

MUTANTS: Final = 60
FIRST_ATTACKS: Final = 0.06
"""The share of a win's steps after which a mutant is left out."""


class Result(NamedTuple):
    """Whether the opening names a step that runs or skips the faulty line, and one that it makes go wrong."""

    reaches: bool
    differs: bool


def figures() -> Iterator[Figure]:
    results = list[Result]()
    for sample, ruling in islice(refuted(os.environ.get("SEED", "1")), MUTANTS):
        results.append(result := judged(sample, ruling))
        print(f"{result} {sample}", file=sys.stderr)
    note = f"of {len(results)}"
    yield Figure("openings without the line's step", sum(not e.reaches for e in results), 0, "mutants", note)
    yield Figure("openings without a wrong step", sum(not e.differs for e in results), 0, "mutants", note)


def refuted(seed: str, store: VerdictStore | None = None) -> Iterator[tuple[Sample, Ruling]]:
    """A variable's declaration is in no step, and an error names its own line, so those are left out."""
    for sample in (each for each in samples(seed) if not re.search("(disk|memory):?$", each.mutant.new)):
        shares = [0.0]
        limits = replace(
            DEFAULT_LIMITS, on_simulated=shares.append, stop=lambda s=shares: s[-1] > FIRST_ATTACKS
        )
        try:
            ruling = rule(sample.page, tidied(sample.mutant.text), limits, store, full_proof=False)
        except Stopped:
            continue
        if ruling.verdict.attack and ruling.passed and not ruling.error:
            yield sample, ruling


def judged(sample: Sample, ruling: Ruling) -> Result:
    narrator = narrator_of(ruling)
    assert narrator is not None
    opening = " ".join(str(each) for each in takewhile(lambda each: isinstance(each, str), report(ruling)))
    lists = re.findall(r"\bsteps? (\d+(?:(?:, | and )\d+)*)", opening)
    record = narrator.inquiry.record
    steps = [record.step(int(number)) for each in lists for number in re.findall(r"\d+", each)]
    handlers = (record.recordings[each].executions[0].site for each in steps if each in record.recordings)
    reaches = any(site.line == sample.mutant.line for root in handlers for site in root.walk())
    file = next(each for each in RIGHT if each.stem == sample.name)
    right = read(sample.page, without_comments(tidied(file.read_text(encoding="utf-8"))))
    machine = TypedMachine(right.within(narrator.story.trace.world.setup), right.handlers)
    return Result(reaches, any(_differs(narrator.story, machine, each) for each in steps))


def _differs(story: Story, right: TypedMachine, step: StoryStep) -> bool:
    """Whether the right protocol does something else in a step."""
    if not step.given:
        return False
    own = dict(zip(story.role(step.process).variables, step.before, strict=True))
    names = right.setup.roles[right.role_ids[step.process]].variables
    wrong, commands = story.machine.outcome(step.process, step.before, step.event, step.given)
    after, expected = right.outcome(step.process, tuple(own.get(e, ()) for e in names), step.event, step.given)
    found = dict(zip(own, wrong, strict=True))
    changes = (
        found.get(name, value) != value for name, value in zip(names, after, strict=True) if name != ERROR
    )
    return list(commands) != list(expected) or any(changes)
