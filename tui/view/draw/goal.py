"""The Goal panel: whether the goal is met, why, and the cost so far."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar

from levels.stage.snapshot import PropertyStatus
from tui.view.draw.body import Body, RenderContext
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import Drawing, InkLine, Span, Spot, fit, stack, tint, width_of, wrap, wrap_tinted


@dataclass(frozen=True, slots=True)
class Goal(Body):
    """The goal's status. `holds` is None if undecided. The war room has no goal and shows `promises`."""

    MIN_WIDTH: ClassVar[int] = 28

    sentence: str
    holds: bool | None
    why: str
    facts: tuple[tuple[str, str], ...] = ()
    """Further (name, value) pairs, such as the cost, par and the bet."""
    promises: tuple[PropertyStatus, ...] = ()
    foreseen: bool = False
    """Whether `holds` is only a preview of the player's drafts."""
    impossible: bool = False

    @property
    def state(self) -> str:
        if self.impossible:
            return "impossible"
        if self.holds is None:
            return "open"
        if self.foreseen:
            return "in sight" if self.holds else "not yet"
        return "reached" if self.holds else "not reached"

    def draw(self, room: RenderContext) -> Drawing:
        """Draw the goal, the verdict and the facts. In a short panel, the facts share a line."""
        width, height, glyphs = room.width, room.height, room.glyphs
        sentence = wrap_tinted(spell(self.sentence, glyphs), width, "plain bold")
        facts = _aligned(self, width, glyphs)
        if self.promises:
            return Drawing(stack([_promises(self, width, glyphs), facts], height)[0])
        verdict = _verdict(self, width, glyphs)
        if facts and len(sentence) + len(verdict) + len(facts) > height:
            facts = _inline(self, width, glyphs)
            beside = width - width_of(sentence[-1]) - width_of(facts[0]) if sentence else 0
            if len(facts) == 1 and beside >= 3 and len(sentence) + len(verdict) + 1 > height:
                sentence[-1] = (*sentence[-1], (" " * beside, "plain"), *facts[0])
                facts = []
        return Drawing(stack([sentence, verdict, facts], height)[0])

    def text(self) -> Sequence[str]:
        lines = [self.sentence, f"{self.state}: {self.why}" if self.why else self.state]
        if self.promises:
            holds = {True: "holds", False: "broken", None: "open"}
            lines = [f"{each.name}: {holds[each.holds]}, {each.why}" for each in self.promises]
        return lines + [f"{name}: {value}" for name, value in self.facts]

    def natural_width(self, glyphs: Glyphs) -> int:
        return 36


def _verdict(body: Goal, width: int, glyphs: Glyphs) -> list[InkLine]:
    mark, tone = {
        True: (glyphs.dot if body.foreseen else glyphs.check, "loyal"),
        False: (glyphs.cross, "muted"),
        None: (glyphs.dot, "muted"),
    }[body.holds]
    reason = spell(body.why, glyphs)
    text = f"{body.state}: {reason}" if reason else body.state
    return _marked(text, mark, tone, width)


def _marked(text: str, mark: str, tone: str, width: int) -> list[InkLine]:
    return [
        ((f"{mark} " if index == 0 else "  ", f"{tone} bold"), *tint(part, tone, letters=False))
        for index, part in enumerate(wrap(text, max(4, width - 2)))
    ]


def _promises(body: Goal, width: int, glyphs: Glyphs) -> list[InkLine]:
    lines: list[InkLine] = []
    for promise in body.promises:
        mark, tone = {
            True: (glyphs.check, "loyal"),
            False: (glyphs.cross, "lie"),
            None: (glyphs.dot, "muted"),
        }[promise.holds]
        text = spell(f"{promise.name}: {promise.why}" if promise.why else promise.name, glyphs)
        lines += _marked(text, mark, tone, width)
    return lines


def _aligned(body: Goal, width: int, glyphs: Glyphs) -> list[InkLine]:
    if not body.facts:
        return []
    names = min(max(cell_len(spell(name, glyphs)) for name, _ in body.facts), max(4, width // 2))
    lines: list[InkLine] = []
    for name, value in body.facts:
        name = fit(spell(name, glyphs), names, glyphs)
        gap = " " * (names - cell_len(name) + 2)
        for index, part in enumerate(wrap_tinted(spell(value, glyphs), max(4, width - names - 2))):
            head = name + gap if index == 0 else " " * (names + 2)
            lines.append(((head, "muted"), *part))
    return lines


def _inline(body: Goal, width: int, glyphs: Glyphs) -> list[InkLine]:
    lines: list[InkLine] = []
    current: list[Span] = []
    used = 0
    for name, value in body.facts:
        name, value = spell(name, glyphs), spell(value, glyphs)
        size = cell_len(f"{name} {value}")
        if current and used + 3 + size > width:
            lines.append(tuple(current))
            current, used = [], 0
        if current:
            current.append((f" {glyphs.dot} ", "muted"))
            used += 3
        if size > width:
            lines.extend(wrap_tinted(f"{name} {value}", width))
            continue
        current.extend(((f"{name} ", "muted"), *tint(value)))
        used += size
    if current:
        lines.append(tuple(current))
    return lines


# Prompts below the scene: a prediction question, and the cost of mistakes.

WIDTH, LINES = 78, 8
"""The space for a prediction at 80x24. The story and the rule give way to it."""


@dataclass(frozen=True, slots=True)
class Question(Body):
    """A prediction with numbered options. A click on one reports its index as `Spot.node`."""

    question: str
    options: tuple[str, ...]
    selected: int | None = None

    def draw(self, room: RenderContext) -> Drawing:
        asked = spell(f"Predict: {self.question}", room.glyphs)
        lines: list[InkLine] = [((line, "gold bold"),) for line in wrap(asked, room.width)]
        spots = []
        for at, option in enumerate(self.options):
            selected = at == self.selected
            lead = f"{room.glyphs.cursor if selected else ' '} {at + 1}  "
            for line in wrap(spell(option, room.glyphs), room.width - len(lead)):
                spots.append(Spot((at, 0), len(lines), 0, room.width, node=at))
                lines.append(((lead, "gold"), (line, "gold bold" if selected else "plain")))
                lead = " " * len(lead)
        return Drawing(lines, spots)

    def text(self) -> Sequence[str]:
        return [self.question, *self.options]


@dataclass(frozen=True, slots=True)
class Terms(Body):
    """The divider below the scene. Its label is `cost`; the claim and the subtitle are shown elsewhere."""

    cost: str
    claim: bool
    subtitle: str = ""

    def draw(self, room: RenderContext) -> Drawing:
        rule = room.glyphs.rule
        label = ((rule * 2, "line"), (f" {spell(self.cost, room.glyphs)} ", "gold")) if self.cost else ()
        return Drawing([(*label, (rule * (room.width - width_of(label)), "line"))])

    def text(self) -> Sequence[str]:
        return [self.cost]
