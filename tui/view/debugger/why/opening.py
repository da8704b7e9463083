"""Chooses the findings with which a long explanation opens."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from levels.explain.why.answers import Answer


def opening_of(answer: Answer, heights: Sequence[int], room: int, is_violation: bool) -> list[int]:
    """The indices of the findings that fit in `room` lines, in their order.

    The first is always among them. In a violation, so is the one about the last step, and the cut is made
    between the two, sparing the turning point. A stall has no such step, and keeps its beginning.
    """
    findings, order = answer.findings, list(range(len(heights)))
    kept = {0}
    if is_violation:
        last = max(order, key=lambda at: (not findings[at].depth, findings[at].step, at))
        turning = [at for at in order if findings[at].step == answer.step]
        details = (each for at in (*turning, last) for each in _details(answer, at))
        kept, order = {0, last}, [*order[1:3], *turning, *details, *order[last::-1], *order[last:]]
    for at in order:
        heading = next((each for each in range(at, -1, -1) if findings[each].depth < findings[at].depth), at)
        if sum(heights[each] for each in {*kept, at, heading}) <= room:
            kept |= {at, heading}
        elif not is_violation:
            if 1 < heading == at - 1:  # It would introduce nothing.
                kept.remove(heading)
            break
    return sorted(kept)


def _details(answer: Answer, at: int) -> Iterator[int]:
    """The indices of the indented findings that follow one."""
    return takewhile(lambda each: answer.findings[each].depth, range(at + 1, len(answer.findings)))


def first_link(answer: Answer, opening: Sequence[int]) -> int:
    """The number of the first link in these findings; 0 if they have none."""
    counts = [sum(bool(part.question) for part in each.parts) for each in answer.findings]
    return next((sum(counts[:at]) + 1 for at in opening if counts[at]), 0)
