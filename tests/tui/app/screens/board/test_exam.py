"""Exams by keyboard: opening from the campaign or palette, leaving, resuming and reading the results."""

from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.format import campaign
from levels.generals.tasks.exam import Exam
from tests.tui.app.screens.board.exam_helpers import answer
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import BriefingScreen, CampaignScreen, PlayScreen, player


@pytest.mark.soak
async def test_exam_is_answered_by_keyboard_and_cannot_be_undone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("levels.game.today.randbelow", lambda _: 352)
    async with player(tmp_path) as student:
        await student.press("end enter")
        assert isinstance(student.screen, BriefingScreen)
        assert "Exam 1000353" in student.shown()
        await student.press("enter")
        assert student.sentence.splitlines() == [
            "Choose an answer, then submit it.",
            "Rule: Submitted answers are final, and there are no hints.",
        ]
        assert not {"u", "h", "v", "R"} & student.footer.keys()
        await answer(student)
        assert "1 right so far" in student.shown()
        # The habitual enter hands nothing in, and there is no way back.
        await student.press("enter u")
        assert len(student.session.answers) == 1
        await answer(student, rightly=False)
        assert student.says("✓ × ?")
        # The game ends at once, the window is closed.

    async with player(tmp_path) as again:
        assert again.sentence == "Exam 1000353 is unfinished: enter resumes where you left off."
        await again.press("end enter")
        assert isinstance(again.screen, PlayScreen)
        assert [each.right for each in again.session.answers] == [True, False]
        for _ in range(8):
            await answer(again)
        assert again.screen.result.debrief.headline == "9 of 10 answers are right."
        assert again.stars == 2
        assert "strategikon exam --seed 1000353" in again.result
        await again.press("enter")
        assert isinstance(again.screen, CampaignScreen)


@pytest.mark.soak
async def test_the_palette_opens_an_exam(tmp_path: Path) -> None:
    async with player(tmp_path) as student:
        await student.press("f5")
        await student.strike(*"exam")
        await student.settled()
        await student.pilot.pause(0.3)
        await student.press("enter")
        assert isinstance(student.screen, BriefingScreen)
        assert student.session.level.exam


@pytest.mark.soak
async def test_numbered_exam_resumes_where_it_left_off(tmp_path: Path) -> None:
    level = campaign.shipped().level("exam-17")
    async with player(tmp_path, level=level) as student:
        await student.press("enter")
        await answer(student)
    async with player(tmp_path, level=level) as again:
        assert isinstance(again.screen, PlayScreen)
        assert len(again.session.answers) == 1


def test_exam_in_plain_mode(tmp_path: Path) -> None:
    model = Exam(17)
    lines = []
    for question in model.questions:
        first = 1
        for ask in question.asks:
            lines.append(str(first + ask.options.index(ask.right)))
            first += len(ask.options)
        lines.append("submit")
    # Left after two questions, and gone on with.
    typed(tmp_path, "exam-17", lines="\n".join([*lines[:4], "undo", "quit", ""]))
    told = typed(tmp_path, "exam-17", lines="\n".join([*lines[4:], ""]))
    assert "10 of 10 answers are right." in told
    assert "\n10. " in told


@pytest.mark.soak
async def test_assigned_exam_cannot_be_restarted(tmp_path: Path) -> None:
    (tmp_path / "pack.toml").write_text(
        'format = 1\nid = "midterm"\ntitle = "Midterm"\norder = ["exam-17", "the-order"]\n', encoding="utf-8"
    )
    async with player(tmp_path / "home", pack=open_pack(tmp_path)) as student:
        await student.play("exam-17")
        await answer(student)
        await student.press("escape")
        assert "n" not in student.footer
        await student.press("n")
        assert student.sentence.startswith("Each question of an exam can be answered once")
        await student.press("enter")
        assert len(student.session.answers) == 1
