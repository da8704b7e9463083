"""Liars who shift the blame: the task agrees with a second method that needs no run."""

from collections.abc import Iterator
from itertools import product

import pytest

from engine.oracle.epistemic.possible_traitors import Heard, sets_explaining
from levels.format.campaign import shipped
from levels.generals.tasks.blame import Blame
from levels.stage.playable import PlayableStage

Ways = tuple[str, ...]


def letters(orders: Ways, notes: Ways, me: int) -> Heard:
    """What a lieutenant hears if C gives these orders, and the last lieutenant writes these notes."""
    last = len(orders)
    said = {(0, man): orders[man - 1] for man in range(1, last) if man != me}
    return {(0,): orders[me - 1], **said, (0, last): notes[me - 1]}


def hidden(tents: int) -> Iterator[tuple[Ways, Ways]]:
    """The ways in which C and the last lieutenant, who are never silent, hide from everybody else."""
    seats = {0, tents - 1}
    for orders in product(("attack", "retreat"), repeat=tents - 1):
        for notes in product(("attack", "retreat"), repeat=tents - 2):
            found = [
                sets_explaining(letters(orders, notes, me), tents, me, most=2) for me in range(1, tents - 1)
            ]
            if all(sets and frozenset() not in sets and any(not s & seats for s in sets) for sets in found):
                yield orders, notes


@pytest.mark.soak
def test_two_liars_among_six_hide_only_if_they_split_the_others_evenly() -> None:
    ways = list(hidden(6))
    assert len(ways) == 12
    assert all(orders[:4] == notes and notes.count("attack") == 2 for orders, notes in ways)
    task = PlayableStage(shipped().level("twin-worlds").stages[2]).model
    assert isinstance(task, Blame)
    best = task.best(())
    assert best is not None
    labels = tuple(choice.options[pick].label for choice, pick in zip(best.choices, best.picks, strict=True))
    assert (labels[:5], labels[5:]) in ways
    assert sum(best.spent().values()) == 4


@pytest.mark.soak
def test_a_traitor_commander_and_accomplice_cannot_hide_among_seven() -> None:
    assert not list(hidden(7))
