"""`make bench`: prints each figure as it is measured. Missed targets are marked, but do not fail the run."""

import os
import sys
from pathlib import Path

from benchmarks import (
    blank_pages,
    board,
    cards,
    challenges,
    check,
    chronicle,
    class_report,
    cluster,
    course,
    everyday,
    frame,
    fresh_clone,
    grading,
    handlers,
    large_army,
    late_replies,
    long_games,
    matches,
    misses,
    openings,
    oracle_design,
    oracle_levels,
    oracle_lies,
    oracle_roads,
    oracle_seals,
    oracle_search,
    oracle_valency,
    oracle_worlds,
    oral,
    page,
    page_verdicts,
    phones,
    rafts,
    reopening,
    screens,
    senate,
    siege,
    sizes,
    solutions,
    stalls,
    standing_orders,
    waits,
    why,
)
from benchmarks.compare import compared

PARTS = {
    "everyday": (everyday,),
    "engine": (matches,),
    "oracle": (
        oracle_lies,
        oracle_seals,
        oracle_roads,
        oracle_valency,
        oracle_worlds,
        oracle_search,
        oracle_design,
        oracle_levels,
    ),
    "standing-orders": (standing_orders,),
    "blank-pages": (blank_pages,),
    "solutions": (solutions,),
    "chronicle": (chronicle,),
    "senate": (senate,),
    "stalls": (stalls,),
    "misses": (misses,),
    "late-replies": (late_replies,),
    "sizes": (sizes,),
    "openings": (openings,),
    "handlers": (handlers,),
    "challenges": (challenges,),
    "waits": (waits,),
    "fresh-clone": (fresh_clone,),
    "reopening": (reopening,),
    "check": (check,),
    "grading": (grading,),
    "class-report": (class_report,),
    "course": (course,),
    "oral": (oral,),
    "rafts": (rafts,),
    "screens": (large_army, screens),
    "cluster": (cluster,),
    "board": (board,),
    "cards": (cards,),
    "frame": (frame,),
    "siege": (siege,),
    "why": (why,),
    "long-games": (long_games,),
    "phones": (phones,),
    "page": (page,),
    "page-verdicts": (page_verdicts,),
}


def main() -> int:
    """Measure all parts, or those named on the command line. `BASELINE` is a checkout to compare with."""
    wanted, baseline = sys.argv[1:] or PARTS, os.environ.get("BASELINE")
    for name in wanted:
        for part in PARTS[name]:
            figures = (
                compared(part.__name__, Path(baseline).expanduser().resolve()) if baseline else part.figures()
            )
            for figure in figures:
                print(figure.line(), flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
