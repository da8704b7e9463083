"""Ben-Or's randomised asynchronous agreement (Ben-Or 1983, "Another advantage of free choice").

By Fischer, Lynch and Paterson (1985), no deterministic asynchronous protocol reaches agreement in every run if
one process may crash. Ben-Or's protocol terminates with probability 1 instead. With a fixed rule in place of
the coin it is deterministic, and a scheduler can keep it from deciding forever.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final, Literal

from engine.model.configuration import Configuration
from engine.model.events import Answer, Ask, Command, Decide, Event, Receive, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.peer_properties import unanimity
from engine.model.properties import agreement, describe_decisions
from engine.model.protocol_spec import (
    CRASHES,
    FAIR,
    INPUTS,
    SEED,
    SHARED_INPUT,
    TRAITORS,
    InvalidParameters,
    Parameter,
    Protocol,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names, quantity, with_verb

Coin = Literal["fair", "zero", "parity", "keep"]
Faulty = Literal["crash", "byzantine"]

UNSURE: Final = "unsure"
"""The phase 2 vote of a process that saw no majority in phase 1."""

TOSSING: Final = 3
DONE: Final = 0

MAX_ROUNDS: Final = 50
"""The default for `rounds`. Most runs end long before."""

_INJECTION_ROUNDS: Final = 3
"""The number of rounds for which a traitor can inject votes, since a run may have no last round."""


@dataclass(frozen=True, slots=True, order=True)
class Vote:
    """A vote: in phase 1 the sender's order, in phase 2 the majority that it saw, or UNSURE."""

    round: int
    phase: int
    value: str


@dataclass(frozen=True, slots=True)
class BenOrState:
    """The state of a process.

    Attributes:
        round: its current round, from 1.
        phase: 1 or 2; TOSSING while it waits for the coin; DONE when it has stopped.
        x: its current preference.
        seen: the votes of this phase and later ones as (round, phase, sender, value), sorted, including its
            own. Earlier votes are dropped, since they have no effect.
        decided: the round in which it decided, or 0.
    """

    round: int = 0
    phase: int = 0
    x: Order = RETREAT
    seen: tuple[tuple[int, int, int, str], ...] = ()
    decided: int = 0


