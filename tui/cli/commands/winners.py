"""The report of `strategikon check --winners`."""

from collections.abc import Iterator
from typing import Any, Final, TextIO

from engine.util.grammar import quantity
from levels.cards.explain.diagnosis import explain
from levels.cards.winners.audit import CANDIDATES, STATES, EnemyResult, WinnerAudit, audit, is_built
from levels.cards.winners.code_edits import CodeEdits, code_edits
from levels.cards.winners.listing import in_one_line, lines_of
from levels.format.campaign import file_of
from levels.format.io.sanitize import clean
from levels.format.load import is_scenario, level_in
from levels.format.orders.stages import nights_of
from tui.cli.commands.output import print_json
from tui.cli.commands.packed_files import is_pack_file, read_level_source

_SHOWN: Final = 10
"""The most minimal winners that the text lists for a night."""


def print_winners(file: str, style: str, states: int | None, out: TextIO) -> None:
    """Report on each night of a valid level that is won by writing orders."""
    if is_pack_file(file) or is_scenario(source := read_level_source(file_of(file))):
        return
    nights = nights_of(level := level_in(source))
    built = list(filter(is_built, nights))
    if not built and style == "text":
        print(f"{clean(file)}: --winners needs a night of cards with a solution, and there is none", file=out)
    for night in built:
        found = audit(night, nights, CANDIDATES, STATES if states is None else states)
        edits = code_edits(level, found, STATES if states is None else states)
        if style == "json":
            print_json(
                {"file": file, "id": level.id, **_record(found), "code_edits": _edits_record(edits)}, out
            )
        elif style == "github":
            enemies = [e.enemy for e in found.enemies if e.broken] + [e.enemy for e in edits.winners if e.enemy]
            for enemy in dict.fromkeys(enemies):
                print(f"::warning file={file}::night {night.number}: winners fall to {enemy}", file=out)
        else:
            print("", *map(clean, (*_report(found), *_edits_report(edits))), sep="\n", file=out)


def _record(found: WinnerAudit) -> dict[str, Any]:
    night = found.night
    return {
        "night": night.number,
        "max_lines": found.longest,
        "arrangements": found.arrangements,
        "tried": found.tried,
        "exhaustive": found.is_exhaustive,
        "wins": found.wins,
        "undecided": found.undecided,
        "falling": found.broken,
        "distinct": [lines_of(night, each) for each in found.distinct],
        "minimal": [lines_of(night, each) for each in found.minimal],
        "enemies": [
            {
                "enemy": result.enemy,
                "solution": result.solution,
                "goals": result.goals,
                "undecided": result.undecided,
                "fallen": [
                    {
                        "orders": lines_of(night, each.orders),
                        "variants": each.variants,
                        "cause": explain(night, each.attack).text,
                    }
                    for each in result.broken
                ],
            }
            for result in found.enemies
        ],
    }


def _report(found: WinnerAudit) -> Iterator[str]:
    night = found.night
    yield f"Night {night.number}: {night.title}"
    size = f"{found.arrangements:,} arrangements of up to {found.longest} lines"
    if found.is_exhaustive:
        yield f"  Tried all {size}."
    else:
        yield f"  Tried a sample of {found.tried:,} of the {size}, including all of up to {found.all_up_to}."
    counts = f"{found.wins:,} ({len(found.distinct):,} distinct)"
    yield f"  Winners: {counts}. Of those, {found.broken:,} fall. Undecided arrangements: {found.undecided:,}."
    yield "  Winners that need all of their lines:"
    yield from (f"    {in_one_line(night, each)}" for each in found.minimal[:_SHOWN])
    if more := found.minimal[_SHOWN:]:
        yield f"    and {len(more)} more, which --json lists"
    for result in found.enemies:
        yield f"  Against {result.enemy}: {_outcome(result)}."
        for each in result.broken:
            variants = f" (and {quantity(each.variants - 1, 'variant')})" if each.variants > 1 else ""
            yield f"    {in_one_line(night, each.orders)}{variants}"
            yield f"      {explain(night, each.attack).text}"


def _edits_record(edits: CodeEdits) -> dict[str, Any]:
    winners = [
        {"old": each.edit.old, "new": each.edit.new, "enemy": each.enemy or None, "cause": each.cause or None}
        for each in edits.winners
    ]
    return {"tried": edits.tried, "undecided": edits.undecided, "winners": winners}


def _edits_report(edits: CodeEdits) -> Iterator[str]:
    broken = [each for each in edits.winners if each.enemy]
    counts = f"{len(edits.winners)} win, and {len(broken)} of those fall. Undecided: {edits.undecided}"
    yield f"  Of {quantity(edits.tried, 'single edit')} of the solution's code, {counts}."
    for each in broken:
        yield f"    “{each.edit.new}” for “{each.edit.old}” falls to {each.enemy}."
        yield f"      {each.cause}"


def _outcome(result: EnemyResult) -> str:
    if result.solution == "falls":
        return "the solution falls too"
    if result.solution == "undecided":
        return "undecided, even for the solution"
    broken, goals = sum(each.variants for each in result.broken), ", ".join(result.goals)
    if not (broken or result.undecided):
        return f"every winner holds (goals: {goals})"
    return f"{broken:,} falling, {result.undecided:,} undecided (goals: {goals})"
