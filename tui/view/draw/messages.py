"""What the map and the timeline share: their messages as plain text, and the legend for lies."""

from collections.abc import Iterable, Sequence
from typing import Final

from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine

OPEN: Final = ("draft", "gate")
"""The states of messages that the player can still change: not yet sent, or at the city's gate."""

_FATES = {"captured": ", captured", "silent": ", silent", "draft": ", not yet sent", "gate": ", at the gate"}


def dagger_legend(traitors: bool, lies: bool, glyphs: Glyphs) -> InkLine:
    """What the dagger means in a drawing; empty if it has none."""
    meaning = ", or ".join((["traitor"] if traitors else []) + (["a lie"] if lies else []))
    return ((glyphs.dagger, "lie"), (f" {meaning}", "muted")) if meaning else ()


def message_lines(messages: Iterable[tuple[int, int, str, str, bool]], names: Sequence[str]) -> list[str]:
    """Format (sender, receiver, content, state, is a lie) tuples. Generals are indices into `names`."""
    groups: dict[tuple[int, str, str, bool], list[str]] = {}
    for sender, receiver, says, state, lie in messages:
        groups.setdefault((sender, says, state, lie), []).append(names[receiver])
    return [
        f"{names[sender]} to {', '.join(receivers)}: {says or 'a letter'}{_FATES.get(state, '')}"
        f"{', a lie' if lie else ''}"
        for (sender, says, state, lie), receivers in groups.items()
    ]
