"""PBFT: views, primaries and executed requests, in a running cluster and in a day."""

from collections import Counter
from collections.abc import Iterator, Sequence
from enum import Enum
from itertools import combinations
from typing import Any

from engine.model.cluster.moment import Change
from engine.model.day import DayMessage, TimeoutAction
from engine.protocols.pbft.machine import LivePbft, requests_text
from engine.protocols.pbft.messages import Commit, NewView, Prepare, PrePrepare, Replica, ViewChange, executed
from engine.util.grammar import number_word
from tui.view.draw.lines import InkLine, Span
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter
from tui.view.war_room.details import WRITES, Claim, ClientWrite, Details, Look


class PbftSentence(Enum):
    # Events.
    PREPARES = "{who} prepares {request} as number {number}."
    COMMITS = "{who} commits {request} as number {number}, with {votes} votes."
    EXECUTES = "{who} executes {entries}."
    LEAVES = "{who} gives up on its view, and asks for view {view}."
    HIDES = "{who} asks for view {view}, but does not report what it has prepared."
    TAKES_OVER = "{who} takes over as the primary of view {view}."
    # The situation on one side.
    NO_QUORUM = "{who} cannot commit a new write: that takes {needed} replicas."
    ASKS = "{who:asks|ask} for view {view}. Its primary {whom} has {votes} of {needed} votes for it."
    ABSENT = "{who:asks|ask} for view {view}, but cannot reach its primary {whom}."
    AWAITS = "{who:waits|wait} for a new-view message from {whom}, the primary of view {view}."
    TOLD_APART = "The primary {who} gave {whom} different requests as number {number}."
    UNAWARE = "The request {request} is committed, but {who:does|do} not know that."
    WAITS = "{who:waits|wait} for {request}. A backup that times out asks for the next view."
    GONE = "The primary {who} is out of reach, but {whom:has|have} no pending request."
    IDLE = "{who} is the primary of view {view}. {whom:has|have} no pending request."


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

    def fields(self, process: int, value: Any) -> dict[str, Any]:
        fields, slot = super().fields(process, value), "{2} as {1} in view {0}".format
        if "backed" in fields:
            for key in ("proposed", "backed", "prepared"):
                fields[key] = [slot(*vote) for vote in sorted(fields[key])]
            for key in ("prepares", "commits"):
                fields[key] = [f"{self.model.name(p)}: {slot(*vote)}" for vote, p in sorted(fields[key])]
        return fields

    def badge(self, payload: Any) -> Span:
        kind, style = super().badge(payload)
        return f"{kind} {getattr(payload, 'request', '')}".strip(), style

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        return len(self.moment.running(side)) >= self.pbft.quorum

    @property
    def _loyal(self) -> dict[int, Replica]:
        """No claim rests on a traitor's state, which need not match what the traitor sends."""
        return {p: state for p, state in enumerate(self.states) if p not in self.moment.now.traitors}

    def _is_committed(self, request: str) -> bool:
        """Whether so many loyal replicas prepared it in one view that later views keep it (section 4.2)."""
        loyal, faults = self._loyal.values(), self.pbft.faults
        prepared = Counter(each for state in loyal for each in state.prepared if each[2] == request)
        enough = max(prepared.values(), default=0) + faults > (len(self.states) + faults) // 2
        return enough or any(request in dict(state.committed).values() for state in loyal)

    def writes(self) -> Sequence[ClientWrite]:
        """Unconfirmed writes come last. The rest are ordered by how many others their first replica knew."""
        taken = sorted((state.known.index(each), each) for state in self.states for each in state.taken)
        found = map(self._write, (*self.pbft.requests, *(request for _, request in taken)))
        return sorted(found, key=lambda write: write.status != "confirmed")[-WRITES:]

    def _write(self, request: str) -> ClientWrite:
        """Two replies match if both replicas executed the same requests before this one."""
        orders = [executed(state.committed) for state in self._loyal.values()]
        replies = Counter(order[: order.index(request)] for order in orders if request in order)
        if (missing := self.pbft.faults + 1 - max(replies.values(), default=0)) <= 0:
            return ClientWrite(request, "confirmed")
        if missing > len(orders) - replies.total():
            return ClientWrite(request, "lost", "too few loyal replies can match")
        return ClientWrite(request, "waiting", "but committed" if self._is_committed(request) else "")

    def events(self, change: Change) -> Iterator[Claim]:
        _, who, before, after = change
        if who not in self._loyal:
            return
        for view, _, report in (each for each in after.changes - before.changes if each[1] == who):
            yield self.say(
                PbftSentence.HIDES if before.prepared and not report else PbftSentence.LEAVES,
                who=who,
                view=view,
            )
        if self.pbft.current_leader({who: after}) == who and (after.view > before.view or not before.active):
            yield self.say(PbftSentence.TAKES_OVER, who=who, view=after.view)
        if commits := {*after.committed} - {*before.committed}:
            number, request = min(commits)
            votes = sum(key == (after.view, number, request) for key, _ in after.commits)
            yield self.say(PbftSentence.COMMITS, who=who, request=request, number=number, votes=votes)
        elif prepared := after.prepared - before.prepared:
            _, number, request = min(prepared)
            yield self.say(PbftSentence.PREPARES, who=who, request=request, number=number)
        if done := executed(after.committed)[len(executed(before.committed)) :]:
            yield self.say(PbftSentence.EXECUTES, who=who, entries=done)

    def stories(self, side: tuple[int, ...]) -> Iterator[str]:
        up = self.moment.running(side)
        if up and not self.has_quorum(side):
            yield self.say(PbftSentence.NO_QUORUM, who=tuple(up), needed=self.pbft.quorum)
        elif loyal := {p: state for p, state in self._loyal.items() if p in up}:
            yield self._latest_view(max(state.view for state in loyal.values()), loyal, up)

    def _latest_view(self, view: int, loyal: dict[int, Replica], up: dict[int, Replica]) -> Claim:
        primary = self.pbft.primary(view)
        if who := tuple(p for p, state in loyal.items() if state.view == view and not state.active):
            if primary not in loyal or (loyal[primary].view == view and loyal[primary].active):
                return self.say(
                    PbftSentence.AWAITS if primary in up else PbftSentence.ABSENT,
                    who=who,
                    view=view,
                    whom=primary,
                )
            votes = sum(asked == view for asked, _, _ in loyal[primary].changes)
            return self.say(
                PbftSentence.ASKS, who=who, view=view, whom=primary, votes=votes, needed=self.pbft.quorum
            )
        request = next((each for state in loyal.values() for each in self.pbft.waiting_for(state)), None)
        if request is None:
            return self.say(
                PbftSentence.IDLE if primary in up else PbftSentence.GONE,
                who=primary,
                view=view,
                whom=(*loyal,),
            )
        told = sorted((p, *key[1:]) for p, state in loyal.items() for key in state.proposed if key[0] == view)
        for (p, number, ours), (q, same, theirs) in combinations(told, 2):
            if number == same and ours != theirs:
                return self.say(PbftSentence.TOLD_APART, who=primary, whom=(p, q), number=number)
        who = tuple(p for p, state in loyal.items() if request in self.pbft.waiting_for(state))
        unaware = tuple(p for p in who if request not in dict(loyal[p].committed).values())
        if unaware and self._is_committed(request):
            return self.say(PbftSentence.UNAWARE, who=unaware, request=request)
        return self.say(PbftSentence.WAITS, who=who, request=request)


