"""The vocabulary for a page's own expressions, such as its goals."""

import ast
from dataclasses import dataclass

from engine.language.parse.level_checker import LevelChecker
from engine.language.parse.old_syntax import EarlierLevelChecker
from engine.language.parse.syntax import CodeError, Vocabulary


@dataclass(frozen=True)
class PageVocabulary(Vocabulary):
    """A vocabulary that makes `parse_expression` and `parse_template` accept a protocol's language."""

    def _checked(self, node: ast.expr) -> tuple[ast.expr, frozenset[str]]:
        try:
            checked = LevelChecker(self).expression(node)
        except CodeError as error:
            try:  # A level file of an earlier release must still open.
                checked = EarlierLevelChecker(self).expression(node)
            except CodeError:
                raise error from None
        names = frozenset(each.id for each in ast.walk(checked) if isinstance(each, ast.Name))
        return checked, names.intersection(self.names)
