"""The two generals' scene: each letter passes the city gate, where it can be captured."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from engine.model.orders import ATTACK
from engine.model.transitions import Model
from levels.option_text import option_text
from levels.stage.snapshot import Snapshot
from tui.view.accounts.letters import ARRIVED, CAPTURED, GATE, LOST, LetterGroup, letters, titles
from tui.view.draw.body import Body, RenderContext, Row
from tui.view.draw.cells import cell_len
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.lines import Place
from tui.view.draw.prose import Prose
from tui.view.draw.scene import Scene
from tui.view.presenters import presenter_of
from tui.view.stages.panels.moves import pending
from tui.view.stages.panels.visibility import run_visibility
from tui.view.stages.scenes.hills import causes, plan, valley
from tui.view.stages.scenes.hills.valley import Camp
from tui.view.stages.scenes.sketch import Sketch

_TONES: Final = {ARRIVED: "loyal", CAPTURED: "lie", LOST: "lie", GATE: "gold"}
_RIDE, _LAST_RIDE, _DAWN = 8, 4, 10
"""Animation lengths in ticks: the letters travel, and after the last ones the armies march."""


@dataclass(frozen=True)
class Gate(Scene):
    """The valley, with the letters on the road below it.

    Attributes:
        rows, answers: the pending choices, and the value of each in words.
        forecast: the outcome of the drafts, if the player may know.
        riding: during an animation, the letters on the road and the progress of each.
        marked: the letters that decided a failed try. They stay on the road, as captured ones do otherwise.
    """

    camps: tuple[Camp, ...]
    city: str | None
    letters: tuple[LetterGroup, ...]
    rows: tuple[Row, ...]
    answers: tuple[str, ...]
    forecast: str
    riding: tuple[tuple[LetterGroup, float], ...] = ()
    dawn: float = 1.0
    read_only: bool = False
    marked: tuple[LetterGroup, ...] = ()

    @property
    def waiting(self) -> list[LetterGroup]:
        """The message group of each row; empty if the choices are not about messages."""
        at = {letter.place: letter for letter in self.letters if letter.state == GATE}
        return [at[row.place] for row in self.rows] if all(row.place in at for row in self.rows) else []

    def draw(self, room: RenderContext) -> Drawing:
        height = max(10, room.height)
        sheet = Sketch(room, height)
        threads, gap = plan.threads(self.letters, room.width) if height > 10 else [], int(height >= 20)
        lines = height - 3 - 2 * gap - (len(threads) + 1 if threads else 2)
        valley.paint(sheet, lines, self.camps, self.dawn, self.city)
        west, east = valley.summits(room.width)
        sheet.stamp(west, lines + 1, "∙ " * ((east - west) // 2 + 1), "line")
        drawn: list[LetterGroup] = []
        if self.rows and not self.waiting and not self.riding:
            sheet.buttons(lines + 1, ["  ".join(row.cells) for row in self.rows])
        else:
            drawn = self._draw_road(sheet, lines + 1)
        if threads:
            plan.paint(sheet, lines + 3 + gap, threads, [camp.name for camp in self.camps], _TONES)
        else:
            self._draw_lists(sheet, lines + 3 + gap, {letter.name for letter in drawn})
        return sheet.drawing()

    def _draw_road(self, sheet: Sketch, y: int) -> list[LetterGroup]:
        """Draw the letters on the road as cards, and return those that fit."""
        waiting = [] if self.riding else self.waiting
        resting = waiting or self.marked or [letter for letter in self.letters if letter.state == CAPTURED]
        cards = self.riding or [(letter, letter.fraction_travelled) for letter in resting]
        heads, size = self._headings([letter for letter, _ in cards], sheet.width)
        centres = sheet.spread(len(cards), size + 6)
        reach = max(0, sheet.width - 2 - len(centres) * (size + 6))
        for index, x in centres.items():
            letter, progress = cards[index]
            x += round(reach * (0.5 - progress if letter.sender else progress - 0.5))
            stopped = letter.state in (CAPTURED, LOST) and progress == 0.5
            at, foot, tone = None, f" {letter.state} " if stopped else "", "lie" if stopped else "plain"
            if waiting:
                at, row = (index, 0), self.rows[index]
                here, stopped = sheet.room.cursor == at and not self.read_only, row.value != row.options[0]
                foot = f"‹{self.answers[index]}›" if here else f" {self.answers[index]} "
                tone = "lie" if stopped else "gold" if here and sheet.room.lit else "muted"
            elif not (self.riding or stopped):
                foot, tone = f" {letter.fate} ", "gold"
            sheet.centre(x, y - 1, f"╭{heads[index]:─^{size}}╮", tone, size + 2, at=at)
            sheet.centre(x, y, f"│{' ' * size}│", tone, at=at)
            sheet.centre(x, y, letter.words, "plain bold", size, tinted=False)
            sheet.centre(x, y + 1, f"╰{foot:─^{size}}╯", tone, at=at)
            arrow = " ×" if stopped else "━→"
            if letter.sender:
                sheet.stamp(x - size // 2 - 3, y, arrow[::-1].replace("→", "←"), f"{tone} bold")
            else:
                sheet.stamp(x + size // 2 + 2, y, arrow, f"{tone} bold")
        return [cards[index][0] for index in centres]

    def _headings(self, cards: Sequence[LetterGroup], width: int) -> tuple[list[str], int]:
        """The heading of each card, and their width. The word “letter” is left out if they would not fit."""
        for names in ([each.title for each in cards], [each.name for each in cards]):
            receivers = (self.camps[1 - each.sender].name for each in cards)
            heads = [f" {name} to {receiver} " for name, receiver in zip(names, receivers, strict=True)]
            texts = [*heads, *(each.words for each in cards)]
            size = min(34, max([16, *(cell_len(text) + 2 for text in texts)])) | 1
            if len(cards) * (size + 6) <= width:
                break
        return heads, size

    def _draw_lists(self, sheet: Sketch, y: int, drawn: set[str]) -> None:
        """List the other letters by their fate, on a line for each receiver. The earlier letter comes first."""
        senders = dict.fromkeys(letter.sender for letter in self.letters if letter.name not in drawn)
        for line, sender in enumerate(senders, y):
            fates: dict[str, list[LetterGroup]] = {}
            for letter in self.letters:
                if letter.sender == sender and letter.name not in drawn:
                    fates.setdefault(letter.fate, []).append(letter)
            more = any(
                each.sender == sender and each.name in drawn and each.fate in fates for each in self.letters
            )
            parts = [(f"{'Also to' if more else 'To'} {self.camps[1 - sender].name}:", "muted")]
            for at, (fate, group) in enumerate(fates.items()):
                # Beside the drawer, leave out what does not fit, rather than cut a word.
                free = sheet.width - sum(cell_len(each) for each, _ in parts)
                wordings = (f" {titles(group, noun=noun)} {fate}" for noun in (not at, False))
                if fitting := [each for each in wordings if cell_len(each) <= free]:
                    parts.append((f"{fitting[0]},", _TONES.get(fate, "muted")))
            if not parts[1:]:
                continue
            x = max(0, (sheet.width - sum(cell_len(text) for text, _ in parts)) // 2)
            for text, tone in parts:
                sheet.write(x, line, text.rstrip(",") if text == parts[-1][0] else text, tone)
                x += cell_len(text)

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.rows)}

    def step(self, cursor: Place, dx: int, dy: int) -> Place | None:
        """The letters wait in one row, which may be wider than the screen."""
        return (cursor[0] + dx, 0) if dx and 0 <= cursor[0] + dx < len(self.rows) else None

    def detail_pane(self, cursor: Place | None) -> Body:
        if cursor is None or not self.waiting:
            return super().detail_pane(cursor)
        return Prose((Line(self.forecast),) if self.forecast else ())

    def ticks(self, before: Scene) -> int:
        if any(camp.marches is not None for camp in self.camps):
            return _LAST_RIDE + _DAWN
        return _RIDE + 1 if isinstance(before, Gate) and before.letters != self.letters else 0

    def frame(self, before: Scene, tick: int) -> Scene:
        ticks = self.ticks(before)
        ride = _LAST_RIDE if ticks > _RIDE + 1 else _RIDE
        if tick >= ride:
            return replace(self, dawn=(tick + 1 - ride) / (ticks - ride))
        old = {letter.name: letter for letter in before.letters} if isinstance(before, Gate) else {}
        moved = [
            letter for letter in self.letters if letter.fraction_travelled and letter != old.get(letter.name)
        ]
        rounds = sorted({letter.round for letter in moved})
        if not rounds or not isinstance(before, Gate):
            return replace(self, dawn=0)
        leg = tick * len(rounds) // ride
        part = min(1, (tick + 1) * len(rounds) / ride - leg)
        starts = [
            (new, old[new.name].fraction_travelled if new.name in old else 0)
            for new in moved
            if new.round == rounds[leg]
        ]
        riding = tuple((letter, start + (letter.fraction_travelled - start) * part) for letter, start in starts)
        return replace(self if leg else before, riding=riding, dawn=0)


def build(snapshot: Snapshot, model: Model) -> Gate | None:
    """The scene of two generals, or of a remote call whose letters the player can capture."""
    armies, presenter = model.machine.diagram == "valley", presenter_of(model.machine)
    if not armies and not (presenter.gated and snapshot.part.role == "city"):
        return None
    sight = run_visibility(snapshot, model)
    groups, names = tuple(letters(sight)), [sight.name(p) for p in (0, 1)]
    ended = snapshot.over or snapshot.run.over
    camps = tuple(
        Camp(
            names[p] + (" (you)" if p in sight.seats else ""),
            presenter.camp(sight, p, groups) if sight.viewers is None or p in sight.viewers else "?",
            order == ATTACK if armies and ended and order else None,
            valley.TENTS if armies else valley.HOUSE,
        )
        for p, order in enumerate(sight.decided)
    )
    rows, answers = [], []
    for row in pending.panel(sight).body.choices().values():
        if row.place is not None:
            # A dispatch needs a draft, so enter first drafts the answer that the letter shows.
            untouched = bool(sight.gate) and not snapshot.drafts
            rows.append(replace(row, at_once=True, act="confirm") if untouched else row)
            answers.append(option_text(model, snapshot.batch[row.place], row.value))
    dawn = valley.outcome(names, [o == ATTACK for o in sight.leaning]) if armies and all(sight.leaning) else ""
    headline = (presenter.ending(sight) or (dawn if all(sight.decided) else "")) if ended else ""
    failed = snapshot.run.over and snapshot.goal is not None and not snapshot.holds
    cause, marked = causes.explain(sight, groups) if failed else ("", ())
    return Gate(
        camps,
        ("you" if snapshot.part.role == "city" else "") if armies else None,
        groups,
        tuple(rows),
        tuple(answers),
        dawn and f"As it stands, {dawn}",
        read_only="set" not in snapshot.moves,
        marked=tuple(marked),
        headline=headline,
        cause=(cause or headline) if failed else "",
        covers=("field", "dispatches", "decision"),
    )
