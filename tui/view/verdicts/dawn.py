"""Why a decision is wrong in one world: the order that it disobeys, or the general who does the opposite."""

from dataclasses import dataclass
from typing import Any

from engine.model.ballot import Ballot
from engine.model.orders import ORDERS
from engine.model.run import Run
from levels.phrases import join_names, number_word, order_of, shown
from levels.stage.deeds import decision_text
from tui.view.stages.panels.visibility import Visibility, VisibleMessage, decisions_of

_BOTH_ORDERS = ("has seen both orders, so he ", "saw both orders, ", "saw both, ")


def inbox(sight: Visibility, general: int) -> list[VisibleMessage]:
    return [letter for letter in sight.messages_to.get(general, ()) if letter.state == "sent"]


@dataclass(frozen=True)
class Dawning:
    """A finished `world` that fits the letters in `sight`, and the general's decision in it."""

    sight: Visibility
    general: int
    world: Run[Any]
    order: str

    @property
    def witness(self) -> int:
        """A loyal general who shows that the decision is wrong: if possible, the commander."""
        if self.sight.has_commander and 0 not in self.world.now.traitors and self.meant != self.order:
            return 0
        others = (p for p in self.sight.processes if p != self.general and (p or not self.sight.has_commander))
        return next((p for p in others if self.decision(p) not in ("", self.order)), self.general)

    def cause(self) -> str:
        """Why the decision is wrong, as a clause."""
        name, now, witness = self.sight.name, self.world.now, self.witness
        traitors = join_names([name(p) for p in sorted(now.traitors)])
        did = decision_text(self.sight.model, now, self.general, self.order)
        if witness == self.general:
            return f"you {did}"
        if witness or not self.sight.has_commander:
            lied = f"{traitors} lied, and " if traitors else ""
            does = f"{self.decision(witness)}s" if self.decision(witness) in ORDERS else "decides otherwise"
            return f"{lied}the loyal {name(witness)} {self.why(witness)[0]}{does}: you {did}"
        if read := self.misread(0):
            return f"{name(0)} meant {shown(self.meant)}, but to you his word for it reads {shown(read)}"
        lied = f"{traitors or 'nobody'} lied"
        return f"{lied}, and you disobeyed the loyal {name(0)}, who really ordered {shown(self.meant)}"

    @property
    def meant(self) -> str:
        model: Any = self.world.model
        return str(model.inputs[0])

    def decision(self, process: int) -> str:
        return decisions_of(self.sight.model, self.world.now)[process]

    def ballot(self, process: int) -> Ballot | None:
        ballots = self.sight.model.machine.ballots(process, self.world.now.states[process])
        counted = ballots and self.sight.has_commander and ballots[0].result == self.decision(process)
        return ballots[0] if counted else None

    def why(self, process: int) -> tuple[str, ...]:
        """What a general's decision rests on, as the start of a sentence, of a label and of any shorter one."""
        if ballot := self.ballot(process):
            won, lost = (count := ballot.votes.count(ballot.result)), len(ballot.votes) - count
            if ballot.tie and won == 1:
                return _BOTH_ORDERS
            if ballot.tie:
                return "counts a tie, so he ", f"{won} : {lost} tie, "
            score = f"{number_word(won)} to {number_word(lost) if lost else 'none'}"
            return f"counts {score} for {shown(ballot.result)}, so he ", f"{won} : {lost}, "
        held = {chain.written for chain in getattr(self.world.now.states[process], "held", ())}
        if len(held) == 1:
            only = shown(held.pop())
            return f"has seen only {only}, so he ", f"saw only {only}, "
        return _BOTH_ORDERS if held else ("", "")

    def sent(self, sender: int) -> str:
        """The order in a general's first letter to the player, as he wrote it."""
        sent = (e for e in self.world.journal if (e.kind, e.process, e.peer) == ("sent", sender, self.general))
        return next((order_of(entry.payload) for entry in sent), "")

    def misread(self, sender: int) -> str:
        """How the player reads a loyal general's first letter, if that is not what he wrote; else ""."""
        read = next((t.order for t in inbox(self.sight, self.general) if t.sender == sender), "")
        return read if sender not in self.world.now.traitors and self.sent(sender) not in ("", read) else ""
