"""The view of the task "cluster": the war room's picture, with a button for each move."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from engine.model.cluster.moment import LEADER, Moment
from engine.protocols.raft.state import Server
from engine.util.grammar import quantity
from levels.phrases import format_sentence
from levels.stage.snapshot import Snapshot
from levels.war_room.game import property_statuses
from levels.war_room.task import Cluster, Picks
from levels.war_room.task_goals import ClusterProgress, election_text
from tui.view.board.letter_keys import option_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import MAX_EXHIBIT_TICKS, Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Drawing, InkLine, Line, Place, plain, width_of
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch
from tui.view.protocols.raft import RaftDetails, RaftSentence
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.war_room import panels
from tui.view.war_room.details import STORY_LENGTH
from tui.view.war_room.picture import ClusterPicture

_BAR, _LINES = 20, 12
_WHY = "Make this move, and watch how the servers react."


class _Logs(RaftDetails):
    def legend(self) -> str:
        """The examples are entries that the player can see."""
        entries = sorted({entry for state in self.states for entry in state.log})
        if not entries:
            return "If a server hears no leader before its timer runs out, it calls an election."
        (term, name), *others = entries
        second = "".join(f", {other.command} from term {other.term}" for other in others[:1])
        return f"{name} is from term {term}{second}. ( ): not known to be committed."


class _Timers(RaftDetails):
    """For a stage about elections: the table has each server's timer and vote in place of its log."""

    def legend(self) -> str:
        return "Time until each server calls an election, and its vote:"

    def row(self, process: int) -> InkLine:
        state, span = self.states[process], self.moment.timers.get((process, "election"))
        if span is None:
            return (("crashed" if process in self.moment.now.crashed else "leads", "muted"),)
        full = round(_BAR * (1 - span.progress(self.moment.time)))
        choice = "itself" if state.voted_for == process else self.model.name(state.voted_for or 0)
        term = max(each.term for each in self.states)
        vote = f"votes for {choice}" if state.term == term and state.voted_for is not None else "has not voted"
        if term:
            vote += f" in term {term}"
        left = f" {span.end - self.moment.time:>3} ms   "
        return (
            ("■" * full, "gold"),
            ("∙" * (_BAR - full), "line"),
            (left, "muted"),
            (vote, self.look(process).tone),
        )


def _shows_timers(task: Cluster) -> bool:
    return task.stage.goal.name == "leaderless"


def _details(task: Cluster, moment: Moment) -> RaftDetails:
    return (_Timers if _shows_timers(task) else _Logs)(task.model, moment)


def _failed_election(details: RaftDetails, up: Mapping[int, Server]) -> str:
    """How the election before the latest one ended, if all these servers took part and nobody won."""
    term, changes = max(state.term for state in up.values()), reversed(details.moment.changes)
    earlier = {**up, **{p: before for _, p, before, after in changes if p in up and after.term == term}}
    standing = {(state.role, state.term) for state in earlier.values()} - {("follower", term - 1)}
    return election_text(details.model, earlier) if standing == {("candidate", term - 1)} else ""


def _story(task: Cluster, details: RaftDetails, move: str) -> str:
    """A majority without a leader may be waiting for the player, so say how its election stands."""
    up = max(map(details.moment.running, details.moment.groups), key=len)
    if len(up) > len(details.states) / 2 and details.model.machine.current_leader(up) is None:
        return " ".join((*details.news()[-1:], format_sentence(election_text(details.model, up))))
    # Leave out heartbeats unless timers are the subject, and the need for a write that the player cannot make.
    idle = ([] if _shows_timers(task) else [RaftSentence.LEADS]) + (
        [] if task.clients else [RaftSentence.NEEDS_WRITE]
    )
    told = [each for each in (*details.news(), *details.situation()) if getattr(each, "kind", None) not in idle]
    kinds = [getattr(each, "kind", None) for each in told]
    if RaftSentence.WINS in kinds and task.terms.timeouts != () and (failed := _failed_election(details, up)):
        told[: kinds.index(RaftSentence.WINS)] = [f"An election fails. {format_sentence(failed)}"]
    while told[1:] and len(" ".join(told)) > STORY_LENGTH:
        told.pop()
    return " ".join(told) or f"You played “{move}”."


