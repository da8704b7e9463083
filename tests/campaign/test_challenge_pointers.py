"""A won level, or the codex entry that it unlocks, points to the challenge on the same idea."""

import re

from engine.challenge.catalog import CHALLENGES
from levels.codex import entries
from levels.format.campaign import shipped


def test_each_challenge_is_named_once_after_a_win():
    texts = [*(level.text.won for level in shipped().levels), *(entry.real for entry in entries())]
    pointers = re.findall(r"strategikon challenge ([\w-]+)(?:, or ([\w-]+))?", "\n".join(texts))
    assert sorted(name for pointer in pointers for name in pointer if name) == sorted(CHALLENGES)
