"""The rules of the war room: there is no goal, and a game ends with a report on the run."""

from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Final, NamedTuple

from engine.model.agents import Agent
from engine.model.configuration import Configuration, Measure, Owner
from engine.model.machine import Timing
from engine.model.nicknames import NICKNAMES
from engine.model.play_out import with_script
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.agent import attack_measure
from engine.oracle.ask import ask
from engine.oracle.possible_decisions import valences
from engine.oracle.question import Answer, Question, SearchLimits
from engine.oracle.solver import Valences
from engine.protocols import PROTOCOLS
from engine.util.grammar import amount
from levels.format.build_model import build
from levels.format.cast import CastEntry
from levels.format.stage_tables import Player
from levels.game import moves
from levels.game.debrief import Debrief
from levels.game.move_rules import Refused, Status, history_refusal
from levels.game.position import Game, Position, Step
from levels.game.run_moves import advance
from levels.key_text import KeyText
from levels.stage.advice.solver import SECRET_CHOICE, has_known_attack, secret_bound, with_probability
from levels.stage.advice.solver_cache import SolverCache
from levels.stage.agents import agent, oracle
from levels.stage.playable import spent
from levels.stage.preview import cached_preview, hidden_answers
from levels.stage.snapshot import MoveKind, Part, PropertyStatus, Snapshot
from levels.stage.turns import RandomAgent, Turns
from levels.war_room.setting import Setting, ValidatedSetting, part_name

MAX_DRAFTED = 1_000
"""The largest batch for which the board shows a preview. A larger one would be too slow."""
ASKED = "You have no goal here. These are the properties of the protocol"


class WarRoomGame(Game):
    """A setting of the war room. Raises `InvalidSetting` if it cannot be played."""

    kinds: tuple[MoveKind, ...] = (
        "set",
        "dispatch",
        "empty",
        "finish",
        "forge",
        "consult",
        "undo",
        "redo",
        "restart",
    )
    _has_nicknames = False

    def __init__(self, setting: Setting) -> None:
        self.setting, self._checked = setting, setting.checked
        if self._has_nicknames:
            self._checked = replace(self._checked, scenario=self._checked.scenario.called(NICKNAMES))
        self.title = setting.title or self._checked.scenario.protocol
        self.slow, self.slow_board = setting.large, setting.many
        self._turns = _make_turns(setting, self._checked)
        self._oracle = SolverCache(partial(_make_turns, setting, self._checked), advise)
        self.model = self._turns.protocol

    def never(self) -> frozenset[MoveKind]:
        return frozenset(_NEVER)

    def turns(self, stage: int) -> Turns:
        return self._turns

    def set_default_limits(self, limits: SearchLimits) -> None:
        self._turns.set_limits(limits)

    def status(self, position: Position) -> Status:
        return "over" if position.run.over else "playing"

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        if position.run.over and kind in ("set", "dispatch", "finish", "empty", "forge"):
            return KeyText("The run is over; {undo} takes back a move.")
        return _NEVER.get(kind) or history_refusal(
            kind, position.node, position.tree.next is not None, sealing=False
        )

    def after_dispatch(self, position: Position) -> Position:
        paused = not position.run.over and not position.batch
        return position.updated(
            feedback=KeyText("This run is long and may never end. {Act} continues it.") if paused else "",
        )

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        if not isinstance(move, moves.Finish):
            return super().apply(position, move, limits, answers)
        if conflict := position.conflict:
            raise Refused(conflict)
        with self._turns.limited(limits):
            run = self._turns.continue_run(self._turns.answered(position.run, dict(position.drafts)))
        feedback = "" if run.over else "This run is long and may never end."
        return Step(replace(advance(position, run, "to the end"), feedback=feedback), move.record)

    def ask_verdict(self, position: Position, limits: SearchLimits) -> Position:
        verdict = self._oracle.ask(position.run, limits)
        return position.updated(verdicts={**position.verdicts, position.key: verdict})

    def verdict_is_cached(self, position: Position) -> bool:
        return self._oracle.known(position.run) is not None

    def verdict_lines(self, position: Position, verdict: Advice) -> tuple[str, ...]:
        return verdict.lines

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        known = position.verdicts.get(position.key) if position.oracle_on else None
        blind = common.part.own_view or len(position.batch) > MAX_DRAFTED or self.slow
        seen = None if blind else cached_preview(self._turns, position.run, position.drafts)
        # Without rounds, the preview is only one of very many possible runs, so the current position is judged.
        judged = position.run if seen is None or self.model.machine.timing is Timing.ASYNC else seen
        return replace(
            common,
            id=self._checked.scenario.protocol,
            preview=seen,
            forecast=position.oracle_on,
            sentence=ASKED,
            spent=self._spent(position),
            promises=property_statuses(self.model, judged.now, judged.over, hidden=common.part.own_view),
            valences=known.valences if known is not None else None,
        )

    def part(self, position: Position) -> Part:
        mine = self.setting.mine
        seats = tuple(sorted(owner.seat for owner in mine if owner.seat is not None))
        names = [part_name(self._checked.scenario, owner) for owner in mine]
        # The city and the scheduler see everything, and so does everybody when the run is over.
        seated = bool(seats) and len(seats) == len(mine)
        own_view = self.setting.sees == "own-view" and seated and not position.run.over
        traitor = any(owner.role == "traitor" for owner in mine)
        return Part("", seats, own_view, "; ".join(names) or "an onlooker", traitor)

    def _spent(self, position: Position) -> dict[str, int]:
        total = {str(measure): cost for measure, cost in position.run.spent(self._turns.owners).items()}
        total.pop("steps", None)  # The number of steps is shown elsewhere.
        for place, choice in enumerate(position.batch):
            index = choice.index(position.drafts[place]) if place in position.drafts else None
            if index is not None and choice.measure not in ("none", "steps"):
                total[choice.measure] = total.get(choice.measure, 0) + choice.options[index].cost
        return total

    def debrief(self, position: Position, limits: SearchLimits) -> Debrief:
        run: Run[Any] = position.run
        properties = property_statuses(self.model, run.now, True)
        broken = [promise for promise in properties if promise.holds is False]
        headline = "Every applicable property held."
        if broken:
            names = ", ".join(promise.name for promise in broken)
            headline = f"Violated: {names}."
        elif not properties:
            headline = "The run is over."
        table = self._checked.scenario.table
        return Debrief(
            won=None,
            headline=headline,
            why="",
            stars=(),
            proof=(),
            best=(),
            par=None,
            idea="",
            theorem="",
            source=table.source,
            text=table.sentence,
            snapshot=position.snapshot,
            promises=properties,
            counts=run_statistics(run),
        )


