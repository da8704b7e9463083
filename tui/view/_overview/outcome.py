"""The Outcome section: what the loyal lieutenants do at dawn."""

from typing import Final

from engine.orders import ATTACK, ORDERS, RETREAT
from engine.properties import find_property
from levels.given_names import given_name
from tui.view._overview.messages import names
from tui.view._overview.scene import Section
from tui.view.boards.visibility import Visibility
from tui.view.panels.drawing import Line
from tui.view.panels.lines import Tone
from tui.view.panels.prose import Prose

TONES: Final[dict[str, Tone]] = {ATTACK: "attack", RETREAT: "retreat"}


def section(sight: Visibility, heading: str = "") -> Section:
    """The Outcome section of a finished run: the decisions, and whether they break agreement or validity."""
    lines = [Line(heading, "muted")] * bool(heading)
    for order in ORDERS:
        if group := [p for p in sight.loyal if p and sight.decided[p] == order]:
            lines.append(Line(f"{names(sight, group)} {order}{'s' * (len(group) == 1)}", TONES[order]))
    return Section("Outcome", (Prose((*lines, _verdict(sight))),))


def _verdict(sight: Visibility) -> Line:
    broken = {"agreement": "A split army!", "validity": f"{given_name(sight.name(0))} is disobeyed!"}
    for name, text in broken.items():
        verdict = find_property(sight.model, name).judge(sight.model, sight.run.now)
        if verdict.stated and not verdict.holds:
            return Line(text, "lie")
    return Line("The army holds.", "loyal")


def waiting(title: str, text: str, width: int = 15) -> Section:
    """A section that has nothing to show yet."""
    return Section(title, (Prose((Line(text, "muted"),)),), width)
