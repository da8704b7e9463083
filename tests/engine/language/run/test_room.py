"""A typed protocol has room for a log, and a value that outgrows it gives a clear error."""

import tracemalloc

import pytest

from engine.language.parse.syntax import CodeError
from engine.language.run.call_frame import is_out_of_room
from engine.language.values import boxed, brief, items_of, text_of
from tests.engine.language.harness import in_the_game
from tests.levels.typed.doorbell import judged

LOG = "x = [(1, at, 'word') for at in range(1200)]"


def error_of(start, timer="pass"):
    with pytest.raises(CodeError) as caught:
        in_the_game("x = 0; y = 0", start, timer, "on PING(value):")
    return str(caught.value)


def test_one_event_can_copy_scan_and_send_a_long_log():
    timer = """\
        x.append((2, 0, 'last'))
        x = x[:-1] + [(3, 0, 'other')]
        y = sum(term for term, _, _ in x)
        for other in OTHERS:
            send(other, PING, x)
    """
    assert in_the_game("x = 0; y = 0", LOG, timer, "on PING(value):")["y"] == 1203


def test_a_goal_can_read_a_long_log():
    protocol = f"host, on start():\n    {LOG}\n    note(x)\n"
    never = "any(len(set(log[1:])) == 1199 and all(log[0][0] == each[0] for each in log) for log in Bruno.note)"
    assert judged(protocol, never=never, at_the_end="False").verdict.attack.failure.goal == "unsafe"


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ("x = [1]\nwhile True: x = x + x", "a value grows beyond 5,000 items"),
        ("x = 'a'\nwhile True: x = x + x", "a value grows beyond 5,000 items"),
        ("while True: x = (x, x)", "a value grows beyond 5,000 items"),
        ("x = 2\nwhile True: x = x * x", "a number grows beyond"),
        ("while True: x = (1, x)", "lists are nested more than 100 deep"),
        ("while True: x = {x}", "sets are nested more than 8 deep"),
        (f"{LOG}\nfor _ in range(99): y = x[1:]", "this takes too much work"),
        (f"{LOG}\nwhile len(x) > 1100: x.pop()", "this takes too much work"),
    ],
)
def test_outgrowing_a_limit_is_told_apart_from_other_errors(code, message):
    error = error_of(code)
    assert error.startswith(message)
    assert is_out_of_room(error)


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ("while not x: send(OTHERS, PING, x)", "this loop does not end"),
        ("x = {}['this takes too much work: use smaller values, or fewer loops']", "there is no key"),
    ],
)
def test_a_mistake_is_not_a_lack_of_room(code, message):
    error = error_of(code)
    assert message in error
    assert not is_out_of_room(error)


def test_the_deepest_list_can_be_shown_sorted_and_hashed():
    start = "for _ in range(99):\n    x = [x]\n    y = [y]\nx = {x, y}"
    value = in_the_game("x = 0; y = True", start)["x"]
    assert brief(value).count("(") == 2 * 99
    assert text_of(value) == "0, True"
    assert hash(items_of(value)) == hash(items_of(boxed(value)))


def test_a_repeated_list_is_refused_before_it_fills_the_memory():
    tracemalloc.start()
    error = error_of("x = [0] * 4000\nx = x * 4000")
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert error.startswith("a value grows beyond")
    assert peak < 10_000_000