def _clients(task: Cluster, progress: ClusterProgress) -> InkLine:
    """What has become of each client's write, in a stage that is about those writes."""
    spans, states = list[tuple[str, str]](), progress.moment.now.states
    answered = {write.name for write in _details(task, progress.moment).writes() if write.status == "confirmed"}
    for client in task.clients.values() if task.terms.entries == "written" else ():
        entry, text, tone = dict(progress.writes).get(client), "no write yet", "muted"
        if entry in progress.entries("committed"):
            unaware = ", but no reply" if entry.command not in answered else ""
            text, tone = f"{entry.command} committed{unaware}", "loyal bold"
        elif entry and any(entry in state.log for state in states):
            text, tone = f"waiting for {entry.command}", "gold"
        elif entry:
            text, tone = f"{entry.command} is gone", "lie bold"
        name = "The leader" if client == LEADER else task.model.name(client)
        spans += (("    " if spans else "") + f"{name}'s client: ", "plain"), (text, tone)
    return tuple(spans)


def _picture(details: RaftDetails) -> ClusterPicture:
    """Only election timers are shown. S1's side is always on the left, so that a new cut moves few servers."""
    picture = ClusterPicture.of(details)
    nodes = tuple(node._replace(timer=None) if node.look.role == "leader" else node for node in picture.nodes)
    return replace(picture, nodes=nodes, groups=tuple(sorted(picture.groups)))


