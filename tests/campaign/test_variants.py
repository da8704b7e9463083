"""Variants of the campaign's levels, with the generals in different seats."""

import pytest

from levels.course.variants import variants
from levels.format.campaign import shipped
from levels.game.level_cache import LevelCache
from levels.generals.tasks.cases import Cases
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage
from tests.paths import RELEASED_IDS

pytestmark = pytest.mark.soak

REVIEWED = (
    "ask-them-twice", "seven-tents", "three-all", "columns-of-truth", "dead-mans-order", "endless",
    "never-changing", "borrowed-seals", "third-round", "seventh-general",
)  # fmt: skip
NEW = tuple(id for id in shipped().ids if id not in RELEASED_IDS and variants(shipped().level(id))[1:])


def test_the_texts_of_the_variants_were_reviewed():
    """No test can tell whether a text is still true. Read one of `variants(level)`, then list the level."""
    assert {level.id for level in shipped().levels if len(variants(level)) > 1} == {*REVIEWED, *NEW}


@pytest.mark.parametrize("id", REVIEWED + NEW)
def test_a_variant_has_the_same_verdicts_and_pars(id):
    level = shipped().level(id)
    for stages in zip(level.stages, variants(level)[-1].stages, strict=True):
        original, varied = (solve_within_limits(PlayableStage(stage))[0] for stage in stages)
        assert (varied.verdict, varied.par) == (original.verdict, original.par)


def case_sizes(level):
    """For each series of cases that a player can meet first: how many targets and right marks each case has."""
    cache = LevelCache(level)
    # A variant does not say which goals are impossible.
    for number, stage in enumerate(shipped().level(level.id).stages):
        claimed = stage.claim and stage.claim.play and stage.goal.expect == "impossible"
        task = (cache.after_claim(number) if claimed else cache).make(number).model
        if isinstance(task, Cases):
            cases = (task.argument.case(0, at) for at in range(task.length))
            yield [(len(case.targets), len(case.answer) if task.argument.several else 1) for case in cases]


@pytest.mark.parametrize("id", REVIEWED + NEW)
def test_every_variant_deals_cases_of_the_same_size(id):
    level, *others = variants(shipped().level(id))
    expected = list(case_sizes(level))
    assert all(list(case_sizes(other)) == expected for other in others)
