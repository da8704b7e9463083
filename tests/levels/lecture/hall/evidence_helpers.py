"""What `test_evidence.py` shares with other tests."""

from tui.app.widgets.wall import render_slide

GENERAL = """\
format = 1
id = "night-watch"
title = "Night watch"
source = "Lamport, Shostak, Pease 1982"
idea = "Loyal generals agree."
theorem = "Theorem 1"
player = { role = "general", seats = [1], sees = "own-view" }
goal = { keep = "agreement" }
text = { before = "Decide.", won = "All agree." }
[scenario]
order = "retreat"
"""


def words(text):
    return " ".join(text.split())


def drawn(page):
    counts = [None] * len(page.ballot.options) if page.ballot else ()
    text = render_slide(page, 60, 17, True, counts).plain
    assert max(map(len, text.splitlines())) <= 60
    return words(text)
