"""The table of who held what: a column for each process, and a row for each step that changes something."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, zip_longest
from typing import Final

from engine.grammar import join_names
from levels.page.explain.holdings import Holding
from levels.page.explain.narrator import Narrator
from tui.view.page.chart import _counted, _is_crowded
from tui.view.page.timeline import _Row
from tui.view.page.wrapping import _wrapped
from tui.view.panels.cells import cell_len
from tui.view.panels.glyphs import ASCII, Glyphs
from tui.view.panels.lines import InkLine, Span, crop, fill, pad, plain, wrap

_MARGIN: Final = 5
_MAX_LINES: Final = 2
"""A value may be wrapped onto about this many lines before its variable is left out."""
_MIN_WRAPPED: Final = 12

_Widths = dict[str, dict[str, int]]
"""Process -> variable -> the width of its values."""


Row = _Row


class Table:
    """Variables are named above their values if there is room, and otherwise in a legend.

    A row shows the process that acts. If `repeats`, it also shows what the others still hold, dimmed.
    """

    def __init__(self, narrator: Narrator, width: int, glyphs: Glyphs, repeats: bool = True) -> None:
        self._narrator, self._width, self._glyphs, self._repeats = narrator, width, glyphs, repeats
        self._entries = narrator.holdings
        self._natural: _Widths = {}
        for entry in self._entries:
            own = self._natural.setdefault(entry.process, {})
            own.update((name, max(own.get(name, 1), cell_len(text))) for name, text in entry.values.items())
        named = {
            who: {name: max(size, cell_len(name)) for name, size in own.items()}
            for who, own in self._natural.items()
        }
        self._has_names = self._total(named) <= width
        self._widths = named if self._has_names else self._narrowed()
        self._columns = {who: self._column(who, own) for who, own in self._widths.items()}
        for entry in self._entries:  # Deeds and faults are wrapped only if the table would be too wide.
            room = self._columns[entry.process] + width - _MARGIN - sum(self._columns.values())
            room -= 2 * len(self._columns)
            longest = max((cell_len(text) for text, _ in self._events(entry)), default=0)
            self._columns[entry.process] = max(self._columns[entry.process], min(longest, room))

    def _column(self, who: str, widths: dict[str, int]) -> int:
        has_events = any(each.process == who and self._events(each) for each in self._entries)
        return max(sum(widths.values()) + len(widths) - 1, cell_len(who), _MIN_WRAPPED if has_events else 0)

    def _total(self, widths: _Widths) -> int:
        return _MARGIN + sum(self._column(who, own) + 2 for who, own in widths.items())

    def _narrowed(self) -> _Widths:
        """Wrap the widest values. If that is not enough, leave out the widest variable and try again."""
        kept = self._natural
        while True:
            sizes = [(size, name) for own in kept.values() for name, size in own.items()]
            widest = max(sizes, default=(0, ""))[0]
            can_go = [(size, name) for own in kept.values() if len(own) > 1 for name, size in own.items()]
            least = max(_MIN_WRAPPED, widest // _MAX_LINES + 1) if can_go else 1
            for limit in range(max(widest, least), least - 1, -1):
                widths = {
                    who: {name: min(size, limit) for name, size in own.items()} for who, own in kept.items()
                }
                if self._total(widths) <= self._width:
                    return widths
            if not can_go:
                return widths
            gone = max(can_go)[1]
            kept = {
                who: {name: size for name, size in own.items() if name != gone or len(own) == 1}
                for who, own in kept.items()
            }

    def heading(self) -> list[InkLine]:
        names = {who: ((pad(who, size, self._glyphs), "plain bold"),) for who, size in self._columns.items()}
        lines = [self._line(("step ", "muted"), names)]
        if not self._has_names:
            return [*(((each, "muted"),) for each in wrap(self._legend(), self._width)), *lines]
        if any(self._widths.values()):
            variables = {
                who: tuple((pad(name, size, self._glyphs) + " ", "muted") for name, size in own.items())
                for who, own in self._widths.items()
            }
            lines.append(self._line((" " * _MARGIN, "muted"), variables))
        return lines

    def _legend(self) -> str:
        groups = groupby(self._widths, lambda who: list(self._widths[who]))
        parts = [f"{', '.join(who)}: {', '.join(names)}." for names, who in groups if names]
        hidden = [name for who, own in self._natural.items() for name in own if name not in self._widths[who]]
        if hidden:
            parts.append(f"No room for {join_names(list(dict.fromkeys(hidden)))}.")
        return " ".join(parts)

    def rows(self, selected: int = 0) -> Iterator[Row]:
        """The step that is `selected` has a row even if it changes nothing. Closed folds have none."""
        folds = [each for each in self._narrator.folds if selected not in each]
        now = {each.process: each for each in self._entries if not each.step}
        entries = [each for each in self._entries if each.step]
        yield from self._step_rows(0, list(now.values()), now, selected)
        by_step = {step: list(own) for step, own in groupby(entries, lambda each: each.step)}
        for step in self._narrator.story.steps:
            own = by_step.get(step.number, [])
            fold = next((each for each in folds if step.number in each), None)
            if fold and step.number == fold[0]:
                text = f"{' ' * _MARGIN}{self._glyphs.dot * 3} steps {fold[0]} to {fold[-1]} are left out"
                yield Row(step.number, ((text, "gold"),))
            if not own and step.number == selected:
                yield from self._step_rows(step.number, [], now, selected)
            for entry in own:
                now[entry.process] = entry
                if not fold and (self._is_visible(entry) or step.number == selected):
                    yield from self._step_rows(step.number, [entry], now, selected)

    def _is_visible(self, entry: Holding) -> bool:
        """False if all that a step changes is left out."""
        is_hidden = bool(entry.changed) and self._widths[entry.process].keys().isdisjoint(entry.changed)
        return bool(self._events(entry)) or not is_hidden

    def _step_rows(
        self, step: int, acting: Sequence[Holding], now: dict[str, Holding], selected: int
    ) -> Iterator[Row]:
        cells = {who: [self._still_held(entry)] for who, entry in now.items() if self._repeats}
        cells |= {each.process: self._cell(each) for each in acting}
        is_selected = step == selected and step > 0
        cursor, style = (self._glyphs.cursor, "gold bold") if is_selected else (" ", "muted")
        margin = f"{cursor}{step:>3} " if step else "start"
        for parts in zip_longest(*cells.values(), fillvalue=()):
            yield Row(step, self._line((margin, style), dict(zip(cells, parts, strict=True))))
            margin = " " * _MARGIN

    def _still_held(self, entry: Holding) -> InkLine:
        widths = {} if entry.fault == "death" else self._widths[entry.process]
        return tuple(
            (pad(entry.values[name], size, self._glyphs) + " ", "muted") for name, size in widths.items()
        )

    def _cell(self, entry: Holding) -> list[InkLine]:
        """A deed comes below the values that led to it, and a crash above those that it leaves."""
        widths, column = self._widths[entry.process], self._columns[entry.process]
        styles = ["gold bold under" if name in entry.changed else "plain" for name in widths]
        wrapped = zip_longest(*(wrap(entry.values[name], size) for name, size in widths.items()), fillvalue="")
        values: list[InkLine] = [
            tuple(
                span
                for text, size, style in zip(texts, widths.values(), styles, strict=True)
                for span in fill(((text, style),), size + 1)
            )
            for texts in wrapped
        ]
        if entry.fault and widths.keys().isdisjoint(entry.changed):
            values = []
        events = [((part, style),) for text, style in self._events(entry) for part in wrap(text, column)]
        return ([*events, *values] if entry.fault else [*values, *events]) or [()]

    def _events(self, entry: Holding) -> list[Span]:
        if entry.fault == "death":
            return [(f"{self._glyphs.dagger} stops", "lie bold")]
        if entry.fault:
            return [(f"{self._glyphs.cross} {self._narrator.words.crashes}", "lie bold")]
        return [(each, "loyal bold") for each in entry.deeds]

    def _line(self, margin: Span, cells: Mapping[str, InkLine]) -> InkLine:
        line = [margin]
        for who, size in self._columns.items():
            line += [(self._glyphs.wall, "line"), *fill(cells.get(who, ()), size + 1)]
        return crop(tuple(line), self._width, self._glyphs)


class _List(Table):
    """A large cast has no room for a column each. A row names its process, and shows only what changes."""

    def __init__(self, narrator: Narrator, width: int, glyphs: Glyphs) -> None:
        self._narrator, self._width, self._glyphs, self._entries = narrator, width, glyphs, narrator.holdings
        self._name_width = max(map(cell_len, ("who", *narrator.story.names))) + 2

    def heading(self) -> list[InkLine]:
        return [(("step ", "muted"), ("who".ljust(self._name_width) + "what changes", "muted"))]

    def _is_visible(self, entry: Holding) -> bool:
        return True

    def _step_rows(
        self, step: int, acting: Sequence[Holding], now: dict[str, Holding], selected: int
    ) -> Iterator[Row]:
        if not step:
            return
        story, entry = self._narrator.story, next(iter(acting), None)
        items: list[Span] = []
        if entry:
            items += ((f"{name}={entry.values[name]}  ", "plain") for name in entry.changed)
            events = self._events(entry._replace(deeds=_counted(entry.deeds)))
            items += ((f"{text}  ", style) for text, style in events)
        cursor, style = (self._glyphs.cursor, "gold bold") if step == selected else (" ", "muted")
        name = pad(story.names[story.steps[step - 1].process], self._name_width, self._glyphs)
        line = (f"{cursor}{step:>3} ", style), (name, "plain bold"), *(items or [("nothing", "muted")])
        parts = list(_wrapped(line, self._width, _MARGIN + self._name_width))
        if len(parts) > _MAX_LINES + 1:
            parts[_MAX_LINES:] = [(*parts[_MAX_LINES][:1], (self._glyphs.more, "muted"))]
        yield from (Row(step, each) for each in parts)


def _table_for(narrator: Narrator, width: int, glyphs: Glyphs, repeats: bool = True) -> Table:
    if _is_crowded(narrator.story):
        return _List(narrator, width, glyphs)
    return Table(narrator, width, glyphs, repeats)


def plain_table(narrator: Narrator, width: int = 79) -> list[str]:
    """The table as text; [] if no variable changes in the run."""
    if not any(each.changed for each in narrator.holdings):
        return []
    table = _table_for(narrator, width, ASCII, repeats=False)
    lines = (*table.heading(), *(row.line for row in table.rows()))
    return ["", "Who held what:", *(plain(each).rstrip() for each in lines), ""]
