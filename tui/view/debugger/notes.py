"""Says what a tested win leaves open: the lines that never ran, the enemy that it met, and its proof."""

from itertools import groupby
from typing import Final

from engine.util.grammar import full_stop, join_names, quantity
from levels.format.io.sanitize import clean
from levels.typed.certify import summary
from levels.typed.notes.inputs import counted_inputs, proof_limit, proof_scope
from levels.typed.notes.unsupported import unsupported_in, with_block
from levels.typed.rulings import Ruling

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
    """A sentence for each use of unsupported Python, with its replacement, unless one line says it all."""
    lines: list[str] = []
    for each in unsupported_in(ruling.page, ruling.text) if ruling.mistake else ():
        message, *code = with_block(each) or [full_stop(str(each))]
        lines += (f"Line {each.line}: {message}", *code)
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
    if ruling.verdict.attack:
        now = f"Today's enemy breaks it in {ruling.weather.title}"
    else:
        now = f"Today it {summary(ruling).rstrip('.')}"
    return f"Your protocol won when you played it. {now}. You keep your stars."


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
    return f"The search for a proof has succeeded in every weather{inputs}."
