"""The levels that an author starts from have the campaign's flow, and a readable first board."""

import pytest

from levels.format.load import loads
from levels.war_room import Setting
from levels.war_room.saving import level_text
from tests.docs.pages import example_levels
from tests.levels.war_room.saving_helpers import CHAIN, FLOOD, OM
from tests.soak import soak
from tests.tui.readable.checks import complaints
from tui.app.main import StrategikonApp
from tui.capture.screenshots import studio
from tui.cli.commands.new_level import TEMPLATE

pytestmark = pytest.mark.usefixtures("shared_answers", "unpainted")

SETTINGS = {
    "traitor": Setting({**OM, "generals": 7, "traitors": [0, 6]}, {"traitor:0": "you", "traitor:6": "you"}),
    "general": Setting(OM, {"traitor:3": "flip", "general:1": "you"}, sees="own-view"),
    "city": Setting(CHAIN, {"network": "you"}),
    "scheduler": Setting(FLOOD, {"scheduler": "you"}),
}
# An exam opens with its instructions, and has no second try. A blank page has no board.
EXAMPLES = {level.id: level for level in map(loads, example_levels()) if not (level.exam or level.is_page)}
NAMES = ["template", *SETTINGS, *EXAMPLES]


def new_level(name):
    if name == "template":
        return loads(TEMPLATE.format(id="my-level", title="My level"))
    return EXAMPLES.get(name) or loads(level_text(SETTINGS[name], "my-level"))


@pytest.mark.parametrize("name", NAMES)
def test_it_has_a_story_on_the_board_and_a_rule_but_no_question(name):
    level = new_level(name)
    assert level.free
    assert level.intro
    assert all(stage.text.rules for stage in level.stages) if level.stages[1:] else level.text.rules
    assert (level.bet, level.predictions) == (None, ())


@pytest.mark.parametrize("size", [soak((80, 24)), soak((120, 36))], ids=str)
@pytest.mark.parametrize("name", NAMES)
async def test_its_first_board_is_readable(name, size, monkeypatch):
    monkeypatch.delattr(StrategikonApp, "get_default_screen")
    level = new_level(name)
    async with studio(size) as game:
        game.app.open_level(level)
        await game.settled()
        assert list(complaints(game.app.screen, "stage 1, first")) == []
