"""A dictionary whose items get their cells late gives the same values, errors and work as any other."""

from unittest.mock import patch

import pytest

from engine.language.parse.syntax import CodeError
from engine.language.run import cells as _cells
from engine.language.run import table
from engine.language.run.call_frame import Frame
from engine.language.run.interpreter import run_statements
from tests.engine.language import student_programs
from tests.engine.language.harness import GIVEN, first_values, parsed, protocol
from tests.soak import soak, times_scale

pytestmark = pytest.mark.slow

LOG = "d = {k: [k] for k in range(0, 20, 2)}; x = None; l = []"
USES = [
    "own = d.setdefault(2, []); own.append(1); x = len(d)",
    "own = d.setdefault(3, [5, 6]); own.append(1); d.setdefault(3, []).append(2)",
    "own = d[4]; own.append(1); d[4] = [7, 8]; own.append(2); x = own",
    "own = d[4]; d[99] = own; d[-1] = own; own.append(1); l = d[6]",
    "own = d[4]; own.append(1); d['long key ' + 'of more than 16 characters'] = 5; d[1, 2] = [1]",
    "own = d[4]; own.append(1)\nfor each in d.values(): each.append(2)\nown.append(3); d[5] = []",
    "own = d[4]; d.pop(4); own.append(1); x = own, 4 in d, bool(d)",
    "own = d[max(d)]; own.append(1); x = d; x[0] = []",
    "own = d[4]; own.append(1); d[1] = OTHERS; d[1].append(2)",
    "own = d[5]; own.append(1)",
]


def result(memory, start, timer="pass", top=""):
    """The variables and the work left after each handler, or its error."""
    program, names = parsed(protocol(memory, start, timer, top)), {**GIVEN, "OTHERS": ("Bruno", "Carla")}
    names |= first_values(program, names)
    found = []
    for event in ("start", "timer"):
        [code] = program.cards[str(next(each for each in program.headings if each.event == event))]
        frame = Frame(code, dict(names), None, logs_all=False)
        try:
            run_statements(frame)
        except CodeError as error:
            return [*found, str(error), error.line]
        names |= {name: value for name, value in frame.assigned.items() if name in names}
        found.append((dict(names), frame.left))
    return found


def tables_in(*parts):
    """Compares both ways to run a program, and returns the number of tables that it used."""
    with patch.object(_cells, "can_be_table", lambda value: False):
        expected = result(*parts)
    with patch.object(table, "MIN_ENTRIES", 1), patch.object(_cells, "Table", wraps=table.Table) as made:
        assert result(*parts) == expected
    return made.call_count


@pytest.mark.parametrize("code", USES)
def test_a_table_changes_nothing(code):
    assert tables_in(LOG, code, code)


@pytest.mark.parametrize("seeds", [range(60), soak(range(60, times_scale(1_500)))], ids=str)
def test_a_table_changes_nothing_in_generated_programs(seeds):
    tables = 0
    for seed in seeds:
        try:
            tables += tables_in(*student_programs.program(seed))
        except CodeError:  # The parser refuses it.
            continue
    assert tables
