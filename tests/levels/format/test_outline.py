"""`strategikon levels` lists the campaign without loading it."""

import subprocess
import sys
from io import StringIO

from levels.format import _outline
from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage
from tui.cli.commands.list_levels import list_levels


def test_outlines_agree_with_the_loaded_levels():
    for chapter in shipped().chapters:
        for outline, level in zip(_outline.outlines(chapter), chapter.levels, strict=True):
            assert (outline.id, outline.title) == (level.id, level.title)
            for listed, stage in zip(outline.stages, level.stages, strict=True):
                goal = stage.goal
                text = goal.do or PlayableStage(stage).sentence
                assert listed.goal, f"give each goal of {level.id} a “do”, or the list becomes slow"
                assert listed == (stage.player.role, text, goal.expect, goal.par, goal.measure)


def test_a_goal_without_a_text_is_derived(monkeypatch):
    list_levels(out=(listed := StringIO()), err=listed)
    monkeypatch.setattr(_outline, "_DERIVED_GOALS", {})
    list_levels(out=(derived := StringIO()), err=derived)
    assert derived.getvalue() == listed.getvalue()


def test_the_list_needs_no_validation():
    code = "import sys; from tui.cli.entry import run; sys.exit(run() or 'pydantic' in sys.modules)"
    assert (
        subprocess.run([sys.executable, "-c", code, "levels", "--answers"], capture_output=True).returncode == 0
    )
