"""The law and the world that the player is drafting, and what can be said about them."""

from collections.abc import Iterable
from dataclasses import dataclass

from engine.model.orders import ATTACK, ORDERS, Order
from levels.phrases import join_names, shown
from levels.stage.preview import picks_of
from levels.stage.snapshot import Snapshot
from levels.tasks.law import (
    CELLS,
    NAMES,
    Law,
    LawDesign,
    LawState,
    LawWorld,
    surviving_laws,
)
from tui.view.stages.scenes.decide.forge import cells_used

_NEXT_WORLD = (
    "Your law survives so far. Now change the world: could a different traitor give a lieutenant the same "
    "letters, and break it?"
)


@dataclass(frozen=True, slots=True)
class Draft:
    """The law and the world that the player has set up for the next strike."""

    task: LawDesign
    scene: Snapshot
    law: Law
    world: LawWorld

    @property
    def now(self) -> LawState:
        now: LawState = self.scene.run.now
        return now

    @property
    def stands(self) -> bool:
        """Whether this law survives all the worlds used so far."""
        return not any(world.breaks(self.law) for world in self.now.struck)

    @property
    def earlier(self) -> LawWorld | None:
        """The first of the worlds used so far that breaks this law. The player must repair the law first."""
        return next((world for world in self.now.struck if self.open and world.breaks(self.law)), None)

    @property
    def revealed(self) -> bool:
        """Whether the board may show what the lieutenants do in the drafted world."""
        return self.scene.forecast or self.scene.tried_out or not self.open

    @property
    def left(self) -> int:
        """The number of surviving laws."""
        return len(surviving_laws(frozenset(self.now.struck)))

    @property
    def open(self) -> bool:
        """Whether the player can change anything."""
        return bool(self.scene.batch) and not self.scene.over


def draft(scene: Snapshot, task: LawDesign) -> Draft:
    now: LawState = scene.run.now
    if not scene.batch:
        last = now.struck[-1] if now.struck else LawWorld(0, ATTACK, ATTACK)
        return Draft(task, scene, now.law, last)
    labels = [c.option(scene.drafts.get(p)).label for p, c in enumerate(scene.batch)]
    world = LawWorld(NAMES.index(labels[CELLS]), labels[CELLS + 1], labels[CELLS + 2])
    return Draft(task, scene, tuple(labels[:CELLS]), world)


def status(drawn: Draft) -> str:
    """What to do next; "" on the first board. With a forecast, it is the verdict on the drafts."""
    struck = drawn.now.struck
    if not drawn.open:
        return ""
    if drawn.earlier:
        where = f"World {struck.index(drawn.earlier) + 1} breaks your law"
        return f"{where}: {drawn.earlier.outcome(drawn.law)}. Change the law so that it survives."
    if drawn.scene.forecast:
        return conflict(drawn) or f"That world breaks this law: {drawn.world.outcome(drawn.law)}."
    return _NEXT_WORLD if struck else ""


def conflict(drawn: Draft) -> str:
    return drawn.task.conflict(drawn.now, picks_of(drawn.scene.batch, drawn.scene.drafts)) or ""


def contradiction(drawn: Draft) -> tuple[int, str]:
    """The cell in which the last world contradicts the earlier ones, and a sentence that says so."""
    *earlier, last = drawn.now.struck
    cell = cells_used(last)[-1]

    def sides(worlds: Iterable[LawWorld]) -> set[Order]:
        return {law[cell] for law in surviving_laws(frozenset(worlds))}

    numbers = [str(n) for n, world in enumerate(earlier, 1) if len(sides(set(earlier) - {world})) > 1]
    need = f"Worlds {join_names(numbers)} need" if numbers[1:] else f"World {numbers[0]} needs"
    order, (other,) = drawn.law[cell], set(ORDERS) - {drawn.law[cell]}
    return cell, f"{need} {shown(order)} in the marked cell, but world {len(earlier) + 1} needs {shown(other)}."
