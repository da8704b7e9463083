"""The texts of a win: what was won, what was changed, how far it was checked, and what that leaves open."""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import Final

from engine.util.grammar import full_stop, join_names, quantity, upper
from levels.format.io.sanitize import clean
from levels.typed.briefing import bounds, measure_meanings
from levels.typed.caveats import caveats, counted_inputs, proof_limit, proof_scope
from levels.typed.certify import summary
from levels.typed.rulings import Ruling, without_comments
from levels.typed.unsupported import unsupported_in
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine, crop, wrap
from tui.view.typed.results import amounts, longer_offer, mark, score_note, score_table, search_limit, unbroken

PROVING: Final = "Looking for a proof now. It cannot change your stars."
_MAX_RANGES: Final = 12
_MAX_ERROR: Final = 400


def never_ran(ruling: Ruling) -> tuple[int, ...]:
    """The numbers of the lines that no simulated run has reached; empty unless the protocol is only tested."""
    return ruling.verdict.never_ran if ruling.tested else ()


def never_ran_note(ruling: Ruling) -> str:
    if not (lines := never_ran(ruling)):
        return ""
    ranges = list[str]()
    for _, group in groupby(enumerate(lines), lambda each: each[1] - each[0]):
        own = [str(line) for _, line in group]
        ranges += own if len(own) < 3 else [f"{own[0]} to {own[-1]}"]
    if len(ranges) > _MAX_RANGES:
        ranges[_MAX_RANGES - 1 :] = ["others"]
    if len(lines) == 1:
        return f"Line {lines[0]} never ran, so it is untested."
    return f"Lines {join_names(ranges)} never ran, so they are untested."


def reach_note(ruling: Ruling) -> str:
    """Says how far the simulated runs have got; "" if proofs cover every run, or if it is not known."""
    reach = ruling.verdict.reach
    if not (reach and ruling.tested):
        return ""
    counts = (reach.clients, "client"), (reach.crashes, "restart"), (reach.deaths, "death")
    most = join_names([quantity(count, noun) for count, noun in counts if count])
    longest = f"The longest run had {reach.steps:,} steps."
    return f"{longest} Runs had up to {most}." if most else longest


def mistake_list(ruling: Ruling) -> list[str]:
    """A sentence for each use of unsupported Python, unless one line says it all."""
    found = unsupported_in(ruling.page, ruling.text) if ruling.mistake else []
    lines = [f"Line {each.line}: {full_stop(str(each))}" for each in found]
    return lines if lines[1:] else []


def failure_note(ruling: Ruling) -> str:
    return f"{ruling.weather.title}: fails. {ruling.weather.rule}"


def enemy_note(ruling: Ruling) -> str:
    """Says what is left open because only the exact search ran, and how to get the simulator."""
    if ruling.is_final:
        return ""
    if ruling.undecided:
        left = f"The exact search found no failing run in {join_names([e.title for e in ruling.undecided])}, "
        left += "and no proof."
    else:
        left = "Only the exact search ran. The simulator may still find a run beyond what the proofs cover."
    return f"{left} {clean(ruling.no_simulator, _MAX_ERROR)}"


def overturned_note(ruling: Ruling) -> str:
    """Says that a protocol that won in a saved game does not win now."""
    return f"Your protocol won when you played it. {verdict_today(ruling)} You keep your stars."


def verdict_today(ruling: Ruling) -> str:
    """Says why a protocol from a saved game does not win now."""
    if ruling.verdict.attack:
        return f"Today's enemy breaks it in {ruling.weather.title}."
    return f"Today it {summary(ruling).rstrip('.')}."


def scope_note(ruling: Ruling) -> str:
    """Says for which inputs the proved weathers are proved; "" if there are none. Only a win lists them."""
    if "proved" not in ruling.verdict.results:
        return ""
    return proof_scope(ruling.page) if ruling.verdict.holds else proof_limit(ruling.page)


def proof_note(ruling: Ruling) -> str:
    """What the search for a proof has found, after a tested win."""
    if ruling.verdict.attack:
        return "The search for a proof found a failing run. Stars and marks stay as they are."
    if not ruling.verdict.holds:
        return "The search for a proof met a mistake. Stars and marks stay as they are."
    if ruling.tested:
        return f"The search for a proof gave up on {join_names([each.title for each in ruling.tested])}."
    inputs = f", for {counted_inputs(ruling.page)}" if ruling.page.file.page.inputs else ""
    return f"The search for a proof has succeeded in every fault model{inputs}."


# The texts of a win: what was won, and one key away, how far it was checked.


def paragraph(words: str, width: int, style: str = "plain") -> Iterator[InkLine]:
    return (((each, style),) for each in wrap(" ".join(words.split()), width) if each)


def verdict_line(ruling: Ruling) -> str:
    """Whether a win is proved or tested. It claims only what was checked."""
    page, setup = ruling.page, ruling.page.weathers[-1].setups[0]
    if ruling.tested:
        return "Tested, not proved: no run that was tried breaks it."
    if any(map(bounds, page.weathers)) or setup.faults.lies:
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
    endless = " It never stops sending, so its messages are not counted." if ruling.keeps_sending else ""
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
    for each, result in ruling.results.items():
        verdict = f"{mark(result, glyphs)[0]} {each.label}: {result}."
        yield from paragraph(verdict, width, "gold" if ruling.tested else "loyal")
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


# Draws the diff between a level's starter protocol and the player's fix.


def changes(starter: str, fix: str, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    """Draw the diff from `starter` to `fix`, without comments.

    If it does not fit, it loses its context first, and then its end.
    """
    old, new = ([line for line in without_comments(each).split("\n") if line] for each in (starter, fix))
    blocks = _blocks(old, new)
    diffs = [[e for each in blocks for e in _excerpt(each, context, glyphs.more)] for context in (2, 1, 0)]
    lines = next((each for each in diffs if len(each) < height), diffs[-1])
    if len(lines) >= height:
        lines[max(0, height - 2) :] = ["@"]
    styles = {"+": "loyal bold", "-": "lie"}
    spans = (
        (f"  {glyphs.more}" if e[0] == "@" else f"{e[0]} {e[1:]}", styles.get(e[0], "muted")) for e in lines
    )
    return [(("Your fix", "gold bold"),), *(crop((each,), width, glyphs) for each in spans)]


def _blocks(old: list[str], new: list[str]) -> list[list[str]]:
    """The lines of a whole diff, split at each heading of a handler."""
    blocks = [list[str]()]
    for tag, old_start, old_end, start, end in SequenceMatcher(None, old, new).get_opcodes():
        removed = (f"-{each}" for each in old[old_start:old_end] if tag != "equal")
        for line in (*removed, *(f"{' ' if tag == 'equal' else '+'}{each}" for each in new[start:end])):
            if line[1] != " ":
                blocks.append([])
            blocks[-1].append(line)
    return blocks


def _excerpt(block: list[str], context: int, gap: str) -> Iterator[str]:
    """A block's heading and its changes, if it has any. `gap` ends a line after which others are left out."""
    changed = [at for at, line in enumerate(block) if line[0] != " "]
    shown = [at for at in range(len(block)) if any(not at or abs(at - each) <= context for each in changed)]
    for at in shown:
        yield block[at] if at + 1 in shown or at == shown[-1] else f"{block[at]}  {gap}"
