"""The Outcome panel: what the loyal lieutenants do at dawn."""

from typing import Final

from engine.orders import ATTACK, ORDERS, RETREAT
from engine.properties import find_property
from levels.given_names import given_name
from tui.view._frame.description import Pane
from tui.view._frame.generals.messages import names
from tui.view.boards.visibility import Visibility
from tui.view.panels.drawing import Line
from tui.view.panels.lines import Tone
from tui.view.panels.prose import Prose

TONES: Final[dict[str, Tone]] = {ATTACK: "attack", RETREAT: "retreat"}


def pane(sight: Visibility, heading: str = "") -> Pane:
    """The Outcome panel of a finished run: the decisions, and whether they break agreement or validity."""
    lines = [Line(heading, "muted")] if heading else []
    for order in ORDERS:
        if group := [p for p in sight.loyal if p and sight.decided[p] == order]:
            lines.append(Line(f"{names(sight, group)} {order}{'' if group[1:] else 's'}", TONES[order]))
    return Pane("Outcome", (Prose((*lines, _verdict(sight))),))


def _verdict(sight: Visibility) -> Line:
    broken = {"agreement": "A split army!", "validity": f"{given_name(sight.name(0))} is disobeyed!"}
    for name, text in broken.items():
        verdict = find_property(sight.model, name).judge(sight.model, sight.run.now)
        if verdict.stated and not verdict.holds:
            return Line(text, "lie")
    return Line("The loyal agree.", "loyal")
