"""Finds the single edits of a solution's code that win its night, and those of them that fall to more faults.

No arrangement of cards can make such an edit, but a player who writes orders as code can.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from engine.checker.search.verdicts import STATE_FACTOR, Verdict, verdict
from engine.language.mutants import Mutant, mutants_of
from engine.language.setup import Setup
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import explain
from levels.cards.text.file import text_of
from levels.cards.text.program import Program, program_of
from levels.cards.text.writing import file_text
from levels.cards.winners.audit import WinnerAudit
from levels.cards.winners.enemies import stronger_enemies
from levels.format.io.errors import LevelErrors
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of


class EditedWinner(NamedTuple):
    """`enemy` is the first stronger one that breaks it, although the solution holds; "" if there is none."""

    edit: Mutant
    enemy: str = ""
    cause: str = ""


class CodeEdits(NamedTuple):
    """`undecided` counts the edits for which some search reached its limit."""

    tried: int
    winners: tuple[EditedWinner, ...]
    undecided: int


def code_edits(level: Level, found: WinnerAudit, states: int) -> CodeEdits:
    """Judge each edit that compiles. They share the `states`."""
    programs, winners, undecided = list(_programs(level, found.night)), list[EditedWinner](), 0
    goals = {each.enemy: each.goals for each in found.enemies if each.solution == "holds"}
    share = states // 2 // max(1, len(goals))

    def search(setups: Sequence[Setup], program: Program) -> Verdict:
        nonlocal states
        result = verdict(setups, program.orders, SearchLimits(max(0, min(states, share)) // STATE_FACTOR))
        states -= result.states
        return result

    tonight = [(edit, program, search(program.night.setups, program)) for edit, program in programs]
    for edit, program, result in (each for each in tonight if not (each[2].attack or each[2].error)):
        winner, is_open = EditedWinner(edit), result.holds is None
        for enemy, setups in stronger_enemies(program.night, nights_of(level)) if result.holds else ():
            if enemy in goals and not winner.enemy:
                own = [replace(e, goals=tuple(g for g in e.goals if g.id in goals[enemy])) for e in setups]
                harder = search(own, program)
                is_open |= harder.holds is None
                if harder.attack:
                    winner = EditedWinner(edit, enemy, explain(program.night, harder.attack).text)
        winners += [winner] if result.holds else []
        undecided += is_open and not winner.enemy
    return CodeEdits(len(programs), tuple(winners), undecided)


def _programs(level: Level, night: Night) -> Iterator[tuple[Mutant, Program]]:
    """The edits of the open blocks. The fixed ones are only comments in a player's file."""
    text = file_text(level, night, night.solution, "solution.txt")
    # The first line of code only chooses the night.
    setting = next(at for at, line in enumerate(text.split("\n"), 1) if line.partition("#")[0].strip())
    for edit in {each.text: each for each in mutants_of(text) if each.line != setting}.values():
        with suppress(LevelErrors):
            yield edit, program_of(text_of(edit.text, "solution.txt"), night)
