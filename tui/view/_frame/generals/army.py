"""The cast of an army of generals, and the animation of a night: letters travel, and then the army acts."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from engine.machine import Machine
from engine.orders import ATTACK, ORDERS, RETREAT
from levels.given_names import full_name, given_name
from levels.phrases import initial, shown
from tui.view._frame.description import Figure, Frame, Letter, World, waiting
from tui.view._frame.generals.scene import Film
from tui.view.boards.visibility import Visibility, VisibleMessage
from tui.view.protocols import presenter_of
from tui.view.scenes.ring import tents
from tui.view.scenes.ring.picture import Tent

PROTOCOLS: Final = ("oral-messages", "signed-messages")
SMALL: Final = 4
"""Up to this many generals go by their names. In a larger army, they go by their numbers."""
_RIDE, _CHARGE = 14, 12
"""The ticks in which the letters of one round travel, and in which the decisions show before the battle."""
_MOST_RIDERS: Final = 12
_CAPTION_WIDTH: Final = 14
_POSES: Final = {ATTACK: "general-attacks", RETREAT: "general-retreats"}


def general(names: Sequence[str], process: int, tone: str = "loyal", order: str = "", note: str = "") -> Figure:
    """A general's figure. `tone` is gold for the player, and lie for a traitor."""
    name = names[process]
    label = given_name(name) if name == "C" else full_name(name) if len(names) <= SMALL else name
    sprite = "caesar" if name == "C" else "traitor" if tone == "lie" else _POSES.get(order, "general")
    return Figure(f"{label} (you)" if tone == "gold" else label, sprite, tone, (note,) if note else ())


def at_night(names: Sequence[str], mine: Collection[int] = ()) -> tuple[Figure, ...]:
    """The army before a run, with no traitors or decisions shown. `mine` are the player's generals."""
    return with_city(general(names, p, "gold" if p in mine else "loyal") for p in range(len(names)))


def of_run(sight: Visibility) -> tuple[Figure, ...]:
    return of_tents(tents.tents(sight), [sight.kind(p) == "traitor" for p in sight.processes])


def of_tents(camps: Sequence[Tent], traitors: Sequence[bool], is_army: bool = True) -> tuple[Figure, ...]:
    """The army after its decisions, or as they would be. Processes that are no army are drawn as computers."""
    names, cast = [each.name for each in camps], []
    for process, tent in enumerate(camps):
        tone = tent.tone if tent.tone in ("gold", "lie") else "loyal"
        wordings = tent.captions[0] if tent.captions else ("",)
        is_short = len(wordings[0]) <= _CAPTION_WIDTH and len(camps) <= SMALL
        figure = general(names, process, tone, tent.order, wordings[0 if is_short else -1])
        if traitors[process]:
            figure = figure._replace(
                sprite="caesar" if tent.name == "C" else "traitor", notes=("traitor" if is_army else "faulty",)
            )
        cast.append(figure._replace(is_down=figure.notes == ("crashed",)))
    if not is_army:
        return tuple(each._replace(sprite="computer") for each in cast)
    return after_battle(cast, [each.order for each in camps if each.order in ORDERS])


def before_battle(cast: Iterable[Figure]) -> tuple[Figure, ...]:
    """The same army with its decisions made, but nobody fallen and nothing burnt."""
    earlier = {"general-fallen": _POSES[ATTACK], "city-burning": "city"}
    return tuple(each._replace(sprite=earlier.get(each.sprite, each.sprite)) for each in cast)


def with_seals(cast: tuple[Figure, ...], machine: Machine) -> tuple[Figure, ...]:
    """Give Caesar his seal, if the protocol's messages are signed."""
    sprite = "caesar-sealing" if presenter_of(machine).signed else "caesar"
    return tuple(each._replace(sprite=sprite) if each.sprite == "caesar" else each for each in cast)


def with_city(generals: Iterable[Figure], sprite: str = "city") -> tuple[Figure, ...]:
    return *generals, Figure("the city", sprite)


def after_battle(generals: Sequence[Figure], orders: Collection[str]) -> tuple[Figure, ...]:
    """Add the city. It falls if all loyal generals attack, and if only some do, they fall instead."""
    if RETREAT not in orders:
        is_attacked = any(each.sprite == _POSES[ATTACK] for each in generals)
        return with_city(generals, "city-burning" if is_attacked else "city")
    return with_city(e._replace(sprite="general-fallen") if e.sprite == _POSES[ATTACK] else e for e in generals)


def riders(sight: Visibility, messages: Iterable[VisibleMessage]) -> list[tuple[Letter, ...]]:
    """For each round, the letters to show on their way. The lies come first."""
    rounds: dict[int, dict[tuple[int, int], Letter]] = {}
    word = shown if len(sight.processes) <= SMALL else initial
    for each in sorted(messages, key=lambda each: (each.round, not each.lie)):
        known = rounds.setdefault(each.round, {})
        if each.payload is not None and len(known) < _MOST_RIDERS:
            state, ends = "lost" if each.state == "captured" else "", (each.sender, each.receiver)
            letter = Letter("", word(each.order) or "…", state, "lie" if each.lie else "plain", ends=ends)
            known.setdefault(ends, letter)
    return [tuple(each.values()) for each in rounds.values() if each]


def film(end: Frame, rounds: Sequence[tuple[Letter, ...]], has_battle: bool) -> Film:
    """These rounds of letters travel. With `has_battle`, the decisions follow, and `end` shows their result."""
    assert isinstance(end.scene, tuple)
    cast = end.scene[-1].cast
    assert isinstance(cast, tuple)
    running = replace(end, buttons=(), outcome=waiting("Outcome", "Running…"))
    uncounted = replace(running, votes=waiting(end.votes.title, "", end.votes.width), rows=_rows_of(end))

    def riding(letters: tuple[Letter, ...], tick: int) -> Frame:
        moving = tuple(each._replace(progress=tick / (_RIDE - 1)) for each in letters)
        return replace(uncounted, scene=(World(tuple(map(_undecided, before_battle(cast))), moving),))

    def charging() -> Frame:
        return replace(running, scene=(World(before_battle(cast), is_day=True),))

    rides = [partial(riding, letters, tick) for letters in rounds for tick in range(_RIDE)]
    return [*rides, *([charging] * _CHARGE if has_battle else [])]


def _rows_of(frame: Frame) -> int:
    return max(frame.rows, len(frame.letters))


def _undecided(figure: Figure) -> Figure:
    if figure.sprite.startswith("general-"):
        return figure._replace(sprite="general", notes=())
    return figure
