"""The board of free play before a game: the army that the dials describe."""

from random import Random
from typing import Final

from engine.model.nicknames import NICKNAMES
from engine.util.grammar import quantity
from levels.war_room.free_play import CHALLENGES, LOYAL, Dials
from tui.view.board.description import Columns, OrderBlock, ShownRun
from tui.view.board.scene import tray_of
from tui.view.generals.bands import army, votes

LABELS: Final = {
    "game": "Play",
    "role": "You are",
    "generals": "Generals",
    "traitors": "Traitors",
    "rounds": "Rounds",
    "seals": "Seals",
}


def board_of(dials: Dials, selected: int) -> Columns:
    """A dial's cursor position is its index in `LABELS`, and column 0."""
    machine = dials.setting(Random(0)).checked.scenario.called(NICKNAMES).machine
    lines = (
        army.dial_line(label, str(getattr(dials, name)), (at, 0))._replace(
            style="muted" if at and dials.game == CHALLENGES else "plain"
        )
        for at, (name, label) in enumerate(LABELS.items())
    )
    cast = army.at_night(machine, dials.own_seats, () if dials.role == LOYAL else dials.own_seats)
    world = ShownRun(cast, (), (votes.uncounted(range(1, machine.processes)), army.unknown_outcome(machine)))
    name = list(LABELS)[selected]
    tray = tray_of(
        LABELS[name], {str(each): str(each) for each in dials.options[name]}, str(getattr(dials, name))
    )
    return Columns((world,), (OrderBlock("", tuple(lines)),), tray, "below")


def story(dials: Dials, best_streak: int) -> str:
    if dials.game == CHALLENGES:
        return (
            "You are dealt one random army after another. Break each with the fewest lies, or call it "
            f"impossible. The oracle judges, and your best streak is {best_streak}. Or set the dials yourself."
        )
    if dials.role == LOYAL:
        who = quantity(dials.traitors, "traitor")
        return f"You are one of the loyal, and the army has {who}. Read your letters, and decide at dawn."
    return "Split the loyal lieutenants, or make one disobey a loyal Caesar. Can it be done in this army?"
