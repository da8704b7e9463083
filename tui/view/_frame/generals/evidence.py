"""Votes and Outcome as the tents of a ring have them. This works for any protocol, and in any round."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from tui.view._frame.description import Pane, waiting
from tui.view._frame.generals.outcome import TONES
from tui.view.panels.body import Body, RenderContext
from tui.view.panels.drawing import Drawing, Line
from tui.view.panels.lines import plain, width_of
from tui.view.panels.prose import Prose
from tui.view.scenes.ring.picture import Tent
from tui.view.scenes.ring.scene import Ring
from tui.view.scenes.ring.vote_table import VoteTable

_TABLE_ROWS = 9
_EVIDENCE_WIDTH = 26


@dataclass(frozen=True)
class _Table(Body):
    table: VoteTable

    def draw(self, room: RenderContext) -> Drawing:
        return Drawing(self.table.lines((), _TABLE_ROWS))

    def text(self) -> Sequence[str]:
        return [plain(each) for each in self.table.lines((), _TABLE_ROWS)]


def votes(ring: Ring) -> Pane:
    checks = Prose(tuple(Line(line, "gold") for each in ring.tents for line in each.cross_check.splitlines()))
    if ring.votes:
        return Pane(
            "Votes", (_Table(ring.votes), checks), max(map(width_of, ring.votes.lines((), _TABLE_ROWS)))
        )
    if lines := tuple(line for each in ring.tents for line in _evidence(each)):
        return Pane("Votes", (Prose(lines), checks), _EVIDENCE_WIDTH)
    return waiting("Votes", "None counted yet.")


def _evidence(tent: Tent) -> Iterator[Line]:
    if tent.evidence:
        yield Line(f"{tent.name}: {'; '.join(each[0] for each in tent.evidence)}")


def outcome(ring: Ring) -> Pane:
    """What each general does or would do. Those who do the same share a line."""
    groups: dict[tuple[str, str], list[str]] = {}
    for tent in (each for each in ring.tents if each.order and each.captions and not each.rank):
        groups.setdefault((tent.captions[0][-1], tent.order), []).append(tent.name)
    lines = [
        Line(f"{deed}: {' '.join(names)}", TONES.get(order, "plain")) for (deed, order), names in groups.items()
    ]
    if ring.forecast:
        lines = [Line(ring.forecast)]
    lines += [Line(ring.clock, "muted")] if ring.clock else []
    return Pane("Outcome", (Prose(tuple(lines)),)) if lines else waiting("Outcome", "Nobody has decided yet.")
