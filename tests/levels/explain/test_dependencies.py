"""A second method for the dependencies: change one value, and run the handler again."""

from collections import Counter
from dataclasses import replace
from functools import cache, partial

import pytest

from engine.language.run.recording.executions import obstacles
from engine.language.run.recording.recorder import recorder_of
from engine.language.values import FrozenDict
from levels.explain.why.dataflow import all_inputs, trail
from levels.explain.why.paths import Member, lookup
from levels.explain.why.questions import END, Value
from levels.explain.why.record import Record
from tests.levels.explain.handlers import random_protocol, with_handler
from tests.levels.explain.runs import Run
from tests.soak import soak, times_scale

pytestmark = pytest.mark.slow

NAMES = "term", "log", "count", "acks", "votes", "rows", ".number", ".items"
BATCHES = [0, *map(soak, range(1, times_scale(13)))]


class Experiment:
    """The first step that reads a NOTE."""

    def __init__(self, text):
        self.text, run = text, Run(text)
        while not (run.moves and run.moves[-1].kind == "deliver"):
            run.make(run.options[0])
        self.record = Record(story := run.so_far().story)
        self.step = step = story.steps[-1]
        self.recording = self.record.recordings[step]
        self.recorder = recorder_of(story.machine.scope(step.process, step.before, step.event, step.given)[0])
        self.sites = list(self.recorder.root.walk())[1:]
        self._inputs, self._causes = cache(partial(all_inputs, self.record)), cache(self._causes_of)

    def again(self, name, value):
        return self.recorder.record(self.recording.names | {name: value}, END)

    def after(self, name, *path):
        return Value(self.step.process, name, self.step.number, path=path)

    def dependencies(self, executions):
        """The places that statements read, and those behind each variable that the step could have changed."""
        latest, queue, places = Counter(), list(executions), set()
        for execution in queue:
            for value in self._inputs(execution):
                places.add((value.name, value.path))
                if (since := latest[value.name]) < value.time:
                    latest[value.name] = value.time
                    queue += (each for each in self._causes(value.name) if since <= each.time < value.time)
        return places

    def _causes_of(self, name):
        sites = [each for each in self.sites if name in each.changes]
        ran = [each for each in self.recording.executions if each.site in sites]
        return ran + [each for site in sites for each in obstacles(self.recording, site)]


def experiments(batch):
    """Those of a batch that raise no error."""
    found = (Experiment(random_protocol(seed)) for seed in range(40 * batch, 40 * batch + 40))
    return (each for each in found if not each.recording.interrupted)


def variations(value):
    """The values that differ from this one in one item."""
    if isinstance(value, int):
        return [value - 1, value + 1, value + 3]
    if isinstance(value, frozenset):
        return [value ^ {each} for each in range(4)]
    if isinstance(value, tuple):
        return [(*value[:at], e, *value[at + 1 :]) for at, item in enumerate(value) for e in variations(item)]
    return [FrozenDict({**value, key: each}) for key, item in value.items() for each in variations(item)]


def address(execution):
    """Identifies an execution across runs, by its statement and the turns of the loops and calls around it."""
    parent = execution.parent
    if parent is None:
        return ()
    siblings = [e for e in execution.recording.executions if e.parent is parent and e.site is execution.site]
    return (*address(parent), execution.site, siblings.index(execution))


def results(recording):
    """The values of each statement's expressions. For a loop, the item of each turn."""
    found = {e: [part.value for part in e.evaluations if not e.site.is_loop] for e in recording.executions[1:]}
    for write in recording.writes:
        if write.execution.site.branch == "turn":
            found[write.execution].append(write.value)
    return {address(each): values for each, values in found.items()}


