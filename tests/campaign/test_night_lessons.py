"""The lesson after a night of standing orders fits the orders that won it."""

from functools import cache

import pytest

from engine.language.setup import HandlerId, Line
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.soak import soak

LEVELS = (
    "march-at-dawn", "night-watch", "half-the-army", "autopilot", "open-sesame", "granary",
    "group-chat", "paymaster", "scribes", "granary-key", "pay-once", "chat-by-post", "one-man-one-vote",
    "ink-and-pencil",
)  # fmt: skip
GENERAL = None
"""No conditional lesson fits."""

NO_ASKING = {
    "general.start": "propose",
    "general.REPORT": "",
    "scribe.ASK": "",
    "scribe.WRITE": "answer, write: if my page is blank, answer",
}
RIGHT_FIRST = {
    "captain.start": "tell: right, tell: left",
    "captain.NEWS": "believe: if it says sheep, tell: right",
}
DEPUTY = {"captain.start": "tell: left", "captain.NEWS": "deputy, leader, tell: right, tell: left"}
KEEPS_THE_LEDGER = {
    "server.PAY": "listed, pay: the PAY's number",
    "server.CASHED": "write: in the ledger, done",
}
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
    ("night-watch", 1, {}, GENERAL),
    ("night-watch", 1, {"captain.NEWS": "leader"}, "Following a leader"),
    ("night-watch", 1, {"captain.NEWS": "majority"}, "majority vote"),
    ("night-watch", 2, {}, "only to the left"),
    ("night-watch", 2, RIGHT_FIRST, "only to the right"),
    ("night-watch", 2, {"captain.NEWS": "believe: if it says wolves, tell: left, tell: right"}, GENERAL),
    ("night-watch", 2, DEPUTY, GENERAL),
    ("autopilot", 1, {}, "built the median"),
    ("autopilot", 1, {"computer.dawn": "sane, cross: highest, fly: highest"}, GENERAL),
    ("granary", 2, {}, GENERAL),
    ("granary", 2, {"keeper.HERE": "unmark, time"}, "heartbeat"),
    ("pay-once", 4, {}, GENERAL),
    ("pay-once", 4, KEEPS_THE_LEDGER, "still need his ledger"),
    ("scribes", 2, {}, "finishes what she began"),
    ("scribes", 2, NO_ASKING, "never adopts"),
    ("scribes", 3, {}, "Overwriting"),
    ("scribes", 3, NO_ASKING, "never adopts"),
    ("scribes", 5, {}, "a promise"),
    ("scribes", 5, {"general.REPORT": "gather: two, ranked: lowest, propose"}, "lowest rank"),
    ("scribes", 5, {"scribe.WRITE": "write: over anything, junior: below, answer"}, "do not confirm"),
    ("scribes", 6, {}, "refuse lower ranks"),
    ("scribes", 6, {"scribe.WRITE": "older, write: over anything, junior: below, answer"}, GENERAL),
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


@pytest.mark.parametrize(
    ("level", "number", "changes"),
    [soak(*each[:3]) if each[0] == "scribes" and each[1] > 4 else each[:3] for each in WINNERS if each[2]],
)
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
