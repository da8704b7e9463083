"""Says what went wrong in a run, and why."""

import ast
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, Final

from engine.checker.liveness.fault_free import play
from engine.checker.world.goals import JAM
from engine.checker.world.trace import IDLE, Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Code, CodeError
from engine.language.run.interpreter import Meter, Record, evaluate, fill
from engine.language.run.machine import machine_of
from engine.language.setup import ERROR, START, Block, Line
from engine.model.events import Send
from engine.util.grammar import full_stop
from levels.cards.explain.causes import facts_of
from levels.cards.tricks import possible_part
from levels.fates import journeys_of, reactions_of
from levels.format.orders.night import NEAR_MISS, Diagnosis, Night

MAX_WORK: Final = 1_000_000
"""The most operations that all diagnoses together may spend on one run."""
MAX_WITNESSES: Final = 6
"""The most steps that a diagnosis points to. One that depends on more counts them, rather than names them."""
_NOTHING: Final = Code("", (), frozenset())


@dataclass(frozen=True)
class Explanation:
    """What the player is told about a run.

    Attributes:
        consequence: what went wrong; "" if the run ends well.
        cause: why. It is computed from the run, unless a diagnosis applies.
        assumption: what the orders take for granted, if a diagnosis says so.
        step: the index of the decisive move.
        block: the block to look at.
        line: the index of the decisive line in it. Changing that line alters the run.
        named: the indices of all the moves that the cause mentions.
        kind: a key that is the same for runs with the same mistake, whatever their numbers and names.
    """

    consequence: str
    cause: str = ""
    assumption: str = ""
    step: int | None = None
    block: Block | None = None
    line: int | None = None
    named: tuple[int, ...] = ()
    kind: str = field(default="", compare=False)

    @property
    def text(self) -> str:
        return f"{self.consequence} {self.cause}".strip()


def explain(night: Night, trace: Trace) -> Explanation:
    """What went wrong in a run, and why. Unlike `diagnose`, it puts a mistake in the level into the text."""
    try:
        return diagnose(night, trace)
    except CodeError as error:
        return Explanation(
            "This run fails." if trace.failure else "",
            f"The level cannot say why, because of a mistake in it: {error}.",
        )


def names_of(trace: Trace) -> dict[str, Any]:
    """What a diagnosis or a table can read. `it` is the item that fails a goal, if any."""
    item = trace.failure.item if trace.failure else None
    names = {**trace.world.view(trace.states[-1]), "it": item, "steps": tuple(steps_of(trace))}
    if isinstance(item, Record):
        names["it"] = names[item.name]  # The goal was judged on a state that only looks the same to the goals.
    return names


def diagnose(night: Night, trace: Trace) -> Explanation:
    """Explain a run with the level's first diagnosis that fits a step, or else from the run alone.

    If a diagnosis fits several steps, the last is used. Raises `CodeError`.
    """
    goal, item = trace.failure or (NEAR_MISS, None)
    names, meter = names_of(trace), Meter(MAX_WORK)
    steps = names["steps"]
    built_in = {
        JAM: f"The road is jammed: it holds only {trace.world.setup.road} letters.",
        IDLE: f"Nothing was lost or late, yet all work stops until the {night.words.timer} runs out.",
        NEAR_MISS: "",
    }
    if night.typed and goal == ERROR:
        number, message = names[str(item)].fields[ERROR]
        built_in[ERROR] = f"{item}'s code stops at line {number}: {full_stop(message)}"
    consequence = built_in[goal] if goal in built_in else fill(night.consequences[goal], names, meter)
    for diagnosis in (each for each in night.diagnoses if goal in each.goals):
        for step in reversed(steps):
            if evaluate(diagnosis.when, {**names, "step": step}, meter):
                cause = fill(diagnosis.says, {**names, "step": step}, meter)
                at, assumption = step.fields["at"], diagnosis.assumption
                block = diagnosis.block or _block_behind(trace, at)
                line = None if diagnosis.block else _marked(diagnosis, step.fields)
                line = line if block and line is not None and alters_run(trace, block, line) else None
                named = _witnesses(diagnosis, {**names, "step": step}, cause)
                kind = assumption or "".join(each if isinstance(each, str) else "{}" for each in diagnosis.says)
                return Explanation(consequence, cause, assumption, at, block, line, named, kind)
    if not steps:
        return Explanation(consequence, "Nobody has orders to begin with, so nothing happens.")
    return _computed(night, trace, consequence) if trace.failure else Explanation(consequence)


