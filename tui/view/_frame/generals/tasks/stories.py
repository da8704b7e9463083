"""The frame for the judge "stories": the traitors' letters, beside the table of the selected lieutenant."""

from dataclasses import replace

from engine.ballot import Ballot
from levels.phrases import shown
from levels.tasks._stories import loyal_lieutenants, story_links
from tui.view._frame.cells import Beside, Cell, Cells
from tui.view._frame.description import Frame, Letter, Pane, World
from tui.view._frame.generals import army, messages, orders, outcome, votes
from tui.view._frame.generals.scene import FramedScene
from tui.view.boards.visibility import Visibility, full_visibility
from tui.view.panels.body import Row
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.knobs import Draft

_HOME, _ALL = (0, 0), (1, 0)
"""The positions of the dial that sends generals home, and of the row for all letters. The letters follow."""


def build(scene: Scene, draft: Draft) -> FramedScene | None:
    run = draft.example()
    if run is None or run.protocol.machine.rounds != 3:
        return None
    sight = replace(full_visibility(draft.snapshot, run), seats=tuple(run.now.traitors))
    scenario, (home, *stories) = draft.task.stage.scenario, draft.dials
    present, by_link = [p for p in sight.loyal if p], dict(zip(story_links(scenario), stories, strict=True))
    rows = {
        _HOME: replace(home.row, why=""),
        _ALL: Row((), state="open", why="This sets all your letters at once."),
    }
    larger = _with_one_more(draft)
    letters, tables = [Letter("", "[all your letters]", tone="gold", at=_ALL)], {}
    for general, seat in zip(loyal_lieutenants(scenario), present, strict=False):
        for traitor in scenario.traitors:
            dial, at = by_link[traitor, general], (len(rows), 0)
            why = f"This sets {sight.name(traitor)}'s note and whole row."
            rows[at], tables[at[0]] = replace(dial.row, why=why, slides=False), _tables(sight, larger, seat)
            state, route = (
                "waits" if dial.value == scenario.order else "a lie",
                messages.route(sight, traitor, seat),
            )
            letters.append(Letter(route, shown(dial.value), state, "gold", at, "text", (traitor, seat)))
    size = Cell(f" ({len(sight.processes)} generals stay)", "muted")
    dial_row = Cell("Sent home", "gold"), Cell(home.value, "plain bold", _HOME, home.open), size
    closest = min(present, key=lambda p: (sight.decided[p] == sight.decided[0], -len(sight.lies_to.get(p, ()))))
    cast = army.of_run(sight) if draft.submitted else army.before_battle(army.of_run(sight))
    frame = Frame(
        (World(cast, tuple(letters), is_day=draft.submitted),),
        orders.of_army(run.protocol.machine).with_dials(Cells((dial_row,))),
        tuple(letters),
        _tables(sight, larger, closest),
        outcome.pane(sight, "" if draft.submitted else "As it stands:"),
    )
    return FramedScene(
        frame,
        rows if home.open else {},
        first=(2, 0) if home.open else None,
        blocks={_ALL: tuple(row.place for at, row in rows.items() if at > _ALL and row.place is not None)},
        votes_by_row=tables,
        film=lambda _: army.film(frame, army.riders(sight, sight.visible_messages), True),
        cause=scene.cause and _cause(sight, draft, closest),
    )


def _with_one_more(draft: Draft) -> Visibility | None:
    """The run with the same lies, if one general fewer were sent home; None if all are here."""
    judge, home = draft.task.judge_, draft.setting.other["home"]
    if not home or (run := judge.baseline_run(replace(draft.setting, other={"home": home - 1}))) is None:
        return None
    return replace(full_visibility(draft.snapshot, run), seats=tuple(run.now.traitors))


def _tables(sight: Visibility, larger: Visibility | None, general: int) -> Pane:
    """The Votes panel: a general's table, and beside it his table in the `larger` army."""
    own = _table(sight, general, gaps=int(larger is not None))
    title = f"Votes: {sight.name(general)}'s table"
    if larger is None:
        return Pane(title, own, own[0].width)
    grid, *texts = _table(larger, general)
    other = Cells(tuple(row[1:] for row in grid.rows), gap=0)
    both = Beside(own, (other, *texts), own[0].width, other.width)
    armies = f"among {len(sight.processes)}, and {len(larger.processes)}"
    return Pane(f"Votes: {sight.name(general)} {armies}", (both,), both.width)


def _table(sight: Visibility, general: int, gaps: int = 0) -> tuple[Cells, Prose]:
    """A general's table, with his decision and one loyal column, which stands for all of them.

    `gaps` are empty rows, which keep its last row level with that of a larger table.
    """
    final, lines = sight.ballots(general)[0], []
    columns = _loyal_columns(sight, general)[:1]
    for column in columns:
        text = f"Under {sight.name(column.about[1])}: {_count(column)}"
        lines.append(Line(f"{text}, tie!" if column.tie else text, "gold"))
    lines.append(Line(f"{_count(final)}: he {final.result}s", outcome.TONES[final.result]))
    marked = [each.about[1] for each in columns]
    rows = (
        tuple(e._replace(style=f"{e.style} chosen") if at in marked else e for at, e in enumerate(row))
        for row in votes.table(sight, general)
    )
    return Cells((*rows, *[()] * gaps, votes.bottom_row(sight, general)), gap=0), Prose(tuple(lines))


def _count(ballot: Ballot) -> str:
    return f"{ballot.attacks}A {len(ballot.votes) - ballot.attacks}R"


def _loyal_columns(sight: Visibility, general: int) -> list[Ballot]:
    return [each for each in sight.ballots(general) if len(each.about) == 2 and each.about[1] in sight.loyal]


def _cause(sight: Visibility, draft: Draft, general: int) -> str:
    """Explain the result, beginning with the judge's verdict.

    If the army held, that is followed by the vote on a loyal note in this general's table.
    """
    assert draft.outcome is not None
    why = draft.outcome.why
    if draft.outcome.run is not None:
        return why
    if not sight.lies_to:
        return f"{why} For traitors, you have been remarkably honest."
    loyal = _loyal_columns(sight, general)
    if not loyal or any(each.tie or each.result != sight.decided[0] for each in loyal):
        return why
    column = sight.name(loyal[0].about[1])
    return f"{why} In {column}'s column, the true rows beat yours {votes.tally(loyal[0])}."
