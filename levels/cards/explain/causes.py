"""Explains a failing run of cards from the run alone. It says what happened, and never what to do."""

from collections import Counter
from collections.abc import Iterator
from typing import Final, NamedTuple

from engine.checker.search.asynchronous.steps import replaced
from engine.checker.world.state import Cut
from engine.checker.world.trace import Trace
from engine.language.setup import DAWN, RESTART, START, TIMER, Block
from engine.model.events import Send
from engine.util.grammar import join_names, upper
from levels.fates import Journey, journeys_of, reactions_of, statements_of
from levels.format.orders.night import Night
from levels.phrases import number_word

MAX_FACTS: Final = 3


class Fact(NamedTuple):
    """A sentence, with the indices of the step and the line that it is about, and of the other steps in it."""

    step: int
    text: str
    line: int | None = None
    others: tuple[int, ...] = ()


def facts_of(night: Night, trace: Trace) -> list[Fact]:
    """The facts that explain a failing run, the most telling first.

    The enemy uses few tricks, so each of them tends to matter.
    """
    if not trace.moves:
        return []
    run = _Facts(night, trace)
    if trace.world.setup.rounds:
        return [*run.doubled_line(), *run.crashes(), *run.lies(), *run.losses()][:MAX_FACTS] or list(run.calm())
    delays = list(run.late_letters()) or run.early_timeouts()
    tricks = [*run.doubled_line(), *run.crashes(), *run.lies(), *delays, *run.losses()]
    ending = list(run.breaking_line() if trace.ending == "violation" else run.refusal())
    return [*tricks[: MAX_FACTS - len(ending)], *ending] or list(run.calm())


