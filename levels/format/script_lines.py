"""The rows of scripts: a traitor's lines, the scheduler's steps, and the network's faults."""

from typing import Annotated

from pydantic import Field, model_validator

from levels.format.field_types import Label, Order, Path, Process, Table, Word
from levels.format.io.problems import Problem, report

Serial = Annotated[int, Field(ge=1, le=10**6)]
Round = Annotated[int, Field(ge=1, le=1000)]


class Says(Table):
    """A line of a traitor's script: the message to one receiver.

    The message is identified by its round, or by the path of the value that it relays.
    """

    general: Process = Field(description="The sender.")
    heard: Path | None = Field(
        None, description="Who relayed the message to the sender; [] for the commander's own order."
    )
    round: Round | None = Field(None, description="The round to send it in. Default: every round.")
    to: Process = Field(description="The receiver.")
    order: Word | None = Field(None, description="What the speaker says: attack, retreat or silence.")
    says: Label | None = Field(None, description="What the speaker says, spelled as in the game.")
    orders: Annotated[tuple[Order, ...], Field(max_length=2)] | None = Field(
        None, description="The orders that he signs and sends; an empty list is silence."
    )
    chain: Path | None = Field(None, description="The signers, ending with the sender.")

    @property
    def words(self) -> str | None:
        """The label of the chosen option; None if the line has signed `orders`."""
        return self.order if self.order is not None else self.says

    @model_validator(mode="after")
    def _check_content(self) -> Says:
        given = sum(each is not None for each in (self.order, self.says, self.orders))
        problems = []
        if not given:
            problems.append(Problem(("order",), "“order” is missing: what the general says", key=True))
        if given > 1:
            problems.append(Problem((), "a line can have only one of “order”, “says” and “orders”"))
        if self.chain is not None and self.orders is None:
            problems.append(Problem(("chain",), "“chain” requires “orders”", key=True))
        report(problems)
        return self


class Utter(Table):
    """A message that a traitor sends once, unprompted, in a protocol without rounds."""

    general: Process = Field(description="The general who sends it.")
    to: Process = Field(description="The general who gets it.")
    says: Label = Field(description="What it says, spelled as in the game.")
    step: int = Field(0, ge=0, le=10_000, description="How many scheduler steps come first.")


class ScriptedStep(Table):
    """One step of the scheduler; in a `day` task, one fault."""

    deliver: Serial | None = Field(None, description="Deliver the message with this serial number.")
    crash: Process | None = Field(None, description="Crash the process with this number.")
    timeout: Process | None = Field(None, description="Fire one of this process's timers.")
    restart: Process | None = Field(None, description="Restart this process after a crash.")
    delay: Serial | None = Field(None, description="Day tasks: delay the message with this number.")
    capture: Serial | None = Field(None, description="Day tasks: drop the message with this number.")
    before: Serial | None = Field(None, description="Day tasks: crash the process before this message.")
    deed: Serial | None = Field(
        None,
        description="Day tasks: crash the process before this action (unnumbered on the board).",
    )

    @property
    def of_day(self) -> bool:
        """Whether only a `[task]` with kind = "day" reads it."""
        return not {"delay", "capture", "before", "deed"}.isdisjoint(self.model_fields_set)

    @model_validator(mode="after")
    def _check_action(self) -> ScriptedStep:
        when = self.model_fields_set & {"before", "deed"}
        if len(self.model_fields_set - when) != 1 or len(when) > 1 or (when and self.crash is None):
            report([Problem((), "a step needs exactly one of “deliver”, “crash”, “timeout” and “restart”")])
        return self


class Crash(Table):
    """A general who crashes while sending, in a protocol with rounds."""

    general: Process = Field(description="The general who crashes.")
    round: Round = Field(description="The round in which he crashes.")
    reaches: tuple[Process, ...] = Field(
        max_length=30, description="The generals who still get his messages in that round."
    )


class Late(Table):
    """A message that arrives in a later round."""

    letter: Serial = Field(description="The serial number of the message.")
    by: Round = Field(1, description="How many rounds late it is.")


class Rewrite(Table):
    """A message whose content the network replaces, under its sender's name."""

    letter: Serial = Field(description="The serial number of the message.")
    says: Label = Field(description="The new content, spelled as in the game.")


class Replay(Table):
    """A message from an earlier day that the network delivers again."""

    round: Round = Field(description="The round in which it is delivered again.")
    to: Process = Field(description="The general who gets it.")
    says: Label = Field(description="What the message says.")
