"""Edits an attack as a whole, and finds the moves that lead to the result.

A trick can only change one step, and none takes back the last lie of a run. So the board asks for the run that
it wants, and `route` finds tricks that make it, from the present run or from an earlier one.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import MAX_STEPS, fault_free_move
from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.path import PathStep, move_of, path_of, step_of
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from levels.cards.tricks import Trick, kept_held, trick_towards, tricks
from levels.fates import Journey

_MOST_TRICKS: Final = 100


def with_tricks(trace: Trace, *made: Trick) -> Trace:
    """The run after these tricks. After a single one, held letters stay held, and later tricks are kept."""
    for each in (*made, *(sequel(trace, made[0]).moves if len(made) == 1 else ())):
        trace = trace if trace.failure and each is not made[0] else each.applied_to(trace)
    return trace


def with_lie(trace: Trace, lie: Trick) -> Trace:
    """The run with one more lie, before the step `lie.at`."""
    return _continued(board_run(trace.world, [*trace.moves[: lie.at], lie.move]), lie.at + 1, trace, lie.at)


def with_lie_replaced(trace: Trace, at: int, lie: Move | None) -> Trace:
    """The run in which the lie of a step is another one, or is left out."""
    start = [*trace.moves[:at], *([_possible(trace, at, lie)] if lie else [])]
    return _continued(board_run(trace.world, start), len(start), trace, at + 1)


def _possible(trace: Trace, at: int, lie: Move) -> Move:
    """A crash comes after the reader's last line, if he no longer gets as far as the line that it followed."""
    same = [each for each in trace.world.moves(trace.states[at]) if each[:2] == lie[:2]]
    return lie if lie in same else max(same, key=lambda each: -1 if each.crash is None else each.crash)


def with_step_moved(trace: Trace, at: int, to: int) -> tuple[Trace, int | None]:
    """The run in which a step comes just before an earlier one, or just after a later one, and its new index.

    All other steps keep their order, as far as they are still possible. The index is None if this one is not.
    """
    path = path_of(trace)
    path.insert(to, path.pop(at)._replace(round=None))
    run, steps = replayed(trace.world, path)
    return run, steps.get(to)


def with_tick(trace: Trace, tick: Trick) -> Trace:
    """The run in which the clock advances once more, before the step `tick.at`."""
    path = path_of(trace)
    path.insert(tick.at, step_of(trace.world, trace.states[tick.at], tick.move))
    return replayed(trace.world, path)[0]


def without_steps(trace: Trace, steps: Sequence[int]) -> Trace:
    return replayed(trace.world, (each for at, each in enumerate(path_of(trace)) if at not in steps))[0]


def with_lie_first(trace: Trace, at: int) -> tuple[Trace, int] | None:
    """The run in which the lie of a step comes before any letter arrives, and its new index, if it can.

    The letters that its reader sends then arrive in their turn, so they can win a race.
    """
    world, path = trace.world, path_of(trace)
    to = next(step for step, each in enumerate(path) if each.move != "event")
    lie = move_of(world, trace.states[to], path[at], world.moves(trace.states[to]))
    if lie is None or to == at:
        return None
    return with_lie(with_lie_replaced(trace, at, None), Trick(to, lie)), to


def overtaker(trace: Trace, at: int, journeys: Sequence[Journey], same_reader: bool) -> Journey | None:
    """The first different letter that arrives after that of a step, and could have arrived before it.

    One for another reader counts only if a goal could tell the difference, and never with `same_reader`.
    """
    world, caused = trace.world, {at}
    arrivals = {each.ended: each for each in journeys if each.ended is not None}
    if not (own := arrivals.get(at)) or trace.moves[at].kind == "release":
        return None
    is_watched = not (same_reader or world.setup.rounds) and any(e.when == "never" for e in world.setup.goals)
    for step in range(at + 1, len(trace.moves)):
        kind, letter = trace.moves[step].kind, arrivals.get(step)
        if kind in ("bell", "timeout", "release"):
            break  # These wait for the road to be empty.
        if letter is None:
            continue
        is_other_road = world.faults.channels and letter.envelope[:2] != own.envelope[:2]
        can_pass = "lie" in (kind, trace.moves[at].kind) or world.faults.reorders or is_other_road
        readers = {letter.envelope.receiver, own.envelope.receiver}
        is_noticed = len(readers) == 1 or (is_watched and all(map(world.visible_places, readers)))
        is_noticed &= letter.envelope != own.envelope and not letter.captured
        if letter.sent in caused or not can_pass:
            caused.add(step)
        elif is_noticed and not (world.setup.rounds and _commute(world, trace.states[at], own, letter)):
            return letter
    return None


def _commute(world: World, state: State, *letters: Journey) -> bool:
    """Whether two letters are both on the road, and lead to the same in either order."""
    ends = set()
    for order in (letters, letters[::-1]):
        end = state
        for letter in order:
            if (number := world.envelope_number(letter.envelope)) not in end.in_flight:
                return False
            end = world.after(end, Move("deliver", end.in_flight.index(number)))
        ends.add(end._replace(later=tuple(sorted(end.later))))
    return len(ends) == 1


def _identity(trace: Trace, at: int, move: Move) -> tuple[object, ...]:
    """What a move does to which letter or process, whatever its step."""
    world, state = trace.world, trace.states[at]
    letters = world.messages_for(state, move)
    return move.kind, letters[move.subject] if letters else move.subject, world.actor(state, move), move.crash


