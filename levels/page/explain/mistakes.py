"""Names the kind of mistake that a failing run shows, in words that are the same for all protocols."""

from collections.abc import Iterator

from engine.standing_orders.setup import TIMER
from engine.standing_orders.world.goals import JAM
from levels.page.explain.causes import decisions, faults, waiting
from levels.page.explain.story import DEATH, Story


def kind_of_mistake(story: Story) -> str:
    """The enemy's tricks tell the kinds apart, because a run that is shown has none that it does not need."""
    failure = story.trace.failure
    assert failure is not None
    if story.mistake:
        return "The code stops with an error"
    if failure.goal == JAM:
        return "The letters multiply until the road is jammed"
    if story.is_violation and any(decisions.key_tests(story)):
        return "all() is given a dictionary, and tests its keys"
    if story.trace.world.setup.rounds:
        kinds = _lies(story)
    else:
        kinds = _wrong_deeds(story) if story.is_violation else _stalls(story)
    enemy = story.trace.world.setup.enemy
    is_calm = not (enemy.asynchronous or enemy.traitors or story.trace.tricks)
    when = "without any fault" if is_calm else "once the enemy interferes"
    return next(kinds, f"The goal “{failure.goal}” fails {when}")


def _lies(story: Story) -> Iterator[str]:
    if traitors := story.trace.world.traitors:
        lies = [(s.letter.envelope, s.round) for s in story.steps if s.letter and not s.letter.scene]
        routes = [(each.sender, each.receiver, each.letter.kind, at) for each, at in lies]
        if not lies:
            yield "It fails if a traitor stays silent"
        if len(set(routes)) < len(routes):
            yield "It fails if a traitor writes to the same process twice in a round"
        if len({each.letter for each, _ in lies}) > len(traitors):
            yield "It fails if a traitor sends several different letters"
        yield "It fails if a traitor tells a single lie"


def _crashes(story: Story) -> Iterator[str]:
    for step in (each for each in story.steps if each.crashed and each.skipped):
        assert step.skipped is not None
        writes = story.on_disk(step.process, step.before).keys() & step.skipped.assigned.keys()
        if writes and (step.sent or story.deeds(step)):
            yield "A process sends or acts first, and crashes before it writes to disk"


def _wrong_deeds(story: Story) -> Iterator[str]:
    yield from _crashes(story)
    if decisions.has_shared_number(story):
        yield "The same number is used for two different values"
    for step, _ in faults.stale_letters(story):
        read = [each.letter.envelope for each in story.earlier(step) if each.letter]
        if step.letter and step.letter.envelope in read:
            yield "A process acts on a second copy of a letter"
        yield "A process acts on the answer to an earlier attempt"
    if crashed := [each for each in story.steps if each.crashed and story.role(each.process).has_disk]:
        if any(story.on_disk(each.process, each.after) != _first_disk(story, each.process) for each in crashed):
            yield "A crash leads to a wrong action, despite what the process has written to disk"
        yield "A process crashes with nothing written to disk, and a wrong action follows"
    if any(decisions.changes_of_mind(story)):
        yield "A process changes a value that it has already sent"
    if story.steps[-1].event == TIMER:
        yield "A process acts on a timeout"


def _first_disk(story: Story, process: int) -> object:
    return story.on_disk(process, story.trace.world.variables(story.trace.states[0])[process])


def _stalls(story: Story) -> Iterator[str]:
    yield from _crashes(story)
    if any(each.event == DEATH for each in story.steps):
        yield "The work is never finished if a process stops for good"
    if any(each.crashed for each in story.steps):
        yield "The work is never finished after a crash"
    if story.trace.world.setup.enemy.asynchronous and waiting.has_final_loss(story):
        yield "A lost letter is not sent again"
