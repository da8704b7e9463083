"""A random player who does not give up after one try."""

from collections.abc import Hashable, Sequence
from dataclasses import replace
from functools import reduce
from itertools import product
from random import Random
from typing import Any, Final, NamedTuple

from engine.language.setup import Handlers, Line
from engine.oracle.question import SearchLimits
from levels.cards.edits import edit_towards, edits
from levels.cards.task import CLAIM, Action, StandingOrders, label_of
from levels.certification.random_plays import MAX_DRAWS, MAX_TURNS, random_drafts, submit
from levels.format.orders.night import MAX_LINES, Night
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.position import Position
from levels.game.stars import stars
from levels.stage.task import Task
from levels.stage.turns import Stopped


class Win(NamedTuple):
    """A won stage, without the wrong answers that led to it, and whether it took memory to win at all."""

    end: Position
    needs_memory: bool


def best_guess(
    start: Position, failures: int, moves_left: int, random: Random, limits: SearchLimits
) -> Win | None:
    """The cheapest random win of the stage at `start`; None if there is none within so many failures.

    The player corrects a wrong answer where that is possible, and otherwise starts the stage again. After half
    of the failures, they repeat none, and learn a series of cases by heart in `moves_left` moves.
    """
    game, number = start.game, start.stage
    assert isinstance(game, LevelGame)
    stage = game.level.stages[number]
    if (claim := stage.claim) and stage.goal.expect == "impossible" and not claim.shown:
        start = play(start, moves.Claim(), limits, answers=False).position
        if claim.play is None:  # The player counts up from 0.
            if (right := game.cache.number(number, claim)) >= failures:
                return None
            return Win(play(start, moves.Argue(right), limits, answers=False).position, 2 * right >= failures)
    cards = CardGuesser(start, random, limits) if game.level.has_nights else None
    is_series = isinstance(task := start.turns.model, Task) and task.is_series
    best: Win | None = None
    failed: set[Hashable] = set()
    left = failures
    while left > 0 and not (best and _has_par(best.end)):
        remembers = 2 * left <= failures
        if remembers and is_series:
            learned = _by_heart(start, moves_left, limits)
            return best or (Win(_without_mistakes(learned), True) if learned else None)
        if cards:
            end = cards.attempt(remembers)
        else:
            end = _try(start, left if remembers else left - failures // 2, random, limits, failed, remembers)
        left -= 1 if cards else max(1, end.score.wrong_checks)
        if end.status in ("won", "between") and (best is None or _cost(end) < _cost(best.end)):
            best = Win(_without_mistakes(end), best.needs_memory if best else remembers)
    return best


def _without_mistakes(end: Position) -> Position:
    return end.updated(score=replace(end.score, wrong_checks=0))


def _cost(end: Position) -> int:
    return end.score.spent[-1] or 0


def _has_par(end: Position) -> bool:
    """Whether the stage that was just won earns the second star, whatever the earlier ones cost."""
    level, spent = end.origin.level, end.score.spent
    assert level is not None
    alone = replace(end.score, spent=(*(None for _ in spent[:-1]), spent[-1]))
    return stars(replace(level, stages=level.stages[: len(spent)]), alone)[1].earned


def _by_heart(position: Position, moves_left: int, limits: SearchLimits) -> Position | None:
    """Try each case's answers in order. A new attempt deals the same cases, so the known ones are replayed."""
    known = 0
    while position.status == "playing":
        is_first = True
        for labels in product(*(each.labels for each in position.batch)):
            if (moves_left := moves_left - 1) < 0:
                return None
            after = submit(position, dict(enumerate(labels)), limits)
            if after and after.score.wrong_checks == position.score.wrong_checks:
                break
            is_first = False
        else:
            return None
        known += 1
        position, moves_left = after, moves_left - (0 if is_first else known)
    return position if moves_left >= 0 else None


def _try(
    position: Position, failures: int, random: Random, limits: SearchLimits, failed: set[Hashable], avoids: bool
) -> Position:
    """The position after one try. It adds to the `failed` answers, and draws again if it `avoids` them."""
    boldness = _boldness(random)
    for _ in range(MAX_TURNS):
        for _ in range(MAX_DRAWS):
            drafts = random_drafts(position, random, boldness)
            labels = (drafts.get(at) or each.option(None).label for at, each in enumerate(position.batch))
            answer = position.run.now, tuple(labels)
            if not (avoids and answer in failed) and (after := submit(position, drafts, limits)):
                break
            boldness = _boldness(random)
        else:
            break
        is_wrong, position = after.score.wrong_checks > position.score.wrong_checks, after
        if position.status in ("won", "between"):
            break
        task = position.turns.model
        if isinstance(task, Task) and _is_shown(position, task):
            return play(position, moves.Claim(), limits, answers=False).position
        is_over = position.status == "lost" or (isinstance(task, Task) and task.ends_try(position.run.now))
        if is_wrong or is_over:
            failed.add(answer)
            boldness = _boldness(random)
        if is_over or position.score.wrong_checks >= failures:
            break
    return position


def _boldness(random: Random) -> float:
    """How likely each choice is to be drawn anew. Half of the tries draw them all, as a whole new plan."""
    return min(1, 2 * random.random())


def _is_shown(position: Position, task: Task[Any]) -> bool:
    """Whether the tries so far allow a claim with `shown`, and it is true."""
    assert position.level is not None
    stage = position.level.stages[position.stage]
    is_claimed = stage.claim is not None and stage.claim.shown and stage.goal.expect == "impossible"
    return is_claimed and task.may_claim(position.run.now)


# Random tries at a night of cards: whole sets of orders, a few edits, or an attack.

_TRICKS: Final = 12
_EDITS: Final = 3
_DRAWS: Final = 200


class CardGuesser:
    """Makes one try after another at the night that starts at `position`."""

    def __init__(self, position: Position, random: Random, limits: SearchLimits) -> None:
        task = position.turns.model
        assert isinstance(task, StandingOrders)
        self._task, self._night, self._random, self._limits = task, task.night, random, limits
        self._phase = "attacking" if task.night.attack_wins else "writing"
        for _ in range(2):  # Accept the invitation to attack, and give up unless an attack wins the night.
            if position.run.now.phase not in (self._phase, "won"):
                position = self._after(position, None)
        self._start = position
        self._won: Handlers | None = None
        self._tried: set[Handlers] = set()

    def attempt(self, remembers: bool) -> Position:
        """Make one more try. The result is still playing if it fails. One who `remembers` repeats no orders."""
        if self._start.run.now.phase != self._phase:
            return self._start
        if self._limits.stopped:
            raise Stopped
        actions = self._attack() if self._night.attack_wins else self._repair(self._draw(remembers))
        end = reduce(self._after, actions, self._start)
        if self._task.may_claim(end.run.now):
            return self._after(end, CLAIM)
        if self._night.impossible:  # Such a night ends after several different failures.
            self._start = end
        elif end.status != "playing":
            self._won = end.run.now.orders
        return end

    def _after(self, position: Position, action: Action) -> Position:
        after = submit(position, {0: label_of(action)}, self._limits)
        assert after is not None
        return after

    # These return no moves for a try that leads nowhere, since the game would take long to explain it.

    def _attack(self) -> list[Action]:
        now, made = self._start.run.now, list[Action]()
        while len(made) < _TRICKS and now.phase == "attacking" and not now.trace.failure:
            actions = self._task.actions(now)
            if not (tricks := [each for each in actions if each not in (None, CLAIM)]):
                break
            made.append(_any_kind(tricks, self._random))
            now, _ = self._task.advance(now, actions.index(made[-1]))
        if now.phase == "won":
            return made
        return [*made, None] if now.trace.failure or self._night.futile else []

    def _repair(self, wanted: Handlers) -> list[Action]:
        self._tried.add(wanted)
        if not (self._night.impossible or self._task.verdicts.within(self._limits)(wanted).holds):
            return []
        orders, made = self._start.run.now.orders, list[Action]()
        while edit := edit_towards(self._night, orders, wanted):
            made.append(edit)
            orders = edit.applied_to(orders)
        return [*made, None]

    def _draw(self, remembers: bool) -> Handlers:
        """The first try changes nothing. After a win, only shorter orders are worth a try."""
        night = self._night
        given: Handlers = self._start.run.now.orders
        for _ in range(_DRAWS if self._tried else 0):
            guess = _new_set if self._random.random() < 0.5 else _edited
            orders = guess(night, self._won or given, self._random)
            is_shorter = self._won is None or night.length(orders) < night.length(self._won)
            if is_shorter and not (remembers and orders in self._tried):
                return orders
        return given


def _any_kind[A](actions: Sequence[A], random: Random) -> A:
    """Choose the kind of move first, or else a kind with many options would crowd out the others."""
    kinds: dict[str, list[A]] = {}
    for each in actions:
        kinds.setdefault(getattr(each, "kind", ""), []).append(each)
    return random.choice(random.choice(list(kinds.values())))


def _edited(night: Night, orders: Handlers, random: Random) -> Handlers:
    for _ in range(random.randint(1, _EDITS)):
        if possible := list(edits(night, orders)):
            orders = _any_kind(possible, random).applied_to(orders)
    return orders


def _new_set(night: Night, orders: Handlers, random: Random) -> Handlers:
    """Keep some lines or none, and add unused cards: often as many as the star for short orders allows."""
    share = random.choice((0, random.random(), 1))
    blocks = {block: [each for each in orders[block] if random.random() < share] for block in night.open}
    unused = [
        (block, card)
        for block, lines in blocks.items()
        for card in dict.fromkeys(each.card for each in night.offered(block))
        if all(each.card != card for each in lines)
    ]
    count = random.randint(0, len(unused))
    if night.best_lines is not None and random.random() < 0.5:
        count = max(0, min(len(unused), night.best_lines - sum(map(len, blocks.values()))))
    for block, card in random.sample(unused, count):
        line = Line(card, random.randrange(len(night.cards[card].settings)))
        blocks[block].insert(random.randint(0, len(blocks[block])), line)
    return orders | {block: tuple(lines[:MAX_LINES]) for block, lines in blocks.items()}
