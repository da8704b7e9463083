"""Paxos in the picture of a cluster: ballots, promises, accepted values, and what the proposers do."""

from collections.abc import Iterator

from engine.grammar import join_names
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import Acceptor
from tui.view.cluster.details import Details, Look
from tui.view.panels.lines import InkLine, Span


class PaxosDetails(Details):
    @property
    def paxos(self) -> Paxos:
        assert isinstance(self.model.machine, Paxos)
        return self.model.machine

    def look(self, process: int) -> Look:
        state = self.states[process]
        if isinstance(state, Acceptor):
            return Look("acceptor", f"promised {state.promised}" if state.promised else "")
        return Look("proposer", f"ballot {state.ballot}", "gold" if state.phase == "learned" else "network")

    def row(self, process: int) -> InkLine:
        state = self.states[process]
        if isinstance(state, Acceptor):
            ballot, value = state.accepted
            if not ballot:
                return (("has accepted nothing", "muted"),)
            return ("accepted ", "plain"), _value(value), (f" in ballot {ballot}", "plain")
        wants, needed = (("wants ", "plain"), _value(state.own)), self.paxos.quorum_size(process)
        if state.phase == "prepare":
            return (*wants, (f", has {len(state.promises)} of {needed} promises", "plain"))
        if state.phase == "learned":
            return (*wants, (", has learned that ", "plain"), _value(state.value), (" is chosen", "plain"))
        votes = f", has {len(state.votes)} of {needed} votes for "
        return (*wants, (votes, "plain"), _value(state.value))

    def legend(self) -> str:
        chosen = [f"{value.upper()} in ballot {ballot}" for ballot, value in self.moment.now.noted]
        if chosen:
            return f"Chosen: {join_names(chosen)}"
        return f"Nothing is chosen until {self.paxos.majority} acceptors accept the same ballot"

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        up = self.moment.running(side)
        sizes = (self.paxos.quorum_size(p) for p in up if p in self.paxos.proposers)
        return sum(p in self.paxos.acceptors for p in up) >= min(sizes, default=self.paxos.majority)

    def stories(self, side: tuple[int, ...]) -> Iterator[str]:
        """What the proposer with the highest unfinished ballot on this side is doing, in a sentence."""
        up = self.moment.running(side)
        busy = {p: state for p, state in up.items() if p in self.paxos.proposers and state.phase != "learned"}
        process = self.paxos.current_leader(busy or up)
        if process is None:
            return
        state, name, needed = up[process], self.model.name(process), self.paxos.quorum_size(process)
        promises = [each.promised for each in up.values() if isinstance(each, Acceptor)]
        value, alone = state.value.upper(), len(self.moment.groups) == 1
        if state.phase == "learned" and state.value != state.own and alone:
            yield f"{name} wanted {state.own.upper()}, but a promise reported {value}, so {value} is chosen."
            yield "A write starts a new ballot."
        elif state.phase == "learned":
            yield f"{name} knows that {value} is chosen." + " A write starts a new ballot." * alone
        elif len(promises) < needed:
            yield f"{name} retries in vain: it needs {needed} acceptors and can reach {len(promises)}."
        elif sum(promised <= state.ballot for promised in promises) < needed:
            yield f"Ballot {max(promises)} overtook {name}'s, so {name} retries after a random wait."
        elif state.phase == "prepare":
            yield f"{name} asks the acceptors to promise to ignore ballots below {state.ballot}."
        elif reports := [(ballot, a) for a, ballot, each in state.promises if each == state.value]:
            ballot, acceptor = max(reports)
            yield f"{name} must propose {value}, which {self.model.name(acceptor)} accepted in ballot {ballot}."
        elif any(ballot for _, ballot, _ in state.promises):
            yield f"{name} proposes its own {value}, although a promise reported another value."
        else:
            yield f"{name} may propose its own {value}, as no promise reported a value."


def _value(value: str) -> Span:
    return value.upper(), f"{value} bold"
