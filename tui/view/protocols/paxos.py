"""Paxos: ballots, promises and accepted values, in a running cluster and in a day."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from enum import Enum
from functools import cached_property
from itertools import takewhile
from typing import Any, NamedTuple

from engine.model.cluster.moment import Change
from engine.model.day import DayMessage, TimeoutAction
from engine.model.run import Run
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import Accept, Accepted, Acceptor, Prepare, Promise
from engine.util.grammar import join_names, quantity, upper
from levels.phrases import shown
from tui.view.draw.lines import InkLine, Span
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter
from tui.view.war_room.details import Claim, ClientWrite, Details, Look


class PaxosSentence(Enum):
    OWN = "{who} proposed its own {value}, as no promise reported a value."
    ADOPTED = "{who} proposed {value}, which {whom} had accepted in ballot {ballot}."
    IGNORED = "{who} proposed {value}, although {whom} reported {other} from ballot {ballot}."
    FEW_PROMISES = "{who} had promises from only {count} of {total} acceptors."
    FEW_VOTES = "{who} took {value} as chosen, with votes from only {count} of {total} acceptors."
    CHOSE = "{who} accepted {value} in ballot {ballot}, so it is chosen."
    VOTED = "{who} accepted {value} in ballot {ballot}."
    BROKE = "{who} accepted {value} in ballot {ballot}, although it had promised {promised}."
    HID = "{who} promised ballot {promised}, but did not report its {value} from ballot {ballot}."
    LOWERED = "{who} lowered its promise from ballot {promised} to {ballot}."
    FORGOT = "{who} restarted, and forgot ballot {promised}."

    NO_PROPOSER = "{who} can reach no proposer."
    CUT_OFF = "{who} needs {needed} acceptors and can reach {count}, so its next ballot must fail."
    OVERTAKEN = "{whom:has|have} promised a ballot above {ballot}. {who} retries if it times out."
    PREPARES = "{who} asks the acceptors to promise to ignore ballots below {ballot}."
    PROPOSES = "{who} waits for votes in ballot {ballot}."
    UNAWARE = "{value} is chosen, but {who} does not know that."
    KNOWS = "{who} knows that {value} is chosen."
    LOST = "{who} wanted {other}, but knows that {value} is chosen."
    BELIEVES = "{who} believes that {value} is chosen, without a majority's votes."
    IDLE = "A write starts a new ballot."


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
                return (("has forgotten its votes" if state.log else "has accepted nothing", "muted"),)
            return ("accepted ", "plain"), _value(value), (f" in ballot {ballot}", "plain")
        wants, needed = (("wants ", "plain"), _value(state.own)), self.paxos.quorum_size(process)
        if state.phase == "prepare":
            return (*wants, (f", has {len(state.promises)} of {needed} promises", "plain"))
        if state.phase == "learned":
            verb = "knows" if len(state.votes) >= self.paxos.majority else "believes"
            return (*wants, (f", {verb} that ", "plain"), _value(state.value), (" is chosen", "plain"))
        votes = f", has {len(state.votes)} of {needed} votes for "
        return (*wants, (votes, "plain"), _value(state.value))

    def facts(self, process: int) -> dict[str, str]:
        """A value and its ballot are too long for one cell."""
        state, facts = self.states[process], super().facts(process)
        if isinstance(state, Acceptor):
            ballot, value = state.accepted
            return facts | {"accepted": value.upper() or "nothing", "in ballot": str(ballot or "")}
        answers = state.promises if state.phase == "prepare" else state.votes
        return facts | {"heard from": f"{len(answers)} of {self.paxos.quorum_size(process)}"}

    def fields(self, process: int, value: Any) -> dict[str, Any]:
        fields = super().fields(process, value)
        if "promises" in fields:
            fields["promises"] = [(self.model.name(p), *accepted) for p, *accepted in value.promises]
            fields["votes"] = self.named(value.votes)
        return fields

    def legend(self) -> str:
        chosen = [f"{value.upper()} in ballot {ballot}" for ballot, value in self.moment.now.noted]
        if chosen:
            return f"Chosen: {join_names(chosen)}"
        return f"Nothing is chosen until {self.paxos.majority} acceptors accept the same ballot"

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        up = self.moment.running(side)
        sizes = (self.paxos.quorum_size(p) for p in up if p in self.paxos.proposers)
        return sum(p in self.paxos.acceptors for p in up) >= min(sizes, default=self.paxos.majority)

    def writes(self) -> Sequence[ClientWrite]:
        """Each proposer's wish. Its client hears the proposer's first decision, whatever is really chosen."""
        return [self._write(p, self.states[p].own, self.moment.now.decisions[p]) for p in self.paxos.proposers]

    def _write(self, proposer: int, own: str, told: str | None) -> ClientWrite:
        name = f"{self.model.name(proposer)}'s {own.upper()}"
        if told == own:
            return ClientWrite(name, "confirmed", "" if self._is_chosen(own) else "but not chosen")
        return ClientWrite(name, "lost" if told else "waiting", "but chosen" if self._is_chosen(own) else "")

    def _is_chosen(self, value: str) -> bool:
        return any(value == chosen for _, chosen in self.moment.now.noted)

    def events(self, change: Change) -> Iterator[Claim]:
        _, who, before, after = change
        if isinstance(after, Acceptor):
            voted = after.accepted[0] not in (0, before.accepted[0])
            yield from self._vote(change) if voted else self._promise(change)
            return
        facts = {"who": who, "value": after.value.upper(), "total": len(self.paxos.acceptors)}
        if before.phase != after.phase == "accept":
            whom, ballot, other = max(after.promises, key=lambda report: report[1])
            kind = PaxosSentence.ADOPTED if other == after.value else PaxosSentence.IGNORED
            yield self.say(
                kind if ballot else PaxosSentence.OWN, whom=whom, ballot=ballot, other=other.upper(), **facts
            )
            if len(after.promises) < self.paxos.majority:
                yield self.say(PaxosSentence.FEW_PROMISES, count=len(after.promises), **facts)
        elif before.phase != after.phase == "learned" and len(after.votes) < self.paxos.majority:
            yield self.say(PaxosSentence.FEW_VOTES, count=len(after.votes), **facts)

    def _promise(self, change: Change) -> Iterator[Claim]:
        _, who, before, after = change
        if after.promised < before.promised:
            kind = PaxosSentence.LOWERED if after.promised else PaxosSentence.FORGOT
            yield self.say(kind, who=who, promised=before.promised, ballot=after.promised)
        hidden = [entry for entry in after.log if after.accepted[0] < entry[0] < after.promised]
        if hidden and after.promised != before.promised:
            ballot, value = hidden[-1]
            yield self.say(
                PaxosSentence.HID, who=who, promised=after.promised, ballot=ballot, value=value.upper()
            )

    def _vote(self, change: Change) -> Iterator[Claim]:
        """A routine vote is told only if it breaks safety."""
        time, who, before, after = change
        later = takewhile(lambda each: each is not change, reversed(self.moment.changes))
        states = dict(enumerate(self.states)) | {each.process: each.before for each in later}
        voters = tuple(a for a in self.paxos.acceptors if after.accepted in states[a].log)
        facts = {"ballot": after.accepted[0], "value": after.accepted[1].upper()}
        if broke := after.accepted[0] < before.sworn:
            yield self.say(PaxosSentence.BROKE, who=who, promised=before.sworn, **facts)
        if len(voters) == self.paxos.majority and after.accepted in self.moment.now.noted:
            yield self.say(PaxosSentence.CHOSE, who=voters, **facts)
        elif not broke and any(violation.time == time for violation in self.moment.violations):
            yield self.say(PaxosSentence.VOTED, who=who, **facts)

    def stories(self, side: tuple[int, ...]) -> Iterator[Claim]:
        """The proposer with the highest unfinished ballot on this side; if none is, the last to finish."""
        up = self.moment.running(side)
        busy = {p: state for p, state in up.items() if p in self.paxos.proposers and state.phase != "learned"}
        if (who := self.paxos.current_leader(busy or up)) is None:
            yield self.say(PaxosSentence.NO_PROPOSER, who=tuple(up))
            return
        state, needed = up[who], self.paxos.quorum_size(who)
        facts = {"who": who, "ballot": state.ballot, "value": state.value.upper()}
        acceptors = [a for a in up if a in self.paxos.acceptors]
        ahead = tuple(a for a in acceptors if up[a].promised > state.ballot != up[a].accepted[0])
        if not busy:
            kind = PaxosSentence.KNOWS if state.value == state.own else PaxosSentence.LOST
            sure = len(state.votes) >= self.paxos.majority
            yield self.say(kind if sure else PaxosSentence.BELIEVES, other=state.own.upper(), **facts)
            if not any(self.moment.sides):
                yield self.say(PaxosSentence.IDLE, who=who)
        elif len(acceptors) < needed:
            yield self.say(PaxosSentence.CUT_OFF, needed=needed, count=len(acceptors), **facts)
        elif len(acceptors) - len(ahead) < needed:
            yield self.say(PaxosSentence.OVERTAKEN, whom=ahead, **facts)
        elif self._is_chosen(state.value) and self.moment.now.decisions[who] is None:
            yield self.say(PaxosSentence.UNAWARE, **facts)
        else:
            yield self.say(PaxosSentence.PROPOSES if state.value else PaxosSentence.PREPARES, **facts)


def _value(value: str) -> Span:
    return value.upper(), f"{value} bold"


class PaxosNarrator(DayNarrator):
    endless = "each ballot outbids the last forever, and nothing is decided"

    def letter(self, line: DayMessage) -> str:
        match line.message.payload:
            case Prepare(ballot):
                return f"ballot {ballot}: will you promise?"
            case Promise(ballot, 0):
                return f"ballot {ballot}: promise; no old vote"
            case Promise(ballot, _, value):
                return f"ballot {ballot}: promise; old vote {shown(value)}"
            case Accept(ballot, value):
                return f"ballot {ballot}: vote for {shown(value)}"
            case Accepted(ballot, value):
                return f"ballot {ballot}: voted {shown(value)}"
        return ""

    def action(self, deed: TimeoutAction) -> str:
        return "stops waiting, and tries again"

    @cached_property
    def _requests(self) -> list[Step]:
        return [step for step in self.steps if isinstance(step.payload, Accept)]

    @cached_property
    def _choices(self) -> list[Step]:
        """The votes that first give each order a majority."""
        votes = [
            step for step in self._requests if step.after.accepted == (step.payload.ballot, step.payload.value)
        ]
        choices: dict[str, Step] = {}
        for count, step in enumerate(votes, 1):
            if sum(vote.payload == step.payload for vote in votes[:count]) == self.machine.majority:
                choices.setdefault(step.payload.value, step)
        return list(choices.values())

    def result(self, step: Step) -> str:
        if step in self._choices:
            return f"{shown(step.payload.value)} is chosen"
        if step in self._requests and step.after.accepted[0] != step.payload.ballot:
            return f"ballot {step.payload.ballot} refused: promised {step.after.promised}"
        return ""

    def notes(self, process: int) -> tuple[str, ...] | None:
        state = self.states[process]
        if isinstance(state, Acceptor):
            return (f"voted {shown(state.accepted[1])}" if state.accepted[0] else "no vote",)
        return (f"decides {shown(state.value)}" if state.phase == "learned" else "still waiting",)

    def failure(self) -> DayCause | None:
        if not self._choices or self.goal not in ("cycle", "agreement"):
            return None
        choice = self._choices[0]
        assert choice.line
        order, ballot = shown(choice.payload.value), choice.payload.ballot
        if self.goal == "agreement":
            if (report := self._binding_report(choice.payload.value)) is None:
                return DayCause(f"only {order} ever got enough votes", [choice])
            voter, proposer = self.name(report.message.sender), self.name(report.message.receiver)
            text = f"{voter} remembered voting for {order} and told {proposer}, who had to propose it too"
            return DayCause(text, [choice, report])
        if piled := self._pile(choice):
            ballots = join_names([str(line.message.payload.ballot) for line in piled])
            text = f"the late letters of ballots {ballots} piled up, so nothing repeated exactly"
            return DayCause(f"{text}, and ballot {ballot} chose {order}", [*piled, choice])
        proposer = self.name(choice.line.message.sender)
        text = f"{proposer}'s call to vote in ballot {ballot} arrived before any higher ballot, so {order} won"
        return DayCause(text, [choice.line, choice])

    def _binding_report(self, order: str) -> DayMessage | None:
        """The promise whose old vote first made a proposer ask for this order instead of their own."""
        for step in self.steps:
            if isinstance(step.payload, Promise) and step.before.phase == "prepare" != step.after.phase:
                voter, ballot, _ = max(step.after.promises, key=lambda report: report[1])
                if step.after.value == order != step.after.own:
                    promise = Promise(step.after.ballot, ballot, order)
                    return next(
                        line
                        for line in self.day.lines
                        if any((m.sender, m.payload) == (voter, promise) for m in (line.message, *line.more))
                    )
        return None

    def _pile(self, choice: Step) -> list[DayMessage]:
        """The late letters, if they are of one kind and all still on their way when the order is chosen."""
        late = [line for line in self.day.lines if line.fate == "late" and line.sent < choice.number]
        alike = len({type(line.message.payload) for line in late}) == 1
        return late if late[1:] and alike and all(line.step > choice.number for line in late) else []

    def success(self) -> Evidence:
        if not self._choices:
            return [step for step in self._requests if self.result(step)]
        first = self._choices[0]
        voters = {step.process for step in self._requests if step.payload == first.payload}
        later = (line for line in self._sent(Promise) if line.message.payload.ballot > first.payload.ballot)
        silent = [line for line in later if line.step and line.message.sender in voters]
        return [*self._choices, *silent[-1:]]


class Action(NamedTuple):
    """`mistake` says how the action breaks a rule, as a clause about the process; "" if it does not."""

    process: int
    text: str
    mistake: str = ""


def histories(run: Run[Any], paxos: Paxos) -> tuple[tuple[tuple[str, ...], ...], str]:
    """Each process's actions, and the first mistake ("" if none), whose action is marked with a cross."""
    actions = list(_actions(run, paxos))
    wrong = next((action for action in actions if action.mistake), None)
    texts = tuple(
        tuple(("× " if action is wrong else "") + action.text for action in actions if action.process == p)
        for p in range(paxos.processes)
    )
    return texts, f"{upper(run.protocol.name(wrong.process))} {wrong.mistake}" if wrong else ""


