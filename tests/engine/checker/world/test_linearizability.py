"""The checker of linearizability agrees with brute force, and a history gives it the right operations."""

from itertools import combinations, permutations
from random import Random

import pytest

from engine.checker.world.history import History, HistoryEvent
from engine.checker.world.linearizability import Operation, conflict, is_linearizable
from engine.language.setup import REPLY, REQUEST, Payload
from tests.levels.typed.service.worlds import PAGE
from tests.soak import scaled


def register(value, request):
    match request:
        case ("write", new):
            return new, "ok"
        case ("cas", old, new):
            return (new, True) if value == old else (value, False)
    return value, value


def log(words, request):
    words += request[1:]
    return words, words


MODELS = {
    "register": (0, register, [("read",), ("write", 1), ("write", 2), ("cas", 0, 1), ("cas", 1, 0)]),
    "list": ((), log, [("read",), ("read",), ("append", "a"), ("append", "b"), ("append", "c")]),
}


def random_history(rng, initial, apply, requests):
    """A run of one machine, in which some replies are missing, and some come from an earlier state."""
    states, operations = [initial], []
    for moment in range(0, 4 * rng.randint(3, 5), 4):
        request = rng.choice(requests)
        after, reply = apply(rng.choice(states) if rng.random() < 0.7 else states[-1], request)
        states.append(after)
        asked, answered = moment - rng.choice((0, 0, 1, 6)), moment + rng.choice((0, 0, 1, 4, 9))
        is_lost = rng.random() < 0.2
        operations.append(Operation(request, asked) if is_lost else Operation(request, asked, answered, reply))
    rng.shuffle(operations)
    return operations


def explains(order, state, apply):
    for first, second in combinations(order, 2):
        if second.answered is not None and second.answered < first.asked:
            return False
    for operation in order:
        state, reply = apply(state, operation.request)
        if operation.answered is not None and reply != operation.reply:
            return False
    return True


def by_brute_force(operations, initial, apply):
    answered = [each for each in operations if each.answered is not None]
    others = [each for each in operations if each.answered is None]
    subsets = (own for size in range(len(others) + 1) for own in combinations(others, size))
    return any(explains(order, initial, apply) for own in subsets for order in permutations([*answered, *own]))


def with_replies(operations, kept):
    return [e if any(e is own for own in kept) else Operation(e.request, e.asked) for e in operations]


@pytest.mark.parametrize("model", MODELS)
def test_the_verdict_and_the_conflict_agree_with_brute_force(model):
    (initial, apply, requests), rng, verdicts = MODELS[model], Random(0), []
    for _ in range(scaled(900)):
        operations = random_history(rng, initial, apply, requests)
        verdicts.append(by_brute_force(operations, initial, apply))
        assert is_linearizable(operations, initial, apply) is verdicts[-1], operations
        found = conflict(operations, initial, apply)
        assert by_brute_force(with_replies(operations, found), initial, apply) is verdicts[-1], operations
        assert bool(found) is not verdicts[-1]
        for needed in found:
            fewer = with_replies(operations, [each for each in found if each is not needed])
            assert by_brute_force(fewer, initial, apply), operations
    assert 0.1 < verdicts.count(False) / len(verdicts) < 0.9


def test_the_conflict_in_a_long_history_does_not_try_every_order():
    words, calls = tuple("abcdefghijklmnop"), []
    operations = [Operation(("append", e), 2 * at, 2 * at + 1, words[: at + 1]) for at, e in enumerate(words)]
    operations[-1] = operations[-1]._replace(reply=words[1:])

    def counted(state, request):
        calls.append(request)
        assert len(calls) < 200_000
        return log(state, request)

    assert operations[-1] in conflict(operations, (), counted)


def history_of(*events):
    """A request is (ticket, word), and a reply is (ticket, list of words)."""
    history = History(PAGE.scored)
    for ticket, value in events:
        letter = Payload(REPLY, (ticket, tuple(value))) if isinstance(value, list) else None
        history = history.after(HistoryEvent(0, letter or Payload(REQUEST, (ticket, value))))
    return history


def test_a_repeated_request_or_reply_adds_nothing():
    once = history_of((1, "owl"), (1, ["owl"]))
    assert all(once.after(each._replace(process=2)) is once for each in once.entries)


def test_repeated_reads_agree_with_brute_force():
    """Each reply to a read must be true at some time between its first request and that reply."""
    rng, verdicts = Random(0), []
    for _ in range(scaled(600)):
        requests, events, operations = {1: "a", 2: "b", 3: None, 4: None}, [], {}
        for time, ticket in enumerate(rng.choices(list(requests), k=8)):
            word = requests[ticket]
            reply = rng.choice([e for e in ("", "a", "b", "ab", "ba") if not word or e.endswith(word)])
            request = ("append", word) if word else ("read",)
            if (ticket, word) not in events:
                events.append((ticket, word))
                operations[ticket] = Operation(request, time)
            elif operations[ticket].answered is None or not word:
                events.append((ticket, list(reply)))
                key = ticket if operations[ticket].answered is None else (ticket, time)
                operations[key] = Operation(request, operations[ticket].asked, time, tuple(reply))
        verdicts.append(by_brute_force(list(operations.values()), (), log))
        assert history_of(*events).is_linearizable is verdicts[-1], events
    assert 0.1 < verdicts.count(False) / len(verdicts) < 0.9
