"""The frames of a running cluster, and its board."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from engine.checker.live.cards import SO_FAR
from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import LiveProtocol
from engine.checker.live.script import storm
from engine.language.setup import CLIENT
from engine.model.cluster.moment import Moment
from engine.model.configuration import Owner
from engine.model.transitions import Model
from engine.util.cached import cache_by_identity
from levels.typed.live import AttackClock
from tui.view.draw.body import RenderContext
from tui.view.draw.code_lines import paragraph_lines
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Drawing, InkLine, Span
from tui.view.draw.sketch import Sketch, paste
from tui.view.typed.board.board import BoardExtras, Box, ProtocolBoard
from tui.view.typed.board.debugger import recording_of
from tui.view.typed.board.frame import Flight, Frame, Process, Status, service_deeds, shown_values
from tui.view.typed.board.network import MIN_HEIGHT, message_list
from tui.view.typed.board.survey import MAX_FRAMES, Survey
from tui.view.war_room import panels
from tui.view.war_room.details import Details
from tui.view.war_room.picture import ClusterPicture

_FRESH: Final = 40
"""For how many milliseconds a change is marked."""
_TALL: Final = 22


def _machine(model: Model) -> LiveProtocol:
    assert isinstance(model.machine, LiveProtocol)
    return model.machine


def frame_of(model: Model, moment: Moment, selected: int | None = None) -> Frame:
    machine = _machine(model)
    present = (at for at, name in enumerate(machine.names) if name not in machine.setup.away)
    flights = (
        Flight(
            e.sender,
            e.receiver,
            e.payload,
            moment.flights[e.serial].progress(moment.time),
            e.serial in moment.lost,
            e.serial,
        )
        for e in moment.now.wire
    )
    answered = frozenset(ticket for history in moment.now.noted for ticket in history.replies)
    ended = (each for _, each in reversed(moment.events) if each.kind in ("delivered", "captured"))
    arrived = (
        Flight(e.process, e.peer, e.payload, 1, e.kind == "captured") for e in ended if e.process != CLIENT
    )
    processes = tuple(_process(machine, moment, each) for each in present)
    return Frame(processes, tuple(flights), selected, answered, tuple(arrived))


def _process(machine: LiveProtocol, moment: Moment, number: int) -> Process:
    name, now = machine.names[number], moment.now
    role, recent = (
        machine.setup.cast[name],
        (each for each in moment.changes if each.time > moment.time - _FRESH),
    )
    earlier = next((each.before for each in recent if each.process == number), now.states[number])
    deeds = service_deeds(machine.program, role, number, next(iter(now.noted), None))
    values, before = (
        shown_values(machine.program, role, e.variables) | deeds for e in (now.states[number], earlier)
    )
    statuses: dict[Status, bool] = {
        "traitor": number in now.traitors,
        "crashed": number in now.crashed,
        "cut off": number not in max(moment.groups, key=len),
    }
    status: Status = next((each for each, applies in statuses.items() if applies), "")
    spans = (span for (owner, _), span in moment.timers.items() if owner == number)
    span = min(spans, key=lambda each: each.end, default=None)
    timer = None if span is None else 1 - span.progress(moment.time)
    return Process(number, name, role, values, before, status, moment.sides[number], timer)


def _survey(model: Model, moments: Sequence[Moment]) -> Survey:
    machine = _machine(model)
    starts = tuple(map(machine.begin, range(machine.processes)))
    first = replace(moments[0], now=replace(moments[0].now, states=starts))
    sample = first, *moments[:: 1 + len(moments) // MAX_FRAMES], moments[-1]
    frames = [frame_of(model, each) for each in sample]
    return Survey(machine.program, machine.setup, [each.variables for each in starts], frames)


@cache_by_identity(4)
def live_board(model: Model) -> ProtocolBoard:
    """The board for a live cluster. Its run has yet to happen, so a sample run with faults is surveyed."""
    clock = ProtocolClock(model, player=[Owner.of("traitor", each) for each in model.faults.traitors])
    return ProtocolBoard(_survey(model, storm(clock)))


@cache_by_identity(4)
def clock_board(clock: ProtocolClock) -> ProtocolBoard:
    """The board for a clock's recorded run, or else for a live one."""
    if isinstance(clock, AttackClock):
        return recording_of(clock.narrator).board()
    return ProtocolBoard(_survey(clock.model, clock.frames)) if clock.frames else live_board(clock.model)


def outcome_of(details: Details) -> list[Span]:
    """The texts of Outcome: the broken goals and the clients' latest results, or else what is left to do."""
    moment = details.moment
    broken = [(f"× {each.why}", "lie bold") for each in moment.violations if not moment.just_broken]
    clients = [(f"Ticket {each.text}. ", each.tone) for each in reversed(panels.writes(details))]
    if broken or clients:
        return [*broken, *clients]
    verdicts = () if moment.violations else _machine(details.model).final_verdicts(details.model, moment.now)
    unmet = [(f"{SO_FAR}{each.why}", "muted") for each in verdicts if not each.holds]
    return unmet[:1] or [(f"Goal: {details.goal}", "muted")]


def live_parts(
    details: Details, board: ProtocolBoard, frame: Frame, texts: Sequence[Span], lines: int, glyphs: Glyphs
) -> BoardExtras:
    """The panels Messages and Outcome of a running cluster, and the label of its round.

    Outcome shows `texts`, and is always `lines` tall, so that nothing moves.
    """

    def lower(width: int, height: int) -> list[Box]:
        listed = message_list(board.survey, frame, details.model.machine.message_text, width, height, glyphs)
        return [Box("Messages", width, listed)]

    round_ = max(each.round for each in details.states)
    label = "dawn" if round_ > _machine(details.model).setup.rounds else f"round {round_}"
    return BoardExtras(lower, MIN_HEIGHT, partial(steady_text, texts, lines, glyphs), label if round_ else "")


def steady_text(texts: Sequence[Span], lines: int, glyphs: Glyphs, width: int, _: int) -> list[InkLine]:
    """Wrap texts into exactly `lines` lines, dropping whole texts from the end if they do not fit."""
    spelled = [(spell(text, glyphs), style) for text, style in texts]
    while len(found := paragraph_lines(spelled, width)) > lines and spelled[1:]:
        spelled.pop()
    return [*found, *[()] * lines][:lines]


@dataclass(frozen=True)
class BoardPicture(ClusterPicture):
    """The picture of a cluster that runs a typed protocol. Of the inherited fields, it needs only the names."""

    details: Details = field(kw_only=True)
    board: ProtocolBoard | None = field(kw_only=True, default=None)

    def _board(self) -> ProtocolBoard:
        return self.board or live_board(self.details.model)

    def paint(self, sketch: Sketch) -> None:
        paste(sketch, self.whole_drawing(replace(sketch.room, height=sketch.height)), 0, 0)

    def whole_drawing(self, room: RenderContext) -> Drawing:
        details, is_tall = self.details, room.height >= _TALL
        frame = frame_of(details.model, details.moment, room.cursor[0] if room.cursor else None)
        parts = live_parts(details, self._board(), frame, outcome_of(details), 1 + is_tall, room.glyphs)
        parts = parts._replace(is_framed=is_tall)
        return self._board().draw(frame, parts, room.width, room.height, room.glyphs)

    def sentences(self) -> Iterator[str]:
        details = self.details
        if len(self.groups) > 1:
            yield f"The network is cut: {' | '.join(' '.join(details.named(each)) for each in self.groups)}."
        yield from self._board().in_words(frame_of(details.model, details.moment))
        yield from (f"Client: {each.text}" for each in panels.writes(details))
