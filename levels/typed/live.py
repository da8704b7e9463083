"""The runs of a typed protocol in the cluster: live, under a known attack, or in the storm after a win."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise
from typing import Final, NamedTuple

from engine.checker.live.clock import ProtocolClock, protocol_model
from engine.checker.live.machine import LiveProtocol
from engine.checker.live.script import STEP, Cue, Performance, calm, storm, time_of, unmet
from engine.checker.search.rounds.forgery import situations
from engine.language.program import Program
from engine.language.setup import Setup
from engine.model.cluster.moment import Caption, Moment
from engine.model.configuration import Owner
from engine.util.grammar import quantity, upper
from levels.explain.edits import difference
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.page.page import Page
from levels.typed.last_edit import compared, cues_of

MAX_CRASH_POINTS: Final = 16
"""The number of positions in an edited handler at which a crash from an attack is also tried."""
MAX_OWN_TIME: Final = 2_000
"""The milliseconds at the end of a live run that its film shows."""


class Film(NamedTuple):
    """A recorded run, whose frames are in `clock`. `times` has the time of each step of an attack."""

    level: str
    title: str
    subtitle: str
    clock: ProtocolClock
    times: tuple[int, ...] = ()


def _film(page: Page, title: str, clock: ProtocolClock, frames: Sequence[Moment]) -> Film:
    goal = f"{page.file.title}: {page.file.page.goal}"
    return Film(page.file.id, title, goal, replace(clock, frames=tuple(frames)))


def live_setups(page: Page) -> list[Setup]:
    """The setups in which a protocol can run live, those with the scored inputs first.

    They come from the page's attack or its last weather, and differ in inputs and traitors.
    """
    setups = page.target.setups if page.target else page.weathers[-1].setups[::-1]
    return sorted(setups, key=lambda each: each.constants != page.scored.constants)


def live_clock(page: Page, program: Program, setup: Setup | None = None) -> ProtocolClock:
    """The clock that runs a protocol live. Its traitors have the lies of all the last weather's inputs."""
    setup = program.within(setup or live_setups(page)[0])
    if setup.faults.traitors:
        setup = replace(setup, forged=situations(program, page.weathers[-1].setups)[0].forged)
    model = protocol_model(LiveProtocol(program, setup, page.consequences, page.file.page.goal))
    return ProtocolClock(model, player=[Owner.of("traitor", each) for each in model.faults.traitors])


def storm_film(page: Page, program: Program, title: str) -> Film:
    clock, caption = live_clock(page, program), Caption(f"{page.weathers[-1].title}:", "news")
    *frames, last = (replace(each, caption=caption) for each in storm(clock))
    ending = "The faults are over, and this run has met every goal."
    if missing := unmet(clock, last):
        ending = f"The faults are over, and the work is not done yet: {missing}"
    if not last.violations:
        last = replace(last, caption=Caption(ending))
    return _film(page, title, clock, (*frames, last))


def own_film(page: Page, clock: ProtocolClock, moments: Sequence[Moment]) -> Film:
    """A film of the end of a live run, with the frames between the saved `moments` computed again."""
    frames = list[Moment]()
    for moment, following in pairwise(moments):
        while following.time >= moments[-1].time - MAX_OWN_TIME:
            frames.append(moment)
            due = clock.next_time(moment)
            if due is None or due >= following.time:
                break
            moment = clock.run_until(moment, max(due, moment.time))
    live = Caption("", "news")
    frames = [replace(each, caption=each.caption or live) for each in (*frames, moments[-1])]
    return _film(page, "A protocol, with faults by hand", clock, frames)


def attack_film(page: Page, story: Story, title: str) -> Film:
    clock, cues = live_clock(page, story.program, story.trace.world.setup), cues_of(story)
    frames = _frames(Performance(clock, cues), story)
    narrator = Narrator(page, story)
    if not frames[-1].violations:
        ending = f"{upper(narrator.consequence)} {narrator.ending}".strip() or "The run ends here."
        frames.append(_last_word(frames[-1], Caption(ending, is_stuck=bool(story.trace.failure))))
    times = tuple(time_of(index) for index, cue in enumerate(cues) if cue.number)
    clock = AttackClock(clock.model, player=clock.player, narrator=narrator)
    return _film(page, title, clock, frames)._replace(times=times)


