"""Builds small pages for tests of the checker. Anna visits Bruno, who can open and close the door."""

from levels.format.load import loads
from levels.format.page.page import Page, page_of
from levels.typed.rulings import Ruling, rule, tidied

STORM = "asynchronous = true"
OPENS = "not Bruno.open"
RINGS = """\
visitor, on start():
    send(Bruno, RING)
    start_timer()
visitor, on timer():
    send(Bruno, RING)
    start_timer()
"""
COUNTS_RINGS = """\
visitor, memory:
    tries = 0
visitor, on start():
    start_timer()
    send(Bruno, RING, tries)
visitor, on timer():
    tries += 1
    start_timer()
    send(Bruno, RING, tries)
host, on RING(number):
    if number >= 0:
        open()
"""
"""It is correct, but has no proof: its counter goes into its letters."""
STARTER = """\
visitor, on start():
    send(Bruno, RING)
host, on RING():
    open()
"""


def doorbell_text(never="False", at_the_end=OPENS, weather=STORM, page="", says="Broken.", rest="") -> str:
    return f'''\
format = 2
id = "doorbell"
title = "The doorbell"
source = "Any text"
idea = "Retries."
theorem = "None."
text = {{ before = "Anna rings.", won = "Won." }}

[page]
goal = "Bruno opens the door"
task = "Bruno must open the door."
cast = {{ Anna = "visitor", Bruno = "host", Carla = "neighbour" }}
starter = """
{STARTER}"""
{page}

[roles]
neighbour = {{}}
visitor.deeds.enter = {{ counted = true, means = "enters" }}
host.deeds.open = {{ counted = true, means = "opens the door" }}
host.deeds.close = {{ counted = true, means = "closes the door" }}
host.deeds.note = {{ fields = ["what"], means = "takes a note" }}

[goals.unsafe]
never = "{never}"
says = "{says}"

[goals.waits]
at_the_end = "{at_the_end}"
says = "Bruno never opens the door."

[[weather]]
title = "Calm"

[[weather]]
title = "Storm"
{weather}
{rest}
'''


def doorbell(**parts) -> Page:
    return page_of(loads(doorbell_text(**parts), "doorbell.toml"))


def judged(protocol: str, **parts) -> Ruling:
    ruling = rule(doorbell(**parts), tidied(protocol))
    assert ruling.mistake is None, ruling.mistake
    return ruling
