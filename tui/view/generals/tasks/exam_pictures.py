"""A small picture for each kind of exam question. It shows the cast, and leaves the data to the table."""

from collections.abc import Sequence

from levels.generals.exam_paper.question import Cast
from levels.generals.exam_paper.questions.the_account import Payment
from levels.generals.exam_paper.questions.the_address import Relocation
from levels.generals.exam_paper.questions.the_fall import CrashRun
from levels.generals.exam_paper.questions.the_fallacy import FaultyRun
from levels.generals.exam_paper.questions.the_false_row import LIEUTENANTS, FalseRow
from levels.generals.exam_paper.questions.the_least_army import ArmyFacts
from levels.generals.exam_paper.questions.the_letter import NAMES, LetterPlan
from levels.generals.exam_paper.questions.the_office import OfficeFacts
from levels.generals.exam_paper.questions.the_readers import ReadingOrders
from levels.generals.exam_paper.questions.the_suspects import Suspects
from levels.generals.exam_paper.questions.the_tally import TallyFacts
from levels.generals.exam_paper.questions.the_words import MessageCount
from tui.view.board.pixels import portrait
from tui.view.draw.sketch import Sketch

WIDTH, HEIGHT = 36, 6
COMPLETE = (ReadingOrders,)
"""The facts whose picture has all the data, and replaces the table."""
_LEFT, _MIDDLE, _RIGHT = 5, 17, 29


def paint(sketch: Sketch, facts: object) -> None:
    match facts:
        case TallyFacts(who, votes) | Suspects(who, votes):
            _inbox(sketch, who, ["C", *(f"L{p}" for p in range(1, len(votes) + 1) if p != who)])
        case FalseRow(who=who):
            _inbox(sketch, who, [f"L{p}" for p in LIEUTENANTS if p != who])
        case FaultyRun(generals=generals) | MessageCount(generals=generals):
            sketch.camp(_MIDDLE, 0, "C", "gold")
            for p, x in enumerate(_column_centres(generals - 1), 1):
                sketch.camp(x, 4, f"L{p}")
                _messenger(sketch, x, 2, 3)
        case Cast(head, others, traitors):
            sketch.camp(_MIDDLE, 0, head, "lie" if head in traitors else "gold")
            for name, x in zip(others, _column_centres(len(others)), strict=True):
                sketch.camp(x, 4, name, "lie" if name in traitors else "plain")
                _messenger(sketch, x, 2, 3)
        case CrashRun(who=who, heard=heard):
            sketch.camp(_MIDDLE, 0, f"G{who + 1}", "lie")
            for p, x in zip(facts.others, _column_centres(len(facts.others)), strict=True):
                sketch.camp(x, 4, f"G{p + 1}")
                _messenger(sketch, x, 2, 3)
                sketch.label(x, 3, *((sketch.glyphs.down, "network") if p in heard else ("× lost", "lie")))
        case ArmyFacts(liars=liars):
            sketch.city(_MIDDLE, 0)
            camps = [("liar", "lie")] * liars + [("loyal", "loyal")] * 2 + [("more?", "muted")]
            for x, (name, tone) in zip(_column_centres(len(camps)), camps, strict=True):
                sketch.camp(x, 4, name, tone)
        case LetterPlan():
            sketch.city(_MIDDLE, 0)
            for side, x in enumerate((_LEFT, _RIGHT)):
                sketch.camp(x, 1, NAMES[side])
                sketch.road(_LEFT, 4 + side, _RIGHT, 4 + side)
                sketch.label(_MIDDLE, 4 + side, " ← letters " if side else " letters → ", "gold")
        case Payment():
            portrait(sketch, _LEFT, 1, "treasury", "gold")
            portrait(sketch, _RIGHT, 1, "clerk")
            sketch.card(_MIDDLE, 0, 13, "pay 10 →", "network")
            sketch.card(_MIDDLE, 3, 13, "← receipt", "network")
        case Relocation():
            portrait(sketch, _MIDDLE, 0, "directory", "gold")
            sketch.camp(_LEFT, 4, "old camp", "muted")
            sketch.camp(_RIGHT, 4, "new camp")
            sketch.road(_LEFT + 2, 4, _RIGHT - 2, 4)
            sketch.label(_MIDDLE, 4, " moves → ")
        case ReadingOrders(first, second):
            for y, name, read in ((0, "Dora", first), (3, "Emil", second)):
                portrait(sketch, 3, y, name)
                for at, letter in enumerate(read):
                    sketch.card(11 + 6 * at, y, 6, letter, "gold" if letter.startswith("A") else "network")
        case OfficeFacts(services=services):
            for x in _column_centres(len(services)):
                portrait(sketch, x, 0, "")
                sketch.card(x, 2, 7, "?", "gold")


def _column_centres(count: int) -> list[int]:
    return [_MIDDLE + (WIDTH // count) * (2 * at + 1 - count) // 2 for at in range(count)]


def _messenger(sketch: Sketch, x: int, inner: int, outer: int) -> None:
    """Draw two dots between the middle camp and the one at `x`."""
    for y, share in ((inner, 0.4), (outer, 0.8)):
        sketch.label(_MIDDLE + round((x - _MIDDLE) * share), y, sketch.glyphs.road, "network")


def _inbox(sketch: Sketch, reader: int, senders: Sequence[str]) -> None:
    sketch.camp(_MIDDLE, 4, f"L{reader}", "gold")
    for x, sender in zip(_column_centres(len(senders)), senders, strict=True):
        sketch.camp(x, 0, sender)
        _messenger(sketch, x, 3, 2)
