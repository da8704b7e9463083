"""What an answer says about a pass of a loop is what Python itself sees in that pass."""

import ast
import re
import sys
from collections import Counter
from random import Random

import pytest

from tests.levels.explain.handlers import with_handler
from tests.levels.explain.runs import Run
from tests.soak import soak, times_scale

FIRST_LINE = 13
NAMES = "found", "item", "term"


def random_loops(random, depth=0):
    """Each loop has a variable of its own, and several passes."""

    def number():
        return random.choice([*NAMES, *(f"each{at}" for at in range(depth)), "1", "2"])

    lines = []
    for at in range(3 - bool(depth)):
        if depth < 2 and at == 1 and (not depth or random.random() < 0.4):
            lines.append(f"for each{depth} in {random.sample(range(5), random.randint(2, 4))}:")
            lines += (f"    {each}" for each in random_loops(random, depth + 1))
            lines.append(f"    found = found + each{depth}")
        elif random.random() < 0.5:
            lines += f"if {number()} > {number()}:", f"    {random.choice(NAMES)} = {number()} + {number()}"
        else:
            lines.append(f"{random.choice(NAMES)} = {number()} + {number()}")
    return lines


def seen_by_python(lines):
    """(line, the words for its passes) -> the variables just before it runs."""
    tree = ast.parse("\n" * (FIRST_LINE - 1) + "\n".join(lines))
    loops = sorted((each.lineno, each.end_lineno) for each in ast.walk(tree) if isinstance(each, ast.For))
    seen, passes, names = {}, Counter(), {"found": 0, "item": 1, "term": 1}

    def trace(frame, event, _):
        line = frame.f_lineno
        if event == "line":
            passes[line] += 1
            for start, _ in loops:
                passes[start] *= start <= line
            around = [f"pass {passes[start]} of line {start}" for start, end in loops if start < line <= end]
            seen[line, ", ".join(around)] = dict(names)
        return trace

    code, before = compile(tree, "loops", "exec"), sys.gettrace()
    sys.settrace(trace)
    try:
        exec(code, {}, names)
    finally:
        sys.settrace(before)
    return seen


@pytest.mark.parametrize("batch", [0, *map(soak, range(1, times_scale(10)))])
def test_the_values_of_a_line_are_those_of_the_pass_that_it_names(batch):
    checked = 0
    for seed in range(8 * batch, 8 * batch + 8):
        lines = [*random_loops(Random(seed)), "count = found + item"]
        seen, narrator = seen_by_python(lines), Run(with_handler("\n".join(lines))).finished()
        inquiry, step = narrator.inquiry, next(each.number for each in narrator.story.steps if each.letter)
        questions = [inquiry.line(step, FIRST_LINE + at) for at in range(len(lines))]
        for answer in (inquiry.about(step), *map(inquiry.answer, filter(None, questions))):
            for finding in answer.findings:
                said = re.fullmatch(r"Line (\d+): `(?!for )[^`]*`(.*?)(?: \((pass .*)\))?\.", finding.text)
                if said and FIRST_LINE <= int(said[1]) < FIRST_LINE + len(lines):
                    real = seen[int(said[1]), said[3] or ""]
                    values = {name: int(value) for name, value in re.findall(r"(\w+) = (\d+)", said[2])}
                    assert values.items() <= real.items(), (seed, finding.text)
                    checked += bool(said[3] and values)
    assert checked > 50
