"""The chart of a run. Time runs downwards, and each letter is an arrow in the step that reads it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate, cycle, groupby
from typing import Final, NamedTuple

from engine.language.readable import shortened
from engine.language.setup import RESTART
from engine.util.grammar import quantity
from levels.explain.attack_story import WAIT, AttackStory
from levels.explain.narrator import Narrator
from levels.explain.scenes import CALM, DEATH, HEAL, PARTITION, Sent, StoryStep
from levels.explain.story import Story
from levels.typed.attack.words import message_words
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Canvas, InkLine, Span, crop, fill, width_of

_COLOURS: Final = ("retreat", "attack", "loyal", "network")
MARGIN: Final = 5
_MAX_LANE: Final = 8
_MIN_LABEL: Final = 18
"""The width to keep free for the labels. Names are shortened to make room for it."""
_IN_TRANSIT: Final = "on its way"
_LARGE_CAST: Final = 7
"""From this many processes on, the views of a run are more compact."""
_MAX_DEEDS: Final = 3
"""The most outputs of a step that a chart with many processes lists. With more, all are only counted."""


def has_large_cast(story: Story) -> bool:
    return len(story.names) >= _LARGE_CAST


def _counted(deeds: list[str]) -> list[str]:
    """Sum up outputs by name, as in "8× announce", if there are more than `_MAX_DEEDS`."""
    if len(deeds) <= _MAX_DEEDS:
        return deeds
    return [f"{count}× {name}" for name, count in Counter(each.partition("(")[0] for each in deeds).items()]


def _abbreviated(names: list[str]) -> list[str]:
    """Shorten names to their initials, or else their first and last characters, if that tells them apart."""
    for short in ([each[0] for each in names], [each[0] + each[1:][-1:] for each in names]):
        if len(set(short)) == len(set(names)):
            return short
    return names


def _narrowed(names: list[str], room: int) -> list[str]:
    """The names if their lanes fit, or else the shortest beginnings that tell them apart."""
    if sum(cell_len(each) + 1 for each in names) - cell_len(names[-1]) // 2 <= room:
        return names
    versions = ([each[:length] for each in names] for length in range(2, _MAX_LANE))
    return next((each for each in versions if len(set(each)) == len(set(names))), names)


def _fate(letter: Sent) -> str:
    if letter.blocked:
        return "cut off"
    return "lost" if letter.lost else _IN_TRANSIT


def _when_sent(scene: StoryStep) -> str:
    sent = scene.letter and not scene.is_repeat and scene.letter.scene
    return f" (step {sent.number})" if sent else ""


class StepRow(NamedTuple):
    """One line of the chart. `scene` is the step that it belongs to."""

    scene: StoryStep
    line: InkLine

    @property
    def brief(self) -> InkLine:
        """The line without its note on when the message was sent, such as "(step 2)"."""
        return self.line[:-1] if self.line[-1][0] == _when_sent(self.scene) else self.line

    def within(self, width: int, glyphs: Glyphs) -> InkLine:
        """Cut the line to `width`. The values in its label are shortened by whole items."""
        line = list(self.line if width_of(self.line) <= width else self.brief)
        at = next((at for at, (text, _) in enumerate(line) if "(" in text), 0)
        (text, style), excess = line[at], width_of(tuple(line)) - width
        if excess > 0 and "(" in text:
            line[at] = shortened(text, max(len(text) - excess, text.index("(") + len("(...)"))), style
        return crop(tuple(line), width, glyphs)


class SequenceChart:
    """Draws a run as a sequence chart, with a lane for each process.

    The steps that a message links to the `selected` one have their numbers highlighted.
    """

    _room = 46
    """The width for which the lanes are laid out."""

    def __init__(self, narrator: Narrator, glyphs: Glyphs, selected: StoryStep, is_roomy: bool) -> None:
        self._narrator, self._story, self._glyphs, self._selected = narrator, narrator.story, glyphs, selected
        away = self._story.trace.world.setup.away
        self._names = [" " if name in away else name[:_MAX_LANE] for name in self._story.names]
        if not (is_roomy or has_large_cast(self._story)):
            self._names = _narrowed(self._names, self._room - MARGIN - _MIN_LABEL)
        widths = [max(3, cell_len(name) + 1) + 2 * is_roomy for name in self._names]
        if has_large_cast(self._story):
            self._names = self._names if is_roomy else _abbreviated(self._names)
            widths = [max(2, cell_len(name) + 1) for name in self._names]
        self._lefts = list(accumulate(widths, initial=0))
        self._lanes = [
            left + (cell_len(name) - 1) // 2 for left, name in zip(self._lefts, self._names, strict=False)
        ]
        self.width = self._lanes[-1] + 2
        self._colours = dict(zip(self._story.program.messages, cycle(_COLOURS)))
        arrivals = (each for letter in selected.sent for each in letter.arrivals)
        self._linked = {*arrivals, selected.letter and selected.letter.scene}

    @property
    def heading(self) -> InkLine:
        canvas, traitors = Canvas(MARGIN + self._lefts[-1], 1), self._story.trace.world.traitors
        for process, name in enumerate(self._names):
            canvas.put(
                MARGIN + self._lefts[process], 0, name, "lie bold" if process in traitors else "plain bold"
            )
        return canvas.lines()[0]

    def rows(self, named: bool = False) -> Iterator[StepRow]:
        """The rows of the whole chart. If `named`, messages show the names of their fields."""
        return self._rows(named, self._narrator.folds, len(self._story.scenes))

    def _rows(self, named: bool, folds: Sequence[range], reach: int) -> Iterator[StepRow]:
        """The rows for the selected step, and at most `reach` scenes or folds on each side of it.

        Each of the `folds` is a range of steps that collapses to one row, unless it contains the selected step.
        """
        story, items, at = self._story, list[tuple[StoryStep, int]](), 0
        closed = {each[0]: each for each in folds if self._selected.number not in each}
        while at < len(story.scenes):
            fold = closed.get(story.scenes[at].number, range(0))
            items.append((story.scenes[at], len(fold)))
            end = story.scenes.index(story.steps[fold[-1] - 1], at) if fold else at
            items += ((each, 0) for each in story.scenes[at:end] if each.process < 0)
            at = end + 1
        middle = items.index((self._selected, 0))
        for scene, hidden in items[max(0, middle - reach) : middle + reach + 1]:
            if hidden:
                text = f"{' ' * MARGIN}{self._glyphs.dot * 3} {quantity(hidden, 'step')} left out"
                yield StepRow(scene, ((text, "muted"),))
            elif scene.process < 0:
                yield StepRow(scene, ((f"{' ' * MARGIN}{self._divider(scene)}", "muted"),))
            else:
                gone = set(story.trace.states[scene.at].down)
                for at, (marks, label) in enumerate(self._parts(scene, named)):
                    margin = self._number(scene) if at == 0 else (" " * MARGIN, "plain")
                    yield StepRow(scene, (margin, *self._lanes_with(marks, gone), *label))

    def _divider(self, scene: StoryStep) -> str:
        text = {
            CALM: f"{'on time' if self._story.trace.ending == 'harassed' else 'calm'} from here on",
            PARTITION: f"{', '.join(self._story.cut_off(scene))} cut off",
            HEAL: "the partition heals",
        }.get(scene.event, f"round {scene.round}")
        return f"{self._glyphs.rule * min(self.width - 1, _MAX_LANE)} {text}"

    def _number(self, scene: StoryStep) -> Span:
        cursor = self._glyphs.cursor if scene is self._selected else " "
        is_highlighted = scene is self._selected or scene in self._linked
        return f"{cursor}{scene.number:>3}".ljust(MARGIN), "gold bold" if is_highlighted else "muted"

    def _lanes_with(self, marks: list[tuple[int, str, str]], gone: set[int]) -> InkLine:
        canvas = Canvas(self.width, 1)
        for process, lane in enumerate(self._lanes):
            canvas.put(lane, 0, " " if process in gone else self._glyphs.wall, "line")
        for x, text, style in marks:
            canvas.put(x, 0, text, style)
        return fill(canvas.lines()[0], self.width)

    def _parts(self, scene: StoryStep, named: bool) -> Iterator[tuple[list[tuple[int, str, str]], InkLine]]:
        """The rows of a step: the marks on the lanes, and the label."""
        glyphs, lane = self._glyphs, self._lanes[scene.process]
        if scene.event == DEATH:
            yield [(lane, glyphs.dagger, "lie bold")], (("stops for good", "lie bold"),)
        elif scene.letter:
            yield self._arrival(scene, scene.letter, self._words(scene.letter, named))
        elif scene.event != WAIT:
            yield [(lane, glyphs.bullet, "plain")], ((self._narrator.event(scene), "plain"),)
        deeds, is_crowded = self._story.deeds(scene), has_large_cast(self._story)
        for deed in _counted(deeds) if is_crowded else deeds:
            yield [(lane, glyphs.star, "gold bold")], ((deed, "gold bold"),)
        # A letter still on the road matters only if it is addressed to the last process to act.
        # An attack lists them all in its queue.
        last = None if isinstance(self._story, AttackStory) else self._story.steps[-1].process
        missing = (
            each for each in scene.sent if each.lost or (not each.arrivals and each.envelope.receiver == last)
        )
        for (_, fate), group in groupby(missing, lambda each: (self._words(each, True), _fate(each))):
            letters = list(group)
            words = self._words(letters[0], named)
            ends = [self._lanes[each.envelope.receiver] for each in letters]
            style, head = ("muted", glyphs.hollow) if fate == _IN_TRANSIT else ("lie", glyphs.cross)
            line = (first := min(lane, *ends), glyphs.lane_ahead * (max(lane, *ends) - first + 1), style)
            marks = [line, (lane, glyphs.wall, style), *((end, head, style) for end in ends)]
            texts = (f"{fate}: ", words) if self._story.service or is_crowded else (words, f" {fate}")
            yield marks, tuple((each, style) for each in texts)
        if scene.crashed:
            has_row = any(
                each.event == RESTART and self._story.earlier(each)[-1] is scene for each in self._story.steps
            )
            label = self._narrator.words.crashes + ("" if has_row else ", restarts")
            yield [(lane, glyphs.cross, "lie bold")], ((label, "lie bold"),)

    def _words(self, letter: Sent, named: bool) -> str:
        _, receiver, content = letter.envelope
        return self._story.named(receiver, content) if named else message_words(content)

    def _arrival(
        self, scene: StoryStep, letter: Sent, words: str
    ) -> tuple[list[tuple[int, str, str]], InkLine]:
        glyphs, start, end = self._glyphs, self._lanes[letter.envelope.sender], self._lanes[scene.process]
        colour = self._colours[letter.envelope.payload.kind] if letter.scene else "lie"
        shaft = glyphs.rule * (abs(end - start) - 1)
        arrow = (
            (start, f"├{shaft[1:]}{glyphs.right}") if start < end else (end + 1, f"{glyphs.left}{shaft[1:]}┤")
        )
        marks = [] if start == end else [(*arrow, colour)]
        marks.append((end, glyphs.bullet, colour))
        note = " again" if scene.is_repeat else " late" if self._story.is_late(scene) else ""
        label = (words, colour), (note, "lie bold"), (_when_sent(scene), "muted")
        return marks, tuple(each for each in label if each[0])
