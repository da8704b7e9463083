"""The header: the player's role and goal, plus as many other details as fit."""

from textual.strip import Strip

from engine.util.grammar import upper
from tui.app.widgets.selectable import Selectable, glyphs_of
from tui.view.board.model import Header
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.goal import Goal
from tui.view.draw.lines import InkLine, crop, tint, width_of

GAP = 3


def draw(header: Header, width: int, glyphs: Glyphs, goal: Goal | None = None) -> InkLine:
    """The goal, or else the title, and the other parts that fit."""

    def part(text: str, style: str) -> InkLine:
        return ((spell(text, glyphs), style),) if text else ()

    seat = f"You are {header.role}. " if header.role else header.seat and f"{upper(header.seat)}. "
    you = part(seat, "lie bold" if header.traitor else "gold bold")
    gap, par = f" {glyphs.dot} ", header.par
    spent = part(header.spent and gap + header.spent, "plain")
    target, brief = (part(par and gap + text, "muted") for text in (par, header.short_par or par))
    bare = _goal(goal, 0, glyphs) if goal else ()
    if par and header.short_spent and width_of(bare + spent + brief) > width:
        spent = part(gap + header.short_spent, "plain")
    # A target and the amount spent matter more than the goal's label, and the role, which the picture shows.
    dots = 0 if header.clock else len(header.short_stage and gap + header.short_stage)
    needed = dots + (width_of(spent + brief) if par else 0)
    left = _goal(goal, width - needed, glyphs) if goal else part(header.title, "plain bold")
    if width_of(you + left + spent + target) > width:
        target = brief
    if dots and goal and width_of(you + bare + spent + target) + dots <= width:
        left = _goal(goal, width - width_of(you + spent + target) - dots, glyphs)
    if width_of(you + left) + needed <= width:
        left = you + left
    clock, short_clock = (part(text and gap + text, "muted") for text in (header.clock, header.short_clock))
    clock = max(short_clock, clock, key=width_of)
    title = part(gap + header.title, "muted") if goal else ()
    stage = part(header.short_stage and gap + header.short_stage, "muted")
    kept: dict[int, InkLine] = {}
    # By importance, each with its position in the line. A longer clock replaces a shorter one.
    parts = (3, spent), (4, target), (2, stage), (2, short_clock or clock), (1, title), (2, clock)
    for at, spans in ((5, stage), *parts[:2], parts[4]) if dots else parts:
        if width_of(left) + sum(map(width_of, (kept | {at: spans}).values())) <= width:
            kept[at] = spans
    right = [span for at in sorted(kept) for span in kept[at]]
    free = width - width_of((*left, *right))
    if right:
        right[0] = (" " * GAP + right[0][0][GAP:], right[0][1])
    return crop((*left, (" " * free, "plain"), *right), width, glyphs)


def _goal(goal: Goal, width: int, glyphs: Glyphs) -> InkLine:
    """The goal, green once it is reached. In the war room, the protocol's properties with their marks."""
    if goal.promises:
        marks = {True: (glyphs.check, "loyal"), False: (glyphs.cross, "lie bold"), None: (glyphs.dot, "muted")}
        return tuple(
            span for each in goal.promises for span in (marks[each.holds], (f" {each.name}  ", "plain"))
        )
    sentence = tint(spell(goal.sentence, glyphs), "loyal bold" if goal.holds else "plain bold", letters=False)
    label = "Impossible: " if goal.impossible else "Goal: "
    return ((label, "muted"), *sentence) if sentence and len(label) + width_of(sentence) <= width else sentence


class HeaderLine(Selectable):
    DEFAULT_CSS = """
    HeaderLine {
        height: 1;
        padding: 0 1;
        background: $frame-ground;
    }
    """

    def __init__(self) -> None:
        super().__init__()
        self._header: Header | None = None
        self._goal: Goal | None = None

    def show(self, header: Header, goal: Goal | None = None) -> None:
        if (header, goal) != (self._header, self._goal):
            self._header, self._goal = header, goal
            self.refresh()

    def drawn(self, glyphs: Glyphs) -> InkLine:
        return draw(self._header, self.content_size.width, glyphs, self._goal) if self._header else ()

    def render_line(self, y: int) -> Strip:
        return self.strip_of(self.drawn(glyphs_of(self)), self.content_size.width, y)
