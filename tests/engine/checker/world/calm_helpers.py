"""What `test_calm.py` shares with other tests."""

WATCH = """\
format = 2
id = "watch"
title = "The watch"
source = "Chandra and Toueg 1996"
idea = "Suspect the silent."
theorem = "None."
text = {{ before = "Is Bruno alive?", won = "Won." }}

[page]
goal = "Know whether Bruno is alive"
task = "From some time on, Anna's latest report is true."
cast = {{ Anna = "watcher", Bruno = "sleeper" }}
starter = ""

[roles]
sleeper = {{}}
watcher.deeds.report = {{ fields = ["awake"], means = "says whether Bruno is alive" }}

[service]
role = "watcher"
means = "Nobody waits for it."
operations = {{ ask = "()" }}
script = "((),)"

[goals.accurate]
at_the_end = "next((each.awake for each in history[::-1] if each.kind == 'report'), True) != Bruno.alive"
says = "Anna's latest report is false."

[[weather]]
title = "Calm"

[[weather]]
title = "Plague"
{weather}
deaths = {{ sleeper = 1 }}
"""
