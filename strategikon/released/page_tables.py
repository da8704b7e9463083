"""The view of a run as a table of variables, which the board has replaced."""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from engine.checker._readable import has_seals, readable
from engine.checker.run.interpreter import Record
from engine.checker.run.machine import Variables
from levels.page.explain._long_values import changed_entry
from levels.page.explain.facts.steps import short
from levels.page.explain.narrator import Narrator
from levels.page.explain.story import DEATH, Scene, Story
from strategikon.released.page_holdings import Row, _table_for
from strategikon.released.page_logs import Logs
from tui.view.page.chart import _counted, _is_crowded
from tui.view.page.run import Picture, _scrolled
from tui.view.page.wrapping import _caption, _wrapped
from tui.view.panels.cells import cell_len
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, fill, restyle, width_of

_ROOMY: Final = 100
_MAX_CHANGED_LINES: Final = 5
_CHANGED: Final = "gold bold"


def draw_table(
    narrator: Narrator, step: int, caption: Sequence[tuple[str, str]], width: int, height: int, glyphs: Glyphs
) -> Picture:
    """Like `draw`, with the table of who held what in place of the chart and the code."""
    servers, text = narrator.servers, _caption(caption, width, height // 3 + 1, glyphs)
    table = Logs(narrator, servers, width, glyphs) if servers else _table_for(narrator, width, glyphs)
    rows = [
        Row(row.step, restyle(fill(row.line, width), "chosen")) if row.step == step + 1 else row
        for row in table.rows(step + 1)
    ]
    title = f"the {servers.title}" if servers else "who held what"
    label = f"{title}, at step {step + 1} of {len(narrator.story.steps)}"
    scene = narrator.story.steps[step]
    text = [*_variables(narrator, scene, [scene.process], width, glyphs), *text]
    return _scrolled(table.heading(), rows, step + 1, label, text, width, height, glyphs)


def _variables(
    narrator: Narrator, scene: Scene, processes: Sequence[int], width: int, glyphs: Glyphs
) -> Iterator[InkLine]:
    """Values that the step changed are highlighted, and have a star."""
    story, indent = narrator.story, max(map(cell_len, narrator.story.names)) + 2
    states, world = story.states(story.scenes.index(scene)), story.trace.world
    for process in (p for p in processes if story.names[p] not in world.setup.away):
        if process in world.traitors:
            yield ("(-_o) ", "lie bold"), (story.names[process].ljust(indent), "lie"), ("traitor", "lie")
            continue
        is_acting, now = process == scene.process, story.variables(process, states[process])
        changed = story.changes(scene).keys() | story.erased(scene) if is_acting else set()
        values = [
            (f"*{_changed(story, scene, name, value)}  ", _CHANGED)
            if name in changed
            else (f"{name}={readable(value)}  ", "plain" if is_acting else "muted")
            for name, value in now.items()
            if value is not None or name in changed or name not in story.role(process).inputs
        ]
        done = story.deeds_in(process, states[process])
        deeds = ((f"{each}  ", "loyal") for each in (_counted(done) if _is_crowded(story) else done))
        name = story.names[process].ljust(indent), "plain bold" if is_acting else "muted"
        is_dead = any(each.event == DEATH for each in story.steps[: scene.number] if each.process == process)
        max_lines = 2 if is_acting or (width >= _ROOMY and not _is_crowded(story)) else 1
        face, tone = ("(x_x)", "lie") if is_dead else _face(narrator, scene, process, states[process])
        start = (f"{face} ", f"{tone} bold"), name, ("dead  " if is_dead else "", "lie")
        yield from _changes_kept(start, (*deeds, *values), max_lines, width, glyphs)


def _changed(story: Story, scene: Scene, name: str, value: object) -> str:
    """Of a long dictionary with seals, only the entry that has changed."""
    if not has_seals(value):
        return f"{name}={readable(value)}"
    return "=".join(changed_entry(name, story.variables(scene.process, scene.before)[name], value))


def _changes_kept(start: InkLine, items: InkLine, height: int, width: int, glyphs: Glyphs) -> list[InkLine]:
    """If the items do not fit, the changed ones come first, shortened, and may take more lines."""
    indent = width_of(start[:2])
    lines = list(islice(_wrapped((*start, *items), width, indent), height + 1))
    if len(lines) <= height:
        return lines
    changed = [text for text, style in items if style == _CHANGED]
    share = max(3 * (width - indent) // max(1, len(changed)) // 2, 32)
    for text in changed:
        name, _, value = text.partition("=")
        start += ((f"{name}={short(value, share)}", _CHANGED),)
    height = max(height, min(len(list(_wrapped(start, width - 2, indent))), _MAX_CHANGED_LINES))
    others = (each for each in items if each[1] != _CHANGED)
    lines = list(islice(_wrapped((*start, *others), width - 2, indent), height + 1))
    if len(lines) > height:
        lines[height - 1] += ((f" {glyphs.more}", "muted"),)
    return lines[:height]


def _face(narrator: Narrator, scene: Scene, process: int, values: Variables) -> tuple[str, str]:
    """A living process's face, and its tone. Those whom a failure concerns are aghast from its cause on."""
    story, failure = narrator.story, narrator.story.trace.failure
    if scene.crashed and process == scene.process:
        return "(x_x)", "lie"
    if failure and scene.number >= narrator.decisive.number:
        item = failure.item
        if item.name == story.names[process] if isinstance(item, Record) else story.role(process).deeds:
            return "(O_O)", "lie"
    return ("(^_^)", "loyal") if story.deeds_in(process, values) else ("(o_o)", "muted")
