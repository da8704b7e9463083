"""Closed-form message counts for three protocols, so that their growth can be plotted without runs.

Messages are counted as the `values` in the bill of a plan: in a fault-free run with the order ATTACK.
"""

from typing import Final

from engine.model.eig_tree import values_sent

KING_VARIANT: Final = 2
"""The Phase King variant with two rounds per phase. It needs n > 4f."""


def message_count(generals: int, faults: int, variant: int = 3) -> int:
    """Phase King's messages: in each of f+1 phases, n(n-1) per all-to-all round and n-1 from the king."""
    return (faults + 1) * ((variant - 1) * generals * (generals - 1) + generals - 1)


def total_messages(protocol: str, generals: int, traitors: int, variant: int = KING_VARIANT) -> int:
    """The number of messages in a run that tolerates this many traitors.

    Args:
        protocol: "oral-messages", "signed-messages" or "phase-king".
        traitors: also the number of relay rounds; Phase King has one more phase than this.
        variant: the number of rounds per Phase King phase.

    Raises:
        KeyError: no formula is known for this protocol.
    """
    if protocol == "phase-king":
        return message_count(generals, traitors, variant)
    if protocol == "signed-messages":
        # The order goes to everyone; each lieutenant relays it once, to those who have not signed it.
        return (generals - 1) * (generals - 1 if traitors else 1)
    if protocol == "oral-messages":
        return values_sent(generals, traitors)
    raise KeyError(protocol)


def min_generals(protocol: str, traitors: int) -> int:
    """The fewest generals with which this protocol tolerates this many traitors.

    With signatures any number is enough, but it takes two loyal lieutenants to disagree, so those are counted.
    """
    return {
        "oral-messages": 3 * traitors + 1,
        "signed-messages": traitors + 2,
        "phase-king": 4 * traitors + 1,
    }[protocol]
