"""The property that a loyal general can prove that someone signed two different orders."""

from collections.abc import Sequence

from engine.model.configuration import Configuration
from engine.model.properties import Property, Verdict
from engine.model.transitions import Model
from engine.util.grammar import with_verb


def proof(processes: Sequence[int]) -> Property:
    """A loyal process among these holds two different orders with the same day and first signer."""

    def judge(model: Model, configuration: Configuration) -> Verdict:
        holders = []
        for p in processes:
            first = {
                (chain.signers[0], chain.day, chain.written)
                for chain in configuration.states[p].held
                # A stolen key proves nothing against its owner.
                if chain.signers[0] not in model.machine.stolen
            }
            if p in model.loyal(configuration) and len({row[:2] for row in first}) < len(first):
                holders.append(model.name(p))
        if not holders:
            return Verdict(False, "no loyal general has two different orders with the same first seal")
        return Verdict(
            True, f"{with_verb(holders, 'has', 'have')} two different orders with the same first seal"
        )

    kept = "a loyal general can prove that somebody sealed two different orders"
    broken = "no loyal general can prove that somebody sealed two different orders"
    return Property("proof", "sometimes", judge, kept, broken)
