"""Ricart-Agrawala: who waits for whose reply."""

from typing import Any

from engine.model.day import DayMessage
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.protocols.lamport_mutex import MutexPresenter
from tui.view.stage.presenter import Notes


class MutexNarrator(DayNarrator):
    """Ricart-Agrawala, when everybody crosses once."""

    def letter(self, line: DayMessage) -> str:
        return "may I cross?" if line.message.payload.what == "request" else "go ahead"

    def notes(self, process: int) -> tuple[str, ...] | None:
        state = self.states[process]
        if state.stage != "waiting":
            return None
        missing = [p for p in range(self.machine.processes) if p != process and p not in state.replies]
        return (f"waits for {self.names([p for p in missing if p in self.day.run.now.crashed] or missing)}",)

    def failure(self) -> DayCause | None:
        if self.goal != "progress":
            return None
        crashed = self.day.run.now.crashed
        replies = self._sent("reply")
        if not crashed:
            return DayCause("nobody crashed, so even the last in line got every reply", replies[-1:])
        text = f"{self.names(crashed)} had replied to everybody before the crash, so nobody was left waiting"
        return DayCause(text, [line for line in replies if line.message.sender in crashed])

    def success(self) -> Evidence:
        down = self.day.run.now.crashed
        return [
            line
            for line in self._sent("request")
            if line.message.receiver in down
            and self.states[line.message.sender].stage == "waiting"
            and line.message.receiver not in self.states[line.message.sender].replies
        ][:1]


class RicartAgrawalaPresenter(MutexPresenter):
    def narrator(self, couriers: bool) -> type[DayNarrator] | None:
        return MutexNarrator if self.machine.entries == 1 and not couriers else None

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        state = states[process]
        if self.machine.entries != 1:
            return None
        if state.stage == "waiting":
            return "still waiting", f"{len(state.replies)} of {self.machine.processes - 1} replies"
        if state.stage == "away":
            return ("has crossed" if state.entered else "has not asked yet",)
        return ("is on the bridge",)
