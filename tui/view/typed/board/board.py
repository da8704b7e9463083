"""Lays out the panels of the board for any size: Map, State and Votes, then Messages and Code, then Outcome."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import accumulate
from typing import Final, NamedTuple

from engine.language.values import unboxed
from engine.util.grammar import quantity
from levels.explain.highlights import Highlights
from levels.format.art import sprite_for
from tui.view.board import pixels
from tui.view.board.bands import COLUMN_WIDTH, bracketed
from tui.view.board.description import LOYAL, Figure
from tui.view.draw.body import RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.code_lines import wrapped_line
from tui.view.draw.glyphs import ASCII, Glyphs
from tui.view.draw.lines import Drawing, InkLine, Span, Spot, crop, fill, plain, width_of
from tui.view.draw.sketch import Sketch
from tui.view.typed.board import network
from tui.view.typed.board.columns import REMOVED, DrawnVariable, Painter
from tui.view.typed.board.frame import (
    TIMERS,
    Frame,
    Pins,
    Process,
    StateCell,
    Target,
    is_deed,
    target,
    without_timers,
)
from tui.view.typed.board.survey import Shape, Survey, Variable
from tui.view.typed.board.tables import Fit, VariableTable, fitted

# Puts titled panels into rows that share their borders.

GAP: Final = len(" │ ")
_JOINTS: Final = {(True, True): "├┼┤", (False, True): "╭┬╮", (True, False): "╰┴╯"}
"""The left, middle and right joints of a border, by whether a vertical line goes up, and down, from it."""


class Box(NamedTuple):
    """A titled panel. `note` follows the title, if there is room."""

    title: str
    width: int
    drawing: Drawing
    note: str = ""


class BoxRow(NamedTuple):
    height: int
    boxes: Sequence[Box]


def joined(rows: Sequence[BoxRow], is_framed: bool, glyphs: Glyphs) -> Drawing:
    """Join rows of panels into one drawing, with shared borders.

    Each row takes one more line for its titles. `is_framed` adds a last line, and two columns on each side.
    """
    lines, spots, above, rule = list[InkLine](), list[Spot](), list[int](), ""
    for height, boxes in rows:
        *lefts, end = accumulate((each.width + GAP for each in boxes), initial=2 * is_framed)
        walls = [each - 2 for each in ((*lefts, end) if is_framed else lefts[1:])]
        rule = _rule(end - GAP + 2 * is_framed, above, walls, glyphs)
        lines.append(_titled(rule, boxes, lefts, glyphs))
        for box, left in zip(boxes, lefts, strict=True):
            spots += (replace(e, x=e.x + left, y=e.y + len(lines)) for e in box.drawing.spots if e.y < height)
        for y in range(height):
            line = [span for box in boxes for span in (*_line(box, y, glyphs), (f" {glyphs.wall} ", "line"))][
                :-1
            ]
            lines.append(
                ((f"{glyphs.wall} ", "line"), *line, (f" {glyphs.wall}", "line")) if is_framed else tuple(line)
            )
        above = walls
    return Drawing([*lines, *([((_rule(len(rule), above, [], glyphs), "line"),)] if is_framed else [])], spots)


def stacked(upper: Box, lower: Box, glyphs: Glyphs) -> Box:
    """Join two panels into one. The lower takes one more line for its title."""
    above = [*upper.drawing.lines, _titled(glyphs.rule * upper.width, [lower], [0], glyphs)]
    spots = [*upper.drawing.spots, *(replace(each, y=each.y + len(above)) for each in lower.drawing.spots)]
    return upper._replace(drawing=Drawing([*above, *lower.drawing.lines], spots))


def _line(box: Box, y: int, glyphs: Glyphs) -> InkLine:
    return fill(crop(box.drawing.lines[y] if y < len(box.drawing.lines) else (), box.width, glyphs), box.width)


def _rule(width: int, above: list[int], below: list[int], glyphs: Glyphs) -> str:
    symbols = [glyphs.rule] * width
    for x in (each for each in {*above, *below} if 0 <= each < width):
        joint = _JOINTS[x in above, x in below][(x > 0) + (x == width - 1)]
        symbols[x] = glyphs.crossing if glyphs.name == "ascii" else joint
    return "".join(symbols)


def _titled(rule: str, boxes: Sequence[Box], lefts: list[int], glyphs: Glyphs) -> InkLine:
    line, x = list[Span](), 0
    for box, left in zip(boxes, lefts, strict=True):
        label = (f" {box.title} ", "gold bold"), (box.note and f"{glyphs.dot} {box.note} ", "muted")
        title = crop(label, box.width - 1, glyphs)
        line += (rule[x : max(1, left)], "line"), *title
        x = max(1, left) + width_of(title)
    return *line, (rule[x:], "line")


# The layout.

WIDE: Final = 96
"""From this width on, the Map is beside State."""
_MIN_STATE: Final = 48
_MIN_LOWER: Final = 2
_CHART_AND_TITLES: Final = 8
_MIN_OUTCOME: Final = 5
"""The fewest lines to which Outcome is cut to make room for the chart."""
_SPARE: Final = 4
"""The lines that must be left over for the lower panels before the rows of State are spaced out."""
_MAX_FIRST: Final = 3
"""How many of a failure's variables come before all others."""
_ENDLESS: Final = 200


