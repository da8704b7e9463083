"""Quotes the protocol as the player typed it."""

import ast
import re
from functools import cache
from textwrap import dedent
from typing import Final

from engine.language.parse.outline import HEADING
from engine.language.parse.spelling import straightened
from engine.language.run.recording.sites import Site

_COMMENT: Final = re.compile(r"""("[^"]*"|'[^']*')|\s*#.*|\\$""")
_F_STRING: Final = re.compile(r"""\b(?:f|fr|rf)["']""", re.IGNORECASE)
_MAX_QUOTE: Final = 140


class Quotes:
    def __init__(self, text: str) -> None:
        self._lines = dedent(straightened(text)).split("\n")
        self.of_node = cache(self._of_node)

    def of_line(self, line: int) -> str:
        return _in_one_line(self._lines[line - 1 : line]).removesuffix(":")

    def of_statement(self, site: Site) -> str:
        """A simple statement, the condition of an `if` or the like, or the first line of a loop."""
        exact = "" if isinstance(site.node, ast.For) or site.is_loop else self.of_node(site.test or site.node)
        return _command_in(exact, site.command) or exact or self.of_line(site.line)

    def _of_node(self, node: ast.AST) -> str:
        """The text of a node; "" if the parser has rewritten its line, so that its columns are unknown."""
        if not isinstance(node, ast.expr | ast.stmt) or getattr(node, "end_col_offset", None) is None:
            return ""
        lines = self._lines[node.lineno - 1 : node.end_lineno]
        if not lines or any(_F_STRING.search(each) or HEADING.fullmatch(each) for each in lines):
            return ""
        lines[-1] = lines[-1].encode()[: node.end_col_offset].decode(errors="ignore")
        lines[0] = lines[0].encode()[node.col_offset :].decode(errors="ignore")
        return _in_one_line(lines)


def _command_in(code: str, command: str) -> str:
    """The one call of a command in code such as `sign() if willing else refuse()`; "" if there is none."""
    try:
        nodes = ast.walk(ast.parse(code)) if command and " if " in code else ()
    except SyntaxError:
        return ""
    calls = [each for each in nodes if isinstance(each, ast.Call) and getattr(each.func, "id", "") == command]
    return (ast.get_source_segment(code, calls[0]) or "") if len(calls) == 1 else ""


def _in_one_line(lines: list[str]) -> str:
    code = " ".join(_COMMENT.sub(lambda found: found[1] or "", each).strip() for each in lines)
    return code if len(code) <= _MAX_QUOTE else f"{code[:_MAX_QUOTE].rpartition(' ')[0]} ..."
