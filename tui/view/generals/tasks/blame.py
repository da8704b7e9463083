"""The view of the task "blame": the traitor's letters, and whom each lieutenant would suspect."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any, ClassVar

from engine.model.configuration import Configuration
from engine.model.orders import ORDERS
from engine.model.run import Run
from engine.oracle.epistemic.nearest_worlds import possible_worlds
from engine.oracle.epistemic.possible_traitors import contradictions, received_orders
from engine.util.grammar import join_names
from levels.generals.tasks.blame import Blame
from levels.phrases import initial, order_of, shown
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place, Tone
from tui.view.draw.rows import Rows
from tui.view.generals.exhibits.camps import (
    TRAITOR,
    Animated,
    CampMap,
    CampRoad,
    Label,
    LabelledCamp,
    TwoWorlds,
    by_order,
    nameplate,
    quote,
    view,
)
from tui.view.generals.panels import log, outbox, timeline
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.side_by_side import messages_by_key
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import Visibility, dealt_run_visibility

HELP = "What a loyal lieutenant will hear if you send these letters, and whom he will suspect."
ALL_HELP = (
    "One row for each loyal lieutenant: his order from C, what each of the others says C ordered, and whom "
    "he will suspect if you send these letters."
)
REPLACED_PANELS = ("dispatches", "field")
_ALL_WORLDS = 100
"""More than the number of worlds that the largest army of this task has."""


def _preview(snapshot: Snapshot, task: Blame) -> tuple[Visibility, Run[Configuration]]:
    """What the player sees, and the run that results from the drafts if there are no further lies."""
    run = task.at(snapshot.run.now)
    ahead = run.then(*picks_of(snapshot.batch, snapshot.drafts)).finish_honestly()
    played = replace(snapshot, model=task.protocol, run=run)
    blank = ("",) * task.protocol.machine.processes
    return Visibility(played, task.protocol, run, ahead, tuple(sorted(task.seats)), None, blank, blank), ahead


def board(snapshot: Snapshot, task: Blame) -> Board:
    sight, ahead = _preview(snapshot, task)
    panels = [
        outbox.panel(sight, votes=False),
        *(_lieutenants(task, ahead) if snapshot.forecast or snapshot.run.over else ()),
        as_tab(goal.panel(snapshot, None)),
        timeline.map_panel(sight),
        timeline.timeline_panel(sight),
        log.panel(sight),
    ]
    return assemble_board(
        snapshot, sight, panels, outbox.status(sight), closing="suspects" if _too_many_lieutenants(task) else ""
    )


def _too_many_lieutenants(task: Blame) -> bool:
    return task.protocol.machine.processes > 3


def _lieutenants(task: Blame, run: Run[Configuration]) -> Sequence[Panel]:
    """One panel for each loyal lieutenant, or a single table."""
    loyal = task.loyal(run)
    if not _too_many_lieutenants(task):
        return [_suspicion_panel(task, run, p) for p in loyal]
    name, everybody = task.protocol.name, range(task.protocol.machine.processes)
    rows = []
    for general in loyal:
        said = {path[-1]: initial(order) for path, order in received_orders(run, general).items()}
        rows.append(Row((name(general), *(said.get(p, "·") for p in everybody), task.suspects(run, general))))
    columns = ("", *(name(p) for p in everybody), "possible liars")
    return [Panel("suspects", "What they hear", Rows(columns, tuple(rows)), "side", ALL_HELP)]


def _suspicion_panel(task: Blame, run: Run[Configuration], general: int) -> Panel:
    name = task.protocol.name
    lines = []
    for path, order in received_orders(run, general).items():
        word = shown(order)
        said = "nothing" if not order else f"“C told me {word}”" if len(path) > 1 else word
        lines.append(Line(f"{name(path[-1])} says   {said}"))
    lines.append(_suspects(task, run, general))
    return Panel(f"suspects-of-{general}", f"{name(general)} suspects", Prose(tuple(lines)), "side", HELP)


def _suspects(task: Blame, run: Run[Configuration], general: int) -> Line:
    tone: Tone = "loyal" if task.hides_from(run, general) else "lie"
    return Line(f"possible liar   {task.suspects(run, general)}", tone)


@dataclass(frozen=True)
class Framing(Animated, Exhibit):
    """The map of the player's letters. A letter's cursor position is (receiver, sender)."""

    TICKS: ClassVar[int] = 10

    map: CampMap
    readers: tuple[Prose, ...]

    def draw(self, room: RenderContext) -> Drawing:
        return self.map.draw(room, self.progress)

    def detail_pane(self, cursor: Place | None) -> Body:
        return self.readers[cursor[0]] if cursor and self.readers else Prose(())

    def numbered(self, digit: int) -> Place | None:
        return next((at for at in self.rows if at[0] == digit), None)


def build_scene(snapshot: Snapshot, task: Blame) -> Scene:
    run, name = task.at(snapshot.run.now), task.protocol.name
    exposed = next((p for p in task.loyal(run) if not task.hides_from(run, p)), None) if run.over else None
    headline = f"{join_names([name(p) for p in task.loyal(run)])} cannot tell who lied."
    if run.over and exposed is None and (twins := _indistinguishable_worlds(snapshot, task, run)):
        return scene_of(twins, headline=headline, covers=REPLACED_PANELS)
    sight, ahead = _preview(snapshot, task)
    by_place = {row.place: row for row in outbox.panel(sight, votes=False).body.choices().values()}
    rows = {(c.subject.receiver, c.subject.process): by_place[place] for place, c in enumerate(snapshot.batch)}
    letters = {at: _draft(task, at, row) for at, row in rows.items()}
    triangle, judged = not _too_many_lieutenants(task), run.over or snapshot.forecast
    camps = []
    for p in sight.processes:
        labels = [nameplate(name(p), p in task.seats)]
        if p in task.seats:
            labels.append(replace(TRAITOR, late=False))
            labels += (letters[at] for at in rows if at[1] == p and not triangle)
        elif p == 0:
            labels.append(Label("commander", style="muted"))
        elif not judged and (triangle or not run.picks):
            labels.append(Label("lieutenant", style="muted"))
        else:
            heard = received_orders(ahead if judged else run, p)
            labels += [replace(each, late=True) for each in by_order({name(q[-1]): heard[q] for q in heard})]
            labels += [replace(_suspicion(task, ahead, p), marked=p == exposed)] if judged else []
        camps.append(LabelledCamp(tuple(labels), "gold" if p in task.seats else "loyal"))
    roads = [CampRoad(at[1], at[0], letter, "gold") for at, letter in letters.items() if triangle]
    roads += _sent_roads(task, run)
    more = len(ahead.picks) > len(run.picks) + len(rows)
    caveat = (
        (Line("This preview assumes no more lies, but you can lie again next round.", "muted"),) if more else ()
    )
    writers = join_names([name(p) for p in sorted({at[1] for at in rows})])
    cause = "" if exposed is None else f"{name(exposed)} {task.why(run, exposed)}."
    return scene_of(
        Framing(
            CampMap(tuple(camps), tuple(roads)),
            tuple(Prose((*_reader(task, ahead, p), *caveat)) for p in sight.processes if snapshot.forecast),
            rows=rows,
        ),
        headline=cause or (headline if run.over else ""),
        cause=cause,
        story=f"The orders have arrived. As {writers}, tell the others what C told you: the truth, or a lie."
        if run.picks and rows
        else "",
        covers=REPLACED_PANELS,
    )


def _draft(task: Blame, at: Place, row: Row) -> Label:
    """A letter that the player is writing. With three generals it lies on its road."""
    value = shown(row.value)
    text = "no letter" if row.value not in ORDERS else f"“C told me {value}”" if at[1] else f"“{value}”"
    to = f"to {task.protocol.name(at[0])}: " if _too_many_lieutenants(task) else ""
    shortest = f"{task.protocol.name(at[0])} {value}" if to else value
    return Label(to + text, to + (value if row.value in ORDERS else text), at=at, shortest=shortest)


def _sent_roads(task: Blame, run: Run[Any]) -> list[CampRoad]:
    """The letters sent so far. With three generals, those of the commander and the player are shown."""
    roads = []
    for (round_, sender, to, _, _), (payload, _, _) in messages_by_key(run).items():
        if run.over or round_ < run.now.round:
            visible = sender in (0, *task.seats) and not _too_many_lieutenants(task)
            label = quote(task.protocol, [payload]) if visible else None
            roads.append(CampRoad(sender, to, label, letter=initial(order_of(payload)), visible=visible))
    return roads


def _suspicion(task: Blame, run: Run[Any], general: int) -> Label:
    if task.hides_from(run, general):
        alibi = next(group for group in task.minimal_suspects(run)[general] if not group & task.seats)
        names = join_names([task.protocol.name(p) for p in sorted(alibi)])
        return Label(f"could blame {names}", "fooled", "loyal", late=True)
    if contradictions(received_orders(run, general)):
        return Label("knows you lied", "knows", "lie", late=True)
    return Label("sees no lie", late=True)


def _reader(task: Blame, run: Run[Any], general: int) -> tuple[Line, ...]:
    """The forecast for the receiver of a letter."""
    if general not in task.loyal(run):
        return ()
    verdict = (
        f"suspects {task.suspects(run, general)}" if task.hides_from(run, general) else task.why(run, general)
    )
    return (Line(f"As it stands, {task.protocol.name(general)} {verdict}."),)


def _indistinguishable_worlds(snapshot: Snapshot, task: Blame, run: Run[Any]) -> TwoWorlds | None:
    """The real world, beside one in which the generals whom the first loyal lieutenant suspects lied."""
    general = next(iter(task.loyal(run)), 0)
    worlds = possible_worlds(run, general, _ALL_WORLDS, most=len(task.seats)).found if general else ()
    twin = next((world for world in worlds if task.seats.isdisjoint(world.traitors)), None)
    if twin is None:
        return None
    sight = replace(dealt_run_visibility(snapshot, run, general, None), seats=tuple(task.seats))
    name = task.protocol.name(general)
    return TwoWorlds(
        replace(view(sight, general, run), title="What happened"),
        replace(view(sight, general, twin.end), title=f"What {name} cannot rule out"),
        f"{name} holds the same letters in both worlds.",
    )


VIEW = TaskView(board, build_scene=build_scene)
