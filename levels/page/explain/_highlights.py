"""What a picture of a failing run should draw attention to."""

from contextlib import suppress
from typing import Any, NamedTuple

from engine.cached import cache_by_identity
from engine.standing_orders.parse.syntax import CodeError
from engine.standing_orders.run.interpreter import Record
from engine.standing_orders.seals import words_in
from levels.page.explain.facts import deeds
from levels.page.explain.facts.steps import looked_at
from levels.page.explain.narrator import Narrator


class Highlights(NamedTuple):
    """Attributes:
    variables: those that the explanation rests on, the most telling first.
    entry: the item of a collection that is lost or missing; None if there is none.
    victims: the processes for which the goal fails.
    line: the one that is quoted about the turning point, or 0.
    """

    variables: tuple[str, ...] = ()
    entry: Any = None
    victims: frozenset[int] = frozenset()
    line: int = 0


@cache_by_identity(4)
def highlights(narrator: Narrator) -> Highlights:
    story, step = narrator.story, narrator.decisive
    if story.trace.failure is None:
        return Highlights()
    facts = sorted(narrator._facts, key=lambda each: each.step is not step)
    names = [name for each in facts for name in each.variables]
    names += (*story.erased(step), *looked_at(story, step), *story.changes(step))
    names += (name for each in facts if each.topic == "action" for name in looked_at(story, each.step))
    entry = next((each.entry for each in facts if each.entry is not None), None)
    line = next((each.line for each in facts if each.step is step and each.line), 0)
    return Highlights(tuple(dict.fromkeys(names)), entry, _victims(narrator), line)


def ranked_texts(narrator: Narrator) -> list[tuple[str, int]]:
    """The parts of the `details`: 0 is about the turning point, 1 is another fact, and 2 is background."""
    facts = ((e.text, int(e.step is not narrator.decisive or e.topic == "faults")) for e in narrator._facts)
    return [*facts, (narrator.ending, 2)]


def summary_without_code(narrator: Narrator) -> list[str]:
    """The facts about the turning point, for people who should not see the protocol."""
    own = (each for each in narrator._facts if each.step is narrator.decisive and each.topic != "faults")
    return [each.text.replace(each.quote, "") for each in own]


def _victims(narrator: Narrator) -> frozenset[int]:
    """Those who do the wrong deeds, or else all for whom a goal is unmet in the end."""
    story, world = narrator.story, narrator.story.trace.world
    if acts := (narrator.clients and narrator.clients.culprits) or deeds.breaking_steps(story):
        return frozenset(each.process for each in acts)
    view, items = world.view(story.trace.states[-1]), list[Any]()
    for goal in (each for each in world.setup.goals if each.when != "never"):
        with suppress(CodeError):  # A goal may assume that the ones before it are met.
            items += story.machine.failing_items(goal, view)
    names = {each.name if isinstance(each, Record) else each for each in words_in(tuple(items))}
    named = frozenset(at for at, name in enumerate(story.names) if name in names) - story.trace.states[-1].down
    return named or (narrator._missing.need.processes if narrator._missing else frozenset())
