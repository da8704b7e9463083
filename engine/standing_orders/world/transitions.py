"""The transition relation of standing orders under attack. The player, the search and replay all use it.

It differs from the engine's other models in the enemy's powers: a crash can come between two lines, and a timer
that runs out while letters are on the road counts as a trick.
"""

from collections.abc import Collection, Hashable, Sequence
from functools import cache, lru_cache
from typing import Any, Final, get_args

from engine.actions import Choose
from engine.cached import cached_property
from engine.configuration import Choice, Option, Subject
from engine.events import RestartTimer, Send
from engine.journal import Entry
from engine.model import Transitions
from engine.owner import SCHEDULER
from engine.standing_orders.run.interpreter import evaluate
from engine.standing_orders.run.machine import Variables, machine_of
from engine.standing_orders.run.typed_machine import CACHED_RUNS, TypedMachine
from engine.standing_orders.setup import (
    DAWN,
    ERROR,
    RESTART,
    SEALS,
    START,
    TIMER,
    Block,
    Letter,
    Narrow,
    Orders,
    Setup,
)
from engine.standing_orders.world.clock import Letters, Timeline
from engine.standing_orders.world.lies import possible_lies
from engine.standing_orders.world.state import (
    ON_ROAD,
    Envelope,
    Failure,
    Kind,
    Move,
    Numbering,
    Reaction,
    State,
)

JAM: Final = "jam"
"""The failure in which more letters are sent than fit on the road."""

_KINDS: Final = get_args(Kind)
_NO_LETTERS: Final = frozenset[Letter]()

Cause = tuple[int, int, str | int, int]
"""What decides a reaction: the process, the number of its variables, the event, and the round or time."""


def _without(items: tuple[int, ...], at: int) -> tuple[int, ...]:
    return items[:at] + items[at + 1 :]


