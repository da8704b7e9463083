"""Finds the winners of a night, and those among them that fail against an enemy that its solution survives."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import product
from math import prod
from random import Random
from typing import Final, Literal

from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import Handlers, Setup
from levels.cards.winners.enemies import stronger_enemies
from levels.cards.winners.judge import Budget, Trial, WinnerJudge, search, sliced, without_goal
from levels.format.orders.night import MAX_LINES, Night

# The arrangements of a night's open blocks: all of them, or a sample.

EXTRA_LINES: Final = 2
"""How much longer than the solution an arrangement may be."""
_STEPS: Final = (1, 1, 2, 2, 3, 5)


def longest(night: Night) -> int:
    return night.length(night.solution) + EXTRA_LINES


def _splits(lines: int, blocks: int) -> Iterator[tuple[int, ...]]:
    """Each way to share out a number of lines."""
    if blocks == 0:
        yield from [()] if lines == 0 else []
        return
    for first in range(min(lines, MAX_LINES) + 1):
        yield from ((first, *rest) for rest in _splits(lines - first, blocks - 1))


def count(night: Night, lines: int) -> int:
    """The number of `arrangements`."""
    offered = [len(night.offered(block)) for block in night.open]
    return sum(prod(map(pow, offered, split, strict=False)) for split in _splits(lines, len(offered)))


def arrangements(night: Night, lines: int) -> Iterator[Handlers]:
    """All orders with this many lines in the open blocks."""
    for split in _splits(lines, len(night.open)):
        choices = (product(night.offered(b), repeat=n) for b, n in zip(night.open, split, strict=True))
        yield from (night.solution | dict(zip(night.open, each, strict=True)) for each in product(*choices))


def random_walk(night: Night, winners: Sequence[Handlers], rng: Random) -> Handlers:
    """A winner or a wrong design after a few edits. Uniformly drawn orders almost all fail at once."""
    starts = [night.solution, *night.wrong.values()]
    orders = rng.choice(winners if winners and rng.random() < 0.7 else starts)
    for _ in range(rng.choice(_STEPS)):
        block = rng.choice(night.open)
        lines, offered = list(orders[block]), night.offered(block)
        kind = rng.choice(("add", "delete", "replace", "move", "rewrite")) if lines else "add"
        if kind == "rewrite" and offered:
            lines = rng.choices(offered, k=rng.randint(1, len(lines)))
        elif kind != "add":
            at = rng.randrange(len(lines))
            line = lines.pop(at)
            if kind == "move":
                lines.insert(rng.randint(0, len(lines)), line)
            elif kind == "replace" and offered:
                lines.insert(at, rng.choice(offered))
        elif offered and len(lines) < MAX_LINES:
            lines.insert(rng.randint(0, len(lines)), rng.choice(offered))
        orders |= {block: tuple(lines)}
    return orders


def one_line_shorter(night: Night, orders: Handlers) -> Iterator[Handlers]:
    for block in night.open:
        lines = orders[block]
        yield from (orders | {block: lines[:at] + lines[at + 1 :]} for at in range(len(lines)))


# The audit.

CANDIDATES: Final = 25_000
STATES: Final = 1_000_000


@dataclass(frozen=True)
class BrokenWinner:
    """A winner that a stronger enemy breaks. Without any one line, it would not win, or is not known to break.

    `variants` counts the winners that shrink to it, including itself.
    """

    orders: Handlers
    attack: Trace
    variants: int


@dataclass(frozen=True)
class EnemyResult:
    """What one stronger enemy did to a night's winners.

    Attributes:
        solution: whether the night's solution holds against it. Only then are the winners attacked.
        goals: those that the solution meets, and so the winners must meet.
        undecided: the number of winners whose search reached a limit.
    """

    enemy: str
    solution: Literal["holds", "falls", "undecided"]
    goals: tuple[str, ...] = ()
    broken: tuple[BrokenWinner, ...] = ()
    undecided: int = 0


@dataclass(frozen=True)
class WinnerAudit:
    """The winners of a night.

    Attributes:
        arrangements: how many there are, of up to `longest` lines.
        tried: how many of them were judged. That includes all of up to `all_up_to` lines.
        wins, undecided: how many of those win, and how many reached a limit.
        distinct: a winner for each way to behave against tonight's enemy, shortest first.
        minimal: those of them in which no line can be deleted.
        broken: how many of the `wins` some stronger enemy breaks.
    """

    night: Night
    longest: int
    arrangements: int
    tried: int
    all_up_to: int
    wins: int
    undecided: int
    distinct: tuple[Handlers, ...]
    minimal: tuple[Handlers, ...]
    broken: int
    enemies: tuple[EnemyResult, ...]

    @property
    def is_exhaustive(self) -> bool:
        return self.all_up_to == self.longest


def is_built(night: Night) -> bool:
    """Whether a night is won by writing orders, and its solution is known."""
    return night.has_solutions and bool(night.open) and not (night.attack_wins or night.impossible)


def audit(night: Night, nights: Sequence[Night], tries: int = CANDIDATES, states: int = STATES) -> WinnerAudit:
    """Judge up to about `tries` arrangements, and attack the winners. The result is deterministic.

    Half of the `states` go into finding winners, and the stronger enemies share the rest.
    """
    enemies = list(stronger_enemies(night, nights))
    slice_orders = partial(sliced, [night.setups[0], *(setups[0] for _, setups in enemies)])
    solved, budget = Trial(night.open, night.solution, night.verdict), Budget(states // 2)
    tonight = WinnerJudge(night.open, night.setups, budget, solved.result.states)
    tonight.learn(solved)

    def wins(orders: Handlers) -> bool | None:
        # A closed block is not sliced, because trials compare only the open ones.
        kept = slice_orders(orders)
        return tonight.holds(orders | {block: kept[block] for block in night.open})

    sizes = [count(night, lines) for lines in range(longest(night) + 1)]
    share = tries if sum(sizes) <= tries else tries // 2
    all_up_to = max(lines for lines in range(len(sizes)) if lines == 0 or sum(sizes[: lines + 1]) <= share)
    results = {night.solution: solved.result.holds}
    for lines in range(all_up_to + 1):
        results |= {each: wins(each) for each in arrangements(night, lines)}
    rng = Random(night.title)
    for _ in range(0 if sum(sizes) <= tries else 4 * tries):
        if len(results) >= tries or budget.states <= 0:
            break
        if night.length(each := random_walk(night, tonight.searched, rng)) < len(sizes):
            results[each] = wins(each)

    distinct = sorted({_shortest(night, tonight, each): None for each in tonight.searched}, key=night.length)
    results |= dict.fromkeys(distinct, True)
    winners = sorted((each for each, holds in results.items() if holds), key=night.length)
    left, outcomes, broken = states // 2 + max(0, budget.states), [], set[Handlers]()
    budget.states = states // 10  # For shrinking.
    minimal = [each for each in distinct if not any(map(wins, one_line_shorter(night, each)))]
    for at, (name, setups) in enumerate(enemies):
        own = Budget(allowed := left // (len(enemies) - at))
        outcomes.append(
            _attack_winners(night, name, setups, own, [*minimal, *distinct, *winners], wins, broken)
        )
        left -= allowed - max(0, own.states)
    return WinnerAudit(
        night=night,
        longest=len(sizes) - 1,
        arrangements=sum(sizes),
        tried=len(results),
        all_up_to=all_up_to,
        wins=len(winners),
        undecided=sum(each is None for each in results.values()),
        distinct=tuple(distinct),
        minimal=tuple(minimal),
        broken=len(broken),
        enemies=tuple(outcomes),
    )


def _shortest(night: Night, tonight: WinnerJudge, orders: Handlers) -> Handlers:
    """A winner without the lines that never change anything tonight."""
    return _shrunk(night, orders, tonight.trial_of(orders).covers)


def _shrunk(night: Night, orders: Handlers, is_alike: Callable[[Handlers], object]) -> Handlers:
    while (shorter := next(filter(is_alike, one_line_shorter(night, orders)), None)) is not None:
        orders = shorter
    return orders


def _attack_winners(
    night: Night,
    name: str,
    setups: Sequence[Setup],
    budget: Budget,
    winners: Sequence[Handlers],
    wins: Callable[[Handlers], bool | None],
    broken: set[Handlers],
) -> EnemyResult:
    """Attack the winners on the goals that the solution meets, and add those that fail to `broken`."""
    setups = _with_readable_goals(setups, night.solution)
    while setups[0].goals:
        solved = search(night.open, setups, night.solution, budget.states, budget)
        if solved.result.holds:
            break
        if not (solved.result.attack or solved.result.error):
            return EnemyResult(name, "undecided")
        failure = solved.result.attack and solved.result.attack.failure
        if not (failure and any(each.id == failure.goal for each in setups[0].goals)):
            return EnemyResult(name, "falls")
        setups = without_goal(setups, failure.goal)
    else:
        return EnemyResult(name, "falls")
    enemy = WinnerJudge(night.open, setups, budget, solved.result.states)
    enemy.learn(solved)
    results = {each: enemy.holds(each) for each in winners}
    broken.update(own := [each for each, holds in results.items() if holds is False])
    undecided = sum(each is None for each in results.values())
    goals = tuple(each.id for each in setups[0].goals)
    return EnemyResult(name, "holds", goals, tuple(_grouped(night, enemy, own, wins)), undecided)


def _with_readable_goals(setups: Sequence[Setup], orders: Handlers) -> Sequence[Setup]:
    """Another night's goal may name a process or a constant that these setups lack."""
    for goal in setups[0].goals:
        try:
            for setup in setups:
                world = World(replace(setup, goals=(goal,)), orders)
                list(world.machine.failing_items(goal, world.view(world.initial())))
        except CodeError:
            setups = without_goal(setups, goal.id)
    return setups


def _grouped(
    night: Night, enemy: WinnerJudge, broken: Sequence[Handlers], wins: Callable[[Handlers], bool | None]
) -> Iterator[BrokenWinner]:
    """Shrink each broken winner. Of those that differ only in the order of their lines, one is shown."""
    groups: dict[object, list[Handlers]] = {}
    for orders in broken:
        core = _shrunk(night, orders, lambda each: wins(each) and enemy.holds(each) is False)
        groups.setdefault(tuple(tuple(sorted(core[block])) for block in night.open), []).append(core)
    for first, *others in groups.values():
        if attack := enemy.attack_on(first):
            yield BrokenWinner(first, attack, 1 + len(others))
