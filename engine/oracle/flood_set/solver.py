"""The exact minimum number of crashes that break FloodSet or early deciding (Lynch 1996, section 6.2).

The search proceeds round by round, fewest crashes first, up to symmetry (`flood_set.symmetry`). It stops early
in these cases:

- All live processes hold the same orders, or have decided. Then their decisions are certain, and another crash
  could only remove a process that would have disagreed.
- All have the same default order. A process that holds it obeys it, so survivors disagree only if one never
  receives it. That requires every process that holds it at the start of a round to crash in that round, and at
  least one new holder to crash in each later round. (A process that has decided early holds every order that
  any live process holds.) If that exceeds the crash budget or leaves fewer than two processes, all agree.
- The property is validity, termination or promptness. Crashes cannot break these; the explanations below
  say why.
"""

from dataclasses import dataclass
from typing import Final

from engine.model.actions import CrashSending
from engine.model.configuration import Configuration, Phase
from engine.model.network_faults import PERFECT
from engine.model.orders import ORDERS, Order
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import subsets
from engine.oracle.answers import gave_up, impossible, not_applicable, reported_cost
from engine.oracle.explore import BestFirst
from engine.oracle.flood_set.symmetry import BITS, FloodTransitions, Groups, RoundMove
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.search import EXHAUSTIVE_SEARCH
from engine.protocols.synchronous.flood_set import FloodSet, FloodSetState
from engine.util.grammar import join_names, quantity, upper

SEARCHED_PROPERTIES: Final = ("agreement", "uniform-agreement")


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """The fewest additional crashes that give a `flood-set` or `early-deciding` property the wanted value.

    It works from any position, even in the middle of a round's crashes.

    Raises:
        Unanswerable: the protocol is different, messages can be lost, or the scheduler is not the only owner
            with choices.
    """
    machine = supported_machine(question)
    if question.start.pending is None:
        return _answer_finished_run(question)
    if question.about not in SEARCHED_PROPERTIES:
        return _answer_invariant(question, machine)
    case = CrashSearch(question, machine)
    if question.about == "agreement" and case.up < 2:
        return not_applicable("it takes two generals to disagree")
    return case.answer(limits)


def supported_machine(question: Question) -> FloodSet:
    """The question's machine. Raises `Unanswerable` as `answer` does."""
    model = question.model
    machine, faults = model.machine, model.faults
    if not isinstance(machine, FloodSet):
        raise Unanswerable("only flood-set and early-deciding are supported")
    if faults.captures != 0 or faults.roads != PERFECT:
        raise Unanswerable("network faults are not supported, only crashes")
    if faults.traitors or faults.seats or model.held:
        raise Unanswerable("only the scheduler may choose")
    if not question.owns("scheduler"):
        raise Unanswerable("the scheduler must be searched over")
    if question.measure not in (None, "none", "crashes"):
        raise Unanswerable("only crashes are counted here")
    if not set(model.inputs) <= set(ORDERS):
        raise Unanswerable("every process must start with an order")
    promised = {promise.name for promise in machine.properties()}
    if question.about not in promised.intersection((*SEARCHED_PROPERTIES, *INVARIANTS)):
        raise Unanswerable(f"{question.about} is not a property of this protocol")
    return machine


def _answer_finished_run(question: Question) -> Answer:
    """The answer for a finished run, where the property's value is final."""
    now = question.start.now
    verdict = find_property(question.model, question.about).judge(question.model, now)
    because = Explanation("it is over", f"There are no choices left: {verdict.why}.")
    if question.reached(now):
        return Answer("winnable", because, reported_cost(question, 0), question.start)
    return impossible(because.rule, because.text) if verdict.stated else not_applicable(verdict.why)


def _answer_invariant(question: Question, machine: FloodSet) -> Answer:
    """The answer for a property that holds whatever the scheduler does."""
    end = question.start.finish_honestly()
    verdict = find_property(question.model, question.about).judge(question.model, end.now)
    if not verdict.stated:
        return not_applicable(verdict.why)
    because, proof = explain_invariant(question.about, machine, question.model.inputs[0])
    if question.wanted:
        return Answer("winnable", because, reported_cost(question, 0), end)
    return Answer("impossible", because, proof=proof)


State = tuple[int, Groups, tuple[Order, ...]]
"""The current round, the live processes, and the decisions of the crashed ones."""