@pytest.mark.parametrize("batch", BATCHES)
def test_a_value_that_decides_a_result_or_whether_a_line_runs_is_a_dependency(batch):
    counts = Counter()
    for test in experiments(batch):
        recording, before = test.recording, results(test.recording)
        ran = {address(each): test.dependencies([each]) for each in recording.executions[1:]}
        unused = set(test.sites) - {each.site for each in recording.executions}
        skipped = {site: test.dependencies(obstacles(recording, site)) for site in unused}
        for name, new in ((each, value) for each in NAMES for value in variations(recording.names[each])):
            if (other := test.again(name, new)).interrupted:
                continue
            after, old = results(other), recording.names[name]
            affected = [("ran", at[-2], ran[at]) for at in before if after.get(at) != before[at]]
            affected += (("skipped", e.site, skipped[e.site]) for e in other.executions if e.site in unused)
            for kind, site, places in affected:
                counts[kind] += 1
                is_listed = any(lookup(old, path) != lookup(new, path) for e, path in places if e == name)
                assert is_listed, f"line {site.line} {kind}, {name} = {new}\n{test.text}"
    assert counts["ran"] > 500
    assert counts["skipped"] > 50


class Marked(int):
    """Equals its number, so a handler takes the same branches. Only a copy keeps the mark."""


def marked(value, path):
    if not path:
        return Marked(value)
    key, *rest = path
    if isinstance(value, dict):
        return FrozenDict(
            {Marked(e) if Member(e) == key else e: marked(v, rest) if e == key else v for e, v in value.items()}
        )
    at = list(value).index(key.value) if isinstance(key, Member) else key % len(value)
    return type(value)(marked(each, rest) if index == at else each for index, each in enumerate(value))


def origin_in_step(test, value):
    """Where a trail enters the step, if it does."""
    test.record.senders.clear()
    origin = trail(test.record, value).origin
    return origin and (origin.name, origin.path)


@pytest.mark.parametrize("batch", BATCHES)
def test_a_mark_on_the_origin_of_a_copy_reaches_the_copy(batch):
    copies = 0
    for test in experiments(batch):
        for at, write in enumerate(test.recording.writes):
            for path in [(), (0,), (1,), (-1,), (-2,), (0, -1), (1, -1)]:
                value = replace(test.after(write.name, *path), time=write.time + 1)
                if type(test.record.read(value)) is int and (origin := origin_in_step(test, value)):
                    name, inside = origin
                    other = test.again(name, marked(test.recording.names[name], inside))
                    is_marked = isinstance(lookup(other.writes[at].value, path), Marked)
                    copies += is_marked and name != write.name
                    assert is_marked or loses_mark_to_an_equal(other), f"{value} {origin}\n{test.text}"
    assert copies > 30


def loses_mark_to_an_equal(recording):
    """Whether a marked number is overwritten with an equal one. That is no change, so a trail ignores it."""
    values = dict(recording.names)
    for write in recording.writes:
        for path in [(), *((at,) for at in range(-3, 4)), (0, -1), (1, -1)]:
            old, new = lookup(values.get(write.name), path), lookup(write.value, path)
            if old == new and isinstance(old, Marked) and not isinstance(new, Marked):
                return True
        values[write.name] = write.value
    return False


@pytest.mark.parametrize(
    ("code", "place", "origin"),
    [
        ("votes[0] = number", ("votes", 0), (".number", ())),
        ("votes[term - 1] = votes[term]", ("votes", 0), ("votes", (1,))),
        ("log.append(count)", ("log", 3), ("count", ())),
        ("log += items", ("log", 4), (".items", (1,))),
        ("acks.add(count)", ("acks", Member(2)), ("count", ())),
        ("votes[count] = 7", ("votes", Member(2)), ("count", ())),
        ("count = larger(term, items[0])", ("count",), (".items", (0,))),
        ("for at, _ in enumerate(log):\n    term = at", ("term",), None),
        ("log = [5, 6, 1]\ndel log[number]", ("log", 1), None),
        ("count -= number", ("count",), None),
    ],
)
def test_a_trail_follows_copies_and_not_equal_numbers(code, place, origin):
    test = Experiment(with_handler(code))
    assert origin_in_step(test, test.after(*place)) == origin
