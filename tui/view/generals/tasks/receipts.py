"""The view of the task "receipts": the two camps, and below them the chain of letters."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final

from engine.util.grammar import quantity
from levels.generals.tasks.receipts import ChainState, Receipts
from levels.phrases import format_sentence
from levels.stage.snapshot import Snapshot
from tui.view.board.key_action import KeyAction
from tui.view.board.letter_keys import FAULT_KEYS, KEY_HELP, option_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.generals.bands.chart_rows import Sheet
from tui.view.generals.exhibits import valley
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

_TICKS: Final = 12
_HELP: Final = "The letters of the plan. Each is sent only if the one before has arrived."
_LINES: Final = 5


@dataclass(frozen=True)
class ReceiptsExhibit(Exhibit):
    """`dawn` runs from 0 to 1 while the armies march."""

    task: Receipts
    now: ChainState
    rows: tuple[Row, ...]
    dawn: float = 1.0

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.rows)}

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())

    def start(self) -> Place | None:
        """Stay on a refused answer. Otherwise always start at the first letter."""
        if not self.rows:
            return None
        if self.now.mistake is not None:
            return self.now.mistake, 0
        return (0 if self.task.asks_who(self.now) else min(1, self.now.letters)), 0

    @property
    def _calling_off(self) -> str:
        return f"{self.task.names[0]} calls off the attack"

    def links(self) -> Iterator[tuple[int, str, str, str]]:
        """The number, text, note and style of each letter. In a proof, the order comes first, as number 0."""
        task, now = self.task, self.now
        for number in range(1, now.letters + 1) if task.adding else range(task.depth + 1):
            words = "March at dawn" if number == 1 else f"Got letter {number - 1}"
            text = f"{number} “{words}”" if number else f"{task.names[0]} wants to attack"
            if task.adding and any(task.marching(now, number)):
                yield number, text, "WEAK", "lie bold"
            elif task.adding:
                yield number, text, "if lost, both stay", "loyal"
            elif number == 0 and (now.letters < 0 or (now.letters == 0 and now.removing)):
                yield number, self._calling_off, "", "lie bold"
            elif number > now.letters:
                yield number, text, "not needed", "muted"
            elif number == now.letters and now.removing:
                yield number, text, "captured", "lie bold"
            else:
                yield number, text, "", "network"

    def _camps(self) -> list[valley.HillCamp]:
        task, now = self.task, self.now
        if task.adding:
            marching = task.marching(now, now.letters)
        elif now.letters < 0:
            marching = (False, True)
        else:
            return [valley.HillCamp(name, "?" if now.removing else "must march") for name in task.names]
        return [valley.HillCamp(name, marches=each) for name, each in zip(task.names, marching, strict=True)]

    def draw(self, room: RenderContext) -> Drawing:
        sheet = Sheet(room, _LINES + 8)
        gap = 2 if sheet.height >= 3 * _LINES + 9 else 1
        top = sheet.height - gap * _LINES - 1
        valley.paint(sheet, top, self._camps(), self.dawn)
        left, right = valley.summits(sheet.width)
        middle, asks_who = sheet.width // 2, self.task.asks_who(self.now)
        for line, (number, text, note, style) in enumerate(self.links()):
            y = top + gap * (line + 1) - 1
            if number:
                shaft = ("∙" if style == "muted" else "─") * (right - left)
                sheet.stamp(left, y, f"{shaft}→" if number % 2 else f"←{shaft}", style)
            if style == "lie bold" and number:
                sheet.stamp(right if number % 2 else left, y, "×", style)
            if not asks_who and number < len(self.rows):
                _button(sheet, middle, y, text if number else self._calling_off, number)
            else:
                sheet.centre(middle, y, f" {text}{': ' if note else ''}{note} ", style, tinted=False)
        if self.rows:
            question = _question(self.task, self.now)
            if asks_who and len(question) > right - left - len(self.task.names[0]) - 4:
                question = "Who cannot tell?"  # It stands between the two buttons.
            sheet.centre(middle, sheet.height - 1, question, "gold bold")
        if self.rows and asks_who:
            for general, x in enumerate((left, right)):
                _button(sheet, x, sheet.height - 1, self.task.names[general], general)
        return sheet.drawing()

    def ticks(self, before: Exhibit | None) -> int:
        changed = isinstance(before, ReceiptsExhibit) and before.now.letters != self.now.letters
        return _TICKS if changed and (self.task.adding or not self.rows) else 0

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        return replace(self, dawn=(tick + 1) / _TICKS)


def _button(sheet: Sheet, x: int, y: int, text: str, index: int) -> None:
    sheet.button(max(0, x - len(text) // 2 - 1), y, f"[{text}]", "plain", (index, 0))


def _question(task: Receipts, now: ChainState) -> str:
    if task.adding:
        return f"Who sends a receipt for letter {now.letters}?"
    if now.removing:
        return "Who cannot tell that it was lost?" if now.letters else "Who cannot tell that it is off?"
    if now.letters:
        return "Capture a letter whose writer will never learn that it was lost."
    return f"No letter is left. What if {task.names[0]} changes his mind?"


def _story(task: Receipts, now: ChainState) -> str:
    """What the last right answer has shown; "" at the start."""
    if now.removing:
        change = f"letter {now.letters} is captured" if now.letters else f"{task.names[0]} calls it off"
        return f"Suppose that {change}. A general who sees no difference must act as before."
    if now.letters == task.depth or now.letters < 0:
        return ""
    if task.adding:
        return f"Letter {now.letters - 1} is safe now. But {task.attack(now)}."
    lost = now.letters + 1
    (unaware,) = task.unaware(ChainState(lost), lost)
    left = f"after only {quantity(now.letters, 'letter')}" if now.letters else "even if no letter arrives"
    return (
        f"{task.names[unaware]} cannot tell, so he still marches. Nobody marches alone, so "
        f"{task.names[1 - unaware]} must too. You have proved that both march {left}."
    )


def build_scene(snapshot: Snapshot, task: Receipts) -> Scene:
    now: ChainState = snapshot.run.now
    labels = snapshot.batch[0].labels if snapshot.batch else ()
    rows = []
    for index, label in enumerate(labels):
        keys = ((FAULT_KEYS["capture"], label),) if index and not task.asks_who(now) else ()
        row = option_row((label,), 0, snapshot.drafts.get(0, ""), labels, label, format_sentence(label))
        rows.append(replace(row, at_once=True, keys=keys))
    headline = format_sentence(snapshot.why) if snapshot.over else ""
    story = _story(task, now)
    return scene_of(
        ReceiptsExhibit(task, now, tuple(rows)),
        story=story,
        cause=task.answer(now),
        headline=headline,
        covers=("chain",),
    )


def letter_keys(now: ChainState, task: Receipts) -> tuple[KeyAction, ...]:
    if task.asks_who(now) or now.letters < 1:
        return ()
    return (KeyAction(FAULT_KEYS["capture"], "", "capture", by_row=True, help=KEY_HELP["capture"]),)


def board(snapshot: Snapshot, task: Receipts) -> Board:
    picture = build_scene(snapshot, task).exhibit
    assert isinstance(picture, ReceiptsExhibit)
    facts = []
    for number, text, note, _ in picture.links():
        route = f"To {task.names[number % 2]}, letter " if number else ""
        facts.append(f"{route}{text}{': ' if note else ''}{note}.")
    if picture.rows:
        facts.append(_question(task, picture.now))
    letters = Rows((), picture.rows, above=tuple(map(Line, facts)))
    panels = [
        Panel("chain", "The plan", letters, "main", _HELP, first=True),
        as_tab(goal.panel(snapshot, None)),
    ]
    return assemble_board(snapshot, None, panels, "Choose an answer.")


VIEW = TaskView(board, build_scene=build_scene, letter_keys=letter_keys)
