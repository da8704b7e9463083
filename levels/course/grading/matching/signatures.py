"""The digests by which work is compared, and how large it must be for a match to mean anything."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from difflib import get_close_matches
from typing import Final, Literal, NamedTuple

from engine.language.setup import Handlers
from levels.cards.task import OrdersState, StandingOrders
from levels.course.grading.matching.protocol_shape import digest_of, shape_of
from levels.course.grading.replaying.failed_tries import MAX_TRIES
from levels.format.page.page import Page
from levels.game.position import Position
from levels.typed.rulings import without_comments
from levels.typed.task import PageState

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
        if _has_own_comment(text, starter):
            yield Signature("text", digest_of("".join(text.split())), shape.size)


def _has_own_comment(text: str, starter: str) -> bool:
    """A comment that resembles one of the starter's may come from an earlier wording of the level."""
    given = [comment for line in starter.split("\n") if (comment := line.partition("#")[2])]
    own = (
        line for line in text.split("\n") if not get_close_matches(line.partition("#")[2], given, cutoff=0.7)
    )
    return bool(set(" ".join(own).split()).difference(without_comments(text).split(), starter.split()))


# Reduces an attempt at standing orders or a blank page to a few digests, to compare it with others.

MAX_WINNERS: Final = 5
"""How many of the latest winning protocols are compared."""
_LATEST: Final = 20
"""How many of the latest protocols are compared too, unless they are short."""


@dataclass
class _Stage:
    """`failed` has the versions that were run and failed, with no hint since the run before."""

    first: Handlers | str
    last: Handlers | str
    failed: set[Handlers | str] = field(default_factory=set)


class EditHistory:
    """Watches a replay. A wrong turn is a failed version that is not on the way from the first to the last.

    The grader skips tries that cannot raise the mark, unless a report needs them. The result is the same
    either way, because a try counts as failed unless it was the one to win.
    """

    def __init__(self) -> None:
        self._digest = ""
        self._stages: dict[int, _Stage] = {}
        self._now: object = None
        self._hints, self._hinted = 0, False
        self._texts: dict[str, None] = {}
        """The protocols that were run, oldest first."""
        self._scoring: dict[int, str] = {}
        """The first winner, and each one that matched more records, by the number of records."""

    def watch(self, position: Position) -> None:
        task, now = position.turns.model, position.run.now
        self._hinted |= position.hints_taken > self._hints
        self._hints = position.hints_taken
        if now is self._now:
            return
        before, self._now = self._now, now
        if isinstance(task, StandingOrders) and isinstance(now, OrdersState):
            # In an impossible night, everybody has to fail in the same ways.
            if not task.night.impossible:
                has_failed = now.news in ("refuted", "unknown") and not now.error
                self._add(position.stage, task.initial().orders, now.orders, has_failed)
            self._hinted &= not now.news and now.phase != "won"
        elif isinstance(now, PageState) and now.last and now.last is not getattr(before, "last", None):
            self._add(0, now.last.page.file.page.starter, now.last.text, not now.winners)
            self._hinted = False
            if now.last.program:
                self._texts.pop(now.last.text, None)
                self._texts[now.last.text] = None
            if now.winners:
                self._scoring.setdefault(len(now.records), now.last.text)

    def _add(self, number: int, first: Handlers | str, version: Handlers | str, has_failed: bool) -> None:
        first, version = (_code(each) if isinstance(each, str) else each for each in (first, version))
        stage = self._stages.setdefault(number, _Stage(first, first))
        if version != stage.last:
            content = version if isinstance(version, str) else sorted(version.bodies)
            stage.last, self._digest = version, digest_of((self._digest, number, content))
        if has_failed and not self._hinted and len(stage.failed) < MAX_TRIES:
            stage.failed.add(version)

    def signatures(self) -> tuple[Signature, ...]:
        turns = sum(_is_wrong_turn(each, stage) for stage in self._stages.values() for each in stage.failed)
        return Signature("history", self._digest, turns), *self._protocols()

    def _protocols(self) -> Iterator[Signature]:
        """The scoring protocols or else the last one, at any size, and the latest that are long enough."""
        if isinstance(now := self._now, PageState) and now.last:
            latest = list(self._texts)[-_LATEST:]
            final = list(self._scoring.values())[-MAX_WINNERS:] or latest[-1:]
            found = ((text, each) for text in {*final, *latest} for each in signatures_of(now.last.page, text))
            yield from sorted({each for text, each in found if text in final or not too_short(each)})


def _code(text: str) -> str:
    return "\n".join(filter(None, ("".join(line.split()) for line in without_comments(text).split("\n"))))


def _is_wrong_turn(version: Handlers | str, stage: _Stage) -> bool:
    first, last = stage.first, stage.last
    if isinstance(version, str) or isinstance(first, str) or isinstance(last, str):
        return not set(str(version).split()) <= set(f"{first} {last}".split())
    for block, lines in version.bodies - first.bodies:
        # Lines that have yet to be deleted aside, the block must be a subsequence of the final one.
        remaining = iter(last[block])
        if not all(line in remaining for line in lines if line in last[block] or line not in first[block]):
            return True
    return False
