"""The symbols of a recorded run, for the help screen."""

from levels.explain.narrator import Narrator
from tui.view.debugger.board.columns import legend
from tui.view.draw.glyphs import Glyphs


def run_legend(narrator: Narrator, glyphs: Glyphs, left: str, right: str) -> list[tuple[str, str]]:
    """Each symbol with its meaning. `left` and `right` name the keys that move by one step."""
    service = narrator.story.service
    who = service.role if service else "process"
    timeline = [
        (glyphs.hollow + glyphs.full + glyphs.star, f"a client's request arrives, and a {who} replies"),
        (glyphs.hollow + glyphs.lane_ahead, "a request without a reply; a write may still take effect"),
        (f"{glyphs.cross} 47", "a ticket with one of the replies that cannot all be true"),
        ("late", "a letter that arrives after a timeout, or after a newer one from its sender"),
    ]
    return [
        *legend(glyphs),
        *(timeline if service else ()),
        (glyphs.bullet, f"a step of this {who}: one handler runs"),
        (glyphs.rule + glyphs.right, "the letter that it reads, from its sender"),
        ("(step 2)", "the step in which that letter was sent"),
        (glyphs.lane_ahead + glyphs.cross, "a letter that is lost"),
        (glyphs.lane_ahead + glyphs.hollow, "a letter that has not arrived when the run ends"),
        (
            glyphs.star,
            "a reply to a client, or any other output" if service else "an action of the task",
        ),
        (glyphs.cross, f"the {who} {narrator.words.crashes}, and restarts"),
        (glyphs.dagger, f"the {who} stops for good"),
        (f"12{glyphs.cursor}", "a line that runs in this step; click any line, value or letter to ask why"),
        (f"12{glyphs.right}", "the line that an answer is about"),
        ("12 *", "a line that you have just edited"),
        (glyphs.wire_draft, "in the code, the rest of the line above"),
        (glyphs.dot * 3, f"steps that are left out; the {left} and {right} keys go through them"),
    ]
