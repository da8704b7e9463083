"""Ben-Or: the votes that each general counts in one round, and the coin tosses."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from itertools import product
from typing import Any

from engine.model.day import FaultSchedule
from engine.model.events import Receive, Start
from engine.protocols.asynchronous.ben_or import TOSSING, UNSURE, BenOr, Vote
from levels.generals.tasks.day import FaultInjectionTask
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place, tone_of
from tui.view.draw.sketch import columns
from tui.view.generals.bands.chart_rows import Sheet, person
from tui.view.stage.presenter import Presenter, order_counts

COIN_FRAMES = ("( A )", " (|) ", "( R )", " (|) ")
TICKS = 12
_TITLES = {
    "First notes": "each general sends his plan",
    "Second notes": "he sends the plan that both counted notes name, or “unsure”",
}
_LINES, _WIDTH = 11, 22
"""The size of an inbox."""


@dataclass(frozen=True)
class Note:
    """A vote in a general's inbox. The general's own vote is not selectable.

    `turn` says when he sent his own second note, counting from 1. Notes arrive in that order unless delayed.
    """

    sender: str
    value: str
    counted: bool = True
    delayed: bool = False
    at: Place | None = None
    turn: int = 0


@dataclass(frozen=True)
class ReceivedVotes:
    """A general's votes in both phases, by sender. `after` is "" if a coin is tossed."""

    before: str
    phases: tuple[tuple[Note, ...], ...]
    after: str
    decides: bool

    @property
    def places(self) -> list[Place]:
        return [note.at for notes in self.phases for note in notes if note.at]

    @property
    def named(self) -> list[Note]:
        """The counted second notes that name a plan."""
        return [note for note in self.phases[1] if note.counted and note.value != UNSURE]

    @property
    def why(self) -> str:
        """What his plan for tomorrow comes from."""
        if self.decides:
            return "both notes name it"
        if not self.named:
            return "both notes are unsure"
        return f"from {self.named[0].sender}'s note" if self.named[0].sender else "from his own note"