class CrashSearch:
    """The search for one question. A choice must be pending at its start."""

    def __init__(self, question: Question, machine: FloodSet) -> None:
        self.question, self.machine, self.model = question, machine, question.model
        self.about = question.about
        self.flood = FloodTransitions(machine)
        now = question.start.now
        assert now.phase is Phase.CRASHES
        fallen = [item.process for item, pick in zip(now.agenda, now.picked, strict=False) if pick]
        self.fallen = bool(fallen)
        self.left = self.model.faults.crashes - len(now.crashed) - len(fallen)
        members = self.flood.members(self.model, now)
        groups = tuple((group, len(processes)) for group, processes in members.items())
        crashed = (now.decisions[p] for p in (*now.crashed, *fallen))
        decided = tuple(sorted({value for value in crashed if value is not None}))
        self.first: State = (now.round, groups, decided if self.about == "uniform-agreement" else ())
        self.up = sum(count for _, count in groups)
        self.states = 0
        self.ended = False

    def answer(self, limits: SearchLimits) -> Answer:
        found = self.search(limits)
        if self.ended:
            return gave_up(self.states)
        return self._impossible() if found is None else self._winnable(*found)

    def search(self, limits: SearchLimits) -> tuple[int, list[RoundMove]] | None:
        """The minimum number of crashes, and each round's move until the outcome is certain.

        None if the goal is unreachable, or if a limit was reached (which sets `ended`).
        """
        # Add a round's crashes one at a time, so that expensive moves are never generated.
        frontier = BestFirst[tuple[State, int]]((self.first, 0), lambda node: node)
        for _, total, number, (state, crashes) in frontier:
            if crashes == 0:
                self.states += 1
                if limits.should_stop(self.states):
                    self.ended = True
                    return None
                if self._settled(state):
                    if self._reached(state):
                        return total, [move for move in frontier.picks(number) if move]
                    continue
                if self._hopeless(state, total):
                    continue
            round_, groups, decided = state
            for move in self.flood.moves(groups, round_, crashes):
                crashed = (*decided, *move.last_words) if self.about == "uniform-agreement" else ()
                after: State = (round_ + 1, move.groups, tuple(sorted(set(crashed))))
                frontier.add((after, 0), total, number, move)
            if total < self.left:
                frontier.add((state, crashes + 1), total + 1, number, None)
        return None

    # Evaluating a state.

    def _settled(self, state: State) -> bool:
        """Whether the outcome is certain: the run is over, or no further choice can violate the property."""
        round_, groups, _ = state
        if round_ > self.machine.rounds:
            return True
        if self.question.wanted or any(alike.news.some for alike, _ in groups):
            return False
        same = len({alike.kind.orders for alike, _ in groups}) < 2
        return same or all(alike.kind.decided for alike, _ in groups)

    def _reached(self, state: State) -> bool:
        """Whether the property has the wanted truth value at the end if nobody else crashes."""
        _, groups, decided = state
        up = sum(count for _, count in groups)
        values = {alike.kind.value for alike, _ in groups}
        if self.about == "agreement" and up < 2:
            return False
        return (len(values.union(decided)) < 2) is self.question.wanted

    def _hopeless(self, state: State, cost: int) -> bool:
        """Whether hiding the default order from one process until the end takes too many crashes."""
        round_, groups, _ = state
        if self.question.wanted or len(set(self.machine.defaults)) > 1:
            return False
        if self.machine.early and self.about != "agreement":
            return False
        least = self.machine.rounds - round_
        if state != self.first or not self.fallen:
            # If some have already crashed in this round, it is not known whom they still reach.
            bit = BITS[self.machine.defaults[0]]
            least += sum(count for alike, count in groups if alike.kind.orders & bit)
        return least > self.left - cost or self.up - cost - least < 2

    # The answers.

    def _winnable(self, cost: int, moves: list[RoundMove]) -> Answer:
        line = self.line(moves)
        because = explain_attack(self.question, self.machine, cost, line)
        return Answer("winnable", because, reported_cost(self.question, cost), line, states=self.states)

    def _impossible(self) -> Answer:
        case = PosedQuestion(self.question, self.machine, self.left, self.up, self.fallen)
        because, proof = explain_impossible(case, self.states)
        if not self.question.start.picks and because.rule != EXHAUSTIVE_SEARCH:
            proof += self._tightness_note()
        return Answer("impossible", because, proof=proof, states=self.states)

    def _tightness_note(self) -> tuple[str, ...]:
        """The attack with one round fewer, if that is a valid protocol and has one; else ()."""
        machine, model = self.machine, self.model
        if machine.rounds < 2:
            return ()
        shorter = type(machine)(machine.processes, machine.faults, machine.rounds - 1, machine.defaults)
        shorter.announce = machine.announce
        case = CrashSearch(self.question.at(Run(model.with_machine(shorter))), shorter)
        found = case.search(SearchLimits())
        return () if found is None else tightness_note(shorter, found[0], case.line(found[1]))

    def line(self, road: list[RoundMove]) -> Run[Configuration]:
        """Turn moves into a run. Among symmetric processes, the lowest numbers act first."""
        run = self.question.start.then()
        for move in road:
            if run.over:
                # Nobody else may crash, so the last rounds have passed without a choice.
                break
            picks = self._crashes_by_name(run.now, move)
            current = run.now.round
            while (pending := run.pending) is not None and run.now.round == current:
                reached = picks.get(pending.subject.process)
                pick = 0 if reached is None else 1 + subsets(pending.subject.path).index(reached)
                run.extend(pick)
        return run.finish_honestly()

    def _crashes_by_name(self, now: Configuration, move: RoundMove) -> dict[int, tuple[int, ...]]:
        """Map each process that crashes in a round to the processes that it still reaches."""
        members = self.flood.members(self.model, now)
        dead: list[list[int]] = []
        up: list[list[int]] = []
        for (_, group), crashes in zip(members.items(), move.fallen, strict=True):
            if crashes:
                dead.append(group[:crashes])
            up.append(group[crashes:])
        reach: dict[int, list[int]] = {p: [] for group in dead for p in group}
        for group, parts in zip(up, move.becomes, strict=True):
            receivers = iter(group)
            for _, count, reached in parts:
                for _ in range(count):
                    receiver = next(receivers)
                    for senders, heard in zip(dead, reached, strict=True):
                        for p in senders[:heard]:
                            reach[p].append(receiver)
        return {p: tuple(sorted(group)) for p, group in reach.items()}


