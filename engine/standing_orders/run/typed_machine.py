"""Runs a typed protocol. Each statement that changes something counts as a line, so a crash can follow it."""

from collections.abc import Mapping, Sequence
from functools import cache, lru_cache
from typing import Any, Final, NamedTuple

from engine.events import CancelTimer, Command, RestartTimer, Send
from engine.standing_orders.parse.syntax import Action, Code, CodeError
from engine.standing_orders.run.call_frame import Statement
from engine.standing_orders.run.handler_cache import HandlerRun, run_handler
from engine.standing_orders.run.interpreter import evaluate
from engine.standing_orders.run.machine import LineResult, OrdersMachine, Variables
from engine.standing_orders.setup import ANY, CRASHES, ERROR, TIMER, Block, Letter, Orders, Setup
from engine.standing_orders.values import brief, items_of

IN_PROTOCOL: Final = "the player's protocol"
"""The `Code.origin` of typed code. The line of its heading follows, and the names of its letter's values."""

MAX_TOTAL_WORK: Final = 30_000_000
"""The most operations that one machine may spend."""
CACHED_RUNS: Final = 20_000

Kept = tuple[tuple[str, Any], ...]
"""The variables that have survived a crash, with their values."""


class Effect(NamedTuple):
    """What a statement does: it assigns to variables, which record deeds too, or gives commands."""

    line: int
    assigned: Mapping[str, Any]
    commands: tuple[Command, ...] = ()


class _Run(NamedTuple):
    """One run of a handler: all its statements, those that change something, and the names that it has used."""

    statements: Sequence[Effect] = ()
    changes: Sequence[Effect] = ()
    touched: frozenset[str] = frozenset()


class _Handler(NamedTuple):
    """What a process needs to run a handler.

    Attributes:
        places, variables: those that it may use.
        given, fields: what it uses of its event, and its own names for that.
    """

    code: Code | None
    places: tuple[int, ...]
    variables: tuple[str, ...]
    given: tuple[str, ...]
    fields: tuple[str, ...]
    constants: Mapping[str, Any]


@lru_cache(maxsize=1_000)
def _no_effect(line: int) -> Effect:
    return Effect(line, {})


