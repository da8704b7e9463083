"""Saves a player's folder as one JSON file, and merges such a file into another folder."""

import json
import os
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from levels.format.io.files import replace_bytes
from levels.format.io.format_version import is_newer
from levels.format.io.text_encoding import decode_lossy
from levels.store.drafts import DRAFTS, keep_copy, merge_draft, move_draft
from levels.store.home import Home
from levels.store.owners import merged_setting, owned_draft, owned_settings, owned_symbols
from levels.store.records import Students, same_student
from levels.store.saved_games import free_name
from levels.store.transcript import TranscriptError, transcript_of

HOMEWORK = "homework"
"""The subfolder for files that were opened in a browser."""

_KIND = "strategikon-progress"
_SETTINGS = "settings.json"
_RECORDS = (_SETTINGS, "student.json", "sent-letters.json")
_SYMBOLS_FILE = "signs.txt"
_IN_SUBFOLDER = re.compile(rf"(transcripts|{HOMEWORK}|{DRAFTS})/[^./\\\0][^/\\\0]{{0,240}}")


class BackupError(Exception):
    """A file cannot be loaded. Nothing was changed."""


def save_backup(folder: Path) -> str:
    """The text of a progress file. Modification times are kept, since they order unfinished games."""
    files = {
        path: {"modified": file.stat().st_mtime, "base64": b64encode(file.read_bytes()).decode()}
        for file in sorted(folder.rglob("*"))
        if _included(path := file.relative_to(folder).as_posix())
    }
    # Releases without blank pages refuse unknown files, but ignore unknown keys.
    drafts = {path: files.pop(path) for path in list(files) if path.startswith(DRAFTS)}
    return json.dumps({"kind": _KIND, "format": 1, "files": files, DRAFTS: drafts}, indent=1)


def is_backup(content: bytes) -> bool:
    """Whether this looks like a progress file, even a damaged one."""
    return f'"{_KIND}"' in decode_lossy(content)


class Loaded(NamedTuple):
    """What a progress file added. `older_drafts` became copies, because this folder has newer ones."""

    games: int
    drafts: int
    older_drafts: int
    student: str


def load_backup(folder: Path, name: str, content: bytes) -> Loaded:
    """Merge a progress file into a folder, keeping its settings. Of two drafts, the older becomes a copy."""
    files, students = _parse(name, content)
    local = Home(folder).students
    # Work without an ID may belong to somebody else here, so the loaded work must name its owner.
    owner = students.unnamed or local.student
    local_owner = local.unnamed if local.said else owner
    packs = _possible_packs((*map(Path, files), *folder.glob(f"{HOMEWORK}/*")))
    _name_drafts(folder, local_owner, packs)
    games = {file: file.read_bytes() for file in folder.glob("transcripts/*")}
    changed = drafts = older = 0
    for path, (data, modified) in files.items():
        file = folder / path
        if path.startswith("transcripts/"):
            data = data if same_student(owner, local_owner) else _with_owner(data, owner)
            if any(game.startswith(data) for game in games.values()):
                continue
            shorter = (each for each, game in games.items() if b"\n" in game and data.startswith(game))
            file = next(shorter, None) or free_name(file)
            games[file] = data
            changed += 1
        elif path.startswith(HOMEWORK):
            if any(each.read_bytes() == data for each in file.parent.glob("*")):
                continue
            file = free_name(file)
        elif path.startswith(DRAFTS):
            file = file.with_name(owned_draft(file.name, owner, packs))
            if file.exists() and file.read_bytes() == data:
                continue
            if ".copy-" not in path:
                is_current = merge_draft(file, data, modified)
                drafts, older = drafts + is_current, older + (not is_current)
                continue
            if file.exists():
                keep_copy(file, data)
                continue
        else:
            if path == _SETTINGS:
                data = json.dumps(owned_settings(json.loads(data), owner)).encode()
            elif path == _SYMBOLS_FILE:
                data = owned_symbols(data, owner)
            if file.exists():
                data = _merged(path, file.read_bytes(), data)
        replace_bytes(file, data)
        os.utime(file, (modified, modified))
    return Loaded(changed, drafts, older, students.student)


def _included(path: str) -> bool:
    return path in (*_RECORDS, _SYMBOLS_FILE) or _IN_SUBFOLDER.fullmatch(path) is not None


def _parse(name: str, content: bytes) -> tuple[dict[str, tuple[bytes, float]], Students]:
    if not is_backup(content):
        raise BackupError(f"{name} is not a progress file. Choose the {_KIND}.json that Save progress wrote.")
    try:
        backup = json.loads(content)
        if is_newer(backup):
            raise BackupError(f"{name} is from a newer version of the game. Load it on the page that saved it.")
        files = {
            path: (b64decode(entry["base64"], validate=True), entry["modified"])
            for path, entry in {**backup["files"], **backup.get(DRAFTS, {})}.items()
        }
        records = {path: {**json.loads(files[path][0])} for path in _RECORDS if path in files}
        if not all(_included(path) and 0 <= modified < 2**33 for path, (_, modified) in files.items()):
            raise ValueError("invalid path or time")
        return files, Students.of(records.get("student.json", {}))
    except ValueError, KeyError, TypeError, AttributeError, RecursionError:
        raise BackupError(f"{name} is damaged, so nothing was loaded. Save or copy it again.") from None


def _possible_packs(files: Iterable[Path]) -> set[str]:
    """The name of a stored pack or assignment starts with the pack's ID."""
    names = [file.name for file in files if file.parent.name == HOMEWORK]
    return {name[:length] for name in names for length in range(len(name))}


def _name_drafts(folder: Path, owner: str, packs: set[str]) -> None:
    """Give the folder's drafts their owner's ID, so that each meets its loaded version."""
    for file in [*folder.glob(f"{DRAFTS}/*")]:
        if ".copy-" not in file.name and (name := owned_draft(file.name, owner, packs)) != file.name:
            move_draft(file, file.with_name(name))


def _with_owner(game: bytes, owner: str) -> bytes:
    try:
        header = transcript_of(game, "").header
    except TranscriptError:
        return game
    return game if header.student else replace(header, student=owner).line().encode() + game.partition(b"\n")[2]


def _merged(path: str, local: bytes, loaded: bytes) -> bytes:
    if path == _SYMBOLS_FILE:
        return b"".join(line + b"\n" for line in sorted({*local.splitlines(), *loaded.splitlines()}))
    ours, theirs = json.loads(local), json.loads(loaded)
    for key, value in theirs.items():
        if isinstance(ours.get(key), list) and isinstance(value, list):
            ours[key] = [each for each in value if each not in ours[key]] + ours[key]
        else:
            ours[key] = merged_setting(key, ours.get(key), value)
    return json.dumps(ours).encode()
