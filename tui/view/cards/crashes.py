"""The options under a process that the attacking player can crash: on which occasion, and how far it gets."""

from collections import Counter
from collections.abc import Callable, Iterator
from functools import lru_cache, partial
from typing import NamedTuple

from engine.checker.world.path import PathStep, path_of
from engine.checker.world.state import Cut, Envelope, Move
from engine.checker.world.trace import Trace
from engine.language.setup import DAWN, RESTART, START, TIMER
from engine.model.events import Send
from engine.util.grammar import join_names, number_word, upper
from levels.cards.attack_edits import with_lie_replaced, with_tricks
from levels.cards.tricks import Trick, statements_of
from levels.key_text import KeyText
from tui.view.board.description import DIGITS
from tui.view.cards.entries import is_ignored, spies_in, tricks_in
from tui.view.cards.run import NightRun
from tui.view.cards.wording import wording_of

# One option of the attacking player, and what it costs them of their other moves.


class Focus(NamedTuple):
    """What the cursor follows: the letter with this number, or else what happens in a step."""

    step: int
    letter: int = 0


class Change(NamedTuple):
    """An option. `make` gives the attack afterwards; it is None if the letter needs a form.

    `command` is its shortcut. An option without a `key` is only a tool in the tray.
    """

    text: str
    make: Callable[[], tuple[Trace, Focus]] | None
    command: str = ""
    key: str = ""


def side_effect(run: NightRun, after: Trace, changed: int | None) -> str:
    """A notice if an edit of the step `changed` has left no place for another fault of the attack; else ""."""

    def faults(path: list[PathStep]) -> Counter[tuple[object, object]]:
        lies_and_losses = ((e.move, e.event) for e in path if e.move in ("lie", "capture", "hold"))
        return Counter((*lies_and_losses, *(("crash", e.actor) for e in path if e.crash is not None)))

    old = path_of(run.trace)
    own = old[changed : changed + 1] if changed is not None else []
    for kind, subject in faults(old) - faults(path_of(after)) - faults(own):
        if isinstance(subject, Envelope):
            letter = f"{run.words(subject)} to {run.name(subject.receiver)}"
            gone = f"your {letter} is gone" if kind == "lie" else f"you no longer stop {letter}"
        else:
            assert isinstance(subject, int)
            gone = f"{run.name(subject)} no longer {run.night.words.crashes}"
        return KeyText(f"The run goes differently now, so {gone}. {{Undo}} takes this back.")
    return ""


# The options.


class Crash(NamedTuple):
    """The tray of a process. `step` is that of its latest crash, if it has one."""

    title: str
    changes: tuple[Change, ...]
    note: str = ""
    step: int | None = None


class _Effect(NamedTuple):
    """Something that a block does, and the earliest crash that comes after it."""

    text: str
    crash: int
    receiver: str = ""


@lru_cache(maxsize=32)
def crash_of(run: NightRun, process: int) -> Crash:
    """A process that has not crashed lists its occasions. One that has lists what it may still have done."""
    name, words = run.name(process), run.night.words
    own = [at for at, move in enumerate(run.trace.moves) if _victim(run, at, move) == process]
    occasions = _occasions(run, process, own[-1] + 1 if own else 0)
    if not own:
        return Crash(f"Make {name} {words.crash}", tuple(Change(upper(text), make) for text, make in occasions))
    step, move = own[-1], run.trace.moves[own[-1]]
    effects = list(_effects(run, step)) if move.kind != "kill" else []
    is_writing = bool(effects) and all(each.receiver for each in effects)
    is_writing &= len({each.receiver for each in effects}) == len(effects)
    changes = []
    for before, each in zip((0, *(each.crash for each in effects)), effects, strict=False):
        is_done = _moment(move.crash or 0) >= _moment(each.crash)
        text = f"{each.receiver if is_writing else each.text}: [{'yes' if is_done else 'no'}]"
        changes.append(
            Change(text, partial(_with, run, step, move._replace(crash=before if is_done else each.crash)))
        )
    spared = None if move.kind == "kill" else move._replace(crash=None)
    changes.append(Change(f"Spare {name}", partial(_with, run, step, spared), "remove"))
    changes += (Change(f"Also {text}", make) for text, make in occasions)
    title = f"{upper(name)} {words.crashes}{' after writing to' if is_writing else ''}"
    title = f"Done before {name} {words.crashes}" if effects and not is_writing else title
    note = (
        f"{'In this order,' if effects[1:] else 'When:'} {_occasion(run, step)}" if move.kind != "kill" else ""
    )
    return Crash(title, tuple(changes[: len(DIGITS)]), note, step)


def crash_on_arrival(run: NightRun, step: int) -> Change | None:
    """The shortcut that crashes the reader of a letter."""
    move = _usual_crash(run, step) if run.trace.moves[step].crash is None else None
    return move and Change("", partial(_with, run, step, move))


