"""A task whose search was stopped answers "unknown", and gives the real answer when it is asked again."""

from dataclasses import replace

import pytest

from engine.oracle.plans.assessment import assess
from engine.oracle.question import SearchLimits, stopped_after
from levels.format import campaign
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from tests.earlier_levels import earlier_level
from tests.soak import soak

DAYS = [
    pytest.param(
        stage, id=f"{level.id}-{number}", marks=[pytest.mark.soak] if level.id == "toss-a-coin" else []
    )
    for level in (campaign.shipped().level("toss-a-coin"), earlier_level("change-of-view"))
    for number, stage in enumerate(level.stages)
    if stage.task is not None and stage.task.kind == "day"
]


@pytest.mark.parametrize("stage", DAYS)
def test_a_stopped_day_search_is_not_cached(stage):
    playing = PlayableStage(stage)
    stopped, expected = solve(playing, limits=SearchLimits(stop=lambda: True)), solve(PlayableStage(stage))
    if stopped.because.rule != "theorem":
        assert (stopped.verdict, stopped.because.limit) == ("unknown", "time")
    assert solve(playing).because == expected.because


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "module"),
    [
        ("one-administrator", "changeover"),
        ("whom-do-you-bribe", "bribes"),
        ("two-towers", "oracle"),
        soak("the-directory", "oracle"),
    ],
)
def test_an_unknown_assessment_is_not_a_verdict(level, module, monkeypatch):
    because = stopped_after(7, "time")
    stages = (earlier_level(level) if module == "changeover" else campaign.shipped().level(level)).stages
    task = PlayableStage(next(each for each in stages if each.task and each.task.kind == "plan")).model
    for judge in (module, "lookups"):
        monkeypatch.setattr(
            f"levels.generals.judges.{judge}.assess",
            lambda *args: replace(assess(*args), verdict="unknown", attack=None, because=because),
        )
    outcome = task.judge_.outcome(task.setting(task.settings[0][1]))
    assert (outcome.holds, outcome.why) == (None, because.text)