# Explanations for the player: why crashes cannot violate a property, or how a minimal attack does.
#
# The main argument: if there are more rounds than crashes, some round is free of crashes. After that round all
# live processes hold the same orders (Lynch 1996, section 6.2).

INVARIANTS: Final = ("validity", "termination", "promptness")
"""The properties that no crash can violate."""


def explain_invariant(about: str, machine: FloodSet, order: Order) -> tuple[Explanation, tuple[str, ...]]:
    """Why a property in `INVARIANTS` holds, and the proof. `order` is everyone's input (validity only)."""
    if about == "validity":
        rule = "one order"
        first = f"All began with {order.upper()}, and letters only name orders that their sender knows."
        second = "So nobody ever hears of another order, and everybody decides on this one."
    elif about == "termination":
        rule = "the last round"
        first = f"Every survivor decides by the end of round {machine.rounds}, the last one."
        second = "A crash only removes a general who would have decided."
    else:
        rule = "each round of waiting is a crash"
        first = "A general who stays undecided hears from fewer generals each round, and that takes a crash."
        second = "So with t crashes nobody waits beyond round t + 1."
    return Explanation(rule, first), (first, second)


def explain_attack(question: Question, machine: FloodSet, cost: int, line: Run[Configuration]) -> Explanation:
    """Explain a minimal crash attack on the property."""
    why = find_property(question.model, question.about).judge(question.model, line.now).why
    if not cost:
        return Explanation("no crash needed", f"Without another crash: {why}.")
    does = "does" if cost == 1 else "do"
    text = f"{upper(quantity(cost, 'crash'))} {does} it: {why}."
    left = machine.rounds - question.start.now.round + 1
    if question.wanted:
        return Explanation("fewest crashes", text)
    if any(line.now.decisions[p] is not None for p in line.now.crashed):
        detail = "A general decides early and crashes, and the others decide otherwise."
    elif cost == left > 1:
        detail = f"One crash in each of the {left} remaining rounds hides an order from one tent to the end."
    elif cost == left:
        detail = "A general who crashes while speaking in the last round is heard by some and not by others."
    elif cost == left - 1 + _holders(question, machine):
        default = machine.defaults[0].upper()
        detail = f"All who hold {default}, the default, crash in this round, and one tent never hears of it."
    else:
        return Explanation("fewest crashes", text)
    return Explanation("fewest crashes", f"{text} {detail}")


@dataclass(frozen=True, slots=True)
class PosedQuestion:
    """A question and its starting position.

    Attributes:
        left: the remaining crash budget.
        up: the number of live processes.
        fallen: whether a process has already crashed in the current round.
    """

    question: Question
    machine: FloodSet
    left: int
    up: int
    fallen: bool


