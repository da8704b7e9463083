"""Puts together the frame of a level of cards, at the selected letter or at a moment of its animation."""

from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final, NamedTuple

from engine.checker.setup import Block
from levels.cards.outcome_table import Box
from levels.format._art import PERSON
from levels.format.orders.night import Night
from levels.tasks.orders import OrdersState
from tui.view._frame.cards.letters import LETTERS, Entry, decisive_row, entries_of, is_new_letter, with_boxes
from tui.view._frame.cards.orders import CodePane, OrdersPane
from tui.view._frame.cards.panes import outcome_pane, votes_pane
from tui.view._frame.description import BUTTONS, Button, Figure, Frame, Letter, World, waiting
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.glyphs import spell
from tui.view.panels.lines import Place
from tui.view.scenes.orders._progress import progress_at
from tui.view.scenes.orders.listing import WRITING, Listing
from tui.view.scenes.orders.picture import Picture, first_picture, picture_in
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.table import draw_table, table_of
from tui.view.scenes.schedule.cast import colour

_PAUSE: Final = 2
"""How long the end of a run stays on the screen, in the times that a letter takes."""
_TICKS_PER_LETTER: Final = 8

_picture_in = lru_cache(maxsize=64)(picture_in)


class Shown(NamedTuple):
    """What the board is about. `worlds` are runs to show side by side; see `OrdersScene` for the rest."""

    night: Night
    now: OrdersState
    run: Run | None
    worlds: tuple[Run, ...]
    boxes: list[Box]
    blamed: tuple[Block, int | None] | None
    buttons: tuple[Button, ...]
    playhead: float | None


def film_ticks(run: Run) -> int:
    return _TICKS_PER_LETTER * (len(entries_of(run)) + _PAUSE)


def frame_of(scene: Shown, cursor: Place | None) -> Frame:
    night, now, run = scene.night, scene.now, scene.run
    is_attack = now.phase == "attacking"
    is_editing = now.phase == "writing" and cursor is not None and cursor[1] in (WRITING, BUTTONS)
    listing = Listing(night, now.orders, editable=now.phase == "writing")
    if run is None:
        picture = first_picture(night)
        return Frame(
            (World(_cast(picture, is_attack=False)),),
            CodePane(listing, None, 0) if night.typed else OrdersPane(listing, is_editing),
            (Letter("", "No letter has been sent yet.", tone="muted"),),
            votes_pane(picture, None, None, bool(night.sections)),
            outcome_pane(None, now),
            scene.buttons,
            is_editing,
        )
    entries = entries_of(run, is_attack and not scene.boxes and scene.playhead is None)
    letters = tuple(each.letter for each in entries)
    step, anchor, outcome = None, decisive_row(run, entries), outcome_pane(run, now)
    if scene.playhead is not None:
        beat, part = divmod(scene.playhead / len(run.frames) * (len(entries) + _PAUSE), 1)
        if beat < len(entries):
            anchor, outcome = int(beat), waiting("Outcome", "Running…")
            letters, step = _in_motion(entries, anchor, part)
        is_editing = False
    elif scene.boxes:
        letters = with_boxes(run, scene.boxes)
    elif cursor and cursor[1] == LETTERS and cursor[0] < len(entries) - 1:
        step = None if is_new_letter(entries[cursor[0]]) else entries[cursor[0]].step
    index = len(run.frames) if step is None else 0 if step < 0 else run.places[step][0]
    if run.trace.world.orders == now.orders:
        progress = None if step is None else progress_at(run, index)
        listing = replace(listing, blamed=None if is_attack else scene.blamed, progress=progress)
    elif now.phase == "won":
        listing = replace(listing, orders=run.trace.world.orders)
    # An attacker sees how the run ends, whichever letter is selected.
    step = None if is_attack and scene.playhead is None else step
    picture, steps = (
        _picture_in(run, len(run.frames) if step is None else index),
        None if step is None else step + 1,
    )
    return Frame(
        _scene(scene, picture, letters if not scene.boxes or night.sections else (), step),
        CodePane(listing, run, index) if night.typed else OrdersPane(listing, is_editing),
        letters,
        votes_pane(picture, run, steps, bool(night.sections)),
        outcome,
        scene.buttons if scene.playhead is None else (),
        is_editing,
        anchor,
        len(entries),
    )


def _in_motion(entries: tuple[Entry, ...], beat: int, part: float) -> tuple[tuple[Letter, ...], int]:
    """The rows while the one with index `beat` travels, and the last step that has happened."""
    moving = entries[beat]
    travels = moving.journey is not None and part < 1
    later = (
        each.letter._replace(state="waits", tone="plain")
        for each in entries[beat + 1 :]
        if each.journey and each.journey.sent < moving.step
    )
    current = moving.letter._replace(progress=min(1, part * 1.2))
    before = (each.letter for each in entries[:beat])
    is_arrival = moving.journey is not None and moving.journey.ended == moving.step
    return (*before, current, *later), moving.step - (travels and is_arrival)


def _scene(
    scene: Shown, picture: Picture, letters: tuple[Letter, ...], step: int | None
) -> tuple[World, ...] | Body:
    assert scene.run is not None
    if scene.boxes and not scene.night.sections:
        return _TableOfLies(scene.run)
    if scene.worlds and step is None:
        return tuple(
            World(
                _cast(_picture_in(each, len(each.frames)), is_attack=False, is_brief=True),
                caption=each.explanation.consequence if each.explanation else "",
            )
            for each in scene.worlds
        )
    is_dawn = step is None and bool(picture.world.setup.rounds)
    is_attack = scene.now.phase == "attacking" or scene.night.attack_wins
    return (World(_cast(picture, is_attack), letters, is_day=is_dawn),)


def _cast(picture: Picture, is_attack: bool, is_brief: bool = False) -> tuple[Figure, ...]:
    """The figures of a picture. A brief one leaves out the scenery, which has nothing to say."""
    cast, traitors = [], picture.world.enemy.traitors
    for at, (person, sprite) in enumerate(zip(picture.people, picture.sprites, strict=True)):
        tone, name = colour(at) if sprite == PERSON else "loyal", person.name
        if person.process in traitors:
            tone, name = ("gold", f"{name} (you)") if is_attack and len(traitors) == 1 else ("lie", name)
        is_down = person.process in (*picture.crashed, *picture.asleep)
        if person.process or person.notes or not is_brief:
            cast.append(Figure(name, sprite, tone, person.notes, is_down))
    return tuple(cast)


@dataclass(frozen=True)
class _TableOfLies(Body):
    """The night's table in place of the scene, for a traitor with too many lies for a list."""

    run: Run

    def text(self) -> list[str]:
        return list(table.sentences()) if (table := table_of(self.run)) else []

    def draw(self, room: RenderContext) -> Drawing:
        table = table_of(self.run)
        assert table is not None
        return draw_table(table, room, spell(table.legend, room.glyphs), boxes=True)