def _usual_crash(run: NightRun, step: int) -> Move | None:
    """A process that restarts crashes after its last line, and one that dies before its first.

    Its first letters are always sent, so that the player has to choose which of them to take back.
    """
    here = (
        each.move for each in tricks_in(run) if each.at == step and each.move[:2] == run.trace.moves[step][:2]
    )
    whole = sorted(e.crash for e in here if e.crash is not None and not isinstance(e.crash, Cut))
    reaction = run.reactions[step]
    is_after = run.trace.world.faults.restarts or (reaction is not None and reaction.event == START)
    crash = whole[-1 if is_after else 0] if whole else None
    return None if crash is None else run.trace.moves[step]._replace(crash=crash)


def _victim(run: NightRun, step: int, move: Move) -> int | None:
    if move.kind == "kill":
        return move.subject
    reaction = run.reactions[step]
    return reaction.process if reaction and move.crash is not None else None


def _moment(crash: int) -> tuple[int, float]:
    return int(crash), crash.messages if isinstance(crash, Cut) else float("inf")


def _with(run: NightRun, step: int, move: Move | None) -> tuple[Trace, Focus]:
    if move is None or move.kind == "lie":
        return with_lie_replaced(run.trace, step, move), Focus(step)
    return with_tricks(run.trace, Trick(step, move)), Focus(step)


def _occasions(run: NightRun, process: int, start: int) -> list[tuple[str, partial[tuple[Trace, Focus]]]]:
    """The steps of a process in which it can crash. Those in which nothing happens add nothing new."""
    steps = [at for at, each in enumerate(run.reactions) if each and each.process == process and at >= start]
    steps = [at for at in steps if at == steps[0] or not is_ignored(run, at)]
    kills = {each.at: each.move for each in tricks_in(run) if each.move == Move("kill", process)}
    found = {at: (_usual_occasion(run, at), move) for at in steps if (move := _usual_crash(run, at))}
    for at in (each for each in steps if each in kills and each not in found):
        found[at] = f"for good, {_occasion(run, at, 'before')}", kills[at]
    for at in [each for each in kills if each > max(steps, default=start - 1)][:1]:
        found[at] = "for good, after that" if steps else "for good", kills[at]
    kept = sorted(found, key=lambda at: not (run.sent_in(at) or run.card_deeds(at)))[: len(DIGITS)]
    return [(found[at][0], partial(_with, run, at, found[at][1])) for at in sorted(kept)]


def _usual_occasion(run: NightRun, step: int) -> str:
    """Says that a process which restarts has dealt with its letter, as in `_usual_crash`."""
    is_after = run.trace.world.faults.restarts and run.journey_ending(step) is not None
    return _occasion(run, step, "after" if is_after else "on")


def _occasion(run: NightRun, step: int, lead: str = "on") -> str:
    reaction, world = run.reactions[step], run.trace.world
    assert reaction is not None
    if envelope := reaction.envelope:
        letter = f"{envelope.payload.kind} {wording_of(run.night, world).words(envelope).text}".strip()
        nth = sum(bool(each and each.envelope == envelope) for each in run.reactions[: step + 1])
        letter += f" from {run.name(envelope.sender)}" if run.crowded else ""
        return f"{lead} reading {letter}" + {1: "", 2: " twice"}.get(nth, f" {number_word(nth)} times")
    timeout = f"{'when' if lead == 'on' else lead} the {run.night.words.timer} runs out"
    start = "when sending the first letters" if lead == "on" and run.sent_in(step) else "at the start"
    return {START: start, RESTART: f"{lead} waking up", DAWN: "at dawn", TIMER: timeout}[reaction.event]


def _effects(run: NightRun, step: int) -> Iterator[_Effect]:
    """Each letter that a step would send, and each other line whose effect can outlast the crash.

    What a spy only overhears is left out.
    """
    world, state, block = run.trace.world, run.trace.states[step], run.block(step)
    reaction = world.reaction(state, run.trace.moves[step]._replace(crash=None))
    assert reaction is not None
    assert block is not None
    typed, spies = run.night.typed, spies_in(run.night, world)
    texts = (
        statements_of(typed.program, run.trace, step) if typed else map(run.night.text, world.handlers[block])
    )
    before, places = world.variables(state)[reaction.process], world.visible_places(reaction.process)
    labels = () if typed else (run.night.cards[card].does[setting] for card, setting in world.handlers[block])
    has_deed = any(labels) or run.main_deeds(step)  # The crash may have come before the deed.
    for number, (text, line) in enumerate(zip(texts, reaction.lines, strict=False), 1):
        sends = [each for each in line.commands if isinstance(each, Send) and each.receiver not in spies]
        if sends and not world.faults.cuts:
            names = join_names([run.name(each.receiver) for each in sends])
            yield _Effect(f"{sends[0].payload.kind} to {names}", number, names)
        for count, send in enumerate(sends if world.faults.cuts else (), 1):
            if send.receiver not in state.down:
                name, crash = run.name(send.receiver), Cut(number, count) if count < len(sends) else number
                yield _Effect(f"{send.payload.kind} to {name}", crash, name)
        changed = {at for at, (old, new) in enumerate(zip(before, line.variables, strict=True)) if old != new}
        if not sends and (changed if world.faults.restarts else changed & {*places} and has_deed):
            yield _Effect(text, number)
        before = line.variables
