"""Says what went wrong in a run, and why."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Final

from engine.events import Send
from engine.standing_orders.interpreter import Meter, Record, evaluate, fill
from engine.standing_orders.machine import machine_of
from engine.standing_orders.setup import Block
from engine.standing_orders.syntax import CodeError
from engine.standing_orders.trace import IDLE, Trace
from engine.standing_orders.world import JAM
from levels.format.orders.night import NEAR_MISS, Night

MAX_WORK: Final = 1_000_000
"""The most operations that all diagnoses together may spend on one run."""


@dataclass(frozen=True)
class Explanation:
    """What the player is told about a run.

    Attributes:
        consequence: what went wrong; "" if the run ends well.
        cause, assumption: why, and what the orders take for granted. Empty if no diagnosis applies.
        step: the index of the decisive move.
        block: the block to look at.
        line: the index of the decisive line in it.
    """

    consequence: str
    cause: str = ""
    assumption: str = ""
    step: int | None = None
    block: Block | None = None
    line: int | None = None

    @property
    def text(self) -> str:
        return f"{self.consequence} {self.cause}".strip()


def explain(night: Night, trace: Trace) -> Explanation:
    """Like `diagnose`, but a mistake in the level's code becomes part of the text."""
    try:
        return diagnose(night, trace)
    except CodeError as error:
        return Explanation(
            "This run fails." * bool(trace.failure),
            f"The level cannot say why, because of a mistake in it: {error}.",
        )


def diagnose(night: Night, trace: Trace) -> Explanation:
    """Uses the first diagnosis that holds for some step, with the last such step. Raises `CodeError`."""
    goal, item = trace.failure or (NEAR_MISS, None)
    steps, meter = tuple(steps_of(trace)), Meter(MAX_WORK)
    names = {**trace.world.view(trace.states[-1]), "it": item, "steps": steps}
    if isinstance(item, Record):
        names["it"] = names[item.name]  # The goal was judged on a state that only looks the same to the goals.
    built_in = {
        JAM: f"The road is jammed: it holds only {trace.world.setup.road} letters.",
        IDLE: f"Nothing was lost or late, yet all work stops until the {night.words.timer} runs out.",
        NEAR_MISS: "",
    }
    consequence = built_in[goal] if goal in built_in else fill(night.consequences[goal], names, meter)
    for diagnosis in (each for each in night.diagnoses if goal in each.goals):
        for step in reversed(steps):
            if evaluate(diagnosis.when, {**names, "step": step}, meter):
                facts, cause = step.fields, fill(diagnosis.says, {**names, "step": step}, meter)
                block = diagnosis.block or Block(trace.world.setup.cast[facts["who"]], facts["event"])
                marked = [at for at, card in enumerate(facts["ran"]) if card == diagnosis.line]
                marked = marked or [at for at, card in enumerate(facts["cards"]) if card == diagnosis.line][:1]
                marked = marked or [len(facts["ran"]) - 1] * facts["stopped"]
                line = marked[-1] if marked and not diagnosis.block else None
                return Explanation(consequence, cause, diagnosis.assumption, facts["at"], block, line)
    return Explanation(consequence, "" if steps else "Nobody has orders to begin with, so nothing happens.")


def dropped_to_self(trace: Trace, at: int) -> list[list[str]]:
    """For each line that runs in a step, the kinds of the letters to oneself that format 1 drops."""
    world, state, move = trace.world, trace.states[at], trace.moves[at]
    if (reaction := world.reaction(state, move)) is None:
        return []
    process, event, envelope, _ = reaction
    machine = machine_of(replace(world.setup, loopback=True), world.orders)
    given = machine.fields_of(envelope.sender, envelope.letter) if envelope else {}
    given["round"] = min(state.round, world.setup.rounds)
    lines = machine.run_block(process, world.variables(state)[process], event, given)[: move.crash]
    sends = ([each for each in line.commands if isinstance(each, Send)] for line in lines)
    return [
        [s.payload.kind for s in own if s.receiver == process and not world.setup.loopback] for own in sends
    ]


def steps_of(trace: Trace) -> Iterator[Record]:
    """The moves that concern one process, as diagnoses see them.

    `who` reacts to `event`, unless the letter is `captured`. `early` is a timer that runs out while letters are
    on the road. `cards` are those of the block. `ran` has those that ran before it ended, `stopped` or
    `crashed`, and `sent` the kinds of the letters that they sent. `before` and `after` are the process.
    """
    world, machine = trace.world, trace.world.machine
    for at, move in enumerate(trace.moves):
        state, captured = trace.states[at], move.kind == "capture"
        if not (reaction := world.reaction(state, move._replace(kind="deliver") if captured else move)):
            continue
        who, envelope = machine.names[reaction.process], reaction.envelope
        results = () if captured else reaction.until(move.crash).lines
        cards = tuple(
            line.card for line in world.orders[Block(machine.role_ids[reaction.process], reaction.event)]
        )
        commands = [command for result in results for command in result.commands]
        facts = {
            **(machine.fields_of(envelope.sender, envelope.letter) if envelope else {}),
            "at": at,
            "who": who,
            "round": min(state.round, world.setup.rounds),
            "event": reaction.event,
            "captured": captured,
            "early": move.kind == "timeout" and bool(state.road),
            "crashed": move.crash is not None,
            "cards": cards,
            "ran": cards[: len(results)],
            "stopped": any(result.stopped for result in results),
            "sent": tuple(each.payload.kind for each in commands if isinstance(each, Send)),
            "before": world.view(state)[who],
            "after": world.view(trace.states[at + 1])[who],
        }
        yield Record(f"step {at + 1}", facts)
