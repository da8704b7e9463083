"""The player as the enemy: each trick changes one step of a run, which then goes on calmly."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from itertools import compress
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import fault_free_move
from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.path import path_of
from engine.checker.world.state import TAKES_MESSAGE, Cut, Envelope, Move, State
from engine.checker.world.trace import Trace, numbered_move
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.program import Program
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import FaultModel, HandlerId, Handlers
from engine.util.grammar import join_names, quantity, upper
from levels.fates import journeys_of, reactions_of
from levels.format.orders.faults import bounds_text
from levels.format.orders.night import Night
from levels.format.orders.tables import Words

_FEW_NUMBERS: Final = 9
"""The most lies that are listed one by one, if they differ only in a number."""
_LONGEST_WAIT: Final = 4
"""The most timeouts that a held letter waits for by itself."""


class Trick(NamedTuple):
    """One intervention in a run by the attacking player.

    Makes `move` in place of the move with index `at`. A lie is inserted before it instead, and may also
    come after the last move.
    """

    at: int
    move: Move

    @property
    def label(self) -> str:
        """The name of this move in saved games."""
        return f"step {self.at + 1}: {self.move.label}"

    @property
    def kind(self) -> str:
        """The kind of fault: "crash", "capture", "copy", "lie", or "delay" if something else comes first."""
        if self.move.crash is not None or self.move.kind == "kill":
            return "crash"
        return self.move.kind if self.move.kind in ("capture", "copy", "lie") else "delay"

    def applied_to(self, trace: Trace) -> Trace:
        """The run that results from this trick. Later tricks are kept as far as they still fit."""
        moves = [*trace.moves[: self.at], self.move]
        if self.at == len(trace.moves):
            return board_run(trace.world, moves)
        old, new = trace.states[self.at + 1], trace.world.after(trace.states[self.at], self.move)
        if "lie" in (self.move.kind, trace.moves[self.at].kind):
            made = trace.moves[self.at]
            is_same_lie = self.move != made and _plain(self.move) == _plain(made)  # Only its crash differs.
            later = lies_from(trace, self.at + (self.move.kind != "lie" or is_same_lie))
            if self.takes_back(trace) and not trace.world.faults.duplicates:
                moves.pop()  # It may end the round, and the other lies of that round have to stay.
            return with_lies(board_run(trace.world, moves), len(moves), later)
        if (old.in_flight, old.timers, old.agenda) == (new.in_flight, new.timers, new.agenda):
            return board_run(trace.world, possible_part(trace.world, [*moves, *trace.moves[self.at + 1 :]]))
        return _with_letter_tricks(board_run(trace.world, moves), self.at + 1, trace)

    def takes_back(self, trace: Trace) -> bool:
        """Whether this only removes a lie from the run."""
        is_at_lie = self.at < len(trace.moves) and trace.moves[self.at].kind == "lie"
        return is_at_lie and self.move == fault_free_move(trace.world, trace.states[self.at])

    def text(self, night: Night, trace: Trace) -> str:
        """An instruction to use this trick, without a full stop."""
        world, state, move = trace.world, trace.states[self.at], self.move
        if self.takes_back(trace):
            return "Take back this letter"
        if move.kind == "kill":
            return f"Stop {night.name(world.machine.names[move.subject])} for good"
        letters = [_letter_text(night, world, number) for number in state.in_flight]
        if (reaction := world.reaction(state, move)) is None:
            verb = {"capture": "Capture", "hold": "Hold back", "copy": "Keep a copy of"}.get(move.kind)
            purpose = ", to repeat it later" if move.kind == "copy" else ""
            waiting = "Let time pass" if world.setup.clock else "End the round"
            return f"{verb} {letters[move.subject]}{purpose}" if verb else waiting
        who = night.name(world.machine.names[reaction.process])
        if move.crash is not None:
            return f"Make {who} {night.words.crash} {self.crash_moment(night, trace)}"
        if move.kind == "lie" and reaction.envelope:
            liar = night.name(world.machine.names[reaction.envelope.sender])
            return f"{upper(liar)} sends {world.machine.words(reaction.envelope.payload)} to {who}"
        if move.kind == "wake":
            return f"Let {who} begin"
        if move.kind == "release":
            return f"Release {_letter_text(night, world, state.held[move.subject])}"
        if move.kind == "timeout":
            letters = ["all letters"] if len(letters) > (1 if night.typed else 2) else letters
            held = f"Hold {join_names(list(dict.fromkeys(letters)))} back until" if letters else "Wait until"
            return f"{held} {who}'s {night.words.timer} runs out"
        if move.kind == "deliver" and move.subject:
            same = letters[move.subject] == letters[0]
            if world.machine.processes > 2 and not same:
                return f"Let {letters[move.subject]} arrive next"
            newer, older = ("the newer ", "the older ") if same else ("", "")
            return f"Let {newer}{letters[move.subject]} overtake {older}{letters[0]}"
        return f"Let {letters[0]} arrive" if move.kind == "deliver" else "Let this step happen"

    def crash_moment(self, night: Night, trace: Trace, *, quotes_line: bool = True) -> str:
        """When this trick's crash comes within its step, as in "after the last line"."""
        world, crash = trace.world, self.move.crash
        reaction = world.reaction(trace.states[self.at], self.move)
        assert reaction is not None
        assert crash is not None
        if isinstance(crash, Cut):
            return f"in line {int(crash)}, after {quantity(crash.messages, 'letter')}"
        if not crash and reaction.envelope:
            return "while opening the letter, which is then lost"
        if crash >= len(reaction.lines):
            return "after the last line"
        if night.typed:
            return f"before {statements_of(night.typed.program, trace, self.at)[crash]}"
        lines = world.handlers[HandlerId(world.machine.role_ids[reaction.process], reaction.event)]
        return f"before line {crash + 1}" + (f", “{night.text(lines[crash])}”" if quotes_line else "")


