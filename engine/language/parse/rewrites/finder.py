"""Goes through a protocol's statements, and makes an edit for each that the language would refuse."""

import ast
import re
import warnings
from collections.abc import Iterable, Iterator, Mapping, Sequence
from textwrap import dedent, indent
from typing import Any, Final, NamedTuple

from engine.language.parse import advice
from engine.language.parse.advice import straightened
from engine.language.parse.outline import HEADING, as_python
from engine.language.parse.portable import columns_in
from engine.language.parse.rewrites.control import case_of, guard_of, has_walrus, hoisted, hoisted_test
from engine.language.parse.rewrites.library import LibraryRewriter
from engine.language.parse.rewrites.survey import Survey, expression, is_pure, mapped, negated, statements
from engine.language.parse.syntax import CodeError, parse_python

_WALRUS: Final = "assign on a line of its own"
_MATCH: Final = "write if and elif"
_FORMS: Final = {ast.Tuple: "a tuple", ast.List: "a list", ast.Dict: "a dictionary", ast.Constant: "strings"}
_TRY: Final = "test with if, and leave with return"


def refusals_in(text: str) -> list[Refusal]:
    """In the order of their lines. Raises `CodeError` if the text has a syntax error."""
    lines = dedent(straightened(text)).split("\n")
    try:
        with warnings.catch_warnings(action="ignore"):
            return list(refusals(_Finder(lines).edits(), lines))
    except RecursionError, ValueError:  # Too deep, or an f-string that this Python cannot write.
        return []


