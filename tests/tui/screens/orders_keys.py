"""Makes any move of standing orders with the player's `hands`, and without a shortcut."""

from levels.cards._drafts import drafted
from levels.cards.edits import Edit
from levels.cards.lie_switches import switches
from levels.tasks.orders import CLAIM, label_of
from tui.screens.cards.lie_dialog import LieDialog
from tui.screens.cards.menus import BlockMenu, CrashMenu, card_text
from tui.screens.generals._keys.change_menu import ChangeMenu
from tui.view._frame.cards.letters import entries_of, is_new_letter
from tui.view._frame.description import Button, command_at
from tui.view.scenes.orders.attack_words import crash_text
from tui.view.scenes.orders.listing import place_of
from tui.view.scenes.orders.run import BOXES

EDITS = {"add": "Add a line above it", "delete": "Delete it", "up": "Move it up", "down": "Move it down"}


async def make_move(player, label):
    task, now = player.match.turns.model, player.match.run.now
    [action] = [each for each in task.actions(now) if label_of(each) == label]
    if action == CLAIM:
        await player.hands.claim()
    elif action is None:
        await _run(player)
    elif isinstance(action, Edit):
        await _edit(player, task.night, action)
    elif player.screen.board.scene.boxes:
        await _switch_box(player, action)
    else:
        await _interfere(player, action)
        await player.settled()
        if player.match.drafts:  # A trick that wins waits for enter.
            await player.hands.run()
    await player.settled()


async def _run(player):
    """An attack that has not worked is given up with a button."""
    now, give_up = player.match.run.now, Button.for_command("hand-over", "").at
    if give_up in player.panel.choices and not now.trace.failure:
        await player.hands.change(give_up)
        return
    if command_at(player.panel.cursor):  # Enter would press that button.
        await player.hands.select(player.screen.board.scene.start())
    await player.hands.run()


async def _edit(player, night, edit):
    await player.hands.change(place_of(night, edit.block, edit.at))
    if isinstance(player.screen, ChangeMenu):
        await _pick(player, EDITS.get(edit.kind) or night.text(edit.line))
    for text in (card_text(night.cards[edit.line.card]), night.text(edit.line)):
        if isinstance(player.screen, BlockMenu):
            await _pick(player, text)


async def _interfere(player, trick):
    run = player.screen.board.scene.run
    rows = [each for each in entries_of(run, True) if each.step == trick.at]
    row = max(rows, key=lambda each: (is_new_letter(each) and trick.kind == "lie", bool(each.letter.opens)))
    await player.hands.change(row.letter.at)
    if isinstance(menu := player.screen, ChangeMenu):
        await player.hands.pick(next(at for at, each in enumerate(menu.entries) if _leads_to(each, trick)))
    if isinstance(player.screen, CrashMenu):
        text = crash_text(run, run.block(trick.at), trick)
        await player.hands.pick(next(n for n, e in enumerate(player.screen.options) if e.startswith(text)))
    elif isinstance(menu := player.screen, ChangeMenu):  # A submenu.
        await player.hands.pick(next(at for at, each in enumerate(menu.entries) if _leads_to(each, trick)))
    elif isinstance(player.screen, LieDialog):
        await _write_lie(player, trick)


def _leads_to(option, trick):
    if trick.kind == "lie":
        return option.text.startswith("Write a letter")
    made = getattr(option.choose, "args", ())[:1]
    return any(each == trick or (isinstance(each, list) and trick in each) for each in made)


async def _switch_box(player, trick):
    """Letters that exclude each other share a box. Those that work are sent."""
    trace = player.match.run.now.trace
    [switch] = [each for each in switches(trace) if each.trick == trick]
    same = slice(None if trace.world.enemy.repeats else 2)
    boxes = [each.switch.envelope[same] for each in player.screen.board.scene.boxes]
    while (switch.envelope in drafted(player.match.run.now.trace)) == switch.is_on:
        await player.hands.change((boxes.index(switch.envelope[same]), BOXES))
    if player.match.run.now.trace.failure:
        await player.hands.run()


async def _write_lie(player, lie):
    dialog, row = player.screen, 0
    while row < len(dialog.parts):
        part = dialog.parts[row]
        await player.hands.set_part(row, part.values.index(dialog.form.lies[lie].get(part.key)))
        row += 1
    await player.hands.run()


async def _pick(player, text):
    menu = player.screen
    texts = [each.text for each in menu.entries] if isinstance(menu, ChangeMenu) else menu.options
    await player.hands.pick(texts.index(text))