def _moment(trace: Trace, at: int) -> tuple[int, int]:
    """The round of a step, and the number of honest steps before it in that round."""
    round_, before = trace.states[at].round, zip(trace.states, trace.moves[:at], strict=False)
    return round_, sum(state.round == round_ and move.kind != "lie" for state, move in before)


def lies_from(trace: Trace, start: int) -> list[tuple[tuple[int, int], int]]:
    """The moment and the envelope of each lie from this step on."""
    return [
        (_moment(trace, at), trace.world.lies(trace.states[at])[move.subject])
        for at, move in enumerate(trace.moves)
        if at >= start and move.kind == "lie"
    ]


def with_lies(trace: Trace, start: int, lies: Sequence[tuple[tuple[int, int], int]]) -> Trace:
    """Insert each lie that is still possible at its moment, or else at the end of its round."""
    world = trace.world
    for moment, envelope in lies:
        for at in range(start, len(trace.moves)):
            state = trace.states[at]
            if _moment(trace, at) >= moment or (trace.moves[at].kind, state.round) == ("bell", moment[0]):
                for move in world.moves(state):
                    if move.kind == "lie" and world.lies(state)[move.subject] == envelope:
                        trace, start = board_run(world, [*trace.moves[:at], move]), at + 1
                break
    return trace


def _with_letter_tricks(trace: Trace, start: int, old: Trace) -> Trace:
    """Repeat each trick on a letter of the old run from step `start` on, where that letter now arrives."""
    for state, move in list(zip(old.states, old.moves, strict=False))[start:]:
        if _plain(move).kind != "deliver" or move == _plain(move):
            continue
        for at, (now, calm) in list(enumerate(zip(trace.states, trace.moves, strict=False)))[start:]:
            again = move._replace(subject=0)
            if (
                calm.kind == "deliver"
                and now.in_flight[0] == state.in_flight[move.subject]
                and again in old.world.moves(now)
            ):
                trace, start = board_run(old.world, [*trace.moves[:at], again]), at + 1
                break
    return trace


def _letter_text(night: Night, world: World, number: int) -> str:
    """The words for a message, with its sender and receiver if there are more than two processes."""
    (sender, receiver, letter), names = world.envelope(number), world.machine.names
    route = f" from {night.name(names[sender])} to {night.name(names[receiver])}"
    return world.machine.words(letter) + (route if len(names) > 2 else "")


