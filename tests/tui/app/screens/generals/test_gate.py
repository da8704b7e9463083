"""Letters at the gate: x and c decide on each one, and enter submits them all."""

from pathlib import Path

import pytest

from tests.levels.stages import old_gate
from tests.tui.app.screens.player import player

pytestmark = pytest.mark.slow


async def test_each_answer_shows_immediately_and_enter_submits(tmp_path: Path) -> None:
    async with player(tmp_path, level=old_gate()) as city:
        await city.press("c")
        assert city.match.drafts == {0: "let through"}
        assert [row.cells[-1] for row in city.body("dispatches").rows[:2]] == ["let through", "at the gate"]
        # The cursor has gone on to the letter that is still open.
        assert city.panel.place == 1
        await city.press("c")
        assert city.match.run.picks == ()
        await city.press("enter")
        assert city.match.run.picks == (0, 0)
        assert city.panel.value == "let through"
        assert city.panel.place == 0

        # Undo also reopens the last letter.
        await city.press("u")
        assert (city.match.run.picks, dict(city.match.drafts)) == ((), {0: "let through"})
        await city.press("U")
        assert (city.match.run.picks, dict(city.match.drafts)) == ((0, 0), {})

        await city.press("xx enter")
        assert city.match.status == "between"


async def test_enter_lets_undecided_letters_through(tmp_path: Path) -> None:
    async with player(tmp_path, level=old_gate()) as city:
        await city.press("x")
        assert city.footer["enter"] == "go"
        await city.press("enter")
        assert city.match.run.picks == (1, 0)


async def test_a_hint_after_a_capture_names_the_letter_by_its_number_on_the_board(tmp_path: Path) -> None:
    async with player(tmp_path, level=old_gate()) as city:
        await city.press("x enter")
        # Letter 3 answers letter 1, and is never sent.
        assert "letter 4" in city.shown().lower()
        assert city.match.batch[0].subject.text.startswith("letter 4, ")


@pytest.mark.soak
async def test_undo_after_a_loss_reopens_every_letter(tmp_path: Path) -> None:
    async with player(tmp_path, level=old_gate()) as city:
        await city.press("enter*4")
        assert city.match.status == "lost"
        await city.press("u")
        assert (city.match.run.picks, dict(city.match.drafts)) == ((0, 0), {})
        # One key decides on one letter only.
        await city.press("x x enter")
        assert city.match.status == "between"
