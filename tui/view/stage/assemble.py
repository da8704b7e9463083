"""Assembles a board from its panels, adding the header, keys, status and screen reader text."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from engine.model.transitions import Model
from engine.util.grammar import join_names
from levels.option_text import text_in_batch
from levels.phrases import format_sentence, round_of_total
from levels.stage.snapshot import Snapshot
from levels.stage.task import Task
from tui.view.board.as_text import describe
from tui.view.board.key_action import KeyAction
from tui.view.board.letter_keys import enter_label, letters
from tui.view.board.model import Board, Header, Panel
from tui.view.draw.goal import Goal
from tui.view.stage import messages, optional, outcome
from tui.view.stage.goal import costs_so_far
from tui.view.stage.task_view import task_view
from tui.view.stage.visibility import Visibility


def assemble_board(
    snapshot: Snapshot,
    sight: Visibility | None,
    panels: Sequence[Panel | None],
    status: str,
    told: str = "",
    clock: str = "",
    closing: str = "",
    shown: Visibility | None = None,
) -> Board:
    """Assemble a board. The order of `panels` determines their digit keys.

    A task passes `told` and `clock` for the header, and `shown` as the run for the Messages and Outcome panels
    if it has no `sight`. `closing` is the ID of the panel to show when the stage ends.
    """
    top = header(snapshot, sight, told, clock)
    kept = _with_optional_panels(snapshot, sight, [panel for panel in panels if panel is not None])
    kept += tuple(_overview(sight or shown, kept))
    if snapshot.over:
        status = format_sentence(snapshot.why) or "The run is over."
    keys, action = letters(snapshot.batch), enter_label(snapshot.batch)
    if "empty" in snapshot.moves:
        keys += (KeyAction("e", "", "old letters", move="empty"),)
    if isinstance(snapshot.model, Task):
        keys += task_view(snapshot.model).letter_keys(snapshot.run.now, snapshot.model)
        if snapshot.model.act and snapshot.batch:
            action = snapshot.model.act
    return LazyBoard(
        header=top,
        panels=kept,
        letters=() if snapshot.over else keys,
        moves=snapshot.moves,
        # The footer must not offer enter if the move would be refused.
        act="" if snapshot.obstacle else action,
        status=status,
        closing=closing if snapshot.over else "",
        option_text=partial(text_in_batch, snapshot.model, snapshot.batch),
        turn=(snapshot.number, snapshot.run.picks),
    )


class LazyBoard(Board):
    """A board that computes `describe` on first use, since every key press builds a new board."""

    __slots__ = ()

    @property
    def describe(self) -> tuple[str, ...]:
        if not _SENTENCES.__get__(self):
            _SENTENCES.__set__(self, describe(self.header, self.panels, self.status))
        sentences: tuple[str, ...] = _SENTENCES.__get__(self)
        return sentences

    @describe.setter
    def describe(self, told: tuple[str, ...]) -> None:
        _SENTENCES.__set__(self, told)


_SENTENCES: Any = vars(Board)["describe"]
"""The slot in which a board stores its description."""


def _with_optional_panels(
    snapshot: Snapshot, sight: Visibility | None, panels: list[Panel]
) -> tuple[Panel, ...]:
    """Insert the optional panels before the map, or at the end if there is none."""
    end = next((at for at, panel in enumerate(panels) if panel.id == "field"), len(panels))
    return (*panels[:end], *optional.panels(snapshot, sight), *panels[end:])


def _overview(sight: Visibility | None, panels: Sequence[Panel]) -> Iterator[Panel]:
    """The Messages and Outcome panels, for a board that has a run."""
    goal = next((each.body for each in panels if each.id == "goal" and isinstance(each.body, Goal)), None)
    if sight:
        yield messages.panel(sight)
        yield outcome.panel(sight, goal)


def as_tab(panel: Panel) -> Panel:
    """Move a panel to a tab, to make space for a more important one."""
    return Panel(panel.id, panel.title, panel.body, "more", panel.help, panel.first)


# Builds the header: the level, the player's role, the round and the cost so far.

_ROLES = {"architect": "planner", "lawgiver": "rule maker", "scheduler": "saboteur"}
"""The roles whose names in a level file would mean nothing to a player."""
_ALIASES = {"fate": "the saboteur"}
"""The same for `you` in `[names]`. Changing it in the file would invalidate saved games."""


def header(snapshot: Snapshot, sight: Visibility | None, told: str = "", clock: str = "") -> Header:
    """Build the header. A task passes `told` to replace the cost, and `clock` to replace the round."""
    par, role = snapshot.shown_par, _seat(snapshot, sight)
    if snapshot.goal and par == snapshot.goal.within:
        par = None  # Every win matches it.
    clock, moment = _clock(snapshot, sight, clock)
    return Header(
        chapter=snapshot.chapter,
        level=snapshot.id,
        title=snapshot.title,
        seat=f"you: {role}",
        clock=f"{clock}: {moment}" if moment else clock,
        spent=told or ", ".join(f"{name} {value}" for name, value in costs_so_far(snapshot)),
        par="" if par is None else f"best possible {par}",
        short_par="" if par is None else f"best {par}",
        role=role,
        short_clock=clock,
        traitor=snapshot.part.traitor,
        short_stage=f"stage {snapshot.number + 1}/{snapshot.stages}" if snapshot.stages > 1 else "",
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
            return f"{names}, {'traitors' if sight is not None and len(sight.seats) > 1 else 'traitor'}"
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
