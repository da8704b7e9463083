"""The view of the task "dawn": the general's letters and decision, and the worlds revealed so far."""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial

from engine.oracle.epistemic.worlds import PossibleWorld
from engine.util.grammar import with_verb
from levels.generals.tasks.dawn import Dawn, DawnState
from levels.phrases import format_sentence, shown
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Prose
from tui.view.draw.chronicle import Event
from tui.view.draw.lines import Line
from tui.view.draw.pair import Pair
from tui.view.draw.rows import Rows
from tui.view.generals.panels import decision, log, timeline, votes
from tui.view.generals.tasks import dawn_bands
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.side_by_side import side_by_side
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import Visibility, dealt_run_visibility

HELP = (
    "The worlds that you saw at dawn, letter by letter. = marks what looks the same to you in both, and "
    "grey lines are hidden from you."
)
HELP_ALONE = (
    "After you decide, the game looks for a world that fits all your letters and makes your decision wrong."
    " If there is one, you see it at dawn."
)
_HELP_COUNT = "Count the votes for your decision. Your own order is a vote, too."
ALONE = "Pick the order that is right no matter who lied."
ANY_DECISION = "Attack or retreat? At dawn you will see who lied."


def board(snapshot: Snapshot, task: Dawn) -> Board:
    now: DawnState = snapshot.run.now
    decided = now.decided[-1] if snapshot.over and now.decided else ""
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)), decided)
    night = f"{len(now.decided) + (not snapshot.over)} of {task.nights}"
    facts = (("night", night), ("default", shown(sight.default(task.general))))
    if question := task.question(now):
        asking = [
            p and (replace(p, title="Your count", help=_HELP_COUNT) if p.id == "decision" else p)
            for p in _panels_without_votes(snapshot, task, sight)
        ]
        return assemble_board(snapshot, sight, asking, question)
    if task.safe:
        clock = f"try {len(now.decided) + (not snapshot.over)}" if now.decided else ""
        return assemble_board(
            snapshot, sight, _panels_without_votes(snapshot, task, sight), _status(task, now), clock=clock
        )
    met = f"worlds seen {len(task.met(now))} of {task.enough}"
    assemble = partial(assemble_board, snapshot, sight, told=met, clock=f"try {night}", closing="worlds")
    voted = votes.own(sight, task.general)
    if voted is None:
        # Without votes there is no argument for either decision, and the worlds are too long to fit beside it.
        return assemble(_panels_without_votes(snapshot, task, sight), _status(task, now))
    panels = [
        decision.letters_panel(sight, task.general),
        voted,
        decision.notes_panel(sight),
        _decision(task, now, sight),
        as_tab(goal.panel(snapshot, sight, facts)),
        panel(task, now),
        timeline.map_panel(sight),
        timeline.timeline_panel(sight),
        log.panel(sight, _nights(task, now)),
    ]
    status = ANY_DECISION
    if now.decided and not snapshot.drafts:
        status = revealed(task, now.decided[-1], now.met[-1])
        if now.met.count(now.met[-1]) > 1 and not snapshot.over:
            status = f"Same decision, same world. {status}"
        if not snapshot.over:
            status += " Decide again."
        # Focus the world that was just revealed.
        panels = [p and replace(p, first=p.id == "worlds") for p in panels]
    return assemble(panels, status)


def _panels_without_votes(snapshot: Snapshot, task: Dawn, sight: Visibility) -> list[Panel | None]:
    """The panels without votes and reasons, which would give away the answer for the goal "safe"."""
    now: DawnState = snapshot.run.now
    lines = [Line(text) for text in _revealed_worlds(task, now)]
    dawn = Prose(tuple(lines) or (Line(ALONE, "muted"),))
    return [
        decision.letters_panel(sight, task.general),
        _decision(task, now, sight),
        as_tab(goal.panel(snapshot, sight)),
        Panel("dawn", "Dawn", dawn, "low", HELP_ALONE),
        panel(task, now),
        timeline.map_panel(sight),
        log.panel(sight, _nights(task, now)),
    ]


def _revealed_worlds(task: Dawn, now: DawnState) -> list[str]:
    return [revealed(task, order, index) for order, index in zip(now.decided, now.met, strict=True)]


def _status(task: Dawn, now: DawnState) -> str:
    return _revealed_worlds(task, now)[-1] if now.met else ALONE if task.safe else ANY_DECISION


def _decision(task: Dawn, now: DawnState, sight: Visibility) -> Panel:
    """The decision panel. It gives a reason for each option only if the board also shows the votes."""
    if not task.safe and not task.question(now) and votes.own(sight, task.general) is not None:
        return decision.panel(sight, ANY_DECISION)
    full = decision.panel(sight, task.question(now) or ALONE)
    assert isinstance(full.body, Rows)
    rows = tuple(replace(row, cells=row.cells[:1]) for row in full.body.rows)
    asked = (Line(task.question(now)),) if task.question(now) else ()
    return replace(full, body=replace(full.body, rows=rows, above=asked))


def _nights(task: Dawn, now: DawnState) -> Iterable[Event]:
    for number, (order, index) in enumerate(zip(now.decided, now.met, strict=True), 1):
        yield Event(f"{'try' if task.safe else 'night'} {number}", f"You chose {shown(order)}.", True)
        yield Event(f"dawn {number}", revealed(task, order, index), True)


def panel(dawn: Dawn, now: DawnState) -> Panel:
    met = dawn.met(now)
    if not met:
        text = "After dawn, this page shows every letter that was sent."
        return Panel("worlds", "Worlds", Prose((Line(text, "muted"),)), "more", HELP)
    title = "Worlds" if dawn.safe else f"Worlds seen: {len(met)} of {dawn.enough}"
    return Panel("worlds", title, pair(dawn, now), "more", HELP, news="second-world" if met[1:] else "")


def pair(dawn: Dawn, now: DawnState) -> Pair:
    """The first two worlds side by side. The second is empty until it is revealed."""
    met = dawn.met(now)
    name = dawn.protocol.name(dawn.general)
    left = met[0]
    right = met[1] if len(met) > 1 else None
    lines = side_by_side(dawn.protocol, dawn.general, left.run, None if right is None else right.run)
    below = [
        Line(f"Night {night}, you chose {shown(order)}: {_verdict(dawn, order, index)}")
        for night, (order, index) in enumerate(zip(now.decided, now.met, strict=True), 1)
        if index >= 0 and index not in now.met[: night - 1]
    ]
    if right is not None:
        below.append(Line("You chose first. Until then, either world was possible.", "gold"))
    return Pair(name, _title(dawn, left), _title(dawn, right), lines, tuple(below))


def _title(dawn: Dawn, world: PossibleWorld | None) -> str:
    if world is None:
        return "another world"
    traitors = [dawn.protocol.name(p) for p in world.traitors]
    if not traitors:
        return f"nobody lies, order {shown(world.order)}"
    return with_verb(traitors, "is the traitor", "are the traitors")


def _verdict(dawn: Dawn, order: str, index: int) -> str:
    return format_sentence(dawn.worlds[index].verdict(dawn.general, order).why)


def revealed(dawn: Dawn, order: str, index: int) -> str:
    """Describe the world revealed after a decision. `index` is -1 if there was none."""
    if index < 0:
        return "That is right no matter who lied."
    return f"Dawn: {_title(dawn, dawn.worlds[index])}. {_verdict(dawn, order, index)}"


VIEW = TaskView(board, build_bands=dawn_bands.build)