def _frames(performance: Performance, story: Story) -> list[Moment]:
    first, *moments = performance.moments()
    frames = [replace(first, caption=Caption(f"This run has {quantity(len(story.steps), 'step')}."))]
    for cue, moment in zip(performance.cues, moments, strict=False):
        caption = Caption(f"Step {cue.number}:" if cue.number else "", "step")
        if cue in performance.skipped:
            caption = Caption(f"Step {cue.number} does not happen with your new code.")
        frames.append(replace(moment, caption=caption))
    return frames


def _last_word(moment: Moment, caption: Caption) -> Moment:
    return replace(moment, time=moment.time + STEP, caption=caption)


def same_attack(page: Page, story: Story, program: Program) -> Film:
    """A film of a failing run replayed on edited code, as far as that allows, and then without faults."""
    if program.text == story.program.text:
        return attack_film(page, story, "The same attack, on the same code")
    clock, both = live_clock(page, program, story.trace.world.setup), compared(story, program)
    scripts = _with_other_crash_points(both.adapted_cues)
    tries = [Performance(clock, each, is_edited=True, unchanged=both.unchanged) for each in scripts]
    performance = next((each for each in tries if list(each.moments())[-1].violations), tries[0])
    frames, caption = _frames(performance, story), Caption("Without faults:", "news")
    if not frames[-1].violations:
        frames += (replace(each, caption=caption) for each in calm(clock, clock.taken_over(frames[-1])))
    outcome, ending = _outcome(performance, unmet(clock, frames[-1]))
    if story.trace.ending == "harassed" and not (performance.skipped or ending.is_stuck):
        outcome = "only its beginning"
        ending = Caption("The lies stop here, but the real attack goes on. Run your code to face all of it.")
    if frames[-1].violations:
        outcome = "it still breaks a goal"
    else:
        frames.append(_last_word(frames[-1], ending))
    crashes = [each.lines for each in performance.cues if each.lines is not None]
    change, at, _ = difference(compared(story, program, crashes), attack="this attack")
    time = 0 if at is None else min(time_of(at), frames[-1].time)
    clock = EditedClock(clock.model, player=clock.player, change=change, changed_at=time)
    return _film(page, f"The same attack: {outcome}", clock, frames)


def _with_other_crash_points(cues: list[Cue]) -> Iterator[list[Cue]]:
    """Yield the cues, and then variants with one of the last three crashes moved.

    An edit moves the lines of a handler, so its crash may belong after another.
    """
    yield cues
    for at in [at for at, cue in enumerate(cues) if cue.crashes][-3:]:
        for lines in range(MAX_CRASH_POINTS):
            yield [*cues[:at], cues[at]._replace(lines=lines), *cues[at + 1 :]]


def _outcome(performance: Performance, missing: str) -> tuple[str, Caption]:
    """The title's ending and the last caption for an attack that no longer breaks a goal.

    `missing` is the work that is left.
    """
    if missing:
        return "the work is not done", Caption(f"The faults are over, but so far: {missing}", is_stuck=True)
    no_proof = "That is no proof: run it to meet a new attack."
    if steps := [each.number for each in performance.skipped if each.number]:
        outcome = f"it does not fit from step {steps[0]} on"
        return outcome, Caption(f"Your code now acts differently, and this run breaks no goal. {no_proof}")
    return "it breaks no goal now", Caption(f"These steps break no goal now. {no_proof}")


# The clocks of films that replay an attack.


@dataclass(frozen=True)
class AttackClock(ProtocolClock):
    """Plays the enemy's attack as a film.

    `narrator` knows the run's turning point, and the steps that concern it.
    """

    narrator: Narrator = field(kw_only=True)


@dataclass(frozen=True, kw_only=True)
class EditedClock(ProtocolClock):
    """Plays an attack on edited code. `change` says what the edit does, and `changed_at` when, or is 0."""

    change: str
    changed_at: int
