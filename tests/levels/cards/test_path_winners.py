"""On both paths, a winner that falls to a stronger enemy has been read, and its lesson is true of it.

If this fails, run `strategikon check LEVEL --winners`. Strengthen the night, or make its lesson true of the
winner, and add that to `REVIEWED`.
"""

from typing import NamedTuple

import pytest

from levels.cards.winners.audit import audit, is_built
from levels.cards.winners.listing import lines_of
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.paths import BOTH_PATHS
from tests.soak import times_scale

TRIES, STATES = 2_000, 100_000
"""The budget of a night. The largest nights leave most of their winners undecided within it."""


class Review(NamedTuple):
    """Winners that break one of these `goals`, and have these `lines` in this order in a block."""

    goals: str
    block: str
    lines: tuple[str, ...]
    why_the_lesson_is_true: str

    def covers(self, lines, goal):
        rest = iter(lines[self.block])
        return goal in self.goals.split() and all(each in rest for each in self.lines)


SECOND_KEY = (
    "The KEY is sent again, to a live holder only if a letter is late. The lesson assumes that none is."
)
UNNUMBERED = "This line refuses letters without a number, which only the earlier nights have."
REVIEWED = {
    ("granary-key", 2): [
        Review("twice", "keeper.timer", ("resend",), SECOND_KEY),
        Review("twice", "keeper.BACK", ("resend",), SECOND_KEY),
    ],
    ("granary-key", 4): [Review("churn", "store.READ", ("refuse: at most",), UNNUMBERED)],
    ("granary-key", 5): [
        Review("waiting", "store.READ", ("compare: equal to",), UNNUMBERED),
        Review("waiting", "store.WRITE", ("refuse: at most",), UNNUMBERED),
    ],
    ("wolves-or-sheep", 3): [
        Review(
            "twice", "captain.dawn", ("decide", "decide"), "It floods the news, and repeats the same decision."
        )
    ],
    ("chat-by-post", 4): [
        Review(
            "idling",
            "diner.MAIL",
            ("copy",),
            "Bruno's copies make up for a guard who looks in his tray too early. They have their own lesson.",
        )
    ],
}
NIGHTS = [
    (id, night.number) for id in BOTH_PATHS for night in nights_of(shipped().level(id)) if is_built(night)
]


def test_every_review_is_about_a_night_on_the_paths():
    assert set(REVIEWED) <= set(NIGHTS)


@pytest.mark.soak
@pytest.mark.parametrize(("id", "number"), NIGHTS)
def test_every_winner_that_falls_has_been_reviewed(id, number):
    nights = nights_of(shipped().level(id))
    found = audit(night := nights[number - 1], nights, times_scale(TRIES), times_scale(STATES))
    assert found.wins
    broken = [
        (result.enemy, lines_of(night, each.orders), each.attack.failure.goal)
        for result in found.enemies
        for each in result.broken
    ]
    reviews = REVIEWED.get((id, number), ())
    assert [each for each in broken if not any(review.covers(*each[1:]) for review in reviews)] == []
