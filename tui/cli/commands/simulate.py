"""`strategikon simulate`: runs scenario files and reports the results."""

import os
from collections.abc import Iterator, Sequence
from typing import Final, TextIO

from engine.model.agents import Seeded, agent_for
from engine.model.configuration import Configuration, Owner
from engine.model.machine import Timing
from engine.model.play_out import with_script
from engine.model.run import Run
from engine.model.scripted_agents import Script, ScriptError
from levels.format.build_model import build
from levels.format.campaign import file_of
from levels.format.io.errors import LevelErrors
from levels.format.io.problems import Problem
from levels.format.io.toml_source import read_source
from levels.format.scenario_file import ScenarioFile, read_scenario
from levels.stage.agents import agents, nature_seed, unused_lines
from tui.cli.commands.output import print_json
from tui.cli.commands.run_report import Record, record, report_text
from tui.cli.progress import counted

MAX_STEPS: Final = 10_000
"""The step limit for an asynchronous run."""

MAX_OPTIONS: Final = 1_500_000
"""The limit on the total number of options in an asynchronous run.

Each scheduler step is slow when thousands of messages are in transit.
"""


def simulate(path: str | os.PathLike[str]) -> Record:
    """Run a scenario file, and return the JSON object that `--json` prints; see `docs/reference/scenarios.md`.

    The keys of `decisions` are process numbers as text. `messages.packets` counts one packet per sender,
    receiver and round. `vectors` (interactive consistency only) has each loyal general's orders, by number.
    Raises `LevelErrors` if the file is invalid, or its scripts do not match the run.
    """
    return _report(path)[0]


def _report(path: str | os.PathLike[str]) -> tuple[Record, Run[Configuration]]:
    file = _read(path)
    if file.clock is not None:
        from tui.cli.commands.simulate_clock import timed_report

        return timed_report(os.fspath(path), file, file.clock)
    run = _run(path, file)
    return record(os.fspath(path), file.scenario.protocol, run), run


def _read(path: str | os.PathLike[str]) -> ScenarioFile:
    file = read_scenario(path)
    if problems := list(_script_problems(file)):
        raise located_errors(path, problems)
    return file


def _run(path: str | os.PathLike[str], file: ScenarioFile) -> Run[Configuration]:
    cast = {
        "nature": Seeded(nature_seed(file.cast, file.scenario.seed)),
        **agents(file.cast, file.scenario.seed, file.scenario.traitors),
    }
    model = with_script(build(file.scenario, cast=file.cast), cast)
    run: Run[Configuration] = Run(model)
    option_count, asynchronous = 0, model.machine.timing is Timing.ASYNC
    while (choice := run.pending) is not None and run.now.steps < MAX_STEPS:
        option_count += len(choice.options)
        if asynchronous and option_count > MAX_OPTIONS:
            break
        try:
            run.extend(agent_for(cast, choice.owner).pick(run, choice))
        except ScriptError as error:
            raise located_errors(
                path, [Problem(("cast", _cast_key(file, choice.owner)), str(error), key=True)]
            ) from None
    for owner, agent in cast.items():
        try:
            if isinstance(agent, Script):
                agent.finish(run)
        except ScriptError as error:
            raise located_errors(path, [Problem(("cast", owner), str(error), key=True)]) from None
    unused = [
        problem.below(("cast", owner))
        for owner, entry in file.cast.items()
        for problem in unused_lines(entry, run)
    ]
    if unused:
        raise located_errors(path, unused)
    return run


def _cast_key(file: ScenarioFile, owner: str) -> str:
    """Return the `[cast]` key of the agent that plays `owner`."""
    return owner if owner in file.cast else Owner.of(owner).role


def located_errors(path: str | os.PathLike[str], faults: Sequence[Problem]) -> LevelErrors:
    """Convert validation problems to errors with a line and column."""
    return LevelErrors(read_source(path).errors(faults))


def _script_problems(file: ScenarioFile) -> Iterator[Problem]:
    """Find scripted messages and crashes that are impossible in this scenario."""
    scenario = file.scenario
    for owner, entry in file.cast.items():
        for part in ("says", "utters"):
            for i, line in enumerate(getattr(entry, part)):
                own_key = f"traitor:{line.general}"
                if owner != own_key and (own_key in file.cast or owner != "traitor"):
                    who = f'[cast."{own_key}"]' if own_key in file.cast else "[cast.traitor]"
                    message = f"lines for general {line.general} belong in {who}"
                    yield Problem(("cast", owner, part, i, "general"), message)
        for i, row in enumerate(entry.crash):
            place = ("cast", owner, "crash", i)
            if row.round > scenario.machine.rounds:
                yield Problem((*place, "round"), f"there are only {scenario.machine.rounds} rounds")
            if row.general in scenario.traitors:
                yield Problem(
                    (*place, "general"), f"general {row.general} is a traitor, and only loyal generals crash"
                )
            if row.general in [other.general for other in entry.crash[:i]]:
                yield Problem((*place, "general"), f"general {row.general} crashes twice")
        if len(entry.crash) > scenario.crashes:
            message = f"this list is too long: [scenario] has crashes = {scenario.crashes}"
            yield Problem(("cast", owner, "crash"), message, key=True)


def text(path: str | os.PathLike[str]) -> str:
    """Like `simulate`, but return the text report."""
    return report_text(*_report(path))


def simulate_files(names: Sequence[str], *, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Run scenario files and print the results. A violated property still returns 0."""
    code = 0
    for name in counted(names, "files"):
        try:
            if as_json:
                print_json(simulate(file_of(name)), out)
            else:
                print(text(file_of(name)), file=out)
        except LevelErrors as errors:
            code = 2
            lines = [str(error) for error in errors.errors]
            if as_json:
                # For compatibility, the first object's `error` field lists all of the file's errors.
                texts = ["\n".join(lines), *lines[1:]]
                for error, whole in zip(errors.errors, texts, strict=True):
                    print_json(error.as_object(whole), out)
            for line in lines:
                print(line, file=err)
    return code
