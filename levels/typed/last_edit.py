"""Compares a try with the one before it. Only the screens ask for this, so grading does not pay for it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress

from engine.checker.live.cards import BELL
from engine.checker.live.script import Cue
from engine.language.parse.syntax import CodeError
from engine.language.program import Program
from engine.language.setup import RESTART, START
from engine.util.grammar import upper
from levels.explain.edits import LastEdit, difference, edited_lines
from levels.explain.narrator import Narrator
from levels.explain.scenes import CALM, HEAL, PARTITION, ROUND, Sent, StoryStep
from levels.explain.story import Story
from levels.explain.versions import SideBySide, Version
from levels.typed.rulings import Ruling


def compared(story: Story, edited: Program, crashes: Sequence[int] = ()) -> SideBySide:
    """Replay a failing run side by side on its own code and on an edited version."""
    setup = story.trace.world.setup
    return SideBySide(Version(story.program, setup), Version(edited, setup), cues_of(story), crashes)


def last_edit(before: Ruling | None, now: Ruling) -> LastEdit | None:
    """The edit between two tries, if there is one. It has a text only if an attack broke the earlier one.

    On a page that opens with an attack, the first try is an edit of the starter.
    """
    target = now.page.target
    old = before.program if before else target.starter if target else None
    if old is None or now.program is None or old.text == now.program.text:
        return None
    lines, text = edited_lines(old.text, now.program.text), ""
    if before and before.verdict.attack:
        story = Story(old, before.verdict.attack)
        if now.verdict.holds:
            return LastEdit(lines, "", upper(Narrator(now.page, story).consequence))
        with suppress(CodeError):  # The new code may not even start with that attack's inputs.
            text = difference(compared(story, now.program)).text
    return LastEdit(lines, text)


def cues_of(story: Story) -> list[Cue]:
    """Turns a failing run into cues: a script of its events, which can be replayed on edited code too."""
    cues, sources, counts = list[Cue](), dict[Sent, tuple[int, int]](), Counter[object]()
    scenes = list(_with_starts(story))
    for index, scene in enumerate(scenes):
        source = index
        if story.trace.world.setup.rounds and scene.event != START:  # Its letters leave when the round ends.
            source = next((at for at in range(index, len(scenes)) if scenes[at].event == ROUND), len(scenes))
        for sent in scene.sent:
            key = source, *sent.envelope[:2], sent.envelope.payload.kind
            sources[sent] = source, counts[key]
            counts[key] += 1
        cues.append(_cue(story, scene, sources))
    return cues


def _cue(story: Story, scene: StoryStep, sources: dict[Sent, tuple[int, int]]) -> Cue:
    if scene.event in (PARTITION, HEAL):
        return Cue(0, -1, PARTITION, cut_off=tuple(sorted(story.trace.states[scene.at + 1].cut_off)))
    if scene.event == ROUND:
        return Cue(0, -1, BELL)
    cue = Cue(scene.number, scene.process, scene.event, scene.call, crashes=scene.crashed)
    if scene.crashed:
        cue = cue._replace(lines=story.trace.moves[scene.at].crash)
    if scene.letter:
        source, nth = sources.get(scene.letter, (None, 0))
        sender, _, letter = scene.letter.envelope
        cue = cue._replace(payload=letter, sender=sender, source=source, nth=nth)
    return cue


def _with_starts(story: Story) -> Iterator[StoryStep]:
    """The story's scenes, and the starts and restarts that it leaves out because they do not matter."""
    world, scenes = story.trace.world, [each for each in story.scenes if each.event != CALM]
    shown = {each.process for each in scenes if each.event == START}
    shown |= {process for process, event in story.trace.states[-1].agenda if event == START}  # Never begun.
    for process, name in enumerate(story.names):
        if process not in (*shown, *world.traitors) and name not in world.setup.away:
            yield StoryStep(0, process, START)
    following: Sequence[StoryStep | None] = [*scenes[1:], None]
    for scene, after in zip(scenes, following, strict=True):
        yield scene
        if scene.crashed and not (after and (after.event, after.process) == (RESTART, scene.process)):
            yield StoryStep(scene.at, scene.process, RESTART)
