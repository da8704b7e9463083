"""The signature chains that colluding traitors can produce by sharing keys and messages.

They cannot forge a loyal signature, unless they have stolen that general's key. But they can truncate a chain
they have seen after any loyal signature, and add signatures of their own. If the commander is a traitor, they
can also begin a new chain with either order.
"""

from collections.abc import Iterable

from engine.model.orders import ORDERS, Order
from engine.model.signatures.chain import Chain, SignatureScheme, countersign, signed_chain, truncated


class Pool:
    """The traitors' keys, and the chains they have seen.

    Args:
        wax: the signature scheme.
        traitors: the owners of the keys they have: all traitors, and the generals whose keys were stolen.
        seen: every valid chain that has reached one of them. If several have the same order and signers, the
            one with the latest day is used.
        shown: the generals who accept a message that already carries their signature.
        void: the generals whose keys are revoked. They sign only as a last resort.
    """

    def __init__(
        self,
        wax: SignatureScheme,
        traitors: Iterable[int],
        seen: Iterable[Chain],
        shown: tuple[int, ...] = (),
        void: tuple[int, ...] = (),
    ) -> None:
        self.wax = wax
        self.traitors = tuple(sorted(traitors))
        self.shown, self.void = shown, void
        # Chains with a common prefix share its signatures, which are slow to compute.
        self._extensions: dict[tuple[Order, tuple[int, ...]], dict[tuple[int, ...], Chain]] = {}
        self._prefixes: dict[Order, dict[tuple[int, ...], Chain]] = {order: {} for order in ORDERS}
        if 0 in self.traitors:
            for order in ORDERS:
                self._prefixes[order][(0,)] = signed_chain(wax, order, (0,))
        for chain in sorted(seen, key=lambda chain: (-chain.day, chain)):
            for length, signer in enumerate(chain.signers, 1):
                if signer in self.traitors:
                    continue  # traitors can repeat their own signatures
                self._prefixes[chain.order].setdefault(chain.signers[:length], truncated(chain, length))

    def smallest_chain(self, order: Order, length: int, speaker: int, receiver: int) -> Chain | None:
        """The lexicographically smallest chain for this order with `length` signatures, or None.

        The commander's signature is the first and the speaker's the last. Nobody signs twice, and the receiver
        does not sign, unless it is in `shown` and there is no alternative.
        """
        if receiver == 0:
            return None
        if length == 1:
            return self._prefixes[order].get((0,)) if speaker == 0 and 0 in self.traitors else None
        found: list[tuple[tuple[int, ...], Chain]] = []
        for signers, chain in self._prefixes[order].items():
            if speaker in signers or (receiver in signers and receiver not in self.shown):
                continue
            missing = length - 1 - len(signers)
            own = [t for t in self.traitors if t not in signers and t != speaker]
            if receiver not in self.shown:
                own = [t for t in own if t != receiver]
            own.sort(key=lambda t: (t in self.void, t == receiver, t))
            if 0 <= missing <= len(own):
                found.append(((*signers, *own[:missing], speaker), chain))
        if not found:
            return None
        signers, chain = min(found, key=lambda row: self._rank(row[0], receiver))
        return self._extend_to(chain, signers)

    def _rank(self, signers: tuple[int, ...], receiver: int) -> tuple[bool, bool, tuple[int, ...]]:
        """A sort key for candidate chains; the smallest is used."""
        return not set(self.void).isdisjoint(signers), receiver in signers, signers

    def with_signers(self, order: Order, signers: tuple[int, ...]) -> Chain | None:
        """The chain for this order with exactly these signers, or None if the traitors cannot make it."""
        prefixes = self._prefixes[order]
        for length in range(len(signers), 0, -1):
            chain = prefixes.get(signers[:length])
            if chain is not None and all(signer in self.traitors for signer in signers[length:]):
                return self._extend_to(chain, signers)
        return None

    def unforgeable_signer(self, order: Order, signers: tuple[int, ...]) -> int:
        """The first loyal signer in this chain whose signature the traitors cannot supply."""
        prefixes = self._prefixes[order]
        known = max((k for k in range(len(signers) + 1) if k and signers[:k] in prefixes), default=0)
        return next(signer for signer in signers[known:] if signer not in self.traitors)

    def _extend_to(self, chain: Chain, signers: tuple[int, ...]) -> Chain:
        cache = self._extensions.setdefault((chain.order, chain.signers), {chain.signers: chain})
        length = len(signers)
        while signers[:length] not in cache:
            length -= 1
        found = cache[signers[:length]]
        for signer in signers[length:]:
            found = countersign(self.wax, found, signer)
            cache[found.signers] = found
        return found
