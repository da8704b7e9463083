"""The challenges of free play: a random army, to break with the fewest lies or to call unbreakable."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from enum import Enum
from itertools import product
from random import Random
from typing import Any, Final, NamedTuple

from engine.model.configuration import Choice, Option
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.ask import ask
from engine.oracle.question import DEFAULT_LIMITS, Question, SearchLimits
from engine.util.grammar import quantity
from levels.game import moves
from levels.game.debrief import Debrief
from levels.game.move_rules import Refused
from levels.game.position import Position, Step
from levels.game.run_moves import advance
from levels.phrases import BOTH, shown
from levels.stage.snapshot import MoveKind, Part, Snapshot
from levels.store.home import Home
from levels.war_room.free_play import CAESAR, LIEUTENANTS, Dials
from levels.war_room.game import WarRoomGame

_BEST: Final = "best-streak"
"""The name of a personal setting."""
_UNBREAKABLE_SHARE: Final = 1 / 3
_PUZZLE_SHARE: Final = 2 / 3
_MOST_GENERALS: Final = 7


# The constraints that turn a challenge of free play into a puzzle, and the search that obeys them.


class Constraint(Enum):
    """Each value is the text for the player. {man} is the first loyal lieutenant."""

    NO_RETREAT = "Never write RETREAT"
    ONE_EACH = "Tell no man more than one lie"
    SPARE_HIM = "Never lie to {man}"
    ATTACKS_ALONE = "{man} must be the only one to attack"
    RETREATS_ALONE = "{man} must be the only one to retreat"

    def text(self, run: Run[Any]) -> str:
        return self.value.format(man=run.protocol.name(_loyal(run)[0]))

    def is_met(self, run: Run[Any]) -> bool:
        """Whether a run keeps to this. Of one that is not over, only the letters so far are judged."""
        made = [(choice, choice.options[pick]) for choice, pick in zip(run.choices, run.picks, strict=True)]
        lied_to, (man, *others) = Counter(_lies(made)), _loyal(run)
        if self is Constraint.NO_RETREAT:
            return all(option.label not in (RETREAT, BOTH) for _, option in made)
        if self is Constraint.ONE_EACH:
            return max(lied_to.values(), default=0) < 2
        if self is Constraint.SPARE_HIM:
            return man not in lied_to
        order, decided = ATTACK if self is Constraint.ATTACKS_ALONE else RETREAT, run.now.decisions
        return not run.over or (decided[man] == order and all(decided[each] != order for each in others))


def _loyal(run: Run[Any]) -> list[int]:
    return [each for each in range(1, run.protocol.machine.processes) if each not in run.now.traitors]


def _lies(made: list[tuple[Choice, Option]]) -> Iterator[int]:
    return (choice.subject.receiver for choice, option in made if option.cost)


def lies_in(run: Run[Any]) -> int:
    return run.spent().get("lies", 0)


def is_broken(run: Run[Any]) -> bool:
    return not find_property(run.protocol, "consistency").judge(run.protocol, run.now).holds


def cheapest_attack(start: Run[Any], constraint: Constraint) -> Run[Any] | None:
    """The attack with the fewest lies that meets a constraint, if any. It tries every run, so keep it small."""
    best, runs = None, [start]
    while runs:
        run = runs.pop()
        if (best and lies_in(run) >= lies_in(best)) or not constraint.is_met(run):
            continue
        if choice := run.pending:
            options = sorted(range(len(choice.options)), key=lambda at: -choice.options[at].cost)
            runs += map(run.then, options)
        elif is_broken(run):
            best = run
    return best


def best_streak(home: Home) -> int:
    saved = str(home.settings.get(home.personal(_BEST), ""))
    return int(saved) if saved.isascii() and saved.isdecimal() and len(saved) < 10 else 0


def save_streak(home: Home, streak: int) -> None:
    if streak > best_streak(home):
        home.save_settings({**home.settings, home.personal(_BEST): str(streak)})


class ChallengeArmy(NamedTuple):
    dials: Dials
    order: str
    constraint: Constraint | None = None


def armies(streak: int) -> list[ChallengeArmy]:
    """Those that can be dealt. They grow with the streak, as long as all their letters fit on the board.

    Several traitors always face at least two loyal lieutenants.
    """
    sizes = range(3 if streak < 2 else 4, min(_MOST_GENERALS, 5 + streak // 2) + 1)
    found = (Dials(*each) for each in product((LIEUTENANTS, CAESAR), sizes, (1, 2, 3), (2, 3), ("no", "yes")))
    return [
        ChallengeArmy(each, order)
        for each, order in product(found, ORDERS)
        if max(each.traitors, each.rounds - 1) <= each.generals - 2
        and (each.traitors == 1 or each.generals - each.traitors > 1 + (each.role == LIEUTENANTS))
        and (each.generals <= 5 if each.seals == "yes" else each.rounds == 2)
    ]


def puzzles() -> list[ChallengeArmy]:
    """The armies with a constraint. They are small enough to try every run."""
    small = [
        each
        for each in armies(0)
        if (each.dials.traitors, each.dials.rounds) == (2, 2)
        and (each.dials.generals, each.dials.seals) != (5, "yes")
    ]
    return [each._replace(constraint=constraint) for each in small for constraint in Constraint]


class Challenge(WarRoomGame):
    """One run, or the claim, ends it. `attack` is the cheapest that meets any constraint, or None."""

    kinds = ("set", "dispatch", "claim", "undo", "redo", "restart")
    story = "You have ONE run to split the loyal, or make one disobey a loyal Caesar. Or call it impossible."
    _has_nicknames = True

    def __init__(
        self, army: ChallengeArmy, streak: int, best: int, limits: SearchLimits = DEFAULT_LIMITS
    ) -> None:
        setting = army.dials.setting(Random(0))
        title = f"streak {streak}"
        super().__init__(replace(setting, scenario={**setting.scenario, "order": army.order}, title=title))
        self.army, self.streak, self._best, turns = army, streak, best, self.turns(0)
        answer = ask(Question(turns.beginning, "consistency", False, turns.owners, measure="lies"), limits)
        if answer.verdict not in ("winnable", "impossible"):
            raise Refused("The oracle could not judge this army.")
        self.attack: Run[Any] | None = answer.line
        self._constraint, self.is_puzzle = "", False
        """Whether a constraint rules out the oracle's usual attack, and one lie is not enough."""
        if army.constraint:
            usual, self.attack = self.attack, cheapest_attack(turns.beginning, army.constraint)
            is_in_the_way = usual is not None and not army.constraint.is_met(usual)
            self.is_puzzle = is_in_the_way and (self.attack is None or lies_in(self.attack) > 1)
            self._constraint = army.constraint.text(turns.beginning)

    def never(self) -> frozenset[MoveKind]:
        return super().never() - {"claim"} | {"consult", "finish"}

    def part(self, position: Position) -> Part:
        return replace(
            super().part(position), words="the traitors" if self.army.dials.traitors > 1 else "the traitor"
        )

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        if position.run.over and kind in self.kinds:
            return "This challenge is over."
        if kind in ("consult", "finish"):
            return "The oracle judges a challenge, and does not help with it."
        return None if kind == "claim" else super().refusal(position, kind)

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        """After a claim, the board shows the oracle's attack, or else a run without lies."""
        if not isinstance(move, moves.Claim):
            return super().apply(position, move, limits, answers)
        start = self.start(position.chapter).updated(score=replace(position.score, spent=(None,)))
        return Step(advance(start, self.attack or start.run.finish_honestly(), "the claim"), move.record)

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        dials = self.army.dials
        rule = (
            "A letter needs one seal per round, Caesar's first. A man attacks if he holds only ATTACK."
            if dials.seals == "yes"
            else "Each man follows the majority of his order and the notes. A tie or silence is RETREAT."
        )
        truth = f"Any letter but {shown(self.army.order)} is a lie." if 0 in dials.own_seats else ""
        rules = f"{truth} {rule}".strip()
        goal = f"Break it. {self._constraint}" if self._constraint else "Break it with the fewest lies"
        rules = f"Use the fewest lies. {rules}" if self._constraint else rules
        title = f"streak {self.streak_after(position)}" if position.run.over else common.title
        return replace(super().snapshot(position, common), title=title, sentence=goal, promises=(), rules=rules)

    def verdict(self, position: Position) -> tuple[bool, str]:
        """Whether the player's answer is right, and what the oracle says about it."""
        fewest = quantity(lies_in(self.attack), "lie") if self.attack else ""
        under = " under this constraint" if self._constraint else ""
        if position.argued:
            wrong = f"Wrong: it breaks with {fewest}, as shown."
            return not fewest, wrong if fewest else f"Right: no lies break it{under}."
        told, constraint = lies_in(position.run), self.army.constraint
        if not is_broken(position.run):
            return (
                False,
                f"It holds, but {fewest} can break it." if fewest else f"It holds against any lies{under}.",
            )
        if constraint and not constraint.is_met(position.run):
            return False, f"It breaks, but you missed the constraint: “{self._constraint}”."
        if self.attack and told > lies_in(self.attack):
            return False, f"It breaks, but you told {quantity(told, 'lie')}, and {fewest} would do."
        return True, f"It breaks with {fewest}, the fewest possible{under}."

    def streak_after(self, position: Position) -> int:
        return self.streak + 1 if position.run.over and self.verdict(position)[0] else 0

    def debrief(self, position: Position, limits: SearchLimits) -> Debrief:
        headline, streak = self.verdict(position)[1], self.streak_after(position)
        news = f"Your streak ends at {self.streak}" if self.streak > streak else f"Your streak is {streak}"
        text = f"{news}, {'a new best' if streak > self._best else f'and your best is {self._best}'}."
        if self.attack and not (streak or position.argued):
            text += f" The oracle would send: {'; '.join(_lie_texts(self.attack))}."
        debrief = super().debrief(position, limits)
        return replace(debrief, headline=headline, text=f"{headline} {text}", source="", promises=(), counts=())


def deal(rng: Random, streak: int, best: int, last: ChallengeArmy | None, limits: SearchLimits) -> Challenge:
    """A third of the challenges are unbreakable, whatever share of the armies is.

    After the first of a streak, two in three are puzzles.
    """
    is_unbreakable, is_puzzle = rng.random() < _UNBREAKABLE_SHARE, streak > 0 and rng.random() < _PUZZLE_SHARE
    others = [each for each in (puzzles() if is_puzzle else armies(streak)) if each != last]
    rng.shuffle(others)
    challenges = (Challenge(each, streak, best, limits) for each in others)
    return next(e for e in challenges if (e.attack is None, e.is_puzzle) == (is_unbreakable, is_puzzle))


def _lie_texts(run: Run[Any]) -> Iterator[str]:
    for choice, pick in zip(run.choices, run.picks, strict=True):
        if choice.options[pick].cost:
            about, name = choice.subject, run.protocol.name
            what = shown(choice.labels[pick])
            yield f"{what} from {name(about.process)} to {name(about.receiver)} in round {about.round}"
