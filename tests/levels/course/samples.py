"""A sample level for the classroom tests."""

SEVEN = """\
format = 1
id = "seven"
title = "Seven"
source = "slides 19-24; Lamport, Shostak, Pease 1982"
idea = "One sentence: what the player learns."
theorem = "The theorem that the debrief names."

[scenario]
protocol = "oral-messages"
generals = 7
depth = 1
order = "attack"
traitors = [0, 6]

[player]
role = "traitor"
seats = [0, 6]

[goal]
break = "agreement"
measure = "lies"
expect = "winnable"
par = 3

[text]
before = "What the player needs to know before the first move, in at most 100 words."
won = "What happened, and what it means."
lost = "What to look at before trying again."

[reference]
says = [
  { general = 0, heard = [], to = 4, order = "retreat" },
  { general = 0, heard = [], to = 5, order = "retreat" },
  { general = 6, heard = [0], to = 1, order = "retreat" },
]
"""


def level_text(id: str, title: str) -> str:
    """The same level under another name."""
    return SEVEN.replace('"seven"', f'"{id}"').replace('"Seven"', f'"{title}"')


ACCEPT_SOLUTIONS = "student,decision,case\nall,accepted,case-solution\n"
"""A decisions file for students who win with a page's own solution."""
