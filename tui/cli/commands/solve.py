"""`strategikon solve`: asks the oracle whether the goals of levels and scenario files can be reached."""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace
from typing import Any, TextIO

from engine.model.machine import Timing
from engine.model.properties import find_property
from engine.model.transitions import Model
from engine.oracle.search import LEAST_COST
from engine.oracle.simulate import SIMULATION
from engine.util.grammar import amount
from levels.format import campaign
from levels.format.io.errors import LevelErrors, file_error, whole_file_error
from levels.format.io.problems import Problem
from levels.format.io.sanitize import clean
from levels.format.level import Stage
from levels.format.load import is_scenario, level_in
from levels.format.scenario_file import ScenarioFile, scenario_in
from levels.format.stage_tables import Player
from levels.stage.advice.solver import solve_within_limits
from levels.stage.playable import PlayableStage, measure_problem, measures_of
from levels.stage.solution import Solution
from tui.cli.commands.output import print_errors, print_json
from tui.cli.commands.packed_files import levels_to_solve, read_level_source
from tui.cli.progress import show_progress


def stage_of(file: ScenarioFile) -> PlayableStage:
    """Turn a scenario file into a stage for the oracle.

    The player controls every source of faults that has no agent in `[cast]`. Signatures are symbolic, because a
    search needs many of them. Raises `LevelErrors` if there is no goal or no source of faults.
    """
    scenario = file.scenario
    if file.goal is None:
        raise file_error(file.file, "there is nothing to solve: a [goal] table is missing")
    traitors = tuple(p for p in scenario.traitors if f"traitor:{p}" not in file.cast)
    owners = {f"traitor:{p}" for p in traitors}
    if scenario.models_message_loss or (
        "network" not in file.cast and (scenario.captures or scenario.network.can_tamper)
    ):
        owners.add("network")
    scheduled = scenario.machine.timing is Timing.ASYNC or scenario.crashes > 0
    if scheduled and "scheduler" not in file.cast:
        owners.add("scheduler")
    if not owners:
        raise file_error(
            file.file, "there is nothing to solve: nobody in this scenario is free to cause faults"
        )
    if scenario.models_message_loss:
        player = Player(role="city")
    else:
        player = Player(role="traitor", seats=traitors) if traitors else Player(role="scheduler")
    cast = {owner: entry for owner, entry in file.cast.items() if owner != "traitor" and owner not in owners}
    stage = Stage.model_construct(
        scenario=scenario.symbolic,
        player=player,
        goal=file.goal,
        cast=cast,
        task=None,
        claim=None,
        reference=None,
    )
    playing = PlayableStage(stage)
    playing.owners = frozenset(owners)
    return playing


def stages_of(name: str) -> Iterator[tuple[PlayableStage, int]]:
    """Yield the stages of a level or scenario, numbered from 1. Raise `LevelErrors` for an invalid file."""
    pack = campaign.shipped()
    if pack.has(name):
        yield from ((PlayableStage(stage), number) for number, stage in enumerate(pack.level(name).stages, 1))
        return
    source = read_level_source(campaign.file_of(name))
    if is_scenario(source):
        file = scenario_in(source)
        if file.clock is not None:
            message = "solve searches all schedules, not the clock's: remove [clock], or use simulate"
            raise LevelErrors(source.errors([Problem(("clock",), message, key=True)]))
        stages = [stage_of(file)]
    else:
        stages = [PlayableStage(stage) for stage in level_in(source).stages]
    staged = "stage" in source.data
    problems = [
        problem.below(("stage", i) if staged else ())
        for i, playing in enumerate(stages)
        if (problem := measure_problem(playing)) is not None
    ]
    if problems:
        raise LevelErrors(source.errors(problems))
    yield from zip(stages, range(1, len(stages) + 1), strict=True)


