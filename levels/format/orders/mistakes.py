"""Reports a mistake in a file of standing orders at its key, as a `CodeError`."""

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from difflib import get_close_matches
from typing import Any, NoReturn

from engine.language.parse.old_syntax import PageVocabulary
from engine.language.parse.syntax import CodeError, Vocabulary, parse_expression
from engine.language.run.interpreter import evaluate
from levels.format.io.toml_positions import Path


def refuse(path: Path, message: str) -> NoReturn:
    raise CodeError(message, origin=path)


def known(name: str, names: Collection[str], what: str, path: Path) -> str:
    if name not in names:
        close = get_close_matches(name, names, 1)
        remedy = f"did you mean “{close[0]}”?" if close else f"use {', '.join(names)}" if names else "remove it"
        refuse(path, f"there is no {what} “{name}” here: {remedy}")
    return name


@contextmanager
def _at(path: Path) -> Iterator[None]:
    """Give a place to errors that have none."""
    try:
        yield
    except CodeError as error:
        raise CodeError(str(error), error.line, error.origin or path) from None


def parsed[T](parse: Callable[[str, Vocabulary, Path], T], source: str, words: Vocabulary, path: Path) -> T:
    with _at(path):
        return parse(source, words, path)


# Computes a level's constants and inputs.


def constants_of(
    sources: Mapping[str, str], people: Mapping[str, str], path: Path, is_page: bool
) -> dict[str, Any]:
    """The value of each piece of code, which can read the names of `people`. Raises `CodeError`."""
    words = PageVocabulary(people) if is_page else Vocabulary(people)
    codes = {name: parsed(parse_expression, sources[name], words, (*path, name)) for name in sources}
    return {name: evaluate(code, people) for name, code in codes.items()}
