"""The scenes of the scribe and the exam."""

from dataclasses import replace

import pytest

from levels.generals.exam_paper.paper import GROUPS, make_question
from tests.tui.view.generals.exhibits.look import boards, picture
from tui.view.draw.glyphs import ASCII
from tui.view.generals.tasks.exam import QuestionExhibit, _answer


def scene_of(question):
    return QuestionExhibit(question, _answer(question, {}).rows, (True, False), 10)


@pytest.mark.parametrize("kind", [kind for _, group in GROUPS for kind in group])
def test_a_question_fits_with_its_picture_and_all_answers(kind):
    for seed in range(6):
        question = make_question(kind, seed)
        scene = scene_of(question)
        text = picture(scene, cursor=(0, 0))
        assert len(text.splitlines()) <= 15
        assert text != picture(scene_of(replace(question, facts=None)), cursor=(0, 0))
        assert text.count("‹") == 1
        assert "…" not in text
        assert all(cell in text for row in scene.rows for cell in row.cells[: 1 + (kind == "the_office")])
        assert all(picture(scene, width, glyphs=ASCII).isascii() for width in (3, 40, 80))


def test_the_picture_does_not_single_out_the_liar():
    question = make_question("the_false_row", 1)
    others = (replace(question, facts=replace(question.facts, liar=liar)) for liar in range(1, 5))
    assert {picture(scene_of(other)) for other in others} == {picture(scene_of(question))}


@pytest.mark.parametrize("level", ["count-the-notes", "columns-of-truth"])
def test_a_table_starts_on_a_blank_and_ends_with_the_decision(level):
    first, drafted, last, *_ = (board.scene for _, board in boards(level))
    for width in (40, 80):
        text = picture(first, width, cursor=first.start())
        assert text.count("‹") == text.count("‹?›") == 1
        assert picture(last, width, glyphs=ASCII).isascii()
    assert not drafted.narration.headline
    assert "✓" not in picture(drafted)
    assert (
        f"{last.exhibit.deciders[0]} {last.exhibit.grid.rows[-len(last.exhibit.deciders)].cells[0].value}s"
        in last.narration.headline
    )
    assert last.frame(drafted, last.ticks(drafted) - 1) == last
