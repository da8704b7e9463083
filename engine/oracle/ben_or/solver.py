"""The Ben-Or solver: can the scheduler prevent a decision, or return to the initial state?

It supports crashes and delays with n > 2f. The protocol needs a round limit, so that every run ends.

- *Agreement and validity* cannot be broken. Two majorities of one round would share a voter. Once v is decided,
  everybody hears in that round of a majority for v, and decides v in the next.
- *Termination*: answered by the two graphs of `phase_graph`, with crashes as further steps. In the last round
  it is enough that somebody ends it undecided. Nobody may decide in an earlier round, or all others would
  decide in the next.
- *Returning to the initial state* (the property `cycle`): in a first attempt, the slowest process always goes
  first and hears no more votes than it needs. If that finds nothing, all schedules are searched one delivery at
  a time.
"""

from collections.abc import Callable, Iterator

from engine.model.configuration import Phase
from engine.model.properties import find_property
from engine.oracle.answers import gave_up, impossible, not_applicable
from engine.oracle.ben_or.phase_graph import GraphNode, PhaseGraph, graph
from engine.oracle.ben_or.position import Board, Event, InTransit, apply_events, rules_of
from engine.oracle.question import (
    DEFAULT_LIMITS,
    Answer,
    Explanation,
    Question,
    SearchLimitExceeded,
    SearchLimits,
    Unanswerable,
)
from engine.oracle.search import CHANCE
from engine.protocols.asynchronous.ben_or import DONE, BenOr


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """Whether the scheduler can give the property the wanted truth value.

    Raises:
        Unanswerable: the protocol, faults, property or owners are not supported, or the cost is in steps and
            crashes could reduce it.
    """
    model, start = question.model, question.start
    rules_of(model)
    if not isinstance(model.machine, BenOr) or model.machine.last is None:
        raise Unanswerable("some runs of this army never end")
    if start.now.phase is Phase.QUESTIONS:
        raise Unanswerable("a coin toss is pending")
    if not question.owns("scheduler"):
        raise Unanswerable("the scheduler must be searched over")
    if question.measure not in (None, "none", "steps"):
        raise Unanswerable("only steps are counted here")
    kind = question.about, question.wanted
    if kind in (("agreement", False), ("validity", False)):
        return _safe(question)
    if kind not in (("termination", False), ("cycle", True)):
        raise Unanswerable("this property is not examined here")
    if question.measure == "steps" and (model.faults.crashes or start.now.crashed):
        raise Unanswerable("steps cannot be counted where a crash can save some")
    board = Board(model, start.now)
    if kind == ("cycle", True):
        return _CycleSearch(question, board, limits).answer()
    if board.decided is not None:
        raise Unanswerable("somebody has decided already")
    return _StallSearch(question, board, limits).answer()


def _safe(question: Question) -> Answer:
    model, now = question.model, question.start.now
    verdict = find_property(model, question.about).judge(model, now)
    if not verdict.stated:
        return not_applicable(verdict.why)
    machine = model.machine
    assert isinstance(machine, BenOr)
    n, f = machine.processes, machine.faults
    lines: tuple[str, ...] = (
        f"In a round only one order can have a majority of {n} votes: two majorities would share a voter.",
        f"To decide, more than {f} must report it, and any {machine.wait} reports include one of them.",
        "So all others then hold that order, and decide it in the next round.",
    )
    if question.about == "validity":
        lines = (
            "All began with one order, so every vote of every round is for it.",
            f"Any {machine.wait} votes are a majority of {n}, so every general decides on that order.",
        )
    return impossible("one majority", *lines)


def _winnable(question: Question, events: list[Event], because: Explanation, states: int) -> Answer:
    """A "winnable" answer whose witness plays these events and then finishes honestly."""
    line = apply_events(question.start, events).finish_honestly()
    coins = any(choice.owner == "nature" for choice in line.choices[len(question.start.picks) :])
    if coins and not question.owns("nature"):
        return Answer("unknown", CHANCE, states=states)
    assert question.reached(line.now), "the schedule does not reach the goal"
    cost = None
    if question.measure == "steps":
        before, after = (run.spent(question.owners).get("steps", 0) for run in (question.start, line))
        cost = after - before
    return Answer("winnable", because, cost, line, states=states)


