"""The table of protocols and of their solvers. Each is imported on first use."""

from typing import TYPE_CHECKING, Final

from engine.model.machine import Machine
from engine.model.protocol_spec import Protocol
from engine.model.versions import RulesVersion

if TYPE_CHECKING:
    from engine.oracle.solver import ChanceSolver, Solver, ValencySolver

PROTOCOL_IDS: Final = (
    "acknowledgements", "flooding-messengers", "act-on-acknowledgement", "messenger-plan", "information-levels",
    "oral-messages", "interactive-consistency", "oral-messages-on-graph", "signed-messages", "flood-set",
    "early-deciding", "phase-king", "naming", "remote-call", "majority-vote", "publish-subscribe",
    "lock-service", "lamport-mutex", "ricart-agrawala", "ben-or", "reliable-broadcast", "longest-chain",
    "paxos", "raft", "pbft", "heartbeats", "group-communication", "gossip-membership", "push-gossip",
    "landing-slots",
)  # fmt: skip
"""In the order of the lecture."""


def protocol(id: str) -> Protocol:
    found: Protocol
    match id:
        case "acknowledgements":
            from engine.protocols.two_generals.messengers import ACKNOWLEDGEMENTS as found
        case "flooding-messengers":
            from engine.protocols.two_generals.messengers import FLOODING_MESSENGERS as found
        case "act-on-acknowledgement":
            from engine.protocols.two_generals.messengers import ACT_ON_ACKNOWLEDGEMENT as found
        case "messenger-plan":
            from engine.protocols.two_generals.messengers import MESSENGER_PLAN as found
        case "information-levels":
            from engine.protocols.two_generals.information_levels import INFORMATION_LEVELS as found
        case "oral-messages":
            from engine.protocols.oral.oral_messages import ORAL_MESSAGES as found
        case "interactive-consistency":
            from engine.protocols.oral.interactive_consistency import INTERACTIVE_CONSISTENCY as found
        case "oral-messages-on-graph":
            from engine.protocols.oral.oral_messages_on_graph import ORAL_MESSAGES_ON_GRAPH as found
        case "signed-messages":
            from engine.protocols.signed.signed_messages import SIGNED_MESSAGES as found
        case "flood-set":
            from engine.protocols.synchronous.flood_set import FLOOD_SET as found
        case "early-deciding":
            from engine.protocols.synchronous.flood_set import EARLY_DECIDING as found
        case "phase-king":
            from engine.protocols.synchronous.phase_king import PHASE_KING as found
        case "naming":
            from engine.protocols.middleware.naming import NAMING as found
        case "remote-call":
            from engine.protocols.middleware.remote_call import REMOTE_CALL as found
        case "majority-vote":
            from engine.protocols.synchronous.majority_vote import MAJORITY_VOTE as found
        case "publish-subscribe":
            from engine.protocols.middleware.pubsub.spec import PUBLISH_SUBSCRIBE as found
        case "lock-service":
            from engine.protocols.middleware.lock_service import LOCK_SERVICE as found
        case "lamport-mutex":
            from engine.protocols.middleware.mutex.lamport import LAMPORT_MUTEX as found
        case "ricart-agrawala":
            from engine.protocols.middleware.mutex.ricart_agrawala import RICART_AGRAWALA as found
        case "ben-or":
            from engine.protocols.asynchronous.ben_or import BEN_OR as found
        case "reliable-broadcast":
            from engine.protocols.asynchronous.reliable_broadcast import RELIABLE_BROADCAST as found
        case "longest-chain":
            from engine.protocols.asynchronous.longest_chain import LONGEST_CHAIN as found
        case "paxos":
            from engine.protocols.paxos.machine import PAXOS as found
        case "raft":
            from engine.protocols.raft.machine import RAFT as found
        case "pbft":
            from engine.protocols.pbft.machine import PBFT as found
        case "heartbeats":
            from engine.protocols.asynchronous.heartbeats import HEARTBEATS as found
        case "group-communication":
            from engine.protocols.middleware.group.machine import GROUP_COMMUNICATION as found
        case "gossip-membership":
            from engine.protocols.middleware.gossip_membership import GOSSIP_MEMBERSHIP as found
        case "push-gossip":
            from engine.protocols.middleware.push_gossip import PUSH_GOSSIP as found
        case "landing-slots":
            from engine.protocols.middleware.landing_slots import LANDING_SLOTS as found
        case _:
            raise KeyError(id)
    return found


