"""The frame of free play before a game: the army that the dials describe."""

from random import Random
from typing import Final

from levels.phrases import amount
from levels.war_room._free_play import LOYAL, Dials
from tui.view._frame.cells import Cell, Cells
from tui.view._frame.description import Frame, World, waiting
from tui.view._frame.generals import army, messages, orders

LABELS: Final = {
    "role": "You are",
    "generals": "Generals",
    "traitors": "Traitors",
    "rounds": "Rounds",
    "seals": "Seals",
}


def frame_of(dials: Dials) -> Frame:
    """A dial's cursor position is its index in `LABELS`, and column 0."""
    machine = dials.setting(Random(0)).checked.scenario.machine
    rows = (
        (Cell(label, "gold"), Cell(str(getattr(dials, name)), "plain bold", (at, 0), True))
        for at, (name, label) in enumerate(LABELS.items())
    )
    cast = army.with_seals(army.at_night(machine.names, dials.own_seats), machine)
    return Frame(
        (World(cast),),
        orders.of_army(machine).with_dials(Cells(tuple(rows))),
        (messages.heading("No letter has been sent yet."),),
        waiting("Votes", "None counted yet."),
        waiting("Outcome", "Not run yet."),
    )


def story(dials: Dials) -> str:
    if dials.role == LOYAL:
        who = amount(dials.traitors, "traitors")
        return f"You are one of the loyal, and the army has {who}. Read your letters, and decide at dawn."
    return "Split the loyal lieutenants, or make one disobey a loyal Caesar. Can it be done in this army?"
