"""Finds the earlier version of a level that a saved game was played on.

`archive/earlier/` is for saved games and packs that do not fit the current version. It holds:

- `digests.toml`: the first release saved games with the digest of the whole level file. This table maps
  these digests to play digests.
- `ID.DIGEST.toml`: an earlier version of a level file, named after its ID and the first digits of its play
  digest. One is added when a change to a released level affects its moves; see docs/reference/releases.md.
- `released.toml`: the predictions and wording of each released version, and the seats that its variants
  exchange, which depend on its texts. Any level file with the same moves can be turned into that version, so
  changing a prediction or a text needs no copy.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

import tomli

from levels.format import campaign
from levels.format.exam_file import short_level, short_levels, today_day
from levels.format.io.toml_text import toml_text
from levels.format.level import Level, Prediction
from levels.format.load import load, loads
from levels.format.play_digest import identity, play_digest_of, with_wording
from levels.format.play_id import fits
from levels.format.upgrade.formats import PackFormat

FOLDER: Final = campaign.ARCHIVE / "earlier"
DIGESTS_FILE: Final = "digests.toml"
RELEASED_FILE: Final = "released.toml"
_DIGITS: Final = 16
_FORMAT_7_GOALS: Final = {"expired-lease": "bb5383417ac19d7f", "high-watermark": "f6d29f8309a2fa33"}
"""The play digests in 0.8.0 of the levels whose goals are now corrected."""


def played_version(level: Level, digest: str) -> Level | None:
    """The version of a level that has a saved game's `digest`; None if it is not available."""
    if digest in (level.play_digest, level.digest):
        return level
    play = _table(FOLDER / DIGESTS_FILE).get(level.id, {}).get(digest, digest)
    if play == level.play_digest:
        return level
    copy = _load_version(FOLDER / file_name(_campaign_id(level.id), play), level.id)
    found = copy or next((each for each in released_versions(level) if each.play_digest == play), None)
    return found or _in_earlier_rotation(level.id, digest)


def _in_earlier_rotation(id: str, digest: str) -> Level | None:
    """The level of the day as it was played in a release that did not know this date's rotation."""
    day = today_day(id)
    for earlier in short_levels(day)[1:] if day else ():
        if version := played_version(campaign.shipped().level(earlier), digest):
            return replace(version, id=id)
    return None


def version_for_game(level: Level, digest: str, play: str) -> Level | None:
    """Like `played_version`, but a level that was only reworded since attempt `play` began fits too."""
    form = played_version(level, digest)
    return replace(level, reworded_play=play) if form is None and fits(identity(level), digest, play) else form


def released_versions(level: Level) -> Iterator[Level]:
    """The versions in `released.toml`, each made from the level or from an earlier copy with the same moves."""
    for row in _table(FOLDER / RELEASED_FILE).get(_campaign_id(level.id), ()):
        copies = (_as_released(copy, row) for copy in _copies(level.id))
        if version := _as_released(level, row) or next(filter(None, copies), None):
            yield version


def _as_released(level: Level, row: Mapping[str, Any]) -> Level | None:
    """The level with a row's predictions, wording and seats; None if its moves differ from that version's."""
    predictions = tuple(Prediction.model_validate_json(json.dumps(each)) for each in row.get("predict", ()))
    restored = with_wording(level.data, row.get("wording", ()))
    if restored != level.data and play_digest_of(restored, level.bet, predictions) == row["digest"]:
        level = replace(loads(toml_text(restored), level.file), id=level.id)
    elif play_digest_of(level.data, level.bet, predictions) != row["digest"]:
        return None
    data = {key: value for key, value in level.data.items() if key != "predict"}
    return replace(
        level,
        data={**data, "predict": row["predict"]} if predictions else data,
        digest=hashlib.sha256(json.dumps([level.digest, row]).encode()).hexdigest(),
        play_digest=row["digest"],
        predictions=predictions,
        seat_groups=tuple(map(tuple, row["seats"])),
    )


def earlier_versions(id: str) -> list[Level]:
    """The earlier copies of a level's file."""
    return list(_copies(id))


def file_for_pack(id: str, format: PackFormat) -> Path | None:
    """The file of a built-in level in packs of this format, unless it is the campaign's."""
    is_archived = id in _FORMAT_7_GOALS and not format.has_corrected_goals
    return FOLDER / file_name(id, _FORMAT_7_GOALS[id]) if is_archived else None


def _copies(id: str) -> Iterator[Level]:
    for file in sorted(FOLDER.glob(f"{_campaign_id(id)}.*.toml")):
        if level := _load_version(file, id):
            yield level


def _campaign_id(id: str) -> str:
    """At weekends, the level of the day is a campaign level under another ID."""
    day = today_day(id)
    return (short_level(day) if day else "") or id


def file_name(id: str, play_digest: str) -> str:
    return f"{id}.{play_digest[:_DIGITS]}.toml"


@lru_cache(maxsize=8)
def _table(file: Path) -> Mapping[str, Any]:
    return tomli.loads(file.read_text(encoding="utf-8")) if file.is_file() else {}


@lru_cache(maxsize=256)
def _load_version(file: Path, id: str) -> Level | None:
    return replace(load(file), id=id) if file.is_file() else None