def solvers(machine: Machine) -> "list[Solver]":
    """The specialised solvers of a protocol, in the order in which they are tried."""

    def attacks(solver: "Solver") -> "list[Solver]":
        """Saved games with rules version 1 predate these solvers, and must replay with the same line."""
        return [solver] if RulesVersion(machine.rules).has_newer_oracle else []

    match machine.id:
        case "ben-or":
            import engine.oracle.ben_or.solver
            import engine.oracle.breaks.ben_or
            import engine.oracle.theorems.ben_or

            return [
                engine.oracle.ben_or.solver.answer,
                engine.oracle.theorems.ben_or.answer,
                *attacks(engine.oracle.breaks.ben_or.answer),
            ]
        case "flood-set" | "early-deciding":
            import engine.oracle.flood_set.solver

            return [engine.oracle.flood_set.solver.answer]
        case "gossip-membership":
            import engine.oracle.breaks.gossip_membership

            return attacks(engine.oracle.breaks.gossip_membership.answer)
        case "interactive-consistency":
            import engine.oracle.oral.interactive_consistency

            return [engine.oracle.oral.interactive_consistency.answer]
        case "lamport-mutex" | "ricart-agrawala":
            import engine.oracle.theorems.mutual_exclusion

            return [engine.oracle.theorems.mutual_exclusion.answer]
        case "messengers":
            import engine.oracle.two_generals.solver

            return [engine.oracle.two_generals.solver.answer]
        case "naming":
            import engine.oracle.theorems.naming

            return [engine.oracle.theorems.naming.answer]
        case "oral-messages":
            import engine.oracle.oral.solver

            return [engine.oracle.oral.solver.answer]
        case "oral-messages-on-graph":
            import engine.oracle.theorems.oral_on_graph

            return [engine.oracle.theorems.oral_on_graph.answer]
        case "paxos":
            import engine.oracle.breaks.paxos
            import engine.oracle.breaks.paxos_duel
            import engine.oracle.theorems.paxos
            import engine.oracle.theorems.paxos_search

            return [
                engine.oracle.theorems.paxos.answer,
                *attacks(engine.oracle.breaks.paxos.answer),
                *attacks(engine.oracle.breaks.paxos_duel.answer),
                engine.oracle.theorems.paxos_search.answer,
            ]
        case "pbft":
            import engine.oracle.breaks.pbft
            import engine.oracle.breaks.pbft_liveness
            import engine.oracle.theorems.pbft

            return [
                engine.oracle.theorems.pbft.answer,
                *attacks(engine.oracle.breaks.pbft.answer),
                *attacks(engine.oracle.breaks.pbft_liveness.answer),
            ]
        case "phase-king":
            import engine.oracle.theorems.phase_king

            return [engine.oracle.theorems.phase_king.answer]
        case "push-gossip":
            import engine.oracle.theorems.push_gossip

            return [engine.oracle.theorems.push_gossip.answer]
        case "raft":
            import engine.oracle.breaks.raft
            import engine.oracle.theorems.raft

            return [engine.oracle.theorems.raft.answer, *attacks(engine.oracle.breaks.raft.answer)]
        case "reliable-broadcast":
            import engine.oracle.breaks.reliable_broadcast
            import engine.oracle.theorems.reliable_broadcast

            return [
                engine.oracle.theorems.reliable_broadcast.answer,
                *attacks(engine.oracle.breaks.reliable_broadcast.answer),
            ]
        case "signed-messages":
            import engine.oracle.signed.solver

            return [engine.oracle.signed.solver.answer]
    return []


def valency_solver(machine: Machine) -> "ValencySolver | None":
    if machine.id == "ben-or":
        from engine.oracle.ben_or import valency

        return valency
    return None


def chance_solver(machine: Machine) -> "ChanceSolver | None":
    if machine.id in ("information-levels", "longest-chain", "push-gossip"):
        from engine.oracle import probability

        return probability
    return None
