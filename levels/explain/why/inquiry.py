"""The entry point: all that can be asked about one run, and the answers."""

from collections.abc import Callable, Iterator
from functools import cached_property
from typing import NamedTuple

from engine.language.parse.syntax import Template
from engine.language.run.recording.sites import Site, is_local
from engine.language.setup import TIMER
from levels.explain.clients import ClientView
from levels.explain.scenes import StoryStep
from levels.explain.story import Story
from levels.explain.why.arrivals import why_awaited
from levels.explain.why.contrasts import why_differ
from levels.explain.why.histories import why_value
from levels.explain.why.omissions import stopping_point, why_idle, why_never
from levels.explain.why.phrases import Phrases, finding, joined, shortened
from levels.explain.why.questions import (
    AboutStep,
    Answer,
    Awaited,
    Differ,
    Finding,
    Never,
    Question,
    Ran,
    SentencePart,
    Trigger,
    Value,
)
from levels.explain.why.record import Record
from levels.explain.why.statements import lines_in, why_ran, why_trigger
from levels.explain.why.summary import Summary, summarise


class Telling(NamedTuple):
    """What the level and the narrator add to a run.

    Attributes:
        says: the level's sentence for the failure.
        clients: those of a service.
        crashes, crash: the level's verb for a crash, and the words for the one in a step.
        ending: how the run goes on, if it never finishes.
    """

    says: Template
    clients: ClientView | None
    crashes: str
    crash: Callable[[StoryStep], str]
    ending: str


class Inquiry:
    """Answers questions about one run. Steps are identified by their numbers."""

    def __init__(self, story: Story, telling: Telling) -> None:
        self.record, self._telling = Record(story), telling
        self._say = Phrases(self.record, telling.crashes)

    @cached_property
    def overview(self) -> Summary:
        return summarise(self._say, self._telling.says, self._telling.clients, self._telling.crash)

    @cached_property
    def summary(self) -> Answer:
        """The explanation shown first, before any question. A run that does not fail has no findings."""
        ending = [finding(self._telling.ending)] if self._telling.ending else []
        return Answer(
            "Why is the promise broken?", (*self.overview.findings, *ending), self.overview.step.number
        )

    @property
    def opening(self) -> str:
        """What happens in the step at which the board opens, as in "a crash"."""
        return self.overview.label

    def answer(self, question: Question) -> Answer:
        match question:
            case Value():
                return why_value(self._say, question)
            case Ran():
                return why_ran(self._say, question)
            case Trigger():
                return why_trigger(self._say, question)
            case Differ():
                return why_differ(self._say, question)
            case Never():
                return why_never(self._say, question)
            case Awaited():
                return why_awaited(self._say, question)
            case AboutStep(step):
                return self.about(step)
        raise TypeError(question)

    def value(self, process: int, name: str, step: int) -> Question:
        """The question of why a variable has its value after a step."""
        return Value(process, name, step)

    def message(self, step: int) -> Question | None:
        """The question of why a step gets its message or timeout; None if it has neither."""
        scene = self.record.step(step)
        return Trigger(step) if scene.letter or scene.event == TIMER else None

    def line(self, step: int, line: int) -> Question | None:
        """The question of why a line runs in a step, or does not.

        It is None unless the line begins a statement of that step's handler. In a loop, it is about the pass
        that the summary cites, or else about the last.
        """
        scene = self.record.step(step)
        if ran := [each for each in self.record.executions(scene) if each.line == line]:
            cited = {each.question for each in self.summary.links}
            return next((Ran(each) for each in ran if Ran(each) in cited), Ran(ran[-1]))
        sites = tuple(each for each in self._sites(scene) if each.line == line)
        return (
            Never(scene.process, sites, f"run line {line} in step {step}", range(step, step + 1))
            if sites
            else None
        )

    def output(self, step: int, index: int) -> Question | None:
        """The question of why a step gives one of its outputs; None if it has fewer."""
        outputs = self.record.outputs(self.record.step(step))
        return Ran(outputs[index]) if index < len(outputs) else None

    def idleness(self, step: StoryStep) -> str:
        """Why a step changes nothing; "" if its handler has no line that could."""
        point = stopping_point(self._say, step)
        return finding(why_idle(self._say, point)).text if point else ""

    def _sites(self, step: StoryStep) -> list[Site]:
        recording = self.record.recordings.get(step)
        return list(recording.executions[0].site.walk())[1:] if recording else []

    def about(self, step: int) -> Answer:
        """Describe a step line by line, with links to its actions, its skipped lines and its variables."""
        return Answer(f"What happens in step {step}?", tuple(self._about(self.record.step(step))), step)

    def _about(self, step: StoryStep) -> Iterator[Finding]:
        say, record, who = self._say, self.record, self._say.names[step.process]
        yield finding(f"{who} ", say.event(step), ".", step=step.number)
        yield from lines_in(say, step)
        if commands := record.commands(step):
            yield finding(f"{who} ", shortened(list(map(say.does, commands))), ".")
        if step.crashed:
            yield finding(f"{who} {self._telling.crash(step)}.")
        acting = {
            each.line for each in self._sites(step) if each.command or not all(map(is_local, each.changes))
        }
        if lines := sorted(acting - {each.line for each in record.executions(step)}):
            links = [SentencePart(f"line {each}", self.line(step.number, each)) for each in lines]
            yield finding("It does not run ", joined(links, "or"), ".")
        if names := record.story.variables(step.process, step.after):
            values = [say.value(Value(step.process, name, step.number)) for name in names]
            yield finding(f"Afterwards, {who} has ", joined(values), ".")