def _actions(run: Run[Any], paxos: Paxos) -> Iterator[Action]:
    answered, opened = defaultdict[int, int](int), defaultdict[int, int](int)
    replies, proposed = defaultdict[int, list[Any]](list), set[int]()
    for entry in run.journal:
        p, payload = entry.process, entry.payload
        match entry.kind, payload:
            case "delivered", Promise(ballot) | Accepted(ballot):
                replies[ballot].append(payload)
            case "sent", Prepare(ballot) if ballot != opened[p]:
                opened[p] = ballot
                yield Action(p, f"opens ballot {ballot}")
            case "sent", Promise(ballot):
                late = f"answers ballot {ballot} after ballot {answered[p]}" if ballot < answered[p] else ""
                yield Action(p, f"answers {run.protocol.name(entry.peer)}", late)
                answered[p] = ballot
            case "sent", Accepted(ballot, order):
                late = (
                    f"votes in ballot {ballot} after answering ballot {answered[p]}"
                    if ballot < answered[p]
                    else ""
                )
                yield Action(p, f"votes {shown(order)}", late)
            case "sent", Accept(ballot, order) if ballot not in proposed:
                proposed.add(ballot)
                yield from _proposal(p, order, replies[ballot], paxos.majority)
            case "decided", order:
                votes = sum(isinstance(reply, Accepted) for reply in replies[opened[p]])
                hasty = (
                    f"decides after only {quantity(votes, 'vote', in_words=True)}"
                    if votes < paxos.majority
                    else ""
                )
                yield Action(p, f"decides {shown(order)}", hasty)