class _StallSearch:
    """Searches for a schedule in which some process never decides."""

    def __init__(self, question: Question, board: Board, limits: SearchLimits) -> None:
        self.question, self.board, self.limits = question, board, limits
        self.rules = rules_of(question.model)
        self.budget = question.model.faults.crashes - len(question.start.now.crashed)
        self.known: dict[tuple[bool, GraphNode, int], bool] = {}

    def answer(self) -> Answer:
        sure, generous = graph(self.rules), graph(self.rules, generous=True)
        try:
            if self.stall_predicate(sure)(self.board):
                events = self._line(sure)
                text = "Up to the last round, nobody hears enough votes for one order to decide."
                return _winnable(self.question, events, Explanation("kept in doubt", text), len(self.known))
            if self.question.model.faults.crashes > self.board.machine.faults:
                raise Unanswerable("with this many crashes, a decision does not settle what the others do")
            if self.stall_predicate(generous)(self.board):
                return gave_up(len(self.known))
        except SearchLimitExceeded:
            return gave_up(len(self.known))
        text = f"All {len(self.known):,} ways through the phases were searched: every survivor decides."
        return impossible("every phase covered", text, states=len(self.known))

    def stall_predicate(self, phases: PhaseGraph) -> Callable[[Board], bool]:
        """A predicate: whether some live process on a board can be kept from ever deciding."""

        def stalls(board: Board) -> bool:
            gave_up = _gave_up_undecided(board)
            if gave_up or board.decided is not None:
                return gave_up
            now = board.graph_node()
            left = self.budget - (len(board.down) - len(self.board.down))
            return now is not None and self.stalls(phases, now, left)

        return stalls

    def stalls(self, phases: PhaseGraph, now: GraphNode, crashes: int) -> bool:
        """Whether some process can be kept from ever deciding, with this many crashes left."""
        if phases.blocked(now):
            return bool(now.waiting)
        key = phases.generous, now, crashes
        known = self.known.get(key)
        if known is None:
            if self.limits.should_stop(len(self.known)):
                raise SearchLimitExceeded
            self.known[key] = False
            known = self.known[key] = self._stalls(phases, now, crashes)
        return known

    def _stalls(self, phases: PhaseGraph, now: GraphNode, crashes: int) -> bool:
        level = now.level
        assert now.left is not None
        if level == 2 * now.left - 1:
            slow = [waiter for waiter in now.waiting if waiter.level == level]
            if any(phases.outcomes(now, w, late)[1] for w in slow for late in {False, w.own >= 0}):
                return True
        elif any(self.stalls(phases, successor, crashes) for successor in phases.phase(now).after):
            return True
        fewer = [now.without(waiter) for waiter in sorted(set(now.waiting))] if crashes else []
        return any(successor is not None and self.stalls(phases, successor, crashes - 1) for successor in fewer)

    def _line(self, phases: PhaseGraph) -> list[Event]:
        """A schedule in which some process never decides. Stale messages are delivered after each phase."""
        good = self.stall_predicate(phases)
        board, events = self.board.copy(), list[Event]()
        while board.active() and not _gave_up_undecided(board):
            now = board.graph_node()
            if now is None or phases.blocked(now):
                break
            step = board.events_to(phases, good) or self._crash(board, good)
            board.apply_all(step)
            old = board.stale_messages()
            board.apply_all(old)
            events += [*step, *old]
        return events

    def _crash(self, board: Board, good: Callable[[Board], bool]) -> list[Event]:
        for process in board.active():
            after = board.copy()
            after.crash(process)
            if good(after):
                return [process]
        raise AssertionError("neither a delivery nor a crash continues the schedule")


def _gave_up_undecided(board: Board) -> bool:
    """Whether a live process has reached the round limit without deciding, which is final."""
    return any(
        state.phase == DONE and not state.decided and p not in board.down
        for p, state in enumerate(board.states)
    )


class _CycleSearch:
    """Searches for a schedule that ends with every process undecided and holding its initial order."""

    def __init__(self, question: Question, board: Board, limits: SearchLimits) -> None:
        self.question, self.board, self.limits = question, board, limits
        self.rules = rules_of(question.model)
        self.states = 0

    def answer(self) -> Answer:
        last, now = self.board.machine.last, self.question.start.now
        assert last is not None
        if now.crashed or self.board.decided is not None:
            what = "crashed" if now.crashed else "decided"
            text = f"Somebody has {what}, so the army cannot return to its starting state."
            return impossible("too late", text)
        if self.board.machine.coin == "parity" and last % 2:
            text = (
                f"The coin alternates from round to round, and the army gives up after {last}, an odd number."
            )
            return impossible("parity", text)
        try:
            for every in (False, True):
                events = self._search(every)
                if events is not None:
                    text = "Every letter that is sent must be delivered, so no step can be saved."
                    return _winnable(self.question, events, Explanation("all letters", text), self.states)
        except SearchLimitExceeded:
            return gave_up(self.states)
        text = f"All {self.states:,} undecided positions were searched, and none returns to the starting state."
        return impossible("every schedule covered", text, states=self.states)

    def _search(self, every: bool) -> list[Event] | None:
        """Depth-first search for a schedule. With `every`, try all deliveries."""
        seen, inputs = set(), self.question.model.inputs
        stack: list[tuple[Board, tuple[Event, ...]]] = [(self.board, ())]
        while stack:
            board, events = stack.pop()
            if not board.active():
                if all(
                    state.phase == DONE and state.x == order
                    for state, order in zip(board.states, inputs, strict=True)
                ):
                    return list(events)
                continue
            key = tuple(board.states), frozenset(message for message in board.road if not board.stale(message))
            if key in seen:
                continue
            seen.add(key)
            self.states += 1
            if self.limits.should_stop(self.states):
                raise SearchLimitExceeded
            after = [
                (successor, (*events, *part))
                for successor, part in self._moves(board, every)
                if successor.decided is None
            ]
            stack += reversed(after)
        return None

    def _moves(self, board: Board, every: bool) -> Iterator[tuple[Board, tuple[Event, ...]]]:
        if every:
            parts: list[list[InTransit]] = [
                [message] for message in sorted(board.road) if not board.stale(message)
            ]
        else:
            slow = min(board.active(), key=lambda p: (board.place(p), p))
            parts = board.quorums(slow, graph(self.rules))
        for part in parts:
            delivered = board.copy()
            delivered.apply_all(part)
            for coins, after in delivered.coin_outcomes():
                yield after, (*part, *coins)
