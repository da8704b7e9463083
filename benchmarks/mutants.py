"""Mutants of right protocols with the features of real ones, such as snapshots, pre-votes and read probes."""

import ast
import re
from collections.abc import Iterator
from itertools import zip_longest
from pathlib import Path
from random import Random
from typing import Final, NamedTuple

from engine.language.mutants import Mutant, mutants_of
from engine.language.parse.outline import HEADING
from levels.format.campaign import shipped
from levels.format.page.page import Page, page_of
from levels.typed.rulings import mistake_in, tidied, without_comments

TESTS: Final = Path(__file__).parents[1] / "tests"
RIGHT: Final = sorted((
    *TESTS.glob("engine/simulator/*/*-right-*.txt"),
    *TESTS.glob("levels/typed/protocols/archive-right-[af]*.txt"),
    *TESTS.glob("levels/typed/protocols/road-right-[nr]*.txt"),
))  # fmt: skip

_OPERATORS: Final = ("<", "<=", "==", "!=", ">=", ">")


class Sample(NamedTuple):
    """A `mutant` of the right protocol with this `name`."""

    page: Page
    name: str
    mutant: Mutant

    def __str__(self) -> str:
        return f"{self.name}:{self.mutant.line}: {self.mutant.old} -> {self.mutant.new}"


def samples(seed: str) -> Iterator[Sample]:
    """The mutants that compile, in a seeded order that takes turns between the protocols."""
    return (each for row in zip_longest(*(_samples_of(file, seed) for file in RIGHT)) for each in row if each)


def _samples_of(file: Path, seed: str) -> Iterator[Sample]:
    page = page_of(shipped().level(file.stem.partition("-right-")[0]))
    text = without_comments(tidied(file.read_text(encoding="utf-8")))
    lines = text.split("\n")
    every = *mutants_of(text), *_dropped_replies(lines), *_guards(lines), *_moved_variables(lines)
    different = list({each.text: each for each in every}.values())
    for mutant in Random(f"{seed} {file.stem}").sample(different, len(different)):
        if not mistake_in(page, tidied(mutant.text)):
            yield Sample(page, file.stem, mutant)


def _depth(line: str) -> int:
    return len(line) - len(line.lstrip())


def _dropped_replies(lines: list[str]) -> Iterator[Mutant]:
    """An answer is sent only if the block above it runs. `mutants_of` drops it altogether."""
    for at, line in enumerate(lines):
        if line.lstrip().startswith(("send(sender", "reply(")) and _depth(lines[at - 1]) > _depth(line):
            new = " " * _depth(lines[at - 1]) + line.strip()
            yield Mutant("\n".join([*lines[:at], new, *lines[at + 1 :]]), at + 1, line.strip(), "indented")


def _guards(lines: list[str]) -> Iterator[Mutant]:
    """Before each condition in a message's handler, a return if its sides compare in some way."""
    reads_message = False
    for at, line in enumerate(lines):
        if line and not _depth(line):
            reads_message = bool((heading := HEADING.fullmatch(line)) and (heading["event"] or "").isupper())
        elif reads_message and (condition := re.fullmatch(r" +if (.*?):( \w.*)?", line)):
            tests = (each for each in ast.walk(ast.parse(condition[1])) if isinstance(each, ast.Compare))
            for test in (each for each in tests if not isinstance(each.ops[0], ast.In | ast.NotIn)):
                for operator in _OPERATORS:
                    guard = f"if {ast.unparse(test.left)} {operator} {ast.unparse(test.comparators[0])}: return"
                    text = "\n".join([*lines[:at], " " * _depth(line) + guard, *lines[at:]])
                    yield Mutant(text, at + 1, "", guard)


def _moved_variables(lines: list[str]) -> Iterator[Mutant]:
    """A variable moves from disk to memory, or back. Its new line is the last."""
    heading = None
    for at, line in enumerate(lines):
        if line and not _depth(line):
            heading = HEADING.fullmatch(line)
        elif line and heading and heading["store"]:
            store = "disk" if heading["store"] == "memory" else "memory"
            text = "\n".join([*lines[:at], "    pass", *lines[at + 1 :], f"{heading['role']}, {store}:", line])
            yield Mutant(text, len(lines) + 2, line.strip(), f"in {store}")
