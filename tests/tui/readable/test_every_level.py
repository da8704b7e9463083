"""Every level is readable at both sizes and in plain mode: along its solution, and after a failed try."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.nicknames import with_nicknames
from levels.game.session import LevelSession
from tests.levels.typed.ids import ON_A_BOARD
from tests.soak import soak_except
from tests.tui.readable.checks import complaints
from tests.tui.readable.moments import moments, steps
from tests.tui.readable.prompts import check_prompts
from tui.capture.screenshots import studio

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers", "unpainted", "no_campaign")]


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, "one-last-letter", "the-receipt"))
async def test_level_is_readable(id, pytestconfig):
    """Also compares each stage's first board at 80x24 with its golden, which `--snapshot-update` rewrites."""
    session = LevelSession(with_nicknames(shipped().level(id)))
    played, firsts = dict(steps(session)), []
    for size in ((80, 24), (120, 36)):
        found = []
        async with studio(size) as game:
            async for moment in moments(game, session, played):
                found += (f"{size}, {moment}: {each}" for each in complaints(game.app.screen, moment))
                if moment.endswith("first") and size == (80, 24):
                    firsts += (
                        f"== {moment}",
                        *(e.text.rstrip() for e in game.app.screen._compositor.render_strips()),
                    )
        assert not found, "\n".join(found)
    check_prompts(session, played)
    golden, text = Path(__file__).with_name("goldens") / f"{id}.txt", "\n".join(firsts) + "\n"
    if pytestconfig.getoption("update_snapshots"):
        golden.write_text(text, "utf-8")
    assert golden.exists(), "Record this level's first screens by running this test with --snapshot-update."
    assert text == golden.read_text("utf-8")
