"""Sharing stages and oracles between games does not change their results."""

from typing import Any

import pytest

import levels.game.level_cache
from levels.format.campaign import shipped
from levels.game.level_cache import MAX_PLAYS, SharedLevelCache
from levels.game.opening import Replayed, replay
from levels.game.session import LevelSession
from levels.stage.advice.solver import solve
from tests.levels.game.workings_helpers import drawn, won
from tests.quick_wins import quick_wins
from tests.soak import soak, times_scale, without_pages


def told(replayed: Replayed) -> tuple[object, ...]:
    play = replayed.session
    assert isinstance(play, LevelSession)
    return replayed.won, replayed.stars, replayed.reason, play.status, play.spent_by_stage, play.run.picks


@pytest.mark.parametrize("draws", [1, soak(times_scale(2))])
@quick_wins()
@pytest.mark.usefixtures("shared_verdicts")
def test_sharing_stages_does_not_change_results(draws: int) -> None:
    shared = SharedLevelCache()
    for level in map(shipped().level, without_pages(shipped().ids[::30]) if draws == 1 else shipped().ids):
        plays = [*(drawn(level, seed) for seed in range(draws)), won(level)]
        alone = [told(replay(play, level)) for play in plays]
        assert alone[-1][:2] == (True, 3)
        assert [told(replay(play, level, shared)) for play in plays] == alone


def test_a_stage_is_solved_once_for_all_games(monkeypatch: pytest.MonkeyPatch) -> None:
    asked = []

    def counted(*question: Any) -> Any:
        asked.append(question)
        return solve(*question)

    level = shipped().level("three-all")
    play = won(level)
    monkeypatch.setattr(levels.game.level_cache, "solve", counted)
    shared = SharedLevelCache()
    for _ in range(5):
        assert replay(play, level, shared).stars == 3
    # The other stage is won by playing, so nobody asks about it.
    assert len(asked) == 1


def test_shared_stages_are_evicted_eventually() -> None:
    level, shared = shipped().level("the-order"), SharedLevelCache()
    first = shared(level, 0)
    assert all(shared(level, 0) is first for _ in range(MAX_PLAYS - 1))
    assert shared(level, 0) is not first
    assert shared(level, 1) is not shared(level, 0)
