"""The rules of the war room with a clock: time passes, and the player pokes the cluster."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from operator import attrgetter
from typing import Any, Final, NamedTuple

from engine.model.cluster.clock import ClusterClock, poke, run_script, without_limits
from engine.model.cluster.moment import HOLD, ImpossiblePoke, Moment, Poke, TimedPoke
from engine.model.configuration import Configuration, Owner
from engine.model.run import Run
from engine.oracle.question import SearchLimits
from levels.format.clock_table import MAX_TIME, parse_poke, poke_text
from levels.game import moves
from levels.game.move_rules import Refused, Status, history_refusal
from levels.game.position import Position, Step
from levels.game.run_moves import advance, visit
from levels.key_text import KeyText
from levels.phrases import format_sentence
from levels.stage.snapshot import MoveKind, Part, Snapshot
from levels.stage.tree import Tree, TreeNode, diverging
from levels.stage.turns import Turns
from levels.war_room.game import WarRoomGame, property_statuses
from levels.war_room.setting import Setting, part_name

MARK: Final = 200
"""The history has an entry at every multiple of this many milliseconds, and one for each poke."""

PASSES: Final = "time passes"


class _TimedRun(Run[Configuration]):
    """A run at one moment. Its past is in the history, so it keeps no journal.

    `last_poke` is the entry of the player's last poke or message on the way here, if there is one.
    """

    moment: Moment
    last_poke: TreeNode | None = None


def moment_of(position: Position) -> Moment:
    assert isinstance(position.run, _TimedRun)
    return position.run.moment


def moment_in(entry: TreeNode) -> Moment:
    assert isinstance(entry.run, _TimedRun)
    return entry.run.moment


def last_poke(entry: TreeNode) -> TreeNode | None:
    """The player's last poke or message on the way to an entry, which may be that entry itself."""
    assert isinstance(entry.run, _TimedRun)
    return entry.run.last_poke


def _poked(position: Position) -> Position:
    """Note on the run that has just been made that the player caused it."""
    assert isinstance(position.run, _TimedRun)
    position.run.last_poke = position.node
    return position.updated(feedback="")


class _TimedTurns(Turns):
    def __init__(self, clock: ClusterClock) -> None:
        super().__init__(clock.model, clock.player, clock.cast)
        self.clock = clock

    def at(self, moment: Moment) -> _TimedRun:
        run = _TimedRun.resumed(self.clock.model, moment.now)
        run.moment = moment
        return run

    def begin(self) -> Run[Any]:
        return self.at(self.clock.start())

    def dispatch(self, run: Run[Any], labels: dict[int, str]) -> Run[Any]:
        assert isinstance(run, _TimedRun)
        moment = run.moment
        for place, choice in enumerate(self.batch(run)):
            moment = self.clock.answer(moment, choice.options.index(choice.option(labels.get(place))))
        return self.at(moment)


class Prepared(NamedTuple):
    """A cluster that is ready to run. A game that is given one directly has no `setting`, and is not saved.

    Attributes:
        part: the names of the processes that the player controls.
        fatal: the properties whose violation stops the clock for good.
        own_poke: for the text of a poke that only this cluster has, the next moment and its title.
    """

    clock: ClusterClock
    protocol: str
    title: str
    part: str
    fatal: tuple[str, ...] = ()
    own_poke: Callable[[Moment, str], tuple[Moment, str] | None] | None = None


