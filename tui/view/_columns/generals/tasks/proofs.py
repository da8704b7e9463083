"""The boards on which the player builds a proof: a world like a fixed one, a rule for three, or three tents."""

from dataclasses import replace
from itertools import accumulate, pairwise

from levels.phrases import shown
from levels.tasks.judges._lookalike import LookalikeJudge, seen
from levels.tasks.judges._tents import TENTS, TentJudge
from levels.tasks.judges._worlds import WorldsJudge
from tui.view._columns.description import UNKNOWN, Cell, Columns, Letter, Message, Roof, World, outcome_table
from tui.view._columns.generals import army, controls, worlds
from tui.view._columns.names import name_of, renamed, renaming_for
from tui.view._columns.scene import ColumnScene
from tui.view._columns.worlds import compared
from tui.view.scenes.knobs import Draft


def build(draft: Draft) -> ColumnScene | None:
    """None for any other judge."""
    judge, (orders, rows) = draft.task.judge_, controls.of_plan(draft.dials)
    if isinstance(judge, WorldsJudge):
        three = worlds.three(draft.snapshot, judge.worlds(draft.setting), draft.submitted)
        board = Columns(three, orders if rows else (), side="below")
    elif isinstance(judge, LookalikeJudge):
        board = Columns(_two_worlds(draft, judge))
    elif isinstance(judge, TentJudge):
        is_won = draft.submitted and not draft.failed
        board = Columns(
            worlds.three(draft.snapshot, judge.worlds(draft.setting), True)
            if is_won
            else (_camp(draft, judge),)
        )
    else:
        return None
    rows = {at: replace(row, slides=False) for at, row in rows.items()}
    labels = renaming_for(draft.task.stage.scenario.machine.names)
    return ColumnScene(board, rows, is_run=draft.submitted, _labels=labels)


def _two_worlds(draft: Draft, judge: LookalikeJudge) -> tuple[World, ...]:
    """A loyal commander's letters are one control, since he tells everybody the same."""
    runs, victim = (judge.fixed_run, judge.baseline_run(draft.setting)), judge.world.victim
    names, places = runs[0].protocol.machine.names, [(each.place, 0) for each in draft.dials if each.open]
    links = dict(zip(judge.links[::-1], places[::-1], strict=False))
    links |= {(0, each): places[0] for each in range(1, len(names)) if len(places) > len(judge.links)}
    fixed = worlds.small_world(worlds.sight_of(draft.snapshot, runs[0]), True)
    own = worlds.small_world(worlds.sight_of(draft.snapshot, runs[1], is_mine=True), draft.submitted, links)
    views = [[renamed(each, renaming_for(names)) for each in seen(run, victim)] for run in runs]
    return compared((fixed, own), judge.world.title, name_of(names[victim]), views)


def _camp(draft: Draft, judge: TentJudge) -> World:
    """The men under their roofs. After a failure, the letter by which a loyal one gives the trick away."""
    tents, figures = judge.tents(draft.setting), army.at_night(draft.task.stage.scenario.machine)
    men, edges = [man for each in tents for man in each], pairwise(accumulate(map(len, tents), initial=0))
    roofs = (Roof(range(*ends), f"{name} tent") for name, ends in zip(TENTS, edges, strict=True))
    cast = [
        figures[man]._replace(control=Cell(draft.dials[man - 1].value, "gold", (man - 1, 0)) if man else None)
        for man in men
    ]
    rows = [Message(0, "order", tuple(Letter(at, "ATTACK", "waits") for at in range(1, len(men))))]
    cells = dict.fromkeys(range(len(men)), UNKNOWN)
    if draft.submitted:
        bribed = {man for each in tents for man in each[: judge.traitors]}
        cells = {
            at: Cell("for sale", "gold") if man in bribed else Cell("stays loyal", "plain bold")
            for at, man in enumerate(men)
        }
        if all(tents) and (clue := judge.worlds(draft.setting).giveaway()):
            sender, receiver = map(men.index, clue.route[:2])
            remarks = (f"if {figures[0].name} {'lies' if each == 1 else 'is loyal'}" for each in clue.worlds)
            letters = ((Letter(receiver, shown(each)),) for each in clue.orders)
            rows = [Message(sender, "note", *each) for each in zip(letters, remarks, strict=True)]
    return World(tuple(cast), tuple(rows), (outcome_table(cells),), roofs=tuple(e for e in roofs if e.columns))