@dataclass(frozen=True)
class PokeExhibit(Exhibit):
    """`rows` has the moves that are possible now, by their index among all moves."""

    task: Cluster = field(compare=False)
    picks: Picks
    picture: ClusterPicture
    rows: tuple[tuple[int, Row], ...]
    clients: InkLine = ()

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): row for index, row in self.rows}

    def detail_pane(self, cursor: Place | None) -> Body:
        """Empty, because each button says what it does."""
        return Prose(())

    def draw(self, room: RenderContext) -> Drawing:
        lines: list[dict[int, str]] = []
        for index, move in enumerate(self.task.terms.moves if self.rows else ()):
            if not lines or sum(len(text) + 3 for text in (*lines[-1].values(), move)) > room.width:
                lines.append({})
            lines[-1][index] = move
        sketch = Sketch(room, max(_LINES + len(lines), room.height))
        height = max(_LINES, room.height - len(lines) - bool(lines or self.clients))
        self._draw_servers(sketch, height)
        if height < sketch.height - len(lines) and width_of(self.clients) <= room.width:
            sketch.spans((room.width - width_of(self.clients)) // 2, height, self.clients)
        for y, line in enumerate(lines, sketch.height - len(lines)):
            used = sum(len(move) + 2 for move in line.values())
            space = min(4, (room.width - used) // len(line))
            x = (room.width - used - space * (len(line) - 1)) // 2
            for index, move in line.items():
                middle, x = x + len(move) // 2 + 1, x + len(move) + 2 + space
                if (index, 0) in self.choices():
                    text = move if room.cursor == (index, 0) else f"[{move}]"
                    sketch.choice(middle, y, text, (index, 0), "network")
                else:
                    sketch.label(middle, y, move, "muted")
        return sketch.drawing()

    def _draw_servers(self, sketch: Sketch, height: int) -> None:
        """Timers are compared in the picture's table. A log is short here, so it goes below its server."""
        table, picture = _shows_timers(self.task), self.picture
        legend = picture.legend if len(picture.legend) <= sketch.width else ""
        # The servers cannot be selected, so they get a sketch of their own, without the cursor.
        ring = Sketch(replace(sketch.room, cursor=None), height if table else height - 1 - bool(legend))
        (picture if table else replace(picture, legend="")).paint(ring)
        for y, ink in enumerate(ring.lines()):
            sketch.spans(0, y, ink)
        if table:
            return
        sketch.centre(sketch.width // 2, height - 1, legend, "muted", tinted=False)
        for process, node in enumerate(picture.nodes):
            last = ring.drawing().spots_of((process, 0))[-1]
            row = node.row if plain(node.row) else (("empty log", "muted"),)
            log = tuple((spell(text, sketch.glyphs), style) for text, style in row)
            x = min(last.x + (last.width - width_of(log)) // 2, sketch.width - width_of(log))
            sketch.spans(max(0, x), last.y + 1, log)

    def ticks(self, before: Exhibit | None) -> int:
        moved = isinstance(before, PokeExhibit) and self.picks and before.picks == self.picks[:-1]
        return min(MAX_EXHIBIT_TICKS, len(self._film)) if moved else 0

    def frame(self, before: Exhibit | None, tick: int) -> Exhibit:
        last = self.ticks(before) - 1
        if tick >= last:
            return self
        moment = self._film[tick * (len(self._film) - 1) // last]
        clients = _clients(self.task, self.task.at(self.picks[:-1]).progress)
        return replace(self, picture=_picture(_details(self.task, moment)), clients=clients)

    @cached_property
    def _film(self) -> tuple[Moment, ...]:
        """The moments of the last turn. Time runs more slowly while messages are on their way."""
        task, film = self.task, list[Moment]()
        moment = task.at(self.picks[:-1]).progress.moment
        for text in task.script(self.picks):
            for after in task.moments(moment, text):
                if moment.now.wire and after.time > moment.time:
                    film += (
                        task.clock.run_until(moment, time) for time in range(moment.time + 2, after.time, 4)
                    )
                film.append(moment := after)
        return tuple(film)


def board(snapshot: Snapshot, task: Cluster) -> Board:
    if task.stage.goal.name in ("survival", "service") and not snapshot.part.words:
        # The scheduler is usually called the saboteur, but these goals help the cluster.
        snapshot = replace(snapshot, part=replace(snapshot.part, words="the operator"))
    scene = build_scene(snapshot, task)
    details = _details(task, snapshot.run.now.progress.moment)
    moves = Rows(
        (), tuple(scene.choices().values()), above=tuple(map(Line, ClusterPicture.of(details).sentences()))
    )
    messages = panels.messages(details)
    if isinstance(body := messages.body, Rows):
        # The war room can drop the selected message. Here, the list is only for reading.
        messages = replace(messages, body=replace(body, rows=tuple(replace(r, place=None) for r in body.rows)))
    pages = [
        Panel("cluster", "Cluster", moves, "main", "The servers, and the moves that you can make.", first=True),
        messages if details.moment.now.wire else None,
        panels.votes(details),
        panels.outcome(details, property_statuses(task.model, details.moment.now, over=False)),
        as_tab(goal.panel(snapshot, None)),
    ]
    left = f"{quantity(task.terms.turns - len(snapshot.run.now.picks), 'move')} left"
    return assemble_board(snapshot, None, pages, scene.narration.story or "Choose a move.", told=left)


def build_scene(snapshot: Snapshot, task: Cluster) -> Scene:
    now, over = snapshot.run.now, snapshot.run.over
    details = _details(task, now.progress.moment)
    labels = tuple(option.label for choice in snapshot.batch for option in choice.options)
    rows = tuple(
        (index, replace(option_row((move,), 0, "", labels, move, _WHY), at_once=True))
        for index, move in enumerate(task.terms.moves)
        if move in labels
    )
    judged = task.judge(now, over)
    why = format_sentence(judged.why) if over else ""
    story = ""
    if now.picks and not over:
        story = _story(
            task, replace(details, since=task.at(now.picks[:-1]).progress.moment.time), now.picks[-1]
        )
    cause = "" if judged.reached else why
    parts = task, now.picks, _picture(details), rows, _clients(task, now.progress)
    return scene_of(PokeExhibit(*parts), headline=why, cause=cause, story=story, covers=("cluster",))


VIEW = TaskView(board, build_scene=build_scene)
