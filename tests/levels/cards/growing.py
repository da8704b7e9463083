"""Checks files of orders whose values grow at every step: `python -m ...growing FIRST_SEED COUNT STATES`.

The process is killed if one file takes too much CPU time or memory. Its last line of output is then that file.
"""

import resource
import sys
import time
from random import Random

from engine.oracle.question import SearchLimits
from levels.cards.text.file import text_of
from levels.cards.text.program import check
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from tui.view.reports.orders_file import Report

SECONDS = 90
MEMORY = 3 << 29

LEVEL = """
format = 2
id = "growing"
title = "Growing"
source = "A test"
idea = "Values grow."
theorem = "Every check ends."
text = { before = "Write.", won = "Done." }
letters = { PING = ["value"], PONG = ["value"] }
roles.host = { kept = { sure = "False" }, blocks = { start = "Start", timer = "Timer", PONG = "PONG" } }
roles.guest = { blocks = { PING = "PING" } }
cards.relax = { role = "host", text = "Relax", code = "sure = True" }
goals.worried = { at_the_end = "not Anna.sure", says = "Anna worries." }

[[night]]
title = "One"
story = "Letters get lost."
goal = "Make Anna sure"
rule = "Any."
lesson = "Done."
cast = { Anna = "host", Bruno = "guest" }
goals = ["worried"]
enemies = [{ captures = "any", reorders = REORDERS, delays = 1 }]
new = ["relax"]
open = ["host.start", "host.timer", "host.PONG", "guest.PING"]
"""
GROWTH = {
    "-1": [
        "V + 1",
        "V * 2",
        "{V}",
        "(V,)",
        "{V, 0}",
        "{(V,)}",
        "(V, V)",
        "{V, W}",
        "sorted({V, W})",
        "[V][:1]",
    ],
    "()": ["V + (len(V),)", "V + V[:3] + (0,)", "V + ({len(V)},)", "(V, len(V))", "sorted(V + (W == V,))"],
    "set()": ["V | {len(V)}", "{V}", "V | {V}", "{(each,) for each in V} | {0}", "V | {W}"],
    "'a'": ["V + 'a'", "V + V"],
}
USES = [
    "if x == y: pass",
    "if x in (y, y, y) or x in {y}: pass",
    "z = len({x, y})",
    "z = count([x for a in (1, 2, 3)], y)",
    "z = len([1 for a in {x, y} for b in {x, y} if a == b])",
    "z = (x, y)",
    "start_timer(); " * 40,
    "send([Bruno for a in 'abcdefgh'], PING, value=y)",
]


def orders(rng):
    """x and y grow alike. -1 and -2 have the same hash, and so have the values that are made of them."""
    first = rng.choice(list(GROWTH))
    growth = rng.choice(GROWTH[first])
    timer = [
        f"x = {growth.replace('V', 'x').replace('W', 'y')}",
        f"y = {growth.replace('V', 'y').replace('W', 'x')}",
        *rng.sample(USES, rng.randrange(3)),
        f"send({rng.choice(['Bruno', 'Bruno', '(Bruno, me)'])}, PING, value={rng.choice('xy0')})",
        "start_timer()",
    ]
    blocks = {
        "host, memory": [f"x = {first}", f"y = {first.replace('-1', '-2')}", "z = 0"],
        "host, on start": ["send(Bruno, PING, value=x)", "start_timer()"],
        "host, on timer": timer,
        "host, on PONG": rng.choice([["sure = True", "cancel_timer()"], ["sure = True"], ["z = value"]]),
        "guest, on PING": ["send(sender, PONG, value=value)"],
    }
    return "".join(f"{head}:\n" + "".join(f"    {line}\n" for line in body) for head, body in blocks.items())


def result(seed, states):
    rng = Random(seed)
    level, text = loads(LEVEL.replace("REORDERS", rng.choice(["true", "false"]))), orders(rng)
    print(f"seed {seed}: {text!r}", flush=True)
    try:
        report = Report(check(level, text_of(text, "orders.txt"), limits=SearchLimits(states=states)))
    except LevelErrors as refusal:
        return "refused" if refusal.errors[0].line else "refused-without-a-line"
    assert report.paragraphs()
    return {True: "holds", False: "fails", None: "undecided"}[report.checked.verdict.holds]


if __name__ == "__main__":
    first, count, states = map(int, sys.argv[1:])
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    results = set()
    for seed in range(first, first + count):
        resource.setrlimit(resource.RLIMIT_CPU, (int(time.process_time()) + SECONDS, resource.RLIM_INFINITY))
        results.add(result(seed, states))
    print(*sorted(results))