class BoardExtras(NamedTuple):
    """What a board shows besides the processes and messages of its `Frame`.

    Attributes:
        lower: draws Messages, and any Code beside it, for a width and a height.
        lower_height: the lines that those keep, unless the processes need them.
        outcome: draws that panel for a width and at most a height. A box brings its own title and spots.
        label: says which moment this is.
        has_targets: whether the screen handles clicks on values, and on other `Target` spots.
    """

    lower: Callable[[int, int], list[Box]]
    lower_height: int
    outcome: Callable[[int, int], list[InkLine] | Box]
    label: str = ""
    has_code: bool = False
    is_framed: bool = False
    has_targets: bool = False


class _Room(NamedTuple):
    """The size of the upper panels. `map_width` is 0 if the Map is not among them."""

    width: int
    height: int
    map_width: int
    glyphs: Glyphs


@dataclass(frozen=True, eq=False)
class ProtocolBoard:
    """Lays out and draws the panels for any frame of a surveyed run.

    Attributes:
        votes: the variables that hold votes, although their shape does not show it.
        favours_changes: whether what has just changed comes first, and a fully connected network has no Map.
    """

    survey: Survey
    highlights: Highlights = field(default_factory=Highlights)
    pins: Pins = field(default_factory=dict)
    votes: Sequence[str] = ()
    favours_changes: bool = False

    @property
    def variable_names(self) -> list[str]:
        return list(dict.fromkeys(each.name for each in self.survey.variables))

    def draw(self, frame: Frame, parts: BoardExtras, width: int, height: int, glyphs: Glyphs) -> Drawing:
        if parts.is_framed:
            width, height = width - 4, height - 1
        least = _least_height(frame)
        spare = height - least - _CHART_AND_TITLES if parts.has_targets else height
        outcome = parts.outcome(width, max(2, min(height // 3, max(_MIN_OUTCOME, spare))))
        if not isinstance(outcome, Box):
            outcome = Box("Outcome", width, Drawing(outcome))
        bottom = BoxRow(len(outcome.drawing.lines), [outcome])
        left = height - 1 - bottom.height - bool(bottom.height)
        has_lower = left - least - 1 >= _MIN_LOWER
        chart = network.NetworkMap(self.survey, frame, self.highlights.entry, glyphs)
        has_room = width >= WIDE or not (has_lower or parts.has_code)
        is_map_above = self.survey.has_map or (has_room and not self.favours_changes)
        map_width = max(chart.min_width, width // 4 * (width >= WIDE))
        is_map_above &= width - map_width - GAP >= _MIN_STATE and len(frame.processes) > 1
        budget = max(least, left - 1 - parts.lower_height) if has_lower else left
        rows = self._upper(frame, _Room(width, budget, map_width * is_map_above, glyphs), parts.label)
        rest = left - sum(each.height + 1 for each in rows)
        if not has_lower:
            rows[-1] = rows[-1]._replace(height=rows[-1].height + rest + 1)
        elif is_map_above or parts.has_code or rest < network.MIN_HEIGHT or width < 2 * chart.min_width:
            rows.append(BoxRow(rest, parts.lower(width, rest)))
        else:
            size = max(chart.min_width, width // 3)
            rows.append(
                BoxRow(rest, [Box("Map", size, chart.draw(size, rest)), *parts.lower(width - size - GAP, rest)])
            )
        drawing = joined([*rows, bottom] if bottom.height else rows, parts.is_framed, glyphs)
        return replace(
            drawing, spots=[e for e in drawing.spots if parts.has_targets or not isinstance(e, Target)]
        )

    def still(self, frame: Frame, label: str, width: int, glyphs: Glyphs) -> list[InkLine]:
        """Draw State, Votes and any Map for a text or a report, where there is room for every variable."""
        frame = without_timers(frame)
        fit = self._fit(frame, _Room(width, _ENDLESS, 0, glyphs), has_votes=True, is_spaced=False)
        boxes = self._boxes(fit, label)
        if self.survey.has_map:
            chart = network.NetworkMap(self.survey, frame, self.highlights.entry, glyphs)
            boxes.append(Box("Map", width, chart.draw(min(width, 2 * chart.min_width), 7)))
        return list(joined([BoxRow(len(each.drawing.lines), [each]) for each in boxes], False, glyphs).lines)

    def cast(self, frame: Frame, width: int, glyphs: Glyphs, has_empty: bool) -> Cast:
        """State in columns. Variables that are empty everywhere are left out, unless `has_empty`."""
        ranked = sorted(self._ranked(frame), key=self.survey.variables.index)
        drawn = map(Painter(self.survey, frame, self.highlights.entry, glyphs).drawn, ranked)
        shown = sorted(
            (e for e in drawn if has_empty or not e.is_empty), key=lambda e: e.shape is not Shape.TEXT
        )
        return Cast(frame, shown, width, glyphs)

    def cast_note(self, label: str, width: int) -> str:
        """The note of State in columns: `label`, and the variables that are hidden or on disk."""
        on_disk = (each.name for each in self.survey.variables if each.is_on_disk)
        return _with_disk_note("State", self._note((), label, width - len("─ State ·  ")), on_disk, width)

    def in_words(self, frame: Frame) -> Iterator[str]:
        """The cells of each process as one line, for a screen reader, which cannot follow columns."""
        settled = replace(frame, processes=tuple(replace(each, before=each.values) for each in frame.processes))
        variables = list(map(Painter(self.survey, settled, None, ASCII).drawn, self._ranked(settled)))
        for process in frame.processes:
            who = ", ".join(filter(None, (process.name, process.status)))
            texts = (each.in_words(process.number) for each in variables)
            yield ": ".join(filter(None, (who, "; ".join(filter(None, texts)))))

    # The upper panels.

    def _upper(self, frame: Frame, room: _Room, label: str) -> list[BoxRow]:
        """The rows of the upper panels: State, with any Map beside it and any Votes below it.

        They are laid out as for the run's fullest frame, so that they stay in place, unless that hides
        something.
        """
        usual = _usual_fit(self, room, tuple(self.pins.items()), len(frame.processes))
        fit = self._fit(frame, room, usual.votes is not None, usual.state.is_spaced)
        if usual.is_whole and not fit.is_whole:
            fit = self._best_fit(frame, room)
        elif fit.in_votes and not fit.is_whole:
            fit = max(fit, self._fit(frame, room, has_votes=False, is_spaced=False), key=lambda e: e.is_whole)
        steady = replace(fit, state=fit.state.reserving(usual.in_state))
        if steady.height <= max(fit.height, usual.height):
            fit = steady
        state, *votes = self._boxes(fit, label)
        drawing = _around_selected(state.drawing, frame, room.height)
        on_disk = (each.variable.name for each in fit.shown if each.variable.is_on_disk)
        note = _with_disk_note(state.title, state.note, on_disk, state.width)
        boxes = [state._replace(drawing=drawing, note=note)]
        below = [BoxRow(len(each.drawing.lines), [each]) for each in votes]
        taken = sum(each.height + 1 for each in below)
        wanted = max(max(fit.height, usual.height) - taken, (network.MIN_HEIGHT + 1) * bool(room.map_width))
        height = min(wanted, room.height - taken)
        if room.map_width:
            chart = network.NetworkMap(self.survey, frame, self.highlights.entry, room.glyphs)
            boxes.insert(0, Box("Map", room.map_width, chart.draw(room.map_width, height)))
        return [BoxRow(height, boxes), *below]

    def _boxes(self, fit: Fit, label: str) -> list[Box]:
        has_votes = any(each.shape is Shape.VOTES or each.variable.name in self.votes for each in fit.in_state)
        title = "State and Votes" if has_votes else "State"
        note = self._note(fit.left_out, label, fit.state.width - len(f"─ {title} ·  "))
        state = Box(title, fit.state.width, fit.state.draw(fit.in_state), note)
        if fit.votes and fit.in_votes:
            return [state, Box("Votes", fit.votes.width, fit.votes.draw(fit.in_votes))]
        return [state]

    def _best_fit(self, frame: Frame, room: _Room) -> Fit:
        """The roomiest layout that shows everything, or else the one with the more important variables."""
        order = (False, True) if self.favours_changes else (True, False)
        fits = [self._fit(frame, room, has_votes, is_spaced=False) for has_votes in order]
        ranked = self._ranked(frame)
        best = max(fits, key=lambda fit: ([each.name not in fit.left_out for each in ranked], fit.is_whole))
        spaced = replace(best, state=replace(best.state, is_spaced=True))
        is_one_band = best.state.height(best.in_state) <= len(frame.processes) + 1
        has_room = spaced.height + _SPARE <= room.height and not self.favours_changes
        return spaced if best.is_whole and is_one_band and has_room else best

    def _note(self, left_out: Sequence[str], label: str, width: int) -> str:
        """The note after State's title: `label`, and the names or the number of the variables not shown."""
        hidden = [each for each in self.variable_names if self.pins.get(each) == "hidden"]
        lists = {"variables not shown:": left_out, "hidden:": hidden}
        notes = [f"{text} {', '.join(names)}" for text, names in lists.items() if names]
        count = len(left_out) + len(hidden)
        versions = (
            notes,
            [quantity(count, "more variable")] if count else [],
            [f"{count} more"] if count else [],
        )
        texts = ["; ".join(filter(None, (label, *each))) for each in versions]
        return next((each for each in texts if len(each) <= width), texts[-1])

    def _fit(self, frame: Frame, room: _Room, has_votes: bool, is_spaced: bool) -> Fit:
        """Choose the variables and columns that fit in `room`. If `has_votes`, votes get their own panel."""
        state = VariableTable(
            frame, room.width - room.map_width - GAP * bool(room.map_width), room.glyphs, True, is_spaced
        )
        state = replace(state, has_empty_rows=not self.favours_changes)
        votes = VariableTable(frame, room.width, room.glyphs, is_main=False) if has_votes else None
        painter = Painter(self.survey, frame, self.highlights.entry, room.glyphs)
        variables = list(map(painter.drawn, self._ranked(frame)))
        height = max(_least_height(frame), room.height)
        empty = Fit(state, votes, self.variable_names)
        faceless = replace(empty, state=replace(state, has_faces=False))
        fit = fitted(empty, variables, height)
        if self.votes and not fit.is_whole:
            fit = fitted(faceless, variables, height)
        elif self.favours_changes and (fit.height > _least_height(frame) or not fit.is_whole):
            # Faces and empty variables are not worth any lines of code.
            filled = [each for each in variables if not each.is_empty]
            lean = fitted(faceless, filled, height)
            fit = min(fit, lean, key=lambda each: (len(each.left_out), each.height))
        # Importance decides what is shown, but not where, so that columns do not swap places.
        return replace(
            fit, shown=tuple(sorted(fit.shown, key=lambda e: self.survey.variables.index(e.variable)))
        )

    def _ranked(self, frame: Frame) -> list[Variable]:
        """The variables that have something to show, the most important first.

        With `favours_changes` or a single process, those that have just changed follow any pinned ones.
        """
        concerned = self.highlights.variables
        watched = frame.processes if self.favours_changes or len(frame.processes) == 1 else ()
        changed = [
            name for each in watched for name, value in each.values.items() if value != each.before[name]
        ]
        first = [*changed, *self.votes, *concerned[:_MAX_FIRST], *([TIMERS] if self.favours_changes else [])]

        def rank(each: Variable) -> tuple[int, ...]:
            place = [*first, each.name].index(each.name)
            return each.name not in self.pins, place, each.rank, each.name not in concerned

        held = {(each.role, name) for each in frame.processes for name in each.values}
        visible = [
            e for e in self.survey.variables if (e.role, e.name) in held and self.pins.get(e.name) != "hidden"
        ]
        wanted = (
            e for e in visible if e.name in (*self.pins, *concerned) or _says_something(e, visible, frame)
        )
        return sorted(wanted, key=rank)


def _with_disk_note(title: str, note: str, on_disk: Iterable[str], width: int) -> str:
    """The note of State, followed by the variables on disk if there is room."""
    names = ", ".join(dict.fromkeys(on_disk))
    versions = (f"on disk: {names}", "underlined: on disk") if names else ()
    notes = ("; ".join(filter(None, (note, each))) for each in versions)
    return next((each for each in notes if len(f"─ {title} · {each} ") <= width), note)


def _says_something(variable: Variable, visible: list[Variable], frame: Frame) -> bool:
    """Whether a variable is worth showing: not if it stays empty, or is an output that repeats a variable."""

    def values(of: Variable) -> list[object]:
        return [of.value(each.values) or None for each in frame.processes if each.role == of.role]

    own = values(variable)
    if is_deed(variable.name) and any(own):
        return all(
            values(each) != own for each in visible if each.role == variable.role and not is_deed(each.name)
        )
    return variable.changes or any(own)


def _least_height(frame: Frame) -> int:
    """The minimum height of State: a row for each process, and a heading for each role."""
    return len(frame.processes) + len({each.role for each in frame.processes})


@lru_cache(maxsize=8)
def _usual_fit(board: ProtocolBoard, room: _Room, pins: object, processes: int) -> Fit:
    """The layout of the first `processes` processes in the run's fullest frame. `pins` is only a cache key."""
    fullest = board.survey.fullest
    return board._best_fit(replace(fullest, processes=fullest.processes[:processes]), room)


def _around_selected(table: Drawing, frame: Frame, height: int) -> Drawing:
    """Scroll a table that is taller than `height` to the selected process, keeping its heading in view."""
    selected = next((each.y for each in table.spots if each.at[0] == frame.selected), 0)
    skipped = max(0, min(selected - height // 2, len(table.lines) - height))
    spots = [replace(each, y=each.y - skipped) for each in table.spots if each.y > skipped or not skipped]
    return Drawing([*table.lines[:1], *table.lines[1 + skipped :]], spots)


# Draws State as on the paths: a column for each process, with its sprite above its variables.

_ROLE_SPRITES: Final = {
    "author": "scribe",
    "lock": "porter",
    "store": "granary",
    **dict.fromkeys(("server", "broker", "node", "phone"), "computer"),
}
_STATUSES: Final = {"dead": "dead", "crashed": "down", "cut off": "cut"}


def figure_of(process: Process, sprites: Mapping[str, str]) -> Figure:
    """See `AttackTable.sprites`."""
    if process.status == "traitor":
        return Figure(process.name, "traitor", "gold")
    true = (name for name, value in process.values.items() if unboxed(value) is True)
    usual = _ROLE_SPRITES.get(process.role) or sprite_for(process.role)
    sprite = next((sprites[each] for each in (*true, process.name, process.role) if each in sprites), usual)
    return Figure(process.name, sprite, "lie" if process.is_victim else LOYAL, is_down=process.is_down)


def _votes(tally: InkLine) -> list[InkLine]:
    """Split a tally before each vote but the first, and remove the padding of the missing ones."""
    parts = [list[Span]()]
    for text, style in tally:
        if text == "[" and parts[-1][2:]:
            parts.append([])
        parts[-1].append((f" {text.strip()}" if style == "line" else text, style))
    return list(map(tuple, parts))


class Cast:
    """Lays out the `variables` of a frame. With one role and enough room, their titles are at the left."""

    def __init__(self, frame: Frame, variables: Sequence[DrawnVariable], width: int, glyphs: Glyphs) -> None:
        roles = [each.role for each in frame.processes]
        self._processes = sorted(frame.processes, key=lambda each: roles.index(each.role))
        self._selected, self._room = frame.selected, RenderContext(width, glyphs=glyphs)
        traitors = sum(each.status == "traitor" for each in frame.processes)
        width, loyal = width - COLUMN_WIDTH * traitors, max(1, len(roles) - traitors)
        margin = max((cell_len(each.variable.title) + 1 for each in variables), default=0)
        self._margin = margin if len(set(roles)) == 1 and (width - margin) // loyal > COLUMN_WIDTH else 0
        self.lane = (width - self._margin) // loyal
        """The width of a loyal process's column."""
        self._rows = list[tuple[DrawnVariable, int, dict[int, list[InkLine]]]]()
        bottoms = dict.fromkeys(roles, 0)
        for drawn in variables if self.lane >= COLUMN_WIDTH else ():
            own = {e.number: list(self._lines(drawn, e.number)) for e in frame.processes}
            self._rows.append((drawn, bottoms[drawn.variable.role], own))
            bottoms[drawn.variable.role] += max(map(len, own.values()))
        self.height = 1 + max(bottoms.values())
        """The lines below the sprites."""

    def _title(self, drawn: DrawnVariable) -> InkLine:
        variable = drawn.variable
        style = "plain under" if variable.is_on_disk else "gold" if is_deed(variable.name) else "muted"
        return ((variable.title, style),)

    def _lines(self, drawn: DrawnVariable, process: int) -> Iterator[InkLine]:
        """One process's cells of a variable, with as many on a line as fit."""
        own = [each for each in drawn.columns if process in each.cells]
        filled = [each for each in own if plain(each.cells[process]).strip() != self._room.glyphs.dot]
        *above, line = [()] if self._margin or not own else wrapped_line(self._title(drawn), self.lane, 1)
        yield from above
        for column in filled or own[:1]:
            (key, style), cell = column.key, column.cells[process]
            has_key = filled and key and column.key != REMOVED and drawn.shape is not Shape.LIST
            cell = ((f" {key}", style), *cell) if has_key else cell
            for part in _votes(cell) if drawn.shape is Shape.VOTES else [cell]:
                if line and width_of(line) + cell_len(plain(part).rstrip()) > self.lane - (not self._margin):
                    yield line
                    line = () if plain(part).startswith((" ", "*")) else ((" ", "plain"),)
                *whole, line = list(wrapped_line((*line, *part), self.lane, 1)) or [()]
                yield from whole
        yield from [line] if own else ()
        yield from [((f" (+{drawn.more})", "muted"),)] if own and drawn.more else ()

    def draw(self, sprites: Mapping[str, str], tall: int) -> Drawing:
        """`tall` is the height of the sprites."""
        sheet = Sketch(self._room, tall + self.height)
        widths = [COLUMN_WIDTH if each.status == "traitor" else self.lane for each in self._processes]
        lefts = accumulate(widths, initial=self._margin)
        for process, left, width in zip(self._processes, lefts, widths, strict=False):
            figure, centre = figure_of(process, sprites), left + COLUMN_WIDTH // 2
            pixels.paint(sheet, centre, tall, figure, 1, (COLUMN_WIDTH, tall))
            is_selected = process.number == self._selected
            name, status = bracketed(process.name, is_selected), _STATUSES.get(process.status, "")
            x = max(left, centre - cell_len(f"{name} {status}".strip()) // 2)
            sheet.stamp(x, tall, name, "gold bold chosen" if is_selected else "plain bold")
            label = crop(((f" {status}", "lie"),), max(1, left + width - x - len(name)), sheet.glyphs)
            sheet.spans(x + cell_len(name), tall, label if status else ())
            sheet.spots += (Spot((process.number, 0), y, left, width) for y in range(tall + 1))
            for drawn, top, own in self._rows:
                if self._margin:
                    sheet.spans(0, tall + 1 + top, self._title(drawn))
                for y, line in enumerate(own[process.number], tall + 1 + top):
                    sheet.spans(left, y, line)
                    sheet.spots.append(target(StateCell(process.number, drawn.variable.name), y, left, width))
        return sheet.drawing()
