"""The lesson after a night of standing orders fits the orders that won it."""

from functools import cache

import pytest

from engine.language.setup import HandlerId, Line
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

LEVELS = ("march-at-dawn", "granary-key", "chat-by-post", "one-man-one-vote", "ink-and-pencil")
GENERAL = None
"""No conditional lesson fits."""

JOGGED_BY_COPIES = {
    "guard.MAIL": "drain, hold, await: the letter noted on it, read",
    "diner.MAIL": "note: which letter asked, copy, answer",
}
VOTES_TWICE = {
    "lieutenant.ORDER": "keep, tell, tell, act: three equal votes",
    "lieutenant.VOTE": "vote, act: three equal votes",
}
ASKS_TWICE = {"general.start": "ask, ask", "general.PAGE": "gather: 3 PAGEs, adopt: any PAGE shows, propose"}

WINNERS = [
    ("granary-key", 2, {}, GENERAL),
    ("granary-key", 2, {"keeper.timer": "lend, time, expire"}, "forgets a live holder"),
    ("granary-key", 2, {"keeper.timer": "expire, lend, time, expire"}, "forgets a live holder"),
    ("chat-by-post", 4, {}, GENERAL),
    ("chat-by-post", 4, JOGGED_BY_COPIES, "copies are not needed"),
    ("one-man-one-vote", 2, {}, GENERAL),
    ("one-man-one-vote", 2, VOTES_TWICE, "wait for three votes"),
    ("ink-and-pencil", 3, {}, GENERAL),
    ("ink-and-pencil", 3, ASKS_TWICE, "asks twice"),
]
"""A night, changes to its solution, and a phrase of the lesson that these orders get."""


@cache
def nights(level):
    return nights_of(shipped().level(level))


def design(level, number, changes):
    night = nights(level)[number - 1]

    def line(text):
        card, _, setting = text.partition(": ")
        return Line(card, night.cards[card].settings.index(setting))

    blocks = {HandlerId(*name.split(".")): filter(None, text.split(", ")) for name, text in changes.items()}
    return night, night.solution | {block: tuple(map(line, texts)) for block, texts in blocks.items()}


@pytest.mark.parametrize(("level", "number", "changes", "phrase"), WINNERS)
def test_each_design_gets_its_lesson(level, number, changes, phrase):
    night, orders = design(level, number, changes)
    lesson = night.lesson_for(orders)
    assert lesson is None if phrase is GENERAL else phrase in lesson


@pytest.mark.parametrize(("level", "number", "changes"), [each[:3] for each in WINNERS if each[2]])
def test_each_design_wins(level, number, changes):
    night, orders = design(level, number, changes)
    assert all(line in night.offered(block) for block in night.open for line in orders[block])
    assert night.verdict(orders).holds


@pytest.mark.parametrize("level", LEVELS)
def test_each_conditional_lesson_has_a_winner_that_gets_it_and_one_that_does_not(level):
    for night in nights(level):
        designs = (design(*each[:3])[1] for each in WINNERS if each[:2] == (level, night.number))
        shown = set(map(night.lesson_for, designs))
        assert all({each.says} < shown for each in night.lessons), night.title
