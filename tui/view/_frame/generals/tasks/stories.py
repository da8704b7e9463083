"""The frame for the judge "stories": the traitors' letters, beside the table of the selected lieutenant."""

from dataclasses import replace

from engine.ballot import Ballot
from engine.grammar import quantity
from engine.orders import ORDERS
from levels.phrases import shown
from levels.tasks._stories import loyal_lieutenants, story_links
from tui.view._frame.cells import Cell, Cells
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
    letters, tables = [Letter("", "[all your letters]", tone="gold", at=_ALL)], {}
    for general, seat in zip(loyal_lieutenants(scenario), present, strict=False):
        for traitor in scenario.traitors:
            dial, at = by_link[traitor, general], (len(rows), 0)
            why = f"This sets {sight.name(traitor)}'s note and whole row."
            rows[at], tables[at[0]] = replace(dial.row, why=why, slides=False), _table(sight, seat)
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
        _table(sight, closest),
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


def _table(sight: Visibility, general: int) -> Pane:
    """The Votes panel for one general: how he checks a loyal lieutenant's note, and his final votes.

    That one column of his table stands for all the loyal ones.
    """
    name, final = sight.name, sight.ballots(general)[0]
    lines = []
    for column in _loyal_columns(sight, general)[:1]:
        lines.append(Line(f"What did {name(column.about[1])}'s note say?"))
        for order in ORDERS:
            rows = [name(p) for p, vote in zip(column.voters, column.votes, strict=True) if vote == order]
            lines.append(
                Line(f"{shown(order)} in {quantity(len(rows), 'row')}{':' * bool(rows)} {' '.join(rows)}")
            )
        lines += [Line(f"{'A tie! ' * column.tie}It counts as {shown(column.result)}.", "gold")]
    bottom = Cells((votes.table(sight, general)[0], votes.bottom_row(sight, general)), gap=0)
    result = Line(f"{votes.tally(final)}, so he {final.result}s.", outcome.TONES[final.result])
    return Pane(f"Votes: in {name(general)}'s tent", (Prose(tuple(lines)), bottom, Prose((result,))), 31)


def _loyal_columns(sight: Visibility, general: int) -> list[Ballot]:
    return [each for each in sight.ballots(general) if len(each.about) == 2 and each.about[1] in sight.loyal]


def _cause(sight: Visibility, draft: Draft, general: int) -> str:
    """Explain the result, beginning with the judge's verdict.

    If the army held, a hint may follow: the vote on a loyal note in this general's table.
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
    return (
        f"{why} When {sight.name(general)} checks a loyal note, the true rows beat yours "
        f"{votes.tally(loyal[0])}. A tie would do. Must so many loyal generals be here?"
    )