class BenOr(Machine):
    """Each round has two phases. In each phase a process waits for n-f votes, including its own.

    1. Send your preference. If more than n/2 processes sent the same one, you saw a majority.
    2. Send the majority that you saw, or UNSURE. With more than f votes for an order, decide it. With at
       least one, adopt it for the next round. With none, adopt the result of a coin.

    With traitors (`byzantine`), a majority and a decision need more than (n+f)/2 votes, and adopting needs f+1.
    A process continues for one round after its decision. All others decide in that round at the latest.

    Agreement and validity hold for n > 2f with crashes, and for n > 5f with traitors. With a fair coin,
    everyone decides with probability 1. This class also accepts parameters beyond the bounds, to show what
    fails.

    Args:
        faults: f, the number of faulty processes to tolerate.
        coin: "fair" is random. The others are fixed rules: "zero" (always RETREAT), "parity" (ATTACK in odd
            rounds) and "keep" (the current preference).
        model: the fault model, crash or Byzantine.
        rounds: the last round, after which a process gives up; None means that there is none.
    """

    id = "ben-or"
    timing = Timing.ASYNC
    measures = ("steps", "lies")
    voting = True

    def __init__(
        self,
        generals: int,
        faults: int,
        coin: Coin = "fair",
        model: Faulty = "crash",
        rounds: int | None = MAX_ROUNDS,
    ) -> None:
        self.processes = generals
        self.rounds = 0
        self.names = tuple(f"G{i + 1}" for i in range(generals))
        self.faults = faults
        self.coin = coin
        self.last = rounds
        self.wait = generals - faults
        traitors = model == "byzantine"
        # A majority needs more than `half` votes, a decision more than `few`. Adopting needs `enough` votes.
        self.half = (generals + faults) // 2 if traitors else generals // 2
        self.few = self.half if traitors else faults
        self.enough = faults + 1 if traitors else 1

    def begin(self, process: int) -> BenOrState:
        return BenOrState()

    def step(self, process: int, state: Any, event: Event) -> tuple[BenOrState, tuple[Command, ...]]:
        if type(event) is Start:
            return self._advance(process, *self._start_round(process, replace(state, x=event.input), 1))
        if type(event) is Answer and state.phase == TOSSING:
            tossed = replace(state, x=event.value)
            return self._advance(process, *self._start_round(process, tossed, state.round + 1))
        if type(event) is not Receive:
            return state, ()
        vote, sender = event.message.payload, event.message.sender
        late = (vote.round, vote.phase) < (state.round, state.phase)
        duplicate = any(seen[:3] == (vote.round, vote.phase, sender) for seen in state.seen)
        if state.phase == DONE or late or duplicate:
            return state, ()
        heard = (*state.seen, (vote.round, vote.phase, sender, vote.value))
        return self._advance(process, replace(state, seen=tuple(sorted(heard))), ())

    # The rounds.

    def _start_round(
        self, process: int, state: BenOrState, round_: int
    ) -> tuple[BenOrState, tuple[Command, ...]]:
        """Begin a round, or stop if this is the second round after the decision or the limit is reached."""
        finished = state.decided and round_ > state.decided + 1
        if finished or (self.last is not None and round_ > self.last):
            return replace(state, phase=DONE, seen=()), ()
        return self._send_vote(process, replace(state, round=round_, phase=1), state.x)

    def _send_vote(self, process: int, state: BenOrState, value: str) -> tuple[BenOrState, tuple[Command, ...]]:
        """Send a vote to all others and count it. Drop the votes of earlier phases."""
        now = (state.round, state.phase)
        kept = [seen for seen in state.seen if seen[:2] >= now]
        kept.append((*now, process, value))
        others = (p for p in range(self.processes) if p != process)
        vote = Vote(*now, value)
        return replace(state, seen=tuple(sorted(kept))), tuple(Send(p, vote) for p in others)

    def _advance(
        self, process: int, state: BenOrState, commands: tuple[Command, ...]
    ) -> tuple[BenOrState, tuple[Command, ...]]:
        """Finish all phases for which enough votes have arrived."""
        while state.phase in (1, 2):
            votes = self.votes(state)
            if len(votes) < self.wait:
                break
            counts = [votes.count(order) for order in ORDERS]
            top = max(counts)
            leading = ORDERS[counts.index(top)]
            if state.phase == 1:
                seen = leading if top > self.half else UNSURE
                state, more = self._send_vote(process, replace(state, phase=2), seen)
            else:
                state, more = self._end_round(process, state, leading, top)
            commands = (*commands, *more)
        return state, commands

    def _end_round(
        self, process: int, state: BenOrState, leading: Order, top: int
    ) -> tuple[BenOrState, tuple[Command, ...]]:
        """End a round: decide, adopt an order that someone voted for, or use the coin."""
        decides: tuple[Command, ...] = ()
        if top > self.few and not state.decided:
            state = replace(state, decided=state.round)
            decides = (Decide(leading),)
        if top < self.enough and self.coin == "fair":
            asks = Ask(f"the coin of round {state.round}", ORDERS, "nature")
            return replace(state, phase=TOSSING), (*decides, asks)
        x = leading if top >= self.enough else self._fixed_coin(state)
        state, sends = self._start_round(process, replace(state, x=x), state.round + 1)
        return state, (*decides, *sends)

    def _fixed_coin(self, state: BenOrState) -> Order:
        if self.coin == "keep":
            return state.x
        return ATTACK if self.coin == "parity" and state.round % 2 else RETREAT

    @staticmethod
    def votes(state: BenOrState) -> tuple[str, ...]:
        """The votes of the current phase, including the process's own, by ascending sender."""
        return tuple(
            value for round_, phase, _, value in state.seen if (round_, phase) == (state.round, state.phase)
        )

    # Traitors.

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Any, ...]:
        values = ORDERS if payload.phase == 1 else (*ORDERS, UNSURE)
        return (*(replace(payload, value=value) for value in values), None)

    def injectable_messages(self, process: int) -> tuple[tuple[int, Any], ...]:
        rounds = range(1, (_INJECTION_ROUNDS if self.last is None else min(self.last, _INJECTION_ROUNDS)) + 1)
        votes = [Vote(r, 1, value) for r in rounds for value in ORDERS]
        votes += [Vote(r, 2, value) for r in rounds for value in (*ORDERS, UNSURE)]
        others = (p for p in range(self.processes) if p != process)
        return tuple((p, vote) for p in others for vote in sorted(votes))

    # Display and properties.

    def words(self, payload: Any) -> str:
        return f"round {payload.round}: {self._vote_text(payload)}"

    def message_texts(self, payloads: Sequence[Any]) -> list[str]:
        one_round = len({payload.round for payload in payloads}) == 1
        return [self._vote_text(payload) if one_round else self.message_text(payload) for payload in payloads]

    def _vote_text(self, payload: Any) -> str:
        if payload.phase == 1:
            return f"I say {payload.value.upper()}"
        if payload.value == UNSURE:
            return "no majority"
        return f"most say {payload.value.upper()}"

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else str(payload.value)

    def recode(self, payload: Any) -> Any:
        other = {ATTACK: RETREAT, RETREAT: ATTACK}
        return replace(payload, value=other.get(payload.value, payload.value))

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        phase = {1: "orders", 2: "majorities", TOSSING: "coin", DONE: "finished"}[state.phase]
        votes = self.votes(state)
        counts = " ".join(
            f"{votes.count(value)}{symbol}" for value, symbol in zip((*ORDERS, UNSURE), "AR?", strict=True)
        )
        return (("round", str(state.round)), ("phase", phase), ("order", state.x), ("votes", counts))

    def properties(self) -> tuple[Property, ...]:
        everybody = range(self.processes)
        return (
            agreement(everybody, "all loyal generals agree", "two loyal generals decide differently"),
            unanimity(everybody),
            Property(
                "termination", "eventually", self._termination, "everybody decides", "somebody never decides"
            ),
            Property(
                "cycle",
                "sometimes",
                self._cycle,
                "everybody is back at his starting order, and nobody has decided",
                "no round ends with everybody back at his starting order",
            ),
        )

    def _termination(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = model.loyal(configuration)
        undecided = [p for p in loyal if configuration.decisions[p] is None]
        if not undecided:
            return PropertyVerdict(
                True, describe_decisions(model, configuration, loyal) or "no loyal process is left"
            )
        names = [model.name(p) for p in undecided]
        gave_up = [p for p in undecided if configuration.states[p].phase == DONE]
        if gave_up == undecided:
            return PropertyVerdict(False, f"{join_names(names)} gave up undecided after {self.last} rounds")
        why = f"{with_verb(names, 'has', 'have')} not decided"
        if model.choice(configuration) is None:
            why += f": {self.wait} votes are needed, and no more will come"
        return PropertyVerdict(False, why)

    def _cycle(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        """Whether the run is back in its initial state, so that the scheduler could repeat it forever."""
        everybody = range(self.processes)
        if configuration.traitors:
            return PropertyVerdict(False, "there are traitors, so nothing is claimed", stated=False)
        if configuration.crashed:
            down = join_names([model.name(p) for p in configuration.crashed])
            return PropertyVerdict(False, f"{down} crashed")
        if any(value is not None for value in configuration.decisions):
            return PropertyVerdict(False, describe_decisions(model, configuration, everybody))
        states = configuration.states
        passed = {self._finished_rounds(state) for state in states}
        if len(passed) > 1 or None in passed:
            return PropertyVerdict(False, "the processes are not all at the start of the same round")
        rounds = passed.pop()
        if not rounds:
            return PropertyVerdict(False, "no round has ended yet")
        if self.coin == "parity" and rounds % 2:
            return PropertyVerdict(
                False, f"the coin rule gives another result in round {rounds + 1} than in round 1"
            )
        changed = [p for p in everybody if states[p].x != model.inputs[p]]
        if changed:
            who = changed[0]
            now, first = states[who].x.upper(), model.inputs[who].upper()
            return PropertyVerdict(False, f"{model.name(who)} holds {now} but began with {first}")
        old = sum(message.payload.round <= rounds for message in configuration.wire)
        if old:
            return PropertyVerdict(False, f"messages of earlier rounds are left: {old}")
        over = quantity(rounds, "round")
        return PropertyVerdict(
            True, f"after {over} everybody is back at his starting order, and nobody has decided"
        )

    def _finished_rounds(self, state: BenOrState) -> int | None:
        """The number of rounds a process has finished, if it has just begun one or given up; else None."""
        if state.phase == DONE:
            return state.round
        begun = state.phase == 1 and len(state.seen) == 1
        return state.round - 1 if begun else None

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report `decided_in` (each loyal process's decision round, or null) and `last_round`."""
        states = configuration.states
        loyal = model.loyal(configuration)
        return {
            "decided_in": {str(p): states[p].decided or None for p in loyal},
            "last_round": max((states[p].round for p in loyal), default=0),
        }


def ben_or(
    generals: int,
    faults: int | None = None,
    coin: Coin = "fair",
    model: Faulty = "crash",
    rounds: int | None = MAX_ROUNDS,
) -> BenOr:
    """Build `BenOr`; `faults` defaults to the maximum. Requires n > 2f (crashes) or n > 5f (traitors)."""
    times = 5 if model == "byzantine" else 2
    if faults is None:
        faults = (generals - 1) // times
    if generals <= times * faults:
        who = "traitor" if model == "byzantine" else "crash"
        many = quantity(faults, who)
        raise InvalidParameters(
            ("faults",),
            f"tolerating {many} needs more than {times * faults} generals (n > {times}f), not {generals}",
        )
    return BenOr(generals, faults, coin, model, rounds)


BEN_OR = Protocol(
    "ben-or",
    "Asynchronous agreement: each round has two votes, and a coin for those who see no majority.",
    ben_or,
    (
        generals(2, 15, "how many generals (n): n > 2f with crashes, n > 5f with traitors"),
        INPUTS,
        SHARED_INPUT,
        Parameter.number(
            "faults",
            "how many crashes or traitors to tolerate (f); default: as many as possible",
            0,
            7,
            placeholder="as many as possible",
        ),
        Parameter.one_of(
            "coin",
            "fair, or a fixed rule: zero (retreat), parity (attack in odd rounds) or keep (one's own order)",
            ("fair", "zero", "parity", "keep"),
            absent="fair",
        ),
        Parameter.one_of(
            "model",
            "what faulty generals do: crash, or lie (byzantine)",
            ("crash", "byzantine"),
            absent="crash",
        ),
        Parameter.number(
            "rounds", "how many rounds before a general gives up", 1, MAX_ROUNDS, absent=MAX_ROUNDS
        ),
        TRAITORS,
        CRASHES,
        FAIR,
        SEED,
    ),
    "inputs",
    ("scheduler", "traitor", "nature"),
    "Ben-Or 1983; Fischer, Lynch, Paterson 1985",
    ("agreement", "validity", "termination", "cycle"),
    suggested="termination",
)
