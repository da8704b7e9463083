"""Tells whether a puzzle's protocol is in the language of 0.5.0, in which it may have been shared."""

from collections.abc import Collection
from contextlib import suppress

from engine.checker.liveness.typed_runs import judged_run
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.program import program_of
from engine.language.setup import Setup


def needs_old_syntax(text: str, calm: Setup, public: Collection[str]) -> bool:
    """Whether only that language lets it pass in calm weather."""
    for old_syntax in (False, True):
        with suppress(CodeError):
            program = program_of(text, calm, public, old_syntax=old_syntax)
            if not judged_run(World(program.within(calm), program.orders)).failure:
                return old_syntax
    return False
