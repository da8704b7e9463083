"""Plain mode through a pipe saves the same moves as the full-screen game."""

from pathlib import Path
from typing import Any

import pytest

from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.levels.stages import typed_answers
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import player
from tests.tui.app.screens.reference_keys import win_stage

pytestmark = pytest.mark.slow


def moves(home: Path) -> list[dict[str, Any]]:
    """The moves of the one play that a folder keeps."""
    (file,) = (home / "transcripts").iterdir()
    return list(read_transcript(file).moves)


@pytest.mark.usefixtures("retired_levels_start")
async def test_the_last_word_is_won_through_a_pipe_as_on_the_screen(tmp_path: Path) -> None:
    async with player(tmp_path / "screen", start="last-word") as city:
        await city.press("x enter")
        await city.onwards()
        await city.press("enter x enter")
        await city.onwards()
        await city.press("enter enter x enter")
        assert city.stars == 3
    out = typed(tmp_path / "pipe", "last-word", lines="x\n2\nc\nx\nc\nc\nx\n")
    assert "Won. Belisarius marches alone and is beaten." in out
    assert out.count("\nstar: ") == 3
    assert moves(tmp_path / "pipe") == moves(tmp_path / "screen")


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_the_fourth_general_is_argued_through_a_pipe_as_on_the_screen(tmp_path: Path) -> None:
    async with player(tmp_path / "screen", start="the-fourth-general") as traitor:
        await win_stage(traitor)
        assert traitor.stars == 3
    lines = "impossible\nyes\n" + typed_answers("the-fourth-general", 1)
    out = typed(tmp_path / "pipe", "the-fourth-general", "--plain", lines=lines)
    assert out.count("\nstar: ") == 3
    # Only the screen asks for a failed run before the claim.
    on_screen = moves(tmp_path / "screen")
    assert moves(tmp_path / "pipe") == on_screen[on_screen.index({"move": "claim"}) :]


def test_eof_saves_the_game_and_the_next_start_offers_it(tmp_path: Path) -> None:
    out = typed(tmp_path, "one-last-letter", lines="x\nc\n")
    assert out.endswith("Game saved.\n")
    kept = moves(tmp_path)
    (left,) = Home(tmp_path).progress().unfinished
    assert (left.level_id, left.moves) == ("one-last-letter", sum(move["move"] != "predict" for move in kept))

    offer = 71  # As in every release: after 69 levels and the exam. Newer levels come last.
    out = typed(tmp_path, "--plain", lines=f"{offer}\nx\nc\nc\nx\nimpossible\nyes\n4\nsubmit\n")
    assert f"  {offer}  resume One last letter" in out
    assert "Type a letter's number (2): let through or capture" in out
    assert out.count("\nstar: ") == 3
    assert "One last letter  won, 3 of 3 stars" in out
    assert moves(tmp_path)[: len(kept)] == kept
    assert Home(tmp_path).progress().unfinished == ()


@pytest.mark.soak
async def test_long_numeric_range_is_printed_on_one_line(tmp_path: Path) -> None:
    async with player(tmp_path / "screen", start="twenty-envoys") as planner:
        await planner.press("space right*2 down right*2 down right enter")
        assert planner.stars == 3
    out = typed(tmp_path / "pipe", "twenty-envoys", lines="1 2\n2\n2\n3 21\n3 1\nsubmit\n")
    assert "  1  messengers on road 1: 0 to 20 (now 20)\n" in out
    assert "Type a number from 0 to 20." in out
    assert out.count("\nstar: ") == 3
    assert moves(tmp_path / "pipe")[-1] == moves(tmp_path / "screen")[-1]


def test_a_loss_names_neither_the_idea_nor_the_theorem(tmp_path: Path) -> None:
    lost, won = (typed(tmp_path / end, "the-order", lines=f"{end}\ndecide\nmore\n") for end in ("r", "a"))
    assert "Not yet." in lost
    assert "Won." in won
    for said in ("Loyal lieutenants must agree with each other", "IC1, agreement: all loyal"):
        assert said in won
        assert said not in lost
