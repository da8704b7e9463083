"""The lies that traitors invent, and runs in rounds.

Most lies are messages that a loyal process could have sent, since those get past its checks. The others are the
`forged` ones of the exact search, and mutations that change the length, shape or type of a value.
"""

from collections.abc import Sequence
from random import Random
from typing import Any, Final

from engine.checker._earlier.enemy.run import Run
from engine.checker.run.booleans import unboxed
from engine.checker.run.typed_machine import TypedMachine
from engine.checker.setup import Letter
from engine.checker.values import FrozenDict, items_of
from engine.checker.world.acts import BELL
from engine.checker.world.state import Envelope
from engine.checker.world.transitions import World

TRIES: Final = 6
"""How many lies are drawn, to find one that its receiver does not ignore."""
MAX_LIES_AT_ONCE: Final = 6
"""The most lies to one process in one round."""

_SCALARS: Final = (None, True, False, 0, 1, 2, -1, 1_000, "", "banana")
_EMPTY: Final = ((), frozenset[Any](), FrozenDict())


class Traitors:
    def __init__(self, world: World, rng: Random) -> None:
        self._world, self._rng = world, rng
        self._forged = _by_kind(world.setup.forged)
        self._heard: dict[str, list[Letter]] = {}
        """The messages that loyal processes have sent in any run so far, by kind."""
        self._mutates = 0.0
        self.told = 0
        """The number of lies in this run."""

    def begin(self) -> None:
        """Draw the habits of a new run."""
        self._mutates, self.told = self._rng.choice((0, 0, 0.3, 0.8)), 0

    def interest(self, message: int) -> float:
        """A factor on the speed of a message."""
        return 1

    def loyal(self, run: Run) -> list[int]:
        world = self._world
        return [p for p in range(world.machine.processes) if p not in (*world.traitors, *run.state.down)]

    def lie_to(self, run: Run, receiver: int) -> None:
        if self._forged and (lie := self._lie(run, receiver)) is not None:
            self.told += 1
            run.handle(receiver, lie)

    def play(self, run: Run) -> None:
        """A whole run in rounds."""
        world, rng, loyal = self._world, self._rng, self.loyal(run)
        self.begin()
        run.catch_up()
        for _ in range(world.setup.rounds):
            messages = run.network.take()
            self.remember(messages)
            turns: list[tuple[int, int | None]] = [(world.envelope(each).receiver, each) for each in messages]
            turns += ((process, None) for process in self._receivers_in_round(loyal))
            rng.shuffle(turns)
            for process, message in turns:
                if message is None:
                    self.lie_to(run, process)
                else:
                    run.handle(process, message)
            run.handle(0, BELL)

    def _receivers_in_round(self, loyal: list[int]) -> list[int]:
        """A process for each lie of the next round."""
        rng = self._rng
        most = rng.choice((0, 1, 2, 2, 3, MAX_LIES_AT_ONCE)) if self._world.traitors and self._forged else 0
        return [process for process in loyal for _ in range(rng.randint(0, most))]

    def remember(self, messages: Sequence[int]) -> None:
        for letter in (self._world.envelope(each).letter for each in messages):
            if letter not in self._heard.setdefault(letter.kind, []):
                self._heard[letter.kind].append(letter)

    def _lie(self, run: Run, receiver: int) -> int | None:
        world, rng = self._world, self._rng
        for _ in range(TRIES):
            kind = rng.choice(list(self._forged))
            letters = self._heard.get(kind) if rng.random() < 0.5 else None
            # The forged messages begin with those that have no odd values.
            letter = rng.choice(letters or self._forged[kind][: rng.choice((2, 4, 16, None))])
            while letter.values and rng.random() < self._mutates:
                letter = self._mutated(letter)
            lie = world.envelope_number(Envelope(rng.choice(world.traitors), receiver, letter))
            if run.has_effect(receiver, lie):
                return lie
        return None

    def _mutated(self, letter: Letter) -> Letter:
        values = list(unboxed(letter.values))
        at = self._rng.randrange(len(values))
        values[at] = mutated(values[at], self._world.machine.names, self._rng)
        return Letter(letter.kind, self._stored(tuple(values)))

    def _stored(self, value: Any) -> Any:
        machine = self._world.machine
        assert isinstance(machine, TypedMachine)
        return machine.stored(value)


def _by_kind(letters: Sequence[Letter]) -> dict[str, list[Letter]]:
    groups: dict[str, list[Letter]] = {}
    for letter in letters:
        groups.setdefault(letter.kind, []).append(letter)
    return groups


def mutated(value: Any, names: Sequence[str], rng: Random) -> Any:
    """A value of another type, or one with an item more, fewer, changed or moved."""
    if rng.random() < 0.25 or not isinstance(value, tuple | frozenset | FrozenDict):
        wrapped = (value,), (value, value), frozenset([value]), FrozenDict({rng.choice(names): value})
        similar = names if value in names else _SCALARS
        return rng.choice(rng.choice((similar, similar, (*_SCALARS, *names), _EMPTY, wrapped)))
    if isinstance(value, FrozenDict):
        key = rng.choice([*value, *names])
        others = {each: own for each, own in value.items() if each != key}
        if key in value and rng.random() < 0.3:
            return FrozenDict(others)
        like = value.get(key, rng.choice([*value.values()] or _SCALARS))
        return FrozenDict({**others, key: mutated(like, names, rng) if rng.random() < 0.5 else like})
    items = list(items_of(value))
    edit = rng.choice(("insert", "insert", "remove", "change", "shuffle")) if items else "insert"
    if edit == "insert":
        like = rng.choice(items or names)
        items.insert(rng.randint(0, len(items)), mutated(like, names, rng) if rng.random() < 0.7 else like)
    elif edit == "shuffle":
        rng.shuffle(items)
    else:
        at = rng.randrange(len(items))
        items[at : at + 1] = [mutated(items[at], names, rng)] if edit == "change" else []
    return type(value)(items)
