"""The code of a step: the lines that run, with what they do below them."""

import tokenize
from collections.abc import Collection
from functools import cache, lru_cache
from io import StringIO
from textwrap import dedent
from typing import Final, NamedTuple

from engine.events import Send
from engine.standing_orders._readable import readable
from engine.standing_orders.parse.outline import HEADING
from engine.standing_orders.parse.spelling import straightened
from engine.standing_orders.setup import ERROR, Block
from levels.page.explain._highlights import highlights
from levels.page.explain.facts.steps import short
from levels.page.explain.narrator import Narrator
from levels.page.explain.story import DEATH, Scene
from tui.view.page.highlight import highlighted
from tui.view.page.wrapping import _paragraph, _wrapped
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, Span, crop, fill, restyle

_GUTTER: Final = 5
_MIN_CODE: Final = 10
"""The columns that indentation always leaves for the code."""
_MIN_FOR_GAPS: Final = 4
"""In fewer rows, only the line numbers show that code is left out."""
_MAX_FIELD: Final = 400


class _Line(NamedTuple):
    """`parents` are the numbers of the lines that it is nested in. It may continue the statement above."""

    text: str
    parents: tuple[int, ...]
    continues: bool


@lru_cache(maxsize=4)
def _lines_of(text: str) -> dict[int, _Line]:
    """The tokenizer finds the statements, since comments and continued lines can have any indentation."""
    sources = dedent(straightened(text)).split("\n")
    python = "\n".join(f"if 0: {found['rest']}" if (found := HEADING.fullmatch(e)) else e for e in sources)
    starts, start = dict[int, int](), 0  # For each line of a statement, its first.
    comments = dict[int, str]()
    for token in tokenize.generate_tokens(StringIO(python + "\n").readline):
        if token.type == tokenize.NEWLINE:
            starts |= dict.fromkeys(range(start, token.start[0] + 1), start)
            start = 0
        elif not start and token.string.strip() and token.type != tokenize.COMMENT:
            start = token.start[0]
        if token.type == tokenize.COMMENT:
            comments[token.start[0]] = token.string.rstrip()
    indents = {number: len(each) - len(each.lstrip()) for number, each in enumerate(sources, 1)}
    lines, enclosing = dict[int, _Line](), tuple[int, ...]()
    for number, source in enumerate(sources, 1):
        start = starts.get(number, number)
        parents = tuple(each for each in enclosing if indents[each] < indents[start])
        code = source.strip().removesuffix(comments.get(number, "")).rstrip()  # No room for both.
        lines[number] = _Line(code or source.strip(), parents, start < number)
        if starts.get(number) == number:
            enclosing = *parents, number
    return lines


