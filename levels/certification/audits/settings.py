"""Reads the exceptions that an author has accepted for the audits of some nights."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from pydantic import Field

from levels.format.field_types import Id, Sentence, Table
from levels.format.io.toml_source import read_source
from levels.format.validate import tables_of

SETTINGS_FILE: Final = "settings.toml"


class Review(Table):
    """`[[night.reviewed]]`: winners that a stronger enemy breaks, although the lesson is true of them."""

    goals: tuple[str, ...] = Field(description="The goals that these winners may fail.")
    block: str = Field(description="An open block, such as `keeper.timer`.")
    lines: tuple[str, ...] = Field(
        description="The lines that these winners have in that block, in this order."
    )
    reason: Sentence = Field(description="Why the lesson is still true.")

    def covers(self, lines: Mapping[str, Sequence[str]], goal: str) -> bool:
        rest = iter(lines.get(self.block, ()))
        return goal in self.goals and all(line in rest for line in self.lines)


class NightSettings(Table):
    """`[[night]]`: the exceptions for one night."""

    level: Id = Field(description="The level's id.")
    number: int = Field(ge=1, description="The night's number.")
    small_step: bool = Field(default=False, description="Whether a single edit is meant to win the night.")
    reviewed: tuple[Review, ...] = ()


class AuditSettings(Table):
    night: tuple[NightSettings, ...] = ()

    def of(self, level: str, number: int) -> NightSettings:
        listed = (night for night in self.night if (night.level, night.number) == (level, number))
        return next(listed, NightSettings(level=level, number=number))


def read_settings(folder: Path) -> AuditSettings:
    """The settings in an audit folder, which need not have any. Raises `LevelErrors`."""
    file = folder / SETTINGS_FILE
    return tables_of(AuditSettings, read_source(file)) if file.exists() else AuditSettings()