def _places(trace: Trace, start: int, wanted: tuple[object, ...]) -> Iterator[Trick]:
    """Each step from `start` on that allows a move. Nothing follows a failure."""
    for at in range(start, len(trace.moves) + (trace.ending in ("quiet", "loop") and not trace.failure)):
        moves = (each for each in trace.world.moves(trace.states[at]) if each.kind == wanted[0])
        yield from [Trick(at, each) for each in moves if _identity(trace, at, each) == wanted][:1]


def _continued(trace: Trace, start: int, old: Trace, old_start: int) -> Trace:
    """Repeat the enemy's moves of an old run, each where the same letter or none is next, if it still can."""
    for at in range(old_start, len(old.moves)):
        state, move = old.states[at], old.moves[at]
        if not (old.world.fault_count(state, move) or (move.kind == "deliver" and move.subject)):
            continue
        places = list(_places(trace, start, _identity(old, at, move)))
        alike = (each for each in places if trace.states[each.at].in_flight[:1] == state.in_flight[:1])
        if place := next(alike, places[0] if places else None):
            trace, start = board_run(old.world, [*trace.moves[: place.at], place.move]), place.at + 1
    return trace


def route(trace: Trace, wanted: Trace) -> tuple[list[Trick], Trace]:
    """The tricks that make a run like the `wanted` one, and the run that they give.

    They fall short if the orders fail on the way, if the run repeats itself before a later trick, or if a lie
    at the end of the run would have to go.
    """
    made = list[Trick]()
    while not trace.failure and len(made) < _MOST_TRICKS and (trick := trick_towards(wanted, trace)):
        if trick.move not in trace.world.moves(trace.states[trick.at]):
            break
        made.append(trick)
        trace = trick.applied_to(trace)
    return made, trace


# Replays the steps of a run in another order, or against other orders, as far as they still fit.


def replayed(world: World, path: Iterable[PathStep]) -> tuple[Trace, dict[int, int]]:
    """The run that always makes the first step of a path that is possible, and where each step ends up.

    A letter that no step concerns arrives in its turn. Raises `CodeError`.
    """
    left, steps = dict(enumerate(path)), dict[int, int]()
    state, moves, planned = world.initial(), list[Move](), 0
    most = len(left) + MAX_STEPS
    while left and len(moves) < most and not world.violation(state):
        calm = move = fault_free_move(world, state)
        oldest = world.envelope(state.in_flight[0]) if state.in_flight and not state.agenda else None
        if oldest is None or any(each.event == oldest for each in left.values()):
            possible = world.moves(state)
            for number, wanted in left.items():
                if found := move_of(world, state, wanted, possible):
                    move, steps[number] = found, len(moves)
                    del left[number]
                    break
        if move is None:
            break
        moves.append(move)
        state, planned = world.after(state, move), planned if move == calm else len(moves)
    return board_run(world, moves[:planned]), steps


# Reapplies the later tricks of a run, after an earlier one has changed the run.
#
# They are moves of their own, so that a trick in a saved game keeps its meaning.


class Sequel(NamedTuple):
    """The `moves` to make after a trick, and the tricks of the old run that are `lost` all the same."""

    moves: list[Trick]
    lost: list[Trick]


def sequel(old: Trace, trick: Trick) -> Sequel:
    """Keep held letters held, and repeat each later trick that is still possible, until the attack works."""
    # Without a lie, the next step moves up into its place.
    found, trace, start = Sequel([], []), old, trick.at + (not trick.takes_back(old))

    def make(one: Trick) -> Trace:
        after, waits = trace, kept_held(trace, one)
        found.moves.extend(waits if one is trick else (one, *waits))
        for each in (one, *waits):
            after = each.applied_to(after)
        return after

    trace = make(trick)
    # A lie is inserted before its step, and any other trick replaces that step.
    for later in _made(old, trick.at + (trick.kind != "lie")):
        if trace.failure:
            break
        wanted = _move_identity(old, later)
        if kept := next((each for each in _made(trace, start) if _move_identity(trace, each) == wanted), None):
            start = kept.at + 1
        elif again := next(
            (e for e in tricks(trace) if e.at >= start and _move_identity(trace, e) == wanted), None
        ):
            trace, start = make(again), again.at + 1
        elif old.world.fault_count(
            old.states[later.at], later.move
        ):  # A mere reordering is not worth a notice.
            found.lost.append(later)
    return Sequel(found.moves, []) if trace.failure else found


def _made(trace: Trace, start: int) -> list[Trick]:
    """The steps from `start` on in which the enemy interferes."""
    steps = list(enumerate(zip(trace.states, trace.moves, strict=False)))[start:]
    return [
        Trick(at, move)
        for at, (state, move) in steps
        if trace.world.fault_count(state, move) or (move.kind == "deliver" and move.subject)
    ]


def _move_identity(trace: Trace, trick: Trick) -> Hashable:
    """What a trick does to which letter or process, whatever its step."""
    world, state, move = trace.world, trace.states[trick.at], trick.move
    letters = world.messages_for(state, move)
    subject = world.envelope(letters[move.subject]) if letters else move.subject
    return move.kind, subject, world.actor(state, move), move.crash, state.round * bool(world.setup.rounds)
