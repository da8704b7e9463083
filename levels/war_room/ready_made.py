"""The ready-made situations that the war room opens on. `strategikon play ID` starts one."""

from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Final

from levels.war_room.setting import Setting, setting_of_file

FOLDER: Final = Path(__file__).with_name("situations")

IDS: Final = (
    "raft-cluster",
    "paxos-cluster",
    "pbft-traitor",
    "broadcast-traitor",
    "byzantine-traitor",
    "two-generals",
)


@dataclass(frozen=True, slots=True)
class Situation:
    """A scenario file. Its first two lines are comments: the title, and a suggestion of what to try."""

    id: str
    title: str
    suggestion: str
    setting: Setting


@cache
def situation(id: str) -> Situation:
    path = FOLDER / f"{id}.toml"
    title, suggestion = (line.lstrip("# ") for line in path.read_text(encoding="utf-8").splitlines()[:2])
    return Situation(id, title, suggestion, replace(setting_of_file(path), title=title))


def id_of(setting: Setting) -> str:
    """The id of the situation with this setting; "" if there is none."""
    return next((id for id in IDS if situation(id).setting == setting), "")
