"""What a screen may say about a protocol that it does not know."""

from engine.protocols import PROTOCOLS


def summary_of(protocol: str) -> str:
    entry = PROTOCOLS.get(protocol)
    return entry.sentence if entry else "The codex has its rules."
