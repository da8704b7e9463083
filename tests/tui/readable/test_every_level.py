"""Every level is readable at both sizes and in plain mode: along its solution, and after a failed try."""

import pytest

from levels.format.campaign import shipped
from levels.format.nicknames import with_nicknames
from levels.game.level_session import LevelSession
from tests.levels.typed.ids import ON_A_BOARD
from tests.soak import soak_except
from tests.tui.readable.checks import complaints
from tests.tui.readable.moments import moments, steps
from tests.tui.readable.prompts import check_prompts
from tui.capture.screenshots import studio

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers", "unpainted", "no_campaign")]


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, "one-last-letter"))
async def test_level_is_readable(id):
    session = LevelSession(with_nicknames(shipped().level(id)))
    played = dict(steps(session))
    for size in ((80, 24), (120, 36)):
        async with studio(size) as game:
            found = [
                f"{size}, {moment}: {complaint}"
                async for moment in moments(game, session, played)
                for complaint in complaints(game.app.screen, moment)
            ]
        assert not found, "\n".join(found)
    check_prompts(session, played)
