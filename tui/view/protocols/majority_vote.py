"""Voting computers: each one's output, and which ones are voted out."""

from typing import Any

from engine.util.grammar import upper
from levels.phrases import shown
from tui.view.draw.toned import Caption
from tui.view.stage.account import Account, Cause, score, tally
from tui.view.stage.presenter import Presenter, order_counts


class Computers(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        state = self.now.states[process]
        if state.outputs or not state.reading:
            return self.by_sender((p, output or "") for p, output in enumerate(state.outputs, 1))
        return ((f"was told {shown(state.reading)}", shown(state.reading)),)

    def reason(self, process: int) -> Caption:
        outputs = self.now.states[process].outputs
        if outputs and self.machine.majority(self.now.states[process]) is None:
            return "no majority; it", "no majority;"
        return (f"{tally(outputs)}, it", tally(outputs)) if outputs else ()

    def grounds(self, process: int) -> str:
        return f"is told {shown(self.sight.decided[process])}"

    def voted_out(self) -> tuple[int, ...]:
        if not self.followers or self.sight.viewers is not None or not self.sight.ahead.over:
            return ()
        return tuple(
            p for p in self.machine.voted_out(self.now.states[self.followers[0]]) if p in self.followers
        )

    def cause(self) -> Cause | None:
        machine = self.machine
        first = self.followers[0]
        state = self.now.states[first]
        order, out = machine.majority(state), machine.voted_out(state)
        if self.united:
            told = f"{self.idle}, so every computer is told"
            start = told if self.idle else "Every computer takes your message as"
            return Cause(first, f"{start} {shown(state.reading)}, and they all agree.")
        if order is None or not out:
            return None
        agree = self.names(*(p for p in machine.computers if p not in out))
        majority = f"{agree} still form a majority, {score(state.outputs, order)}"
        return Cause(out[0], upper(f"{majority}, and vote out {self.names(*out)}."))


class MajorityVotePresenter(Presenter):
    account = Computers
    columns = {
        "reading": ("reading", "read {}"),
        "outputs": ("outputs", "counts {}"),
        "votes out": ("votes out", "votes out {}"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        facts = super().facts(process, now)
        if "outputs" in facts:
            outputs = now.states[process].outputs
            silent = f", {outputs.count(None)} -" if None in outputs else ""
            facts["outputs"] = order_counts(outputs, spoken) + silent
        return facts
