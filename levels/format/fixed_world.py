"""The `[task.world]` table of a plan."""

from pydantic import Field

from levels.format.field_types import Label, Order, Process, Table


class FixedWorld(Table):
    """`[task.world]`: the run that the player imitates. It is the stage's scenario, with other traitors."""

    victim: Process = Field(description="The lieutenant who must see the same in both worlds.")
    traitors: tuple[Process, ...] = Field((), max_length=4, description="The traitors of this world.")
    order: Order | None = Field(None, description="The commander's order. Default: that of the scenario.")
    lies: tuple[tuple[Process, Process], ...] = Field(
        (), max_length=16, description="Pairs of a traitor and a lieutenant to whom he sends the other order."
    )
    title: tuple[Label, Label] = Field(
        ("the fixed world", "your world"), description="A few words each, for this world and the player's."
    )
