"""The registry of protocols. Each protocol has its own module or package."""

from collections.abc import Iterator, Mapping
from importlib import import_module
from typing import Any, Final

from engine.model.machine import Machine
from engine.model.protocol_spec import MAX_VALUES, Protocol, TooLarge

_REGISTRY: Final = {
    "acknowledgements": "two_generals.messengers:ACKNOWLEDGEMENTS",
    "flooding-messengers": "two_generals.messengers:FLOODING_MESSENGERS",
    "act-on-acknowledgement": "two_generals.messengers:ACT_ON_ACKNOWLEDGEMENT",
    "messenger-plan": "two_generals.messengers:MESSENGER_PLAN",
    "information-levels": "two_generals.information_levels:INFORMATION_LEVELS",
    "oral-messages": "oral.oral_messages:ORAL_MESSAGES",
    "interactive-consistency": "oral.interactive_consistency:INTERACTIVE_CONSISTENCY",
    "oral-messages-on-graph": "oral.oral_messages_on_graph:ORAL_MESSAGES_ON_GRAPH",
    "signed-messages": "signed.signed_messages:SIGNED_MESSAGES",
    "flood-set": "synchronous.flood_set:FLOOD_SET",
    "early-deciding": "synchronous.flood_set:EARLY_DECIDING",
    "phase-king": "synchronous.phase_king:PHASE_KING",
    "naming": "middleware.naming:NAMING",
    "remote-call": "middleware.remote_call:REMOTE_CALL",
    "majority-vote": "synchronous.majority_vote:MAJORITY_VOTE",
    "publish-subscribe": "middleware.pubsub.machine:PUBLISH_SUBSCRIBE",
    "lock-service": "middleware.lock_service:LOCK_SERVICE",
    "lamport-mutex": "middleware.mutex.lamport:LAMPORT_MUTEX",
    "ricart-agrawala": "middleware.mutex.ricart_agrawala:RICART_AGRAWALA",
    "ben-or": "asynchronous.ben_or:BEN_OR",
    "reliable-broadcast": "asynchronous.reliable_broadcast:RELIABLE_BROADCAST",
    "longest-chain": "asynchronous.longest_chain:LONGEST_CHAIN",
    "paxos": "paxos.machine:PAXOS",
    "raft": "raft.machine:RAFT",
    "pbft": "pbft.machine:PBFT",
    "heartbeats": "asynchronous.heartbeats:HEARTBEATS",
    "group-communication": "middleware.group.machine:GROUP_COMMUNICATION",
    "gossip-membership": "middleware.gossip_membership:GOSSIP_MEMBERSHIP",
    "push-gossip": "middleware.push_gossip:PUSH_GOSSIP",
    "landing-slots": "middleware.landing_slots:LANDING_SLOTS",
}
"""Protocol id -> module and name. The module is imported when the protocol is first used."""


class _Protocols(Mapping[str, Protocol]):
    """All protocols by id, in the order of the lecture."""

    def __getitem__(self, id: str) -> Protocol:
        module, _, name = _REGISTRY[id].partition(":")
        found = getattr(import_module(f"engine.protocols.{module}"), name)
        assert isinstance(found, Protocol)
        return found

    def __iter__(self) -> Iterator[str]:
        return iter(_REGISTRY)

    def __len__(self) -> int:
        return len(_REGISTRY)

    def __contains__(self, id: object) -> bool:
        return id in _REGISTRY


PROTOCOLS: Final[Mapping[str, Protocol]] = _Protocols()


def machine(protocol: str, **parameters: Any) -> Machine:
    """Build a protocol's machine. Raises KeyError (unknown protocol), `TooLarge` or ValueError (parameters)."""
    return PROTOCOLS[protocol].build(**parameters)


__all__ = ["MAX_VALUES", "PROTOCOLS", "Protocol", "TooLarge", "machine"]
