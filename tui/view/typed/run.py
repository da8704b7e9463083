"""The views of one step of a run: the board, its code, and the clients of a service."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from engine.language.readable import abbreviated, shortened, shortened_together
from engine.util.grammar import quantity, upper
from levels.explain.clients import Client, ClientView
from levels.explain.narrator import Narrator
from levels.explain.scenes import DEATH, StoryStep
from levels.explain.story import Story
from tui.view.draw.cells import cell_len
from tui.view.draw.code_lines import caption_lines
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Canvas, InkLine, fit, wrap
from tui.view.typed.board.code import CodePane
from tui.view.typed.board.debugger import Debugger, failure_caption, recording_of

_MIN_CODE: Final = 4
"""The clients' view shows the code only if it has this many lines to spare."""


class RunPicture(NamedTuple):
    """A drawn view of a run. `steps` maps each line of the chart to the index of its step."""

    lines: list[InkLine]
    steps: dict[int, int]


def draw(
    narrator: Narrator, step: int, caption: Sequence[tuple[str, str]], width: int, height: int, glyphs: Glyphs
) -> RunPicture:
    """Draw the board at the step with this index. `caption` has the texts and styles for Outcome."""
    debugger = Debugger(narrator, recording_of(narrator).board())
    return _draw_with(debugger, narrator, step, caption, width, height, glyphs)


def _draw_with(
    debugger: Debugger,
    narrator: Narrator,
    step: int,
    caption: Sequence[tuple[str, str]],
    width: int,
    height: int,
    glyphs: Glyphs,
) -> RunPicture:
    drawing = debugger.draw(narrator.story.steps[step], caption, width, height, glyphs)
    return RunPicture(list(drawing.lines), {each.y: each.node - 1 for each in drawing.spots if each.node})


