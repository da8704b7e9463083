"""Puts the links of a trail into words."""

from collections.abc import Collection, Iterable
from itertools import islice
from typing import Final

from engine.events import CancelTimer
from engine.grammar import join_names
from engine.standing_orders._readable import readable
from engine.standing_orders.seals import words_in
from engine.standing_orders.setup import TIMER, Letter
from engine.standing_orders.world.state import Envelope
from levels.page.explain._betrayal.checks import quoted
from levels.page.explain._long_values import changed_entry, changed_part
from levels.page.explain._stall.conditions import (
    START_TIMER,
    Obstacle,
    obstacle,
    possible_outputs,
    variables_read,
)
from levels.page.explain._stall.missing import Missing, Need
from levels.page.explain.facts._evidence import evidence
from levels.page.explain.facts.steps import Fact, looked_at, opening, short, uses, words
from levels.page.explain.story import Scene, Sent, Story, as_call

_MAX_NAMES: Final = 4
_MAX_VARIABLES: Final = 3
_MAX_VALUE: Final = 48


def _value(value: object) -> str:
    return short(readable(value), _MAX_VALUE)


def _words(story: Story, letter: Sent) -> str:
    return short(story.words(letter), _MAX_VALUE)


def _names(story: Story, processes: Iterable[int]) -> list[str]:
    return [story.names[each] for each in sorted(processes)]


def _either(names: Iterable[str]) -> str:
    *first, last = names
    return f"{', '.join(first)} or {last}" if first else last


def _group(story: Story, processes: Collection[int]) -> str:
    first, *others = names = _names(story, processes)
    return join_names(names) if len(names) <= _MAX_NAMES else f"{first} and {len(others)} others"


def who_has_it(story: Story, lacking: Missing) -> Fact:
    have, need = [each.process for each in lacking.done_in], lacking.need.processes
    text = f"{_group(story, have)} {'call' if have[1:] else 'calls'} {short(lacking.call)}, but "
    verb = "do" if len(need) > 1 else "does"
    is_cut = story.trace.ending == "cut"  # What follows the last step is not known of every process.
    text += f"{_group(story, need)} {f'{verb} not' if is_cut else f'never {verb}'}."
    entry = None if lacking.arguments == () else lacking.arguments
    return evidence(Fact(lacking.done_in[0], text, "entry"), *lacking.done_in, entry=entry)


def no_handler(story: Story, need: Need) -> Fact:
    calls = _either(f"{each}()" for each in sorted(need.kinds))
    return Fact(story.steps[need.since], f"No handler calls {calls}.", "value")


def none_comes(
    story: Story, receivers: frozenset[int], kinds: frozenset[str], senders: frozenset[int], since: int
) -> Fact:
    """No such message arrives after a step. The step is left out if none has arrived before it either."""
    reads = (e.letter.envelope for e in story.steps[:since] if e.letter and e.event in kinds)
    has_read = any(each.receiver in receivers and (each.sender in senders or not senders) for each in reads)
    source = f" from {_either(_names(story, senders))}" if senders and len(senders) < len(story.names) else ""
    text = f"No {_either(sorted(kinds))}{source} reaches {_either(_names(story, receivers))}"
    step = story.steps[max(0, since - 1)]
    return Fact(step, f"{text} after step {since}." if has_read else f"{text}.", "loss")


def to_the_dead(story: Story, kinds: frozenset[str]) -> Fact | None:
    """A message of one of these kinds that is sent for ever to a process that has stopped."""
    for step in story.loop:
        for sender, receiver, letter in (each.envelope for each in step.sent):
            if letter.kind in kinds and receiver in story.trace.states[-1].down:
                who, dead = story.names[sender], story.names[receiver]
                return Fact(step, f"{who} keeps sending {letter.kind} to {dead}, who has stopped.", "loss")
    return None


def is_lost(story: Story, letter: Sent, result: Letter | None) -> Fact:
    """`result` is the deed that it would cause."""
    assert letter.scene is not None
    sender, receiver = (story.names[each] for each in letter.envelope[:2])
    fate = "is stopped by the partition" if letter.blocked else "is lost, and is not sent again"
    fate = "never arrives" if letter.envelope.sender in story.trace.states[-1].down else fate
    text = f"{sender}'s {_words(story, letter)} to {receiver} (step {letter.scene.number}) {fate}."
    text += f" It would make {receiver} call {short(as_call(result))}." if result else ""
    return Fact(letter.scene, text, "loss")


