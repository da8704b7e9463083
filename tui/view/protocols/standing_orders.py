"""What the picture of a cluster says about a player's standing orders."""

from dataclasses import dataclass
from typing import Any

from engine.checker.live.cards import BELL, WAKE, LiveCards
from engine.language.setup import Payload
from engine.model.journal import Entry
from tui.view.draw.lines import InkLine, Span
from tui.view.war_room.details import Details, Look


@dataclass(frozen=True)
class OrdersDetails(Details):
    @property
    def while_unbroken(self) -> str:
        if self._is_over and self._missed:
            return "× goal missed"
        return "known to fail" if self._machine.broken else "nothing broken yet"

    @property
    def _is_over(self) -> bool:
        moment = self.moment
        return bool(moment.time or moment.pokes) and not (moment.flights or moment.timers or moment.now.crashed)

    @property
    def _missed(self) -> list[str]:
        """What has gone wrong, if the run ends here."""
        return [
            each.why for each in self._machine.final_verdicts(self.model, self.moment.now) if not each.holds
        ]

    @property
    def _machine(self) -> LiveCards:
        assert isinstance(self.model.machine, LiveCards)
        return self.model.machine

    def look(self, process: int) -> Look:
        setup, round_ = self._machine.setup, self.states[process].round
        note = "dawn" if round_ > setup.rounds else f"round {round_}" if round_ else ""
        note = "asleep" if self.states[process].asleep else note
        role = setup.cast[name := self._machine.names[process]]
        return Look(
            role if role != name.lower() else "", note if process not in self.moment.now.traitors else ""
        )

    def row(self, process: int) -> InkLine:
        """The variables that are neither empty nor zero. The State panel has them all."""
        spans: list[Span] = []
        state = self.states[process]
        for (name, text), value in zip(self._machine.facts(process, state), state.variables, strict=True):
            if any(value) if isinstance(value, tuple) else value:
                spans += (f"{name}: ", "muted"), (f"{text}  ", "plain")
        return tuple(spans)

    def fields(self, process: int, value: Any) -> dict[str, Any]:
        """What the level names, without the cluster's own bookkeeping."""
        if isinstance(value, Payload):
            return {"letter": self._machine.words(value)}
        waiting = ", ".join(self._machine.words(each.payload) for each in value.held)
        extra = {"now": self.look(process).note, "to send next round": waiting, "error": value.error}
        variables = {name.replace("_", " "): text for name, text in self.facts(process).items()}
        return variables | {name: text for name, text in extra.items() if text}

    def story(self) -> str:
        moment, broken = self.moment, self._machine.broken
        if not (moment.time or moment.pokes):
            if broken:
                return f"These very orders have already been broken: {broken} A calm run may not show it."
            return "These are your orders, live. You can do more to them here than tonight's enemy can."
        if not self._is_over:
            return super().story()
        failures = [each.why for each in moment.violations] + self._missed
        met = "This one run has met every goal" + (", but another has broken these orders" if broken else "")
        return f"Nothing is left to happen. {failures[0] if failures else f'{met}.'}"

    def event_story(self, entry: Entry) -> str:
        if entry.kind != "timeout":
            return super().event_story(entry)
        name = self.model.name(entry.process)
        stories = {BELL: f"A round ends for {name}.", WAKE: f"{name} begins."}
        return stories.get(entry.payload, f"{name}'s timer runs out.")
