"""Makes the decisions of an attack with keys alone. It reads the screen's objects only to find the keys."""

from engine.checker._by_hand.literals import parse_message
from engine.checker._by_hand.rules import attempt, decide
from engine.checker.seals import seals_in
from levels.page._attack import words
from levels.page._attack.options import Item, items, options
from tests.tui.screens.hands import Mouse
from tui.screens.menu import Menu
from tui.screens.pages._attack.forecast import ForecastScreen

KEYS = {"hold": "z", "lose": "x"}


async def move_to(you, at):
    by = at - you.screen.cursor
    await you.strike(*["down" if by > 0 else "up"] * abs(by))


async def pick(you, start):
    at = next(at for at, each in enumerate(you.screen.options) if each.startswith(start))
    await you.press(f"down*{at} enter")


async def make(you, decision):
    screen, now = you.screen, you.screen.now
    if decision.verb == "lie":
        await lie(you, decision)
    else:
        wanted = decide(now, decision).run.acts

        def fits(each):
            after = each.verb == decision.verb == "talk" and attempt(now, each)
            return each == decision or (after and after.run.acts == wanted)

        item, own = next((item, each) for item in items(now) for each in options(now, item) if fits(each))
        await you.press("" if item in screen.items else "S")
        await move_to(you, screen.items.index(item))
        await you.press(KEYS.get(own.verb, "enter"))
        if isinstance(you.screen, Menu):
            await pick(you, words.label(now, own))
    assert screen.now.previous is now, you.shown()


async def lie(you, decision):
    """Only with what the form offers, and without typing."""
    (traitor, *receivers), wanted = decision.words, parse_message(decision.message)
    now = you.screen.now
    await move_to(you, you.screen.items.index(Item("process", now.names.index(traitor))))
    await you.press("enter")
    if isinstance(you.screen, Menu):
        await pick(you, f"{wanted.kind}(")
    form = you.screen

    def wrong_rows():
        """The values come first, since they decide which of the traitor's own seals are offered."""
        for at, row in sorted(enumerate(form.rows), key=lambda each: bool(each[1].seal)):
            if row.seal:
                needed = list(seals_in(wanted.values[row.field])).count(row.seal)
                is_wrong = form.form.attached(row.field).count(row.seal) < needed
            elif row.field is None:
                is_wrong = row.is_ticked != (row.text in receivers)
            else:
                is_wrong = form.form.message.values[row.field] != wanted.values[row.field]
            if is_wrong:
                yield at

    for _ in range(40):
        for at in list(wrong_rows())[:1]:
            await move_to(you, at)
            await you.strike("space")
    assert not list(wrong_rows()), you.shown()
    await you.press("enter")


async def _tell(you, receiver, number):
    screen = you.screen
    if isinstance(you.hands, Mouse):
        region, index = (
            screen.query_one("#page-run").content_region,
            1 + screen.view().table.offers.index(number),
        )
        for wanted in (lambda spot: spot.at == (receiver, 0), lambda spot: spot.node == index):
            spot = next(filter(wanted, screen._drawing.spots))
            await you.hands.click(region.x + spot.x + 1, region.y + spot.y)
    else:
        await move_to(you, screen.items.index(Item("process", receiver)))
        await you.press(str(number))


async def break_it(you):
    """Close the story, and play the page's own attack."""
    if isinstance(screen := you.screen, ForecastScreen):
        for each in (each for each in screen.page.target.solution if each.verb == "lie"):
            await _tell(you, screen.now.names.index(each.words[1]), parse_message(each.message).values[0])
        await you.hands.run()
        await you.settled()
    else:
        await you.press("enter")
        for decision in you.screen.page.target.solution:
            await make(you, decision)
    assert you.screen.now.is_broken
