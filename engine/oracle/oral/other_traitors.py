"""The messages that traitors have sent so far, and predictions for those that the player does not control."""

from collections.abc import Callable, Collection, Sequence

from engine.model.agents import Agent, Flip, Loyal, Silent, Split
from engine.model.configuration import Configuration, Phase
from engine.model.orders import ATTACK, RETREAT, Order, received
from engine.model.scripted_agents import Script
from engine.oracle.question import Unanswerable
from engine.protocols.oral.eig_tree import Path
from engine.protocols.oral.oral_messages import OralMessages

TraitorStrategy = Callable[[Path, int, int], int]
"""(path ending with the traitor, receiver, order held) -> the order received; 1 is ATTACK."""

_NUMBERS = {ATTACK: 1, RETREAT: 0}


def strategy_of(agent: Agent, defaults: Sequence[Order]) -> TraitorStrategy | None:
    """An agent's oral-messages strategy as a function; None if it is always honest.

    `defaults` has the order that each general substitutes for a missing message. Raises `Unanswerable` if the
    agent is random or stateful.
    """
    silence = [_NUMBERS[default] for default in defaults]
    match agent:
        case Loyal():
            return None
        case Silent():
            return lambda node, receiver, holds: silence[receiver]
        case Flip():
            return lambda node, receiver, holds: 1 - holds
        case Split():
            return _split(len(silence))
        case Script() if not agent.sealed:
            return _script(agent, silence)
    raise Unanswerable("this traitor's behaviour cannot be predicted")


def _split(generals: int) -> TraitorStrategy:
    def says(node: Path, receiver: int, holds: int) -> int:
        receivers = [k for k in range(generals) if k not in node]
        return int(receivers.index(receiver) < (len(receivers) + 1) // 2)

    return says


def _script(script: Script, silence: Sequence[int]) -> TraitorStrategy:
    words = {**_NUMBERS, "silence": None}

    def says(node: Path, receiver: int, holds: int) -> int:
        label = script.says.get((node[-1], node[:-1], receiver))
        if label is None:
            label = script.tells.get((node[-1], len(node), receiver), script.tells.get((node[-1], 0, receiver)))
        if label not in words:
            return holds
        order = words[label]
        return silence[receiver] if order is None else order

    return says


def scripted_paths(agent: Agent) -> frozenset[Path] | None:
    """The only paths on which an agent may lie; None if it is unrestricted."""
    match agent:
        case Loyal():
            return frozenset()
        case Script() if not agent.tells:
            return frozenset((*path, speaker) for speaker, path, _ in agent.says)
    return None


def sent_orders(
    machine: OralMessages, traitors: Collection[int], now: Configuration
) -> dict[tuple[Path, int], int]:
    """Map (path ending with a traitor, receiver) to the order received. Silence gives the default."""
    words: dict[tuple[Path, int], int] = {}
    tree = machine.tree
    for level in tree.levels[: now.round - 1]:
        for node in level:
            if node[-1] in traitors:
                for k in range(machine.processes):
                    if k not in node:
                        state = now.states[k]
                        assert isinstance(state, tuple)
                        words[node, k] = int(tree.value_at(k, state, node) == ATTACK)
    if now.phase is Phase.WORDS:
        for slot, pick in zip(now.agenda, now.picked, strict=False):
            payload = slot.payloads[pick]
            order = received(None if payload is None else payload.order, machine.defaults[slot.receiver])
            words[(*slot.honest.path, slot.sender), slot.receiver] = int(order == ATTACK)
    return words
