"""A stall leads from the missing output to its cause, and a long run shows the steps that matter."""

import re

import pytest

from levels.explain.highlights import highlights
from levels.explain.narrator import Narrator
from levels.typed.hints import hints_to_take
from levels.typed.rulings import rule, tidied
from tests.engine.checker.live.test_protocols import FIGURE_8, stored_story
from tests.levels.typed.asking import assert_tells
from tests.levels.typed.samples import page_for
from tests.levels.typed.sentences import assert_is_true
from tests.soak import soak_except
from tui.view.typed.report import as_object, paragraphs
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

GOSSIP = """\
town, memory:
    known = {}
    rounds = 0
def learn(prices):
    for name in prices:
        announce(name, prices[name])
    known.update(prices)
town, on start():
    learn({me: my_price})
    start_timer()
town, on NEWS(prices):
    learn(prices)
town, on timer():
    send(NEIGHBOURS, NEWS, known)
    rounds = min(rounds + 1, 6)
    if rounds < 6:
        start_timer()
"""
CLEARS_ITS_OUTBOX = """\
town, disk:
    seen = {}
    outbox = {}
town, on request(ticket, change):
    seen[ticket] = outbox[ticket] = change
    post(sum(seen.values()))
    reply(ticket)
    send(OTHERS, NEWS, outbox)
    start_timer()
town, on timer():
    send(OTHERS, NEWS, outbox)
    start_timer()
town, on NEWS(changes):
    if set(changes) - set(seen):
        seen.update(changes)
        outbox = {}
        post(sum(seen.values()))
"""
STOPS_WHEN_IDLE = """\
customer, memory:
    todo = []
customer, on start():
    start_timer()
customer, on OPEN():
    if not todo:
        todo = bills
        send(Bank, PAY, todo)
customer, on timer():
    if todo:
        send(Bank, PAY, todo)
        start_timer()
customer, on DONE():
    for shop, _ in bills:
        tick_off(shop)
bank, memory:
    paid = False
bank, on start():
    send(Anna, OPEN)
    start_timer()
bank, on timer():
    send(Anna, DONE if paid else OPEN)
    start_timer()
bank, on PAY(items):
    for shop, amount in [] if paid else items:
        pay(shop, amount)
    paid = True
"""
WAITS = """\
city, memory:
    box = {}
city, on start():
    send(OTHERS, GO, True)
city, on GO(yes):
    box[sender] = yes
"""
CASES = {
    "idle timer": ("first-page", STOPS_WHEN_IDLE, r"PAY => no other => `todo` is false"),
    "two deeds": (
        "treaty",
        f"{WAITS}    if len(box) == 3: sign()\n    if not yes: refuse()",
        "in line 7, .* is false.* in line 8, .* is false",
    ),
    "stop": ("treaty", f"{WAITS}    if len(box) < 3:\n        stop()\n    sign()", "in line 7, .* is true"),
    "loop": (
        "treaty",
        f"{WAITS}    for x in 1, 2:\n     if x == 1:\n      pass\n     elif x > 2:\n      sign()",
        "in line 10, `x > 2` is false",
    ),
    "gives up": ("nine-towns", GOSSIP, r"`rounds < 6` is false"),
    "stops when full": ("nine-towns", "A town stops repeating", r"`len\(known\) < 9` is false"),
    "bare ack": ("nine-towns", "One acknowledgement", r"\d => unconfirmed => ACK.* line 24 removes"),
    "hop limit": ("nine-towns", "A hop limit", r"step => hops\[each\] < 5"),
    "cleared": ("head-count", CLEARS_ITS_OUTBOX, r"changes = {} => `outbox = {}`"),
    "no max": ("one-gate", "Suzuki and Kasami without max", r"TOKEN => \d => = number`.* = 1.*South: 2"),
    "deadlock": ("one-gate", "Whoever is waiting", r"North sends no OK to East: .* `mine is not None` is true"),
    "timeout": ("one-gate", "The coordinator takes the lock back", r"times out, and sends that GO"),
    "silent": ("one-gate", "guard, on request(ticket):\n    pass\n", r"No line .* reply to ticket 47"),
    "all but one": ("five-scribes", "Paxos that waits", r"HOLDS => WRITE => len\(SCRIBES\) - 1` is false"),
}
"""The level, a protocol or how one of the level's own begins, and the questions that lead to the bug."""


def ruling_of(case):
    level, text, _ = CASES[case]
    page = page_for(level)
    text = next((each.text for each in page.file.protocol if each.text.startswith(f"# {text}")), text)
    return rule(page, tidied(text), full_proof=False)


@pytest.mark.parametrize("case", soak_except(CASES, "gives up", "cleared", "silent", "stop", "loop"))
def test_the_bug_is_a_few_questions_away(case):
    told = narrator_of(ruling_of(case))
    assert_tells(told, CASES[case][2])
    assert_is_true(told)


def test_a_stall_is_about_the_price_in_its_headline():
    told = narrator_of(ruling_of("gives up"))
    waiting, origin = re.fullmatch(r"(\w+) never announces the price in (\w+)\.", told.consequence).groups()
    assert re.match(rf"announce\({origin}, \d+\) is called by {origin}, but not by {waiting}\.", told.cause)
    assert_tells(told, f"{origin}'s NEWS.* is lost")
    assert told.story.names.index(waiting) in highlights(told).victims
    assert len(highlights(told).victims) >= 8


def test_the_text_has_the_steps_that_matter_and_json_has_all():
    ruling = ruling_of("gives up")
    told, data = narrator_of(ruling), as_object("nine-towns", ruling)
    printed, listed = (
        [int(found[1]) for each in lines if (found := re.match(r" *(\d+)\. ", each))]
        for lines in (paragraphs(ruling), data["simplest"])
    )
    assert listed == list(range(1, len(told.story.steps) + 1))
    assert printed == [each for each in listed if not any(a <= each <= b for a, b in data["left_out"])]
    assert data["turning_point"] in printed
    assert len(printed) <= 40 < len(listed)


def test_figure_8_tells_where_the_confirmed_entry_is_overwritten_and_gets_its_hint_first():
    page = page_for("chronicle")
    told = Narrator(page, stored_story(FIGURE_8))
    number = int(re.search(r"removes it in step (\d+)", told.cause)[1])
    assert "goes back" not in told.cause, "a leader is meant to step back through a follower's log"
    assert told.decisive.number == number
    old, new = told.story.changes(told.story.steps[number - 1])["log"]
    assert highlights(told).entry in set(old) - set(new)
    assert_tells(told, r"reply\(12, .*\(1, 12, fox\).* term = 3")
    assert_is_true(told)
    assert "made in an earlier term" in page.file.hint[hints_to_take(page, 4, None, 0) - 1].text


def test_none_is_called_none():
    told = narrator_of(rule(page_for("town-crier"), "herald, on start():\n    announce(None)\n"))
    assert "announces “None”" in told.consequence
