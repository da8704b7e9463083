"""The view of the task "accuse": each tent shows its letters and gets a verdict."""

from dataclasses import dataclass, replace
from typing import ClassVar

from engine.util.grammar import join_names, number_word, with_verb
from levels.generals.tasks.accuse import MARKS, Accuse, AccuseState
from levels.key_text import KeyText
from levels.phrases import format_sentence, shown
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.generals.exhibits.camps import (
    Animated,
    CampMap,
    Label,
    LabelledCamp,
    legend,
    nameplate,
    testimony,
)
from tui.view.generals.panels import decision
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import dealt_run_visibility

PAIRS_HELP = "Two letters that cannot both be true: one of the two writers is a traitor."
MARKS_HELP = "What your letters prove about each general: that he is a traitor, that he is loyal, or neither."
DAWN_HELP = "Why your earlier verdicts were rejected."
NO_VERDICT_STATUS = KeyText("What do your letters prove? {Cycle} marks a general, {act} submits.")
_STYLES = {"traitor": "lie", "loyal": "loyal", "cannot tell": "network", "": "plain"}


def board(snapshot: Snapshot, task: Accuse) -> Board:
    now: AccuseState = snapshot.run.now
    viewers = frozenset((task.general,))
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, viewers)
    letters = decision.letters_panel(sight, task.general)
    panels = [
        letters and replace(letters, asks=""),
        _pairs(task) if snapshot.forecast or now.right else None,
        _verdicts(snapshot, task),
        as_tab(goal.panel(snapshot, None)),
        Panel("dawn", "Objections", _objections(task, now), "more", DAWN_HELP),
    ]
    return assemble_board(snapshot, sight, panels, task.answer(now) or NO_VERDICT_STATUS)


def _pairs(task: Accuse) -> Panel:
    lines = tuple(Line(found.sentence(task.protocol, "you")) for found in task.contradictions)
    body = Prose(lines or (Line("No two letters contradict each other."),))
    return Panel("pairs", "Contradictions", body, "more", PAIRS_HELP)


def _verdict_rows(snapshot: Snapshot, task: Accuse) -> tuple[Row, ...]:
    open_ = bool(snapshot.batch)
    rows = []
    for place, p in enumerate(task.others):
        mark = snapshot.drafts.get(place, "") if open_ else MARKS[task.right[place]]
        name = task.protocol.name(p)
        question = f"{name}: do your letters prove that he is a traitor, or that he is loyal?"
        why = f"{name}: {mark}." if mark else question
        rows.append(choice_row((name, mark or "unmarked"), place, mark, MARKS, why, open_))
    return tuple(rows)


def _verdicts(snapshot: Snapshot, task: Accuse) -> Panel:
    limit = Line(f"At most {number_word(task.most)} of them lie{'s' if task.most == 1 else ''}.", "muted")
    body = Rows((), _verdict_rows(snapshot, task), (limit,))
    return Panel("marks", "What you can prove", body, "side", MARKS_HELP, first=True)


def _objections(task: Accuse, now: AccuseState) -> Prose:
    if not now.handed:
        return Prose((Line(KeyText("If {act} submits a wrong verdict, you will see why here."), "muted"),))
    return Prose(
        tuple(Line(format_sentence(task.refutation(picks)) or "No objection.") for picks in now.handed)
    )


@dataclass(frozen=True)
class Accusation(Animated, Exhibit):
    """The map of verdicts. A general's cursor position is (process, 0)."""

    TICKS: ClassVar[int] = 10

    map: CampMap
    evidence: tuple[Prose, ...]

    def draw(self, room: RenderContext) -> Drawing:
        return self.map.draw(room, self.progress)

    def detail_pane(self, cursor: Place | None) -> Body:
        return self.evidence[cursor[0]] if cursor and self.evidence else Prose(())

    def numbered(self, digit: int) -> Place | None:
        return (digit, 0) if (digit, 0) in self.rows else None

    def ticks(self, before: Exhibit | None) -> int:
        return self.TICKS if not self.rows else 0


