"""The boards of the two generals, whose letters must pass the city's gate."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.transitions import Model
from levels.game.answers import Answers
from levels.stage.snapshot import Snapshot
from tui.view.board.description import (
    UNKNOWN,
    Cell,
    Columns,
    Fate,
    Figure,
    Letter,
    Message,
    ShownRun,
    Weight,
    outcome_table,
)
from tui.view.board.letter_keys import letters as letter_keys
from tui.view.board.scene import Narration, Scene
from tui.view.draw.lines import Place
from tui.view.generals.bands import army
from tui.view.generals.bands.letters import place_of
from tui.view.generals.gate_outcome import outcome
from tui.view.generals.run_scene import RunScene
from tui.view.stage.presenter import Presenter, presenter_of
from tui.view.stage.visibility import run_visibility


def world_of(
    names: Sequence[str],
    needs: Sequence[str],
    rows: Sequence[Message],
    marches: Sequence[bool] | None,
    is_mine: bool,
) -> ShownRun:
    """The two armies, with the city between them. `marches` is None until the run."""
    night = [Figure(name, "general", notes=(need,)) for name, need in zip(names, needs, strict=True)]
    city = Figure("you" if is_mine else "the city", "city", "gold" if is_mine else "muted", is_scenery=True)
    before, cast, cells = (night[0], city, night[1]), [night[0], city, night[1]], {0: UNKNOWN, 2: UNKNOWN}
    for column, goes in zip((0, 2), marches or (), strict=False):
        is_alone = goes and not all(marches or ())
        sprite = "general-fallen" if is_alone else "general-attacks" if goes else "general-retreats"
        cast[column] = cast[column]._replace(sprite=sprite, tone="attack" if goes else "retreat")
        text = "marches alone" if is_alone else "marches" if goes else "stays in camp"
        cells[column] = Cell(text, "attack bold" if goes else "retreat bold")
    if marches and all(marches):
        cast[1] = city._replace(sprite="city-burning")
    return ShownRun(tuple(cast), tuple(rows), (outcome_table(cells),), cast_before=lambda _: before)


def letter_row(sender: int, text: str, fate: Fate, number: int, at: Place | None = None) -> Message:
    """A letter that is sent when the one before it, by `number`, has arrived."""
    letter = Letter(2 - 2 * sender, text, fate, at=at, is_open=at is not None)
    weight: Weight = "pinned" if fate == "lost" else "story"
    return Message(2 * sender, "", (letter,), weight=weight, sent=number - 1, arrives=number)


def rows_of(
    presenter: Presenter, run: Run[Any] | None, is_run: bool, places: Mapping[int, Place]
) -> list[Message]:
    """Without a run, all letters wait. `places` has the cursor position of each bundle that can be captured."""
    fates: dict[str, Fate] = {
        "captured": "lost",
        "delivered": "read" if is_run else "waits",
        "": "unsent" if run and run.over else "waits",
    }
    return [
        letter_row(each.sender, f"{number}. {each.text}", fates[each.end], number, places.get(each.bundle))
        for number, each in enumerate(presenter.planned_letters(run), 1)
    ]


def build(snapshot: Snapshot, model: Model, answers: Answers) -> Scene:
    presenter = presenter_of(model.machine)
    sight, is_run = run_visibility(snapshot, model), snapshot.run.over
    opened = {} if snapshot.over and snapshot.holds else dict(answers.open)
    places = _places(model.machine, answers._replace(open=opened))
    keys = {place_of(key): key for key in opened if place_of(key) in places.values()}
    rows = rows_of(presenter, answers.run, is_run or not answers.is_whole, places)
    taken = {place_of(key) for key, each in opened.items() if each.is_changed and not answers.is_whole}
    rows = [_as_captured(each) if each.letters[0].at in taken else each for each in rows]
    names = [sight.name(each) for each in (0, 1)]
    marches = [each == ATTACK for each in sight.decided] if is_run else None
    cause = presenter.cause(sight)[0] if is_run and not snapshot.holds else ""
    world = world_of(names, presenter.needs(), rows, marches, True)
    return RunScene(
        Columns((replace(world, is_scrolling=True),), side="below"),
        {at: army.cycling("This letter", opened[key]) for at, key in keys.items()},
        keys={at: (key,) for at, key in keys.items()},
        letters=letter_keys([each.choice for each in opened.values()]),
        is_run=is_run,
        narration=Narration(headline=outcome(names, marches) if marches else "", cause=cause),
    )


def _places(machine: Any, answers: Answers) -> dict[int, Place]:
    """The cursor position of each bundle. In a chain, one that is never sent can be captured instead."""
    run, opened = answers.run, answers.open
    if answers.is_whole and [each.after for each in machine.bundles] == [
        None,
        *range(len(machine.bundles) - 1),
    ]:
        return dict(enumerate(map(place_of, opened)))
    bundles = {each.serial: each.payload.bundle for each in run.journal if each.kind == "sent"}
    sent = {
        key: each.choice for key, each in opened.items() if each.place is not None or each.choice in run.choices
    }
    return {bundles[choice.subject.path[0]]: place_of(key) for key, choice in sent.items()}


def _as_captured(row: Message) -> Message:
    """A capture that is only drafted is not in the run yet."""
    return row._replace(letters=(row.letters[0]._replace(fate="lost"),))