def code_beside(narrator: Narrator, scene: Scene, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    """The code around the step's handler. If it does not fit, the least important lines are left out."""
    story = narrator.story
    heading = story.program.headings.get(Block(story.machine.role_ids[scene.process], scene.event))
    if heading is None or scene.event == DEATH:
        return _paragraph([(f" {narrator.sentence(scene)}", "muted")], width)
    lines, notes = _lines_of(story.program.text), _notes(narrator, scene, heading)
    deepest = max(len(each.parents) for each in lines.values())
    step = 2 if 2 * deepest <= min(width // 2, width - _GUTTER - _MIN_CODE) else 1
    faults = [number for number, own in notes.items() if any(style == "lie bold" for _, style in own)]
    printing = [each.line for each in story.output(scene)]
    sending = [each.line for each in scene.lines if any(isinstance(one, Send) for one in each.commands)]
    acting = [number for number in reversed(notes) if notes[number]]
    parents = [each for number in notes for each in lines[number].parents]
    last = scene.lines[-1].line if scene.lines else heading
    concerned = highlights(narrator).variables[:1] if scene is narrator.decisive else ()
    turning = [each.line for each in scene.lines if not each.assigned.keys().isdisjoint(concerned)][-1:]
    turning += [each for each in notes if scene is narrator.decisive and each == highlights(narrator).line]
    essential = *faults, *turning[::-1], last, *printing, *sending

    @cache
    def rows(number: int, is_tight: bool) -> list[InkLine]:
        own = _rows(number, lines[number], notes.get(number), step, width, glyphs, is_tight)
        if is_tight and len(own) > max(2, height - 2):  # Two rows may have to mark the gaps around it.
            own[max(2, height - 2) - 1 :] = [_left_out("more", glyphs)]
        return own

    def drawn(numbers: Collection[int], is_tight: bool) -> list[InkLine]:
        if height < _MIN_FOR_GAPS:
            return [row for each in sorted(set(numbers)) for row in rows(each, is_tight)]
        return _with_gaps({each: rows(each, is_tight) for each in numbers}, lines, notes, glyphs)

    shown, is_tight = set[int](), len(drawn(essential, False)) > height
    for number in dict.fromkeys((*essential, heading, *acting, *reversed(notes), *parents)):
        if not shown or len(drawn({*shown, number}, is_tight)) <= height:
            shown.add(number)
    for number in (*range(heading, len(lines) + 1), *range(1, heading)):
        if number - 1 in shown and len(drawn({*shown, number}, is_tight)) <= height:
            shown.add(number)
    return [crop(each, width, glyphs) for each in drawn(shown, is_tight)[:height]]


def _notes(narrator: Narrator, scene: Scene, heading: int) -> dict[int, list[Span]]:
    """The number of each line that runs -> what it does."""
    story = narrator.story
    fields = ", ".join(
        f"{name} = {short(readable(value), _MAX_FIELD)}" for name, value in story.fields(scene).items()
    )
    notes = {heading: [(fields, "gold")] if fields else []}
    for at, effect in enumerate(scene.lines):
        notes.setdefault(effect.line, []).extend(
            (each, "gold") for each in narrator.actions(scene, slice(at, at + 1))
        )
        if error := effect.assigned.get(ERROR):
            notes[effect.line].append((error[1], "lie bold"))
    if scene.crashed:
        last = scene.lines[-1].line if scene.lines else heading
        notes[last].append((f"{story.names[scene.process]} {narrator.crash(scene)}", "lie bold"))
    if scene is story.steps[-1] and story.restart_mistake:
        last, message = story.restart_mistake
        notes[last] = [(message, "lie bold")]
    return notes


def _rows(
    number: int, line: _Line, notes: list[Span] | None, step: int, width: int, glyphs: Glyphs, is_tight: bool
) -> list[InkLine]:
    """`notes` is None if the line does not run. Levels that are too deep to draw are counted, as in "+2".

    If it `is_tight`, the code is cut off after one row, and the notes get the whole width.
    """
    runs, depth = notes is not None, step * len(line.parents)
    margin = " " * min(depth, max(0, width - _GUTTER - _MIN_CODE))
    room, more = width - _GUTTER - len(margin), (f"{glyphs.wire_draft} ", "muted")
    code = highlighted(line.text) if runs else ((line.text, "muted"),)
    if line.continues:
        code = more, *code
    elif depth > len(margin):
        code = (f"+{depth - len(margin)} ", "lie"), *code
    first, *rest = list(_wrapped(code, room, 2)) or [()]
    gutter = f"{number:>3}{glyphs.cursor if runs else ' '} {margin}", "gold bold" if runs else "line"
    blank = " " * _GUTTER + margin, "plain"
    rows: list[InkLine] = [(gutter, *first), *((blank, more, *part[1:]) for part in rest)]
    if is_tight:
        rows, blank, room = [crop((gutter, *code), width, glyphs)], (" ", "plain"), width - 1
    if runs:
        rows = [restyle(fill(each, width), "chosen") for each in rows]
    for text, style in notes or ():
        rows += ((blank, *part) for part in _wrapped(((f"{glyphs.branch} {text}", style),), room, 2))
    return rows


def _with_gaps(
    rows: dict[int, list[InkLine]], lines: dict[int, _Line], running: Collection[int], glyphs: Glyphs
) -> list[InkLine]:
    """Marks each gap. The start and the end count as gaps if they cut a block, or hide a line that runs."""
    first, last = min(rows), max(rows)
    after = next((line for number, line in lines.items() if number > last and line.text), None)
    drawn, previous = list[InkLine](), first - 1
    if lines[first].parents or min(running) < first:
        previous = 0
    for number in sorted(rows):
        if number > previous + 1:
            drawn.append(_left_out("code", glyphs))
        drawn += rows[number]
        previous = number
    if max(running) > last or (after and after.parents):
        drawn.append(_left_out("code", glyphs))
    return drawn


def _left_out(what: str, glyphs: Glyphs) -> InkLine:
    return ((f"{glyphs.dot * 3}  {what} left out", "muted"),)
