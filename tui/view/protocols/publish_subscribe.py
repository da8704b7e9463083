"""Publish and subscribe: what each reader has read, and in which order."""

from typing import Any

from engine.model.day import DayMessage, TimeoutAction
from engine.protocols.middleware.pubsub.qos import Again, MessageId, Packet
from engine.util.grammar import join_names
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter

_BROKER = 0


def _needs(packet: Packet) -> list[MessageId]:
    """The last message of each publisher that must be read first, in causal order."""
    counts = ((p, count - (p == packet.publisher)) for p, count in enumerate(packet.stamp, 1))
    return [(p, count) for p, count in counts if count]


class PubSubNarrator(DayNarrator):
    """The last process is the reader who matters."""

    caption = "what they read today, in order"

    @property
    def _reader(self) -> int:
        return int(self.machine.processes - 1)

    @property
    def _pair(self) -> tuple[MessageId, MessageId]:
        """The two messages that the goal is about: a publisher's last two, or the question and its answer."""
        if self.goal == "fifo-order":
            return (1, self.machine.letters - 1), (1, self.machine.letters)
        return (1, 1), (self.machine.answerer, 1)

    def letter(self, line: DayMessage) -> str:
        packet = line.message.payload
        if packet.stamp:
            title: str = self.machine.title(packet.ident)
            needs = ", ".join(map(self.machine.title, _needs(packet)))
            return f"{title} after {needs}" if needs else title
        what = packet.what
        return what if what not in ("news", "subscribe") and len(self.machine.titled()) == 1 else ""

    def action(self, deed: TimeoutAction) -> str:
        own = "" if any(line.sent == deed.step for line in self._sent("news")) else deed.text
        return f"hears nothing from {self.name(deed.key.peer)}" if isinstance(deed.key, Again) else own

    def notes(self, process: int) -> tuple[str, ...] | None:
        titles = self.machine.reads(process, self.states[process]) or ()
        return tuple(title.replace("“", "").replace("”", "") for title in titles) or None

    def _read(self, step: Step) -> tuple[MessageId, ...]:
        return step.after.read[len(step.before.read) :] if step.process == self._reader else ()

    def result(self, step: Step) -> str:
        if step.process == self._reader:
            for packet in {*step.after.held} - {*step.before.held}:
                return f"holds back {self.machine.title(packet.ident)}"
        if self.goal == "at-most-once" and step in self._overtaking_release():
            return f"forgets {self.machine.title(step.payload.ident)}"
        titles = ", then ".join(map(self.machine.title, self._read(step)))
        return titles and f"reads {titles}" + (" again" if self._read(step)[0] in step.before.read else "")

    def turning_points(self) -> Evidence:
        """The notes below the chart already list what was read."""
        return [step for step in self.steps if self.result(step) and not self._read(step)]

    def _arrivals(self, process: int) -> list[Step]:
        return [s for s in self.steps if s.process == process and s.line and s.payload.what == "news"]

    def failure(self) -> DayCause | None:
        if self.goal == "at-most-once":
            return self._no_duplicate()
        if self.goal == "answer-unblocked" and self.machine.answerer:
            return self._not_blocked()
        if self.goal not in ("causal-order", "fifo-order"):
            return None
        judge = _BROKER if self.machine.ordering == "total" else self._reader
        both = [step for step in self._arrivals(judge) if step.payload.ident in self._pair]
        if tuple(step.payload.ident for step in both) != self._pair:
            return None
        first, second = map(self.machine.title, self._pair)
        so = "numbered" if judge == _BROKER else "read"
        text = f"{first} reached {self.name(judge)} before {second}, so they were {so} in the right order"
        late = [step for step in self.steps if step.line and step.line.fate == "late"]
        for step in (step for step in late if step.payload.ident == self._pair[0]):
            if self.goal == "causal-order" and step.process in (_BROKER, self.machine.answerer):
                who = self.name(self.machine.answerer)
                text = f"{who} cannot answer before he gets {first}, so your delay held up {second} as well"
            elif judge == _BROKER and step.process != _BROKER:
                text = f"{first} already had its number, so {self.name(step.process)} waited for it"
        return DayCause(text, [step.line for step in both])

    def _not_blocked(self) -> DayCause | None:
        name, title, reader = self.name(self._reader), self.machine.title, self.states[self._reader]
        question, answer = self._pair
        lost = [line for line in self.day.lines if line.fate == "captured"]
        if question not in reader.read:
            return DayCause(f"{name} must get the question too, but {title(question)} never arrived", lost)
        arrival = next((step for step in self._arrivals(self._reader) if step.payload.ident == answer), None)
        if arrival is None:
            return DayCause(f"{title(answer)} never reached {name}, so there was nothing to hold back", lost)
        needs = join_names([title(each) for each in _needs(arrival.payload)]) or "no other letter"
        return DayCause(
            f"{title(answer)} had to wait only for {needs}, so {name} could read it", [arrival.line]
        )

    def _no_duplicate(self) -> DayCause | None:
        handshake = self._sent("release")
        for process in (self._reader, _BROKER):
            arrivals = self._arrivals(process)
            if len(arrivals) > len({step.payload.ident for step in arrivals}) and handshake:
                text = f"the second copy reached {self.name(process)} before “release”, so it was ignored"
                return DayCause(text, [arrivals[-1].line])
        receipts = self._sent("received", "receipt")
        copies = [(line.message.receiver, line.message.payload.ident) for line in self._sent("news")]
        if receipts and all(line.fate == "arrives" for line in receipts) and len({*copies}) == len(copies):
            return DayCause("each copy was confirmed in time, so nobody sent it again", receipts)
        return None

    def _overtaking_release(self) -> Evidence:
        """The first “release” that overtakes a copy of its news, and the step that forgets the news."""
        for step in self.steps:
            if step.line and step.payload.what == "release":
                copies = (c for c in self._arrivals(step.process) if c.payload.ident == step.payload.ident)
                if any(c.line and c.line.number < step.line.number and c.number > step.number for c in copies):
                    return step.line, step
        return ()

    def success(self) -> Evidence:
        readings = [step for step in self.steps if self._read(step)]
        if self.goal == "at-most-once":
            return [*readings, *self._overtaking_release()]
        if self.goal == "answer-unblocked":
            answers = (
                step.line for step in self._arrivals(self._reader) if step.payload.ident == self._pair[1]
            )
            return [*answers, *(line for line in self.day.lines if line.fate == "captured")]
        return [step for step in readings if {*self._read(step)} & {*self._pair}]


class PubSubPresenter(Presenter):
    def narrator(self, couriers: bool) -> type[DayNarrator] | None:
        return None if couriers else PubSubNarrator

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        return () if self.machine.reads(process, states[process]) is None else None
