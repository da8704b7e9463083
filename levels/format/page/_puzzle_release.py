"""Finds the rules for the protocol of a puzzle, which an earlier release may have shared."""

from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace

from engine.checker._releases import Release
from engine.checker.parse.program import program_of
from engine.checker.parse.syntax import CodeError
from engine.checker.search.calm_runs import judged_run
from engine.checker.setup import Setup
from engine.checker.world.transitions import World


def puzzle_release(text: str, calm: Setup, public: Collection[str]) -> Release:
    """The release that reads a puzzle's protocol: 0.5.0 if only its rules let it pass in calm weather."""
    for release in (calm.release, Release.V0_5):
        with suppress(CodeError):
            program = program_of(text, replace(calm, release=release), public)
            if not judged_run(World(program.within(calm), program.orders)).failure:
                return release
    return calm.release
