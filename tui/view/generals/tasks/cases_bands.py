"""The board of an argument, if its case is a long chain of receipts."""

from levels.generals.arguments.chains import LongChain
from levels.generals.tasks.cases import Cases
from levels.key_text import KeyText
from levels.stage.snapshot import Snapshot
from tui.view.board.description import Columns, Fate
from tui.view.board.scene import Narration, Scene
from tui.view.generals.bands import army, gate


def build(snapshot: Snapshot, task: Cases, has_overview: bool) -> Scene | None:
    now = snapshot.run.now
    if not isinstance(case := task.case(now), LongChain):
        return None
    is_run = now.solved or (now.missed and snapshot.drafts == task.prefill(now))
    marks = now.given if is_run else task.marks(now, snapshot.drafts)
    taken = min(marks or (), default=len(case.letters))
    rows, switches = [], {}
    for at, number in enumerate(case.letters):
        fate: Fate = "lost" if at == taken else "unsent" if at > taken else "read" if is_run else "waits"
        rows.append(
            gate.letter_row(1 - number % 2, case.targets[at], fate, number, None if now.solved else (at, 0))
        )
        switches[at, 0] = army.switch(case.targets[at], 0, case.targets[at])
    needs = [f"marches if he gets {each}" for each in case.needs]
    return Scene(
        Columns((gate.world_of(case.names, needs, rows, case.marches(taken) if is_run else None, True),)),
        {} if now.solved else switches,
        first=None if now.solved else (min(marks or (), default=0), 0),
        unfinished="" if now.solved or snapshot.drafts else KeyText("Capture a letter first, with {cycle}."),
        is_run=is_run,
        narration=Narration(
            story=KeyText(f"Right. {case.lesson} Since your first try missed, {{act}} deals another chain.")
            if now.solved and not snapshot.over
            else case.lesson
            if now.solved
            else case.story,
            cause=task.answer(now) if is_run and not now.solved else "",
            headline=case.lesson if snapshot.over else "",
        ),
    )
