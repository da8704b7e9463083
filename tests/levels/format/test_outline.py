"""`strategikon levels` lists the campaign without loading it."""

import subprocess
import sys

from levels.format import outline as _outline
from levels.format.campaign import shipped


def test_outlines_agree_with_the_loaded_levels():
    for chapter in shipped().chapters:
        for outline, level in zip(_outline.outlines(chapter), chapter.levels, strict=True):
            assert (outline.id, outline.title) == (level.id, level.title)
            for listed, stage in zip(outline.stages, level.stages, strict=True):
                goal = stage.goal
                assert listed == (stage.player.role, goal.do, goal.expect, goal.par, goal.measure)


def test_the_list_needs_no_validation():
    code = "import sys; from tui.cli.entry import run; sys.exit(run() or 'pydantic' in sys.modules)"
    assert (
        subprocess.run([sys.executable, "-c", code, "levels", "--answers"], capture_output=True).returncode == 0
    )
