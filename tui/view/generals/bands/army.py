"""The cast of an army, and what its generals do at dawn."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final

from engine.model.configuration import Choice
from engine.model.machine import Machine
from engine.model.nicknames import label_of
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.util.grammar import upper
from levels.game.answers import ChoiceAnswer
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.description import (
    LOYAL,
    UNKNOWN,
    Cell,
    Figure,
    Message,
    OrderLine,
    ShownRun,
    Table,
    outcome_table,
)
from tui.view.board.queries import cycle_direction
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.stage.presenter import presenter_of
from tui.view.stage.visibility import Visibility

PROTOCOLS: Final = ("oral-messages", "signed-messages")
_POSES: Final = {ATTACK: "general-attacks", RETREAT: "general-retreats"}
_CITY: Final = Figure("the city", "city", is_scenery=True)


def is_army(machine: Machine) -> bool:
    return re.fullmatch(r"C|[GL]\d+", label_of(machine.names[0])) is not None and machine.verdicts == ORDERS


def at_night(
    machine: Machine, mine: Collection[int] = (), traitors: Collection[int] = ()
) -> tuple[Figure, ...]:
    """The army before it acts. Processes that are no army are drawn as computers."""
    cast = []
    for process, name in enumerate(machine.names):
        tone = "gold" if process in mine else "lie" if process in traitors else LOYAL
        sprite = "traitor" if process in traitors else "general"
        if label_of(name) == "C":
            sprite = "caesar-sealing" if presenter_of(machine).signed else "caesar"
        cast.append(Figure(name, sprite if is_army(machine) else "computer", tone))
    return (*cast, _CITY) if is_army(machine) else tuple(cast)


def known_traitors(sight: Visibility) -> list[int]:
    return [each for each in sight.processes if sight.kind(each) == "traitor"]


def at_dawn(sight: Visibility) -> tuple[Figure, ...]:
    """The city falls if all loyal generals attack. If only some do, they fall instead."""
    cast = list(at_night(sight.model.machine, sight.seats, known_traitors(sight)))
    for process, order in enumerate(sight.decided):
        figure = cast[process]._replace(is_down=sight.kind(process) == "crashed")
        if figure.sprite == "general" and order in ORDERS:
            sprite = "general-fallen" if order == ATTACK and RETREAT in sight.decided else _POSES[order]
            figure = figure._replace(sprite=sprite, tone=order if figure.tone == LOYAL else figure.tone)
        cast[process] = figure
    if cast[-1] == _CITY and set(filter(None, sight.decided)) == {ATTACK}:
        cast[-1] = _CITY._replace(sprite="city-burning")
    return tuple(cast)


def outcome(sight: Visibility, is_run: bool, own: Mapping[int, Cell] | None = None) -> Table:
    """What each process does. `own` are cells to show instead, such as the player's decision."""
    return outcome_table({each: _deed(sight, each, is_run) for each in sight.processes} | dict(own or {}))


def _deed(sight: Visibility, process: int, is_run: bool) -> Cell:
    machine, kind, order = sight.model.machine, sight.kind(process), sight.decided[process]
    if kind == "traitor":
        return (
            Cell("you", "gold bold")
            if process in sight.seats
            else Cell(
                "traitor" if is_army(machine) else "faulty",
                "lie bold",
                brief="liar" if len(sight.processes) > 10 else "",
            )
        )
    if label_of(machine.names[process]) == "C" and sight.has_commander:
        return Cell("loyal", "muted") if is_run else Cell("")
    if not is_run:
        return UNKNOWN
    if order in ORDERS:
        return Cell(
            f"{order}s", f"{order} bold", brief=order if len(sight.processes) <= 10 else order[0].upper()
        )
    return Cell(
        machine.decision_text(sight.ahead.now.decisions[process])
        if order
        else "crashed"
        if kind == "crashed"
        else "waits",
        "plain bold",
    )


def unknown_outcome(machine: Machine) -> Table:
    return outcome_table({at: UNKNOWN for at, name in enumerate(machine.names) if label_of(name) != "C"})


def world_of(sight: Visibility, messages: Sequence[Message], tables: Sequence[Table], is_run: bool) -> ShownRun:
    night = at_night(sight.model.machine, sight.seats, known_traitors(sight))
    cast = at_dawn(sight) if is_run else night
    world = ShownRun(cast, tuple(messages), tuple(tables), cast_before=lambda _: night)
    if sight.stepwise or not any(each.letters for each in messages):
        return world
    # With seals or named rounds, the rounds are what the puzzle is about.
    rounds, presenter = sight.model.machine.rounds, presenter_of(sight.model.machine)
    captions = presenter.round_captions()
    is_needed = presenter.signed or bool(captions)
    return replace(
        world, rounds=rounds if rounds > 1 or is_needed else 0, needs_rounds=is_needed, round_captions=captions
    )


# Turns a stage's choices into what the cursor can change: letters, dials and switches.


def cycling(name: str, answer: ChoiceAnswer) -> Row:
    """A row that space gives its next label."""
    labels = answer.choice.labels
    following = labels[(labels.index(answer.label) + cycle_direction(answer.choice)) % len(labels)]
    return Row((name,), answer.place, answer.label, options=labels, state="open", turns=following)


def switch(name: str, place: int | None, label: str) -> Row:
    """A row that drafts one alternative at space or a click. The cursor alone chooses nothing."""
    return Row((name,), place, turns=label, state="open")


def shown_answer(snapshot: Snapshot, choice: Choice, default: str = "") -> ChoiceAnswer:
    """The answer to a task's only choice: the draft, or else the one that enter would give."""
    return ChoiceAnswer(choice, snapshot.drafts.get(0) or default or choice.labels[0], 0, 0)


def dial_line(title: str, value: str, at: Place | None) -> OrderLine:
    return OrderLine(f"{upper(title)} [{shown(value)}]" if at else f"{upper(title)}: {shown(value)}", at=at)