def tricks(trace: Trace) -> Iterator[Trick]:
    """Every trick that the player can use in a run.

    A letter can only be captured, or cause a crash, where it arrives.
    """
    for at, (state, made) in enumerate(zip(trace.states, trace.moves, strict=False)):
        # A mistake in a card ends the list for this step. `check` reports it.
        with suppress(CodeError):
            for move in _focused(trace.world, state):
                if _plain(move) in (move, _plain(made)):
                    trace.world.reaction(state, move)
                    trick = Trick(at, move)
                    # A lie can be told again, unless that only displaces the first one.
                    if move != made or (move.kind == "lie" and trick.applied_to(trace).moves != trace.moves):
                        yield trick
    if trace.world.faults.traitors and trace.ending != "cut" and not trace.failure:
        with suppress(CodeError):
            last = _focused(trace.world, trace.states[-1])
            for move in (each for each in last if each.kind == "lie" and each.crash is None):
                trace.world.reaction(trace.states[-1], move)
                yield Trick(len(trace.moves), move)


def _focused(world: World, state: State) -> list[Move]:
    """All moves, beginning with those that the night is about: its narrow enemy's, or else the plain ones."""
    narrow = world.narrow
    first = {numbered_move(narrow, state, move): at for at, move in enumerate(narrow.moves(state))}

    def rank(move: Move) -> tuple[bool, int]:
        return _is_subtle(world, state, move), first.get(numbered_move(world, state, move), len(first))

    return sorted(world.moves(state), key=rank)


def _is_subtle(world: World, state: State, move: Move) -> bool:
    """Whether the fault model allows a move, but no night is about it."""
    overtakes = move.kind == "deliver" and move.subject > 0
    incidental = overtakes and (not world.faults.reorders or (world.setup.whole and world.setup.rounds > 0))
    return incidental or isinstance(move.crash, Cut) or (move.kind == "release" and bool(state.in_flight))


def trick_menu(night: Night, trace: Trace, offered: Sequence[Trick]) -> dict[str, Trick | dict[int, Trick]]:
    """The tricks of a step by their texts. Many lies that differ only in a number share one entry.

    Scripts for plain mode depend on the order.
    """
    numbered: dict[str, dict[int, Trick]] = {}
    world, names = trace.world, [night.name(each) for each in trace.world.machine.names]
    for trick in (each for each in offered if each.kind == "lie"):
        sender, receiver, letter = world.envelope(world.lies(trace.states[trick.at])[trick.move.subject])
        if len(letter.values) == 1 and isinstance(number := letter.values[0], int):
            text = f"{upper(names[sender])} sends {letter.kind} … to {names[receiver]}"
            numbered.setdefault(text, {})[number] = trick
    long = {text: dict(sorted(lies.items())) for text, lies in numbered.items() if len(lies) > _FEW_NUMBERS}
    grouped = {each for lies in long.values() for each in lies.values()}
    return {**long, **{each.text(night, trace): each for each in offered if each not in grouped}}


def nearest(numbers: Collection[int], wanted: int) -> int:
    return min(numbers, key=lambda each: abs(each - wanted))


def why_not(kind: str, words: Words, trace: Trace) -> str:
    """Why a step of a run has no trick of this kind."""
    if kind == "delay" and (most := trace.world.faults.holds):
        spent = trace.states[-1].holds == most
        return "You cannot hold back any more letters." if spent else "No letter can be held back here."
    return {
        "capture": "No letter can be captured here.",
        "delay": f"To delay a letter, you need another to overtake it, or the {words.timer} to outwait.",
        "copy": "No letter can be copied here.",
        "lie": "No lie can be sent here.",
        "crash": f"Nobody can {words.crash} here.",
    }.get(kind, "You have no move here.")


def possible_part(world: World, moves: Sequence[Move]) -> list[Move]:
    """These moves, up to the first one that cannot be made."""
    state, made = world.initial(), []
    for move in moves:
        if move not in world.moves(state):
            break
        made.append(move)
        state = world.after(state, move)
    return made


