"""The questions about a run, and their answers. Steps are identified by number, and processes by index."""

import sys
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple

from engine.language.run.recording.executions import Execution
from engine.language.run.recording.sites import Site
from levels.explain.why.paths import Path

# An answer about a run: a few sentences, whose parts can be asked about in turn.


@dataclass(frozen=True)
class Question:
    """Something that the player can ask. `questions` has the kinds, and `Inquiry.answer` answers them."""


class SentencePart(NamedTuple):
    """A piece of a sentence. With a `question` it is a link. `is_code` marks a quotation from the protocol."""

    text: str
    question: Question | None = None
    is_code: bool = False


class Finding(NamedTuple):
    """One statement that is true of the run.

    Attributes:
        step, line: the numbers of those that it describes, or 0.
        depth: how far it is indented. It belongs to the last finding before it with a lower depth.
        is_prompt: whether it only offers further questions, and so is useless on paper.
    """

    parts: tuple[SentencePart, ...]
    step: int = 0
    line: int = 0
    depth: int = 0
    is_prompt: bool = False

    @property
    def text(self) -> str:
        return "".join(f"`{each.text}`" if each.is_code else each.text for each in self.parts)


class Answer(NamedTuple):
    """The findings that answer one question.

    The `title` repeats the question. The board goes to `step` and `line`, unless they are 0.
    """

    title: str
    findings: tuple[Finding, ...]
    step: int = 0
    line: int = 0

    @property
    def links(self) -> list[SentencePart]:
        """The parts that can be asked about, in reading order."""
        return [part for each in self.findings for part in each.parts if part.question]


# The kinds of question about a run. Steps are identified by number, and processes by index.

END: Final = sys.maxsize
"""The time after a step, or the number of a step after the last."""


@dataclass(frozen=True)
class Value(Question):
    """Why does a variable, a field or an item of one have its value at a `time` in a step, or is missing?"""

    process: int
    name: str
    step: int
    time: int = END
    path: Path = ()

    def inside(self, *keys: Any) -> Value:
        return replace(self, path=(*self.path, *keys))


@dataclass(frozen=True)
class Ran(Question):
    """Why did a statement run, and with which values?"""

    execution: Execution


@dataclass(frozen=True)
class Trigger(Question):
    """Why did a step get its message or its timeout?"""

    step: int


@dataclass(frozen=True)
class AboutStep(Question):
    """What did a step do, and what did it not do?"""

    step: int


@dataclass(frozen=True)
class Differ(Question):
    """Why do two statements have different results?"""

    one: Execution
    other: Execution


@dataclass(frozen=True)
class Never(Question):
    """Why did none of these statements run in these steps? `action` says what they do, as in "send VOTE"."""

    process: int
    sites: tuple[Site, ...]
    action: str
    steps: range = range(1, END)


@dataclass(frozen=True)
class Awaited(Question):
    """What became of a process's messages of one kind, or of its timers, and why were there no more?"""

    process: int
    event: str
    until: int = END
