"""Old versions of the campaign's levels, from `levels/archive/earlier/`.

These files never change, and they have the bets and briefings that teachers' levels can still use.
"""

from dataclasses import replace
from functools import cache
from pathlib import Path

from levels.format.campaign import Chapter, LevelCollection, shipped
from levels.format.io.files import TextFile
from levels.format.level import Level
from levels.format.load import load
from levels.format.upgrade import archived_levels

_DIGESTS = {
    "by-hand": "4d9d",
    "change-of-view": "140f",
    "columns-of-truth": "ea23",
    "count-the-notes": "5979",
    "endless": "bffb",
    "free": "cb94",
    "honest-for-profit": "8d75",
    "live-with-it": "bd5e",
    "one-administrator": "9249",
    "spot-the-mutant": "fccb",
    "the-bridge": "5c7f",
    "the-crier": "a0bf",
    "the-last-hand": "c7e4",
    "twin-worlds": "23e5",
}
"""The version to use, for levels that have several with a briefing."""


def earlier_file(id: str) -> Path:
    files = list(archived_levels.FOLDER.glob(f"{id}.{_DIGESTS.get(id, '')}*.toml"))
    files = [file for file in files if "[score]" not in file.read_text(encoding="utf-8")] or files
    assert len(files) == 1, f"{id} has {len(files)} earlier versions: choose one in _DIGESTS"
    return files[0]


@cache
def earlier_level(id: str) -> Level:
    return load(earlier_file(id))


def earlier_pack(*ids: str) -> LevelCollection:
    files = (TextFile(f"{id}.toml", earlier_file(id).read_text(encoding="utf-8")) for id in ids)
    return LevelCollection((Chapter(1, "Earlier levels", "", "", tuple(files)),))


_NUMBER_CLAIMS = {
    "retreat-to-be-safe": "c0d2",
    "the-fourth-general": "ee35",
    "seven-tents": "45dd",
    "three-all": "7858",
    "another-round": "45dd",
    "ask-them-twice": "00c4",
    "twenty-five-notes": "67f9",
}
"""The last versions of the oral-messages levels whose claims ask for a number."""


@cache
def number_claim_pack() -> LevelCollection:
    """The campaign with those versions. Its `retreat-to-be-safe` has only the traitor's stage."""
    old = {}
    for id, digest in _NUMBER_CLAIMS.items():
        (file,) = archived_levels.FOLDER.glob(f"{id}.{digest}*.toml")
        old[f"{id}.toml"] = TextFile(f"{id}.toml", file.read_text(encoding="utf-8"))
    return LevelCollection(
        tuple(
            replace(
                chapter,
                sources=tuple(old.get(source.name, source) for source in chapter.sources),
                unlisted=tuple((old.get(source.name, source), better) for source, better in chapter.unlisted),
            )
            for chapter in shipped().chapters
        )
    )
