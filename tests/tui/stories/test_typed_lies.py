"""If a lie can have many numbers, the player chooses its receiver, and then types the number."""

import pytest

from levels.standing_orders.explain import steps_of
from tests.campaign.plain_player import PlainPlayer, opened
from tests.tui.stories.player import player
from tui.widgets.choice_list import Choices

pytestmark = pytest.mark.usefixtures("shared_answers")


def heights(session):
    return [
        (step.fields["who"], step.fields["feet"])
        for step in steps_of(session.run.now.trace)
        if step.fields["event"] == "HEIGHT"
    ]


@pytest.mark.soak
async def test_a_number_is_typed_corrected_or_clicked(tmp_path):
    async with player(tmp_path) as you:
        await you.play("autopilot")
        for _ in range(4):
            you.skip_stage()
        await you.press("enter enter")
        assert you.screen.options[:-1] == tuple(f"Radar sends HEIGHT … to {to}" for to in ("Ada", "Bea", "Cy"))
        await you.press("enter 7 1 0")
        assert "710 (the nearest on offer is 700)" in you.shown()
        await you.press("enter")
        assert heights(you.match) == [("Ada", 700)]
        await you.press("enter enter")
        await you.pilot.click(Choices, offset=(4, 2))
        await you.settled()
        assert heights(you.match) == [("Ada", 100), ("Ada", 700)]  # Ada reads only the first.
        await you.press("enter enter 5 9 backspace 0 0 enter")
        assert heights(you.match) == [("Ada", 500), ("Ada", 100), ("Ada", 700)]
        assert "All three computers divide by zero" in you.shown()
        assert "yes" not in you.shown()  # The line that crashes is not a question.


def test_plain_mode_asks_for_the_number():
    you = PlainPlayer(opened("autopilot", 2))

    def script():
        yield from ("go", "step 1", "2")
        assert "from 0 to 5000" in you.reply
        yield "high"
        assert "Nothing was sent" in you.reply
        yield from ("step 1 2", "back")
        assert heights(you.session) == []
        yield from ("step 1 2", "440")
        assert "The nearest number on offer is 450." in you.reply
        assert heights(you.session) == [("Bea", 450)]
        yield "step 1 1 0"

    you.play(script)
    assert you.won