_NEVER: dict[MoveKind, str] = {
    "bet": "There are no bets in the war room.",
    "predict": "There are no predictions in the war room.",
    "hint": "There are no hints in the war room.",
    "claim": "There is no goal here, so there is nothing to claim.",
    "next": "There is no other stage.",
}


def _make_turns(setting: Setting, checked: ValidatedSetting) -> Turns:
    scenario, plays = checked.scenario, checked.plays
    held = tuple(
        owner.seat
        for owner in map(Owner.of, plays)
        if owner.role == "general" and owner.seat is not None and plays[owner] != "loyal"
    )
    cast: dict[str, Agent] = {
        owner: _agent(checked, owner, place)
        for place, (owner, who) in enumerate(sorted(plays.items()))
        if who not in ("you", "oracle")
    }
    theirs = {owner: CastEntry(agent="oracle") for owner, who in plays.items() if who == "oracle"}
    if theirs:
        cast |= dict.fromkeys(theirs, oracle(theirs, dict(cast)))
    # The network only gets choices if an agent other than the loyal one may use them.
    open_to = {owner: CastEntry(agent="seeded") for owner, who in plays.items() if who != "loyal"}
    player = Player(role="general", seats=held, sends=setting.sends) if held else None
    return Turns(with_script(build(scenario, player, open_to), cast), setting.mine, cast)


def _agent(checked: ValidatedSetting, owner: str, place: int) -> Any:
    who = checked.plays[owner]
    seed = checked.scenario.seed + place
    if who == "seeded":
        return RandomAgent(seed)
    entry = checked.scripts[owner] if who == "script" else CastEntry.model_validate({"agent": who})
    return agent(entry, seed)


# Evaluates a protocol's properties during a run, and collects the run's statistics.

BEFORE_THE_END = "shown at the end"


def property_statuses(
    model: Model, now: Configuration, over: bool, hidden: bool = False
) -> tuple[PropertyStatus, ...]:
    """The properties of the protocol with their verdicts, unless these must be `hidden` from the player."""
    found = []
    for prop in model.machine.properties():
        if not prop.promised:
            continue
        if hidden:
            found.append(PropertyStatus(prop.name, prop.kept, None, BEFORE_THE_END))
            continue
        verdict = prop.judge(model, now)
        holds: bool | None = verdict.holds
        why = verdict.why
        if not verdict.stated:
            holds, why = None, f"does not apply: {verdict.why}"
        elif not verdict.holds and (prop.kind == "sometimes" or (prop.kind == "eventually" and not over)):
            # A property that must hold at some time is not violated just because it does not hold yet.
            holds = None
        found.append(PropertyStatus(prop.name, prop.kept, holds, why))
    return tuple(found)


