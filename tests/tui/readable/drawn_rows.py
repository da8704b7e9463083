"""Reads the letters back from the rows that Messages draws, by their positions, tips and words."""

import re
from dataclasses import replace
from typing import NamedTuple

from tui.view.board.bands import lanes_of
from tui.view.board.description import Columns
from tui.view.board.layout import draw_board
from tui.view.board.queue import MessagePages
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain
from tui.view.draw.sketch import Sketch

TIPS = {"→": "read", "←": "read", "×": "lost", "║": "held", "┄": "unread", "·": "unsent"}
NAMED = {"lost": r"\blost\b", "held": r"\bheld\b", "unread": "on its way|never read"}


class Drawn(NamedTuple):
    """A letter as a player sees it. `words` are those of its whole row."""

    sender: int
    receiver: int
    fate: str
    words: str
    round: int


def page_of(world, width, lines, page):
    sheet = Sketch(RenderContext(width, lines + 1, page=page), lines + 1)
    MessagePages(world, lanes_of(world.cast, width), None).draw(sheet, 0, lines, None)
    return [plain(each) for each in sheet.drawing().lines]


def letters_in(world, width):
    """Every letter, from the top. Each piece must be whole on the canvas, and each mark named in its row."""
    lanes = lanes_of(world.cast, width)
    lifelines = {at: x for at, x in lanes.xs.items() if not world.cast[at].is_scenery}
    canvas, y, round_ = page_of(world, width, 4 * len(world.messages) + 40, 1), 2, 0
    queue = MessagePages(world, lanes, None)
    for row, pieces, height in zip(world.messages, queue._pieces, queue._heights, strict=True):
        lines, y = canvas[y - 1 : y + height], y + height + 1
        if caption := re.match(r" (?:round (\d+) of \d+|after the last round)", lines[0]):
            round_ = int(caption[1] or world.rounds + 1)
        texts = [each for each in pieces if re.search(r"\w", each.text)]
        for x, line, text, *_ in texts:
            assert lines[1 + line][x : x + len(text)].strip() == text.strip(), "\n".join(lines)
        if row.sender is None or not row.letters:
            continue
        words, start, found = " ".join(each.text for each in texts), lifelines[row.sender], {}
        for x, _, text, *_ in (each for each in pieces if each.line == 0 and each.text in TIPS):
            if lines[1][x] == text and (receiver := _pointed_at(x, start, texts, lifelines)) != row.sender:
                found[receiver] = TIPS[text]
        for cell in (
            each
            for each in texts
            if each.at in row.stops.values() and each.at != row.at and len(row.letters) > 1
        ):
            found.setdefault(
                _nearest(lifelines, cell), "unsent" if cell.text[1:-1] in ("+", "silence") else "read"
            )
        for receiver, fate in found.items():
            assert re.search(NAMED.get(fate, ""), words), "\n".join(lines)
            assert not any(re.search(e, words) for name, e in NAMED.items() if name != fate), "\n".join(lines)
            yield Drawn(row.sender, receiver, fate, words, round_)


def _nearest(lifelines, cell):
    return min(lifelines, key=lambda at: abs(lifelines[at] - cell.x - len(cell.text) // 2))


def _pointed_at(x, start, texts, lifelines):
    """The column of the text at a tip, or else the next lifeline."""
    way = 1 if x > start else -1
    for cell in (each for each in texts if each.line == 0 and not each.text.startswith("●")):
        if (cell.x if way > 0 else cell.x + len(cell.text) - 1) == x + way:
            return _nearest({at: e for at, e in lifelines.items() if (e - x) * way > 0}, cell)
    return min((at for at in lifelines if (lifelines[at] - x) * way > 0), key=lambda at: abs(lifelines[at] - x))


def assert_pages_are_honest(world, width, lines):
    """The first page counts the rows that it leaves out, and the others have every row, in order."""
    queue = MessagePages(world, lanes_of(world.cast, width), None)
    queue.draw(Sketch(RenderContext(width, lines + 1), lines + 1), 0, lines, None)
    first, total = queue._page(lines, 0)[0], len(world.messages)
    counted = re.search(r"tab: (\d+) more", page_of(world, width, lines, 0)[0])
    assert len(first) + int(counted[1] if counted else 0) == total
    rows, number = [], 0
    while counted and len(rows) < total:
        number += 1
        rows += queue._page(lines, number)[0]
    assert rows == (list(range(total)) if counted else [])


def arrows_in(scene):
    """(sender, receiver) for each letter that a scene draws as read, from the drawn lines alone."""
    world = replace(scene.content.worlds[0], tables=(), is_scrolling=False)
    room = RenderContext(200, 4 * len(world.messages) + 40)
    lines = list(map(plain, draw_board(Columns((world,)), room).lines))
    xs = [at for at, each in enumerate(lines[-1]) if each == "│"]
    columns = [at for at, each in enumerate(world.cast) if not each.is_scenery]
    for line in lines[next(n for n, each in enumerate(lines) if "─ Messages" in each) + 1 :]:
        line = line.ljust(room.width)
        covered = [at for at, x in zip(columns, xs, strict=True) if line[x] not in "│─○×● "]
        heads = {
            columns[xs.index(min((x for x in xs if (x - tip.start()) * way > 0), key=lambda x: x * way))]
            for way, mark in ((1, "→"), (-1, "←"))
            for tip in re.finditer(f"(?<![┄]){mark}(?![┄])", line)
            if any((x - tip.start()) * way > 0 for x in xs) and " loyal " not in line
        }
        tails = [at for at in covered if at not in heads and _is_tail(line, xs[columns.index(at)])]
        yield from ((sender, receiver) for sender in tails for receiver in heads)


def _is_tail(line, x):
    """A tail is a junction on a lifeline, or the kind of letter where its line begins."""
    word = next(each for each in re.finditer(r"\[?\w+]?|\S", line) if each.end() > x)
    beside = line[word.start() - 1] + line[word.end()]
    return line[x] in "├┤┼" or ("─" in beside and not re.search("[├┤┼]", line))
