"""What `test_ben_or.py` shares with other tests."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from itertools import combinations, product
from typing import Any

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols.asynchronous.ben_or import BenOr, Vote
from tests.engine.worlds import entries

A, R = ATTACK, RETREAT
Vector = tuple[int, ...]


@cache
def next_vectors(x: Vector, f: int, coin: int | None) -> frozenset[tuple[Vector, frozenset[int]]]:
    """All (orders after a round, values decided in it), if each process hears any n-f, itself included."""
    n = len(x)
    quorums = [
        [(p, *rest) for rest in combinations([q for q in range(n) if q != p], n - f - 1)] for p in range(n)
    ]
    found = set()

    def majority(p: int, heard: tuple[int, ...]) -> int | None:
        return next((v for v in (0, 1) if 2 * sum(x[q] == v for q in heard) > n), None)

    for seen in product(*({majority(p, heard) for heard in quorums[p]} for p in range(n))):
        ends = []
        for p in range(n):
            can = set()
            for heard in quorums[p]:
                votes = [seen[q] for q in heard if seen[q] is not None]
                assert len(set(votes)) < 2
                if votes:
                    can.add((votes[0], len(votes) > f))
                else:
                    can.add((x[p] if coin is None else coin, False))
            ends.append(can)
        for end in product(*ends):
            found.add((tuple(v for v, _ in end), frozenset(v for v, done in end if done)))
    return frozenset(found)


def deliver(
    run: Run[Configuration], roads: Iterable[tuple[int, int]], vote: Vote | None = None
) -> Run[Configuration]:
    """The run in which these messages arrive next: on each link the oldest, or the one with this vote."""
    for sender, receiver in roads:
        choice = run.pending
        assert choice is not None
        here = [m for m in run.now.wire if (m.sender, m.receiver) == (sender, receiver)]
        letter = next(m for m in here if vote is None or m.payload == vote)
        index = choice.index(f"deliver {letter.serial}")
        assert index is not None
        run = run.then(index)
    return run


def shifted(now: Configuration, rounds: int) -> Configuration:
    """The same configuration, with all rounds reduced by this number."""
    states: Any = now.states
    return replace(
        now,
        states=tuple(
            replace(s, round=s.round - rounds, seen=tuple((r - rounds, ph, who, v) for r, ph, who, v in s.seen))
            for s in states
        ),
        wire=tuple(replace(m, payload=replace(m.payload, round=m.payload.round - rounds)) for m in now.wire),
        agenda=(),
    )


class TestTheEndlessRun:
    QUORUMS = [
        {0: 1, 1: 2, 2: 0},
        {0: 1, 1: 2, 2: 1},
        {0: 1, 1: 0, 2: 1},
        {0: 1, 1: 0, 2: 0},
    ]
    """For each phase, whom each process hears besides itself."""

    def cycle(self, run: Run[Configuration], first: int) -> Run[Configuration]:
        """Play two rounds message by message, then deliver everything that was held back."""
        for phase, quorum in enumerate(self.QUORUMS):
            number = (first + phase // 2, phase % 2 + 1)
            for hearer, teller in quorum.items():
                votes = {m.payload for m in run.now.wire if (m.sender, m.receiver) == (teller, hearer)}
                (vote,) = [v for v in votes if (v.round, v.phase) == number]
                run = deliver(run, [(teller, hearer)], vote)
        late = [m for m in run.now.wire if m.payload.round < first + 2]
        for message in late:
            run = deliver(run, [(message.sender, message.receiver)], message.payload)
        return run

    def test_two_rounds_return_to_the_same_state(self) -> None:
        """Nobody crashed or decided, everything was delivered, and only the round has changed."""
        model = Asynchronous(BenOr(3, 1, "parity"), (R, R, A))
        start = Run(model)
        run = self.cycle(start, 1)
        assert model.search_key(shifted(run.now, 2)) == model.search_key(replace(start.now, agenda=()))
        assert run.now.crashed == ()
        assert run.now.decisions == (None,) * 3
        assert len(entries(run, "delivered")) == 24

    def test_between_the_rounds_the_orders_are_mirrored(self) -> None:
        assert ((0, 1, 1), frozenset()) in next_vectors((0, 0, 1), 1, 1)
        assert ((0, 0, 1), frozenset()) in next_vectors((0, 1, 1), 1, 0)

    def test_ten_laps_give_no_decision(self) -> None:
        run = Run(Asynchronous(BenOr(3, 1, "parity"), (R, R, A)))
        for turn in range(10):
            run = self.cycle(run, 2 * turn + 1)
        assert run.now.decisions == (None,) * 3
        assert [state.x for state in run.now.states] == [R, R, A]
        why = find_property(run.model, "termination").judge(run.model, run.now)
        assert (why.holds, why.why) == (False, "G1, G2 and G3 have not decided")

    def test_the_fair_schedule_decides(self) -> None:
        """The start is bivalent, but a fair scheduler still leads to a decision."""
        run = Run(Asynchronous(BenOr(3, 1, "parity"), (R, R, A))).finish_honestly()
        assert len(set(run.now.decisions)) == 1
        assert None not in run.now.decisions
