"""The shortcuts that keep a long stall cheap give the same results as the long way."""

import gc
from random import Random
from unittest.mock import patch

from engine.checker.replay import counterexample
from engine.checker.search.verdicts import gc_paused
from engine.language.library import with_item
from engine.language.run.cells import Cell
from engine.language.values import FrozenDict, nesting, set_depth, size_of
from tests.engine.language.run.sharing_helpers import machine_for
from tests.levels.typed.doorbell import judged

KEYS = (*range(6), True, None, "nothing", "word", (), (1, None), (1, "a"), frozenset({1}))
ITEMS = (0, True, "long" * 20, (), (1, 2), ((1,),), frozenset({2}), FrozenDict({1: frozenset()}))


def test_setting_an_item_gives_the_same_dictionary_as_making_it_anew():
    random, changed = Random(1), FrozenDict()
    for _ in range(300):
        key, item = random.choice(KEYS), random.choice(ITEMS)
        anew, changed = FrozenDict({**changed, key: item}), with_item(changed, key, item)
        for measure in (repr, hash, size_of, nesting, set_depth):
            assert measure(changed) == measure(anew)


def test_a_handlers_cells_are_freed_without_the_garbage_collector():
    def cells():
        return sum(type(each) is Cell for each in gc.get_objects(generation=0))

    machine, names = machine_for("memory:\n    d = {1: []}\non start():\n    own = d[1]\n    own.append(2)")
    with gc_paused():
        before = cells()
        with patch.dict("engine.language.values._measures"):  # This bounded cache may keep some.
            variables, _ = machine.outcome(0, machine.begin(0), "start", {})
        assert cells() == before
    assert variables[names.index("d")] == {1: (2,)}


def test_a_stall_is_confirmed_only_once():
    rings_once = "visitor, on start():\n    send(Bruno, RING)\nhost, on RING():\n    open()\n"
    with patch.object(counterexample, "recovery_of", wraps=counterexample.recovery_of) as recovery_of:
        assert judged(rings_once).verdict.holds is False
    assert recovery_of.call_count == 1
