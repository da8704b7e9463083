"""The panels of the two generals: their letters and fates, the four outcomes, and the ladder of knowledge."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product

from engine.model.configuration import Choice
from engine.model.orders import ATTACK
from engine.oracle.epistemic.knowledge import ladder as rungs_reached
from engine.util.grammar import join_names, number_word, quantity, upper
from levels.key_text import KeyText
from levels.option_text import option_text
from levels.phrases import quoted
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Panel
from tui.view.draw.body import Row
from tui.view.draw.lines import Line
from tui.view.draw.pair import Ladder, Rung
from tui.view.draw.rows import Rows
from tui.view.stage.planned_letters import LetterBundle
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import Visibility

HELP = KeyText(
    "You decide what happens to each letter at the gate; {letter-x} takes it, {letter-c} lets it "
    "through. A letter that you take is never answered. {Act} confirms, and lets the rest through."
)

_MAX_LISTED = 10
"""The most letters that the status line has room to name."""


def letter_bundles(sight: Visibility) -> tuple[LetterBundle, ...]:
    """All letters in the protocol's plan or, without a plan, all letters sent."""
    machine = sight.model.machine
    if sight.is_two_generals:
        return presenter_of(machine).bundles(sight)
    found = []
    for entry in (entry for entry in sight.run.journal if entry.kind == "sent"):
        words = quoted(machine.message_text(entry.payload))
        numbers = range(entry.serial, entry.serial + 1)
        found.append(LetterBundle(numbers, entry.process, entry.peer, words, None, (entry.serial,)))
    return tuple(found)


def gate_panel(sight: Visibility) -> Panel:
    bundles = letter_bundles(sight)
    rows = tuple(_row(sight, bundle, bundles) for bundle in bundles)
    terms = presenter_of(sight.model.machine).terms(sight, bundles)
    body = Rows(
        ("no", "from", "to", "what it says", "fate"), rows, below=(Line(terms, "muted"),) if terms else ()
    )
    return Panel("dispatches", _title(bundles), body, "main", HELP, first=True)


def _title(bundles: Sequence[LetterBundle]) -> str:
    count = bundles[-1].numbers[-1] if bundles else 0
    if is_chain(bundles) and count > 1:
        return f"Gate: {number_word(count)} letters, each sent only if the one before it arrived"
    return f"Gate: {quantity(count, 'letter', in_words=True)}"


def is_chain(all_sheaves: Sequence[LetterBundle]) -> bool:
    """Whether each letter answers the one before it."""
    return all(
        len(bundle.numbers) == 1 and bundle.after == (place - 1 if place else None)
        for place, bundle in enumerate(all_sheaves)
    )


def _row(sight: Visibility, bundle: LetterBundle, bundles: Sequence[LetterBundle]) -> Row:
    ends = (sight.name(bundle.sender), sight.name(bundle.receiver))
    head = (bundle.name, *ends, bundle.words)
    for place, choice in enumerate(sight.scene.batch):
        if choice.subject.kind == "fate" and set(choice.subject.path) & set(bundle.serials):
            return _pending(sight, place, choice, head, bundle)
    taken = _count(sight, "captured", bundle)
    if bundle.serials and not taken and not _count(sight, "delivered", bundle):
        return Row(
            (*head, "at the gate"), state="settled", why="The run is over: this letter stays at the gate."
        )
    if bundle.serials and _count(sight, "late", bundle):
        return Row((*head, "late"), state="sealed", why=f"{bundle.subject} was delayed.")
    if bundle.serials:
        back = "{undo} goes back to it" if "undo" in sight.scene.moves else "that cannot be undone"
        if not taken:
            were = "arrived" if len(bundle.serials) == 1 else "all arrived"
            why = KeyText(f"{bundle.subject} already arrived; {back}.")
            return Row((*head, were), state="sealed", why=why)
        if taken == len(bundle.serials):
            were = "was" if len(bundle.serials) == 1 else "were"
            return Row((*head, "taken"), state="sealed", why=KeyText(f"{bundle.subject} {were} taken; {back}."))
        fate = f"{taken} of {len(bundle.serials)} taken"
        why = KeyText(f"Of {bundle.subject.lower()}, {taken} were taken; {back}.")
        return Row((*head, fate), state="sealed", why=why)
    never = is_never_sent(sight, bundle, bundles)
    fate = "never sent" if never else "not yet sent"
    return Row((*head, fate), state="waiting", why=_why_unsent(sight, bundle, bundles, never))


def _pending(sight: Visibility, place: int, choice: Choice, head: tuple[str, ...], bundle: LetterBundle) -> Row:
    value = sight.drafted(place)
    gate = "at the gate" if len(bundle.serials) < 2 else f"{len(bundle.serials)} at the gate"
    fate = option_text(sight.model, choice, value) if place in sight.scene.drafts else gate
    verb = "is" if len(bundle.serials) < 2 else "are"
    why = f"{bundle.subject} {verb} at your gate."
    return choice_row((*head, fate), place, value, choice.labels, why, shows=len(head))


def _count(sight: Visibility, kind: str, bundle: LetterBundle) -> int:
    return sum(entry.kind == kind and entry.serial in bundle.serials for entry in sight.run.journal)


