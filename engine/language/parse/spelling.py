"""Repairs and explains what people type or paste, for cards, order files and protocols alike."""

import ast
import re
from typing import Final

_TYPOGRAPHY: Final = str.maketrans(
    dict(zip("“”„‘’‚–—−：，（）", "\"\"\"'''---:,()", strict=True)) | {"≠": "!=", "≤": "<=", "≥": ">="}
)
_STRING_OR_COMMENT: Final = re.compile(r"""(?<!\\)("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#.*)""")
_FENCE: Final = re.compile(r"^ *(```|~~~)[\w ]*$", re.MULTILINE)

_HABITS: Final = {
    r"\+\+|--$": "there is no ++ or --: write x += 1",
    r"&&|\|\||!(?!=)": "write and, or and not, instead of &&, || and !",
    r"^[A-Za-z]\w*<.*>\s+\w|\bnew\s+[A-Z]": "leave out types and “new”, as in: votes = {}",
    r"<>|=>|=<|===|!==": "compare with ==, !=, <= or >=",
    r"\belse\s+if\b": "write elif instead of else if",
    r"^(//|/\*)": "a comment begins with #",
    r"^send\s+\w": "write send(Anna, HELLO, …), with brackets",
    r"^(?=[A-Z])(?i:if|elif|else|for|while|def|return)\b": "write the first word in lower case",
    r"^(if|elif|else|for|while)\b.*(\{|\b(then|do):?)$": "end this line with a colon, and indent the next",
    r"^(var|let|const|int|bool|boolean|str|String)\s+\w": "leave out the first word, as in: x = 0",
    r"^(else|elif\b.*):": "this has no “if” above it: align the two",
}
_PYTHON_ERRORS: Final = {
    "expected an indented block": "the line that ends in a colon needs an indented line below it",
    "unexpected indent": "this line is indented too far: align it with the one above",
    "unindent does not match": "this indentation matches no line above: align it with one of them",
    "expected ':'": "a colon is missing at the end of this line",
    "unterminated string": "a quote is never closed: add the second one",
    "invalid syntax. Perhaps you forgot a comma": "a comma may be missing between two values",
    "Missing parentheses": "write print(…), with brackets",
}


def straightened(text: str) -> str:
    """Drop Markdown fences, and replace typographic quotes and dashes outside strings and comments."""
    parts = _STRING_OR_COMMENT.split(_FENCE.sub("", text))
    return "".join(part if at % 2 else part.translate(_TYPOGRAPHY) for at, part in enumerate(parts))


def syntax_message(error: SyntaxError, line: str) -> str:
    code = _STRING_OR_COMMENT.sub("", line).strip()
    habits = (text for pattern, text in _HABITS.items() if re.search(pattern, code))
    known = (text for start, text in _PYTHON_ERRORS.items() if error.msg.startswith(start))
    first, second = (known, habits) if isinstance(error, IndentationError) else (habits, known)
    return next(first, "") or next(second, f"{error.msg.rstrip('.?')}: write this line as in Python")


class CardSynonyms(ast.NodeTransformer):
    """Rewrites `return`, `is None`, `.add`, `.discard` and `.append` as a card would say them."""

    def visit_Return(self, node: ast.Return) -> ast.AST:
        return node if node.value else _located(ast.Expr(ast.Call(ast.Name("stop", ast.Load()), [], [])), node)

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        match node:
            case ast.Compare(_, [ast.Is() | ast.IsNot() as test], [ast.Constant(None)]):
                node.ops = [ast.Eq() if isinstance(test, ast.Is) else ast.NotEq()]
        return self.generic_visit(node)

    def visit_Expr(self, node: ast.Expr) -> ast.AST:
        self.generic_visit(node)
        match node.value:
            case ast.Call(ast.Attribute(ast.Name(name), "add" | "discard" | "append" as method), [item], []):
                operator = {"add": ast.BitOr(), "discard": ast.Sub(), "append": ast.Add()}[method]
                items = ast.Tuple([item], ast.Load()) if method == "append" else ast.Set([item])
                return _located(ast.AugAssign(ast.Name(name, ast.Store()), operator, items), node)
        return node


def _located(new: ast.AST, old: ast.AST) -> ast.AST:
    return ast.fix_missing_locations(ast.copy_location(new, old))