class World(Transitions[State]):
    """Its methods raise `CodeError` if a card or a goal does."""

    def __init__(
        self, setup: Setup, orders: Orders, focus: Narrow | None = None, whole: "World | None" = None
    ) -> None:
        """`focus` is the enemy of `narrow`. A narrow world shares its states with the `whole` one."""
        self.setup, self.orders, self.enemy, self.focus, self.whole = setup, orders, setup.enemy, focus, whole
        self.machine = machine = (TypedMachine if setup.typed else machine_of)(setup, orders)
        self._variables: Numbering[Variables] = whole._variables if whole else Numbering()
        self._letters: Letters = whole._letters if whole else Numbering()
        self._timeline = setup.clock and Timeline(setup.clock, machine, self._letters)
        self.met: set[tuple[int, int]] = set()
        """Each process with each of the variables that it has had so far."""
        self.stopped_ignoring = False
        """Whether a process has begun to read a kind of letter again. It may have missed some then."""
        self.traitors = tuple(map(machine.names.index, self.enemy.traitors))
        self._alone = tuple(map(machine.names.index, setup.alone))
        self._victims = frozenset(map(machine.names.index, self.enemy.victims))
        # A reaction depends only on the process's own state, so few are ever computed.
        cached = lru_cache(CACHED_RUNS if setup.typed else None)
        self._react, self.effects = cached(self._reaction), cached(self._effects_of)
        self._lies = cache(self._possible_lies)
        self.judged: dict[tuple[str, tuple[int, ...], frozenset[int], int, int], Failure | None] = {}
        """The results of `failure_of` so far."""
        self._due, self._deaf = cache(self._due_for), cache(self._deaf_to)
        self._is_target, self.visible_part = cache(self._is_target_of), cache(self._visible_part)
        self._all_visible, self._initial = cache(self._visible_parts), cache(self._initial_state)
        self.visible_places = cache(self._visible_places)
        codes = [code for goal in setup.goals for code in (goal.fails, goal.each) if code]
        self._read_by_goals = frozenset([ERROR]).union(*(code.attributes for code in codes))
        self._like: dict[tuple[int, Variables], int] = {}

    @cached_property
    def narrow(self) -> "World":
        """The same world with only the part of the enemy that is in `focus`."""
        return World(self.setup.narrowed(self.focus), self.orders, whole=self) if self.focus else self

    def variables(self, state: State) -> list[Variables]:
        return [self._variables.values[number] for number in state.locals]

    def values_of(self, local: int) -> Variables:
        return self._variables.values[local]

    def number_of(self, values: Variables) -> int:
        return self._variables(values)

    def envelope(self, number: int) -> Envelope:
        return self._letters.values[number][0]

    def view(self, state: State) -> dict[str, Any]:
        """The names that a goal can read."""
        names = self.machine.view(self.variables(state), tuple(state.down), state.crashes)
        return names | {"now": state.round} if self._timeline else names

    def initial(self) -> State:
        return self._initial()

    def _initial_state(self) -> State:
        locals = tuple(self._variables(self.machine.begin(p)) for p in range(self.machine.processes))
        asleep = tuple(map(self.machine.names.index, self.setup.latecomers))
        away = frozenset(map(self.machine.names.index, self.setup.away))
        agenda, deaf = self._due(START, away.union(asleep)), map(self._deaf, range(len(locals)), locals)
        first = State(locals, agenda=agenda, down=away, round=min(1, self.setup.rounds), asleep=asleep)
        return first._replace(deaf=first.deaf.union(*deaf))

    def _deaf_to(self, process: int, local: int) -> frozenset[tuple[int, str]]:
        kinds = () if self.setup.keeps_ignored else self.machine.ignored(process, self.values_of(local))
        return frozenset((process, kind) for kind in kinds)

    def _due_for(self, event: str, down: frozenset[int]) -> tuple[tuple[int, str], ...]:
        """The loyal processes that have orders for an event."""
        roles = enumerate(self.machine.role_ids)
        absent = {*down, *self.traitors}
        return tuple((p, event) for p, role in roles if p not in absent and self.orders[Block(role, event)])

    # Moves.

    def moves(self, state: State) -> list[Move]:
        """All possible moves. If the run goes on by itself, the first is what happens without an enemy."""
        places = self.places(state.road)
        moves = [*(move for at in places for move in self.letter_moves(state, at)), *self.other_moves(state)]
        moves.sort(key=lambda move: _KINDS.index(move.kind))
        if state.held and 0 < len(state.asleep) < len(self.setup.latecomers):
            # A held letter waits for the first latecomer, but not for the later ones.
            moves.sort(key=lambda move: move.kind not in ("deliver", "release"))
        moves += self.crashes(state, moves)
        if self.enemy.asynchronous and not state.agenda:
            moves += (Move(kind, at) for kind in ("hold", "copy") for at in places)
            moves += (Move("kill", process) for process in self.mortals(state.down))
        return moves

    def mortals(self, down: Collection[int]) -> list[int]:
        """The processes that the enemy can still stop for good, by its `deaths`."""
        roles, most = self.machine.role_ids, dict(self.enemy.deaths)
        dead = [roles[each] for each in down]
        return [p for p, role in enumerate(roles) if p not in down and dead.count(role) < most.get(role, 0)]

    def places(self, road: tuple[int, ...]) -> Sequence[int]:
        """The positions of the letters that may arrive next."""
        if self.enemy.channels and not self.enemy.reorders:
            channels = [self.envelope(each)[:2] for each in road]
            return [at for at, each in enumerate(channels) if channels.index(each) == at]
        return range(len(road) if self.enemy.reorders else min(1, len(road)))

    def traffic(self, road: tuple[int, ...]) -> Hashable:
        """All that `other_moves` depends on in a road, unless the enemy is asynchronous."""
        return self._timeline.deadline(road) if self._timeline else bool(road)

    def letter_moves(self, state: State, at: int) -> list[Move]:
        """What can happen to the letter at a position on the road, if it is its turn."""
        if state.agenda:
            return []
        enemy, moves = self.enemy, [Move("deliver", at)]
        if enemy.captures is None or state.captures < enemy.captures:
            moves += [Move("capture", at)] * self._is_target("capture", state.road[at])
        if state.holds < enemy.holds:
            moves += [Move("hold", at)] * self._is_target("hold", state.road[at])
        return moves

    def _is_target_of(self, trick: str, number: int, round_: int = 0) -> bool:
        (sender, receiver, letter), people = self.envelope(number), self.machine.names
        names = {"sender": people[sender], "receiver": people[receiver], "kind": letter.kind, "round": round_}
        names[SEALS] = self.machine.fields_of(sender, letter).get(SEALS, ())
        code = self.setup.targets.get(trick)
        return code is None or bool(evaluate(code, {**self.setup.constants, **names}, self.machine.meter))

    def other_moves(self, state: State) -> list[Move]:
        """The moves that concern no letter on the road, without crashes."""
        if state.agenda:
            return [Move("event")]
        moves = []
        if not state.road or self.enemy.any_time:
            waiting = self._alone if state.road or state.held else ()
            moves += [Move("wake", process) for process in state.asleep[:1] if process not in waiting]
            moves += [Move("release", at) for at in range(len(state.held))]
        # To do this more often, an asynchronous enemy holds letters back. It could otherwise jam the road.
        has_room = self.enemy.asynchronous and 2 * len(state.road) <= self.setup.road
        if not state.road or has_room or self._timeline or state.delays < self.enemy.delays:
            moves += [Move("timeout", process) for process in state.timers]
        round_is_over = not state.road and 0 < state.round <= self.setup.rounds
        if round_is_over or (self._timeline and self._timeline.can_pass(state)):
            moves.append(Move("bell"))
        if state.lies < self.enemy.lies and (self._timeline or state.round <= self.setup.rounds):
            moves += [
                Move("lie", at)
                for at, number in enumerate(self.lies(state))
                if self._is_target("lie", number, state.round)
                and self.envelope(number).receiver not in state.lied_to
                and ~number not in state.lied_to
            ]
        return moves

    def crashes(self, state: State, moves: Sequence[Move]) -> list[Move]:
        """These moves with a crash at each moment of their reactions, if the enemy can cause one."""
        causes = ((move, self._cause(state, move)) for move in moves if state.crashes < self.enemy.crashes)
        return [
            move._replace(crash=crash)
            for move, cause in causes
            if cause and cause[0] in self._victims
            for crash in (*range(self.line_count(cause) + 1), *self._react(*cause).cuts() * self.enemy.cuts)
        ]

    def tricks(self, state: State, move: Move) -> int:
        """How many of the enemy's powers a move uses. Choosing which letter comes first is free."""
        trick = move.kind in ("capture", "hold", "lie", "copy", "kill") or self.is_delay(state, move)
        return trick + (move.crash is not None)

    def is_delay(self, state: State, move: Move) -> bool:
        """Whether a move keeps the letters on the road waiting."""
        return bool(state.road) and move.kind == ("bell" if self._timeline else "timeout")

    def _cause(self, state: State, move: Move) -> Cause | None:
        """The arguments of `_reaction` for a move; None if nobody reacts."""
        event: str | int
        match move.kind:
            case "deliver" | "release" | "lie":
                event = self.letters_for(state, move)[move.subject]
                process = self.envelope(event).receiver
            case "timeout" | "wake":
                process, event = move.subject, TIMER if move.kind == "timeout" else START
            case "event":
                process, event = state.agenda[0]
            case _:
                return None
        time = state.round if self._timeline else min(state.round, self.setup.rounds)
        return process, state.locals[process], event, time

    def actor(self, state: State, move: Move) -> int | None:
        """The process that reacts in a move."""
        cause = self._cause(state, move)
        return cause and cause[0]

    def reaction(self, state: State, move: Move) -> Reaction | None:
        """What a move makes a process do, if no crash interrupts it."""
        cause = self._cause(state, move)
        return cause and self._react(*cause)

    def line_count(self, cause: Cause) -> int:
        return len(self._react(*cause).lines)

    def _reaction(self, process: int, local: int, event: str | int, round_: int) -> Reaction:
        """`event` is a name, or the number of an envelope."""
        given, envelope = {"round": min(round_, self.setup.rounds)}, None
        if isinstance(event, int):
            envelope = self.envelope(event)
            event, given = (
                envelope.letter.kind,
                given | self.machine.fields_of(envelope.sender, envelope.letter),
            )
        lines = self.machine.run_block(process, self._variables.values[local], event, given)
        return Reaction(process, event, envelope, lines)

    def _effects_of(
        self, cause: Cause, crash: int | None
    ) -> tuple[int, tuple[int, ...], bool | None, frozenset[Letter]]:
        """The new variables, the letters to loyal processes, the timer, and the sealed letters to traitors."""
        process, local, _, time = cause
        reaction, timer = self._react(*cause), None
        lines = reaction.lines if crash is None else reaction.until(crash).lines
        due = time + self.setup.clock.max_delay if self.setup.clock else 0
        variables = lines[-1].variables if lines else self._variables.values[local]
        sent, seen = [], set()
        for command in (command for line in lines for command in line.commands):
            if not isinstance(command, Send):
                timer = isinstance(command, RestartTimer)
            elif command.receiver not in self.traitors:
                sent.append(self._letters((Envelope(process, command.receiver, command.payload), due)))
            elif self.setup.sealed and SEALS in self.setup.letters[command.payload.kind]:
                seen.add(command.payload)
        if crash is not None:
            variables, timer = self.machine.after_crash(process, variables), False
        self.met.add((process, after := self._variables(variables)))
        if not self.setup.typed:
            self.stopped_ignoring |= not self._deaf(process, local) <= self._deaf(process, after)
        return after, tuple(sent), timer, frozenset(seen) if seen else _NO_LETTERS

    def after(self, state: State, move: Move) -> State:
        """The state after one of `moves`."""
        changed, road = self.change(state, move), state.road
        if move.kind in ON_ROAD:
            road = _without(road, move.subject)
        return changed._replace(road=self.readable(changed, road) + changed.road)

    def change(self, state: State, move: Move) -> State:
        """Like `after`, but the road has only the letters that the move puts on it."""
        if move.kind == "bell" and self._timeline:
            return self._timeline.passed(state)._replace(road=())
        if move.kind == "bell" and state.round == self.setup.rounds:
            return state._replace(round=state.round + 1, later=(), agenda=self._due(DAWN, state.down))
        if move.kind == "bell":
            return state._replace(round=state.round + 1, road=state.later, later=())
        if move.kind == "hold":
            return state._replace(road=(), holds=state.holds + 1, held=(*state.held, state.road[move.subject]))
        if move.kind == "copy":
            return state._replace(road=(), held=(*state.held, state.road[move.subject]))
        if move.kind == "kill":
            timers = tuple(each for each in state.timers if each != move.subject)
            dead = state._replace(road=(), timers=timers, down=state.down | {move.subject})
            return dead._replace(held=self.readable(dead, state.held))
        if (cause := self._cause(state, move)) is None:
            return state._replace(road=(), captures=state.captures + (self.enemy.captures is not None))
        process, (local, sent, timer, sealed) = cause[0], self.effects(cause, move.crash)
        timers, agenda, down = state.timers, state.agenda[move.kind == "event" :], state.down
        if timer is not None or move.kind == "timeout":
            timers = tuple(each for each in timers if each != process) + (process,) * bool(timer)
        if move.crash is not None and self.enemy.restarts:
            agenda = (*(each for each in self._due(RESTART, down) if each[0] == process), *agenda)
        elif move.crash is not None:
            down |= {process}
        changed = state._replace(
            locals=(*state.locals[:process], local, *state.locals[process + 1 :]),
            timers=timers,
            agenda=agenda,
            delays=state.delays + self.is_delay(state, move),
            crashes=state.crashes + (move.crash is not None),
            lies=state.lies + (move.kind == "lie"),
            lied_to=self._lied_to(state, move) if move.kind == "lie" else state.lied_to,
            down=down,
            seen=state.seen | sealed,
            asleep=state.asleep[move.kind == "wake" :],
            deaf=state.deaf - self._deaf(process, cause[1]) | self._deaf(process, local),
        )
        if self._timeline and timer is not None:
            changed = self._timeline.with_timer(changed, process, self.values_of(local), timer)
        held = _without(state.held, move.subject) if move.kind == "release" else state.held
        at_once = not self.setup.rounds or cause[2] == START
        later = changed.later + sent * (not at_once and state.round < self.setup.rounds)
        road, later, held = (self.readable(changed, each) for each in (sent * at_once, later, held))
        return changed._replace(road=road, later=later, held=held)

    def readable(self, state: State, letters: tuple[int, ...]) -> tuple[int, ...]:
        """The letters whose receivers are alive, and do not ignore them."""
        return letters and tuple(
            number
            for number, (_, receiver, letter) in zip(letters, map(self.envelope, letters), strict=True)
            if receiver not in state.down and (receiver, letter.kind) not in state.deaf
        )

    # Traitors.

    def lies(self, state: State) -> tuple[int, ...]:
        """The envelopes that the traitors can send."""
        return self._lies(state.seen, state.down, min(state.round, self.setup.rounds))

    def _lied_to(self, state: State, lie: Move) -> frozenset[int]:
        number, enemy = self.lies(state)[lie.subject], self.enemy
        used = [self.envelope(number).receiver] * (not enemy.repeats) + [~number] * (not enemy.duplicates)
        return state.lied_to.union(used) if used else state.lied_to

    def _possible_lies(self, seen: frozenset[Letter], down: frozenset[int], round_: int) -> tuple[int, ...]:
        return tuple(self._letters((each, 0)) for each in possible_lies(self.machine, seen, down, round_))

    def letters_for(self, state: State, move: Move) -> tuple[int, ...]:
        """The letters among which the subject of a move is a position; () if it concerns no letter."""
        if move.kind == "lie":
            return self.lies(state)
        return state.held if move.kind == "release" else state.road * (move.kind in (*ON_ROAD, "copy"))

    # Goals.

    def violation(self, state: State) -> Failure | None:
        """What has gone wrong for good."""
        failure = self._judged("never", state)
        return failure or (Failure(JAM) if len(state.road) + len(state.later) > self.setup.road else None)

    def unmet(self, state: State) -> Failure | None:
        """What would be wrong if the run ended here."""
        return self._judged("at-the-end", state)

    def _judged(self, when: str, state: State) -> Failure | None:
        time = state.round if self._timeline else 0
        if (key := (when, self.as_goals_see(state), state.down, state.crashes, time)) not in self.judged:
            self.judged[key] = self.failure_of(*key)
        return self.judged[key]

    def as_goals_see(self, state: State) -> tuple[int, ...]:
        return self._all_visible(state.locals)

    def _visible_parts(self, locals: tuple[int, ...]) -> tuple[int, ...]:
        return tuple(map(self.visible_part, range(len(locals)), locals))

    def forgetting(self, state: State, processes: Collection[int]) -> State:
        """A state in which only what the goals can see is left of these processes."""
        locals = tuple(
            self.visible_part(at, own) if at in processes else own for at, own in enumerate(state.locals)
        )
        deaf = frozenset(each for each in state.deaf if each[0] not in processes)
        return state._replace(locals=locals, deaf=deaf)

    def _visible_part(self, process: int, local: int) -> int:
        """The first variables of this process that look the same to the goals, so that few are ever judged."""
        values = self._variables.values[local]
        return self._like.setdefault(
            (process, tuple([values[at] for at in self.visible_places(process)])), local
        )

    def _visible_places(self, process: int) -> tuple[int, ...]:
        """The places of the variables that the goals read."""
        names = self.setup.roles[self.machine.role_ids[process]].variables
        return tuple(at for at, name in enumerate(names) if name in self._read_by_goals)

    def failure_of(
        self, when: str, locals: tuple[int, ...], down: frozenset[int], crashes: int, time: int
    ) -> Failure | None:
        for process, local in enumerate(locals):
            if self.machine.has_failed(process, self.values_of(local)):
                return Failure(ERROR, self.machine.names[process])
        view = self.view(State(locals, down=down, crashes=crashes, round=time))
        goals = (goal for goal in self.setup.goals if goal.when == when)
        return next((Failure(g.id, item) for g in goals for item in self.machine.failing_items(g, view)), None)

    # The general interface.

    def choice(self, configuration: State) -> Choice | None:
        moves = [] if self.violation(configuration) else self.moves(configuration)
        options = tuple(Option(each.label, self.tricks(configuration, each), Choose(each)) for each in moves)
        return (
            Choice(SCHEDULER, Subject("spinner", text="the next step"), options, 0, "mishaps")
            if moves
            else None
        )

    def batch(self, configuration: State, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        choice = self.choice(configuration)
        return (choice,) if choice and (owners is None or choice.owner in owners) else ()

    def advance(self, configuration: State, option: int) -> tuple[State, tuple[Entry, ...]]:
        return self.after(configuration, self.moves(configuration)[option]), ()