def build_scene(snapshot: Snapshot, task: Accuse) -> Scene:
    now: AccuseState = snapshot.run.now
    sight = dealt_run_visibility(snapshot, task.dealt, task.general, frozenset((task.general,)))
    rows = dict(zip(task.others, _verdict_rows(snapshot, task), strict=True))
    # An objection is shown only as long as the marks are those that it refutes.
    picks = tuple(MARKS.index(row.value) for row in rows.values() if row.value in MARKS)
    objection = task.objection_to(picks) if now.handed[-1:] == (picks,) else None
    wrong, world = objection or (None, frozenset(task.dealt.now.traitors) if now.right else None)
    camps = []
    for p in sight.processes:
        name = sight.name(p)
        if p not in rows:
            camps.append(LabelledCamp((nameplate(name, you=True),), "gold"))
            continue
        mark, plate, style = rows[p].value, nameplate(name), _STYLES[rows[p].value]
        verdict = Label(mark or "unmarked", style=f"{style} bold", at=(p, 0), marked=p == wrong)
        if now.right:
            verdict = Label(f"you said: {mark}", mark, "muted")
        if world is not None:
            role = "traitor" if p in world else "loyal"
            style = _STYLES[role]
            plate = Label(f"{plate.text}, {role}", f"{name}, {role}", f"{style} bold", shortest=name)
        camps.append(LabelledCamp((plate, verdict, *testimony(sight, task.general, p)), style))
    card = legend(sight, task.general) if world is None else _lies(task, world, now.right)
    return scene_of(
        Accusation(
            CampMap(
                tuple(camps), card=card, note="One story that fits your letters" if objection and world else ""
            ),
            tuple(_evidence(task, p) for p in sight.processes if snapshot.forecast),
            rows={} if now.right else {(p, 0): row for p, row in rows.items()},
        ),
        headline=_headline(task) if now.right else "",
        cause=task.refutation(picks) if objection else "",
        covers=("marks",),
    )


def _lies(task: Accuse, traitors: frozenset[int], real: bool) -> tuple[Label, ...]:
    """How these traitors account for each contradiction."""
    name, lies = task.protocol.name, []
    for found in task.contradictions:
        speaker = name(found.path[-1])
        if found.teller < 0:
            lies.append(f"{speaker} kept silent")
        elif found.suspects <= traitors:
            lies.append(f"{speaker} or {name(found.teller)} lied")
        elif found.teller in traitors:
            lies.append(f"{name(found.teller)} misquoted {speaker}")
        else:
            lies.append(f"{speaker} told {name(found.teller)} {shown(found.told)}")
    title = Label("What happened:" if real else "It all fits if:", style="gold")
    return (title, *(Label(lie, late=real) for lie in lies or ["nobody lied"]))


def _evidence(task: Accuse, general: int) -> Prose:
    """With the forecast, the generals whose letters contradict this one's."""
    pairs = [found.suspects for found in task.contradictions if general in found.suspects]
    rivals = join_names([task.protocol.name(p) for p in sorted(set[int]().union(*pairs) - {general})])
    text = "kept silent" if {general} in pairs else f"contradicts {rivals or 'nobody'}"
    return Prose((Line(f"{task.protocol.name(general)} {text}."),))


def _headline(task: Accuse) -> str:
    traitors = [task.protocol.name(p) for p in sorted(task.dealt.now.traitors)]
    if not traitors:
        return "Nobody lied."
    truth = with_verb(traitors, "was the traitor", "were the traitors")
    if task.proved == traitors:
        return f"{truth}, and your letters prove it."
    if task.proved:
        return f"{truth}, but your letters expose only {join_names(task.proved)}."
    return f"{truth}, but your letters cannot prove it."


VIEW = TaskView(board, build_scene=build_scene)
