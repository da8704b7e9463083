"""The view of the task "inbox": a friend's letters on the map, with the two answers below it."""

from dataclasses import dataclass, replace

from engine.util.grammar import number_word
from levels.generals.inbox import Inbox
from levels.key_text import KeyText
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import option_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import paste
from tui.view.generals.exhibits.camps import CampMap, Label, view
from tui.view.generals.exhibits.siege import Siege
from tui.view.generals.panels import decision as received_letters
from tui.view.generals.panels.review import review_lines
from tui.view.stage.assemble import assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import dealt_run_visibility

ANSWER_HELP = KeyText(
    "What you do, and who lied. {letter-attack} or {letter-retreat} decides; "
    "{pointing}the arrows choose the liar. {Act} submits both answers. You get one try."
)
ANSWERS_HELP = "Your answers, what the letters prove, and why."


def board(snapshot: Snapshot, task: Inbox) -> Board:
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    if not snapshot.batch:
        review = Prose(tuple(review_lines(task.answered(snapshot.run.now))))
        last = Panel("answers", "Your answers", review, "low", ANSWERS_HELP, first=True)
        return assemble_board(snapshot, sight, [received_letters.letters_panel(sight, task.general), last], "")
    answer = Panel("answer", "Your answer", _answer(snapshot, task), "low", ANSWER_HELP, first=True)
    missing = len(snapshot.batch) - len(snapshot.drafts)
    status = "Decide, and name a liar." if missing else "Submit when you are sure: you get one try."
    letters = received_letters.letters_panel(sight, task.general)
    return assemble_board(snapshot, sight, [letters and replace(letters, asks=""), answer], status)


def _answer(snapshot: Snapshot, task: Inbox) -> Rows:
    decision, liar = snapshot.batch
    selected = snapshot.drafts.get(0, "")
    labels = decision.labels
    rows = [option_row((shown(each),), 0, selected, labels, each) for each in labels]
    named = snapshot.drafts.get(1, "")
    options = liar.labels
    rows.append(Row(("The liar", named or "?"), place=1, value=named, shows=1, options=options, state="open"))
    most, of = number_word(task.given.most), number_word(task.given.generals)
    limit = Line(f"At most {most} of the {of} lie{'s' if task.given.most == 1 else ''}.", "muted")
    return Rows((), tuple(rows), (limit,))


@dataclass(frozen=True)
class FriendsLetters(Exhibit):
    map: CampMap
    answers: tuple[Row, ...]

    def choices(self) -> dict[Place, Row]:
        return {(index, 0): row for index, row in enumerate(self.answers)}

    def draw(self, room: RenderContext) -> Drawing:
        picture = self.map.draw(replace(room, height=room.height - 2 * bool(self.answers)))
        top, x = len(picture.lines), room.width // 2
        sketch = Siege(room, top + 2 * bool(self.answers))
        paste(sketch, picture, 0, 0)
        for at, row in self.choices().items():
            if row.sets:
                text = shown(row.sets) + (f" {room.glyphs.check}" if row.chosen else "")
                Label(text, at=at).write(sketch, x + 13 * at[0], top, room.width)
            else:
                Label(row.value or "choose", at=at).write(sketch, x + 6, top + 1, room.width)
        for y, question in enumerate(("At dawn you will", "Who lied?"), top):
            sketch.write(x - 8 - len(question), y, question, "gold")
        return sketch.drawing()


def build_scene(snapshot: Snapshot, task: Inbox) -> Scene:
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    rows = _answer(snapshot, task).rows if snapshot.batch else ()
    return scene_of(FriendsLetters(view(sight, task.general), rows), covers=("answer",))


VIEW = TaskView(board, build_scene=build_scene)