class PbftNarrator(DayNarrator):
    def letter(self, line: DayMessage) -> str:
        match line.message.payload:
            case PrePrepare(_, number, request):
                return f"proposes {request} as entry {number}"
            case Prepare(_, number, request):
                return f"prepare {request} as entry {number}"
            case Commit(_, number, request):
                return f"commit {request} as entry {number}"
            case ViewChange(view):
                return f"asks for {self.name(self.machine.primary(view))} as leader"
            case NewView():
                return "takes over as leader"
        return ""

    def action(self, deed: TimeoutAction) -> str:
        return "has waited too long"

    def notes(self, process: int) -> tuple[str, ...] | None:
        state = self.states[process]
        if process in self.day.run.now.traitors:
            return ()
        if self.goal != "office":
            return tuple(f"entry {at} is {request}" for at, request in state.committed) or ("has no entry",)
        leader = self.machine.primary(state.view)
        if leader == process and state.active:
            return ("leads",)
        return (f"{'follows' if state.active else 'wants'} {self.name(leader)}",)

    def failure(self) -> DayCause | None:
        quorum = number_word(self.machine.quorum)
        if self.goal == "office":
            asking = self._sent(ViewChange)
            senders = {line.message.sender for line in asking}
            if not asking and self.machine.views > 1 and all(state.committed for state in self.states):
                text = "everybody got enough commits in time, so nobody asked for a new leader"
                return DayCause(text, self._sent(Commit))
            if 0 < len(senders) < self.machine.quorum:
                return DayCause(
                    f"only {self.names(sorted(senders))} asked for a new leader, and it takes {quorum}", asking
                )
        if self.goal != "agreement":
            return None
        backers: dict[tuple[int, str], list[DayMessage]] = {}
        for line in self._sent(PrePrepare, Prepare):
            backers.setdefault((line.message.payload.number, line.message.payload.request), []).append(line)
        for (number, request), lines in backers.items():
            senders = {line.message.sender for line in lines}
            if len(senders) < self.machine.quorum and sum(at == number for at, _ in backers) > 1:
                names = self.names(sorted(senders))
                return DayCause(
                    f"only {names} backed {request} as entry {number}, and it takes {quorum}", lines
                )
        return None

    def success(self) -> Evidence:
        return self._sent(NewView)


class PbftPresenter(Presenter):
    columns = {
        "view": ("view", "is in view {}"),
        "prepared": ("prepared", "has prepared {}"),
        "committed": ("committed", "has committed {}"),
    }

    def narrator(self, couriers: bool) -> type[DayNarrator]:
        return DayNarrator if couriers else PbftNarrator

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        state = now.states[process]
        return super().facts(process, now) | ({} if state.active else {"view": f"change to {state.view}"})

    def notes(self, state: Any) -> Notes:
        """The view and the ledger share the first line, which is often the only one that fits."""
        ledger = _slots(dict(state.committed))
        prepared = f"prepared: {_slots({number: request for _, number, request in sorted(state.prepared)})}"
        if state.active:
            return f"view {state.view}: {ledger}", prepared
        return f"wants view {state.view}", f"has {ledger}", prepared


def _slots(requests: dict[int, str]) -> str:
    """A row of requests. If it has gaps, each request gets its slot number: "r2 at 2"."""
    if max(requests, default=0) == len(requests):
        return requests_text(requests)
    return ", ".join(f"{requests_text({1: request})} at {at}" for at, request in sorted(requests.items()))
