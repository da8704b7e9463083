"""The view of the task "ballots": a lane for each general, with the notes of one ballot."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final

from engine.model.orders import ORDERS
from engine.util.grammar import join_names
from levels.generals.tasks.ballots import Ballots, Phase, Picks
from levels.phrases import format_sentence, initial, shown
from levels.stage.snapshot import Snapshot
from tui.view.board.key_action import KeyAction
from tui.view.board.letter_keys import FAULT_KEYS, KEY_HELP, choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import colour, columns
from tui.view.generals.bands.chart_rows import Sheet, person
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

_HELP: Final = "The notes of this ballot. Each general counts their own, and the first to arrive."
_LINES: Final = 12
"""The lines below the names."""
_EXPLAINED_BALLOTS: Final = 2
"""With more ballots, their line has no room for a legend."""


@dataclass(frozen=True)
class BallotExhibit(Exhibit):
    """`now` is what has been delivered, and `drafted` is the open phase, or () once the stage is over."""

    task: Ballots
    now: Picks
    drafted: Picks
    rows: tuple[Row, ...]

    def choices(self) -> Mapping[Place, Row]:
        return {(general, 0): row for general, row in enumerate(self.rows)}

    def detail_pane(self, cursor: Place | None) -> Body:
        return Prose(())

    @property
    def _newest(self) -> Phase:
        """The open phase, or the last one that was delivered."""
        return self.task.phase((self.now + self.drafted)[: -len(self.task.names)])

    def _phases(self) -> Iterator[tuple[Phase, Picks, Phase]]:
        """The phases of the newest ballot, each with its picks and the phase that they lead to."""
        picks, size = self.now + self.drafted, len(self.task.names)
        first = max(0, len(picks) - 1) // (2 * size) * (2 * size)
        for start in range(first, len(picks), size):
            end = start + size
            yield self.task.phase(picks[:start]), picks[start:end], self.task.phase(picks[:end])

    def draw(self, room: RenderContext) -> Drawing:
        sheet, names = Sheet(room, _LINES + 1), self.task.names
        lanes, width = columns(sheet.width, len(names)), sheet.width // len(names)
        cast = [person(name, colour(p)) for p, name in enumerate(names)]
        top = sheet.people(cast, lanes, width, 2 * (sheet.height - _LINES - 1))
        gap = min(2, (sheet.height - top - _LINES) // 3)
        for index, title in enumerate(_titles(self._newest)):
            sheet.heading(top + (5 + gap) * index, title, "muted")
        if not self._newest.second:
            waiting = "Next, each general tells the others what they are sure of."
            sheet.in_lane(sheet.width // 2, top + 7 + gap, waiting, "muted", sheet.width)
        for phase, picks, after in self._phases():
            y = top + (5 + gap) * phase.second + 1
            is_open = bool(self.rows) and phase == self.task.phase(self.now)
            for p, lane in enumerate(lanes):
                x = max(0, lane - 11)
                sheet.clip(x, y, f"own    {shown(phase.notes[p])}", "plain", width)
                for index, sender in enumerate(phase.senders(p)):
                    line, note = y + 1 + index, f"{shown(phase.notes[sender]):7}"
                    if index == picks[p]:
                        sheet.clip(x, line, f"{names[sender]:7.6}{note}  later", "muted", width)
                        continue
                    sheet.clip(x, line, f"{names[sender]:7.6}{note}  first", "plain", width)
                    if is_open:
                        sheet.button(x + 6, line, f"[{note}]", "plain", (p, 0))
                result = _preview(after, p) if is_open else _result(after, p)
                sheet.clip(x, y + 3, f"→ {result}", "plain bold", width)
        y = top + 10 + 2 * gap
        bivalent = len(self.task.possible(self.now)) > 1
        sheet.heading(y, self.outlook(), "gold bold" if bivalent else "plain bold")
        sheet.in_lane(sheet.width // 2, y + 1, self.history(), "plain", sheet.width)
        return sheet.drawing()

    def outlook(self) -> str:
        possible = self.task.possible(self.now)
        orders = join_names([shown(order) for order in ORDERS if order in possible])
        if self.rows:
            return f"Still possible before you deliver: {orders}"
        return f"Still possible: {orders}" if len(possible) > 1 else f"Still possible: only {orders}"

    def history(self) -> str:
        plans = [f"{each.ballot}: {''.join(map(initial, each.notes))}" for each in self.task.ballots(self.now)]
        if len(plans) > _EXPLAINED_BALLOTS:
            return f"Plans in ballot {' → '.join(plans)}"
        legend = ", ".join(f"{initial(order)} is {shown(order)}" for order in ORDERS)
        return f"Each general's plan in ballot {' → '.join(plans)} ({legend})"

    def facts(self) -> Iterator[str]:
        """What the picture shows, for plain mode."""
        names = self.task.names
        for phase, picks, after in self._phases():
            yield f"{_titles(phase)[phase.second]}."
            for p, name in enumerate(names):
                first = phase.senders(p)[1 - picks[p]]
                counted = f"{shown(phase.notes[p])} (own) and {shown(phase.notes[first])} ({names[first]})"
                yield f"{name} counts {counted}: {_result(after, p)}."
        if not self._newest.second:
            yield f"{_titles(self._newest)[1]}."
        yield f"{self.history()}."
        yield f"{self.outlook()}."


def _titles(phase: Phase) -> tuple[str, str]:
    return (
        f"Ballot {phase.ballot}, first notes: whoever counts two equal plans is sure",
        f"Second notes: follow a sure note, or else plan {shown(phase.default)}. Two sure notes decide",
    )


def _result(after: Phase, general: int) -> str:
    note = after.notes[general]
    if not after.second:
        return f"plans {shown(note)}"
    return f"sure of {shown(note)}" if note in ORDERS else "unsure"


def _preview(after: Phase, general: int) -> str:
    """The result of notes that are not delivered yet."""
    note = after.notes[general]
    if not after.second:
        return f"would plan {shown(note)}"
    return f"would be sure: {shown(note)}" if note in ORDERS else "would be unsure"


def _cause(task: Ballots, now: Picks) -> str:
    """Why one decision is out of reach."""
    phase, (order,) = task.phase(now), task.possible(now)
    left = f"Only {shown(order)} is still possible"
    if not phase.second and len(set(phase.notes)) == 1:
        return f"{left}: everybody plans it."
    if not phase.second:
        return f"{left}: nobody can become sure of the other plan, and the default is now {shown(order)}."
    if order in phase.notes:
        return f"{left}: two are sure of it, so everybody will count a sure note."
    return f"{left}: nobody is sure, so everybody will plan it."


def build_scene(snapshot: Snapshot, task: Ballots) -> Scene:
    now: Picks = snapshot.run.now
    if snapshot.run.over:
        why = _cause(task, now) if len(task.possible(now)) == 1 else format_sentence(snapshot.why)
        return scene_of(
            BallotExhibit(task, now, (), ()),
            headline=why,
            cause="" if snapshot.holds else why,
            covers=("ballot",),
        )
    drafted, rows = task.drafted(now, snapshot.drafts), []
    for p, choice in enumerate(task.batch(now)):
        label = choice.labels[drafted[p]]
        row = choice_row((choice.subject.text, label), p, label, choice.labels, "The other note arrives first.")
        rows.append(replace(row, verb="swap"))
    story = "Both decisions are still possible. Which notes are late next?" if now else ""
    return scene_of(BallotExhibit(task, now, drafted, tuple(rows)), story=story, covers=("ballot",))


def letter_keys(now: Picks, task: Ballots) -> tuple[KeyAction, ...]:
    return (KeyAction(FAULT_KEYS["delay"], "", "delay", help=KEY_HELP["delay"]),)


def board(snapshot: Snapshot, task: Ballots) -> Board:
    picture = build_scene(snapshot, task).exhibit
    assert isinstance(picture, BallotExhibit)
    notes = Rows((), picture.rows, above=tuple(map(Line, picture.facts())))
    panels = [Panel("ballot", "Notes", notes, "main", _HELP, first=True), as_tab(goal.panel(snapshot, None))]
    return assemble_board(snapshot, None, panels, "Choose which notes are late.")


VIEW = TaskView(board, build_scene=build_scene, letter_keys=letter_keys)
