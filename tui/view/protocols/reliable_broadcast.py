"""Reliable broadcast. Only loyal generals are described: a traitor's state does not show what it sent."""

from collections.abc import Iterator, Sequence
from enum import Enum
from typing import Any, Final

from engine.model.cluster.moment import Change
from engine.model.orders import ORDERS
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from engine.util.grammar import number_word
from levels.phrases import shown
from tui.view.draw.lines import InkLine
from tui.view.draw.toned import Caption
from tui.view.stage.account import Account, Cause
from tui.view.stage.presenter import Presenter, order_counts
from tui.view.war_room.details import Claim, Details, Look


class BroadcastSentence(Enum):
    TOLD = "{who} got {order} from the commander."
    ECHO_QUORUM = "{who} got ready after {echoes} echoes of {order}."
    JOINED = "{who} followed {whom} in getting ready for {order}."
    READY_QUORUM = "{who} delivered {order} after “ready” from {whom}."
    RETURNED = "{who} restarted, having delivered {order}."

    ECHOED = "{who:has|have} echoed {order}."
    READY = "{who:is|are} ready for {order}."
    DELIVERED = "{who:has|have} delivered {order}."
    NO_ORDER = "{who:has|have} no order."
    STUCK = "{who:has|have} not delivered, with nothing left to receive."


_STAGES: Final = {
    "delivered": BroadcastSentence.DELIVERED,
    "readied": BroadcastSentence.READY,
    "echoed": BroadcastSentence.ECHOED,
}
"""The fields of a state that hold an order, from the last stage to the first."""


class BroadcastDetails(Details):
    def look(self, process: int) -> Look:
        if process in self.moment.now.traitors:
            return Look("traitor")
        order = self.states[process].delivered
        return Look("delivered", shown(order), "loyal") if order else super().look(process)

    def row(self, process: int) -> InkLine:
        return super().row(process) if self.facts(process) else (("can send anything", "muted"),)

    def facts(self, process: int) -> dict[str, str]:
        return {} if process in self.moment.now.traitors else super().facts(process)

    def events(self, change: Change) -> Iterator[Claim]:
        _, who, before, after = change
        stage = next((each for each in _STAGES if getattr(before, each) != getattr(after, each)), None)
        if stage is None or who in self.moment.now.traitors:
            return
        order = getattr(after, stage)
        kind = {
            "delivered": BroadcastSentence.READY_QUORUM,
            "readied": BroadcastSentence.ECHO_QUORUM,
            "echoed": BroadcastSentence.TOLD,
        }[stage]
        ready = tuple(p for p, said in after.readies if said == order)
        if stage == "readied" and len(after.readies) > len(before.readies) + 1:
            kind, ready = BroadcastSentence.JOINED, tuple(p for p in ready if p != who)
        echoes = sum(said == order for _, said in after.echoes)
        yield self.say(kind, who=who, order=order.upper(), whom=ready, echoes=echoes)

    def news(self) -> Sequence[Claim]:
        """Agreement ignores crashed generals, so a restart can break it without changing any state."""
        restarted = self.moment.just_broken and (entry := self.moment.events[-1][1]).kind == "restarted"
        if restarted and (order := self.states[entry.process].delivered):
            return [self.say(BroadcastSentence.RETURNED, who=entry.process, order=order.upper())]
        return super().news()

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        assert isinstance(self.model.machine, ReliableBroadcast)
        return len(self.moment.running(side)) >= self.model.machine.echoes

    def stories(self, side: tuple[int, ...]) -> Iterator[Claim]:
        """Who is stuck on one side, or else the furthest stage that its loyal generals have reached."""
        now = self.moment.now
        loyal = {p: state for p, state in self.moment.running(side).items() if p not in now.traitors}
        stage = next((each for each in _STAGES if any(getattr(own, each) for own in loyal.values())), "")
        waiting = tuple(p for p, state in loyal.items() if not state.delivered)
        if waiting and all(m.receiver not in side or m.serial in self.moment.lost for m in now.wire):
            yield self.say(BroadcastSentence.STUCK, who=waiting)
        elif stage:
            for order in ORDERS:
                if who := tuple(p for p, state in loyal.items() if getattr(state, stage) == order):
                    yield self.say(_STAGES[stage], who=who, order=order.upper())
        elif waiting:
            yield self.say(BroadcastSentence.NO_ORDER, who=waiting)


class Broadcast(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        state = self.now.states[process]
        kinds = {"echo": state.echoes, "ready": state.readies}
        return tuple(self._line(what, votes) for what, votes in kinds.items() if votes)

    def _line(self, what: str, votes: tuple[tuple[int, str], ...]) -> Caption:
        """Only matching messages count, so this lists those for the leading order."""
        order, senders = _leading(votes)
        return *self.listing(f"{what} {shown(order)}", senders, {})[:-1], f"{len(senders)} {what}"

    def reason(self, process: int) -> Caption:
        ready = len(_leading(self.now.states[process].readies)[1])
        return f"{ready} ready, so he", f"{ready} ready,"

    def story(self) -> str:
        kinds = {
            getattr(getattr(c.option(None).action, "payload", None), "kind", "") for c in self.sight.scene.batch
        }
        return (
            "Enough echoes have reached you. The others now expect your “ready”." if kinds == {"ready"} else ""
        )

    def cause(self) -> Cause | None:
        if not self.united:
            return None
        machine = self.machine
        states, first = self.now.states, self.followers[0]
        if self.now.decisions[first] is None:
            kind = "readies" if any(states[p].readied for p in self.followers) else "echoes"
            counts = {p: len(_leading(getattr(states[p], kind))[1]) for p in self.followers}
            best, needed = max(counts, key=counts.__getitem__), number_word(getattr(machine, kind))
            does, what = ("acts", "“ready” messages") if kind == "readies" else ("gets ready", "echoes")
            has = f"more than {number_word(counts[best])}" if counts[best] else "any"
            return Cause(best, f"Nobody {does}: that takes {needed} matching {what}, and nobody has {has}.")
        if self.idle:
            return Cause(
                first, f"{self.idle}, so everyone hears “ready” {number_word(machine.readies)} times and acts."
            )
        process = self.lies[-1].receiver if self.lies else first
        others = self.names(*(p for p in _leading(states[process].readies)[1] if p != process))
        return Cause(
            process, f"{self.names(process)} acts too: he hears “ready” from {others}, and counts his own."
        )


def _leading(votes: tuple[tuple[int, str], ...]) -> tuple[str, list[int]]:
    """The order with the most votes, and their senders."""
    return max(
        ((order, [p for p, vote in votes if vote == order]) for order in ORDERS), key=lambda o: len(o[1])
    )


class BroadcastPresenter(Presenter):
    roles = {"ready for": "ready"}
    account = Broadcast
    columns = {
        "heard": ("was told", "was told {}"),
        "echoes": ("echoes", "has {} echoes"),
        "ready for": ("ready for", "is ready for {}"),
        "readies": ("ready notes", "has {} ready notes"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        state = now.states[process]
        votes = {"echoes": state.echoes, "readies": state.readies}
        counts = {name: order_counts([order for _, order in each], spoken) for name, each in votes.items()}
        return super().facts(process, now) | counts
