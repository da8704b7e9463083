"""Writes the cells of one column, so that different values never look alike."""

from collections.abc import Collection, Iterable
from typing import Any

from engine.language.abbreviations import are_told_apart, shortened_together, side_by_side
from engine.language.readable import readable
from engine.language.seals import Seal, words_in
from tui.view.debugger.board.shapes import Vote, compact


def entry_labels(entries: Iterable[Any], limit: int) -> dict[Any, str]:
    """Map each entry to a short label that tells it from the others.

    The labels come from `compact`. If one is longer than `limit`, or two are equal, all come from
    `side_by_side`.
    """
    values = list(dict.fromkeys(entries))
    texts = list(map(compact, values))
    if any(len(each) > limit for each in texts) or not are_told_apart(values, texts):
        texts = side_by_side(values, limit)
    return dict(zip(values, texts, strict=True))


def vote_labels(votes: Collection[Vote], path: tuple[Any, ...], limit: int) -> dict[Vote, str]:
    """Each vote's text: its voter, what it says, and any unexpected signature (seal).

    `path` has the dictionary keys under which the votes are stored.
    """
    labels = dict[Vote, str]()
    for voter in {each.voter for each in votes}:
        own = [each for each in votes if each.voter == voter]
        parts = (_details(each, votes, path) for each in own)
        texts = shortened_together([" ".join(map(readable, each)) for each in parts], limit)
        if not are_told_apart(own, texts):
            texts = side_by_side([each.item for each in own], limit)
        labels |= {each: f"{voter} {text}".rstrip() for each, text in zip(own, texts, strict=True)}
    return labels


def _details(vote: Vote, votes: Collection[Vote], path: tuple[Any, ...]) -> tuple[Any, ...]:
    """The values that follow the voter's name in a vote's text.

    If all votes are just their voters' signatures, the signed value is shown in place of an unexpected
    signature.
    """
    odd = _odd_seals(vote, votes, path)
    if not path and all(isinstance(each.item, Seal) and each.item.signer == each.voter for each in votes):
        return tuple(each.value for each in odd)
    return *vote.says, *odd


def _odd_seals(vote: Vote, votes: Collection[Vote], path: tuple[Any, ...]) -> list[Seal]:
    """A vote's signatures if they are unexpected, and otherwise an empty list.

    They are expected to be the voter's own, to cover what the vote says, and to sign the same values as the
    other votes that say the same.
    """
    seals = _seals(vote)
    if not seals:
        return []
    signed = [each.value for each in seals]
    fit = (
        all(each.signer == vote.voter for each in seals)
        and set(words_in((path, vote.says))) <= set(words_in(tuple(seals)))
        and all([seal.value for seal in _seals(each)] == signed for each in votes if each.says == vote.says)
    )
    return [] if fit else seals


def _seals(vote: Vote) -> list[Seal]:
    parts = vote.item if isinstance(vote.item, tuple) else (vote.item,)
    return [each for each in parts if isinstance(each, Seal)]
