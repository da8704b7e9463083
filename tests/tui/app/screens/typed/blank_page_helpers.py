"""What `test_blank_page.py` shares with other tests."""

from textual import events

from levels.format.page.page import page_of
from levels.game import moves
from tests.tui.app.screens.player import player
from tui.app.screens.typed.blank_page import PageScreen


async def type_in(you, text):
    await you.strike(*({"\n": "enter", "\b": "backspace"}.get(each, each) for each in text))


async def paste(you, text):
    await you.strike("ctrl+a")
    you.app.post_message(events.Paste(text))
    await you.settled()


async def open_editor(you):
    """Close the task. If the page opens with an attack, win that, and leave out its replay against each fix."""
    if page_of(you.session.level).target:
        session = you.session
        session.play(moves.Write(session.playing.model.reference_texts()[0]))
        you.app.show_screen(PageScreen(session))
        await you.settled()
    if not isinstance(you.screen, PageScreen):
        await you.press("enter")


async def run(you, text):
    await paste(you, text)
    await you.press("f2")


def screen_text(you):
    return " ".join(you.shown().replace("│", " ").split())


def treaty(home, **options):
    return player(home, start="treaty", **options)
