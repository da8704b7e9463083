"""No sequence of keys, clicks and resizes crashes the game, however fast it arrives.

`STORM=123 .venv/bin/python -m pytest tests/tui/test_storm.py` repeats run 123 alone.
"""

import os
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from tests.soak import times_scale
from tests.tui.app.screens.player import player
from tests.tui.storm import Storm

pytestmark = pytest.mark.usefixtures("unpainted", "quick_pages", "shared_verdicts")

ALONE = os.environ.get("STORM")


async def storm(seeds: range, folder: Path) -> None:
    """All runs share one start of the game."""
    async with player(folder / "home") as somebody:
        weather = Storm(somebody, folder / "homes")
        for seed in seeds:
            await weather.run(seed)
        await weather.end()


def groups(runs: int, size: int) -> list[range]:
    """Run 0 and those after it, in groups; or the one that is asked for."""
    if ALONE:
        return [range(int(ALONE), int(ALONE) + 1)]
    return [range(first, first + size) for first in range(0, runs, size)]


def name(seeds: range) -> str:
    return f"{seeds[0]}-{seeds[-1]}"


@pytest.mark.parametrize("seeds", groups(3, 3), ids=name)
async def test_random_keys_never_crash_the_game(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seeds: range
) -> None:
    monkeypatch.chdir(tmp_path)
    await storm(seeds, tmp_path)


@pytest.mark.soak
@pytest.mark.parametrize("seeds", groups(times_scale(500), 100), ids=name)
async def test_random_keys_never_crash_the_game_in_many_runs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seeds: range
) -> None:
    monkeypatch.chdir(tmp_path)
    await storm(seeds, tmp_path)


@pytest.mark.soak
@pytest.mark.parametrize("id", shipped().ids)
@pytest.mark.usefixtures("no_campaign")
async def test_random_input_never_crashes_a_level(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, id: str
) -> None:
    monkeypatch.chdir(tmp_path)
    async with player(tmp_path / "home") as somebody:
        await Storm(somebody, tmp_path / "homes").run_level(shipped().level(id), rounds=8)
