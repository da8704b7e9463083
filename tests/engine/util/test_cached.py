"""Cached properties are computed once and never make one thread wait for another."""

from threading import Event, Thread

from engine.util.cached import cache_by_identity, cached_property


class Told:
    """An object whose value blocks until it is given an answer."""

    def __init__(self, answer=lambda: True):
        self.answer, self.asked = answer, 0

    @cached_property
    def value(self):
        """What was answered."""
        self.asked += 1
        return self.answer()


def test_a_value_is_computed_once():
    told = Told()
    assert [told.value, told.value] == [True, True]
    assert told.asked == 1
    assert Told.value.__doc__ == "What was answered."


def test_two_threads_never_wait_for_each_other():
    begun, ended = Event(), Event()

    def answer():
        begun.set()
        # With a lock for all objects of the class, the other thread could not finish while this one waits.
        return ended.wait(10)

    slow = Told(answer)
    thread = Thread(target=lambda: slow.value)
    thread.start()
    assert begun.wait(10)
    assert Told().value
    ended.set()
    thread.join()
    assert slow.value


def test_results_are_cached_by_identity_for_the_latest_objects():
    asked = []

    @cache_by_identity(objects=2)
    def length(names):
        """How many there are."""
        asked.append(names)
        return len(names)

    first, equal, third = ["L1"], ["L1"], ["L1", "L2"]
    assert [length(first), length(equal), length(first), length(equal)] == [1, 1, 1, 1]
    assert [id(names) for names in asked] == [id(first), id(equal)]
    assert [length(third), length(equal), length(first)] == [2, 1, 1]
    assert len(asked) == 4, "the first is asked again, as two others came after it"
    assert length.__doc__ == "How many there are."