class _Facts:
    def __init__(self, night: Night, trace: Trace) -> None:
        self._night, self._trace, self._machine = night, trace, trace.world.machine
        self._reactions = reactions_of(trace)
        self._journeys = journeys_of(trace, self._reactions)
        self._arrivals = {
            each.ended: each for each in self._journeys if each.ended is not None and not each.captured
        }

    def _name(self, process: int) -> str:
        return self._night.name(self._machine.names[process])

    def _words(self, letter: Journey) -> str:
        return self._machine.words(letter.envelope.letter)

    def _from(self, letter: Journey) -> str:
        """The words for a message, with its sender's name, once, if there are more than two processes."""
        if self._machine.processes <= 2:
            return self._words(letter)
        sender, _, payload = letter.envelope
        values = tuple("" if each == self._machine.names[sender] else each for each in payload.values)
        return f"{self._name(sender)}'s {self._machine.words(payload._replace(values=values))}"

    def _lines(self, step: int) -> list[str]:
        """The quoted lines of the block that runs in a step."""
        if typed := self._night.typed:
            return statements_of(typed.program, self._trace, step)
        reaction = self._reactions[step]
        assert reaction is not None
        block = Block(self._machine.role_ids[reaction.process], reaction.event)
        return [f"“{self._night.text(each)}”" for each in self._trace.world.orders[block]]

    def _occasion(self, step: int) -> str:
        reaction = self._reactions[step]
        assert reaction is not None
        if step in self._arrivals:
            return f"when {self._from(self._arrivals[step])} arrives"
        timeout = f"when the {self._night.words.timer} runs out"
        return {START: "at the start", RESTART: "on waking up", DAWN: "at dawn", TIMER: timeout}[reaction.event]

    def doubled_line(self) -> Iterator[Fact]:
        """The first line that repeats a letter of its step. Against a few losses, that is no mistake."""
        world = self._trace.world
        if self._night.typed or world.enemy.captures or world.enemy.asynchronous:
            return
        for step, reaction in enumerate(self._reactions):
            if reaction is None:
                continue
            ran = reaction.until(self._trace.moves[step].crash).lines
            sends = [[each for each in line.commands if isinstance(each, Send)] for line in ran]
            lines = list(zip(self._lines(step), sends, strict=False))
            for at, (text, sent) in enumerate(lines):
                if (text, sent) in lines[:at] and any(each.receiver not in world.traitors for each in sent):
                    who, times = self._name(reaction.process), _times(lines.count((text, sent)))
                    result = f"so {sent[0].payload.kind} goes out{times}"
                    yield Fact(step, f"{upper(who)} runs {text}{times} in one block, {result}.", at)
                    return

    # The enemy's tricks.

    def crashes(self) -> Iterator[Fact]:
        for step, (move, reaction) in enumerate(zip(self._trace.moves, self._reactions, strict=True)):
            if move.kind == "kill":
                yield Fact(step, f"{upper(self._name(move.subject))} stops for good.")
            elif reaction and (ran := move.crash) is not None:
                lines = self._lines(step)
                if isinstance(ran, Cut):
                    when = f"halfway through {lines[ran - 1]}"
                elif 0 < ran < len(lines) and not reaction.lines[-1].stopped:
                    when = f"between {lines[ran - 1]} and {lines[ran]}"
                else:
                    when = f"after {lines[ran - 1]}" if ran else self._occasion(step)
                text = f"{upper(self._name(reaction.process))} {self._night.words.crashes} {when}."
                yield Fact(step, text, ran - 1 if ran and self._trace.world.enemy.restarts else None)

    def lies(self) -> Iterator[Fact]:
        for traitor in self._trace.world.traitors:
            if own := {at: each for at, each in self._arrivals.items() if each.envelope.sender == traitor}:
                told = Counter(self._lie(step, each) for step, each in own.items())
                lies = join_names([text + _times(times) for text, times in told.items()])
                yield Fact(max(own), f"{upper(self._name(traitor))} sends {lies}.", others=tuple(own))
            elif self._trace.world.setup.rounds:
                yield Fact(len(self._trace.moves) - 1, f"{upper(self._name(traitor))} sends nothing.")

    def _lie(self, step: int, letter: Journey) -> str:
        when = f" in round {self._trace.states[step].round}" if self._trace.world.setup.rounds > 1 else ""
        return f"{self._words(letter)} to {self._name(letter.envelope.receiver)}{when}"

    def late_letters(self) -> Iterator[Fact]:
        """The last letter that arrives twice, or after one that was sent later."""
        for step, letter in sorted(self._arrivals.items(), reverse=True):
            receiver, who = letter.envelope.receiver, self._name(letter.envelope.receiver)
            if letter.envelope.sender in self._trace.world.traitors:
                continue
            before = {
                at: e for at, e in self._arrivals.items() if at < step and e.envelope.receiver == receiver
            }
            same = [at for at, each in before.items() if each.envelope == letter.envelope]
            newer = [at for at, each in before.items() if each.sent > letter.sent and at not in same][-1:]
            after = f" after {self._from(before[newer[0]])}, which was sent later" if newer else ""
            is_repeat = letter.is_copy or any(each.kind == "timeout" for each in self._trace.moves[:step])
            if is_repeat and len(same) == 1 and self._has_effect(step):
                text = f"{upper(who)} gets {self._from(letter)} a second time{after and ','}{after}."
                yield Fact(step, text, others=(*same, *newer))
                return
            if newer and (letter.late or letter.overtaken):
                yield Fact(step, f"{upper(self._from(letter))} reaches {who}{after}.", others=tuple(newer))
                return

    def _has_effect(self, step: int) -> bool:
        """Whether a step sends a letter or changes a variable. A heartbeat only restarts a timer."""
        before, after = self._trace.states[step : step + 2]
        return before.locals != after.locals or any(each.sent == step for each in self._journeys)

    def losses(self) -> Iterator[Fact]:
        if lost := [each for each in self._journeys if each.captured]:
            crowded = self._machine.processes > 2
            counts = Counter(
                self._from(e) + (f" to {self._name(e.envelope.receiver)}" if crowded else "") for e in lost
            )
            letters = [text + _times(times) for text, times in counts.items()]
            steps, captures = tuple(e.ended or 0 for e in lost), f"{upper(self._night.words.enemy)} captures"
            if len(letters) <= MAX_FACTS:
                yield Fact(max(steps), f"{captures} {join_names(letters)}.", others=steps)
            else:
                yield Fact(max(steps), f"{captures} {len(lost)} letters.")

    def early_timeouts(self) -> Iterator[Fact]:
        """The first timer that runs out while a letter is under way that arrives afterwards.

        If the run ends first, that is a letter to the timer's owner.
        """
        for step, move in enumerate(self._trace.moves):
            slow = [each for at, each in self._arrivals.items() if each.sent < step < at]
            pending = (e for e in self._journeys if e.is_pending and e.envelope.receiver == move.subject)
            slow += (each for each in pending if each.sent < step == len(self._trace.moves) - 1)
            if move.kind == "timeout" and slow:
                timer = f"{upper(self._name(move.subject))}'s {self._night.words.timer}"
                letter = min(slow, key=lambda each: each.envelope.receiver != move.subject)
                text = f"{timer} runs out while {self._from(letter)} is still under way."
                yield Fact(step, text, others=(letter.ended or step,))
                return

    # How the run ends.

    def breaking_line(self) -> Iterator[Fact]:
        """The line of the last step after which the goal is broken."""
        step, world = len(self._trace.moves) - 1, self._trace.world
        if not (reaction := self._reactions[step]) or self._trace.moves[step].crash is not None:
            return
        end, who = self._trace.states[-1], self._name(reaction.process)
        for at, line in enumerate(reaction.lines):
            locals = replaced(end.locals, reaction.process, world.number_of(line.variables))
            if world.violation(end._replace(locals=locals)):
                yield Fact(step, f"{upper(self._occasion(step))}, {who} runs {self._lines(step)[at]}.", at)
                return

    def refusal(self) -> Iterator[Fact]:
        """The last letter to arrive, if a line turns it away unanswered."""
        for step in sorted(self._arrivals)[-1:]:
            reaction = self._reactions[step]
            if reaction and reaction.lines and reaction.lines[-1].stopped and not reaction.lines[-1].commands:
                at, who = len(reaction.lines) - 1, self._name(reaction.process)
                yield Fact(step, f"{upper(self._occasion(step))}, {who} stops at {self._lines(step)[at]}.", at)

    def calm(self) -> Iterator[Fact]:
        is_delayed = any(each.late or each.overtaken for each in self._journeys)
        is_calm = not (self._trace.tricks or self._trace.world.traitors or is_delayed)
        if is_calm and self._trace.ending != "violation":
            yield Fact(len(self._trace.moves) - 1, f"{upper(self._night.words.enemy)} does not even interfere.")


def _times(count: int) -> str:
    return "" if count == 1 else " twice" if count == 2 else f" {number_word(count)} times"
