"""A failure opens where it goes wrong, and a stall is explained from the fact that is missing."""

import re

import pytest

from levels.page.explain._highlights import highlights
from levels.page.explain.narrator import Narrator
from levels.page.hints import hints_to_take
from levels.page.rulings import rule, tidied
from tests.levels.page.ids import PAGES
from tests.levels.page.samples import page_for, text_of
from tests.levels.page.sentences import assert_is_true, sentences_of
from tests.levels.page.test_live import FIGURE_8, stored_story
from tests.soak import soak_except
from tui.view.page.report import as_object, paragraphs
from tui.view.page.results import narrator_of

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
    "idle timer": ("first-page", STOPS_WHEN_IDLE, r"does not call start_timer.* No later step starts"),
    "two deeds": ("treaty", f"{WAITS}    if len(box) == 3: sign()\n    if not yes: refuse()", "line 7"),
    "stop": ("treaty", f"{WAITS}    if len(box) < 3:\n        stop()\n    sign()", "line 7"),
    "loop": (
        "treaty",
        f"{WAITS}    for x in 1, 2:\n     if x == 1:\n      pass\n     elif x > 2:\n      sign()",
        "line 10",
    ),
    "gives up": ("nine-towns", GOSSIP, r"times out and, with rounds = 6, does not call start_timer"),
    "stops when full": ("nine-towns", "A town stops repeating", r"known goes from .* timer no longer sends"),
    "bare ack": ("nine-towns", "One acknowledgement", r"reads \w+'s ACK.*, and unconfirmed goes from"),
    "hop limit": ("nine-towns", "A hop limit", r"sends NEWS .*, without \d+ or \w+"),
    "cleared": ("head-count", CLEARS_ITS_OUTBOX, r"outbox goes from {.+} to {}\. Its timer no longer sends"),
    "no max": ("one-gate", "Suzuki and Kasami without max", r"asked\[\w+\] goes back from 2 to 1"),
    "deadlock": ("one-gate", "Whoever is waiting", r"sends no OK\. That depends on line \d+, “if mine is not"),
    "timeout": ("one-gate", "The coordinator takes the lock back", r"times out .* sends GO"),
    "silent": ("one-gate", "guard, on request(ticket):\n    pass\n", r"request\(47\) and does not call reply"),
    "all but one": ("five-scribes", "Paxos that waits", r"sends no WRITE.* len\(SCRIBES\) - 1"),
}
"""The level, a protocol or how one of the level's own begins, and what is said about the turning point."""


def ruling_of(case):
    level, text, _ = CASES[case]
    page = page_for(level)
    text = next((each.text for each in page.file.protocol if each.text.startswith(f"# {text}")), text)
    return rule(page, tidied(text), full_proof=False)


def shown(told):
    return len(told.story.steps) - sum(map(len, told.folds))


@pytest.mark.parametrize("case", soak_except(CASES, "gives up", "cleared", "silent", "stop", "loop"))
def test_the_turning_point_is_where_the_fact_stops_moving(case):
    told = narrator_of(ruling_of(case))
    assert re.search(rf"In step {told.decisive.number}, (?:(?!In step).)*{CASES[case][2]}", told.cause)
    assert_is_true(told)


def test_a_stall_is_about_the_price_in_its_headline_and_shows_only_its_town():
    told = narrator_of(ruling_of("gives up"))
    waiting, origin = re.fullmatch(r"(\w+) never announces the price in (\w+)\.", told.consequence).groups()
    assert told.cause.startswith(f"{origin} calls announce({origin}, ")
    hidden = {number for fold in told.folds for number in fold}
    assert {told.story.names[each.process] for each in told.story.steps if each.number not in hidden} == {
        origin
    }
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
    assert len(printed) < 10 < 40 < len(listed)


@pytest.mark.parametrize("name", ["receipt-names-the-shop", "one-receipt"])
def test_a_sentence_of_a_trail_with_another_name_is_found_to_be_false(name):
    told = narrator_of(rule(page_for("first-page"), tidied(text_of(f"first-page-wrong-{name}"))))
    sentences, swaps = sentences_of(told), {"Anna": "Bank", "Bank": "Anna", "baker": "cook", "smith": "cook"}
    for at, sentence in enumerate(sentences):
        for word in re.finditer("|".join(swaps), sentence):
            wrong = f"{sentence[: word.start()]}{swaps[word[0]]}{sentence[word.end() :]}"
            with pytest.raises((AssertionError, StopIteration)):
                assert_is_true(told, [*sentences[:at], wrong])


def test_figure_8_opens_where_the_confirmed_entry_is_overwritten_and_gets_its_hint_first():
    page = page_for("chronicle")
    told = Narrator(page, stored_story(FIGURE_8))
    old, new = told.story.changes(told.decisive)["log"]
    assert highlights(told).entry in set(old) - set(new)
    assert re.search(r"It was made with term = \d in step \d+, but S\d has term = \d by then", told.cause)
    assert not re.search("goes back|letters are lost", told.cause)
    assert_is_true(told)
    assert "made in an earlier term" in page.file.hint[hints_to_take(page, 4, None, 0) - 1].text


def test_none_is_called_none():
    told = narrator_of(rule(page_for("town-crier"), "herald, on start():\n    announce(None)\n"))
    assert "announces “None”" in told.consequence


@pytest.mark.soak
@pytest.mark.parametrize("level", PAGES)
def test_every_wrong_protocol_of_a_page_is_told_truly_in_thirty_steps(level):
    page = page_for(level)
    for text in (page.file.page.starter, *(each.text for each in page.file.protocol if each.fails)):
        told = narrator_of(rule(page, tidied(text), full_proof=False))
        assert shown(told) <= 30
        assert_is_true(told)
