"""An agent that plays optimally: the best attack for the adversary, the best reply for generals."""

from collections.abc import Collection, Sequence
from typing import Any, Final

from engine.model.agents import Agent, Cast, Loyal, agent_for, owner_matches
from engine.model.configuration import Choice, Measure
from engine.model.machine import Timing
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.ask import ask
from engine.oracle.question import DEFAULT_LIMITS, Question, SearchLimits

ADVERSARIES: Final = frozenset(("traitor", "network", "scheduler"))
"""The owners that make up the adversary."""

MAX_PICKS: Final = 20_000
"""The maximum number of honest picks to play in an unwinnable position before asking the oracle again."""

Picks = tuple[int, ...]


class Oracle(Agent):
    """Follows the cheapest winning line, or plays honestly if none is known.

    For a general's decision, whatever the owners, it picks the option that makes a violation most expensive.

    Its picks depend only on the run, so replays are deterministic. It queries the oracle at its first choice,
    and again whenever the run deviates from the line. Answers are cached for one model at a time.

    Args:
        about: the properties to violate; the first that can be violated is chosen. None: all the machine's
            invariants, in order.
        owners: the owners that it controls; a role ("traitor") covers everyone with that role.
        cast: the agents that choose for everyone else. Anyone who is missing is assumed to be loyal.
        wanted: the target truth value; False means violating the property.
    """

    thinks = True

    def __init__(
        self,
        about: Sequence[str] | None = None,
        owners: Collection[str] = ADVERSARIES,
        cast: Cast | None = None,
        limits: SearchLimits = DEFAULT_LIMITS,
        wanted: bool = False,
    ) -> None:
        self.about = None if about is None else tuple(about)
        self.owners = frozenset(owners)
        self.cast: Cast = dict(cast or {})
        self.limits = limits
        self.wanted = wanted
        self._model: object = None
        self._free: Model | None = None
        self._lines: dict[Picks, Picks] = {}
        self._replies: dict[Picks, int] = {}

    def pick(self, run: Run[Any], choice: Choice) -> int:
        """The next pick of the winning line, the honest pick, or the best reply for a general's decision."""
        model = run.model
        if not isinstance(model, Model):
            return choice.honest
        if model is not self._model:
            self._model, self._free, self._lines, self._replies = model, None, {}, {}
        if self._owns(choice):
            return self._next_pick(run, choice)
        if choice.subject.kind == "decision":
            known = self._replies.get(run.picks)
            if known is None:
                known = self._reply(run, model, choice)
                if not self.limits.stopped:
                    self._replies[run.picks] = known
            return known
        return choice.honest

    def _owns(self, choice: Choice) -> bool:
        return owner_matches(choice.owner, self.owners)

    def _names(self, model: Model) -> tuple[str, ...]:
        if self.about is not None:
            return self.about
        return tuple(p.name for p in model.machine.properties() if p.kind == "always")

    # The best line.

    def _next_pick(self, run: Run[Any], choice: Choice) -> int:
        """The next pick of the line that the run follows, or of a new line if the run has left it."""
        picks = run.picks
        at = self._next_own_choice(run, 0)
        while True:
            line = self._line(run, picks[:at], choice if at == len(picks) else run.choices[at])
            if len(line) > len(picks) and line[: len(picks)] == picks:
                return line[len(picks)] if line[len(picks)] < len(choice.options) else choice.honest
            left = next((i for i, (a, b) in enumerate(zip(line, picks, strict=False)) if a != b), len(line))
            at = self._next_own_choice(run, max(left, at) + (left < len(line)))

    def _next_own_choice(self, run: Run[Any], start: int) -> int:
        """The index of its first choice at or after `start`; the run's length if that choice is pending."""
        return next((i for i in range(start, len(run.picks)) if self._owns(run.choices[i])), len(run.picks))

    def _line(self, run: Run[Any], picks: Picks, choice: Choice) -> Picks:
        """The oracle's line after `picks`, where `choice` is pending. Cached."""
        known = self._lines.get(picks)
        if known is None:
            here = run if len(picks) == len(run.picks) else Run(run.model, picks)
            known = self._ask_line(here, choice)
            # A cancelled search falls back on honest play, which must not be cached as the best line.
            if not self.limits.stopped:
                self._lines[picks] = known
        return known

    def _ask_line(self, here: Run[Any], choice: Choice) -> Picks:
        model = here.protocol
        measure = choice.measure if choice.measure != "none" else attack_measure(model)
        freed = self._without_held(here, model)
        start = here if freed is None else freed
        for name in self._names(model):
            answer = ask(Question(start, name, self.wanted, self.owners, self.cast, measure), self.limits)
            if answer.verdict == "winnable" and answer.line is not None:
                line = answer.line.picks
                return line if freed is None else _with_held_generals(here, line[len(freed.picks) :])
        return self._honest_end(here)

    def _without_held(self, here: Run[Any], model: Model) -> Run[Any] | None:
        """The same run in a model without player-controlled (held) generals, which most solvers do not support.

        None if no general is held, or if one uses a custom rule or has deviated from the protocol.
        """
        agents = [agent_for(self.cast, f"general:{p}") for p in sorted(model.held)]
        owned = any({"general", f"general:{p}"} & self.owners for p in model.held)
        if not model.held or owned or any(type(agent) is not Loyal for agent in agents):
            return None
        if self._free is None:
            self._free = type(model)(model.machine, model.inputs, model.faults)
        freed: Run[Any] = Run(self._free)
        for choice, pick in zip(here.choices, here.picks, strict=True):
            if choice.owner.role != "general":
                freed.extend(pick)
            elif pick != choice.honest:
                return None
        return freed

    def _honest_end(self, here: Run[Any]) -> Picks:
        """The picks of the complete run if this agent plays honestly and the others follow the cast."""
        run = here.then()
        for _ in range(MAX_PICKS):
            pending = run.pending
            if pending is None:
                break
            mine = self._owns(pending) or pending.owner == "nature"
            run.extend(pending.honest if mine else agent_for(self.cast, pending.owner).pick(run, pending))
        return run.picks

    # The best reply.

    def _reply(self, run: Run[Any], model: Model, choice: Choice) -> int:
        """The option that makes a violation most expensive; the honest one if the oracle cannot tell."""
        values: list[float] = []
        for option in range(len(choice.options)):
            after = run.then(option)
            questions = (
                Question(after, name, False, ADVERSARIES, self.cast, attack_measure(model))
                for name in self._names(model)
            )
            answers = [ask(question, self.limits) for question in questions]
            costs = [answer.cost or 0 for answer in answers if answer.verdict == "winnable"]
            if not costs and any(answer.verdict == "unknown" for answer in answers):
                return choice.honest
            values.append(min(costs, default=float("inf")))
        best = max(values)
        return choice.honest if values[choice.honest] == best else values.index(best)


def _with_held_generals(here: Run[Any], rest: Picks) -> Picks:
    """Interleave the picks `rest` with the honest picks of the held generals."""
    left = iter(rest)
    return here.finish_with(lambda _, each: each.honest if each.owner.role == "general" else next(left)).picks


def attack_measure(model: Model) -> Measure | None:
    """The cost measure for attacks on a model; None if it has no faults."""
    faults = model.faults
    if faults.traitors or faults.seats:
        return "lies"
    if faults.captures != 0:
        return "captures"
    if faults.crashes:
        return "crashes" if model.machine.timing is Timing.ROUNDS else "steps"
    return "letters" if faults.roads.can_tamper else None
