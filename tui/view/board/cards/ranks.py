"""Decides how much each entry of a run matters, from the run and from the steps that its diagnosis names."""

from collections import defaultdict
from typing import Final

from engine.language.setup import START, TIMER
from engine.language.values import Record
from levels.cards.journeys import Journey
from tui.view.board.cards.entries import Entry, copied_letters, deed_in, is_ignored, spies_in, twin_of
from tui.view.board.description import ASIDE, DECISIVE, DETAIL, EVIDENCE, HELPFUL
from tui.view.stages.scenes.orders.run import Run

_FEW: Final = 3
"""Up to this many lost letters, deeds, or letters that the decisive step sends, are all evidence."""


class Ranks:
    def __init__(self, run: Run) -> None:
        self._run, self._steps = run, _essential_steps(run)
        self._deeds = {step for step in range(len(run.reactions)) if deed_in(run, step)}
        if len(self._deeds) <= _FEW and not run.trace.world.setup.rounds:
            self._steps |= self._deeds
        self._named = _named_steps(run)
        self._letters = _essential_letters(run)
        self._causes = {cause for step in self._steps for cause in _causes(run, step)}

    def of(self, entry: Entry) -> int:
        journey, is_own_step = entry.journey, entry.arrives or not entry.journey
        if entry.is_aside:
            return ASIDE
        if entry.kind == "crash" or (is_own_step and entry.step in self._named):
            return DECISIVE
        if (journey and journey.number in self._letters) or (is_own_step and entry.step in self._steps):
            return EVIDENCE
        return HELPFUL if is_own_step and entry.step in self._causes | self._deeds else DETAIL


def _essential_steps(run: Run) -> set[int]:
    """The faults, a violation, and the steps that the explanation rests on."""
    trace = run.trace
    made = list(enumerate(zip(trace.states, trace.moves, strict=False)))
    steps = {at for at, (state, move) in made if trace.world.tricks(state, move) or move.kind == "release"}
    if trace.world.setup.clock:  # It is enough to know when each timer runs out.
        ticks = {at for at, (_, move) in made if move.kind == "bell"}
        timeouts = {at for at, (_, move) in made if move.kind == "timeout"}
        steps = steps - ticks | {max((each for each in ticks if each < at), default=at) for at in timeouts}
    if len(lost := {at for at in steps if trace.moves[at].kind == "capture"}) > _FEW:
        steps -= lost  # An enemy without limits loses whatever it does not need.
    steps.update(range(len(made))[-1:] if trace.ending == "violation" else ())
    return steps | _named_steps(run)


def _named_steps(run: Run) -> set[int]:
    found = run.explanation
    return {found.step, *found.named} if found and found.step is not None else set()


def _causes(run: Run, step: int) -> list[int]:
    """The step that sent this step's letter, and the last one that changed its process."""
    letter, reaction, states = run.journey_ending(step), run.reactions[step], run.trace.states
    own = range(step) if reaction else ()
    changes = [
        at for at in own if reaction and len({e.locals[reaction.process] for e in states[at : at + 2]}) > 1
    ]
    causes = changes[-1:] + ([letter.sent] if letter else [])
    return [at for at in causes if not ((cause := run.reactions[at]) and cause.event == START)]


def _essential_letters(run: Run) -> set[int]:
    """The numbers of the letters that matter, whichever step they arrive in."""
    world, copied = run.trace.world, copied_letters(run)
    twins = (twin_of(run, run.journeys[each - 1]) for each in copied if spies_in(run.night, world))
    found = {*copied, *(each.number for each in twins if each), *_missed(run)}
    if "Votes" in run.night.sections and not world.setup.rounds:
        found |= _decisive_votes(run) | _contradictions(run)
    if run.explanation and (step := run.explanation.step) is not None:
        found |= set({e.envelope.letter: e.number for e in run.sent_in(step)[:_FEW][::-1]}.values())
        if decisive := run.journey_ending(step):  # If it comes again, its first coming matters.
            same = [e for e in run.journeys if e.envelope[1:] == decisive.envelope[1:] and e.ended is not None]
            found |= {each.number for each in same if not each.captured and len(same) <= 2 * _FEW}
    return found


def _missed(run: Run) -> set[int]:
    """The letters that were still on their way to a process when it went wrong."""
    step, failure = run.explanation.step if run.explanation else None, run.trace.failure
    if step is None or not (reaction := run.reactions[step]):
        return set()
    is_cut_short = reaction.event == TIMER or run.trace.ending == "violation"
    own = (each for each in run.journeys if each.envelope.receiver == reaction.process and each.sent < step)
    late = [e for e in own if is_cut_short and (e.is_pending or (e.ended or 0) > step) and not e.captured]
    if failure and isinstance(failure.item, Record):
        victim = run.trace.world.machine.names.index(failure.item.name)
        late += (each for each in run.journeys if each.envelope.receiver == victim and each.is_pending)
    return {each.number for each in late[:_FEW]}


def _decisive_votes(run: Run) -> set[int]:
    """The letters that were counted by those who have acted."""
    actors = {each.process for at, each in enumerate(run.reactions) if each and deed_in(run, at)}
    read = (each for each in run.journeys if each.ended is not None and not each.captured)
    return {e.number for e in read if e.envelope.receiver in actors and not is_ignored(run, e.ended or 0)}


def _contradictions(run: Run) -> set[int]:
    """The letters of a kind in which one sender says different things."""
    said = defaultdict[tuple[int, str], list[Journey]](list)
    for each in run.journeys:
        said[each.envelope.sender, each.envelope.letter.kind].append(each)
    return {e.number for own in said.values() if len({e.envelope.letter for e in own}) > 1 for e in own}