def run_statistics(run: Run[Any]) -> tuple[tuple[str, str], ...]:
    """The statistics of a run, as (name, number): messages by their fate, rounds or steps, and costs."""
    kinds = [entry.kind for entry in run.journal]
    sent = [entry for entry in run.journal if entry.kind == "sent"]
    counts = [
        ("messages sent", len(sent)),
        ("packets", len({(entry.round, entry.process, entry.peer) for entry in sent})),
        ("delivered", kinds.count("delivered")),
    ]
    counts += [(kind, kinds.count(kind)) for kind in ("captured", "lost", "late", "rewritten", "replayed")]
    counts += [("rounds", kinds.count("round")), ("steps", run.now.steps)]
    counts += [
        (f"{measure} in total", cost) for measure, cost in spent(run).items() if cost and measure != "steps"
    ]
    always = ("messages sent", "packets", "delivered")
    return tuple((name, f"{number:,}") for name, number in counts if number or name in always)


# The oracle in the war room: which properties can still be violated from a position.

_LOYAL = "general"
MAX_WEIGHED: Final = 4_000
"""The state limit for finding which decisions are still possible."""

_SUGGESTED_STATES: Final = 4_000
"""The state limit for `Protocol.suggested`, so that it does not delay the other answers for long."""


class OracleFinding(NamedTuple):
    """What the oracle says `about` a property, if any. If it `is_decided`, the words go on from a subject."""

    about: str
    words: str
    is_decided: bool = False


@dataclass(frozen=True, slots=True)
class Advice:
    """The oracle's answer about a position.

    Attributes:
        lines: a line of text for each safety property, and for the property that the example suggests.
        valences: the decisions that are still possible; None if this was not computed.
    """

    lines: tuple[str, ...]
    valences: Valences | None
    findings: tuple[OracleFinding, ...] = field(default=(), compare=False, repr=False)


def advise(walking: Turns, run: Run[Any], limits: SearchLimits) -> Advice:
    """Ask the oracle about a position: whether each safety property of the protocol can still be violated.

    The attacker is the player, if their part can cause faults. Otherwise it is every part that can.
    """
    model = walking.protocol
    reachable = None
    if model.machine.timing is Timing.ASYNC and any(
        each.name == "agreement" for each in model.machine.properties()
    ):
        short = SearchLimits(min(MAX_WEIGHED, limits.states), limits.stop, limits.on_progress)
        reachable = valences(model, run.now, short)
    found = _findings(walking, run, limits)
    return Advice(tuple(f"{e.about}: {e.words}" if e.about else e.words for e in found), reachable, found)


def _findings(turns: Turns, run: Run[Any], limits: SearchLimits) -> tuple[OracleFinding, ...]:
    model = turns.protocol
    enemies = _enemies(turns, model)
    if hidden_answers(turns, run):
        bound = secret_bound(Question(run, "agreement", False, enemies, turns.cast))
        return (
            OracleFinding("unknown" if bound is None else "agreement", _clause((bound or SECRET_CHOICE).text)),
        )
    if not enemies:
        return (OracleFinding("", "Nobody here can cause faults."),)
    lines, protocol = [], PROTOCOLS.get(model.machine.id)
    for promise in model.machine.properties():
        question = Question(run, promise.name, False, enemies, turns.cast)
        if promise.kind == "always" and promise.promised:
            measure = "captures" if enemies == {"network"} else attack_measure(model)
            lines.append(_finding(replace(question, measure=measure), limits))
        elif protocol is not None and promise.name == protocol.suggested:
            lines.append(_finding(question, replace(limits, states=min(_SUGGESTED_STATES, limits.states))))
    return tuple(lines) or (OracleFinding("", "This protocol has no safety property that could be broken."),)


def _finding(question: Question, limits: SearchLimits) -> OracleFinding:
    answer = ask(question, limits)
    if answer.verdict == "unknown" and question.measure is not None and has_known_attack(question):
        why = f" (out of {answer.because.limit})" if answer.because.limit else ""
        return OracleFinding(question.about, f"can be broken, lowest cost unknown{why}", True)
    answer = with_probability(question, answer, limits)
    return OracleFinding(
        question.about, _words(answer, question.measure), answer.verdict in ("winnable", "impossible")
    )


def _enemies(turns: Turns, model: Model) -> frozenset[str]:
    mine = frozenset(owner for owner in turns.owners if Owner.of(owner).role != _LOYAL)
    if mine:
        return mine
    # A model without a scheduler or network never asks them, so they do no harm here.
    return frozenset({"scheduler", "network", *(f"traitor:{p}" for p in model.faults.traitors)})


def _words(answer: Answer, measure: Measure | None) -> str:
    match answer.verdict:
        case "winnable" if answer.cost and measure is not None:
            return f"can be broken, {amount(answer.cost, measure, more=True)}"
        case "winnable":
            return "can be broken"
        case "impossible":
            return "cannot be broken"
        case "vacuous":
            return "does not apply here"
        case _ if answer.because.probability is not None:
            return _clause(answer.because.text)
        case _:
            return f"unknown: {_clause(answer.because.text)}"


def _clause(sentence: str) -> str:
    """A sentence as part of a line. The status bar joins the lines and adds its own full stop."""
    return sentence[0].lower() + sentence[1:].removesuffix(".")