def _plain(move: Move) -> Move:
    """The move without its capture, hold, copy or crash."""
    return Move("deliver" if move.kind in (*TAKES_MESSAGE, "copy") else move.kind, move.subject)


def next_delay(delays: Sequence[Trick], trace: Trace) -> list[Trick]:
    """The tricks that delay the message of their step, by holding it or by letting something else go first.

    Holds are preferred, unless the network is asynchronous. Tricks that release another held message come last.
    """
    arrivals = [each for each in delays if trace.moves[each.at].kind in (*TAKES_MESSAGE, "release")]
    arrivals.sort(key=lambda each: each.move.kind == "release")  # Other held letters stay held if they can.
    holds = [each for each in arrivals if each.move.kind == "hold"]
    others = [
        each
        for each in arrivals
        if each.move.kind in ("timeout", "wake") or each.move.subject > trace.moves[each.at].subject
    ]
    # With unlimited powers, one press delays the letter by one step. A hold would often change nothing.
    return (others or holds) if trace.world.faults.asynchronous else (holds or others)


def longer_hold(trace: Trace, at: int) -> list[Trick]:
    """Keeps the letter that is held or released in a step until each running timer has run out once.

    From the step that holds it, this keeps the other held letters too.
    """
    if trace.moves[at].kind not in ("hold", "release") or (step := _next_release(trace, at)) is None:
        return []
    running, found = trace.states[step].timers, list[Trick]()
    while step is not None and len(found) < len(running):
        waiting = [each for each in trace.states[step].timers if each in running]
        if not waiting:
            break
        found.append(Trick(step, Move("timeout", waiting[0])))
        trace = found[-1].applied_to(trace)
        step = None if trace.failure else _next_release(trace, at)
    return found


def kept_held(trace: Trace, trick: Trick) -> list[Trick]:
    """The timeouts that keep held letters held after a trick, for as long as waiting leads to something new.

    A trick that chooses what happens next gets none. Nor does an asynchronous enemy, who could wait for ever.
    """
    if trace.world.faults.asynchronous or (trick.kind == "delay" and trick.move.kind != "hold"):
        return []
    found, waits, trace = list[Trick](), list[State](), trick.applied_to(trace)
    while not trace.failure and (step := _next_release(trace, trick.at)) is not None:
        if (state := trace.states[step]) in waits:
            return found[: waits.index(state)]
        if state.in_flight or not state.timers or len(found) == _LONGEST_WAIT:
            break
        waits.append(state)
        found.append(Trick(step, Move("timeout", state.timers[0])))
        trace = found[-1].applied_to(trace)
    return found


def _next_release(trace: Trace, at: int) -> int | None:
    return next((step for step, move in enumerate(trace.moves[at:], at) if move.kind == "release"), None)


def trick_towards(attack: Trace, trace: Trace) -> Trick | None:
    """The next trick that makes a run more like `attack`; None if it begins with all of that."""
    for at, (wanted, made) in enumerate(zip(attack.moves, trace.moves, strict=False)):
        if wanted != made:
            return Trick(at, wanted if _plain(wanted) == _plain(made) else _plain(wanted))
    after = attack.moves[len(trace.moves) :]
    return Trick(len(trace.moves), _plain(after[0])) if after and after[0].kind == "lie" else None


def powers_used(trace: Trace) -> FaultModel:
    """The weakest enemy that can make this run."""
    last, moves = trace.states[-1], trace.moves
    steps = zip(trace.states, moves, strict=False)
    early_starts = sum(move.kind == "wake" and bool(state.in_flight) for state, move in steps)
    return FaultModel(
        captures=sum(move.kind == "capture" for move in moves),
        delays=sum(map(trace.world.is_delay, trace.states, moves, strict=False)) + early_starts,
        holds=last.holds,
        reorders=any(move.kind in TAKES_MESSAGE and move.subject for move in moves),
        crashes=last.crashes,
        lies=last.lies,
        asynchronous=any(move.kind in ("copy", "kill") for move in moves),
    )


