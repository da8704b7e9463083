"""Pack support for `strategikon check` and `solve`."""

import os
from pathlib import Path
from typing import TextIO

from engine.util.grammar import quantity
from levels.course.archive import is_archive, text_files
from levels.course.pack import ASSIGNMENT_FILE, PACK_FILE, Pack, is_pack, misnamed_levels, open_pack
from levels.course.publishing import has_solutions
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.sanitize import clean
from levels.format.io.toml_source import Source, read_source, source_of
from levels.format.level import Level
from levels.format.load import is_scenario, level_in
from tui.cli.commands.output import print_json


def files_of_pack(path: str) -> list[str]:
    """List a pack archive followed by its levels.

    The levels are omitted if the pack is invalid, or is an assignment, which has no solutions to check.
    """
    try:
        pack = open_pack(path)
    except LevelErrors:
        return [path]
    return [path, *(f"{path}/{name}" for name in files_to_check(pack) if not pack.student)]


def files_to_check(pack: Pack) -> list[str]:
    """The names of a pack's level files, except those whose solutions `pack` has left out."""
    names = (name for name in pack.texts if name != PACK_FILE)
    return [name for name, level in zip(names, pack.levels, strict=True) if not _is_stripped(pack, level)]


def _is_stripped(pack: Pack, level: Level) -> bool:
    if level.is_page:
        return is_archive(pack.file) and "protocol" not in level.data
    if level.has_nights:
        return pack.is_packed and not has_solutions(level)
    return pack.is_packed and not any(stage.reference for stage in level.stages)


def levels_to_solve(path: str) -> list[str]:
    """The levels of a lecturer's folder, as files or built-in IDs. Any other file is returned as is.

    Raises `LevelErrors` for a student's file, or an invalid pack.
    """
    if is_archive(path) or is_archive(os.path.dirname(path)) or Path(path, ASSIGNMENT_FILE).is_file():
        raise file_error(
            path, "this is homework for students: `solve` takes the lecturer's folder or level files"
        )
    if not is_pack(path):
        return [path]
    pack = open_pack(path)
    own = {file.name.lower(): str(file) for file in Path(pack.file).iterdir()}
    return [own.get(name, name.removesuffix(".toml")) for name in pack.texts if name != PACK_FILE]


def read_level_source(file: str) -> Source:
    """Read a level file, possibly from a pack archive. Raise `LevelErrors` if it is unreadable."""
    pack, name = os.path.split(file)
    if pack and is_archive(pack):
        # A zip file made by hand may take levels from the campaign.
        content = text_files(pack, PACK_FILE).get(name) or open_pack(pack).texts.get(name, "").encode()
        if not content:
            raise file_error(file, "there is no such level in this pack")
        return source_of(content, file)
    return read_source(file)


def is_pack_file(file: str) -> bool:
    """Whether a file is a pack archive or a `pack.toml`."""
    return Path(file).name == PACK_FILE or is_archive(file)


def check_pack(file: str, style: str, out: TextIO) -> None:
    """Check a `pack.toml`, raising `LevelErrors` if it is invalid. The levels are checked separately."""
    in_folder = Path(file).name == PACK_FILE
    try:
        pack = open_pack(Path(file).parent if in_folder else file)
    except LevelErrors as errors:
        own = [error for error in errors.errors if not (in_folder and _fails_alone(error.file))]
        if own:
            raise LevelErrors(own) from None
        return
    warnings = [message for _, message in misnamed_levels(text_files(pack.file, PACK_FILE))]
    if style == "json":
        record = {"file": file, "pack": pack.id, "levels": pack.ids}
        print_json(record | ({"warnings": warnings} if warnings else {}), out)
    elif style == "text":
        print(f"{clean(file)}: a valid pack, {pack.title}, with {quantity(len(pack.ids), 'level')}", file=out)
        for warning in warnings:
            print(f"warning: {warning}", file=out)


def _fails_alone(file: str) -> bool:
    """Whether this is a level file whose own check reports errors, so that the pack need not repeat them."""
    if Path(file).name in (PACK_FILE, ASSIGNMENT_FILE) or not os.path.isfile(file):
        return False
    try:
        source = read_source(file)
        if not is_scenario(source):
            level_in(source)
    except LevelErrors:
        return True
    return False
