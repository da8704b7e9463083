"""Remote calls: requests, payments and receipts, in a day and at the gate."""

from typing import Any

from engine.model.day import TimeoutAction
from engine.protocols.middleware.remote_call import CLIENT, DEBIT, SERVER
from engine.util.grammar import quantity, upper
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter
from tui.view.stage.visibility import Visibility, VisibleMessage


class RemoteCallNarrator(DayNarrator):
    def action(self, deed: TimeoutAction) -> str:
        return "gets no receipt in time" if deed.process == CLIENT else deed.text

    @property
    def _work(self) -> list[Step]:
        return [step for step in self.steps if step.process == SERVER]

    @property
    def _payments(self) -> list[Step]:
        return [step for step in self._work if step.after.debits != step.before.debits]

    @property
    def _duplicates(self) -> list[Step]:
        return [step for step in self._work if step.line and step.before.table]

    def failure(self) -> DayCause | None:
        client, server = self.name(CLIENT), self.name(SERVER)
        if len(self._payments) != 1:
            return None
        if self._duplicates:
            return DayCause(
                f"{server} found the repeated request on his list, so he paid only once", self._duplicates
            )
        requests = [line for line in self.day.lines if line.message.sender == CLIENT]
        if next((step.line for step in self._work if step.line), None) in requests[1:2]:
            text = f"{server} had not acted on the first request, so the second was new and he paid once"
            return DayCause(text, self._payments)
        receipts = [step.line for step in self.steps if step.process == CLIENT and step.line]
        if len(requests) == 1 and receipts and self.machine.table and not self.states[SERVER].table:
            text = f"{server} has no record of paying, but {client} had its receipt and never asked again"
            return DayCause(text, receipts)
        if len(requests) == 1 and receipts and all(line.fate == "arrives" for line in self.day.lines):
            text = f"{server} paid once and his receipt came in time, so {client} never asked again"
            return DayCause(text, [*self._payments, *receipts])
        return None

    def success(self) -> Evidence:
        return self._payments or [*self._work[:1], *self._duplicates]


class RemoteCallPresenter(Presenter):
    roles = {"calls": "{}"}
    columns = {
        "receipts": ("receipts", "has {} receipts"),
        "calls": ("progress", "is {}"),
        "account": ("balance", "shows a balance of {}"),
        "list": ("requests noted", "has noted request {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        facts, state = super().facts(process, now), now.states[process]
        calling = process == CLIENT and state.request <= self.machine.requests
        return facts | {"calls": f"on try {state.tries} of {self.machine.tries}"} if calling else facts

    def narrator(self, couriers: bool) -> type[DayNarrator] | None:
        return RemoteCallNarrator if self.machine.requests == 1 and not couriers else None

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        state = states[process]
        if self.machine.requests != 1:
            receipts = (
                f"has {quantity(len(state.receipts), 'receipt', in_words=True)}" if process == CLIENT else ""
            )
            return (receipts or _paid(state),)
        if process == SERVER:
            return _paid(state), "his list says “paid”" if state.table else "has no record of it"
        return ("has a receipt" if state.receipts else "has no receipt",)

    def work(self, step: Step) -> str:
        if step.process != SERVER or not step.line:
            return ""
        before, after = step.before, step.after
        done = {f"pays {DEBIT}": after.debits != before.debits, "writes it down": after.table != before.table}
        known = "finds it on his list" if before.table else "is already working on it"
        return ", ".join(what for what, changed in done.items() if changed) or known

    def ending(self, sight: Visibility) -> str:
        ordered, paid = DEBIT * self.machine.requests, DEBIT * sum(sight.run.now.states[SERVER].debits)
        return f"{upper(sight.name(CLIENT))} ordered {ordered} gold, and {sight.name(SERVER)} paid out {paid}."

    def cause(self, sight: Visibility) -> tuple[str, set[tuple[int, int, int]]]:
        clerk, bank = sight.name(CLIENT), sight.name(SERVER)
        requests = [each for each in sight.visible_messages if each.sender == CLIENT]
        arrived = [each for each in requests if each.state != "captured"]
        receipts = [
            each for each in sight.visible_messages if each.sender == SERVER and each.state != "captured"
        ]
        text, letters = "", list[VisibleMessage]()
        if sight.run.now.states[SERVER].debits != (1,):
            pass
        elif arrived[1:]:
            text, letters = (
                f"{upper(bank)} recognised the repeated request, and paid only {DEBIT}.",
                arrived[-1:],
            )
        elif requests[0].state == "captured":
            text = f"{upper(bank)} never saw the captured request, so it paid only for the repeated one."
            letters = [requests[0], *arrived]
        elif receipts and not requests[1:]:
            text, letters = (
                f"The receipt arrived, so {clerk} never asked again and {bank} paid only once.",
                receipts,
            )
        return text, {(max(each.round, each.arrived), each.sender, each.receiver) for each in letters}


def _paid(server: Any) -> str:
    return f"has paid {DEBIT * sum(server.debits) or 'nothing'}"
