"""The spy's copies of the letters, cut into strips, and below them the letter that the marked strips make."""

from dataclasses import dataclass

from levels.generals.arguments.splicing import PARTS, CopiedLetter, SplicingCase, Strip
from tui.view.draw.sketch import Sketch
from tui.view.generals.arguments import CaseView, Sketched
from tui.view.generals.plans import props

_WIDTH = 76
_DAY, _EFFECT = 10, 22
"""The widths of the columns beside the strips."""
_CARD = 3


@dataclass(frozen=True)
class LettersView(Sketched, CaseView[SplicingCase]):
    def paint(self, sketch: Sketch) -> None:
        letters, width = self.case.letters, min(_WIDTH, sketch.width)
        gap = max(1, min(3, (sketch.height - _CARD - 1) // len(letters)))
        top, left = props.stage(sketch, gap * len(letters) + _CARD + 1), (sketch.width - width) // 2
        pitch = (width - _DAY - _EFFECT) // len(PARTS)
        xs = [left + _DAY + pitch * column + pitch // 2 for column in range(len(PARTS))]
        right, bottom = left + width - _EFFECT + 1, top + 1 + gap * len(letters)
        sketch.centre(xs[1], top, f"Caesar's letters, with his seals {sketch.glyphs.bullet}", "muted")
        sketch.write(right, top, "what the army did", "muted")
        for row, letter in enumerate(letters):
            y = top + 1 + gap * row
            sketch.write(left, y, letter.day, "plain" if letter.effect else "gold bold")
            for column, (x, strip) in enumerate(zip(xs, letter.strips, strict=True)):
                self.target(sketch, x, y, row * len(PARTS) + column, f"{strip.cipher} {sketch.glyphs.bullet}")
                if self.verdict == "right" and gap > 1:
                    sketch.centre(x, y + 1, strip.word, "muted")
            sketch.write(
                right, y, letter.effect or "nothing: you have it", "plain" if letter.effect else "gold"
            )
        marked = self.case.marked(self.marks)
        style = {"open": "line", "wrong": "lie", "right": "loyal"}[self.verdict]
        sketch.write(left, bottom + 1, "You send", "plain bold")
        for x, first in zip(xs, letters[0].strips, strict=True):
            strips = [strip for strip in marked if strip.part == first.part]
            sketch.card(
                x, bottom, pitch - 1, "too many" if strips[1:] else "".join(map(self._text, strips)), style
            )

    def _text(self, strip: Strip) -> str:
        """A marked strip is decrypted once the letter is delivered."""
        return strip.word if self.verdict != "open" and self.case.is_letter(self.marks) else strip.cipher

    def facts(self) -> list[str]:
        return [f"{letter.day}: {_ciphers(letter)}. {_effect(letter)}" for letter in self.case.letters]


def _ciphers(letter: CopiedLetter) -> str:
    return ", ".join(strip.cipher for strip in letter.strips)


def _effect(letter: CopiedLetter) -> str:
    return f"What the army did: {letter.effect}." if letter.effect else "This is today's letter."