class TypedMachine(OrdersMachine):
    """A runtime error is saved in the variable `ERROR`, so that a run can show it."""

    def __init__(self, setup: Setup, orders: Orders) -> None:
        super().__init__(setup, orders)
        self.meter.limit = MAX_TOTAL_WORK
        self._places = [{name: at for at, name in enumerate(role.variables)} for role in self._roles]
        self._handler, self._run = cache(self._handler_of), lru_cache(CACHED_RUNS)(self._run_of)
        self._commands = cache(self._sends)
        self.runs = set[HandlerRun]()
        self.starts: dict[tuple[int, Kept], Variables] = {}
        """The `runs` of handlers and the results of `first_values` so far: all that is known of the code."""

    def begin(self, process: int) -> Variables:
        return self.first_values(process, ())

    def after_crash(self, process: int, state: Variables) -> Variables:
        role, most = self._roles[process], 1 if self.setup.enemy.crashes == ANY else self.setup.enemy.crashes
        kept = {name: value for name, value in zip(role.variables, state, strict=True) if name in role.kept}
        if CRASHES in kept:
            kept[CRASHES] = min(most, kept[CRASHES] + 1)
        return self.first_values(process, tuple(kept.items()))

    def first_values(self, process: int, kept: Kept) -> Variables:
        if (process, kept) in self.starts:
            return self.starts[process, kept]
        names, variables = {**self.setup.constants, "me": self.names[process]}, self._roles[process].variables
        known = dict(kept)
        for name, code in variables.items():
            try:
                names[name] = known[name] if name in known else evaluate(code, names, self.meter)
            except CodeError as error:
                line = int(code.origin[1]) if code.origin[:1] == (IN_PROTOCOL,) else error.line
                raise CodeError(str(error), line, code.origin) from None
        return self.starts.setdefault((process, kept), tuple(map(names.get, variables)))

    def run_block(
        self, process: int, state: Variables, event: str, given: Mapping[str, Any]
    ) -> tuple[LineResult, ...]:
        results, places, now = [], self._places[process], list(state)
        for _, assigned, commands in self._run_in(process, state, event, given).changes:
            for name, value in assigned.items():
                now[places[name]] = value
            results.append(LineResult(state := tuple(now) if assigned else state, commands, False))
        return tuple(results)

    def effects(
        self, process: int, state: Variables, event: str, given: Mapping[str, Any]
    ) -> tuple[Sequence[Effect], Sequence[Effect]]:
        """Those of all the statements that run, and those that change something."""
        return self._run_in(process, state, event, given)[:2]

    def _run_in(self, process: int, state: Variables, event: str, given: Mapping[str, Any]) -> _Run:
        handler = self._handler(process, event)
        used, values = tuple([state[at] for at in handler.places]), tuple([given[n] for n in handler.given])
        return self._run(process, event, used, values)

    def idle_places(
        self, process: int, state: Variables, event: str, given: Mapping[str, Any]
    ) -> tuple[int, ...] | None:
        _, changes, touched = self._run_in(process, state, event, given)
        handler = self._handler(process, event)
        if changes:
            return None
        return tuple(
            [at for at, n in zip(handler.places, handler.variables, strict=True) if n in touched or n == ERROR]
        )

    def used_by(self, process: int, event: str) -> tuple[int, ...]:
        return self._handler(process, event).places

    def _handler_of(self, process: int, event: str) -> _Handler:
        code = next(iter(self.setup.cards.get(str(Block(self.role_ids[process], event)), ())), None)
        reads = code.reads if code else frozenset()
        deeds = {each.name for each in code.nodes if isinstance(each, Action)} if code else ()
        used = {name: at for name, at in self._places[process].items() if name in (ERROR, *deeds, *reads)}
        others = tuple(name for name in ("sender", "round") if name in reads)
        fields = (f".{name}" for name in (code.origin[2:] if code else ()))
        constants = {**self.setup.constants, "me": self.names[process]}
        return _Handler(
            code,
            tuple(used.values()),
            tuple(used),
            (*self.setup.letters.get(event, ()), *others),
            (*fields, *others),
            {name: value for name, value in constants.items() if name in reads},
        )

    def _run_of(self, process: int, event: str, used: tuple[Any, ...], given: tuple[Any, ...]) -> _Run:
        code, _, variables, _, fields, constants = self._handler(process, event)
        now = dict(zip(variables, used, strict=True))
        if code is None or now[ERROR]:
            return _Run()
        names = {**constants, **dict(zip(fields, given, strict=True))}
        names |= {name: value for name, value in now.items() if name in code.reads}
        self.runs.add(run := run_handler(code, names))
        self.meter.used += run.work
        effects, error = [], run.error
        try:
            for statement in run.log:
                if statement.assigned or statement.command:
                    effects.append(effect := self._effect(process, statement, now))
                    now.update(effect.assigned)
                else:
                    effects.append(_no_effect(statement.line))
        except CodeError as wrong:
            error = wrong.line, str(wrong)
        effects += [Effect(error[0], {ERROR: error})] if error else []
        return _Run(effects, [each for each in effects if each.assigned or each.commands], run.touched)

    def _effect(self, process: int, statement: Statement, now: Mapping[str, Any]) -> Effect:
        line, assigned, command, arguments = statement
        if command == "send":
            return Effect(line, {}, self._commands(line, *arguments))
        if command in ("start_timer", "cancel_timer"):
            return Effect(line, {}, ((RestartTimer if command == "start_timer" else CancelTimer)(TIMER),))
        if deed := self._roles[process].deeds.get(command):
            done = arguments[0] if len(arguments) == 1 else arguments
            is_new = now[command].count(done) < 1 + deed.counted
            return Effect(line, {command: (*now[command], done)} if is_new else {})
        return Effect(line, {name: value for name, value in assigned.items() if now.get(name, value) != value})

    def _sends(self, line: int, to: Any, kind: Any, *values: Any) -> tuple[Command, ...]:
        if kind not in self.setup.letters:
            raise CodeError(f"nobody reads the letter {brief(kind)}: send one that has a heading", line)
        if len(values) != len(fields := self.setup.letters[kind]):
            raise CodeError(f"write send(TO, {', '.join((kind, *fields))}), to match its heading", line)
        receivers = tuple(items_of(to)) if isinstance(to, tuple | frozenset | dict) else (to,)
        if unknown := [each for each in receivers if each not in self.names]:
            raise CodeError(f"nobody is called {brief(unknown[0])}: send to {', '.join(self.names)}", line)
        return tuple(Send(self.names.index(each), Letter(kind, values)) for each in receivers)

    def has_failed(self, process: int, state: Variables) -> bool:
        return bool(state[self._places[process][ERROR]])

    def may_loop(self) -> bool:
        return not self.setup.rounds

    def words(self, payload: Letter) -> str:
        return " ".join((payload.kind, *map(brief, payload.values)))
