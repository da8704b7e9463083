"""The story of an attack in progress says only what the player has made happen."""

from random import Random

import pytest

from levels.explain.attack_story import WAIT, AttackStory
from levels.explain.narrator import Narrator
from levels.explain.scenes import CALM
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.attack import words
from levels.typed.attack.progress import position_after
from levels.typed.attack.random_play import random_attack
from tests.levels.typed.attacks import after
from tests.levels.typed.ids import ATTACKS
from tests.soak import soak_except


def story_after(script):
    target = page_of(shipped().level("high-watermark")).target
    return AttackStory(target.starter, after(target.start(), script))


@pytest.mark.parametrize(
    ("move", "is_lost"),
    [
        ("hold A B DATA", False),
        ("crash B", False),
        ("lose A B DATA", True),
        ("lose A B DATA; repeat A B DATA", False),
    ],
)
def test_only_a_letter_that_the_player_loses_is_lost(move, is_lost):
    story = story_after(f"ask A write; {move}")
    assert next(letter for step in story.steps for letter in step.sent).lost == is_lost
    assert CALM not in [each.event for each in story.scenes]


def test_a_crash_between_two_handlers_reads_no_letter():
    [crash] = [each for each in story_after("ask A write; crash B").steps if each.crashed]
    assert (crash.event, crash.letter, crash.lines) == (WAIT, None, ())


@pytest.mark.parametrize("id", soak_except(ATTACKS, "high-watermark", "forked-chain"))
def test_steps_keep_their_numbers_and_every_link_has_an_answer(id):
    page = page_of(shipped().level(id))
    program, won = page.target.starter, position_after(page.target, page.target.solution)
    before, whole = AttackStory(program, won.previous), AttackStory(program, won)
    assert [e.at for e in whole.steps[: len(before.steps)]] == [e.at for e in before.steps]
    assert Narrator(page, whole).consequence.lower() == words.consequence(page, program, won).lower()
    for now in won, *(random_attack(page, won.path[0], 8, Random(seed)) for seed in range(3)):
        story = AttackStory(program, now)
        inquiry = Narrator(page, story).inquiry
        for answer in inquiry.summary, *(inquiry.about(each.number) for each in story.steps):
            assert all(inquiry.answer(each.question).findings for each in answer.links)
