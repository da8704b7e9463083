"""The oracle's answers about a level: verdicts, hints, the losing move and the shortest win."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits, Unanswerable
from engine.util.grammar import amount
from levels.format.level import Level
from levels.game.level_cache import LevelCache
from levels.game.position import Position
from levels.stage.advice import hints
from levels.stage.advice.solver_cache import last_winnable
from levels.stage.preview import is_answered
from levels.stage.solution import Solution
from levels.stage.task import TIERS, OracleHint, Task, Tier
from levels.stage.tree import TreeNode
from levels.stage.turns import Stopped

if TYPE_CHECKING:
    from engine.oracle.minimize.shrink import MinimizedRun


class LevelOracle:
    """Answers questions about positions of one level. A search raises `Stopped` if its limits cancel it."""

    def __init__(self, level: Level, cache: LevelCache) -> None:
        self._level, self._cache = level, cache
        self._shortest: tuple[Run[Any], MinimizedRun] | None = None

    def solve(self, stage: int, run: Run[Any], limits: SearchLimits) -> Solution:
        return self._cache.oracle(stage).ask(run, limits)

    def solve_stage(self, position: Position, stage: int, limits: SearchLimits) -> Solution:
        """Solve any stage from its start."""
        if stage != position.stage:
            position = position.game.start(limits=limits, stage=stage)
        return self.solve(stage, position.beginning, limits)

    def last_chance(self, position: Position, limits: SearchLimits) -> TreeNode | None:
        """See `solver_cache.last_winnable`."""
        solve = partial(self.solve, position.stage, limits=limits)
        return last_winnable(position.tree, partial(is_answered, position.turns), solve)

    def fatal(self, position: Position, limits: SearchLimits) -> int | None:
        """The history entry just before the losing move, if the stage allows going back to it."""
        found = self.last_chance(position, limits) if position.may_go_back else None
        return None if found is None else found.number

    def count_hint(self, position: Position) -> Position:
        position = position.updated(score=replace(position.score, hints=position.score.hints + 1))
        if not position.hint_ladder and position.author_hints < len(self._level.hints_for(position.stage)):
            return position.updated(author_hints=position.author_hints + 1)
        taken = position.oracle_hints
        return position.updated(oracle_hints={**taken, position.key: taken.get(position.key, 0) + 1})

    def hints_taken(self, position: Position, limits: SearchLimits) -> tuple[OracleHint, ...]:
        """The hints taken at a position, in order."""
        ladder, known = position.hint_ladder, self._known_texts(position)
        found = self._from_ladder(ladder, position, limits) if ladder else self._author_first(position, limits)
        return tuple(replace(each, free=True) if _repeats(each, known) else each for each in found)

    def _from_ladder(
        self, ladder: Sequence[Tier | str], position: Position, limits: SearchLimits
    ) -> list[OracleHint]:
        if not (taken := ladder[: position.oracle_hints.get(position.key, 0)]):
            return []
        facts = self.hint_facts(position, limits)
        first = hints.hint(facts, 1)
        # If even the first hint names the move, nothing is left for the author to advise on.
        return [
            hints.hint(facts, each)
            if not isinstance(each, str)
            else first
            if first.label
            else OracleHint(1, each)
            for each in taken
        ]

    def _author_first(self, position: Position, limits: SearchLimits) -> list[OracleHint]:
        authored = self._level.hints_for(position.stage)
        found = [OracleHint(1, hint.text) for hint in authored[: position.author_hints]]
        if tiers := position.oracle_hints.get(position.key):
            facts = self.hint_facts(position, limits)
            # The author's hints replace the oracle's first ones. The last hint, a move, is always the oracle's.
            first = min(len(authored), len(TIERS) - 1)
            found += [hints.hint(facts, tier) for tier in TIERS[first:][:tiers]]
            claim = facts.playing.stage.claim
            if found[-1].tier == 3 and facts.first.verdict == "impossible" and claim and claim.asks:
                number = self._cache.number(position.stage, claim)
                text = f"{found[-1].text} The number you need is {number}."
                found[-1] = replace(found[-1], text=text, free=False)
        return found

    def _known_texts(self, position: Position) -> tuple[str, ...]:
        """What the player can read without a hint: the story, goal and rule, and the answer to their try."""
        stage, task, level = position.tables, position.turns.model, self._level.text
        own = (stage.text.before, stage.text.rules) if stage.text else ()
        answer = task.answer(position.run.now) if isinstance(task, Task) else ""
        return tuple(filter(None, (level.before, level.rules, stage.goal.do, *own, answer)))

    def hint_facts(self, position: Position, limits: SearchLimits) -> hints.HintContext:
        stage, playable = position.stage, self._cache.playing(position.stage, DEFAULT_LIMITS)
        first, now = self.solve_stage(position, stage, limits), self.solve(stage, position.run, limits)
        lost = hints.is_lost(playable, position.run, now, first)
        chance = self.last_chance(position, limits) if lost else None
        if chance and self.solve(stage, chance.run, limits).verdict != "winnable":
            chance = None
        mistake = position.tree.dispatch_after(chance) if chance else None
        return hints.HintContext(
            playable,
            position.run,
            position.drafts,
            now,
            first,
            back=mistake.title if mistake else "",
            claimable=playable.stage.claim is not None,
            returns=chance is not None and position.may_go_back,
            limits=limits,
        )

    def shortest(self, position: Position, limits: SearchLimits) -> "MinimizedRun | None":
        """The shortest run with the same result, for a won protocol run; otherwise None."""
        from engine.oracle.minimize.shrink import shortest

        run = position.run
        playable = self._cache.playing(position.stage, DEFAULT_LIMITS)
        cached = self._shortest
        if not isinstance(playable.model, Model) or not run.over or not playable.judge(run).reached:
            return None
        if cached and cached[0] is run:
            return cached[1]
        try:
            with playable.limited(limits):
                found = shortest(run, playable.reaches, playable.searched, playable.cast, limits)
        except Unanswerable:
            return None
        if limits.stopped:
            raise Stopped
        self._shortest = run, found
        return found


def _repeats(hint: OracleHint, known: tuple[str, ...]) -> bool:
    """Whether a hint only quotes one of these texts. Picking a move from those that they list is news."""
    return hint.tier < 3 and any(hint.text.rstrip(".") in text for text in known)


def verdict_text(now: Solution, first: Solution | None) -> str:
    """The oracle's answer for a position, in a few words. `first` is its answer for the start of the stage."""
    match now.verdict:
        case "winnable" if now.par:
            return f"winnable, {amount(now.par, now.measure, more=True)}"
        case "winnable":
            return "winnable at no further cost" if now.par == 0 else "winnable"
        case "impossible" if first is not None and first.verdict == "impossible":
            return "impossible from the start"
        case "impossible":
            return "lost: you can no longer win"
        case "vacuous":
            return "the goal does not apply here"
        case _:
            return f"unknown: {now.because.text}"