def is_never_sent(sight: Visibility, bundle: LetterBundle, bundles: Sequence[LetterBundle]) -> bool:
    if sight.scene.over or sight.run.over or bundle.after is None:
        return True
    before = bundles[bundle.after]
    if before.serials:
        return _count(sight, "captured", before) == len(before.serials)
    return is_never_sent(sight, before, bundles)


def _why_unsent(sight: Visibility, bundle: LetterBundle, bundles: Sequence[LetterBundle], never: bool) -> str:
    if bundle.after is None:
        return f"{bundle.subject} was never written: nobody wanted to attack."
    before = bundles[bundle.after].subject.lower()
    one = len(bundle.numbers) == 1
    one_of = "one of " if len(bundles[bundle.after].numbers) > 1 else ""
    if never:
        were = "was" if one else "were"
        return f"{bundle.subject} {were} never sent: {before} did not arrive."
    are = "is" if one else "are"
    return f"{bundle.subject} {are} sent only if {one_of}{before} arrives."


def status(sight: Visibility) -> str:
    waiting = [bundle for bundle in letter_bundles(sight) if sight.gate & set(bundle.serials)]
    if not waiting:
        return ""
    total = sum(len(bundle.numbers) for bundle in waiting)
    if len(waiting) > _MAX_LISTED:
        return f"{total} letters are at your gate."
    text = join_names([bundle.subject.lower() for bundle in waiting])
    return f"{upper(text)} {'is' if total == 1 else 'are'} at your gate."


def marches(sight: Visibility, process: int) -> str:
    """A general's provisional decision: "marches", "stays", or "" if unknown."""
    order = sight.decided[process] or sight.provisional[process]
    return "" if not order else "marches" if order == ATTACK else "stays"


# The panel with the four outcomes for two generals, marking the forecast and those already seen.

OUTCOMES_HELP = (
    "What the two armies can do at dawn, how each case ends, and which of them you have already seen."
)
ACTION_LABELS = ("stays", "marches")


@dataclass(frozen=True, slots=True)
class GateResults(Rows):
    """The table of outcomes. Its plain text uses words instead of symbols."""

    def text(self) -> Sequence[str]:
        _, first, second, _ = self.columns
        lines = []
        for now, one, other, result, seen in (row.cells for row in self.rows):
            marks = ", ".join(
                (["the current forecast"] if now != " " else []) + (["seen"] if seen != " " else [])
            )
            lines.append(f"{first} {one}, {second} {other}: {result}{f' ({marks})' if marks else ''}")
        return [*lines, *(line.text for line in self.below)]


def outcomes_panel(sight: Visibility) -> Panel:
    known = sight.run.over or sight.scene.forecast
    now = tuple(marches(sight, p) for p in sight.processes) if known else ()
    seen = {
        tuple(ACTION_LABELS[decision == ATTACK] for decision in run.now.decisions)
        for run in sight.scene.endings
    }
    rows = []
    for actions in product(ACTION_LABELS, ACTION_LABELS):
        here = now == actions
        cells = ("→" if here else " ", *actions, _result(sight, *actions), "seen" if actions in seen else " ")
        rows.append(Row(cells, state="settled" if here else "waiting"))
    names = ("", *(sight.name(p) for p in sight.processes), "")
    below = [Line(f"Your bet: “{sight.scene.bet}”", "muted")] if sight.scene.bet else []
    title = "Dawn, if no more are taken" if known and not sight.run.over else "Dawn"
    return Panel("dawn", title, GateResults(names, tuple(rows), below=tuple(below)), "low", OUTCOMES_HELP)


def _result(sight: Visibility, one: str, other: str) -> str:
    if one == other:
        return "city falls" if one == "marches" else "no battle"
    return "one is beaten"


# Builds the two generals' knowledge ladder: a rung for each letter, with common knowledge on top.

LADDER_HELP = (
    "What each general knows about the other, from the bottom up. Each rung takes one more letter. At the top"
    " is common knowledge: both know, both know that both know, and so on forever."
)


def ladder_panel(sight: Visibility) -> Panel | None:
    """Return None unless each letter acknowledges the previous one."""
    letters = letter_bundles(sight)
    if not letters or not is_chain(letters):
        return None
    reached = rungs_reached(sight.model, sight.run, most=len(letters))
    rungs = [_rung(sight, letters, place, place < reached) for place in range(len(letters))]
    rungs.append(Rung("common knowledge", "never", None))
    names = ", ".join(f"{_short(sight, p)} {sight.name(p)}" for p in sight.processes)
    return Panel("knowledge", "Knowledge", Ladder(tuple(rungs), (Line(names, "muted"),)), "side", LADDER_HELP)


def _short(sight: Visibility, process: int) -> str:
    """A process's initial, or its full name if the initials are the same."""
    name, other = sight.name(process), sight.name(1 - process)
    return name if name[0] == other[0] else name[0]


def _rung(sight: Visibility, letters: tuple[LetterBundle, ...], place: int, reached: bool) -> Rung:
    bundle = letters[place]
    number = bundle.name
    what = "the plan" if place == 0 else f"{letters[place - 1].name} arrived"
    note = f"by letter {number}"
    if any(e.kind == "captured" and e.serial in bundle.serials for e in sight.run.journal):
        note = f"letter {number} taken"
    return Rung(f"{_short(sight, bundle.receiver)} knows {what}", note, reached)
