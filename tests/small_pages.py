"""Two small pages, for tests that are about neither the enemy's strength nor a shipped level.

Anna asks Bruno to light a lamp. The real engine judges each protocol here in about a second, because
the small exact search settles it.
"""

from levels.format.level import Level
from levels.format.load import loads

STARTER = """\
caller, on start():
    if dark:
        send(Bruno, LIGHT)

keeper, on LIGHT():
    light()
"""
"""Fails in the second weather, Storm: the letter is lost."""

ALWAYS_LIGHTS = """\
keeper, on start():
    light()
"""
"""Fails in the first weather, Calm. That needs no simulator, so it is judged at once."""

RIGHT = """\
caller, on start():
    if dark:
        send(Bruno, LIGHT)
        start_timer()

caller, on timer():
    send(Bruno, LIGHT)
    start_timer()

caller, on DONE():
    cancel_timer()

keeper, memory:
    lit = False

keeper, on LIGHT():
    if not lit:
        light()
    lit = True
    send(sender, DONE)
"""
"""Is proved, and equals the record."""

STARTS_ONCE = "caller, disk:\n    asked = False\n\n" + RIGHT.replace(
    "if dark:", "if dark and not asked:\n        asked = True"
)
"""Fails in the last weather, Fever: Anna restarts, and does not ask again."""

WASTEFUL = RIGHT + "    send(sender, THANKS)\n\ncaller, on THANKS():\n    cancel_timer()\n"
"""Is proved, but misses the record."""

SHORTEST_ATTACK = "lose Anna Bruno LIGHT; calm"
LONGER_ATTACK = f"cut Anna; heal; {SHORTEST_ATTACK}"

_PAGE = f'''\
source = "A test"
idea = "Ask again, and remember what is done."
theorem = "Retries and deduplication make an action happen exactly once."
text = {{ before = "Anna asks Bruno to light the lamp.", won = "The lamp is lit." }}
hint = [{{ text = "What if the letter is lost?" }}, {{ text = "Send it again at every timeout." }}]

[page]
goal = "Light the lamp once, if it is dark"
task = "If it is dark, Bruno must light the lamp exactly once. Otherwise he must not light it."
cast = {{ Anna = "caller", Bruno = "keeper" }}
inputs = {{ DARK = "(True, False)" }}
starter = """
{STARTER}"""

[roles]
caller.knows.dark = {{ value = "DARK", means = "True or False" }}
keeper.deeds.light = {{ counted = true, means = "lights the lamp" }}

[goals.unlit]
at_the_end = "DARK and not Bruno.light"
says = "The lamp stays dark."

[goals.twice]
never = "len(Bruno.light) > 1"
says = "Bruno lights the lamp twice."

[goals.needless]
never = "Bruno.light and not DARK"
says = "Bruno lights the lamp by day."

[[weather]]
title = "Calm"

[[weather]]
title = "Storm"
asynchronous = true

[[weather]]
title = "Fever"
asynchronous = true
crashes = 1
victims = ["Anna"]

[[protocol]]
text = """
{RIGHT}"""
'''

BLANK_PAGE = f"""\
format = 2
id = "lamp"
title = "The lamp"
{_PAGE}
[records]
when_scored = "in the dark"
best.letters = 2
"""

ATTACK_PAGE = f"""\
format = 2
id = "dark-lamp"
title = "The dark lamp"
{_PAGE}
[attack]
goal = "Keep the lamp dark"
story = "You are the network."
guide = "Add a timer to the caller."
hints = ["How many letters are there?", "Lose Anna's letter. What is left?"]
solution = "{SHORTEST_ATTACK}"
par = 2
limit = 6
"""


def blank_page() -> Level:
    return loads(BLANK_PAGE, "lamp.toml")
