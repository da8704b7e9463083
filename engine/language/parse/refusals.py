"""Lists the Python in a protocol that the language lacks wherever it stands, even in code that never runs."""

import ast
from collections.abc import Iterator, Sequence
from typing import Final

from engine.language.parse import advice
from engine.language.parse.desugar.definitions import MODULES
from engine.language.parse.syntax import CodeError

_NEVER: Final = (
    ast.AsyncFor, ast.AsyncFunctionDef, ast.AsyncWith, ast.Await, ast.Raise, ast.TemplateStr, ast.Try, ast.With,
    ast.Yield, ast.YieldFrom,
)  # fmt: skip


def refusals_in(statements: Sequence[ast.stmt]) -> Iterator[CodeError]:
    yield from (CodeError(advice.at_the_margin(e), e.lineno) for e in statements if advice.at_the_margin(e))
    nodes = [node for each in statements if not _is_main(each) for node in ast.walk(each)]
    classes = [each for each in nodes if isinstance(each, ast.ClassDef)]
    methods = {node: node.name for each in classes for node in each.body if isinstance(node, ast.FunctionDef)}
    imported = dict[str, str]()
    for node in nodes:
        for each in node.names if isinstance(node, ast.Import | ast.ImportFrom) else ():
            if (module := (getattr(node, "module", each.name) or "").partition(".")[0]) not in MODULES:
                imported[(each.asname or each.name).partition(".")[0]] = module
                yield CodeError(advice.about_import(module), each.lineno)
    for node in nodes:
        match node:
            case ast.ClassDef(bases=[], decorator_list=[]):
                yield CodeError(advice.CLASS, node.lineno)
            case ast.FunctionDef() if node in methods:
                if not any(node in each.body and not each.bases + each.decorator_list for each in classes):
                    yield CodeError(advice.METHOD, node.lineno)
            case ast.FunctionDef():
                yield from (CodeError(text, vars(at)["lineno"]) for at, text in advice.about_definition(node))
            case ast.Call(ast.Attribute(owner, name)) if name in methods.values() and name not in vars(list):
                if getattr(owner, "id", "") != "self":
                    yield CodeError(advice.METHOD, node.lineno)
            case ast.Name(name) if name in imported:
                yield CodeError(
                    advice.about_function(name if name in advice.NAMES else imported[name]), node.lineno
                )
            case _ if isinstance(node, _NEVER):
                remedies = (text for kinds, text in advice.CONSTRUCTS.items() if isinstance(node, kinds))
                yield CodeError(next(remedies), node.lineno)


def _is_main(node: ast.stmt) -> bool:
    return isinstance(node, ast.If) and bool(advice.at_the_margin(node))
