"""Builds the runs of the finale, which shows after a win what the winning protocol cannot survive."""

from collections.abc import Iterable, Iterator

from engine.checker.liveness.typed_runs import fault_free_run
from engine.checker.search.rounds.forgery import situations
from engine.checker.search.rounds.typed_search import verdict_in_rounds
from engine.checker.world.state import Move
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import IN_PROTOCOL
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import full_stop
from levels.explain.scenes import DEATH
from levels.explain.story import Story
from levels.typed.rulings import Ruling


def finale_run(ruling: Ruling, limits: SearchLimits = DEFAULT_LIMITS) -> Trace | None:
    """The run that opens a win's finale: the enemy's attack, or a calm run in which to stop a process."""
    program, setups = ruling.program, ruling.page.finale
    if program is None or not setups:
        return None
    if not setups[0].rounds:
        return fault_free_run(World(program.within(setups[0]), program.handlers))
    return verdict_in_rounds(situations(program, setups), program.handlers, limits).attack


def finale_mistake(error: CodeError) -> str:
    """Tells the player of an error that only the finale has met, with its own constants and deaths."""
    if error.origin[:1] == (IN_PROTOCOL,):
        return f"In the finale, your code stops at line {error.line}: {full_stop(str(error))}"
    place = ".".join(map(str, error.origin))
    return f"The finale has a mistake. Tell the level's author that in {place}, {full_stop(str(error))}"


def with_death(calm: Trace, step: int, process: int) -> Trace:
    """A calm run of the finale, in which a process stops for good after `step`, once all have started.

    Its letters still on the road are lost.
    """
    world = calm.world
    at = next(at for at in range(step + 1, len(calm.states)) if not calm.states[at].agenda)
    state, moves = calm.states[at], list(calm.moves[:at])
    own = [place for place, each in enumerate(state.in_flight) if world.envelope(each).sender == process]
    return fault_free_run(
        world, [*moves, *(Move("capture", place) for place in reversed(own)), Move("kill", process)]
    )


def death_runs(ruling: Ruling, calm: Trace) -> Iterator[Story]:
    """For each of a calm run's steps, the run in which its process stops for good after it."""
    assert ruling.program is not None
    for step in Story(ruling.program, calm).steps:
        yield Story(ruling.program, with_death(calm, step.at, step.process))


def blocking_runs(ruling: Ruling, calm: Trace) -> Iterator[Story]:
    """The runs in which a death after one of a calm run's steps makes the protocol fail."""
    return (each for each in death_runs(ruling, calm) if each.trace.failure)


def worse_moment(ruling: Ruling, calm: Trace, found: Story, runs: Iterable[Story] | None = None) -> str:
    """A prompt to try again, if the victim had done no deed but could block the others after one; or "".

    `runs` are the `death_runs`, if they are known.
    """

    def deeds(story: Story) -> list[str]:
        deaths = (each for each in story.steps if each.event == DEATH)
        return [deed for each in deaths for deed in story.deeds_in(each.process, each.after)]

    if not deeds(found):
        for story in death_runs(ruling, calm) if runs is None else runs:
            if story.trace.failure and deeds(story):
                return "There is a worse moment, when the victim has already acted. Can you find it?"
    return ""
