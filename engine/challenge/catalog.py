"""The challenges: their inputs, allowed messages and faults."""

from collections.abc import Collection
from dataclasses import dataclass
from itertools import combinations, permutations
from typing import Any, Final, Literal

from engine.model.orders import ORDERS, Order

Chain = tuple[Any, ...]
"""An order followed by its signers, such as ("attack", 0, 2)."""
Letter = str | tuple[Chain, ...] | None
"""A word, a sorted set of signature chains, or silence."""
Heard = tuple[tuple[Letter, ...], ...]
"""`heard[r][p]` came from general p in round r + 1."""


@dataclass(frozen=True, slots=True)
class Challenge:
    """A problem that is small enough to check every run.

    Attributes:
        kind: in `oral` and `signed`, general 0 sends an order in round 1 and the lieutenants then write to each
            other. Otherwise all write in every round; general 0 has an order (`pair`), or all do (`peers`).
        captures: the maximum number of lost messages; None means no limit.
        words: the allowed messages, unless they are signed.
        impossible: why no program can pass, or "" if one can.
    """

    name: str
    kind: Literal["pair", "oral", "signed", "peers"]
    generals: int
    rounds: int
    traitors: int = 0
    crashes: int = 0
    captures: int | None = 0
    words: tuple[str, ...] = ORDERS
    impossible: str = ""

    @property
    def has_commander(self) -> bool:
        """Whether general 0 only gives the order, and does not decide."""
        return self.kind in ("oral", "signed")

    @property
    def deciders(self) -> range:
        return range(1 if self.has_commander else 0, self.generals)

    def orders(self, me: int) -> tuple[Order | None, ...]:
        return ORDERS if me == 0 or self.kind == "peers" else (None,)

    def receivers(self, me: int, round_: int) -> list[int]:
        if self.has_commander and (me == 0) != (round_ == 1):
            return []
        return [to for to in self.deciders if to != me]

    def letters(self, me: int, to: int, round_: int, keys: Collection[int], heard: Heard) -> tuple[Letter, ...]:
        """Everything that `me` can send, given the signing keys it holds and the messages it has seen.

        The rule is the same for traitors: a word that only loyal generals could use would act as a signature.
        """
        if self.kind != "signed":
            return (*self.words, None)
        seen = [chain for row in heard for letter in row if isinstance(letter, tuple) for chain in letter]

        def can_sign(chain: Chain) -> bool:
            while chain[-1] in keys:
                chain = chain[:-1]
            return len(chain) == 1 or any(old[: len(chain)] == chain for old in seen)

        relays = [p for p in self.deciders if p not in (me, to)]
        paths = [(0, *via, me) for via in permutations(relays, round_ - 2)] if me else [(0,)]
        chains = [(order, *path) for order in ORDERS for path in paths if can_sign((order, *path))]
        return (*(some for size in range(len(chains)) for some in combinations(chains, size + 1)), None)


_TWO_GENERALS = (
    "No program can pass. If the order is attack and nothing is lost, both must attack. Now lose the last "
    "message: its sender cannot tell and still attacks, so the receiver must too. Repeat until nothing "
    "arrives, and G1 still attacks. By the same argument for the order retreat, G1 retreats when nothing "
    "arrives. It cannot do both. This is the Two Generals' Problem."
)
_THREE_GENERALS = (
    "No program can pass. A traitorous commander can tell G1 to attack and G2 to retreat. To G1 this looks "
    "exactly like a loyal commander and a lying G2, so G1 must attack. For the same reason G2 must retreat, "
    "and they disagree. Without signatures, tolerating one traitor takes four generals."
)

CHALLENGES: Final = {
    challenge.name: challenge
    for challenge in (
        Challenge("lost-letters", "pair", generals=2, rounds=3, captures=2),
        Challenge("two-generals", "pair", generals=2, rounds=3, captures=None, impossible=_TWO_GENERALS),
        Challenge("three-generals", "oral", generals=3, rounds=2, traitors=1, impossible=_THREE_GENERALS),
        Challenge("four-generals", "oral", generals=4, rounds=2, traitors=1),
        Challenge("one-crash", "peers", generals=3, rounds=2, crashes=1, words=(*ORDERS, "both")),
        Challenge("two-crashes", "peers", generals=4, rounds=3, crashes=2, words=(*ORDERS, "both")),
        Challenge("three-seals", "signed", generals=3, rounds=2, traitors=1),
        Challenge("four-seals", "signed", generals=4, rounds=3, traitors=2),
    )
}