def _witnesses(diagnosis: Diagnosis, names: Mapping[str, Any], cause: str) -> tuple[int, ...]:
    """The decisive step, and those without which the diagnosis would not hold, or would say something else."""
    needed, meter = names["steps"], Meter(MAX_WORK)
    # The last are dropped first, which keeps the step in which a lasting fact came about.
    for step in (each for each in names["steps"][::-1] if each is not names["step"]):
        fewer = {**names, "steps": tuple(each for each in needed if each is not step)}
        with suppress(CodeError):
            if evaluate(diagnosis.when, fewer, meter) and fill(diagnosis.says, fewer, meter) == cause:
                needed = fewer["steps"]
    needed = needed if len(needed) <= MAX_WITNESSES else [names["step"]]
    origins = _origins(diagnosis, names["step"].fields, [each.fields for each in names["steps"]])
    return tuple(sorted({*(each.fields["at"] for each in needed), *origins}))


def _origins(
    diagnosis: Diagnosis, step: Mapping[str, Any], steps: Sequence[Mapping[str, Any]]
) -> Iterator[int]:
    """For each variable that a diagnosis quotes from before its step, the last step that changed it."""
    own = [each for each in steps if each["who"] == step["who"] and each["at"] < step["at"]]
    for node in (node for part in diagnosis.says if not isinstance(part, str) for node in part.nodes):
        match node:
            case ast.Attribute(ast.Attribute(ast.Name("step"), "before"), name):
                changes = [e["at"] for e in own if e["before"].fields.get(name) != e["after"].fields.get(name)]
                yield from changes[-1:]


def _marked(diagnosis: Diagnosis, step: Mapping[str, Any]) -> int | None:
    """The index of the line that a diagnosis highlights in a step.

    That is the last use of its card that ran, or else the first that did not, or else the line that stopped.
    """
    ran = [at for at, card in enumerate(step["ran"]) if card == diagnosis.line]
    unreached = [at for at, card in enumerate(step["cards"]) if card == diagnosis.line and not step["captured"]]
    return next(iter([*ran[-1:], *unreached, *[len(step["ran"]) - 1] * step["stopped"]]), None)


def _computed(night: Night, trace: Trace, consequence: str) -> Explanation:
    if not (facts := facts_of(night, trace)):
        return Explanation(consequence)
    cause = " ".join(each.text for each in sorted(facts, key=lambda each: each.step))
    main = min(facts, key=lambda each: each.line is None)
    named = tuple(dict.fromkeys(step for each in facts for step in (each.step, *each.others)))
    block = _block_behind(trace, main.step)
    line = None if night.typed else main.line
    line = line if block and line is not None and alters_run(trace, block, line) else None
    card = trace.world.orders[block][line].card if block and line is not None else ""
    used = (
        move for move, state in zip(trace.moves, trace.states, strict=False) if trace.world.tricks(state, move)
    )
    tricks = {move.kind if move.crash is None else "crash" for move in used}
    kind = repr((trace.failure and trace.failure.goal, card, card or sorted(tricks)))
    return Explanation(consequence, cause, "", main.step, block, line, named, kind)


def _block_behind(trace: Trace, step: int) -> Block | None:
    """The block that runs in a step, or else the one that sent the letter that is captured in it."""
    reactions = reactions_of(trace)
    captured = (each for each in journeys_of(trace, reactions) if each.captured and each.ended == step)
    reaction = reactions[next((each.sent for each in captured), step)]
    return reaction and Block(trace.world.machine.role_ids[reaction.process], reaction.event)


def alters_run(trace: Trace, block: Block, at: int) -> bool:
    """Whether the same moves have another result if a line is skipped, moved by one, or set differently."""
    setup, orders = trace.world.setup, trace.world.orders
    line, others = orders[block][at], (*orders[block][:at], *orders[block][at + 1 :])
    # A line that does nothing stands in for a deleted one, so that crashes keep their places.
    setup, blank = replace(setup, cards={**setup.cards, "": (_NOTHING,)}), Line("")

    @cache
    def result(new: Line, place: int) -> object:
        return _result(World(setup, orders | {block: (*others[:place], new, *others[place:])}), trace)

    settings = (Line(line.card, each) for each in range(len(setup.cards[line.card])))
    places = (each for each in (at, at - 1, at + 1) if 0 <= each <= len(others))
    return any(result(line, each) != result(blank, each) for each in places) or any(
        result(each, at) != result(line, at) for each in settings
    )


def _result(world: World, trace: Trace) -> object:
    """Replay a trace's moves in another world, and return an outcome to compare.

    It has the failed goal, the messages sent in time to arrive, and what the goals see at the end.
    """
    run, rounds = play(world, possible_part(world, trace.moves)), world.setup.rounds
    steps = zip(reactions_of(run), run.states, strict=False)
    in_time = (each for each, state in steps if each and (each.event == START or not 0 < rounds <= state.round))
    lines = (line for each in in_time for line in each.lines)
    sent = [each for line in lines for each in line.commands if isinstance(each, Send)]
    ends = enumerate(world.variables(run.states[-1]))
    seen = [[own[at] for at in world.visible_places(process)] for process, own in ends]
    return run.failure and run.failure.goal, sent, seen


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