def draw_timeline(
    narrator: Narrator, step: int, caption: Sequence[tuple[str, str]], width: int, height: int, glyphs: Glyphs
) -> RunPicture:
    """Draw the timeline of a service's clients, and the step's code if it fits. It takes `draw`'s arguments."""
    assert narrator.clients is not None
    timeline = ClientTimeline(narrator.story, narrator.clients, width, glyphs, step + 1)
    rows, text = list(timeline.rows()), caption_lines(caption, width, height // 2, glyphs)
    latest = max((row.step for row in rows if row.step <= step + 1), default=0)
    spare = height - len(text) - len(timeline.heading()) - len(rows) - 2
    scene = narrator.story.steps[step]
    if spare >= _MIN_CODE:
        code = code_beside(narrator, scene, width, spare, glyphs)
        title = _rule(f"{narrator.story.names[scene.process]}'s code in step {step + 1}", width, glyphs)
        rows += (_Row(0, line) for line in (title, *code))
    label = f"the clients, at step {step + 1} of {len(narrator.story.steps)}"
    return _scrolled(timeline.heading(), rows, latest, label, text, width, height, glyphs)


def _scrolled(
    heading: list[InkLine],
    rows: list[_Row],
    step: int,
    label: str,
    text: list[InkLine],
    width: int,
    height: int,
    glyphs: Glyphs,
) -> RunPicture:
    """Stack the heading, the rows scrolled to `step`, a rule with the label, and the text."""
    room = max(1, height - len(text) - len(heading) - 1)
    own = [at for at, row in enumerate(rows) if row.step == step] or [0]
    top = _top(len(rows), own[0], own[-1], room)
    shown = rows[top : top + room]
    more = f"{glyphs.up if top else ''}{glyphs.down if top + room < len(rows) else ''}"
    lines = [*heading, *(row.line for row in shown), *[()] * (room - len(shown))]
    lines += [_rule(f"{label} {more}".rstrip(), width, glyphs), *text]
    return RunPicture(
        lines[:height], {y: row.step - 1 for y, row in enumerate(shown, len(heading)) if row.step}
    )


def _top(count: int, first: int, last: int, room: int) -> int:
    """The scroll offset that centres lines `first` to `last` in `room` lines, or at least shows `last`."""
    return max(0, min(max((first + last + 1 - room) // 2, last + 1 - room), count - room))


def _rule(label: str, width: int, glyphs: Glyphs) -> InkLine:
    start = glyphs.rule * 2
    label = label and f" {label} "
    return (start, "line"), (label, "muted"), (glyphs.rule * (width - len(start + label)), "line")


def variables_to_watch(story: Story, scene: StoryStep) -> dict[tuple[int, str], str]:
    """Each process and variable that changes in the run, with its value now. The step's own come first."""
    changing = {(e.process, name) for e in story.steps for name in (*story.changes(e), *story.erased(e))}
    states = story.states(story.scenes.index(scene))
    return {
        (process, name): f"{story.names[process]}: {name} = {abbreviated(value, 36)}"
        for process in sorted(range(len(states)), key=lambda each: each != scene.process)
        for name, value in story.variables(process, states[process]).items()
        if (process, name) in changing
    }


def line_to_edit(narrator: Narrator, scene: StoryStep) -> int:
    """The line at which to open the editor for a step; 0 if the step has no handler.

    Unlike `Narrator.line_of`, it is in the handler's body even if the step changes nothing.
    """
    program, line = narrator.story.program, narrator.line_of(scene) or 0
    if line not in program.headings.values():
        return line
    if scene.lines:
        return scene.lines[-1].line
    for number, source in enumerate(program.text.split("\n")[line:], line + 1):
        if source.lstrip()[:1] not in ("", "#"):
            return number if source.startswith(" ") else line
    return line


def explanation(narrator: Narrator) -> list[tuple[str, str]]:
    """The caption of a failing run; empty texts for any other."""
    return [(upper(narrator.consequence), "lie bold"), (narrator.conflict or narrator.cause, "plain")]


class View(NamedTuple):
    """A way to show a run. `name` labels the key that switches to it."""

    name: str
    draw: Callable[[Narrator, int, Sequence[tuple[str, str]], int, int, Glyphs], RunPicture]
    caption: list[tuple[str, str]]


def views(narrator: Narrator, note: str = "", debugger: Debugger | None = None) -> list[View]:
    """The views of a run, in order: the board, the code, and any clients.

    Only the first has the `note`. `debugger` has the player's settings.
    """
    debugger = debugger or Debugger(narrator, recording_of(narrator).board(), explains=True)
    board, code = partial(_draw_with, debugger), replace(debugger, favours_code=True)
    caption = failure_caption(narrator)
    return [
        View("board", board, [*caption, (note, "gold")]),
        View("code", partial(_draw_with, code), caption[:1]),
        *([View("clients", draw_timeline, explanation(narrator))] if narrator.clients else []),
    ]


# The code of a step, for views that cannot scroll it.


def code_beside(narrator: Narrator, scene: StoryStep, width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    """The lines that run in a step, with as much of the code around them as fits."""
    return list(CodePane().draw(narrator, scene, width, height, glyphs).lines)


# The clients' timeline: a bar from each request to its reply, over the numbers of the steps.

_MAX_CLIENTS: Final = 16
"""Before the latest clients, only those without a reply, or with a conflicting one, get a row."""
_MAX_STRIDE: Final = 6
_TICKS: Final = (1, 2, 5, 10, 20, 50, 100, 200, 500, 1000)


class _Row(NamedTuple):
    step: int
    line: InkLine


class ClientTimeline:
    """Draws each client's request and replies over time. A dotted line marks the `selected` step."""

    def __init__(
        self, story: Story, clients: ClientView, width: int, glyphs: Glyphs, selected: int = 0
    ) -> None:
        self._story, self._clients, self._width, self._glyphs = story, clients.rows, width, glyphs
        self._selected, self._count = selected, len(story.steps)
        self._asks = min(
            width // 5, max(cell_len(each) for each in ("asks", *(e.request for e in clients.rows)))
        )
        values = [reply.value for each in clients.rows for reply in each.replies if reply.conflicts]
        self._conflicting = dict(zip(values, shortened_together(values), strict=True))
        self._role = story.trace.world.service.role
        servers = max(map(cell_len, (self._role, *map(_where, clients.rows))))
        self._left = self._asks + min(width // 6, servers) + 17
        self._stride = min(_MAX_STRIDE, (width - self._left - len(str(self._count))) / max(1, self._count - 1))

    def _x(self, step: int) -> int:
        return self._left + int((step - 1) * self._stride)

    def _label(self, canvas: Canvas, ticket: str, asks: str, where: str, style: str) -> None:
        canvas.put(2, 0, ticket, style)
        canvas.put(9, 0, fit(asks, self._asks, self._glyphs), style)
        canvas.put(self._asks + 11, 0, fit(where, self._left - self._asks - 17, self._glyphs), style)

    def heading(self) -> list[InkLine]:
        canvas, gap = Canvas(self._width, 1), len(str(self._count)) + 1
        self._label(canvas, "ticket", "asks", self._role, "muted")
        canvas.put(self._left - 5, 0, "step", "muted")
        tick = next((each for each in _TICKS if each * self._stride > gap), self._count)
        for step in range(tick, self._count + 1, tick):
            if not self._selected or abs(self._x(step) - self._x(self._selected)) >= gap:
                canvas.put(self._x(step), 0, str(step), "muted")
        if self._selected:
            canvas.put(self._x(self._selected), 0, str(self._selected), "gold bold")
        return canvas.lines()

    def rows(self) -> Iterator[_Row]:
        """The rows for the clients, and if a step is selected, for the servers that stop for good.

        Each belongs to the step in which its client first asks, or in which a server dies.
        """
        recent = self._clients[-_MAX_CLIENTS:]
        shown = [each for each in self._clients if each in recent or not _is_unremarkable(each)]
        if hidden := len(self._clients) - len(shown):
            text = f"({quantity(hidden, 'earlier client')} left out)"
            yield _Row(self._clients[0].asked[0][0], ((f"  {text}", "muted"),))
        for client in shown:
            yield from (_Row(client.asked[0][0], line) for line in self._lines(client))
        for step in (each for each in self._story.steps if each.event == DEATH and self._selected):
            canvas, text = Canvas(self._width, 1), f"{self._story.names[step.process]} stops for good"
            canvas.put(2, 0, text, "lie")
            canvas.put(max(self._x(step.number), cell_len(text) + 3), 0, self._glyphs.dagger, "lie bold")
            yield _Row(step.number, canvas.lines()[0])

    def _lines(self, client: Client) -> list[InkLine]:
        glyphs, notes = self._glyphs, list[tuple[int, str, str]]()
        for step, server, value, conflicts in client.replies:
            shown = self._conflicting.get(value) or shortened(value)
            verb = f"replies {shown}" if self._story.trace.world.service.reply[1:] else "replies"
            text = f"{server} {verb} in step {step}"
            notes += (
                (step, each, "lie bold" if conflicts else "loyal") for each in wrap(text, self._width - 9)
            )
        if not notes:
            text = "no reply yet" if self._story.is_violation else "no reply"
            notes.append((self._count, text, "muted" if self._story.is_violation else "lie bold"))
        canvas, is_marked = Canvas(self._width, 1 + len(notes)), any(each.conflicts for each in client.replies)
        style = "lie bold" if is_marked else "plain"
        for y in range(canvas.height if self._selected else 0):
            canvas.put(self._x(self._selected), y, glyphs.wire_draft, "gold")
        canvas.put(0, 0, glyphs.cross if is_marked else " ", style)
        self._label(canvas, str(client.ticket), client.request, _where(client), style)
        start, end = (
            self._x(client.asked[0][0]),
            self._x(client.replies[-1].step if client.replies else self._count),
        )
        canvas.put(start, 0, (glyphs.full if client.replies else glyphs.lane_ahead) * (end - start + 1), style)
        for step, _ in client.asked:
            canvas.put(self._x(step), 0, glyphs.hollow, style)
        for reply in client.replies:
            canvas.put(self._x(reply.step), 0, glyphs.star, "lie bold" if reply.conflicts else "loyal")
        for y, (step, text, tone) in enumerate(notes, 1):
            canvas.put(max(9, self._x(step) + 1 - cell_len(text)), y, text, tone)
        return canvas.lines()


def _is_unremarkable(client: Client) -> bool:
    return bool(client.replies) and not any(each.conflicts for each in client.replies)


def _where(client: Client) -> str:
    return " ".join(dict.fromkeys(server for _, server in client.asked))
