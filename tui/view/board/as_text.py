"""Panels as plain text: in columns for reading, or in sentences for screen readers."""

from collections.abc import Iterator, Mapping, Sequence

from levels.key_text import DEFAULT_KEYS, KeyText, fill_keys, template
from levels.phrases import columns, format_sentence
from tui.view.board.model import Header, Panel
from tui.view.draw.body import Body, TextTable
from tui.view.draw.cells import cell_len
from tui.view.draw.goal import Goal
from tui.view.draw.lines import wrap

MAX_LOG_LINES = 5
"""The maximum number of log lines in `describe`."""

MAX_PANEL_LINES = 60
"""The maximum number of lines of any other panel in `describe`."""


def panel_lines(panel: Panel, width: int = 0, keys: Mapping[str, str] = DEFAULT_KEYS) -> list[str]:
    """Render a panel's title and indented body. Prose is wrapped to `width` unless that is 0."""
    lines = body_lines(panel.body, width and width - 2, keys)
    return [panel.title, *(f"  {line}".rstrip() for line in lines)]


def body_lines(body: Body, width: int = 0, keys: Mapping[str, str] = DEFAULT_KEYS) -> list[str]:
    """Render a body as aligned text, wrapped to `width` unless that is 0. A wider table becomes sentences."""
    lines: list[str] = []
    for part in body.text():
        if isinstance(part, TextTable):
            rows = [part.heads, *part.rows] if any(part.heads) else part.rows
            table = columns([[fill_keys(cell, keys) for cell in row] for row in rows])
            if width and any(cell_len(line) > width for line in table):
                table = [
                    line for row in part.rows for line in wrap(fill_keys(_row(row, part.heads), keys), width)
                ]
            lines += table
        else:
            text = fill_keys(part, keys)
            lines += wrap(text, width) if width else [text]
    return lines


def describe(header: Header, panels: Sequence[Panel], status: str) -> tuple[str, ...]:
    """A board in sentences, the goal first, for screen readers."""
    sentences = [header.seat, ", ".join(part for part in (header.clock, header.spent, header.par) if part)]
    for panel in sorted(panels, key=lambda panel: not isinstance(panel.body, Goal)):
        sentences += _describe_panel(panel)
    return tuple(KeyText(format_sentence(text)) for text in (*sentences, template(status)) if text)


def _describe_panel(panel: Panel) -> Iterator[str]:
    lines = list(_sentences(panel.body))
    yield f"{panel.title}:"
    if panel.body.LOG:
        yield from lines[-MAX_LOG_LINES:]
        return
    yield from lines[:MAX_PANEL_LINES]
    if len(lines) > MAX_PANEL_LINES:
        yield f"And {len(lines) - MAX_PANEL_LINES:,} more."


def _sentences(body: Body) -> Iterator[str]:
    for part in body.text():
        if isinstance(part, TextTable):
            yield from (sentence for row in part.rows if (sentence := _row(row, part.heads)))
        elif part.strip():
            yield template(part).strip()


def _row(row: Sequence[str], heads: Sequence[str]) -> str:
    """Render a row with its column headings. A first column without a heading names the row."""
    heads = (*heads, *("" for _ in row))
    cells = [
        (head, "blank" if cell == "_" else template(cell))
        for head, cell in zip(heads, row, strict=False)
        if cell.strip()
    ]
    if any(heads) and not heads[0] and len(cells) > 1:
        (_, name), *rest = cells
        return f"{name}: {rest[0][1] if len(rest) == 1 else _listed(rest)}"
    return _listed(cells)


def _listed(cells: Sequence[tuple[str, str]]) -> str:
    return ", ".join(f"{head} {cell}".strip() for head, cell in cells)
