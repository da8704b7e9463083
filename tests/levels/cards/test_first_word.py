"""A traitor can write at any moment: before anything has happened, and after the last step."""

from engine.language.setup import Handlers
from levels.cards.certify import problems_of
from levels.cards.task import label_of
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.game.session import LevelSession
from tests.tui.app.screens.orders_keys import attack
from tests.tui.app.screens.player import player

SOURCE = """
format = 2
id = "two-bells"
title = "Two bells"
source = "A test"
idea = "Nothing happens until the traitor writes."
theorem = "None."
text = { before = "The ringer is a traitor.", won = "The monks disagree." }
letters = { BELL = ["hour"] }
roles.ringer = { blocks.start = "At dusk", lies.BELL.hour = "(1, 2)" }
roles.monk = { kept = { heard = "0" }, blocks.BELL = "When a BELL rings" }
cards.ring = { role = "ringer", text = "Ring one", code = "send((Ada, Bo), BELL, hour=1)" }
cards.note = { role = "monk", text = "Note the first hour", code = "if not heard: heard = hour" }
goals.split = { never = "len({each.heard for each in monks} - {0}) > 1", says = "The monks disagree." }

[[night]]
title = "Dusk"
story = "All is quiet."
goal = "Make the monks disagree"
lesson = "A traitor can speak first."
attack = "Write to both."
attack_wins = true
cast = { Cy = "ringer", Ada = "monk", Bo = "monk" }
goals = ["split"]
faults = { traitors = 1, suspects = ["Cy"], lies = 2 }
new = ["ring", "note"]
open = ["monk.BELL"]
given = { "ringer.start" = ["ring"], "monk.BELL" = ["note"] }
"""
LEVEL = loads(SOURCE, "two-bells.toml")


def lie(session, receiver, hour):
    """The label of a lie that comes after the last step."""
    task, now = session.turns.model, session.run.now
    lies = (each for each in task.actions(now) if each and each.at == len(now.trace.moves))
    return next(label_of(e) for e in lies if e.text(task.night, now.trace).endswith(f"{hour} to {receiver}"))


def test_the_level_can_be_won():
    assert not list(problems_of(nights_of(LEVEL)[0], Handlers()))


def test_two_lies_win_a_run_that_has_no_step():
    session = LevelSession(LEVEL)
    session.play(moves.Dispatch())
    assert not session.run.now.trace.moves
    for receiver, hour in (("Ada", 1), ("Bo", 2)):
        session.play(moves.Draft(0, lie(session, receiver, hour)))
        session.play(moves.Dispatch())
    assert session.status == "won"


async def test_the_board_offers_a_new_letter(tmp_path):
    async with player(tmp_path, level=LEVEL) as you:
        assert you.says("‹+›")
        await attack(you)
        assert you.session.status == "won"
