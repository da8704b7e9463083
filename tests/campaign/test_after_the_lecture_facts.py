"""Checks the texts of the further-reading levels against a second method."""

from itertools import combinations
from typing import NamedTuple

import pytest

# spot-the-mutant

WISHES = {1: "attack", 2: "retreat"}
"""The number under which each of the two asks, and the order that he wants."""

Vote = tuple[int, str]


class Scribe(NamedTuple):
    """The last number that he answered, his last vote, and all his votes."""

    last: int = 0
    vote: Vote | None = None
    votes: frozenset[Vote] = frozenset()


class Now(NamedTuple):
    """The scribes, the answers so far (number, scribe, the vote told), and the orders that are asked for."""

    scribes: tuple[Scribe, ...] = (Scribe(),) * 3
    answers: frozenset[tuple[int, int, Vote | None]] = frozenset()
    asked: frozenset[Vote] = frozenset()


def orders_to_ask_for(number: int, told: set[Vote], struck: int) -> set[str]:
    if not told or struck == 3:
        return {WISHES[number]}
    return {order for _, order in told} if struck == 4 else {max(told)[1]}


def next_ones(now: Now, struck: int, enough: int, vote_is_answer: bool) -> list[Now]:
    """All that can come next, if the law is kept to the letter without this line."""
    found = []
    for place, scribe in enumerate(now.scribes):

        def changed(after: Scribe, place: int = place) -> tuple[Scribe, ...]:
            return (*now.scribes[:place], after, *now.scribes[place + 1 :])

        for number in WISHES:
            new = (number, place) not in {(asked, who) for asked, who, _ in now.answers}
            if new and (struck == 1 or number >= scribe.last):
                answer = (number, place, scribe.vote)
                found.append(
                    now._replace(scribes=changed(scribe._replace(last=number)), answers=now.answers | {answer})
                )
        for vote in now.asked - scribe.votes:
            if struck == 2 or vote[0] >= scribe.last:
                last = vote[0] if vote_is_answer else scribe.last
                found.append(now._replace(scribes=changed(Scribe(last, vote, scribe.votes | {vote}))))
    for number in WISHES.keys() - {number for number, _ in now.asked}:
        heard = [vote for asked, _, vote in now.answers if asked == number]
        for those in combinations(heard, enough):
            for order in orders_to_ask_for(number, {vote for vote in those if vote}, struck):
                found.append(now._replace(asked=now.asked | {(number, order)}))
    return found


def two_are_chosen(struck: int, vote_is_answer: bool) -> bool:
    """Whether a careful reader of the law without this line can find a day on which two orders are chosen."""
    enough = 1 if struck == 5 else 2
    seen, pending = {Now()}, [Now()]
    while pending:
        now = pending.pop()
        votes = [vote for scribe in now.scribes for vote in scribe.votes]
        if len({order for number, order in votes if votes.count((number, order)) >= enough}) > 1:
            return True
        new = set(next_ones(now, struck, enough, vote_is_answer)) - seen
        seen |= new
        pending += new
    return False


@pytest.mark.parametrize("vote_is_answer", [True, False])
def test_paxos_as_written_needs_every_line_but_the_fourth(vote_is_answer: bool) -> None:
    """This holds whether or not a vote also counts as an answer."""
    assert [line for line in range(6) if not two_are_chosen(line, vote_is_answer)] == [0, 4]
