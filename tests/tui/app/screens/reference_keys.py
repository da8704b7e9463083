"""Plays the reference solution of a stage with key presses, finding each choice on the screen."""

from collections.abc import Callable

from levels.certification.reference_play import _by_task, _Run, _stage
from levels.format.stage_tables import Reference
from levels.game import moves
from levels.game.answers import _made, answers_of
from levels.game.session import LevelSession
from levels.generals.tasks.cases import NEXT, Cases
from levels.generals.tasks.day import END
from levels.stage.task import Task
from tests.tui.app.screens.hands import routes
from tests.tui.app.screens.orders_keys import make_move
from tests.tui.app.screens.player import Player
from tui.view.board.scene import numbers
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.game_board import board_of
from tui.view.generals.tasks.exam import QuestionExhibit


async def win_stage(player: Player) -> None:
    """Follow the reference from the first board of a stage to its result."""
    session = player.session
    reference = session.tables.reference or Reference()
    if reference.number is not None:
        await player.press(f"i {reference.number} enter")
        return
    if reference.claim is not None and session.step.position.claimant is None:
        if session.tables.claim.shown:
            for place, label in _by_task(session, reference, 0).items():
                await choose(player, place, label)
            await player.hands.run()
            await player.settled()
        await player.hands.claim()
    answers = _by_task if isinstance(session.playing.model, Task) else _Run(reference).answers
    turns = 0
    while session.status == "playing":
        await player.predict()
        turn = board_of(session).turn
        if getattr(player.board.stage.scene, "keys", None):
            await _answer_all(player)
            turn = board_of(session).turn
        else:
            for place, label in answers(session, reference, turns).items():
                await choose(player, place, label)
        if board_of(session).turn == turn:
            await player.hands.run()
        assert board_of(session).turn != turn, f"Enter does not end the turn:\n{player.shown()}"
        turns += 1
        assert turns < 200, f"The reference does not win:\n{player.shown()}"
    await player.settled()


async def _answer_all(player: Player) -> None:
    """Give the reference's answers to all the choices that a board shows, in whichever round."""
    twin, session = LevelSession(player.session.level), player.session
    for stage in range(session.stage + 1):
        if stage:
            twin.play(moves.NextStage())
        if twin.step.position.prediction:
            twin.play(moves.SkipPrediction())
        _stage(twin, twin.tables.reference or Reference())
    for key, (choice, label, *_) in _made(twin.step.position, twin.run).items():
        for _ in choice.options:
            scene, shown = player.board.stage.scene, answers_of(session.step.position).open.get(key)
            places = [
                at for at, own in scene.keys.items() if own == (key,) or key.kind == own[0].kind == "seat"
            ]
            if not places or shown.label == label:
                break
            await _set(player, min(places, key=lambda at: scene.rows[at].turns != label), label)


async def _set(player: Player, at: Place, label: str) -> None:
    """Take a label from the tray, if it lies there. Otherwise change the thing once."""
    scene = player.board.stage.scene
    labels = list(scene.options_at(at))
    if label in labels and player.board.stage.cursor == at and player.hands.tray.options:
        await player.hands.option(labels.index(label))
    else:
        await player.hands.change(at)
    await player.settled()