def _proposal(p: int, order: str, answers: list[Promise], majority: int) -> Iterator[Action]:
    ballot, heard = max(((each.accepted, each.value) for each in answers), default=(0, ""))
    mistake = (
        f"proposes after only {quantity(len(answers), 'answer', in_words=True)}"
        if len(answers) < majority
        else ""
    )
    if ballot:
        yield Action(p, f"hears {shown(heard)}")
        if heard != order:
            mistake = f"hears of a vote for {shown(heard)} but proposes {shown(order)}"
    yield Action(p, f"proposes {shown(order)}", mistake)


class PaxosPresenter(Presenter):
    idle_timers = True
    columns = {
        "ballot": ("ballot", "is on ballot {}"),
        "phase": ("phase", "is in the {} phase"),
        "value": ("proposes", "proposes {}"),
        "heard from": ("answers", "has {} answers"),
        "promised": ("promised ballot", "has promised ballot {}"),
        "accepted": ("voted for", "voted for {}"),
    }

    def narrator(self, couriers: bool) -> type[DayNarrator]:
        return PaxosNarrator

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        facts, state = super().facts(process, now), now.states[process]
        ballot, value = state.accepted if isinstance(state, Acceptor) else (0, "")
        return facts | {"accepted": f"{value.upper()} in ballot {ballot}"} if ballot else facts

    def notes(self, state: Any) -> Notes:
        if isinstance(state, Acceptor):
            ballot, value = state.accepted
            vote = f"accepted {shown(value)} at {ballot}" if ballot else "no vote"
            return vote, f"promised {state.promised}" if state.promised else "no promise"
        ballot_note = f"ballot {state.ballot}" if state.ballot else "no ballot"
        if state.phase == "prepare":
            return "needs promises", ballot_note, f"promises: {len(state.promises)}"
        if state.phase == "accept":
            return "needs votes", f"{shown(state.value)} at {state.ballot}", f"votes: {len(state.votes)}"
        return (ballot_note,)

    def histories(self, run: Run[Any]) -> tuple[tuple[tuple[str, ...], ...], str]:
        return histories(run, self.machine)
