"""Lets `check` try a copied page with the solutions of its original, which the key `solutions_from` names."""

from dataclasses import replace
from pathlib import Path
from typing import Final

from levels.certification.certificate import LevelFinding
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.io.problems import Problem
from levels.format.io.toml_source import Source
from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.format.load import load, loads

KEY: Final = "solutions_from"
_REMEDY: Final = "Write your own solutions, and remove this line"


def with_solutions(level: Level, source: Source) -> Level:
    """The level with the original's winning protocols and attack, where it has none. Raises `LevelErrors`."""
    if not (name := level.data.get(KEY)):
        return level
    data = dict(level.data)
    try:
        original = (
            shipped().level(name) if shipped().has(name) else load(Path(source.file).parent / name)
        ).data
        if all("fails" in each for each in data.get("protocol", ())):
            winners = (each for each in original.get("protocol", ()) if "fails" not in each)
            data["protocol"] = [*data.get("protocol", ()), *winners]
        if "attack" in data:
            data["attack"] = {"solution": original.get("attack", {}).get("solution", ""), **data["attack"]}
        return loads(toml_text(data), source.file)
    except LevelErrors as wrong:
        message = f"the solutions of “{name}” cannot be used ({wrong.errors[0].message}). {_REMEDY}"
        raise LevelErrors(source.errors([Problem((KEY,), message)])) from None


def in_copy(finding: LevelFinding, copy: Level) -> LevelFinding:
    """Move a finding about a borrowed solution to the line that borrows it."""
    match finding.path:
        case ("protocol", int(at), *_):
            is_borrowed = at >= len(copy.data.get("protocol", ()))
        case ("attack", "solution"):
            is_borrowed = KEY in copy.data and "solution" not in copy.data["attack"]
        case _:
            is_borrowed = False
    if not is_borrowed:
        return finding
    cause = finding.message.removesuffix(".")
    return replace(
        finding, path=(KEY,), message=f"a solution of the original no longer fits: {cause}. {_REMEDY}"
    )
