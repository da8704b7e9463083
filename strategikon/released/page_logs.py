"""The servers of a service side by side, at the steps that matter."""

from collections.abc import Collection, Iterator
from itertools import zip_longest
from typing import Any, Final

from engine.checker.values import brief
from levels.page.explain.narrator import Narrator
from levels.page.explain.servers import Servers, entries_of
from levels.page.explain.story import DEATH, Scene
from strategikon.released.page_holdings import Row
from tui.view.panels.cells import cell_len
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, Span, crop, fill, pad, width_of, wrap

_CHANGED: Final = "gold bold under"
_MAX_ENTRIES: Final = 6
_MIN_LABELS: Final = 2
"""This many are shown even if the log then needs another line."""


def _fields(value: Any) -> Any:
    """A dictionary with words as keys is taken for a record, whose keys would only fill the column."""
    is_record = isinstance(value, dict) and value and all(type(each) is str for each in value)
    return tuple(value[key] for key in sorted(value)) if is_record else value


def _compact(value: Any) -> str:
    """A tuple without its parentheses and spaces, as in "1,47,owl". A list within it keeps its brackets."""
    if not (isinstance(value, tuple) and value):
        return brief(value)
    parts = (_compact(each) if brief(each).startswith("(") else brief(each) for each in value)
    return ",".join(parts).replace(", ", ",")


class Logs:
    """A cell has as many of the `labels` as fit beside the log. What its step has changed is highlighted."""

    def __init__(self, narrator: Narrator, servers: Servers, width: int, glyphs: Glyphs) -> None:
        self._narrator, self._servers, self._width, self._glyphs = narrator, servers, width, glyphs
        self._margin = max(3, 1 + len(str(len(narrator.story.steps))))
        self._column = (width - self._margin) // len(servers.processes) - 1
        self._scenes = narrator.key_scenes
        shown = [servers.values(each.at + 1, p) for each in self._scenes for p in servers.processes]
        self._tickets: Collection[Any] = ()  # Those that are left out of entries, to save room.
        whole = max((width_of(self._log(each, each)) for each in shown), default=0)
        self._tickets = [each.ticket for each in narrator.clients.rows] if narrator.clients else ()
        longest = max((width_of(self._log(each, each)) for each in shown), default=0)
        self._sizes: dict[str, int] = {}
        for name in servers.labels:
            heading = min(cell_len(name), self._column // 4 - 1)
            size = max((heading, *(cell_len(_compact(each[name])) for each in shown))) + 1
            room = self._column - longest
            if len(self._sizes) < _MIN_LABELS:
                room = max(room, self._column * 2 // 3)
            if sum(self._sizes.values()) + size <= room:
                self._sizes[name] = size
        if sum(self._sizes.values()) + whole <= self._column:
            self._tickets = ()
        entries = (entry for each in shown for entry in entries_of(each.get(servers.log))[-_MAX_ENTRIES:])
        self._hides_tickets = any(self._entry(each) != _compact(_fields(each)) for each in entries)

    def heading(self) -> list[InkLine]:
        names, log = self._narrator.story.names, self._servers.log
        labels = "".join(pad(name, size - 1, self._glyphs) + " " for name, size in self._sizes.items())
        legend = [labels, f"[{log}]" if log else ""]
        if cell_len("".join(legend)) <= self._column:
            legend = ["".join(legend)]
        top: list[InkLine] = [((names[p], "plain bold"),) for p in self._servers.processes]
        if self._hides_tickets:
            top[0] += ((" (tickets left out)", "muted"),)
        below: list[list[InkLine]] = [[((each, "muted"),)] * len(top) for each in legend if each]
        return [self._line(("", "muted"), each) for each in (top, *below)]

    def rows(self, selected: int = 0) -> Iterator[Row]:
        """The step that is `selected` has a row even if it does not matter."""
        for scene in self._narrator.story.scenes:
            if scene.process < 0 and scene in self._scenes:
                yield Row(
                    0,
                    ((f"{' ' * self._margin}{self._glyphs.rule * 2} {self._narrator.heading(scene)}", "lie"),),
                )
            elif scene.number and (scene in self._scenes or scene.number == selected):
                cursor, style = (
                    (self._glyphs.cursor, "gold bold") if scene.number == selected else (" ", "muted")
                )
                margin = cursor + str(scene.number).rjust(self._margin - 1)
                for parts in zip_longest(
                    *(self._cell(scene, p) for p in self._servers.processes), fillvalue=()
                ):
                    yield Row(scene.number, self._line((margin, style), list(parts)))
                    margin = ""

    def _log(self, now: dict[str, Any], before: dict[str, Any], style: str = "plain") -> list[Span]:
        """A span for each entry. A long log shows how many it leaves out."""
        if not (name := self._servers.log):
            return []
        if not isinstance(now[name], dict | tuple | frozenset):
            return [(brief(now[name]), style)]
        entries, old = entries_of(now[name]), entries_of(before[name])
        first = max(0, len(entries) - _MAX_ENTRIES)
        spans = [(f"{first} more{self._glyphs.more} ", "muted")] if first else []
        for at, entry in enumerate(entries[first:], first):
            text = self._entry(entry) + ("]" if at == len(entries) - 1 else " ")
            spans.append((text, style if old[at : at + 1] == (entry,) else _CHANGED))
        return [(f"[{spans[0][0]}", spans[0][1]), *spans[1:]] if spans else [("[]", style)]

    def _entry(self, entry: Any) -> str:
        entry = _fields(entry)
        rest = tuple(each for each in entry if each not in self._tickets) if isinstance(entry, tuple) else ()
        return _compact(rest if rest and len(rest) == len(entry) - 1 else entry)

    def _cell(self, scene: Scene, process: int) -> list[InkLine]:
        story, glyphs, is_own = self._narrator.story, self._glyphs, process == scene.process
        if process in story.trace.states[scene.at + 1].down:
            return [((f"{glyphs.dagger} {'stops' if scene.event == DEATH and is_own else 'dead'}", "lie"),)]
        before, now = (self._servers.values(at, process) for at in (scene.at, scene.at + 1))
        style = "plain" if is_own else "muted"
        spans = [
            span
            for name, size in self._sizes.items()
            for span in fill(((_compact(now[name]), style if now[name] == before[name] else _CHANGED),), size)
        ]
        lines: list[InkLine] = [tuple(spans)]
        for text, tone in self._log(now, before, style):
            if lines[-1] and width_of(lines[-1]) + cell_len(text.rstrip()) > self._column:
                lines.append(((" ", tone),))
            lines[-1] += ((text, tone),)
        events = [(f"{glyphs.star} {each}", "loyal bold") for each in story.deeds(scene)] if is_own else []
        if is_own and scene.crashed:
            lost = f", resets {', '.join(story.erased(scene))}" if story.erased(scene) else ""
            events.append((f"{glyphs.cross} {self._narrator.words.crashes}{lost}", "lie bold"))
        return [*lines, *(((part, tone),) for text, tone in events for part in wrap(text, self._column)[:3])]

    def _line(self, margin: Span, cells: list[InkLine]) -> InkLine:
        line = [(margin[0].ljust(self._margin), margin[1])]
        for cell in cells:
            if cell:
                cell = (*cell[:-1], (cell[-1][0].rstrip(), cell[-1][1]))
            line += [(self._glyphs.wall, "line"), *fill(crop(cell, self._column, self._glyphs), self._column)]
        return crop(tuple(line), self._width, self._glyphs)