@dataclass(frozen=True)
class Notes(Exhibit):
    """Another view of a `day`'s choices: every general's inbox and, once it is revealed, his result.

    `marked` is the general and the note that decided a failed try. With `repeating`, the goal is a day that
    ends as it began, so the result also shows how tomorrow starts.
    """

    day: Scene
    desks: tuple[ReceivedVotes, ...]
    tick: int | None = None
    revealed: bool = True
    marked: tuple[int, Note | None] | None = None
    repeating: bool = False

    def choices(self) -> Mapping[Place, Row]:
        return self.day.rows

    def detail_pane(self, cursor: Place | None) -> Body:
        """Only the forecast: the inboxes name each note."""
        rows = self.day.content.worlds[0].tables[-1].rows
        return Prose(tuple(Line(each.label) for each in rows if each.label))

    def start(self) -> Place | None:
        return (
            self.day.start()
            if self.day.first
            else next((at for desk in self.desks for at in desk.places if at in self.choices()), None)
        )

    def ticks(self, before: Exhibit | None) -> int:
        return TICKS if self.day.narration.headline else 0

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        return replace(self, tick=tick) if tick < self.ticks(before) - 1 else self

    def draw(self, room: RenderContext) -> Drawing:
        sheet, count = Sheet(replace(room, height=max(_LINES + self.revealed, room.height))), len(self.desks)
        lanes, column = columns(room.width, count), room.width // count
        cast = [
            person(p.name, tone_of(d.before))
            for p, d in zip(self.day.content.worlds[0].cast, self.desks, strict=True)
        ]
        y = sheet.people(cast, lanes, column, sheet.height - _LINES - self.repeating)
        gap = int(sheet.height - y >= _LINES + 3 + 2 * self.repeating)
        morning = y + gap
        for phase, (short, rule) in enumerate(_TITLES.items()):
            title = f"{short}: {rule}"
            y += gap
            sheet.heading(y, title if len(title) < room.width - 2 else short, "muted")
            for p, (desk, x) in enumerate(zip(self.desks, lanes, strict=True)):
                for index, note in enumerate(desk.phases[phase], 1):
                    self._note(sheet, p, note, x - min(column, _WIDTH) // 2, y + index, column >= _WIDTH)
            y += 1 + count
        y += gap
        sheet.heading(y, "Tonight", "muted")
        for p, (desk, x) in enumerate(zip(self.desks, lanes, strict=True)):
            text = f"{'decides' if desk.decides else 'plans'} {desk.after}" if desk.after else "tosses a coin"
            if self.tick is not None:
                text = COIN_FRAMES[(self.tick + p) % len(COIN_FRAMES)] if not desk.after else "?"
            marked = self.tick is None and self.marked is not None and self.marked[0] == p
            sheet.in_lane(x, y + 1, text if self.revealed else "?", "gold bold" if marked else "plain", column)
        if self.revealed and self.tick is None:
            self._draw_coin_outcomes(sheet, y + 2)
            if self.repeating:
                self._draw_tomorrow(sheet, lanes, morning, y + 2)
        return sheet.drawing()

    def _draw_tomorrow(self, sheet: Sheet, lanes: list[int], morning: int, y: int) -> None:
        """Show where the plans come from and what follows. A day that repeats loops back to its first line."""
        if y + 1 < sheet.height:
            for desk, x in zip(self.desks, lanes, strict=True):
                sheet.in_lane(x, y, desk.why, "muted", sheet.width // len(lanes) - 1)
            y += 1
        if any(desk.decides for desk in self.desks):
            sheet.heading(y, "Tomorrow: too late, a decision is final", "plain")
        elif len({desk.after for desk in self.desks}) == 1:
            sheet.heading(y, "Tomorrow: the plans match, so they decide whatever you delay", "plain")
        elif any(desk.after != desk.before for desk in self.desks):
            sheet.heading(y, "Tomorrow: other plans than today, so this day cannot repeat", "plain")
        else:
            sheet.heading(y, "Tomorrow: the same plans as this morning, so the day repeats", "gold bold")
            for line in range(morning, y + 1):
                sheet.stamp(0, line, "╭→" if line == morning else "╰" if line == y else "│", "gold bold")

    def _note(self, sheet: Sheet, reader: int, note: Note, x: int, y: int, wide: bool) -> None:
        tone = "plain" if note.counted else "muted"
        if self.tick is None and self.marked == (reader, note):
            tone = "gold bold"
            sheet.put(x, y, sheet.glyphs.cursor * 2, tone)
        x += 2 * wide
        at = note.at if note.at in self.choices() else None
        sheet.clip(x, y, note.sender or "own", tone, 4)
        sheet.button(x + 4, y, f"[{note.value:<7}]" if at else f" {note.value}", tone, at)
        fate = "late" if note.delayed else "counts" if note.counted else "unread"
        if note.turn:
            fate = f"{'sent ' if wide else ''}{('1st', '2nd', '3rd')[note.turn - 1]}"
        elif not (wide or note.delayed):
            fate = sheet.glyphs.check if note.counted else ""
        if self.tick is None or self.tick > y:
            sheet.put(x + 14, y, fate, "gold" if note.delayed else "loyal" if note.counted else "muted")

    def _draw_coin_outcomes(self, sheet: Sheet, y: int) -> None:
        """Show the generals' values after each possible outcome of the coin tosses."""
        throws = list(product(*(desk.after[:1] or "AR" for desk in self.desks)))
        if len(throws) == 1:
            return
        title = "Equally likely (✓ all agree): " if sheet.width >= 70 else ""
        sheet.stamp(1, y, title, "muted")
        for index, throw in enumerate(throws):
            x = len(title) + 1 + index * (6 if title else 5)
            for offset, order in enumerate(throw):
                sheet.put(x + offset, y, order, f"{tone_of(order)} bold")
            sheet.put(x + len(throw), y, sheet.glyphs.check if len(set(throw)) == 1 else "", "loyal")


def round_scene(
    task: FaultInjectionTask, day: FaultSchedule, drawn: Scene, revealed: bool = True
) -> Scene | None:
    """The scene for one round among three loyal generals with delays only; None for any other schedule."""
    machine = task.protocol.machine
    if not isinstance(machine, BenOr) or (machine.last, machine.processes) != (1, 3):
        return None
    if set(task.allowed) != {"delay"} or task.terms.couriers or day.run.now.traitors:
        return None
    desks = tuple(_desk(task, machine, day, p) for p in range(machine.processes))
    repeating = task.stage.goal.name == "cycle" and machine.coin in ("keep", "zero")
    notes, cause = Notes(drawn, desks, revealed=revealed, repeating=repeating), ""
    if drawn.narration.cause:
        notes, cause = _with_cause(notes, task)
    scene = scene_of(notes, headline=drawn.narration.headline, cause=cause, covers=drawn.covers)
    return replace(scene, option_texts=drawn.option_texts)


def _with_cause(scene: Notes, task: FaultInjectionTask) -> tuple[Notes, str]:
    """Point at the first general whose result spoils the goal."""
    goal = task.stage.goal.name
    for p, desk in sorted(enumerate(scene.desks), key=lambda each: not each[1].decides):
        if goal == "doubt" and desk.after:
            result = "needed no coin"
        elif goal == "cycle" and desk.after != desk.before:
            result = f"changed his plan to {desk.after}" if desk.after else "tossed a coin"
        elif not (goal == "cycle" and desk.decides):
            continue
        notes = desk.named
        if desk.decides:
            seen, result = f"two second notes that say {desk.after}", "decided"
        elif notes:
            seen = f"{notes[0].sender}'s" if notes[0].sender else "his own"
            seen += f" second note, {notes[0].value}"
        else:
            seen = "only “unsure” in the second notes"
        cause = f"{task.protocol.name(p)} counted {seen}, so he {result}."
        return replace(scene, marked=(p, notes[-1] if notes else None)), cause
    return scene, scene.day.narration.cause


def _desk(task: FaultInjectionTask, machine: BenOr, day: FaultSchedule, process: int) -> ReceivedVotes:
    """Replay a general's deliveries. A note is counted if it changes the state."""
    state, _ = machine.step(process, machine.begin(process), Start(task.protocol.inputs[process]))
    own = sorted({line.message.payload for line in day.lines if line.message.sender == process})
    senders = [*dict.fromkeys(line.message.sender for line in day.lines if line.message.payload.phase == 2)]
    phases = [
        [Note("", _value(vote), turn=senders.index(process) + 1 if vote.phase == 2 else 0)] for vote in own
    ]
    for line in sorted(day.lines, key=lambda line: (not line.step, line.step)):
        if line.message.receiver == process:
            vote, sender = line.message.payload, task.protocol.name(line.message.sender)
            after, _ = machine.step(process, state, Receive(line.message))
            note = Note(sender, _value(vote), after != state, line.fate == "late", (line.number, 0))
            phases[vote.phase - 1].append(note)
            state = after
    held = "" if state.phase == TOSSING else state.x.upper()
    return ReceivedVotes(
        _value(own[0]),
        tuple(tuple(sorted(notes, key=lambda note: note.sender)) for notes in phases),
        held,
        bool(state.decided),
    )


def _value(vote: Vote) -> str:
    return "unsure" if vote.value == UNSURE else vote.value.upper()


class BenOrPresenter(Presenter):
    roles = {"round": "round {}"}
    day_scene = staticmethod(round_scene)

    def facts(self, process: int, now: Any, spoken: bool = False) -> dict[str, str]:
        votes = self.machine.votes(now.states[process])
        return super().facts(process, now) | {"votes": f"{order_counts(votes, spoken)} {votes.count(UNSURE)}?"}
