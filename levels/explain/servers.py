"""Picks the variables and the steps that tell what the servers of a service went through.

Variables are judged by what they hold during the run, and never by their names.
"""

from collections.abc import Collection
from typing import Any, Final

from engine.language.readable import readable
from engine.language.setup import RESTART
from engine.language.values import items_of
from levels.explain.scenes import CALM, DEATH, StoryStep
from levels.explain.story import Story

_MAX_SHORT: Final = 15


def entries_of(value: Any) -> tuple[Any, ...]:
    if isinstance(value, dict):
        return tuple(value.items())
    return tuple(items_of(value)) if isinstance(value, tuple | frozenset) else ()


def _atoms(value: Any) -> set[Any]:
    if isinstance(value, dict | tuple | frozenset):
        return set().union(*map(_atoms, entries_of(value)))
    return {value}


class Servers:
    """The variables and steps by which to compare the servers of a service.

    Attributes:
        log: the collection that best shows what becomes of the requests; "" if none changes.
        labels: the short variables that change, such as a role and a term. The most telling come first.
    """

    def __init__(self, story: Story) -> None:
        self._story, world = story, story.trace.world
        self.processes, self.title = world.servers, f"{world.service.role}s"
        requests = world.history(story.trace.states[-1]).requests
        # A small number in a request cannot be told from a counter.
        words = (each for request in requests.values() for each in _atoms(request.values) if type(each) is str)
        self.data = {*requests, *words}
        self._taken: dict[str, dict[tuple[int, Any], None]] = {}  # Variable -> its new (process, value) pairs.
        for step in (each for each in story.steps if each.process in self.processes):
            for name, (_, new) in story.changes(step).items():
                self._taken.setdefault(name, {})[step.process, new] = None
        self._disk = story.role(self.processes[0]).kept
        self.labels = sorted(filter(self._is_short, self._taken), key=self._label_rank, reverse=True)
        self.log = max(
            (each for each in self._taken if each not in self.labels), key=self._log_rank, default=""
        )

    def _is_short(self, name: str) -> bool:
        """Whether a variable only holds short values, such as words, flags, numbers or ballots.

        Sets and dictionaries never count. Tuples must have a fixed size, and no request in them.
        """
        values = [self._story.first_values(self.processes[0])[name], *(each for _, each in self._taken[name])]
        if any(isinstance(each, dict | frozenset) or len(readable(each)) > _MAX_SHORT for each in values):
            return False
        tuples = [each for each in values if isinstance(each, tuple)]
        return len(set(map(len, tuples))) <= 1 and self.data.isdisjoint(_atoms(tuple(tuples)))

    def _is_word(self, name: str) -> bool:
        return all(type(each) is str and each not in self._story.names for _, each in self._taken[name])

    def _label_rank(self, name: str) -> tuple[int, ...]:
        taken = self._taken[name]
        is_number = all(type(each) in (int, tuple) for _, each in taken)
        return self._is_word(name), len({process for process, _ in taken}), is_number, name in self._disk

    def _log_rank(self, name: str) -> tuple[int, ...]:
        taken = self._taken[name]
        holders = {p for p in self.processes if any(e == p and self.data & _atoms(each) for e, each in taken)}
        is_list = all(isinstance(each, tuple) for _, each in taken)
        return bool(holders), name in self._disk, len(holders), is_list, len(taken)

    def values(self, at: int, process: int) -> dict[str, Any]:
        """A server's variables after this many moves."""
        trace = self._story.trace
        return self._story.variables(process, trace.world.variables(trace.states[at])[process])

    def scenes(self, named: Collection[int]) -> list[StoryStep]:
        """The scenes that matter: faults, restarts, replies, changes of the log, and the `named` steps.

        Each comes with the last step before it in which its server took a new word or flag, as on becoming the
        leader. If no variable changes, there is nothing to show.
        """
        if not self._taken:
            return []
        story, found, latest = self._story, set[StoryStep](), dict[int, StoryStep]()
        watched = self.log or self.labels[0]
        flags = (name for name in self.labels if all(type(each) is bool for _, each in self._taken[name]))
        word = next(filter(self._is_word, self.labels), "") or next(flags, "")
        for scene in (each for each in story.scenes if each.event != CALM):
            changes = story.changes(scene) if scene.process in self.processes else {}
            if word in changes and changes[word][1] != story.first_values(scene.process)[word]:
                latest[scene.process] = scene
            elif word in changes:
                latest.pop(scene.process, None)
            is_fault = scene.process < 0 or scene.crashed or scene.event in (DEATH, RESTART)
            has_news = story.adds_to_history(scene) and bool(story.deeds(scene))
            if is_fault or has_news or scene.number in named or watched in changes:
                found.update((scene, latest.get(scene.process, scene)))
        return [each for each in story.scenes if each in found]
