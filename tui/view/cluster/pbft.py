"""PBFT in the picture of a cluster: primaries and views, the executed requests, and view changes."""

from collections.abc import Iterator
from typing import Any

from engine.grammar import join_names, with_verb
from engine.protocols.pbft.machine import LivePbft
from engine.protocols.pbft.properties import executed
from tui.view.cluster.details import Details, Look
from tui.view.panels.lines import InkLine, Span


class PbftDetails(Details):
    @property
    def pbft(self) -> LivePbft:
        assert isinstance(self.model.machine, LivePbft)
        return self.model.machine

    def look(self, process: int) -> Look:
        state = self.states[process]
        if not state.active:
            return Look("waiting", f"for view {state.view}", "network")
        primary = process == self.pbft.primary(state.view)
        return Look("primary" if primary else "backup", f"view {state.view}", "gold" if primary else "plain")

    def row(self, process: int) -> InkLine:
        state = self.states[process]
        done = [(f"{request} ", "loyal bold") for request in executed(state.committed)]
        return (*done, *((f"({request}) ", "plain") for request in self.pbft.waiting_for(state)))

    def legend(self) -> str:
        return "Requests in the order executed; ( ) = not executed yet"

    def badge(self, payload: Any) -> Span:
        kind, style = super().badge(payload)
        return f"{kind} {getattr(payload, 'request', '')}".strip(), style

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        return len(self.moment.running(side)) >= self.pbft.quorum

    def stories(self, side: tuple[int, ...]) -> Iterator[str]:
        up, needed = self.moment.running(side), self.pbft.quorum
        if not up:
            return
        view, leader = max(state.view for state in up.values()), self.pbft.current_leader(up)
        asking = [p for p, state in up.items() if not state.active and state.view == view]
        waiting = {p: requests for p, state in up.items() if (requests := self.pbft.waiting_for(state))}
        if not self.has_quorum(side):
            yield f"{join_names(self.named(up))} cannot commit anything: that takes {needed} replicas."
        elif asking:
            asks, name = with_verb(self.named(asking), "asks", "ask"), self.model.name(self.pbft.primary(view))
            content = len(asking) < needed and not waiting.keys() - {*asking, *self.moment.now.traitors}
            yield (
                f"{asks} for {name} as the new primary (view {view}). That takes {needed} replicas"
                + (", but the others agree on one order and see no fault." if content else ".")
            )
        elif waiting:
            what = join_names(sorted({requests[0] for requests in waiting.values()}))
            waits = with_verb(self.named(waiting), "waits", "wait")
            yield f"{waits} for {what} to commit. A timeout starts a view change."
        elif leader is None:
            yield "The primary is gone, but the backups only notice when a client sends a request."
        else:
            yield f"{self.model.name(leader)} is the primary of view {view}. Every request is executed."
