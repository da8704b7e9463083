"""Turns changes to parts of a text into advice about whole lines."""

import ast
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from textwrap import dedent, indent
from typing import Any, Final, NamedTuple

from engine.language.parse.rewrites.trees import mapped
from engine.language.parse.syntax import CodeError

Place = tuple[int, int]
"""A line, counted from 1, and a column."""

NEST, UNNEST = "\x01", "\x02"
"""Marks in an edit's text: the lines between them are indented by one more level."""

_MAX_QUOTED: Final = 120


class Edit(NamedTuple):
    """New text for a span. `missing` is as in `LibraryRewriter`: if it has a remedy, the span stays."""

    start: Place
    end: Place
    text: str
    missing: Mapping[str, str]
    how: str = ""
    """Said before "write", or instead of "delete this line"."""
    last: int = 0
    """The last line that has to be shown with it."""


class Refusal(CodeError):
    """Python that the language lacks, in the lines from `line` to `last`.

    `code` has the lines that do the same, with their margins. It is None if there are only `remedies`.
    """

    def __init__(self, edits: Sequence[Edit], last: int, code: Sequence[str] | None) -> None:
        line, how = edits[0].start[0], next((each.how for each in edits if each.how), "")
        missing = [pair for each in edits for pair in each.missing.items()]
        self.last, self.code, self.remedies = last, code, list(dict.fromkeys(r for _, r in missing if r))
        self.with_block: list[str] = []
        """The message for a list, if the `code` needs lines of its own below it."""
        names = list(dict.fromkeys(name if name == ":=" else f"“{name}”" for name, _ in missing if name))
        what = f"there is no {' or '.join(names)} here" if names else "there is nothing to import"
        lines = "this line" if last == line else f"lines {line} to {last}"
        shown = dedent("\n".join(code or ())).split("\n")
        if code is None:
            remedy = "; ".join(self.remedies)
        elif not code:
            remedy = f"delete {lines}{how}"
        elif last == line and not shown[1:] and len(shown[0]) <= _MAX_QUOTED:
            remedy = f"{how}write “{shown[0]}”"
        else:
            remedy = f"run the protocol to see what replaces {lines}"
            self.with_block = [f"{what}: {how}replace {lines} with:", *(f"    {each}" for each in shown)]
        super().__init__(f"{what}: {remedy}", line)


def refusals(edits: Iterable[Edit], lines: Sequence[str]) -> Iterator[Refusal]:
    """One for each group of edits that share lines."""
    groups: list[list[Edit]] = []
    last = 0
    for edit in sorted(edits, key=lambda each: each.start):
        if edit.start[0] > last:
            groups.append([])
        groups[-1].append(edit)
        last = max(last, edit.end[0], edit.last)
    for group in groups:
        last = max(max(each.end[0], each.last) for each in group)
        is_exact = not any(remedy for each in group for remedy in each.missing.values())
        yield Refusal(group, last, _applied(group, lines, last) if is_exact else None)


def _applied(edits: Sequence[Edit], lines: Sequence[str], last: int) -> list[str]:
    first = edits[0].start[0]
    text = "\n".join(lines[first - 1 : last])

    def offset(place: Place) -> int:
        return sum(len(each) + 1 for each in lines[first - 1 : place[0] - 1]) + place[1]

    for edit in reversed(edits):
        text = text[: offset(edit.start)] + edit.text + text[offset(edit.end) :]
    while (start := text.rfind(NEST)) >= 0:
        inner, _, after = text[start + 1 :].partition(UNNEST)
        text = text[:start] + indent(inner, "    ") + after
    code = [each.rstrip() for each in text.split("\n") if each.strip()]
    return [] if all(each.lstrip().startswith("#") for each in code) else code


def written(node: ast.AST) -> str:
    """Like `ast.unparse`, but with double quotes, and without needless brackets around a generator."""

    def respelled(each: Any) -> Any:
        match each:
            case ast.JoinedStr():
                return each
            case ast.Constant(str(text)) if re.fullmatch(r"[\w ]*", text):
                return ast.Name(f'"{text}"')
            case ast.Call(function, [ast.GeneratorExp() as items], []):
                return ast.Call(respelled(function), [ast.Name(written(items)[1:-1])], [])
            case ast.Assign([target], ast.Tuple([_, _, *_]) as values) if isinstance(target, ast.Tuple):
                return ast.Expr(ast.Name(f"{written(target)[1:-1]} = {written(values)[1:-1]}"))
        return mapped(each, respelled)

    return ast.unparse(ast.fix_missing_locations(respelled(node)))