def is_within(used: FaultModel, allowed: FaultModel) -> bool:
    captures = allowed.captures is None or (used.captures is not None and used.captures <= allowed.captures)
    timing = () if allowed.asynchronous else ("delays", "holds", "reorders", "asynchronous")
    return captures and all(getattr(used, key) <= getattr(allowed, key) for key in (*timing, "crashes", "lies"))


def enemy_texts(night: Night) -> list[str]:
    """What each of a night's enemies may do, without those that another one covers."""
    enemies = [setup.faults for setup in night.setups]
    covered = [each for each in enemies if any(is_within(each, e) and not is_within(e, each) for e in enemies)]
    return list(dict.fromkeys(powers_text(each, night.words) for each in enemies if each not in covered))


def runs_text(night: Night, orders: Handlers | None = None) -> str:
    """What the search of a night covers, as in "every run with 1 lie, or with 1 crash"."""
    if night.faults:
        return f"every run {bounds_text(night, orders) or 'that the rule allows'}"
    limited = any(setup.targets or not setup.faults.repeats for setup in night.setups)
    return f"every run {'that the rule allows ' if limited else ''}with {', or with '.join(enemy_texts(night))}"


def powers_text(enemy: FaultModel, words: Words) -> str:
    unlimited = f"any number of {'lost, late or repeated' if enemy.asynchronous else 'lost'} {words.letter}s"
    powers = (
        unlimited if enemy.captures is None else quantity(enemy.captures, f"lost {words.letter}"),
        "reordering" if enemy.reorders else "",
        quantity(enemy.delays, "long delay"),
        quantity(enemy.holds, f"held {words.letter}"),
        f"{enemy.crashes} {words.crash_name(enemy.crashes)}",
        quantity(enemy.lies, "lie"),
    )
    reorders = enemy.reorders and not enemy.asynchronous
    amounts = enemy.captures != 0, reorders, enemy.delays, enemy.holds, enemy.crashes, enemy.lies
    return join_names(list(compress(powers, amounts))) or "no faults"


# Names the moment of a trick, both by its step and by what Messages shows there.


def moment(trace: Trace, at: int) -> str:
    """As in "step 2, when PAY 1 arrives"."""
    if at >= len(trace.moves):
        return f"step {at + 1}, at the end of the run"
    arrivals = (each for each in journeys_of(trace, reactions_of(trace)) if each.ended == at)
    letter = next((trace.world.machine.words(each.envelope.payload) for each in arrivals), "")
    return f"step {at + 1}, when {letter} arrives" if letter else f"step {at + 1}"


def order_to_reach(night: Night, attack: Trace, trace: Trace) -> str:
    """A sentence about the first two letters that an attack has somebody read in the other order; or ""."""
    machine = trace.world.machine

    def letters(run: Trace) -> list[Envelope]:
        return [e.event for e in path_of(run) if isinstance(e.event, Envelope) and e.actor is not None]

    left = letters(trace)
    for wanted in letters(attack):
        first = next((each for each in left if each.receiver == wanted.receiver), wanted)
        if first != wanted:
            one, other = (machine.words(each.payload) for each in (wanted, first))
            return f"{upper(night.name(machine.names[wanted.receiver]))} must get {one} before {other}."
        if wanted in left:
            left.remove(wanted)
    return ""


def statements_of(program: Program, trace: Trace, step: int) -> list[str]:
    """A distinct label for each statement of a typed protocol before which a step can crash."""
    world, state, texts = trace.world, trace.states[step], program.text.split("\n")
    machine, reaction = world.machine, world.reaction(state, trace.moves[step])
    assert isinstance(machine, TypedMachine)
    assert reaction is not None
    process, event, envelope, _ = reaction
    given = machine.fields_of(envelope.sender, envelope.payload) if envelope else {}
    given["round"] = min(state.round, world.setup.rounds)
    lines = [each.line for each in machine.effects(process, world.variables(state)[process], event, given)[1]]
    return [
        f"line {line}{f' (time {lines[: at + 1].count(line)})' if lines.count(line) > 1 else ''}, "
        f"“{texts[line - 1].strip()}”"
        for at, line in enumerate(lines)
    ]
