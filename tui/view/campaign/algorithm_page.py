"""Lays out the codex's page on an algorithm."""

from collections.abc import Iterator
from typing import NamedTuple

from levels.codex.algorithms import Algorithm, Rule, level_title
from tui.view.draw.lines import InkLine, wrap

_INDENT = 2


class PageLine(NamedTuple):
    """`rule` is the rule that the line belongs to, if any."""

    ink: InkLine
    rule: Rule | None = None


def numbered(algorithm: Algorithm) -> list[Rule]:
    """The rules that a level teaches. Their keys are 1, 2 and so on."""
    return [each for each in algorithm.rules if each.level]


def page_lines(algorithm: Algorithm, width: int, height: int) -> list[PageLine]:
    """The page, with the levels' words and as many blank lines as `height` has room for."""
    lines = [PageLine(line) for head, text in algorithm.summary for line in _paragraph(head, text, width)]
    keys = numbered(algorithm)
    rules = [
        [PageLine(line, each) for line in _rule(each, str(keys.index(each) + 1) if each.level else "-", width)]
        for each in algorithm.rules
    ]
    spare = height - len(lines) - sum(map(len, rules))
    words = [PageLine(each) for each in ((), *_paragraph("In the game", algorithm.story_words, width))]
    words = words if len(words) < spare else []
    for at, rule in enumerate(rules):
        lines += [PageLine(()), *rule] if spare - len(words) >= (len(rules) if at else 1) else rule
    return lines + words


def _paragraph(head: str, text: str, width: int) -> Iterator[InkLine]:
    first, *rest = wrap(f"{head}: {text}", width)
    yield (f"{head}:", "bold"), (first[len(head) + 1 :], "plain")
    yield from (((each, "plain"),) for each in rest)


def _rule(rule: Rule, key: str, width: int) -> Iterator[InkLine]:
    """The level stands at the right end of the last line."""
    origin = f"{level_title(rule.level)} ({rule.stage})" if rule.level else "left out"
    room, lines = width - _INDENT, list(wrap(rule.text, width - _INDENT))
    if len(f"{lines[-1]} {origin}") > room:
        lines.append("")
    for at, text in enumerate(lines):
        lead = ("" if at else key).ljust(_INDENT), "gold bold" if rule.level else "muted"
        end = origin.rjust(room - len(text)) if at + 1 == len(lines) else ""
        yield lead, (text, "plain"), (end, "network" if rule.level else "muted")