async def choose(player: Player, place: int, label: str) -> None:
    """Select a choice and set it. In some scenes that also ends the turn."""
    session = player.session
    if session.level.has_nights:
        await make_move(player, label)
        return
    scene, model = player.board.stage.scene, session.run.model
    is_task = isinstance(model, Task) and not model.takes_turns
    is_answer = is_task or session.step.position.part.role == "general"
    if scene and (isinstance(scene.exhibit, QuestionExhibit) or (is_answer and not scene.exhibit)):
        await _choose_by_hand(player, place, session.batch[place].option(label).label)
        return
    turn, choice = board_of(session).turn, session.batch[place]
    label, alone = choice.option(label).label, len(session.batch) == 1

    def distance(other: str) -> int:
        """The number of letters in which two crashes differ. Each has its own switch."""
        one, two = (
            set(getattr(choice.option(x).action, "reached", choice.subject.path)) for x in (other, label)
        )
        return len(one ^ two)

    def offers(row: Row) -> bool:
        if row.place != place:
            return False
        if row.turns:
            return row.turns == label or distance(row.turns) < distance(current)
        labels = (row.sets,) if row.sets else (*row.options, row.value)
        return label in (*labels, *dict(row.keys).values())

    for _ in range(len(choice.options) + 1):
        if board_of(session).turn != turn:
            return
        current = choice.option(session.drafts.get(place)).label
        at_once = alone and player.panel.row is not None and player.panel.row.at_once
        # A target of a case starts unmarked, and marking it in passing could replace another mark.
        preset = label in (END, NEXT) or (isinstance(session.run.model, Cases) and not alone)
        if current == label and not at_once and (place not in session.undecided or preset):
            return
        assert await _select(player, offers), f"No key leads to {label!r} at {place}:\n{player.shown()}"
        assert_selection_is_visible(player)
        await player.strike(*_keys_for(player.panel.row, label, alone))
        await player.predict()
    raise AssertionError(f"No key sets {label!r} at {place}:\n{player.shown()}")


async def _choose_by_hand(player: Player, place: int, label: str) -> None:
    """Change a letter, a dial or an answer until it has this label."""
    session, choice = player.session, player.session.batch[place]
    for _ in range(len(choice.options) + 1):
        rows = {at: row for at, row in player.board.stage.choices.items() if row.place == place}
        is_shown = any(row.value == label and not row.sets for row in rows.values())
        is_shown |= (
            place not in session.drafts
            and getattr(player.board.stage.scene, "defaults", {}).get(place) == label
        )
        if session.drafts.get(place) == label or is_shown or (not rows and choice.option(None).label == label):
            return
        offering = (
            at for at, row in rows.items() if label in ([row.sets] if row.sets else row.options or [row.turns])
        )
        at = next(offering, None)
        assert at, f"Nothing offers {label!r} at {place}:\n{player.shown()}"
        await _set(player, at, label)
        await player.predict()
    raise AssertionError(f"Nothing sets {label!r} at {place}:\n{player.shown()}")


def assert_shows(player: Player, text: str) -> None:
    """The text is on the screen, however it is wrapped."""
    assert player.says(text), player.shown()


def assert_selection_is_visible(player: Player) -> None:
    player.screen._on_timer_update()
    shown, view = player.shown(), player.panel
    lines = [spot.y - view._top for spot in view._drawing.spots_of(view.cursor)]
    assert any(0 <= y < view.content_size.height for y in lines), f"No selection is visible:\n{shown}"


async def _select(player: Player, wanted: Callable[[Row], bool]) -> bool:
    """Move to a row of the scene or the hand. A choice that is only in the drawer does not count."""
    board, scene = player.board, player.board.stage.scene

    async def walk(found: Callable[[Place], bool]) -> bool:
        keys = next((keys for at, keys in routes(player.panel) if found(at)), None)
        await player.strike(*keys or ())
        return keys is not None

    def is_here(at: Place) -> bool:
        return wanted(player.panel._choices[at])

    if await walk(is_here):
        return True
    if player.panel is not board.stage:
        await player.strike("shift+tab")
        if await walk(is_here):
            return True
    if scene and not await walk(lambda at: any(map(wanted, scene.detail_pane(at).choices().values()))):
        return False
    await player.press("tab")
    return player.panel is board.hand and await walk(is_here)


def _keys_for(row: Row, label: str, alone: bool) -> list[str]:
    """The keys that set a label on a row, or come closer to it. `alone`: it is the only choice."""
    if alone and row.at_once and label == (row.sets or row.value):
        return ["enter"]
    typed = {option: keys for keys, option in (*numbers(row.options).items(), *row.keys)}
    return list(typed.get(label, ["space"]))
