"""Finds the values that processes could disagree about. They are the words in a level's inputs."""

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from engine.language.seals import substituted, words_in
from engine.language.setup import Setup

_NONSENSE: Final = ("banana", "turnip", "walrus")


class Candidate(NamedTuple):
    """A value (`word`) that the enemy can promote, and the `inputs` of a traitor's twin that knows no other."""

    word: Any
    inputs: Mapping[str, Any]


def candidates(setup: Setup) -> list[Candidate]:
    """Three values to promote: up to two rival inputs, the setup's own first, and then nonsense words.

    Empty if the level has no `choices`.
    """
    if (choices := setup.simulation.choices) is None:
        return []
    own = {name: setup.constants[name] for name in choices}
    rivals = _words((*own.values(), *choices.values()), setup)
    return [
        Candidate(word, {name: substituted(value, dict.fromkeys(rivals, word)) for name, value in own.items()})
        for word in (*rivals[:2], *_NONSENSE)[:3]
    ]


def is_divided(setup: Setup) -> bool:
    """Whether a setup's inputs contain at least two rival values."""
    return len(_words(tuple(setup.constants[name] for name in setup.simulation.choices or ()), setup)) > 1


def _words(values: tuple[Any, ...], setup: Setup) -> list[Any]:
    return [each for each in dict.fromkeys(words_in(values)) if each is not None and each not in setup.cast]
