"""Shows the answers to "why?": on a board, as text and as JSON."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import count, groupby
from typing import Final, NamedTuple

from engine.language.setup import TIMER
from engine.util.grammar import quantity, upper
from levels.explain.narrator import Narrator
from levels.explain.scenes import StoryStep
from levels.explain.story import Story
from levels.explain.why.inquiry import Inquiry
from levels.explain.why.questions import Answer, Awaited, Finding, Question, SentencePart
from tui.view.draw.cells import cell_len
from tui.view.draw.code_lines import breaks, caption_lines, scroll_marks
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Drawing, InkLine, Span, Spot, width_of
from tui.view.typed.board.frame import (
    PLAIN_DEEDS,
    TIMERS,
    ChartRow,
    CodeLine,
    Link,
    Promise,
    Sentence,
    StateCell,
    is_deed,
    target,
)

# The answer that the player is reading, with its cursor and the way back.

_OPENING: Final = 3
"""The number of findings in which the cursor may start, so that an answer opens at its top."""


@dataclass(frozen=True)
class OpenAnswer:
    """An open answer, on top of those that led to it.

    Attributes:
        step, line: the numbers of those that the board shows. `line` is 0 if none is marked.
        finding, link: the cursor, as indexes of the answer's findings and links. A finding may have no link.
    """

    answer: Answer
    step: int
    line: int = 0
    finding: int = 0
    link: int | None = None
    previous: OpenAnswer | None = None

    @classmethod
    def of(cls, answer: Answer, step: int, previous: OpenAnswer | None = None) -> OpenAnswer:
        """Open an answer. The board stays at `step` if the answer has no step of its own."""
        reading = cls(answer, answer.step or step, answer.line, previous=previous)
        first = next(iter(reading._owners), _OPENING)
        return replace(reading, finding=first, link=0) if first < _OPENING else reading

    @property
    def question(self) -> Question | None:
        """The question under the cursor."""
        return None if self.link is None else self.answer.links[self.link].question

    @property
    def _owners(self) -> list[int]:
        """For each link, the index of its finding."""
        return [at for at, each in enumerate(self.answer.findings) for part in each.parts if part.question]

    def at_finding(self, index: int) -> OpenAnswer:
        """Move the cursor to the first link of a finding, and the board to what the finding describes."""
        if not self.answer.findings:
            return self
        index = max(0, min(index, len(self.answer.findings) - 1))
        finding = self.answer.findings[index]
        link = self._owners.index(index) if index in self._owners else None
        return replace(self, finding=index, link=link, step=finding.step or self.step, line=finding.line)

    def at_link(self, index: int) -> OpenAnswer:
        return replace(self.at_finding(self._owners[index]), link=index)

    def at_next_link(self, way: int) -> OpenAnswer:
        """Move the cursor one link forwards (1) or backwards (-1), wrapping around at the ends."""
        if not (owners := self._owners):
            return self
        if self.link is None:
            following = sum(each < self.finding for each in owners)
            return self.at_link((following if way > 0 else following - 1) % len(owners))
        return self.at_link((self.link + way) % len(owners))


# Finds the answer for something that the player has pointed at on the board.


def promise_answer(narrator: Narrator) -> Answer:
    """The summary of a failure, headed by what went wrong, for views that do not show Outcome."""
    summary = narrator.inquiry.summary
    heading = (
        Finding((SentencePart(text),)) for text in (upper(narrator.consequence), narrator.conflict) if text
    )
    return summary._replace(findings=(*heading, *summary.findings))


def answer_about(narrator: Narrator, step: StoryStep, subject: StateCell | ChartRow | CodeLine) -> Answer:
    """Explain a part of the board at a step. A part without a question of its own gets those of the step."""
    inquiry, question = narrator.inquiry, _question(narrator, step, subject)
    return inquiry.answer(question) if question else inquiry.about(step.number)


def _question(narrator: Narrator, step: StoryStep, subject: StateCell | ChartRow | CodeLine) -> Question | None:
    inquiry, story = narrator.inquiry, narrator.story
    match subject:
        case CodeLine(number):
            return inquiry.line(step.number, number)
        case ChartRow(row=0):
            return inquiry.message(step.number)
        case ChartRow(row=row):
            return inquiry.output(step.number, row - 1)
        case StateCell(process, name) if name == TIMERS:
            return Awaited(process, TIMER, step.number)
        case StateCell(process, name) if not is_deed(name):
            return inquiry.value(process, name, step.number)
        case StateCell(process, name):
            for earlier in (each for each in story.steps[step.number - 1 :: -1] if each.process == process):
                for line, column in reversed(_outputs(story, earlier)):
                    if column == name:
                        return inquiry.line(earlier.number, line)
    return None


def _outputs(story: Story, step: StoryStep) -> list[tuple[int, str]]:
    """The line of each output of a step, and the name of its column in State."""
    calls = (
        (each.line, call.partition("(")) for each in step.lines for call in story.deeds_of_line(step, each)
    )
    return [(line, PLAIN_DEEDS if rest == ")" else f"{name}()") for line, (name, _, rest) in calls]


# Draws findings with their links: the summary in the Outcome, and an open answer.

_LINK: Final = "retreat under"
_CHOSEN_LINK: Final = "gold bold solid chosen"
_INDENT: Final = 2
_MIN_SUMMARY: Final = 3
"""The lines that a long caption leaves for the findings."""


class _Piece(NamedTuple):
    text: str
    style: str
    link: int | None = None


class _Row(NamedTuple):
    """One wrapped line of a finding. `finding` is its index."""

    finding: int
    pieces: list[_Piece]

    def line(self, chosen: int | None = None) -> InkLine:
        return tuple(
            (text, style if link is None else _CHOSEN_LINK if link == chosen else _LINK)
            for text, style, link in self.pieces
        )

    def spots(self, y: int, x: int = 0) -> Iterator[Spot]:
        for text, _, link in self.pieces:
            if link is not None:
                yield target(Link(link), y, x, cell_len(text))
            x += cell_len(text)


def _rows(findings: Sequence[Finding], width: int, glyphs: Glyphs) -> Iterator[_Row]:
    """Word-wrap the findings. Each begins on a new line."""
    links = count()
    for at, finding in enumerate(findings):
        text, looks = "", list[tuple[str, int | None]]()  # The style and the link of each character.
        for part in finding.parts:
            words = spell(part.text, glyphs)
            text += words
            looks += [("gold" if part.is_code else "plain", next(links) if part.question else None)] * len(
                words
            )
        margin = min(_INDENT * finding.depth, width // 3)
        for start, end in breaks(text, width - margin, indent=1):
            pieces = [_Piece(" " * (margin + bool(start)), "plain")]
            for look, places in groupby(range(start, end), looks.__getitem__):
                pieces.append(_Piece("".join(text[each] for each in places), *look))
            yield _Row(at, pieces)


def outcome(
    caption: Sequence[Span], findings: Sequence[Finding], key: str, width: int, height: int, glyphs: Glyphs
) -> Drawing:
    """Draw a caption, and the findings that fit below it. `key` shows them all, if there is such a key."""
    rows = list(_rows(findings, width, glyphs))
    lines = caption_lines(caption, width, max(height // 2, height - min(len(rows), _MIN_SUMMARY)), glyphs)
    shown, more = rows[: height - len(lines)], list[InkLine]()
    if len(shown) < len(rows):
        shown = shown[:-1]
        whole = [each for each in shown if each.finding < rows[len(shown)].finding]
        shown = whole if len(whole) > 1 else shown  # Half a sentence may end in half a value.
        if shown and findings[shown[-1].finding].depth < findings[rows[len(shown)].finding].depth:
            shown = [each for each in shown if each.finding < shown[-1].finding]  # A heading needs its lines.
        rest = f"{glyphs.more} {quantity(len(rows) - len(shown), 'more line')}"
        more = [((rest, "muted"), (key and f": {key} shows all", "gold"))]
    spots = [spot for y, row in enumerate(shown, len(lines)) for spot in row.spots(y)]
    lines += *(each.line() for each in shown), *more
    return Drawing(lines, [*spots, *(target(Promise(), y, 0, width_of(e)) for y, e in enumerate(lines))])


def open_answer(reading: OpenAnswer, width: int, height: int, glyphs: Glyphs) -> Drawing:
    """Draw the part of an answer around its cursor, in at most `height` lines."""
    rows = list(_rows(reading.answer.findings, width - _INDENT, glyphs))
    room = height if len(rows) <= height else height - 1
    own = [at for at, row in enumerate(rows) if row.finding == reading.finding] or [0]
    cursor = next((at for at in own if rows and any(e.link == reading.link for e in rows[at].pieces)), 0)
    top = max(0, cursor + 1 - room, min(own[-1] + 2 - room, own[0], len(rows) - room))
    lines, spots = list[InkLine](), list[Spot]()
    for y, row in enumerate(rows[top : top + room]):
        mark = glyphs.cursor if top + y == own[0] else ""
        lines.append(((mark.ljust(_INDENT), "gold bold"), *row.line(reading.link)))
        spots += *row.spots(y, _INDENT), target(Sentence(row.finding), y, 0, width)
    if len(rows) > room:
        lines.append(scroll_marks(top, len(rows) - room - top, glyphs))
    return Drawing(lines, spots)


# Writes answers as plain text and as JSON. In both, an answer's links are numbered from 1.

MAX_DEPTH: Final = 3
MAX_ANSWERS: Final = 40
"""The most answers that JSON includes. It takes those within `MAX_DEPTH` links of the first, nearest first."""


class NoSuchLinkError(ValueError):
    """An answer has no link with the requested number. The message says which links there are."""


def follow(inquiry: Inquiry, answer: Answer, path: Sequence[int]) -> Answer:
    """Follow the links with these numbers, one after the other. Raises `NoSuchLinkError`."""
    for number in path:
        questions = [each.question for each in answer.links if each.question]
        if not 1 <= number <= len(questions):
            choice = f"choose from 1 to {len(questions)}" if questions else "it has no links, so go back"
            raise NoSuchLinkError(f"the answer “{answer.title}” has no link {number}; {choice}")
        answer = inquiry.answer(questions[number - 1])
    return answer


def finding_lines(answer: Answer) -> Iterator[tuple[str, str]]:
    """The indentation and the text of each finding. A link is followed by its number, as in "yes [#2]"."""
    numbers = count(1)
    for finding in answer.findings:
        texts = (Finding((e,)).text + (f" [#{next(numbers)}]" if e.question else "") for e in finding.parts)
        yield "  " * finding.depth, "".join(texts)


def hanging_indent(paragraph: str) -> str:
    """What the further lines of a report's paragraph begin with."""
    is_step = paragraph.partition(". ")[0].isdecimal()  # A number of three digits leaves no space before it.
    return " " * 5 if paragraph.startswith(" ") or is_step else ""


def answer_objects(inquiry: Inquiry, first: Answer) -> list[dict[str, object]]:
    """An answer and those near it, for JSON. A link has the id of its answer, or None if that is left out."""
    found, ids = [(first, 0)], dict[Question | None, int]()
    for answer, depth in found:
        for question in (each.question for each in answer.links):
            if question and question not in ids and depth < MAX_DEPTH and len(found) < MAX_ANSWERS:
                ids[question] = len(found)
                found.append((inquiry.answer(question), depth + 1))
    return [{"id": at, **_answer_object(answer, ids)} for at, (answer, _) in enumerate(found)]


def _answer_object(answer: Answer, ids: dict[Question | None, int]) -> dict[str, object]:
    numbers = count(1)
    findings = [
        {
            "text": each.text,
            "step": each.step or None,
            "line": each.line or None,
            "depth": each.depth,
            "links": [
                {"number": next(numbers), "text": part.text, "answer": ids.get(part.question)}
                for part in each.parts
                if part.question
            ],
        }
        for each in answer.findings
    ]
    return {
        "title": answer.title,
        "step": answer.step or None,
        "line": answer.line or None,
        "findings": findings,
    }
