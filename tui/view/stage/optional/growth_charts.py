"""Charts of how the message count grows with rounds, generals and traitors."""

from collections.abc import Iterable, Mapping

from engine.oracle.message_counts import KING_VARIANT, min_generals, total_messages
from tui.view.board.model import Panel
from tui.view.draw.growth import Bar, Chart, Growth

NAMES: Mapping[str, str] = {"oral-messages": "notes", "signed-messages": "seals", "phase-king": "kings"}
_ROUND_AXES = dict.fromkeys(NAMES, ("rounds of notes", 0)) | {"phase-king": ("kings", 1)}
"""What each protocol's rounds are counted in, and by how much that count exceeds the number of traitors."""

HELP = (
    "How many messages are sent, counting each order and each note as one. Each chart has its own scale and "
    "marks the current setting."
)
"""The default number of rounds per phase in Phase King."""
NEARBY_SIZES = 2
"""How many army sizes are charted on each side of the current one."""
TRAITORS, ROUNDS = 3, 4
"""The maximum number of traitors, and of relay rounds or kings, to chart."""
PREFERRED_SIZE = (34, 8)
"""The panel's preferred width and height."""


def panel(charts: Iterable[Chart]) -> Panel:
    return Panel(
        "growth", "Message count, if nobody lies", Growth(tuple(charts)), "more", HELP, plans=PREFERRED_SIZE
    )


def by_generals(protocol: str, generals: int, traitors: int, variant: int = KING_VARIANT) -> Chart:
    least = max(3, traitors + 2, generals - NEARBY_SIZES)
    bars = [
        Bar(str(size), total_messages(protocol, size, traitors, variant), size == generals)
        for size in range(min(least, generals), generals + NEARBY_SIZES + 1)
    ]
    return Chart("by generals", ("generals", "letters"), tuple(bars))


def by_rounds(protocol: str, generals: int, traitors: int, variant: int = KING_VARIANT) -> Chart:
    """Chart the message count by the number of relay rounds, or of kings."""
    unit, offset = _ROUND_AXES[protocol]
    bars = [
        Bar(str(number + offset), total_messages(protocol, generals, number, variant), number == traitors)
        for number in range(1 - offset, max(ROUNDS - offset, min(traitors, generals - 2)) + 1)
        if number <= generals - 2 or number == traitors
    ]
    return Chart(f"by {unit}", (unit, "letters"), tuple(bars))


def by_traitors(protocols: Iterable[str]) -> Chart:
    """Chart each protocol's message count in the smallest army that tolerates each number of traitors."""
    bars = [
        Bar(f"{number}: {NAMES[protocol]}", total_messages(protocol, min_generals(protocol, number), number))
        for number in range(1, TRAITORS + 1)
        for protocol in protocols
    ]
    return Chart("by traitors", ("traitors", "letters"), tuple(bars))
