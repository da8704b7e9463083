"""A second implementation of SM(m), which treats each order separately, since orders spread independently.

It shares no code with the engine. A general is a number, and a message is the tuple of its signers. Traitors
share their keys and all messages that have reached one of them. In each round they send each loyal general the
lexicographically smallest valid message, or none. A loyal general passes on the greatest of the new messages.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import permutations, product

from engine.model.orders import ATTACK, RETREAT

Letter = tuple[int, ...]


class Spread:
    """All ways in which traitors can spread one order.

    Args:
        n: the number of generals.
        m: of SM(m).
        traitors: the traitors.
    """

    def __init__(self, n: int, m: int, traitors: tuple[int, ...]) -> None:
        self.n, self.m, self.traitors = n, m, traitors
        self.loyal = tuple(p for p in range(1, n) if p not in traitors)

    def makable(self, length: int, receiver: int, shown: frozenset[Letter]) -> Letter | None:
        """The smallest valid message with `length` signers that the traitors can make for a receiver."""
        for signers in permutations(range(self.n), length):
            made = signers[0] == 0 and receiver not in signers and signers[-1] in self.traitors
            if made and all(
                signer in self.traitors or signers[: place + 1] in shown for place, signer in enumerate(signers)
            ):
                return signers
        return None

    def histories(self, given: bool = False) -> Iterator[frozenset[int]]:
        """For each way to spread the order: who has accepted it in the end, without a loyal commander.

        Args:
            given: whether the commander is loyal and gives this order.
        """
        start: dict[int, list[Letter]] = {i: [(0,)] if given else [] for i in self.loyal}
        shown = {(0,)} if given and self.traitors else set()
        yield from self._round(1, frozenset(), start, frozenset(shown))

    def _round(
        self,
        r: int,
        holders: frozenset[int],
        arriving: dict[int, list[Letter]],
        shown: frozenset[Letter],
    ) -> Iterator[frozenset[int]]:
        if r > self.m + 1:
            yield holders
            return
        wiles = [self.makable(r, i, shown) for i in self.loyal]
        for picks in product(*((False, True) if wile else (False,) for wile in wiles)):
            after, sealed = set(holders), []
            for i, wile, pick in zip(self.loyal, wiles, picks, strict=True):
                letters = [*arriving[i], wile] if pick and wile else arriving[i]
                if letters and i not in holders:
                    after.add(i)
                    sealed.append((*max(letters), i))
            following: dict[int, list[Letter]] = {i: [] for i in self.loyal}
            seen = set(shown)
            if r <= self.m:
                for letter in sealed:
                    for i in self.loyal:
                        if i not in letter:
                            following[i].append(letter)
                    if any(t not in letter for t in self.traitors):
                        seen.add(letter)
            yield from self._round(r + 1, frozenset(after), following, frozenset(seen))


def outcomes(n: int, m: int, traitors: tuple[int, ...], order: str = ATTACK) -> Counter[tuple[str, ...]]:
    """How many behaviours end with each tuple of orders accepted by the loyal lieutenants.

    Each entry is "A", "R", "AR" or "". The two orders spread independently, so the counts are multiplied.
    """
    spread = Spread(n, m, traitors)
    loyal_commander = 0 not in traitors
    attack = Counter(spread.histories(loyal_commander and order == ATTACK))
    retreat = Counter(spread.histories(loyal_commander and order == RETREAT))
    found: Counter[tuple[str, ...]] = Counter()
    for (a, ways), (r, others) in product(attack.items(), retreat.items()):
        found[tuple(("A" if i in a else "") + ("R" if i in r else "") for i in spread.loyal)] += ways * others
    return found


def violations(held: Counter[tuple[str, ...]]) -> int:
    """How many of these have two loyal lieutenants who disagree. Both orders, or none, mean RETREAT."""
    return sum(count for each, count in held.items() if len({orders == "A" for orders in each}) > 1)
