"""Three real levels for tests of the screens: a gate, three notes of which one lie wins, and a decision."""

from levels.format.campaign import Chapter, LevelCollection, shipped
from levels.format.io.files import TextFile
from levels.game.opening import open_session
from levels.store.home import Home

LIES = """
format = 1
id = "lies"
title = "Three lies"
source = "a test"
idea = "One lie tips a close vote."
theorem = "One round of notes does not tolerate two traitors."
twin = "the-order"
scenario = { protocol = "oral-messages", generals = 5, depth = 1, order = "attack", traitors = [0, 1] }
player = { role = "traitor", seats = [1] }
goal = { break = "agreement", measure = "lies", par = 1 }
claim = { asks = "sure-votes", about = [0], inside = 2, question = "How many votes can you not change?" }
reference = { says = [{ general = 1, heard = [0], to = 2, order = "retreat" }] }
text = { before = "You are L1.", won = "They disagree.", lost = "They agree." }
bet = { question = "How many lies will it take?", options = ["one", "two", "three"], answer = "one" }
cast."traitor:0".says = [{ general = 0, heard = [], to = 4, order = "retreat" }]
"""

PACK = LevelCollection(
    (
        Chapter(1, "Two Armies", "", "", (shipped().source("last-word"),)),
        Chapter(2, "Three Tents", "", "", (TextFile("lies.toml", LIES), shipped().source("the-order"))),
    )
)


def leave_unfinished(home: Home, *ids: str) -> Home:
    """Save a game with a few drafts for each level, oldest first."""
    for id in ids:
        session = open_session(PACK.level(id), home=home)
        if session.bet_options:
            session.bet(0)
        changed, usual = ("capture", "let through") if id == "last-word" else ("retreat", "attack")
        for label in (changed, usual, changed):
            session.set(0, label)
    for recorder in list(home._recorders):
        recorder.close()
    return home
