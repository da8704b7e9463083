"""The ID of an attempt, `play` in its header, which also ties it to its level whatever the wording.

Older releases reject a transcript with any new key, and the ID is the only value that they take as it comes. So
its 128 bits hold what is needed after a level is reworded:

- The first 24 are a hash of the level's `identity` and the header's digest, so a damaged digest still fails.
- The other 104 are random, but map the label of each knob's choice to its position, because moves name a choice
  by its label. Each bit of the position is the parity of the ID's bits that a hash of the label selects (a
  static function, as in an XOR filter). That uses up at most `MAX_CHOICE_BITS`, and the rest keep IDs unique.
"""

import hashlib
import os
from collections.abc import Iterator
from typing import Final

from levels.format.level import Level
from levels.format.play_digest import identity, knob_labels

_PREFIX_DIGITS: Final = 6
_RANDOM_BYTES: Final = 13


def fits(identity: str, digest: str, play: str) -> bool:
    """Whether a game with this `digest` and `play` in its header is of a level with this identity."""
    return play.startswith(_prefix(identity, digest))


def _prefix(identity: str, digest: str) -> str:
    return hashlib.sha256(f"{identity} {digest}".encode()).hexdigest()[:_PREFIX_DIGITS]


def new_play_id(level: Level) -> str:
    bits = int.from_bytes(os.urandom(_RANDOM_BYTES))
    # Gaussian elimination over GF(2). No equation has the lowest bit of an earlier one.
    solved: list[tuple[int, int]] = []
    for mask, parity in _equations(level):
        for earlier, its_parity in solved:
            if mask & earlier & -earlier:
                mask, parity = mask ^ earlier, parity ^ its_parity
        solved.append((mask, parity))
    for mask, parity in reversed(solved):
        if (bits & mask).bit_count() % 2 != parity:
            bits ^= mask & -mask
    return _prefix(identity(level), level.play_digest) + bits.to_bytes(_RANDOM_BYTES).hex()


def current_label(level: Level, stage: int, place: int, label: str) -> str:
    """Today's label for the choice that a move of `level.reworded_play` names, if `place` is a knob."""
    labels = knob_labels(level.data).get((stage, place))
    if not labels:
        return label
    bits, masks = int(level.reworded_play, 16), _masks(stage, place, label, len(labels))
    position = sum((bits & mask).bit_count() % 2 << bit for bit, mask in enumerate(masks))
    return labels[position] if position < len(labels) else label


def _equations(level: Level) -> Iterator[tuple[int, int]]:
    for (stage, place), labels in knob_labels(level.data).items():
        for label in labels:
            for bit, mask in enumerate(_masks(stage, place, label, len(labels))):
                yield mask, labels.index(label) >> bit & 1


def _masks(stage: int, place: int, label: str, choices: int) -> Iterator[int]:
    for bit in range((choices - 1).bit_length()):
        yield int.from_bytes(hashlib.sha256(f"{stage} {place} {bit} {label}".encode()).digest()[:_RANDOM_BYTES])
