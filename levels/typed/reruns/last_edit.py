"""Compares a try with the one before it. Only the screens ask for this, so grading does not pay for it."""

from collections.abc import Sequence
from contextlib import suppress

from engine.language.parse.syntax import CodeError
from engine.language.program import Program
from engine.util.grammar import upper
from levels.explain.edits import Edit, difference, edited_lines
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.explain.versions import SideBySide, Version
from levels.typed.reruns.cues import cues_of
from levels.typed.rulings import Ruling


def compared(story: Story, edited: Program, crashes: Sequence[int] = ()) -> SideBySide:
    """Replay a failing run side by side on its own code and on an edited version."""
    setup = story.trace.world.setup
    return SideBySide(Version(story.program, setup), Version(edited, setup), cues_of(story), crashes)


def last_edit(before: Ruling | None, now: Ruling) -> Edit | None:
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
            return Edit(lines, "", upper(Narrator(now.page, story).consequence))
        with suppress(CodeError):  # The new code may not even start with that attack's inputs.
            text = difference(compared(story, now.program)).text
    return Edit(lines, text)
