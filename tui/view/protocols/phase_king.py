"""Phase king: the votes of each reign, and who obeys the king."""

from collections.abc import Sequence
from typing import Any

from engine.model.orders import ATTACK, RETREAT
from engine.protocols.synchronous.phase_king import HOLDS, RULES
from engine.util.grammar import number_word
from levels.phrases import shown
from tui.view.draw.toned import Caption
from tui.view.stage.account import Account, Cause
from tui.view.stage.presenter import Presenter, order_counts
from tui.view.stage.visibility import VisibleMessage


class Kings(Account):
    recounts = True

    def evidence(self, process: int) -> tuple[Caption, ...]:
        state, last = self.now.states[process], self._last(HOLDS)
        if not last or (self.machine.kind(self.rounds) == RULES and self.rounds < self.machine.rounds):
            return ((f"plans to {shown(state.order)}", shown(state.order)),)
        own = next((t.order for t in self._sent(last) if t.sender == process), state.order)
        heard = [t for t in self._sent(last) if t.receiver == process]
        return self.by_sender(
            [(process, own), *map(self.vote, heard)], {t.sender: self.mishap(t) for t in heard}
        )

    def reason(self, process: int) -> Caption:
        if self.now.decisions[process] is None:
            return ()
        if process == self.machine.king(self.machine.rounds):
            return ("as king, he",)
        verb = "ignores" if self.machine.ignores_king(self.now.states[process]) else "obeys"
        return f"{verb} the king,", f"{verb} king,"

    def rank(self, process: int) -> str:
        machine, round_ = self.machine, self.sight.round
        if not round_ and process <= machine.faults:
            return "last king" if process == machine.faults else "later king" if process else "first king"
        return "king" if machine.king(min(round_, machine.rounds)) == process else ""

    def story(self) -> str:
        king, kind = self.machine.king(self.sight.round), self.machine.kind(self.sight.round)
        if kind == RULES:
            return "The votes are counted. You are the king, so announce the result to each general."
        reign = "You are" if king in self.sight.seats else f"{self.names(king)} is"
        last = "last " if king == self.machine.faults else ""
        what = "vote" if kind == HOLDS else "proposal"
        return f"{reign} the {last}king. Before the king speaks, everyone sends everyone a {what}."

    def cause(self) -> Cause | None:
        if not self.united:
            return None
        king = self.machine.king(self.machine.rounds)
        subjects = [p for p in self.followers if p != king] or self.followers
        first, order = subjects[0], self.sight.decided[subjects[0]]
        if self.idle:
            return Cause(first, f"{self.idle}, so they all count the same votes and {self.does(first, True)}.")
        for t in self._sent(self.machine.rounds):
            if t.receiver in self.followers and self.vote(t)[1] != order:
                votes = f"{number_word(self.now.states[t.receiver].support)} votes for {shown(order)}"
                whom = "you" if king in self.sight.seats else "the king"
                return Cause(t.receiver, f"{self.names(t.receiver)} ignores {whom}: he counted {votes}.")
        swayed = [p for p in subjects if not self.machine.ignores_king(self.now.states[p])]
        if not swayed:
            return Cause(first, f"They all count enough votes for {shown(order)} to ignore the last king.")
        if king not in self.followers:
            whom = "you as the last king, but you" if king in self.sight.seats else "the last king, but he"
            return Cause(
                swayed[0],
                f"{self.names(swayed[0])} obeys {whom} told him {shown(order)}, which the others follow too.",
            )
        return Cause(
            king,
            f"The last king, {self.names(king)}, is loyal: he tells everyone {shown(order)}, "
            "and nobody speaks after him.",
        )

    def _last(self, kind: str) -> int:
        return max((r for r in range(1, self.rounds + 1) if self.machine.kind(r) == kind), default=0)

    def _sent(self, round_: int) -> list[VisibleMessage]:
        return [t for t in self.sight.visible_messages if t.round == round_]


class PhaseKingPresenter(Presenter):
    compared = ("oral-messages", "phase-king")
    account = Kings
    columns = {
        "holds": ("holds", "holds {}"),
        "heard": ("heard", "heard {}"),
        "proposes": ("proposes", "proposes {}"),
        "the king": ("the king's word", "{} the king"),
    }

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        state = now.states[process]
        heard = order_counts([ATTACK] * state.attacks + [RETREAT] * state.retreats, spoken)
        king = "ignores" if self.machine.ignores_king(state) else "obeys"
        return super().facts(process, now) | {"heard": heard, "the king": king}

    def round_captions(self) -> tuple[str, ...]:
        kings = map(self.machine.king, range(1, self.machine.rounds + 1))
        return tuple(f"reign {king + 1}: {self.machine.names[king]} is king" for king in kings)

    def letter_kind(self, payload: Any) -> str:
        kind = super().letter_kind(payload)
        return {HOLDS: "votes", RULES: "king"}.get(kind, kind)

    def round_summary(self, payloads: Sequence[Any]) -> str:
        if len(set(payloads)) != 1 or payloads[0] is None or payloads[0].kind != HOLDS:
            return ""
        return f"the loyal all vote {shown(payloads[0].order)}"

    def growth(self) -> tuple[int, ...]:
        return self.machine.faults, self.machine.variant
