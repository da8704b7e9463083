"""Recognizes the protocols that come with a page: the built-in ones, which are public, and the lecturer's."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cache
from typing import NamedTuple

from engine.language.parse.syntax import CodeError
from levels.course.grading.homework import Homework
from levels.course.grading.matching.protocol_shape import shape_of
from levels.course.grading.matching.signatures import MIN_SIZE, Signature, signatures_of, too_short
from levels.format import campaign
from levels.format.page.page import page_of
from levels.typed.rulings import tidied, without_comments


class _Known(NamedTuple):
    """`code` has no comments or white space. It is "" if it is so short that anybody might write the same."""

    name: str
    is_solution: bool
    signatures: frozenset[Signature]
    code: str


class KnownProtocols:
    def __init__(self, homework: Homework) -> None:
        self._homework = homework
        self._known = cache(lambda id: list(self._read(id)))

    def source_of(self, id: str, signature: Signature) -> str:
        """Describes the protocol with this signature; "" if the page has none."""
        known = self._known(id) if signature.kind != "history" else ()
        return next((each.name for each in known if signature in each.signatures), "")

    def pasted(self, id: str, texts: Iterable[str]) -> str:
        """Describes the solution that one of these protocols is; "" if none, or if it is too short to tell."""
        level = self._homework.level(id)
        for text in texts if level else ():
            assert level is not None
            # However short a fix is, nobody arrives at the author's comments by chance.
            own = {
                each
                for each in signatures_of(page_of(level), text)
                if each.kind == "text" or not too_short(each)
            }
            for each in self._known(id):
                if each.is_solution and (own & each.signatures or _code(text) == each.code):
                    return each.name
        return ""

    def _read(self, id: str) -> Iterator[_Known]:
        """A lecturer's page may be based on any built-in one."""
        homework, shipped = self._homework, campaign.shipped()
        if not ((level := homework.level(id)) and level.is_page):
            return
        page = page_of(level)
        built_in = [shipped.level(id)] if shipped.has(id) else shipped.levels
        own = filter(None, (each.level(id) for each in (homework, *homework.earlier)))
        for whose, other in (*(("a built-in", each) for each in built_in), *(("your", each) for each in own)):
            for number, table in enumerate(page_of(other).file.protocol if other.is_page else (), 1):
                name = (
                    f"{whose} {'wrong example' if table.fails else 'solution'} ({other.id}, protocol {number})"
                )
                text = tidied(table.text)
                with suppress(CodeError):  # It is written for other roles.
                    code = _code(text) if shape_of(page, text).size >= MIN_SIZE["text"] else ""
                    yield _Known(name, not table.fails, frozenset(signatures_of(page, text)), code)


def _code(text: str) -> str:
    return "".join(without_comments(text).split())
