"""Fuzzes a page's goals with outputs that its own protocols never give, but a student's protocol may.

A goal that indexes a list with a deed's argument works for the author's solution, and fails for a wrong one.
This is a test, so it can miss such a mistake. The game then reports it when a protocol meets it.
"""

import ast
from collections.abc import Collection, Iterable, Iterator, Sequence
from random import Random
from typing import Any, Final, NamedTuple

from engine.checker.world.history import HistoryEvent
from engine.checker.world.state import Failure, State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run.counters import repeat_limit
from engine.language.run.interpreter import fill
from engine.language.run.machine import Variables
from engine.language.setup import CLIENT_EVENTS, OUTPUT_LOG, REPLY, Handlers, Payload, Setup
from engine.language.values import FrozenDict, Record, brief
from levels.format.page.page import Page

_WALKS: Final = 20
_TRIES: Final = 30
"""The number of seeded histories, and of the deeds and faults that are tried in each."""
_ODD: Final = (None, True, False, -1, 0, 1, 99, "", "banana", (), (1, "a"), frozenset({1}), FrozenDict({1: 1}))


class _Call(NamedTuple):
    process: int
    deed: str
    arguments: tuple[Any, ...]


def goal_errors(page: Page, runs: Iterable[Trace]) -> list[CodeError]:
    """Fuzz the goals, and return the first error in each piece of the level's code.

    `runs` supply the usual outputs, which are also mutated.
    """
    usual = list(dict.fromkeys(call for run in runs for call in _calls_in(run)))
    setups = [setup for weather in page.weathers for setup in weather.setups]
    errors: dict[tuple[str | int, ...], CodeError] = {}
    for seed in range(_WALKS):
        rng = Random(seed)
        for error in _Walk(page, rng.choice(setups), usual, rng).errors():
            errors.setdefault(error.origin, error)
    return list(errors.values())


def _calls_in(run: Trace) -> Iterator[_Call]:
    setup = run.world.setup
    if history := run.states[-1].history:
        yield from (
            _Call(process, *letter) for process, letter in history.entries if letter.kind not in CLIENT_EVENTS
        )
        return
    people = run.world.view(run.states[-1])
    for process, (name, role) in enumerate(setup.cast.items()):
        for deed, (fields, _) in setup.roles[role].outputs.items():
            for recorded in people[name].fields[deed]:
                yield _Call(process, deed, (recorded,) if len(fields) == 1 else recorded)


def _known_values(setup: Setup) -> list[Any]:
    """The literals in the goals, and the constants and inputs with all their parts."""
    codes = [code for goal in setup.goals for code in (goal.fails, goal.each) if code]
    values = [node.value for code in codes for node in code.nodes if isinstance(node, ast.Constant)]
    values += setup.constants.values()
    for value in values:  # The list grows, so this reaches nested parts too.
        if isinstance(value, tuple):
            values += value
    return list(dict.fromkeys(values))


def _with_history(error: CodeError, state: State) -> CodeError:
    """Add a service's latest outputs to an error's message."""
    if state.history is None:
        return error
    calls = [
        kind + brief(values, is_key=True)
        for _, (kind, values) in state.history.entries
        if kind not in CLIENT_EVENTS
    ]
    when = f"after {', '.join(calls[-3:])}" if calls else "before any reply"
    return CodeError(f"{when}, {error}", error.line, error.origin)


