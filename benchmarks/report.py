"""A measured figure with its target, and a timer for median run times."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from math import ceil
from statistics import median
from time import perf_counter


@dataclass(frozen=True, slots=True)
class Figure:
    """One measured figure.

    Attributes:
        what: what was measured.
        value: the result in `unit`, or None if it could not be measured; `note` then says why.
        aim: the highest value that meets the aim, in `unit`.
        unit: µs, ms, KB, MB, s, times, or what is counted.
        note: a comparison from the same run, or further details.
    """

    what: str
    value: float | None
    aim: float
    unit: str
    note: str = ""

    @property
    def verdict(self) -> str:
        """ "met", "MISSED" or "not measured"."""
        if self.value is None:
            return "not measured"
        return "met" if self.value <= self.aim else "MISSED"

    def line(self) -> str:
        """The figure as a line of the report."""
        value = "-" if self.value is None else f"{self.value:,.2f} {self.unit}"
        aim = f"aim {self.aim:g} {self.unit}"
        return f"{self.what:<46} {value:>12}   {aim:<14} {self.verdict:<12} {self.note}".rstrip()


def timed(work: Callable[[], object], times: int) -> float:
    """The median time of `work` in milliseconds. A first run, which fills caches, is not counted."""
    work()
    taken = []
    for _ in range(times):
        began = perf_counter()
        work()
        taken.append((perf_counter() - began) * 1000)
    return median(taken)


def percentile_90(what: str, values: Sequence[float], aim: float, unit: str) -> Figure:
    """The value that at least nine in ten stay within."""
    if not values:
        return Figure(what, None, aim, unit, "no such sample")
    value = sorted(values)[ceil(len(values) * 9 / 10) - 1]
    return Figure(what, value, aim, unit, f"of {len(values)}; the worst takes {round(max(values), 1)} {unit}")
