"""Remote calls, one to a row: the request travels to its account, and the receipt travels on to the clerk."""

from dataclasses import dataclass

from levels.generals.arguments.idempotency import Call, Calls
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.exhibits.valley import HOUSE, TOWER
from tui.view.generals.plans import props

_WIDTH = 76
_NAMES = 30
"""The width of the column of requests."""
_HEADER = 4


@dataclass(frozen=True)
class CallsView(Sketched, CaseView[Calls]):
    def paint(self, sketch: Sketch) -> None:
        calls, width = self.case.calls, min(_WIDTH, sketch.width)
        gap = max(1, min(3, (sketch.height - _HEADER) // len(calls)))
        top, left = props.stage(sketch, _HEADER + gap * len(calls)), (sketch.width - width) // 2
        road = (width - _NAMES - 6) // 2
        bank = left + _NAMES + road + 3
        for x, sprite, name in ((left + 14, HOUSE, "the clerk asks"), (bank, TOWER, "gold in the bank")):
            sketch.sprite_on(x, top + 2, sprite, "plain")
            sketch.centre(x, top + 3, name, "muted")
        for index, call in enumerate(calls):
            y = top + _HEADER + gap * index
            self.target(sketch, left + 3 + len(call.request) // 2 + 1, y, index)
            if self.verdict != "open":
                sketch.centre(bank, y + (gap > 1), _result(call), "lie bold" if call.harmful else "loyal")
                if gap == 1:
                    continue
            sketch.centre(bank, y, f"▐{call.balances[0]}▌", "gold bold")
            _letter(sketch, left + _NAMES, y, road, "request", call)
            if call.lost == "receipt":
                _letter(sketch, bank + 3, y, road, "receipt", call)

    def facts(self) -> list[str]:
        facts = []
        for call in self.case.calls:
            facts.append(f"“{call.request}”: balance {call.balances[0]}, and the {call.lost} is lost.")
            if self.verdict != "open":
                facts.append(f"It is {_result(call)}.")
        return facts


def _letter(sketch: Sketch, x: int, y: int, length: int, letter: str, call: Call) -> None:
    """Draw the path of a letter, which ends in a cross if it is lost."""
    glyphs = sketch.glyphs
    if letter != call.lost:
        sketch.put(x, y, glyphs.road * (length - 1) + glyphs.right, "network")
        return
    sketch.put(x, y, glyphs.road * 3, "network")
    sketch.write(x + min(3, length - 14), y, f"{glyphs.cross} {letter} lost", "lie")


def _result(call: Call) -> str:
    _, *after = call.balances
    times = "twice" if after[1:] else "once"
    return f"done {times}: {', then '.join(map(str, after))}"