def gives_up(story: Story, step: Scene, retry: Envelope, has_timer: bool, lost: Sent | None) -> Fact:
    """The step after which a timeout no longer sends the message `retry`. `lost` has just been mentioned."""
    who, read = story.names[step.process], variables_read(story, step.process, TIMER)
    what = f"{_words(story, Sent(retry, step))} to {story.names[retry.receiver]}"
    changes = {name: pair for name, pair in story.changes(step).items() if name in read}
    if step.crashed or (has_timer and not changes):
        return Fact(step, f"After step {step.number}, {who}'s timer no longer sends {what}.")
    ending = f" Its timer no longer sends {what}."
    if not has_timer:
        return timer_stops(story, step, "" if lost else ending)
    parts = (changed_part(name, *pair) for name, pair in islice(changes.items(), 2))
    how = (f"{place} goes from {_value(old)} to {_value(new)}" for place, old, new in parts)
    text = f"{opening(story, step)}, and {', and '.join(how)}.{ending}"
    quote = _quote(story, _retry_obstacle(story, step, retry))
    return evidence(Fact(step, text + quote, "value"), variables=changes, quote=quote)


def _retry_obstacle(story: Story, step: Scene, retry: Envelope) -> Obstacle | None:
    """What keeps the timer from sending any such message after a step. A service may have several timers."""
    if story.service:
        return None
    lines = tuple(story.machine.effects(step.process, step.after, TIMER, {})[0])
    need = Need(frozenset([step.process]), frozenset([retry.letter.kind]))
    return obstacle(story, Scene(step.at, step.process, TIMER, step.after, lines=lines), need)


def _quote(story: Story, found: Obstacle | None) -> str:
    return f" That depends on line {found.line}, {quoted(story, found.line)}." if found else ""


def timer_stops(story: Story, step: Scene, ending: str = "") -> Fact:
    if any(isinstance(each, CancelTimer) for line in step.lines for each in line.commands):
        return _with_obstacle(story, step, "calls cancel_timer()", None, ending)
    found = obstacle(story, step, Need(frozenset([step.process]), frozenset([START_TIMER])))
    return _with_obstacle(story, step, "does not call start_timer()", found, ending)


def is_blocked(story: Story, step: Scene, need: Need) -> Fact:
    """A step does not meet a need."""
    return _with_obstacle(story, step, _omission(story, step, need), obstacle(story, step, need))


def _with_obstacle(story: Story, step: Scene, action: str, found: Obstacle | None, ending: str = "") -> Fact:
    """What a step does, with the condition that decides it, and the values in that condition."""
    seen, quote = looked_at(story, step) if step.letter else {}, _quote(story, found)
    if found:
        until = max(at for at, each in enumerate(step.lines, 1) if each.line == found.line)
        seen = {name: value for _, name, value in uses(story, step, until) if name in found.variables}
    before = story.variables(step.process, step.before)
    places = (changed_entry(name, before[name], seen[name]) for name in list(seen)[-_MAX_VARIABLES:])
    held = join_names([f"{place} = {short(text, _MAX_VALUE)}" for place, text in places])
    text = f"{opening(story, step)} and{f', with {held},' if held else ''} {action}.{quote}{ending}"
    return evidence(Fact(step, text), variables=seen, quote=quote, line=found.line if found else 0)


def _omission(story: Story, step: Scene, need: Need) -> str:
    kinds = sorted(possible_outputs(story, step.process, step.event, need) or need.kinds)
    if not need.receivers:
        done = [each for each in story.deeds(step) if each.partition("(")[0] in kinds]
        calls = _either(f"{each}()" for each in kinds)
        return f"calls only {join_names(story.deeds(step))}" if done else f"does not call {calls}"
    sent = [each for each in step.sent if each.envelope.letter.kind in kinds]
    if other := next((each for each in sent if each.envelope.receiver in need.receivers), None):
        absent = sorted(map(readable, need.values.difference(words_in(other.envelope.letter.values))))
        return f"sends {words(story, other)}, without {_either(absent)}"
    links = story.trace.world.setup.links.get(story.names[step.process], story.names)
    receivers = [each for each in _names(story, need.receivers) if each in links]
    return f"sends no {_either(kinds)}" + (f" to {_either(receivers)}" if sent and receivers else "")