class ClusterGame(WarRoomGame):
    """A setting with a clock. The clock is the scheduler and the network; the player keeps any other part."""

    kinds = ("set", "dispatch", "clock", "poke", "undo", "redo", "restart")

    def __init__(self, setting: Setting | Prepared) -> None:
        script: Sequence[TimedPoke] = ()
        if isinstance(setting, Setting):
            super().__init__(setting)
            scenario, table = self._checked.scenario, self._checked.clock
            assert table is not None
            player = tuple(owner for owner in setting.mine if owner.role not in ("scheduler", "network"))
            model, script = without_limits(self.model), table.pokes(scenario)
            clock = ClusterClock(model, scenario.seed, table.latency, player=player, cast=self._turns.cast)
            part = "; ".join(part_name(scenario, each) for each in player)
            setting = Prepared(clock, scenario.protocol, self.title, part)
        self._prepared, self.title = setting, setting.title
        self.model, self.clock, self.script = setting.clock.model, setting.clock, script
        self._turns = self._timed = _TimedTurns(self.clock)
        self._last_span: tuple[Moment, Moment] | None = None
        self._last_leaves: tuple[TreeNode, dict[TreeNode, TreeNode | None]] | None = None

    def never(self) -> frozenset[MoveKind]:
        return super().never().union(super().kinds).difference(self.kinds)

    def status(self, position: Position) -> Status:
        return "playing"

    def refusal(self, position: Position, kind: MoveKind) -> str | None:
        if kind not in self.kinds:
            return "This does not work while the clock runs the cluster."
        if kind in ("set", "dispatch") and moment_of(position).honest:
            return "You are honest now. Undo that to lie again."
        if kind in ("set", "dispatch") and not position.batch:
            return "You have nothing to send."
        if kind in ("clock", "poke") and self.clock.waiting(moment_of(position)):
            return "Make your choice first: the clock is waiting for you."
        if kind == "clock" and moment_of(position).time >= MAX_TIME:
            return f"A run lasts at most {MAX_TIME // 60_000} simulated minutes. Rewind it, or start again."
        if kind == "clock" and moment_of(position).caption and next_time(position) is None:
            return KeyText("The attack ends here. {Send} takes over, and lets the run go on.")
        for broken in moment_of(position).violations if kind == "clock" else ():
            if broken.name in self._prepared.fatal:
                return f"{broken.why} So the clock has stopped. Rewind it, or start again."
        return history_refusal(kind, position.node, position.tree.next is not None, sealing=False)

    def after_dispatch(self, position: Position) -> Position:
        return _poked(position)

    def apply(self, position: Position, move: moves.Move, limits: SearchLimits, answers: bool) -> Step:
        match move:
            case moves.RunTo(time):
                return Step(self._run_to(position, time).updated(feedback=""), move.record)
            case moves.Interfere(label):
                return self._poke(position, label)
            case moves.BeHonest():
                return Step(self._be_honest(position), move.record)
        raise Refused("You cannot do that here.")

    def _run_to(self, position: Position, time: int) -> Position:
        before = moment_of(position)
        if time < before.time:
            raise Refused("The clock only runs forward. Undo to go back.")
        after = self._simulate(before, min(time, before.time // MARK * MARK + MARK))
        known = position.tree.next
        if known and known.title == PASSES and isinstance(known.run, _TimedRun) and known.run.moment == after:
            # After a rewind, the run only branches where it differs.
            return visit(position, known)
        run = self._timed.at(after)
        run.last_poke = last_poke(position.node)
        return advance(position, run, PASSES)

    def _simulate(self, start: Moment, time: int) -> Moment:
        """A screen asks for one frame after another from the same start, so each continues the last."""
        last_start, last_end = self._last_span or (start, start)
        resumes = last_start is start and last_end.time < time and last_end.violations == start.violations
        end = run_script(self.clock, last_end if resumes else start, time, self.script)
        self._last_span = start, end
        return end

    def _poke(self, position: Position, label: str) -> Step:
        names, moment = self.model.machine.names, self.clock.taken_over(moment_of(position))
        if self._prepared.own_poke and (own := self._prepared.own_poke(moment, label)):
            return self._after_poke(position, *own, label)
        try:
            after = poke(self.clock, moment, parse_poke(label, names))
        except (ImpossiblePoke, ValueError) as wrong:
            raise Refused(format_sentence(str(wrong))) from None
        assert after.last_poke is not None
        made = after.last_poke.poke
        return self._after_poke(position, after, poke_text(made, names), poke_text(made))

    def _after_poke(self, position: Position, after: Moment, title: str, label: str) -> Step:
        return Step(_poked(advance(position, self._timed.at(after), title)), moves.Interfere(label).record)

    def _be_honest(self, position: Position) -> Position:
        if not self.clock.player:
            raise Refused("You play no traitor here.")
        if moment_of(position).honest:
            raise Refused("You are already honest.")
        return _poked(advance(position, self._timed.at(self.clock.be_honest(moment_of(position))), "honest"))

    def leaves(self, tree: Tree) -> Mapping[TreeNode, TreeNode | None]:
        """Each entry without children, oldest first -> its last poke. Only the new entries are visited."""
        known, leaves = self._last_leaves or (tree.newest, {})
        added, gone = diverging(tree.newest, known, attrgetter("older"))
        entries, leaves = (added[::-1], dict(leaves)) if leaves and not gone else (tree.entries(), {})
        for entry in entries:
            if entry.parent:
                leaves.pop(entry.parent, None)
            leaves[entry] = last_poke(entry)
        self._last_leaves = tree.newest, leaves
        return leaves

    def part(self, position: Position) -> Part:
        traitor = any(Owner.of(each).role == "traitor" for each in self.clock.player)
        return Part("", words=self._prepared.part, traitor=traitor)

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        promises = property_statuses(self.model, position.run.now, over=False)
        return replace(
            common, id=self._prepared.protocol, over=False, promises=promises, moment=moment_of(position)
        )


def _game_of(position: Position) -> ClusterGame:
    assert isinstance(position.game, ClusterGame)
    return position.game


def setting_of(position: Position) -> Setting:
    return _game_of(position).setting


def branches(position: Position) -> dict[TreeNode | None, TreeNode]:
    """The last poke of each branch -> its last entry. Branches that differ only in pauses count as one."""
    leaves = _game_of(position).leaves(position.tree)
    return dict(zip(leaves.values(), leaves, strict=True))


def next_time(position: Position) -> int | None:
    """When the next message, timer or scripted poke is due; None if the cluster is idle."""
    game, moment = _game_of(position), moment_of(position)
    times = (game.clock.next_time(moment), *(cue.time for cue in game.script[moment.cues :][:1]))
    return min((max(time, moment.time) for time in times if time is not None), default=None)


def is_waiting(position: Position) -> bool:
    """Whether the player must choose before time can pass."""
    return _game_of(position).clock.waiting(moment_of(position))


# Turns what a player asks of a running cluster into moves. The screen and plain mode share it.

_NAMED_POKES: Final = 6


def change_side(moment: Moment, process: int) -> Poke:
    """Move a process to the next side of the partition, then to a side of its own, and then back."""
    sides = list(moment.sides)
    last_and_alone = sides[process] == max(sides) and sides.count(sides[process]) == 1
    sides[process] = 0 if last_and_alone else sides[process] + 1
    _, *groups = (tuple(p for p, own in enumerate(sides) if own == side) for side in sorted(set(sides)))
    return Poke("split" if groups else "heal", groups=tuple(groups))


def next_message(moment: Moment, process: int) -> int | None:
    """The serial number of the next message to arrive that is to or from this process."""
    own = (
        m.serial for m in moment.now.wire if process in (m.sender, m.receiver) and m.serial not in moment.lost
    )
    return min(own, key=lambda serial: moment.flights[serial].end, default=None)


def drop_text(position: Position, serial: int) -> str:
    """Name the message that is about to be dropped; "" if it has already arrived."""
    return (named := _named(position, serial)) and f"{named} is dropped. Its sender cannot tell."


def hold_text(position: Position, serial: int) -> str:
    """Name the message that is about to be held back; "" if it has already arrived."""
    return (named := _named(position, serial)) and f"{named} is held back, and will arrive {HOLD} ms later."


def _named(position: Position, serial: int) -> str:
    machine = position.turns.protocol.machine
    for message in (each for each in moment_of(position).now.wire if each.serial == serial):
        route = f"from {machine.names[message.sender]} to {machine.names[message.receiver]}"
        return f"“{machine.message_text(message.payload)}” {route}"
    return ""


def to_next_event(position: Position) -> list[moves.Move]:
    """One move for each entry of the history up to the next event."""
    if (time := next_time(position)) is None:
        raise Refused(position.refusal("clock") or "No message is on its way, and no timer is running.")
    return [moves.RunTo(time)] * max(1, (time - 1) // MARK - moment_of(position).time // MARK + 1)


def before_last_poke(position: Position) -> moves.Move:
    poke = last_poke(position.node)
    if poke is None or poke.parent is None:
        raise Refused("You have done nothing that could be undone.")
    return moves.Goto(poke.parent.number)


def next_branch(position: Position) -> moves.Move:
    """Go to the end of the branch after the current one."""
    ends, here = branches(position), last_poke(position.node)
    if len(ends) < 2:
        raise Refused("There is only one branch. Rewind, and do something else, to start another.")
    at = list(ends).index(here) + 1 if here in ends else 0
    return moves.Goto(list(ends.values())[at % len(ends)].number)


def branch_text(position: Position) -> str:
    """Describe the branch that ends at this position."""
    ends, poke, titles = list(branches(position)), last_poke(position.node), list[str]()
    number = ends.index(poke) + 1
    while poke and poke.parent and len(titles) <= _NAMED_POKES:
        titles.insert(0, poke.title if len(titles) < _NAMED_POKES else "…")
        poke = last_poke(poke.parent)
    return f"Branch {number} of {len(ends)}: {', '.join(titles) or 'no pokes'}."
