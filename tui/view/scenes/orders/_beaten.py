"""The board and the caption of an attack that the orders beat."""

from dataclasses import dataclass, field, replace

from engine.checker.setup import Block
from engine.grammar import join_names, quantity
from levels.cards._beaten import Beaten
from levels.cards.tricks import powers_used
from levels.format.orders.night import Night
from tui.view._columns.description import Columns
from tui.view.panels.body import RenderContext
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import Place
from tui.view.scenes.orders.listing import place_of
from tui.view.scenes.orders.scene import OrdersScene


@dataclass(frozen=True)
class BeatenScene(OrdersScene):
    """The line that the orders are `saved_by` is selected, wherever the player's cursor is."""

    saved_by: tuple[Block, int] = field(kw_only=True)

    def draw(self, room: RenderContext) -> Drawing:
        return super().draw(replace(room, cursor=place_of(self.night, *self.saved_by)))

    def _describe(self, cursor: Place | None) -> Columns:
        return replace(super()._describe(cursor), tray=None)


def caption(night: Night, attack: Beaten, number: int) -> str:
    used, line = powers_used(attack.trace), attack.trace.world.orders[attack.block][attack.place]
    counts = {"lie": used.lies, "lost letter": used.captures, "delay": used.delays + used.holds}
    tricks = [quantity(count, name) for name, count in counts.items() if count]
    tricks += [f"a {night.words.crash}"] * used.crashes
    change = f"with “{night.text(attack.weaker)}”" if attack.weaker else f"without “{night.text(line)}”"
    return f"Attack {number} ({join_names(tricks)}) is beaten. It would work {change}."
