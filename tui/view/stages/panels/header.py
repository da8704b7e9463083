"""Builds the header: the level, the player's role, the round and the cost so far."""

from engine.model.transitions import Model
from levels.phrases import join_names, round_of_total
from levels.stage.snapshot import Snapshot
from tui.view.board.model import Header
from tui.view.stages.panels.goal import costs_so_far
from tui.view.stages.panels.visibility import Visibility

_ROLES = {"architect": "planner", "lawgiver": "rule maker", "scheduler": "saboteur"}
"""The roles whose names in a level file would mean nothing to a player."""
_ALIASES = {"fate": "the saboteur"}
"""The same for `you` in `[names]`. Changing it in the file would invalidate saved games."""


def header(scene: Snapshot, sight: Visibility | None, told: str = "", clock: str = "") -> Header:
    """Build the header. A task passes `told` to replace the cost, and `clock` to replace the round."""
    par, role = scene.shown_par, _seat(scene, sight)
    if scene.goal and par == scene.goal.within:
        par = None  # Every win matches it.
    clock, moment = _clock(scene, sight, clock)
    return Header(
        chapter=scene.chapter,
        level=scene.id,
        title=scene.title,
        seat=f"you: {role}",
        clock=f"{clock}: {moment}" if moment else clock,
        spent=told or ", ".join(f"{name} {value}" for name, value in costs_so_far(scene)),
        par="" if par is None else f"best possible {par}",
        short_par="" if par is None else f"best {par}",
        role=role,
        short_clock=clock,
        traitor=scene.part.traitor,
        short_stage=f"stage {scene.number + 1}/{scene.stages}" if scene.stages > 1 else "",
    )


def _seat(snapshot: Snapshot, sight: Visibility | None) -> str:
    role = snapshot.part.role
    if snapshot.part.words:
        return _ALIASES.get(snapshot.part.words, snapshot.part.words)
    names = join_names([sight.name(p) for p in sight.seats]) if sight is not None else ""
    match role:
        case "traitor" if not names:
            return "the traitor"
        case "traitor":
            return f"{names}, traitor{'s' if sight is not None and len(sight.seats) > 1 else ''}"
        case "general":
            return f"{names}, loyal"
        case "scribe":
            return f"the scribe of {names}"
        case _:
            return f"the {_ROLES.get(role, role)}"


def _clock(snapshot: Snapshot, sight: Visibility | None, clock: str) -> tuple[str, str]:
    parts, moment = [clock] if clock else [], ""
    if snapshot.stages > 1:
        parts.insert(0, f"stage {snapshot.number + 1} of {snapshot.stages}")
    if sight is not None and isinstance(snapshot.model, Model):
        if sight.stepwise:
            parts.append(f"step {sight.clock}")
        elif sight.round and not sight.is_two_generals:
            moment = sight.model.machine.round_subtitle(sight.round)
            now = round_of_total(sight.model, sight.round)
            parts.append("giving the order" if now == "order" else now)
    return " · ".join(parts), moment
