"""Writes answers as plain text and as JSON. In both, an answer's links are numbered from 1."""

from collections.abc import Iterator, Sequence
from itertools import count
from typing import Final

from levels.explain.why.answers import Answer, Finding, Question
from levels.explain.why.inquiry import Inquiry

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