class _Finder:
    def __init__(self, lines: list[str]) -> None:
        self._lines, self._python = lines, list(as_python(lines))
        self._tree = ast.Module(parse_python("\n".join(self._python)), [])
        self._column = columns_in("\n".join(self._python))
        declarations = list[ast.stmt]()
        for node in self._tree.body:
            heading = HEADING.fullmatch(lines[node.lineno - 1])
            declarations += node.body if isinstance(node, ast.If) and heading and heading["store"] else [node]
        fields = (found["fields"] or "" for found in map(HEADING.fullmatch, lines) if found)
        given = {each.partition(":")[0].strip() for listed in fields for each in listed.split(",")}
        self._survey = Survey(self._tree, declarations, given)
        self._library = LibraryRewriter(self._survey)

    def edits(self) -> Iterator[Edit]:
        return self._block(self._tree.body)

    def _block(self, body: Sequence[ast.stmt]) -> Iterator[Edit]:
        for node in body:
            yield from (each for each in self._statement(node) if each.missing or each.text == UNNEST)
            parts = [node, *getattr(node, "handlers", ()), *getattr(node, "cases", ())]
            for part in () if isinstance(node, ast.ClassDef) else parts:
                for field in ("body", "orelse", "finalbody"):
                    yield from self._block(getattr(part, field, ()))

    def _statement(self, node: ast.stmt) -> Iterator[Edit]:
        library, survey = self._library, self._survey
        if definition := survey.definitions.get(node):
            first = min([node, *getattr(node, "decorator_list", ())], key=lambda each: each.lineno)
            library.note(definition[1].origin)
            start = self._start(node) if first is node else (first.lineno, node.col_offset)
            yield self._edit(
                start, self._end(node), self._nothing(node), f", and use {_FORMS[definition[1].form]}"
            )
            return
        match node:
            case ast.Import() | ast.ImportFrom():
                library.note("")
                yield self._edit(self._start(node), self._end(node), self._nothing(node))
            case ast.If() | ast.While() | ast.For():
                yield from self._header(node)
            case ast.Match():
                yield from self._match(node)
            case ast.Try():
                yield from self._try(node)
            case ast.FunctionDef() | ast.ClassDef():
                for each in (*node.decorator_list, *getattr(node, "bases", ())):
                    library.value(each)
                yield self._edit(self._start(node), self._start(node), "")
            case _ if not hasattr(node, "body"):
                yield self._simple(node)

    def _nothing(self, node: ast.stmt) -> str:
        """What is left of a deleted statement."""
        return "" if self._is_alone(node) and not node.col_offset else "pass"

    def _simple(self, node: ast.stmt) -> Edit:
        lines = self._library.statement(node)
        if has_walrus(node):
            found = hoisted(lines[0]) if len(lines) == 1 else None
            self._library.note(":=", "" if found else _WALRUS)
            lines = [*found[0], found[1]] if found else lines
            lines = [e for e in lines if not (isinstance(e, ast.Expr) and isinstance(e.value, ast.Name))]
        if not self._library.missing:
            return self._edit((0, 0), (0, 0), "")
        text = self._joined(lines, node)
        if not self._is_alone(node) or not has_walrus(node):
            if not any(hasattr(each, "body") for each in lines):
                text = "; ".join(map(written, lines))
            elif not self._is_alone(node):
                self._library.note("Counter", advice.NAMES["Counter"])
        return self._edit(self._start(node), self._end(node), text)

    def _header(self, node: ast.If | ast.While | ast.For) -> Iterator[Edit]:
        old = node.iter if isinstance(node, ast.For) else node.test
        new, start = self._library.value(old), self._start(node)
        if not has_walrus(old):
            if self._library.missing:
                yield self._edit(self._start(old), self._end(old), written(new))
            return
        found = hoisted(new) if isinstance(node, ast.For) else hoisted_test(new, self._survey)
        colon = self._colon(self._end(old))
        if found is None or (isinstance(node, ast.While) and (node.orelse or node.body[0].lineno == colon[0])):
            self._library.note(":=", _WALRUS)
            yield self._edit(start, colon, "")
            return
        self._library.note(":=")
        lines, rest = found
        margin = f"\n{' ' * node.col_offset}"
        if isinstance(node, ast.While):
            lines += statements("if _0: break", negated(rest))
            inside = f"\n{' ' * node.body[0].col_offset}{self._joined(lines, node.body[0])}"
            yield self._edit(start, colon, f"while True:{inside}")
            return
        opening = f"for {written(node.target)} in" if isinstance(node, ast.For) else "if"
        text = f"{self._joined(lines, node)}{margin}{opening} {written(rest)}:"
        if self._lines[start[0] - 1][start[1] :].startswith("elif"):
            end = self._end(node)[0], len(self._lines[self._end(node)[0] - 1])
            yield self._edit(start, colon, f"else:{NEST}{margin}{text}")._replace(last=end[0])
            yield Edit(end, end, UNNEST, {})
        else:
            yield self._edit(start, colon, text)

    def _match(self, node: ast.Match) -> Iterator[Edit]:
        library, margin = self._library, " " * node.col_offset
        subject, lines = library.value(node.subject), list[ast.stmt]()
        if not is_pure(subject) or not all(is_pure(each.guard) for each in node.cases if each.guard):
            name = self._survey.fresh("subject", reserve=True)
            subject, lines = name, statements("_0 = _1", name, subject)
        cases = [
            case_of(library.value(each.pattern), each.guard and library.value(each.guard), subject)
            for each in node.cases
        ]
        is_exact = all(cases) and not has_walrus(node.subject)
        library.note("match", "" if is_exact else _MATCH)
        text, how = self._joined(lines, node), "" if lines else ", and test each case with if"
        yield (edit := self._edit(self._start(node), self._colon(self._end(node.subject)), text, how))
        if any(edit.missing.values()):
            return
        for at, (old, new) in enumerate(zip(node.cases, filter(None, cases), strict=True)):
            line = old.pattern.lineno
            while not self._lines[line - 1].lstrip().startswith("case"):
                line -= 1
            colon, body = self._colon(self._end(old.guard or old.pattern)), old.body[0]
            test = written(new.test) if new.test else "True"
            text = f"if {test}:" if not at else f"elif {test}:" if new.test else "else:"
            for each in map(written, new.lines):
                text += f" {each};" if body.lineno == colon[0] else f"\n{' ' * body.col_offset}{each}"
            library.note("case")
            yield self._edit((line, 0), colon, margin + text, "one level further left, ")

    def _try(self, node: ast.Try) -> Iterator[Edit]:
        start, guard = self._start(node), guard_of(node, self._survey)
        self._library.note("try", "" if guard else _TRY)
        if guard is None:
            yield self._edit(start, start, "")
            return
        test = expression(guard[0], *map(self._library.value, guard[1]))
        yield (edit := self._edit(start, self._colon(start), f"if {written(test)}:"))
        if not any(edit.missing.values()):
            self._library.note("except")
            yield self._edit(start := self._start(node.handlers[0]), self._colon(start), "else:")

    def _edit(self, start: Place, end: Place, text: str, how: str = "") -> Edit:
        """An edit for all that has been noted since the last one."""
        missing, self._library.missing = self._library.missing, {}
        return Edit(start, end, text, missing, how)

    def _joined(self, lines: Sequence[ast.stmt], place: ast.stmt) -> str:
        return "\n".join(map(written, lines)).replace("\n", f"\n{' ' * place.col_offset}")

    def _is_alone(self, node: ast.stmt) -> bool:
        (first, start), (last, end) = self._start(node), self._end(node)
        return not self._lines[first - 1][:start].strip() and self._lines[last - 1][end:].strip()[:1] != ";"

    def _colon(self, after: Place) -> Place:
        """The place after the colon that ends a header."""
        line, column = after
        while (found := self._lines[line - 1][column:].partition("#")[0].find(":")) < 0:
            line, column = line + 1, 0
        return line, column + found + 1

    def _start(self, node: Any) -> Place:
        return self._place(node.lineno, node.col_offset)

    def _end(self, node: Any) -> Place:
        return self._place(node.end_lineno, node.end_col_offset)

    def _place(self, line: int, offset: int) -> Place:
        """The text that was parsed has an `if` in place of each heading."""
        return line, self._column(line, offset) + len(self._lines[line - 1]) - len(self._python[line - 1])


# Turns changes to parts of a text into advice about whole lines.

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
