"""`strategikon simulate` for a scenario file with `[clock]`. It uses the war room's clock, without a player."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from engine.model.cluster.clock import run_script
from engine.model.cluster.moment import ImpossiblePoke, Moment
from engine.model.configuration import Configuration
from engine.model.run import Run
from levels.format.clock_table import ClockTable
from levels.format.io.errors import LevelErrors
from levels.format.io.problems import Problem
from levels.format.io.toml_source import read_source
from levels.format.scenario_file import ScenarioFile
from levels.stage.agents import unused_lines
from levels.stage.playable import spent
from levels.war_room.cluster import MARK, ClusterGame
from levels.war_room.setting import setting_of_file
from tui.cli.commands.run_report import Record, message_counts, record

MAX_TIMED_OPTIONS: Final = 5_000_000
"""The limit on the total number of options in a run. Five Raft servers stay below it for 15 minutes."""


def timed_report(path: str, file: ScenarioFile, table: ClockTable) -> tuple[Record, Run[Configuration]]:
    """The report, and the last piece of the run. Raises `LevelErrors` if a script does not match the run."""
    messages, costs, options = Counter[str](), Counter[str](), 0
    unused: dict[object, Problem] | None = None
    for moment, run in _pieces(path, table):
        messages.update({kind: number for kind, number in message_counts(run).items() if kind != "by_round"})
        costs.update(spent(run))
        options += sum(len(choice.options) for choice in run.choices)
        # A traitor's line is a mistake if no piece uses it. The problem with the longer path is more precise.
        here = [p.below(("cast", who)) for who, entry in file.cast.items() for p in unused_lines(entry, run)]
        earlier = {p.path[:4]: p for p in here} if unused is None else unused
        unused = {
            p.path[:4]: max(earlier[p.path[:4]], p, key=lambda each: len(each.path))
            for p in here
            if p.path[:4] in earlier
        }
        if moment.violations or options > MAX_TIMED_OPTIONS:
            break
    found = record(path, file.scenario.protocol, run)
    found.pop("stopped", None)
    found["messages"] |= messages
    found["spent"] |= +costs
    found["seconds"] = moment.time / 1_000
    if moment.violations:
        found["stopped"] = f"when {moment.violations[0].name} was violated"
    elif moment.time < table.end:
        found["stopped"] = f"after {run.now.steps:,} steps, at the limit for one run"
    elif unused:
        raise LevelErrors(read_source(path).errors(list(unused.values())))
    return found, run


def _pieces(path: str, table: ClockTable) -> Iterator[tuple[Moment, Run[Configuration]]]:
    """The run in short pieces, each with its last moment. A whole `Run` would need too much memory."""

    def refuse(cue: int, wrong: ImpossiblePoke) -> None:
        place = table.order[cue]
        message = f"this poke is impossible at {table.script[place].at:,} ms. {wrong}"
        problem = Problem(("clock", "script", place, "do"), message)
        raise LevelErrors(read_source(path).errors([problem]))

    setting = setting_of_file(path)
    game = ClusterGame(replace(setting, plays={o: who for o, who in setting.plays.items() if who != "you"}))
    run: Run[Configuration] = Run(game.model)
    clock = replace(game.clock, on_pick=lambda option: run.extend(option))
    moment = clock.start()
    for time in (*range(MARK, table.end, MARK), table.end):
        if not moment.violations:
            moment = run_script(clock, moment, time, game.script, refuse)
        yield moment, run
        run = Run.resumed(game.model, moment.now)