class _Walk:
    """One history, which grows by a random deed or fault at a time.

    A real run ends when it breaks a "never" goal, so such a step is taken back, and "at the end" goals may rely
    on that. The "never" goals may not: they also see the deeds in the rest of that handler.
    """

    def __init__(self, page: Page, setup: Setup, usual: Sequence[_Call], rng: Random) -> None:
        self._page, self._setup, self._usual, self._rng = page, setup, usual, rng
        self._world = World(setup, Handlers())
        self._roles = [setup.roles[each] for each in setup.cast.values()]
        self._values = _known_values(setup)

    def errors(self) -> Iterator[CodeError]:
        state = following = self._world.initial()
        for _ in range(_TRIES):
            try:
                broken = self._world.violation(following)
                if failure := broken or self._world.unmet(following):
                    self._describe(failure, following)
                if broken:
                    self._finish_handler(state, following)
                else:
                    state = following
                if self._rng.random() < 0.2:
                    following = self._after_fault(state)
                else:
                    following = self._after_deed(state, range(len(self._roles)))
            except CodeError as error:
                yield _with_history(error, following)
                following = state

    def _finish_handler(self, before: State, state: State) -> None:
        """Lets the process that has just broken a goal do two more deeds."""
        actors = [at for at, own in enumerate(state.locals) if own != before.locals[at]]
        if state.history:
            actors = [entry.process for entry in state.history.entries[-1:]]
        for _ in range(2):
            state = self._after_deed(state, actors)
            if failure := self._world.violation(state):
                self._describe(failure, state)

    def _describe(self, failure: Failure, state: State) -> None:
        if failure.goal not in self._page.consequences:  # The game's own rules have their own texts.
            return
        names, item = self._world.failing_view(state), failure.item
        names["it"] = names.get(item.name, item) if isinstance(item, Record) else item
        try:
            fill(self._page.consequences[failure.goal], names)
        except CodeError as error:
            raise self._world.with_outputs(error, names) from None

    def _after_fault(self, state: State) -> State:
        world, enemy = self._world, self._setup.faults
        if (mortals := world.mortals(state.down)) and self._rng.random() < 0.5:
            return state._replace(down=state.down | {self._rng.choice(mortals)})
        if not enemy.victims or state.crashes >= enemy.crashes:
            return state
        process = world.machine.names.index(self._rng.choice(enemy.victims))
        restarted = world.machine.after_crash(process, world.variables(state)[process])
        return self._with(state, process, restarted)._replace(crashes=state.crashes + 1)

    def _after_deed(self, state: State, actors: Collection[int]) -> State:
        able = set(actors).difference(self._world.traitors, state.down)
        calls = [each for each in self._candidates() if each.process in able]
        if state.history:
            return self._after_entry(state, calls, actors)
        if not calls:
            return state
        process, name, arguments = self._rng.choice(calls)
        role = self._roles[process]
        values = dict(zip(role.variables, self._world.variables(state)[process], strict=True))
        recorded = arguments[0] if len(arguments) == 1 else arguments
        if values[name].count(recorded) >= (repeat_limit(self._setup) if role.outputs[name].counted else 1):
            return state
        values[name] += (recorded,)
        if OUTPUT_LOG in values:
            values[OUTPUT_LOG] += ((1, name),)
        return self._with(state, process, tuple(values.values()))

    def _after_entry(self, state: State, calls: Sequence[_Call], actors: Collection[int]) -> State:
        """Extend a service's history by a request, one of these calls, or a reply with odd values."""
        world, rng = self._world, self._rng
        history, requests = world.history(state), world.requests(state)
        if requests and len(actors) > 1 and (not history.requests or rng.random() < 0.3):
            _, server, request = world.envelope(rng.choice(requests))
            return state._replace(history=history.after(HistoryEvent(server, request)))
        values = tuple(self._any_value() for _ in world.service.reply)
        servers = [each for each in world.servers if each in actors] or world.servers
        process, kind, values = rng.choice([*calls, _Call(rng.choice(servers), REPLY, values)])
        if kind == REPLY and history.requests:
            values = (rng.choice(list(history.requests)), *values[1:])
        return state._replace(history=history.after(HistoryEvent(process, Payload(kind, values))))

    def _candidates(self) -> list[_Call]:
        """The outputs to choose from: the usual ones, one with a changed argument, or wholly random ones."""
        rng, chance = self._rng, self._rng.random()
        if self._usual and chance < 0.4:
            return list(self._usual)
        if self._usual and chance < 0.8:
            process, deed, arguments = rng.choice(self._usual)
            changed = rng.randrange(max(1, len(arguments)))
            values = (self._any_value() if at == changed else each for at, each in enumerate(arguments))
            return [_Call(process, deed, tuple(values))]
        return [
            _Call(process, name, tuple(self._any_value() for _ in deed.fields))
            for process, role in enumerate(self._roles)
            for name, deed in role.outputs.items()
        ]

    def _any_value(self) -> Any:
        return self._rng.choice(self._rng.choice((_ODD, self._values)))

    def _with(self, state: State, process: int, variables: Variables) -> State:
        locals = list(state.locals)
        locals[process] = self._world.number_of(variables)
        return state._replace(locals=tuple(locals))
