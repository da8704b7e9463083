"""What a late day costs."""

import re
from typing import Final, NamedTuple

from engine.util.grammar import plural
from levels.course.numbers import out_of, points_text

_PENALTY: Final = re.compile(r"(\d{1,4}(?:[.,]\d+)?) ?(%|points?|)")


class Penalty(NamedTuple):
    """`unit` is "%" of the homework's maximum, or a word for points. Without one, it is points too."""

    amount: float
    unit: str

    def __str__(self) -> str:
        return f"{self.amount:g}%" if self.unit == "%" else f"{self.amount:g} {self.unit}".strip()

    def per_day(self, maximum: float) -> float:
        """In points."""
        return self.amount * (maximum / 100 if self.unit == "%" else 1)

    def in_words(self, maximum: float) -> str:
        points = self.per_day(maximum)
        text = f"{points_text(points)} {plural(points, 'point')}"
        return f"{text} ({self} of the maximum)" if self.unit == "%" else text

    def problem(self, maximum: float) -> str:
        """Why it cannot be taken as it is written; "" if it can."""
        if self.unit or 2 * self.amount <= maximum:
            return ""
        return (
            f"a late penalty of {self} would take {out_of(self.amount, maximum)} points a day: "
            f'write "{self}%", or "{self} points" if you mean that'
        )

    def remark(self, maximum: float) -> str:
        """Say how it was read, if it looks like a fraction or a percentage without its sign."""
        if self.unit or not (0 < self.amount < 1 or self.amount >= 5):
            return ""
        percent = self.amount * 100 if self.amount < 1 else self.amount
        return f"A late day costs {out_of(self.amount, maximum)} points. For a percentage, write {percent:g}%"


def read_penalty(value: object) -> Penalty:
    """Raises `ValueError`."""
    if not (found := _PENALTY.fullmatch(str(value).strip())):
        raise ValueError('must be points or a percentage of the maximum, such as 2 or "10%"')
    return Penalty(float(found[1].replace(",", ".")), found[2])
