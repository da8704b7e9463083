"""Makes any move of standing orders with the keys."""

from levels.cards._drafts import drafted
from levels.cards.edits import Edit
from levels.cards.lie_switches import switches
from levels.tasks.orders import CLAIM, label_of
from tui.screens.cards._attack import REORDER
from tui.screens.cards.lie_dialog import LieDialog
from tui.screens.cards.menus import BlockMenu, CardMenu, card_text
from tui.screens.menu import Menu
from tui.view.scenes.orders.listing import place_of
from tui.view.scenes.orders.run import BOXES

KEYS = {"add": "+", "delete": "-", "change": "space", "up": "<", "down": ">"}


async def make_move(player, label, select):
    """`select` moves the cursor to a position with the arrows."""
    task, now = player.match.turns.model, player.match.run.now
    [action] = [each for each in task.actions(now) if label_of(each) == label]
    night, scene = task.night, player.screen.board.scene
    if action == CLAIM or task.is_exhausted(now) or (action is None and scene.boxes):
        await player.press("i enter" if action == CLAIM else "enter")
        return
    if now.phase == "writing" and player.panel.cursor[1]:
        await player.press("enter")
    if action is None:
        await select(place_of(night, night.open[0], 0))
        await player.press("enter")
    elif isinstance(action, Edit):
        await select(place_of(night, action.block, action.at))
        await player.press(KEYS[action.kind])
        if isinstance(player.screen, CardMenu) and player.screen.gap.at > action.at:
            await player.press("left")
        for text in (card_text(night.cards[action.line.card]), night.text(action.line)):
            await _pick(player, text)
    elif scene.boxes:
        await _switch_box(player, action, select)
    else:
        await select(scene.run.places[action.at])
        await player.press("enter")
        if action.kind == "lie":
            await _write_lie(player, action)
            return
        if isinstance(player.screen, LieDialog):
            await player.press("tab")
        if (
            isinstance(player.screen, Menu | BlockMenu)
            and action.text(night, now.trace) not in player.screen.options
        ):
            await _pick(player, REORDER)
        await _pick(player, action.text(night, now.trace))


async def _switch_box(player, trick, select):
    """Letters that exclude each other share a box. Those that work are sent."""
    trace = player.match.run.now.trace
    [switch] = [each for each in switches(trace) if each.trick == trick]
    same = slice(None if trace.world.enemy.repeats else 2)
    boxes = [each.switch.envelope[same] for each in player.screen.board.scene.boxes]
    await select((boxes.index(switch.envelope[same]), BOXES))
    while (switch.envelope in drafted(player.match.run.now.trace)) == switch.is_on:
        await player.press("space")
    if player.match.run.now.trace.failure:
        await player.press("enter")


async def _write_lie(player, lie):
    dialog, row = player.screen, 0
    while row < len(dialog.parts):
        part, row = dialog.parts[row], row + 1
        steps = (part.values.index(dialog.form.lies[lie].get(part.key)) - part.chosen) % len(part.values)
        await player.strike(*["right"] * steps, "down")
    await player.press("enter")


async def _pick(player, text):
    if isinstance(player.screen, Menu | BlockMenu):
        await player.strike(*["down"] * player.screen.options.index(text), "enter")
        await player.settled()
