"""A program can run a typed protocol's handlers itself, knowing only the player's variables."""

from engine.checker.run.interpreter import evaluate, logged
from tests.engine.checker.language import parsed, protocol


def test_a_handler_with_shared_values_needs_no_record_of_them():
    program = parsed(protocol("x = None\ns = set()", "x = s; s = set(); s.add(1)", "pass", ""))
    names = {name: evaluate(program.roles["city"].variables[name], {}) for name in program.variables["city"]}
    [code] = program.cards[str(next(each for each in program.headings if each.event == "start"))]
    assert logged(code, names, None)[1] is None
    assert (names["x"], names["s"]) == (frozenset(), frozenset({1}))
