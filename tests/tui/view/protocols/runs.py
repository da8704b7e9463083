"""Seeded random runs of a cluster, one step at a time, and a check of every sentence that they show."""

from contextlib import suppress
from dataclasses import replace

from engine.model.cluster.clock import poke
from engine.model.cluster.moment import ImpossiblePoke
from tests.engine.model.cluster.clocks import random_script
from tui.view.draw.lines import wrap
from tui.view.war_room.board import story_of
from tui.view.war_room.details import NEWS, Claim, details_of


def calm_steps(clock, moment, end):
    """The moment after each step up to the time `end`, without any poke."""
    while (due := clock._next(moment)) and due[0] <= end:
        yield (moment := clock.fire(replace(moment, time=max(due[0], moment.time)), due[1]))


def random_run(clock, end=2_000, gap=80, script=None):
    """The first moment, and that after each step and each poke."""
    run = [clock.start()]
    for time, wanted in random_script(clock, end, gap) if script is None else script:
        run += calm_steps(clock, run[-1], time)
        with suppress(ImpossiblePoke):
            run.append(poke(clock, replace(run[-1], time=time), wanted))
    return [*run, *calm_steps(clock, run[-1], end)]


def recent_steps(run, at):
    """(moment before, moment after) for each step that may still be news at `run[at]`, the latest first."""
    now = run[at].time
    while at and run[at].time > now - NEWS:
        yield run[at - 1], run[at]
        at -= 1


def check_run(clock, run, holds):
    """Check each sentence with `holds(claim, at)`, and return the kinds that were seen.

    The step that causes a violation must be told, and a story without one must fit on two lines.
    """
    seen, checked = set(), None
    for at, moment in enumerate(run):
        details = details_of(clock.model, moment)
        sentences = details.sentences()
        for claim in sentences:
            assert isinstance(claim, Claim), claim
            assert holds(claim, at), (clock.seed, moment.time, claim)
            seen.add(claim.kind)
        if at and moment.violations != run[at - 1].violations:
            events = list(details.events(moment.changes[-1]))
            assert events, (clock.seed, moment.violations[-1])
            assert all(each in story_of(details) for each in events)
        elif sentences != checked:
            assert len(wrap(" ".join(sentences), 78)) <= 2, sentences
            checked = sentences
    return seen
