"""What `test_break_and_fix.py` shares with other tests."""

import re

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.tui.app.screens.typed.blank_page_helpers import screen_text


def page(id):
    return page_of(shipped().level(id))


def on_screen(you, text):
    """Whether all of a text is shown, perhaps beside a scrollbar."""
    return " ".join(text.split()) in re.sub(" ?[▁-▇]+", "", screen_text(you))
