"""The digests by which work is compared, and how large it must be for a match to mean anything."""

from collections.abc import Iterator
from typing import Final, Literal, NamedTuple

from levels.course.grading.matching.protocol_shape import digest_of, shape_of
from levels.format.page.page import Page
from levels.typed.rulings import without_comments

MIN_SIZE: Final = {"history": 4, "protocol": 10, "text": 5}
"""Anything smaller is too easily the same by chance. See `Signature.size`."""


class Signature(NamedTuple):
    """`size` is the number of wrong turns in a history, or else of statements that the starter lacks.

    A "protocol" ignores names, comments and order. A "text" ignores only white space.
    """

    kind: Literal["history", "protocol", "text"]
    digest: str
    size: int


def too_short(signature: Signature, factor: int = 1) -> bool:
    return signature.size < factor * MIN_SIZE[signature.kind]


def signatures_of(page: Page, text: str) -> Iterator[Signature]:
    """The signatures of a protocol. The starter has none, and a "text" needs a comment of its own.

    A fix has only a "text", since honest students arrive at the same few lines as the author.

    Raises `CodeError`.
    """
    starter, shape = page.file.page.starter, shape_of(page, text)
    if shape != shape_of(page, starter):
        if not page.target:
            yield Signature("protocol", *shape)
        if set(text.split()).difference(without_comments(text).split(), starter.split()):
            yield Signature("text", digest_of("".join(text.split())), shape.size)
