"""At 80x24, whatever a verdict of either path names is on the screen with it."""

import re
from asyncio import to_thread
from random import Random

import pytest

from levels.cards.edits import edit_towards, edits
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.game import moves
from tests.levels.stages import shown_stage
from tests.paths import BOTH_PATHS, SECOND_PATH
from tests.soak import scaled, soak
from tests.tui.app.screens.player import PlayScreen, player
from tui.view.board.cards.entries import LETTERS
from tui.view.board.cast import lanes_of, shortened
from tui.view.board.description import ASIDE, DETAIL, SELECT_ONLY
from tui.view.game_board import board_of
from tui.view.stages.scenes.orders.listing import place_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

PATH = [each for each in map(shipped().level, BOTH_PATHS) if not each.is_page]
WRITTEN = [
    (level.id, night.number)
    for level in PATH
    if level.has_nights
    for night in nights_of(level)
    if night.open and not night.attack_wins
    if level.id not in SECOND_PATH or night.number <= (shipped().nights_to_win(level.id) or night.number)
]
OTHERS = [(each.id, n + 1) for each in PATH if not each.has_nights for n in range(len(each.stages))]
OLD_NAMES = re.compile(r"\b(L\d|Primus|Secundus|Tertius|Quartus|Quintus|Sextus|Septimus)\b")
NAMES = re.compile(r"\b(Caesar|Geta|Numa|Otho|Remus|Livy|Pliny|Cato|Ovid|Sulla|Varro|Galba|Piso|Nerva)\b")


async def open_stage(you, id, number):
    session = await to_thread(shown_stage, id, number)
    await to_thread(board_of, session)  # It may ask the oracle.
    await you.app.push_screen(PlayScreen(session))
    await you.settled()


async def run_orders(you, wanted):
    """Write these orders in the session, and run them with enter."""
    match = you.match

    def write():
        while match.run.now.phase != "writing":
            match.play(moves.Dispatch())
        while edit := edit_towards(match.run.model.night, match.run.now.orders, wanted):
            match.play(moves.Draft(0, edit.label))
            match.play(moves.Dispatch())

    await to_thread(write)
    you.screen.redraw()
    await you.press("enter")


def board_lines(you):
    return you.shown().splitlines()[1 : 1 + you.board.stage.size.height]


def assert_nothing_is_cut(you, verdict):
    shown = you.shown()
    assert not you.board.stage._hidden, shown
    assert any(line.startswith("─ Outcome") for line in board_lines(you)), shown
    assert not OLD_NAMES.search(shown), shown
    assert all(name in "".join(board_lines(you)) for name in NAMES.findall(verdict)), shown


def assert_evidence(you):
    """The steps that the explanation names have their rows, and the line that it blames is in Orders."""
    scene, shown = you.board.stage.scene, you.shown()
    found, drawn = (
        scene.run.explanation,
        {e.at for e in you.board.stage._drawing.spots if e.sets != SELECT_ONLY or e.at[1] == LETTERS},
    )
    assert_nothing_is_cut(you, found.text)
    for at, entry in enumerate(scene._board.entries):
        if entry.step in (*found.named, found.step) and (entry.arrives or not entry.journey):
            assert (at, LETTERS) in drawn, f"{entry} is left out:\n{shown}"
    if found.block in scene.night.open:
        assert place_of(scene.night, found.block, found.line or 0) in drawn, shown
    elif found.block and scene.now.orders[found.block]:
        assert scene.night.text(scene.now.orders[found.block][found.line or 0])[:12] in shown
    # The verdict's own words are a second witness, which does not rely on the list of steps.
    queue = "\n".join(each.partition("│─")[0][:44] for each in board_lines(you))
    for kind, number in re.findall(r"\b([A-Z]{3,}) (\d+)\b", found.text):
        if any(each.envelope.letter.kind == kind for each in scene.run.journeys):
            needed = 2 if f"{kind} {number} came again" in found.text else 1
            assert len(re.findall(rf"{kind}\W+{number}\b", queue)) >= needed, shown


async def test_the_latest_rows_of_a_long_attack_stay_above_the_write_row(tmp_path):
    async with player(tmp_path) as you:
        await open_stage(you, "last-city", 3)
        await you.press("1 up 1 down*6 1 1 down*5 right 1 down*5 right right")
        wanted = ("× faints", "[RETREAT]", "[ATTACK]", "‹+›", "tab: 3 more")
        assert all(map(you.says, wanted)), you.shown()


def as_drawn(text, lanes, row):
    """A narrow column has the initial of each order. A letter that is alone in its row has room for more."""
    if text == "ATTACK and RETREAT" and row.letters[1:] and len(text) >= lanes.narrowest:
        return "A and R"
    return shortened(text, lanes)


def slow_if_siege(cases):
    last = "last-city", len(shipped().level("last-city").stages)
    return [soak(*each) if each == last else each for each in cases]


@pytest.mark.parametrize(("id", "number"), slow_if_siege(WRITTEN))
async def test_the_wrong_answers_that_a_level_lists(tmp_path, id, number):
    async with player(tmp_path) as you:
        await open_stage(you, id, number)
        night = you.match.run.model.night
        for orders in (you.match.run.now.orders, *night.wrong.values()):
            await run_orders(you, orders)
            assert you.match.status == "playing"
            assert_evidence(you)


@pytest.mark.parametrize(("id", "number"), slow_if_siege(WRITTEN))
async def test_random_mistakes_in_the_solution(tmp_path, id, number):
    random = Random(f"{id} {number}")
    async with player(tmp_path) as you:
        await open_stage(you, id, number)
        night = you.match.run.model.night
        for _ in range(scaled(12)):
            orders = night.solution
            for _ in range(random.randint(1, 3)):
                orders = random.choice(list(edits(night, orders))).applied_to(orders)
            if (await to_thread(night.verdict, orders)).holds is not False:
                continue
            await run_orders(you, orders)
            assert_evidence(you)


@pytest.mark.parametrize(("id", "number"), OTHERS)
async def test_random_letters_and_plans(tmp_path, id, number):
    """No table is cut, and of the traitors' letters, only those that are honestly passed on are left out."""
    random = Random(f"{id} {number}")
    async with player(tmp_path) as you:
        await open_stage(you, id, number)
        for _ in range(scaled(12)):
            await you.strike(*random.choices(["space", "space", "left", "right", "up", "down"], k=4))
            await you.press("enter")
            if you.match.status not in ("playing", "lost"):
                await open_stage(you, id, number)
                continue
            stage = you.board.stage
            assert_nothing_is_cut(you, stage.scene.cause)
            if counted := re.search(r"(\d+) of their reports are false", stage.scene.cause):
                assert you.says(f"{counted[1]} false ones")  # The verdict names a vote, and no letter.
                continue
            world = stage.scene._describe(stage.cursor).worlds[0]
            rows, lanes = world.messages, lanes_of(world.cast, stage.size.width)
            traitors = getattr(you.match.run.now, "traitors", ())
            lines = [set(re.findall(r"[\w]+", each)) for each in board_lines(you)]
            for row in (each for each in rows if each.tone in ("lie", "gold") and each.letters):
                if row.rank >= DETAIL and row.arrives > 1:
                    continue
                if row.rank == ASIDE and all(each.column in traitors for each in row.letters):
                    continue  # What one traitor tells another decides nothing.
                texts = (as_drawn(each.text, lanes, row) for each in row.letters)
                words = set(re.findall(r"\w+", " ".join((row.kind, *texts))))
                line = next((each for each in lines if words <= each), None)
                assert line, f"{row} is left out:\n{you.shown()}"
                lines.remove(line)
