"""The overview for the judge "stories": the traitors' letters, beside the table of the selected lieutenant."""

from dataclasses import replace
from typing import Final

from engine.ballot import Ballot
from engine.grammar import quantity
from engine.orders import ORDERS
from levels.key_text import KeyText
from levels.phrases import shown
from levels.tasks._stories import loyal_lieutenants, story_links
from tui.view._overview import outcome, votes
from tui.view._overview.cells import Cell, Cells
from tui.view._overview.scene import Overview, Section
from tui.view._overview.tasks import _armies
from tui.view.boards.visibility import Visibility, full_visibility
from tui.view.panels.body import Row
from tui.view.panels.drawing import Line
from tui.view.panels.prose import Prose
from tui.view.panels.scene import Scene
from tui.view.scenes.knobs import Draft

_HOME: Final = (0, 0)
"""The position of the knob that sends generals home. Below it is a row for each loyal lieutenant."""


def build(scene: Scene, draft: Draft) -> Overview | None:
    run = draft.example()
    if run is None or run.protocol.machine.rounds != 3:
        return None
    sight = replace(full_visibility(draft.snapshot, run), seats=tuple(run.now.traitors))
    scenario, (home, *stories) = draft.task.stage.scenario, draft.dials
    names, present = scenario.machine.names, [p for p in sight.loyal if p]
    dials = dict(zip(story_links(scenario), stories, strict=True))
    buttons = {
        _HOME: replace(home.row, why=KeyText("{Left-right} send loyal generals home, or call them back."))
    }
    blocks = {}
    rows = [(Cell("to", "muted"), *(Cell(f"from {names[p]}", "gold") for p in scenario.traitors))]
    for y, general in enumerate(loyal_lieutenants(scenario), 1):
        name = names[general]
        if y > len(present):
            rows.append((Cell(f" {name}", "muted"), Cell(" at home", "muted")))
            continue
        cells = [Cell(name, "plain bold", (y, 0), home.open)]
        buttons[y, 0] = Row(
            (name,), state="open", why=KeyText(f"{{Cycle}} changes everything that you tell {name}.")
        )
        blocks[y, 0] = tuple(dials[traitor, general].place for traitor in scenario.traitors)
        for x, traitor in enumerate(scenario.traitors, 1):
            dial = dials[traitor, general]
            cells.append(Cell(shown(dial.value), f"{dial.value} bold", (y, x), dial.open, len("RETREAT")))
            why = KeyText(f"{{Cycle}} changes {names[traitor]}'s note to {name}, and his whole row.")
            buttons[y, x] = replace(dial.row, why=why)
        rows.append(tuple(cells))
    knob = Cell(home.value, "plain bold", _HOME, home.open)
    size = Cells(
        (
            (
                Cell("Loyal generals sent home", "gold"),
                knob,
                Cell(f"  ({len(sight.processes)} generals stay)", "muted"),
            ),
        )
    )
    closest = min(present, key=lambda p: (sight.decided[p] == sight.decided[0], -len(sight.lies_to.get(p, ()))))
    letters = Section("Messages", (Prose((Line("Your notes and rows say:"),)), Cells(tuple(rows))), 24)
    result = outcome.section(sight, "" if draft.submitted else "As it stands:")
    sections = {p: (letters, _table(sight, p), result) for p in present}
    return Overview(
        _armies.at_dawn(sight, marches=draft.submitted),
        sections[closest],
        scenario.processes + 4,
        buttons if home.open else {},
        size,
        first=(1, 0),
        by_row=dict(enumerate(sections.values(), 1)),
        blocks=blocks,
        headline=scene.headline,
        cause=scene.cause and _cause(sight, draft, closest),
        covers=scene.covers,
    )


def _table(sight: Visibility, general: int) -> Section:
    """The Votes section for one general: how he checks a loyal lieutenant's note, and his final votes.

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
        lines += [Line(f"{'A tie! ' * column.tie}It counts as {shown(column.result)}.", "gold"), Line("")]
    lines.append(Line("His votes, one for each column:"))
    bottom = Cells((votes.table(sight, general)[0], votes.bottom_row(sight, general)))
    result = Line(f"{votes.tally(final)}, so he {final.result}s.", outcome.TONES[final.result])
    return Section(f"Votes: in {name(general)}'s tent", (Prose(tuple(lines)), bottom, Prose((result,))), 34)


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