def solve_stage(playing: PlayableStage, seconds: float, states: int | None) -> tuple[Solution, float]:
    """Solve a stage within the limits, and return the solution and the seconds taken.

    If the goal has no `measure`, par uses the default measure of the player's role. The verdict is computed
    first, because it is often tractable when par is not.
    """
    solution, taken = solve_within_limits(playing, seconds, states, simulate=True)
    goal = playing.stage.goal
    if "measure" in goal.model_fields_set or not isinstance(playing.model, Model):
        return solution, taken
    default_measure = next(iter(measures_of(playing.model, playing.owners)), None)
    simulated = solution.because.rule == SIMULATION
    if default_measure is None or simulated or solution.verdict not in ("winnable", "impossible"):
        return solution, taken
    if solution.verdict == "impossible":
        return replace(solution, measure=default_measure), taken
    counting = copy(playing)
    counting.stage = playing.stage.model_copy(
        update={"goal": goal.model_copy(update={"measure": default_measure})}
    )
    remaining = max(0.0, seconds - taken)
    liveness = (
        playing.model.machine.timing is Timing.ASYNC
        and find_property(playing.model, goal.name).kind == "eventually"
    )
    if liveness and solution.because.rule != LEAST_COST:
        # Finding par means searching whole schedules, which rarely finishes. Don't delay the verdict for it.
        remaining /= 10
    with_par, more = solve_within_limits(counting, remaining, states)
    if with_par.verdict == "winnable":
        return with_par, taken + more
    limit = with_par.because.limit
    why = f": its search ran out of {limit}" if limit else ""
    because = replace(solution.because, text=f"{solution.because.text} Par is not known{why}.", limit=limit)
    return replace(solution, because=because), taken + more


def record(file: str, number: int, solution: Solution, seconds: float) -> dict[str, Any]:
    because: dict[str, Any] = {"rule": solution.because.rule, "text": solution.because.text}
    if solution.because.limit is not None:
        because["limit"] = solution.because.limit
    if solution.because.probability is not None:
        because["probability"] = float(solution.because.probability)
    return {
        "file": clean(file),
        "stage": number,
        "verdict": solution.verdict,
        "measure": solution.measure,
        "par": solution.par,
        "line": [
            {"owner": p.owner, "subject": p.subject, "pick": p.pick, "cost": p.cost} for p in solution.line
        ],
        "because": because,
        "states": solution.states,
        "seconds": round(seconds, 6),
    }


def text(file: str, number: int, solution: Solution) -> str:
    par = f", par {amount(solution.par, solution.measure)}" if solution.par is not None else ""
    lines = [f"{clean(file)}, stage {number}: {solution.verdict}{par}", f"  {solution.because.text}"]
    lines += [f"  {pick.subject}: {pick.pick}" for pick in solution.line]
    lines += [f"  {line}" for line in solution.proof if line != solution.because.text]
    return "\n".join(lines)


def _how_to_claim(playing: PlayableStage, solution: Solution) -> Iterator[str]:
    """What the game asks of a player whose goal is impossible."""
    if solution.verdict == "impossible" and (claim := playing.stage.claim):
        if claim.shown:
            yield "  To win, try your best plan, and then claim that it is impossible."
        else:
            proof = "answer the cases that follow" if claim.play else "give the number"
            yield f"  To win, claim that it is impossible, and {proof}."


def solve_files(
    names: Sequence[str],
    *,
    as_json: bool = False,
    seconds: float = 30.0,
    states: int | None = None,
    out: TextIO,
    err: TextIO,
) -> int:
    """Print the oracle's answer for each stage of levels, scenarios or folders. Returns 1 for "unknown"."""
    code = 0
    for name in names:
        try:
            plays = ((file, *play) for file in levels_to_solve(name) for play in stages_of(file))
            for file, playing, number in plays:
                show_progress(f"Solving stage {number} of {clean(file)}...")
                solution, taken = solve_stage(playing, seconds, states)
                if solution.verdict == "unknown":
                    code = max(code, 1)
                if as_json:
                    print_json(record(file, number, solution, taken), out)
                else:
                    print(text(file, number, solution), *_how_to_claim(playing, solution), sep="\n", file=out)
        except (LevelErrors, ValueError) as error:
            code = 2
            errors = error.errors if isinstance(error, LevelErrors) else (whole_file_error(name, str(error)),)
            print_errors(errors, as_json, out, err)
    return code
