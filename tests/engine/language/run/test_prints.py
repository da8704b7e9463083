"""`print` shows what Python would show, and changes nothing else."""

import pytest

from engine.language.run.prints import MAX_CHARACTERS, MAX_LINES, printed
from engine.language.run.typed_machine import TypedMachine
from tests.engine.language.harness import parsed, protocol
from tests.levels.typed.treaty import PAGE

MEMORY = "n = 7; l = [1, 2]; d = {'a': [None]}; s = {2}; word = 'hi'; x = 0"
HELPERS = "def bump(by=1):\n    n += by\n    return n\ndef leave(item):\n    stop()\n"


def machine_for(code):
    program = parsed(protocol(MEMORY, code, top=HELPERS))
    return TypedMachine(program.within(PAGE.scored), program.handlers)


def output(code):
    machine = machine_for(code)
    return [each.text for each in printed(machine, 0, machine.begin(0), "start", {})]


@pytest.mark.parametrize(
    "code",
    [
        "print(); print('n is', n, l, d, s, word, None, n > 1, me, (1, word))",
        "print(n, word, sep=' | ', end='!\\n'); print(*l, sep=''); print('one\\ntwo', flush=True)",
        "print(f'{n=} {word!r:>6} {l} {n / 2:.2f} {n:0{n}d} {word=}')",
        "print('-' * 5, 'l: ' + str(l), repr(word), n / 2 * 100, l * 2, f'{l}' if n else 'no')",
        "print(', '.join(str(each) for each in l), sorted(l, key=lambda each: -each), len(l) - 1)",
        "for at in l:\n    twice = 2 * at\n    n += twice\n    print(at, twice, n)",
        "print(l.pop(), l.pop(), sep='+'); print(l)",
    ],
)
def test_the_output_is_that_of_python(code, capsys):
    exec(f"{MEMORY}\n{code}", {"me": "Anna"})
    assert output(code) == capsys.readouterr().out.splitlines()


@pytest.mark.parametrize(
    ("argument", "cause"),
    [
        ("l[5]", "index out of range"),
        ("n / x", "division by zero"),
        ("nobody", "“nobody”"),
        ("'%d' % n", "write an f-string"),
        ("f'{n:999999999}'", "too wide"),
        ("word.__class__", "error in print"),
        ("[0 for a in range(999) for b in range(999) if x]", "too much work"),
        ("sorted(l, key=leave)", "cannot be computed"),
    ],
)
def test_an_error_is_the_output_and_the_handler_goes_on(argument, cause):
    code = f"print({argument}); n += 1; print('on')"
    error, after = output(code)
    assert error.startswith("(error in print: ")
    assert cause in error
    assert after == "on"
    results = []
    for machine in (machine_for(code), machine_for("pass; n += 1; pass")):
        printed(machine, 0, machine.begin(0), "start", {})
        results.append((machine.run_handler(0, machine.begin(0), "start", {}), machine.meter.used))
    assert results[0] == results[1]


def test_a_helper_that_only_a_print_runs_changes_nothing():
    assert output("print(sorted(l, key=bump)); print(n); print(bump()); print(n)") == ["[1, 2]", "7", "8", "8"]


def test_the_output_is_safe_and_bounded():
    assert output("print('\\x1b[2J\\r\\u202e')") == ["\\x1b[2J\\r\\u202e"]
    assert output("print('ab' * 999999999)") == ["ab" * (MAX_CHARACTERS // 2) + "..."]
    assert output("for at in range(999): print(at)") == [
        *map(str, range(MAX_LINES)),
        "(more output is left out)",
    ]


@pytest.mark.parametrize("end", ["x = l[5]", "send('Nobody', word)", "stop()", "return"])
def test_nothing_is_printed_after_a_handler_has_ended(end):
    assert output(f"print(1)\nif n: {end}\nprint(2)") == ["1"]


def test_an_endless_loop_shows_what_it_printed():
    found = output("print('before')\nwhile True:\n    n += 1\n    print(n)")
    assert found == ["before", *map(str, range(8, 7 + MAX_LINES)), "(more output is left out)"]