def explain_impossible(case: PosedQuestion, states: int) -> tuple[Explanation, tuple[str, ...]]:
    """Why the goal is unreachable, and the proof. `states` counts the positions searched, up to symmetry."""
    question, machine, now = case.question, case.machine, case.question.start.now
    if question.wanted:
        return _explain_exhaustive_search(states)
    loyal = question.model.loyal(now)
    if all(now.decisions[p] is not None for p in loyal):
        text = "The survivors have already agreed, so a crash comes too late."
        return Explanation("all have decided", text), (text,)
    held = {order for p in loyal for order in _orders(now, p)}
    if len(held) == 1 and held.issuperset({*now.decisions} - {None}):
        text = f"The survivors know only {held.pop().upper()}, so nobody can hear of another order."
        return Explanation("one order", text), (text,)
    if len(set(machine.defaults)) > 1:
        return _explain_exhaustive_search(states)
    if machine.early and question.about != "agreement":
        lone = now.round == 1 and not case.fallen and case.left == 1 < machine.rounds
        return _single_crash(machine) if lone else _explain_exhaustive_search(states)
    remaining = machine.rounds - now.round + (0 if case.fallen else 1)
    if remaining > case.left:
        if machine.early:
            return _crash_free_round_early(remaining, case.left, machine.announce)
        return _crash_free_round(remaining, case.left)
    needs = _holders(question, machine) + remaining - 1
    if case.fallen or (needs <= case.left and case.up - needs > 1):
        return _explain_exhaustive_search(states)
    return _default(case, remaining - 1)


def _holders(question: Question, machine: FloodSet) -> int:
    """The number of live processes that hold the default order."""
    now = question.start.now
    return sum(machine.defaults[0] in _orders(now, p) for p in question.model.loyal(now))


def _default(case: PosedQuestion, after: int) -> tuple[Explanation, tuple[str, ...]]:
    """Why the default order cannot be hidden from a single process, with `after` more rounds to come."""
    holders = _holders(case.question, case.machine)
    needs = holders + after
    default = case.machine.defaults[0].upper()
    who = "the one who holds it" if holders == 1 else f"all {holders} who hold it"
    later = f", and one more in each of the {quantity(after, 'round')} after" if after > 1 else ""
    later = ", and one more in the round after" if after == 1 else later
    few = f"only {case.left} can still happen" if case.left else "no more are allowed"
    if needs <= case.left:
        few = f"then fewer than two of the {case.up} generals are left to disagree"
    first = (
        f"Every tent that hears of {default}, the default, obeys it. For a split, one must never hear of it."
    )
    second = f"So {who} must crash in this round{later}. That takes {quantity(needs, 'crash')}, but {few}."
    return Explanation("the default is heard of", first), (first, second)


def _orders(now: Configuration, process: int) -> tuple[str, ...]:
    state = now.states[process]
    assert isinstance(state, FloodSetState)
    return state.orders


def _crash_free_round(rounds: int, left: int) -> tuple[Explanation, tuple[str, ...]]:
    """The proof by a crash-free round, with `rounds` rounds and `left` crashes remaining."""
    most = f"at most {quantity(left, 'crash')}" if left else "no crash"
    first = f"{upper(quantity(rounds, 'round'))} to go and {most}: there is a round in which nobody crashes."
    lines = (
        first,
        "In that round all survivors hear from each other, so they end up knowing the same orders.",
        "After that nobody hears anything new, so the survivors agree.",
    )
    return Explanation("a round without a crash", first), lines


def _crash_free_round_early(rounds: int, left: int, announce: bool) -> tuple[Explanation, tuple[str, ...]]:
    """The same proof when some processes decide before that round."""
    because, clean = _crash_free_round(rounds, left)
    told = ", or from one who did" if announce else ""
    lines = (
        *clean[:2],
        f"A general decides early after hearing from the same generals in two rounds running{told}."
        " Such a general knows every order that any survivor knows, so all decide from the same orders.",
    )
    return because, lines


def _single_crash(machine: FloodSet) -> tuple[Explanation, tuple[str, ...]]:
    """The proof of uniform agreement in early deciding with a single crash."""
    first = "There is only 1 crash, in round 1 or later."
    lines = (
        first,
        "If it comes later, all hear from each other in round 1 and agree before the crash.",
        "If it comes in round 1, the general who crashes has decided nothing, and the others only differ if"
        f" somebody crashes in each of the {machine.rounds} rounds.",
    )
    return Explanation("one crash", first), lines


def _explain_exhaustive_search(states: int) -> tuple[Explanation, tuple[str, ...]]:
    text = f"All {states:,} kinds of positions that can follow were searched, and none leads to the goal."
    return Explanation("every behaviour covered", text), (text,)


def tightness_note(shorter: FloodSet, cost: int, line: Run[Configuration]) -> tuple[str, ...]:
    """The last line of a proof: the attack that would work with one round fewer."""
    steps = []
    for choice, pick in zip(line.choices, line.picks, strict=True):
        if isinstance(crash := choice.options[pick].action, CrashSending):
            reached = ", ".join(shorter.names[p] for p in crash.reached) or "nobody"
            who = shorter.names[choice.subject.process]
            steps.append(f"{who} crashes in round {choice.subject.round} reaching {reached}")
    does = "does" if cost == 1 else "do"
    fewer, price = quantity(shorter.rounds, "round"), quantity(cost, "crash")
    return (f"With {fewer} instead, {price} {does} it: {join_names(steps)}.",)
