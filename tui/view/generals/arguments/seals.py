"""A last-minute letter above a line for each general and a column for each round."""

from dataclasses import dataclass

from engine.util.grammar import join_names, upper
from levels.generals.arguments.seals import NEVER, Hop, LastLetter
from levels.phrases import shown
from tui.view.draw.sketch import TENT, Sketch, columns
from tui.view.generals.arguments import CaseView, Sketched

_CAMP = 27
"""The width of a tent with its general's name and side."""


@dataclass(frozen=True)
class LastLetterView(Sketched, CaseView[LastLetter]):
    def paint(self, sketch: Sketch) -> None:
        case, wide = self.case, sketch.width >= 70
        count, left = len(case.names), _CAMP if wide else 4
        step = max(1, min(4, (sketch.height - 6) // (count - 1)))
        top = 3 + max(0, sketch.height - 4 - step * (count - 1)) // 2
        ys = [top + step * p for p in range(count)]
        xs = [left + x for x in columns(sketch.width - left, len(case.targets))]
        self._paint_letter(sketch, max(0, top - 4))
        for p, y in enumerate(ys):
            side = "lie" if p in case.traitors else "loyal"
            sketch.put(left, y, sketch.glyphs.lane_ahead * (xs[-2] + 4 - left), "line")
            if wide:
                sketch.sprite(3, y, TENT, side)
                sketch.write(7, y, case.names[p], "plain bold")
            word = ("traitor" if p in case.traitors else "loyal") if wide else case.names[p]
            sketch.write(_CAMP - 8 if wide else 0, y, word, side)
            if self.verdict != "open" and case.decisions[p]:
                sketch.centre(xs[-1], y, f"{case.decisions[p]}s", f"{case.decisions[p]} bold")
        for index, x in enumerate(xs[:-1] if wide and top > 3 else ()):
            sketch.centre(x, top - 1, f"{index + 1}: {'notes' if index else 'orders'}", "muted")
        self._paint_hops(sketch, xs, ys)
        bottom = min(sketch.height - 1, ys[-1] + 2)
        sketch.write(1, bottom, f"{case.names[case.receiver]} accepts it in round" if wide else "", "gold")
        for index, x in enumerate(xs):
            self.target(sketch, x, bottom, index, NEVER if case.targets[index] == NEVER else str(index + 1))

    def _paint_letter(self, sketch: Sketch, y: int) -> None:
        """The letter. Its seals show their owners' sides only after an answer."""
        case, g = self.case, sketch.glyphs
        parts = [(f"{shown(case.letter.order)}. Seals:", "plain bold")]
        for signer in case.letter.signers:
            side = (
                "gold" if self.verdict == "open" else "lie" if signer in case.traitors else "loyal bold chosen"
            )
            parts += [(" ", "plain"), (f"{g.bullet}{case.names[signer]}", side)]
        width = sum(len(text) for text, _ in parts)
        sketch.card(sketch.width // 2, y, width + 4, "", "plain")
        x = sketch.width // 2 - width // 2
        for text, style in parts:
            sketch.write(x, y + 1, text, style)
            x += len(text)

    def _paint_hops(self, sketch: Sketch, xs: list[int], ys: list[int]) -> None:
        case, g, last = self.case, sketch.glyphs, len(xs) - 1
        hops = case.hops if self.verdict != "open" else ()
        if last not in [hop.round for hop in hops]:
            hops = (*hops, Hop(last, case.letter.signers[-1], (case.receiver,)))
        for hop in hops:
            x, start = xs[hop.round - 1], ys[hop.sender]
            style = "gold" if self.verdict == "open" else "lie" if hop.sender in case.traitors else "loyal bold"
            ends = [ys[p] for p in hop.receivers]
            for y in range(min(start, *ends), max(start, *ends)):
                sketch.put(x, y, g.wall, style)
            sketch.put(x, start, g.bullet, style)
            for y in ends:
                sketch.put(x, y, g.down if y > start else g.up, style)
        if self.verdict != "open":
            x, note = (xs[case.hops[-1].round - 1], "accepts") if case.hops else (xs[-2], "refuses")
            sketch.write(x - len(note) - 2, ys[case.receiver], f" {note} ", "gold bold")

    def facts(self) -> list[str]:
        case, names = self.case, self.case.names
        seals = ", ".join(names[p] for p in case.letter.signers)
        facts = [
            f"Traitors: {join_names([names[p] for p in case.traitors])}.",
            f"The letter: {shown(case.letter.order)}. Its seals, in order: {seals}.",
        ]
        return facts if self.verdict == "open" else [*facts, f"{upper(case.reason)}."]
