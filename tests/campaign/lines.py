"""Lists every way in which a stage can end."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from engine.model.run import Run
from levels.generals.tasks.day import FaultInjectionTask
from levels.generals.tasks.plan import Plan
from levels.stage.playable import PlayableStage


@dataclass(frozen=True)
class End:
    """`moves` are the player's labels that differ from honest play, or all the settings of a plan."""

    won: bool
    why: str
    moves: tuple[str, ...]
    run: Run[Any] | None = None


def ends(playing: PlayableStage, *, most: int | None = None, silence: bool = True) -> Iterator[End]:
    """All ends of a stage, or those with at `most` so many moves. A plan that fails does not end its stage."""
    model = playing.model
    if isinstance(model, Plan):
        for _, picks in model.settings:
            if (found := model.outcome(picks)).holds:
                yield End(True, found.why, model.setting(picks).labels, found.run)
        return
    if isinstance(model, FaultInjectionTask):
        for mishaps in model._solver.fault_sets(model.initial()):
            yield End(*model.reached(mishaps), tuple(m.kind for m in mishaps), model.day(mishaps).run)
        return
    stack = [(playing.begin(), ())]
    while stack:
        run, moves = stack.pop()
        choice = run.pending
        if choice is None or playing.is_settled(run):
            judged = playing.judge(run)
            yield End(bool(judged.reached), judged.why, moves, run)
            continue
        for pick, option in enumerate(choice.options):
            if pick == choice.honest:
                stack.append((playing.settle(run.then(pick)), moves))
            elif len(moves) != most and (silence or option.label != "silence"):
                stack.append((playing.settle(run.then(pick)), (*moves, option.label)))
