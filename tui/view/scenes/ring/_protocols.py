"""The accounts of signed messages, phase king, reliable broadcast and voting computers."""

from engine.orders import ORDERS
from engine.protocols.synchronous.phase_king import HOLDS, RULES
from levels.phrases import number_word, order_of, shown, upper
from tui.view.boards.visibility import VisibleMessage
from tui.view.scenes.ring._account import Account, Cause, score, tally
from tui.view.scenes.ring.picture import Caption


class Seals(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        lines: list[Caption] = []
        for chain in sorted(self.now.states[process].held):
            order, seals = shown(chain.order), list(map(self.sight.name, chain.signers))
            lines.append(
                (f"{order} sealed by {', '.join(seals)}", f"{order}, seals {' '.join(seals)}",
                 f"{order} from {seals[-1]}", order)
            )  # fmt: skip
        held = {chain.order for chain in self.now.states[process].held}
        unpaid = (e for e in self.sight.run.journal if e.kind == "unpaid" and e.round <= self.rounds)
        missed = {order_of(e.payload): e.process for e in unpaid if e.peer == process}
        for order in sorted(missed.keys() - held):
            lines.append((f"no gold for {self.sight.name(missed[order])}'s {shown(order)}", "unpaid"))
        return tuple(lines)

    def reason(self, process: int) -> Caption:
        held = ("no order", "one order", "two orders")[min(2, len(self.now.states[process].held))]
        return f"{held}, so he", f"{held}:"

    def story(self) -> str:
        machine, round_ = self.machine, self.sight.round
        if round_ == 1:
            return "The commander seals his orders and sends them out."
        last = "This is the last round" if round_ == machine.rounds else "The orders are being forwarded"
        return f"{last}. A letter now needs {number_word(round_)} seals, and the first must be the commander's."

    def cause(self) -> Cause | None:
        if not self.united:
            return None
        machine = self.machine
        held = {p: self.now.states[p].held for p in self.followers}
        first = self.followers[0]
        for t in self.lies:
            if t.payload and t.order not in (chain.order for chain in held[t.receiver]):
                for part in machine.parts(t.payload):
                    if why := machine.refusal(t.receiver, t.round, t.sender, part):
                        return Cause(t.receiver, f"{self.names(t.receiver)} rejects your letter: {why}.")
        orders = sorted(shown(chain.order) for chain in held[first])
        holds = "both orders" if orders[1:] else f"only {orders[0]}" if orders else "no order"
        if len({frozenset(chain.order for chain in chains) for chains in held.values()}) > 1:
            return Cause(
                first,
                f"Their letters differ, but with both orders or none they also {self.does(first, True)}.",
            )
        who = "every loyal lieutenant" if self.followers[1:] else self.names(first)
        result = f"{who} holds {holds} and {self.does(first)}"
        if self.idle:
            return Cause(first, f"{self.idle}, so {result}.")
        sent = {
            (t.receiver, t.payload) for t in self.sight.visible_messages if t.sender in held and not t.forged
        }
        relayed = [(p, chain) for p in held for chain in held[p] if (p, chain) in sent]
        if not relayed:
            why = (
                "Nobody is shown another sealed order"
                if 0 in self.sight.loyal
                else "They all get the same orders"
            )
            return Cause(first, f"{why}, so {result}.")
        told = {t.order for t in self.lies}
        process, chain = max(relayed, key=lambda each: (each[1].order in told, each[1].signers[-1]))
        forwards = f"{self.names(chain.signers[-1])} forwards {shown(chain.order)} to {self.names(process)}"
        paid = "There is still gold when " * bool(self.sight.model.faults.roads.price)
        return Cause(process, f"{paid}{forwards}{' in time' * (not paid)}, so {result}.")


class Kings(Account):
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

    def story(self) -> str:
        king, kind = self.machine.king(self.sight.round), self.machine.kind(self.sight.round)
        if kind == RULES:
            return "The votes are counted. You are the king, so announce the result to each general."
        reign = "You are" if king in self.sight.seats else f"{self.names(king)} is"
        last = "last " * (king == self.machine.faults)
        what = "vote" if kind == HOLDS else "proposal"
        return f"{reign} the {last}king. Before the king speaks, everyone sends everyone a {what}."

    def cause(self) -> Cause | None:
        if not self.united:
            return None
        king, first = self.machine.king(self.machine.rounds), self.followers[0]
        order = self.sight.decided[first]
        if self.idle:
            return Cause(first, f"{self.idle}, so they all count the same votes and {self.does(first, True)}.")
        for t in self._sent(self.machine.rounds):
            if t.receiver in self.followers and self.vote(t)[1] != order:
                votes = f"{number_word(self.now.states[t.receiver].support)} votes for {shown(order)}"
                whom = "you" if king in self.sight.seats else "the king"
                return Cause(t.receiver, f"{self.names(t.receiver)} ignores {whom}: he counted {votes}.")
        if king in self.sight.seats:
            swayed = [p for p in self.followers if not self.machine.ignores_king(self.now.states[p])]
            if swayed:
                return Cause(
                    swayed[0],
                    f"{self.names(swayed[0])} obeys you as the last king, "
                    f"but you told him {shown(order)}, like everyone else.",
                )
            return Cause(
                first, f"Everyone counts enough votes for {shown(order)} in the last reign to ignore the king."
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


class Broadcast(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        state = self.now.states[process]
        return tuple(
            self._line(*each) for each in (("echo", state.echoes), ("ready", state.readies)) if each[1]
        )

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
        return "Enough echoes have reached you. The others now expect your “ready”." * (kinds == {"ready"})

    def cause(self) -> Cause | None:
        if not self.united:
            return None
        machine = self.machine
        states, first = self.now.states, self.followers[0]
        if self.now.decisions[first] is None:
            kind = "readies" if any(states[p].readied for p in self.followers) else "echoes"
            counts = {p: len(_leading(getattr(states[p], kind))[1]) for p in self.followers}
            best, needed = max(counts, key=counts.__getitem__), number_word(getattr(machine, kind))
            what = (
                "“ready” messages that he needs to act"
                if kind == "readies"
                else "echoes that he needs to get ready"
            )
            has = f"only {number_word(counts[best])}" if counts[best] else "none"
            return Cause(
                best,
                f"Nobody acts: {self.names(best)} has {has} of the {needed} matching {what}, "
                "and nobody has more.",
            )
        if self.idle:
            return Cause(
                first, f"{self.idle}, so everyone hears “ready” {number_word(machine.readies)} times and acts."
            )
        process = self.lies[-1].receiver if self.lies else first
        ready = _leading(states[process].readies)[1]
        others = self.names(*(p for p in ready if p != process))
        return Cause(process, f"{self.names(process)} acts like the others: he is ready, and so are {others}.")


def _leading(votes: tuple[tuple[int, str], ...]) -> tuple[str, list[int]]:
    """The order with the most votes, and their senders."""
    return max(
        ((order, [p for p, vote in votes if vote == order]) for order in ORDERS), key=lambda o: len(o[1])
    )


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

    def cause(self) -> Cause | None:
        machine = self.machine
        first = self.followers[0]
        state = self.now.states[first]
        order, out = machine.majority(state), machine.voted_out(state)
        if self.united:
            start = f"{self.idle}, so every computer reads" if self.idle else "Every computer reads"
            return Cause(first, f"{start} {shown(state.reading)}, and they all agree.")
        if order is None or not out:
            return None
        agree = self.names(*(p for p in machine.computers if p not in out))
        return Cause(
            out[0],
            upper(
                f"{agree} still form a majority, {score(state.outputs, order)}, "
                f"and vote out {self.names(*out)}."
            ),
        )
