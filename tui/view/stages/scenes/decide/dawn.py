"""The scene in which a general decides, and dawn reveals who lied and who marches."""

from dataclasses import dataclass, replace
from typing import Any

from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.epistemic.obligations import duty
from engine.util.grammar import with_verb
from levels.given_names import given_name
from levels.phrases import format_sentence, join_names, number_word, shown, upper
from levels.stage.deeds import decision_text
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board
from tui.view.draw.body import Body, RenderContext, Row
from tui.view.draw.cells import cell_len
from tui.view.draw.drawing import Drawing, Line
from tui.view.draw.lines import Place, wrap
from tui.view.draw.prose import Prose
from tui.view.draw.scene import Scene
from tui.view.stages.panels.moves import decision
from tui.view.stages.panels.visibility import Visibility, decisions_of, run_visibility
from tui.view.stages.scenes.art import Siege
from tui.view.stages.scenes.decide.camps import Animated, Label, Map
from tui.view.stages.scenes.decide.reasons import Dawning
from tui.view.stages.scenes.decide.worlds import view
from tui.view.stages.scenes.sketch import paste

REPLACED_PANELS = ("decision", "field")
_ANOTHER = "another night with the same letters"


@dataclass(frozen=True)
class Decision(Animated, Scene):
    """The map, and below it the answers with their `question`."""

    map: Map
    notes: tuple[Line, ...] = ()
    revealed: bool = False
    counting: bool = False
    question: str = "At dawn you will"

    def draw(self, room: RenderContext) -> Drawing:
        if not self.rows:
            return self.map.draw(room, self.progress)
        framed, width = room.height >= 20, 5 if self.counting else 14
        lead = cell_len(self.question) + 2
        beside = lead + width * len(self.rows) <= room.width
        above = [] if beside else wrap(self.question, max(1, room.width))
        below = len(above) + (3 if framed else 1)
        picture = self.map.draw(replace(room, height=room.height - below), self.progress)
        sketch = Siege(room, len(picture.lines) + below)
        paste(sketch, picture, 0, 0)
        y, x = sketch.height - 1 - framed, (room.width + lead * beside - width * len(self.rows)) // 2
        for line, text in enumerate(above, len(picture.lines)):
            sketch.label(room.width // 2, line, text, "gold")
        if beside:
            sketch.write(x - lead, y, self.question, "gold")
        x += width // 2
        for at, row in self.rows.items():
            if framed:
                sketch.card(x, y - 1, width - 1 + self.counting, "", "gold" if at == room.cursor else "line")
            Label(shown(row.sets), at=at).write(sketch, x, y, width - 2)
            x += width
        return sketch.drawing()

    def detail_pane(self, cursor: Place | None) -> Body:
        row = self.rows.get(cursor) if cursor else None
        reason = (Line(f"{': '.join(row.cells)}."),) if row and any(row.cells[1:]) else ()
        return Prose((*reason, *self.notes))

    def jump(self, digit: int) -> Place | None:
        return next((at for at, row in self.rows.items() if row.sets == str(digit)), None)

    def ticks(self, before: Scene) -> int:
        return self.TICKS if self.revealed else 0


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    model = snapshot.model
    if not isinstance(model, Model) or not model.machine.has_commander or len(snapshot.part.seats) != 1:
        return None
    sight, general = run_visibility(snapshot, model), snapshot.part.seats[0]
    if [(choice.subject.kind, choice.subject.process) for choice in snapshot.batch] == [("decision", general)]:
        return night_scene(sight, general, option_rows(decision.panel(sight, "").body))
    if snapshot.run.over and general and sight.decided[general]:
        return dawn_scene(sight, general, snapshot.run, sight.decided[general])
    return None


def option_rows(body: Body) -> dict[Place, Row]:
    return {at: replace(row, at_once=True, act="decide") for at, row in body.choices().items()}


def night_scene(sight: Visibility, general: int, rows: dict[Place, Row]) -> Decision:
    return Decision(view(sight, general), rows=rows, covers=REPLACED_PANELS)


def dawn_scene(sight: Visibility, general: int, world: Run[Any], order: str, another: bool = False) -> Decision:
    """A world in which the general decides on `order`. If that is wrong, the scene has a cause.

    With `another`, it is presented as a different night with the same letters.
    """
    model = world.protocol
    decisions = {
        p: d for p, d in enumerate(decisions_of(model, world.now)) if d and (p or not sight.has_commander)
    }
    decisions[general] = order
    verb = "attacked" if order == ATTACK else "retreated"
    right = not duty(world, general).broken_by(order)
    falls = right and order == ATTACK
    if right:
        allies = [given_name(sight.name(p)) for p in decisions if p != general and decisions[p] == order]
        names = join_names(allies) if len(allies) < 3 else f"{number_word(len(allies))} others"
        company = f" with {names}" if allies else ""
        story = f"You {verb}{company}{', and the city fell' if falls else ' and saved your army'}."
    else:
        story = f"You {decision_text(model, world.now, general, order)}."
    traitors = [given_name(sight.name(p)) for p in sorted(world.now.traitors)]
    culprit = with_verb(traitors, "was the traitor", "were the traitors") if traitors else "Nobody lied"
    picture = replace(view(sight, general, world, decisions), city_falls=falls, title=story.removesuffix("."))
    picture = replace(picture, note=upper(_ANOTHER) if another else "")
    dawning = Dawning(sight, general, world, order)
    return Decision(
        dawning.marked(picture, general if right else dawning.witness),
        revealed=True,
        headline=f"{story} {culprit}.",
        cause="" if right else format_sentence((f"on {_ANOTHER}, " if another else "") + dawning.cause()),
        covers=REPLACED_PANELS,
    )
