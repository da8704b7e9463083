"""The decisions that are still possible in Ben-Or with crashes, which `phase_graph` gives exactly."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any, Final

from engine.model.actions import Crash, Delivery
from engine.model.configuration import Configuration, Phase
from engine.model.orders import ORDERS
from engine.model.transitions import Model
from engine.oracle.ben_or.phase_graph import BOTH, Rules, Valence, graph
from engine.oracle.ben_or.position import Board, Event, InTransit, rules_of
from engine.oracle.question import Unanswerable
from engine.oracle.solver import Valences
from engine.protocols.asynchronous.ben_or import MAX_ROUNDS, BenOr

_NOTHING: Final[Valence] = frozenset()


def known_valences(model: Model, configuration: Configuration) -> Valences:
    """The valences, without a search. Raises `Unanswerable` unless this is Ben-Or with crashes only."""
    rules = rules_of(model)
    assert isinstance(model.machine, BenOr)
    last = model.machine.last
    found = _from_graph(rules, model, configuration)
    return found if last in (None, MAX_ROUNDS) else replace(found, until=last)


def needs_no_search(model: Model) -> bool:
    """Whether `known_valences` answers for this model."""
    try:
        rules_of(model)
    except Unanswerable:
        return False
    return True


def valence_of(rules: Rules, board: Board) -> Valence | None:
    """The decisions reachable from a board; None if the two graphs disagree.

    They differ if a process is two phases behind, the outcome depends on it, and the coin is `keep`. That
    happens in 48 of 16,599 positions of three generals and one crash. No such position is known for the other
    coins.
    """
    if board.decided is not None:
        return frozenset({board.decided})
    if board.asking is not None:
        return _union(valence_of(rules, after) for _, after in board.coin_outcomes())
    now = board.graph_node()
    if now is None:
        return _NOTHING
    sure = graph(rules).valence(now)
    if sure == BOTH:
        return sure
    return sure if sure == graph(rules, generous=True).valence(now) else None


def _union(parts: Iterable[frozenset[Any] | None]) -> frozenset[Any] | None:
    """The union of the sets; None if any of them is unknown."""
    found: frozenset[Any] = frozenset()
    for part in parts:
        if part is None:
            return None
        found |= part
    return found


def _after(rules: Rules, board: Board, event: Event) -> Valence | None:
    after = board.copy()
    after.apply_all([event])
    return valence_of(rules, after)


def _from_graph(rules: Rules, model: Model, configuration: Configuration) -> Valences:
    board = Board(model, configuration)
    now = valence_of(rules, board)
    if board.asking is not None:
        return Valences(now, tuple(_after(rules, board, order) for order in ORDERS))
    if configuration.phase is not Phase.SCHEDULE:
        return Valences(now, ())
    found: dict[tuple[int, tuple[int, int, str]], Valence | None] = {}
    per_option = []
    for event in configuration.agenda[0]:
        if isinstance(event, Crash):
            per_option.append(_after(rules, board, event.process))
            continue
        assert isinstance(event, Delivery)
        message = event.messages[0]
        payload, vote = InTransit(message.receiver, message.sender, message.payload), message.payload
        if board.stale(payload):
            per_option.append(now)
            continue
        # It does not matter who cast a vote, because nobody votes twice.
        kind = message.receiver, (vote.round, vote.phase, vote.value)
        if kind not in found:
            found[kind] = _after(rules, board, payload)
        per_option.append(found[kind])
    return Valences(now, tuple(per_option), 1 + len(found))
