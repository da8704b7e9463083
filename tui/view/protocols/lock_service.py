"""The lock service: who has the lock, and whose entry the store holds."""

from collections.abc import Sequence
from typing import Any

from engine.model.day import TimeoutAction
from engine.protocols.middleware.lock_service import Lease
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter

CLIENT_STAGES = {
    "waiting": "still waiting",
    "holding": "has the lock",
    "written": "has written",
    "refused": "was refused",
    "stopped": "has stopped",
}
WITHOUT_TOKEN = {"grant": "the lock", "release": "returns it", "write": "writes an entry", "written": "done"}


class LockNarrator(DayNarrator):
    def action(self, deed: TimeoutAction) -> str:
        return f"token {deed.key.token} expires" if isinstance(deed.key, Lease) else deed.text

    def result(self, step: Step) -> str:
        writes: tuple[int, ...] = step.after.writes if step.process == self.machine.store else ()
        stale = writes[1:] and writes != step.before.writes and writes[-1] < writes[-2]
        return f"entry {writes[-1]} overwrites {writes[-2]}" if stale else ""

    def failure(self) -> DayCause | None:
        grants, writes, crashed = self._sent("grant"), self._sent("write"), self.day.run.now.crashed
        if self.goal == "no-overwrite" and len(writes) == 2 and not self.machine.fencing:
            old, new = (self.name(w.message.sender) for w in sorted(writes, key=lambda w: w.message.payload))
            if all(line.step for line in writes):
                return DayCause(
                    f"{old} had the older token and wrote first, so {new}'s newer entry stayed", writes
                )
        for notice in self._sent("expired") if self.goal == "no-overwrite" else ():
            client = notice.message.receiver
            if notice.step and all(line.message.sender != client for line in writes):
                text = f"“stop” reached {self.name(client)} in time, so the old entry was never written"
                return DayCause(text, [notice])
        if self.goal != "progress" or self.machine.lease or not grants:
            return None
        holder, returns = grants[0].message.receiver, self._sent("release")
        if holder not in crashed and any(p < self.machine.clients for p in crashed):
            text = f"{self.name(holder)}'s request arrived first, so {self.name(holder)} did not have to wait"
            return DayCause(text, grants[:1])
        if len(grants) == 1 or not returns:
            return None
        text = f"{self.name(holder)} had the lock first and returned it, so nobody was left waiting"
        return DayCause(text, returns[:1])

    def success(self) -> Evidence:
        if self.goal == "progress":
            return self._sent("grant")[-1:]
        expiries = [step for step in self.timeouts() if step.process == self.machine.lock]
        return [*expiries, *self._sent("write"), *filter(self.result, self.steps)]


class LockPresenter(Presenter):
    roles = {"lock": "{}", "held by": "held by {}"}
    columns = {
        "lock": ("status", "{}"),
        "token": ("token", "got token {}"),
        "held by": ("lock holder", "has lent the lock to {}"),
        "last token": ("last token", "last gave out token {}"),
        "queue": ("waiting", "has {} in the queue"),
        "last write": ("last write", "was last written with {}"),
        "highest": ("highest token", "has seen tokens up to {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        facts = super().facts(process, now)
        if process >= self.machine.clients:
            return facts
        stages = CLIENT_STAGES | {"waiting": "is waiting", "stopped": "stopped"}
        return facts | {"lock": stages[now.states[process].stage]}

    def narrator(self, couriers: bool) -> type[DayNarrator] | None:
        return None if couriers else LockNarrator

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        machine, state = self.machine, states[process]
        if process == machine.lock:
            return (f"lent to {machine.names[state.holder]}" if state.holder >= 0 else "the lock is free",)
        if process == machine.store:
            writers = [machine.names[p] for p in range(machine.clients) if states[p].token in state.writes[-1:]]
            last = writers or state.writes[-1:]
            return (f"has {last[0]}'s entry" if writers else f"has entry {last[0]}" if last else "is empty",)
        return (CLIENT_STAGES[state.stage],)

    def message_texts(self, payloads: Sequence[Any]) -> Sequence[str]:
        """Tokens are left out unless they matter."""
        if self.machine.lease or self.machine.fencing:
            return super().message_texts(payloads)
        return [WITHOUT_TOKEN.get(letter.what) or self.machine.message_text(letter) for letter in payloads]
