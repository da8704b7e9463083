"""Picks the variables and the steps that tell what the servers of a service went through.

Variables are judged by what they hold during the run, and never by their names.
"""

from collections.abc import Collection, Iterator
from typing import Any, Final

from engine.grammar import join_names
from engine.standing_orders._readable import readable
from engine.standing_orders.setup import RESTART
from engine.standing_orders.values import items_of
from levels.page.explain.facts._evidence import Evidence, evidence, turning_point
from levels.page.explain.facts.steps import Fact, short, uses
from levels.page.explain.story import CALM, DEATH, Scene, Story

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
    """Attributes:
    log: the collection that best shows what becomes of the requests; "" if none changes.
    labels: the short variables that change, such as a role and a term. The most telling come first.
    """

    def __init__(self, story: Story) -> None:
        self._story, world = story, story.trace.world
        self.processes, self.title = world.servers, f"{world.service.role}s"
        requests = world.history(story.trace.states[-1]).requests
        # A small number in a request cannot be told from a counter.
        words = (each for request in requests.values() for each in _atoms(request.values) if type(each) is str)
        self._data = {*requests, *words}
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
        """A word, a number, or a tuple of a fixed size without any request in it, such as a ballot."""
        values = [self._story.first_values(self.processes[0])[name], *(each for _, each in self._taken[name])]
        if any(isinstance(each, dict | frozenset) or len(readable(each)) > _MAX_SHORT for each in values):
            return False
        tuples = [each for each in values if isinstance(each, tuple)]
        return len(set(map(len, tuples))) <= 1 and self._data.isdisjoint(_atoms(tuple(tuples)))

    def _is_word(self, name: str) -> bool:
        return all(type(each) is str and each not in self._story.names for _, each in self._taken[name])

    def _label_rank(self, name: str) -> tuple[int, ...]:
        taken = self._taken[name]
        is_number = all(type(each) in (int, tuple) for _, each in taken)
        return self._is_word(name), len({process for process, _ in taken}), is_number, name in self._disk

    def _log_rank(self, name: str) -> tuple[int, ...]:
        taken = self._taken[name]
        holders = {p for p in self.processes if any(e == p and self._data & _atoms(each) for e, each in taken)}
        is_list = all(isinstance(each, tuple) for _, each in taken)
        return bool(holders), name in self._disk, len(holders), is_list, len(taken)

    def values(self, at: int, process: int) -> dict[str, Any]:
        """A server's variables after this many moves."""
        trace = self._story.trace
        return self._story.variables(process, trace.world.variables(trace.states[at])[process])

    def scenes(self, named: Collection[int]) -> list[Scene]:
        """Those that matter: faults, restarts, replies, changes of the log, and the steps that are `named`.

        So does the step before each in which its server took a new word or flag, as on becoming the leader.
        If no variable changes, there is nothing to show.
        """
        if not self._taken:
            return []
        story, found, latest = self._story, set[Scene](), dict[int, Scene]()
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

    def lost_entry(self, culprits: list[Scene], crashes: str = "crashes") -> Iterator[Fact]:
        """An entry that a server had when it gave an earlier of these replies, and that goes missing."""
        story, names = self._story, self._story.names
        replying = [each for each in culprits if self._replies(each.at) != self._replies(each.at + 1)]
        if not (self.log and replying and story.trace.world.service.model):  # A mere queue may lose entries.
            return
        *earlier, last = replying
        for first in earlier:
            for entry in entries_of(self._log_in(first)):
                if (data := self._data & _atoms(entry)) and not data <= _atoms(self._log_in(last)):
                    logs = {p: self.values(first.at, p)[self.log] for p in self.processes}
                    logs[first.process] = self._log_in(first)
                    holders = join_names([names[p] for p, log in logs.items() if entry in entries_of(log)])
                    when = f"When {names[first.process]} replies in step {first.number}"
                    parts = [f"{when}, {short(readable(entry))} is in {self.log} at {holders}."]
                    ages = list(self._age(first, entry))[:1]
                    parts += (each.text for each in ages)
                    later = [each for each in story.steps[first.number - 1 :] if each.process in self.processes]
                    losses = {each: how for each in later if (how := self._loss(each, entry, data, crashes))}
                    parts += (f"{names[e.process]} {how} in step {e.number}." for e, how in losses.items())
                    parts.append(
                        f"{names[last.process]} does not have it when it replies in step {last.number}."
                    )
                    fact = Fact(next(iter(losses), last), " ".join(parts), "entry")
                    fact = evidence(fact, first, last, *losses, variables=[self.log], entry=entry)
                    for age in ages:
                        fact = evidence(fact, age.step, variables=age.variables)
                    yield turning_point(fact) if losses else fact
                    return

    def _age(self, reply: Scene, entry: Any) -> Iterator[Evidence]:
        """The step that made an entry, if a number in it is out of date at the reply."""
        story, now = self._story, self._story.variables(reply.process, reply.before)
        if any(each.crashed for each in story.steps):  # Then it has taken a crash to lose the entry.
            return
        own = (each for each in story.steps if each.process in self.processes)
        made = next(each for each in own if entry in entries_of(self._log_in(each)))
        for _, name, value in uses(story, made):
            is_copied = name in self.labels and type(value) is int and value in _atoms(entry) - self._data
            if is_copied and now[name] != value:
                late = f"{story.names[reply.process]} has {name} = {readable(now[name])} by then"
                text = f"It was made with {name} = {value} in step {made.number}, but {late}."
                yield evidence(Fact(made, text), variables=[name])

    def _replies(self, at: int) -> object:
        return self._story.trace.world.history(self._story.trace.states[at]).replies

    def _log_in(self, step: Scene) -> Any:
        """After a step's code, and before any crash."""
        return self._story.variables(step.process, self._story.during(step, len(step.lines)))[self.log]

    def _loss(self, step: Scene, entry: Any, data: set[Any], crashes: str) -> str:
        """How a step takes an entry out of the log; "" if it does not, or leaves the request there."""
        before, after = (self.values(at, step.process)[self.log] for at in (step.at, step.at + 1))
        middle = self._log_in(step)
        if data <= _atoms(after):
            return ""
        if entry in entries_of(middle):
            return f"{crashes} and loses it"
        if entry not in entries_of(before):
            return ""
        place = entries_of(before).index(entry)
        new = [
            each
            for each in (*entries_of(middle)[place:], *entries_of(middle))
            if each not in entries_of(before)
        ]
        new = [each for each in new if isinstance(each, type(entry))]
        return f"replaces it with {short(readable(new[0]))}" if new else "removes it"
