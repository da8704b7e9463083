"""The view of the task "prove": the player shows signed messages to a third party as proof."""

from dataclasses import dataclass, replace
from typing import ClassVar

from engine.util.grammar import plural, quantity
from levels.generals.tasks.prove import TICKS, Prove, ProveState
from levels.key_text import KeyText
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.pixels import portrait
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Drawing, Line, Place, Spot, wrap
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import LARGE_TENT
from tui.view.generals.exhibits.camps import Animated, Label
from tui.view.generals.exhibits.siege import Siege
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

_HELP = "The sealed letters that you hold. Two of them can prove that their writer is a traitor."
_REPLIES_HELP = "What he said about the letters that you showed."
_STATUS = KeyText("{Cycle} lays a letter down or takes it back; {act} shows the two on the table.")
CARD_WIDTH = 16
"""The width of a letter, with the gap beside it."""


def board(snapshot: Snapshot, task: Prove) -> Board:
    now: ProveState = snapshot.run.now
    letters = Rows(("", "order", "sealed by", "day"), _rows(snapshot, task))
    tried = tuple(line for picks in reversed(now.handed) for line in _rejection(task, picks))
    replies = Prose(tried or (Line("You have not shown him anything yet.", "muted"),))
    panels = [
        Panel("letters", "Your letters: lay two on the table", letters, "main", _HELP, first=True),
        Panel("shown", "What the stranger says", replies, "low", _REPLIES_HELP),
        as_tab(goal.panel(snapshot, None)),
    ]
    seen = replace(snapshot, part=replace(snapshot.part, words=f"{task.machine.names[task.general]}, loyal"))
    return assemble_board(seen, None, panels, task.answer(now) or _STATUS)


def _rejection(task: Prove, picks: tuple[int, ...]) -> tuple[Line, ...]:
    """The two letters that were shown, and why they prove nothing; () if they are a proof."""
    if task.proof(picks) is not None:
        return ()
    cards = [card for card, pick in zip(task.cards, picks, strict=True) if pick]
    named = " and ".join(f"{shown(card.written)} from {task.when(card)}" for card in cards)
    return Line(f"{named}:"), Line(f"  {task.refutation(picks)}", "muted")


def _rows(snapshot: Snapshot, task: Prove) -> tuple[Row, ...]:
    rows = []
    for place, card in enumerate(task.cards):
        tick = snapshot.drafts.get(place, TICKS[0]) if snapshot.batch else TICKS[task.right[place]]
        cells = ("[x]" if tick == TICKS[1] else "[ ]", shown(card.written), task.signers(card), task.when(card))
        rows.append(
            choice_row(cells, place, tick, TICKS, f"{task.words(card)}.", bool(snapshot.batch), shows=0)
        )
    return tuple(rows)


@dataclass(frozen=True)
class EvidenceCard:
    day: str
    order: str
    seals: tuple[str, ...]
    on_table: bool
    marked: str = ""
    """What the stranger objects to: "day", "order" or "seals"."""


