"""A ship in section: the source on its mast, the computers on deck, and the wire on which they compare."""

from dataclasses import dataclass

from levels.generals.arguments.diagnosis import SOURCE, Flight, FlightRecord
from levels.phrases import shown
from tui.view.draw.sketch import COMPUTER, LARGE_COMPUTER, Sketch, columns
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.plans import props

_LINES = 11
"""The height with small sprites and short wires."""


@dataclass(frozen=True)
class ShipView(Sketched, CaseView[FlightRecord]):
    @property
    def _supposed(self) -> int | None:
        """The part drawn as broken: one that was misjudged, or the first suspect after a right answer."""
        if self.verdict == "open":
            return None
        return min(self.case.answer) if self.verdict == "right" else self.case.misjudged(self.marks)

    @property
    def _design(self) -> str:
        return f"they compare what they {'heard' if self.case.agreeing else 'do'}"

    def paint(self, sketch: Sketch) -> None:
        case, part, middle = self.case, self._supposed, sketch.width // 2
        shape = LARGE_COMPUTER if sketch.height >= _LINES + 3 else COMPUTER
        spare = sketch.height - _LINES - 2 * (len(shape) - 1)
        wires = 1 + min(3, spare // 2)
        top = props.stage(sketch, sketch.height - spare + wires)
        width = min(sketch.width - 4, 19 * len(case.steering))
        xs = [middle - width // 2 + x for x in columns(width, len(case.steering))]
        sketch.centre(middle, top, f"The admiral orders {shown(case.order)}")
        self._paint_part(sketch, middle, top + 1, SOURCE, shape)
        y = top + len(shape) + 2 + wires
        flight = None if part is None else case.closest[part]
        sketch.stamp(xs[0], y - wires, "─" * (xs[-1] - xs[0]), "network")
        sketch.stamp(middle, y - wires, "┴", "network")
        for p, x in enumerate(xs):
            joint = {xs[0]: "╭", middle: "┼", xs[-1]: "╮"}.get(x, "┬")
            misled = flight and flight.told[p] != case.order
            sketch.sprite(x, y - wires, (joint, *"│" * (wires - 1)), "lie bold" if misled else "network")
        self._paint_deck(sketch, xs, y, shape, flight)
        self._paint_hull(sketch, y + len(shape) + 5, width)

    def _paint_part(self, sketch: Sketch, x: int, y: int, part: int, shape: tuple[str, ...]) -> None:
        suspects = self.case.answer if self.verdict == "right" else {self._supposed}
        sketch.sprite(x, y, shape, "lie" if part in suspects else "plain")
        if part in suspects:
            note = "or this" if part != self._supposed else "broken" if self.verdict == "right" else "if broken"
            fits, base = x + 6 + len(note) <= sketch.width, y + len(shape) - 1
            text = f"{sketch.glyphs.left} {note}" if fits else f"{note} {sketch.glyphs.right}"
            sketch.write(x + 4 if fits else x - 3 - len(text), base, text, "lie bold")
        self.target(sketch, x, y + len(shape), part)

    def _paint_deck(
        self, sketch: Sketch, xs: list[int], y: int, shape: tuple[str, ...], flight: Flight | None
    ) -> None:
        """Draw what each computer hears, the computer, and how it steers. The wire joins what they compare."""
        case, below = self.case, y + len(shape) + 2
        sketch.stamp(xs[0], y if case.agreeing else below, "━" * (xs[-1] - xs[0]), "gold")
        for p, (x, did) in enumerate(zip(xs, case.steering, strict=True)):
            sketch.centre(x, y, f" hears {shown(flight.told[p]) if flight else '?'} ")
            self._paint_part(sketch, x, y + 1, p + 1, shape)
            sketch.centre(x, below, f" {did}s ", f"{did} bold")
            if flight and flight.steering[p] != did:
                sketch.centre(x, below + 1, f"would {flight.steering[p]}", "lie bold")
            elif p + 1 in case.voted_out:
                sketch.centre(x, below + 1, "voted out", "muted")

    def _paint_hull(self, sketch: Sketch, y: int, width: int) -> None:
        middle = sketch.width // 2
        sketch.sprite(middle, y - 1, ("▀" + "█" * (width - 2) + "▀",), "muted")
        sketch.centre(middle, y - 1, f"  {self._design}  ", "gold bold")
        sketch.stamp(0, y, "~" * sketch.width, "network")

    def facts(self) -> list[str]:
        case = self.case
        computers = enumerate(zip(case.targets[1:], case.steering, strict=True), 1)
        return [
            f"The admiral orders {shown(case.order)}.",
            f"The computers hear it from {case.targets[SOURCE]}, and {self._design}.",
            *(
                f"{name} {did}s{', and is voted out' if p in case.voted_out else ''}."
                for p, (name, did) in computers
            ),
        ]
