"""The `[[edge_case]]` table of a blank page. It is not part of the play digest."""

from typing import Annotated

from pydantic import Field

from levels.format.field_types import Label, Table
from levels.format.orders.tables import Assignments


class EdgeCaseTable(Table):
    """`[[edge_case]]`: inputs or requests with ties, repeats, zeros or empty values."""

    means: Label = Field(description="What the player is told about it, as in “equal bids”.")
    inputs: Assignments = Field(default_factory=dict, description="A value for any input. Default: its first.")
    operations: Assignments = Field(default_factory=dict, description="Replace operations of the service.")
    script: str | None = Field(None, description="Replaces the script of the service.")
    ticket_zero: Annotated[int, Field(ge=1, le=16)] | None = Field(
        None, description="Which client of the service has the ticket 0, counted from 1."
    )
    clients: Annotated[int, Field(ge=17, le=400)] | None = Field(
        None,
        description="The most clients in a run. They repeat the requests of the usual 16, with new tickets.",
    )