@dataclass(frozen=True)
class Proof(Animated, Exhibit):
    """The table and the player's hand. A letter's cursor position is (its index, 0)."""

    MIN_WIDTH: ClassVar[int] = 66
    TICKS: ClassVar[int] = 10

    cards: tuple[EvidenceCard, ...]
    speech: str

    def draw(self, room: RenderContext) -> Drawing:
        sketch, glyphs = Siege(room, max(12, room.height)), room.glyphs
        middle, top = room.width // 2, max(0, room.height - 16) * 2 // 3
        count = max(1, min(len(self.cards), (room.width - 2) // CARD_WIDTH))
        first = max(0, (room.cursor[0] if room.cursor else 0) - count + 1)
        left, hand = middle - count * CARD_WIDTH // 2, min(sketch.height - 4, top + 11)
        if top > 4:
            sketch.fortress((middle, top // 2 - 1), glyphs.city_large)
            for x in (middle - 26, middle + 26):
                sketch.sprite(x, top - 4, LARGE_TENT, "muted")
        self._stranger(sketch, top)
        sketch.put(left - 1, top + 7, glyphs.full * (count * CARD_WIDTH + 2), "gold")
        for y in range(top + 8, hand - 1):
            sketch.label(middle, y, (" " * (count * CARD_WIDTH - 8)).join([glyphs.wall * 2] * 2), "gold")
        if not any(card.on_table for card in self.cards):
            sketch.label(middle, top + 6, "lay two letters on the table", "muted")
        if hand > top + 8:
            some = f" ({first + 1}-{first + count} of {len(self.cards)})" if count < len(self.cards) else ""
            sketch.label(middle, hand - 1, f"your letters{some}", "muted")
        for column, card in enumerate(self.cards[first : first + count]):
            x, y = left + column * CARD_WIDTH + CARD_WIDTH // 2, top + 3 if card.on_table else hand
            _card(sketch, x, y, card, (first + column, 0))
        return sketch.drawing()

    def _stranger(self, sketch: Siege, y: int) -> None:
        x = max(5, sketch.width // 2 - 29)
        portrait(sketch, x, y, "stranger")
        speech = f"“{self.speech}”"[: round((len(self.speech) + 2) * self.progress)]
        for down, line in enumerate(wrap(spell(speech, sketch.glyphs), max(10, sketch.width - x - 7))):
            sketch.put(x + 6, y + down, line, "plain bold")

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())


def _card(sketch: Siege, x: int, y: int, card: EvidenceCard, at: Place) -> None:
    g, inner = sketch.glyphs, CARD_WIDTH - 4
    side = g.wall + " " * inner + g.wall
    frame = (
        g.hill_left + g.rule * inner + g.hill_right,
        side,
        side,
        g.slope_right + g.rule * inner + g.slope_left,
    )
    sketch.sprite(x, y, frame, "gold" if at == sketch.room.cursor else "muted")
    styles = {card.marked: "gold bold chosen"}
    sketch.label(x, y, f" {card.day} ", styles.get("day", "plain"))
    sketch.choice(x, y + 1, card.order, at, styles.get("order", "plain bold"))
    seals = f"{plural(len(card.seals), 'seal')}: {', '.join(card.seals)}"
    Label(seals, quantity(len(card.seals), "seal", in_words=True), styles.get("seals", "lie bold")).write(
        sketch, x, y + 2, inner
    )
    sketch.spots += [Spot(at, y + down, x - len(side) // 2, len(side)) for down in range(len(frame))]


def build_scene(snapshot: Snapshot, task: Prove) -> Scene:
    now: ProveState = snapshot.run.now
    rows = _rows(snapshot, task)
    picks = now.handed[-1] if now.proved else tuple(TICKS.index(row.value) for row in rows)
    cards = tuple(
        EvidenceCard(
            task.when(card), shown(card.written), tuple(map(task.protocol.name, card.signers)), bool(pick)
        )
        for card, pick in zip(task.cards, picks, strict=True)
    )
    accused = task.protocol.name(0)
    if now.proved:
        headline = f"The stranger is convinced: {accused} is a traitor."
        return scene_of(
            Proof(cards, "Two orders, one day, one seal. Treason!"), headline=headline, covers=("letters",)
        )
    choices = {(i, 0): row for i, row in enumerate(rows)}
    if picks not in now.handed:
        speech = f"{accused}, a traitor? Show me two letters that prove it."
        return scene_of(Proof(cards, speech, rows=choices), covers=("letters",))
    marked, cause = _objection(*(card for card in cards if card.on_table))
    cards = tuple(replace(card, marked=marked if card.on_table else "") for card in cards)
    return scene_of(Proof(cards, task.refutation(picks), rows=choices), cause=cause, covers=("letters",))


def _objection(one: EvidenceCard, other: EvidenceCard) -> tuple[str, str]:
    """The part of two letters that keeps them from being a proof, and a sentence about it."""
    first, second = one.seals[0], other.seals[0]
    if first != second:
        return "seals", f"One order is {first}'s and the other {second}'s, so they prove nothing."
    if one.order == other.order:
        return "order", f"Both letters say {one.order}, so a loyal general could have sealed them."
    if one.day == other.day:
        return "seals", f"{first}'s seal was stolen, so anybody could have written these letters."
    dates = f"{one.order} is from {one.day}, {other.order} from {other.day}"
    return "day", f"The dates give him an excuse: {dates}."


VIEW = TaskView(board, build_scene=build_scene)
