"""Chooses the findings with which a long explanation opens."""

from collections.abc import Sequence
from itertools import takewhile

from levels.page.explain._why.answers import Answer


def opening_of(answer: Answer, heights: Sequence[int], room: int, is_violation: bool) -> list[int]:
    """The indices of the findings that fit in `room` lines, in their order.

    The first is always among them. In a violation, so is the one about the last step, and the cut is made
    between the two, sparing the turning point. A stall has no such step, and keeps its beginning.
    """
    findings, order = answer.findings, list(range(len(heights)))
    kept = {0}
    if is_violation:
        last = max(order, key=lambda at: (not findings[at].depth, findings[at].step, at))
        details = takewhile(lambda at: findings[at].depth, order[last + 1 :])
        turning = (at for at in order if findings[at].step == answer.step)
        kept, order = {0, last}, [*order[1:3], *turning, *details, *order[last::-1], *order[last:]]
    for at in order:
        heading = next((each for each in range(at, -1, -1) if findings[each].depth < findings[at].depth), at)
        if sum(heights[each] for each in {*kept, at, heading}) <= room:
            kept |= {at, heading}
        elif not is_violation:
            break
    return sorted(kept)


def first_link(answer: Answer, opening: Sequence[int]) -> int:
    """The number of the first link in these findings; 0 if they have none."""
    counts = [sum(bool(part.question) for part in each.parts) for each in answer.findings]
    return next((sum(counts[:at]) + 1 for at in opening if counts[at]), 0)
