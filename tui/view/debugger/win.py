"""The texts of a win: what was won, and one key away, how far it was checked."""

from collections.abc import Iterator, Sequence

from engine.util.grammar import upper
from levels.typed.briefing import bounds, measure_meanings
from levels.typed.caveats import caveats
from levels.typed.rulings import Ruling
from tui.view.debugger.notes import never_ran_note, reach_note, scope_note
from tui.view.debugger.results import (
    amounts,
    longer_offer,
    mark,
    score_note,
    score_table,
    search_limit,
    unbroken,
)
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine, wrap


def paragraph(words: str, width: int, style: str = "plain") -> Iterator[InkLine]:
    return (((each, style),) for each in wrap(" ".join(words.split()), width) if each)


def verdict_line(ruling: Ruling) -> str:
    """Whether a win is proved or tested. It claims only what was checked."""
    page, setup = ruling.page, ruling.page.weathers[-1].setups[0]
    if ruling.tested:
        return "Tested, not proved: no run that was tried breaks it."
    if any(map(bounds, page.weathers)) or setup.enemy.lies:
        return "Proved within the search's limits: no such run breaks it."
    inputs = " with the level's inputs" if page.file.page.inputs or page.is_service else ""
    return f"Proved: no run{inputs} breaks it."


def name_lines(ruling: Ruling, width: int) -> Iterator[InkLine]:
    if ruling.name:
        yield ((ruling.name.title, "loyal bold"),)
        yield from paragraph(ruling.name.says, width)


def score_line(ruling: Ruling) -> str:
    if not ruling.scores:
        return score_note(ruling) if ruling.best else ""
    best = {name: ruling.best[name] for name in ruling.scores.keys() - ruling.records}
    record = "every record" if ruling.scores.keys() == ruling.best.keys() else "the record"
    comparison = f"Best known: {amounts(dict(sorted(best.items())))}." if best else f"That matches {record}."
    endless = " It never stops sending, so its letters are not counted." if ruling.keeps_sending else ""
    return f"Score: {amounts(ruling.scores)}. {comparison}{endless}"


def contender_lines(ruling: Ruling, width: int) -> Iterator[InkLine]:
    """The text for a protocol that the enemy has not finished with."""
    if ruling.name:
        yield from paragraph(f"If it holds, you have built: {ruling.name.title}", width, "loyal bold")
    if ruling.scores:
        yield from paragraph(score_line(ruling), width, "gold")
    yield from paragraph("The first attack found nothing. You win if the longer one fails too.", width)


def detail_lines(ruling: Ruling, winners: Sequence[Ruling], width: int, glyphs: Glyphs) -> Iterator[InkLine]:
    """The verdicts with their inputs, steps and limits, and the scores of all the player's winners."""
    verdicts = [f"{mark(result, glyphs)[0]} {each.title}: {result}." for each, result in ruling.results.items()]
    for row in (verdicts[:4], verdicts[4:]):  # Wrapping could separate a mark from its weather.
        yield from paragraph(" ".join(row), width, "gold" if ruling.tested else "loyal")
    yield from paragraph(scope_note(ruling), width)
    limits = unbroken(ruling), reach_note(ruling), search_limit(ruling), *caveats(ruling), longer_offer(ruling)
    yield from paragraph(" ".join(limits), width)
    yield from paragraph(never_ran_note(ruling), width, "gold")
    if table := list(score_table(ruling, winners, width, glyphs)):
        yield from ((), *table)
    meanings = measure_meanings(ruling.page)
    unusual = (name for name in ruling.best if name not in ("letters", "hours"))
    yield from paragraph(" ".join(f"{upper(name)}: {meanings[name]}." for name in unusual), width, "muted")
    yield from paragraph(score_note(ruling), width, "gold")
