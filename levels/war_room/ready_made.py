"""The ready-made situations that the war room opens on, and its example scenario for each protocol."""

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


# The example scenarios of the war room, one for each protocol.

EXAMPLES_FOLDER: Final = Path(__file__).with_name("scenarios")


@dataclass(frozen=True, slots=True)
class Example:
    """An example scenario. `sentence` suggests what to try; it is the comment on the file's first line."""

    protocol: str
    sentence: str
    setting: Setting


@cache
def example(protocol: str) -> Example | None:
    path = EXAMPLES_FOLDER / f"{protocol}.toml"
    if not path.is_file():
        return None
    first = path.read_text(encoding="utf-8").partition("\n")[0]
    return Example(protocol, first.lstrip("# ").strip(), setting_of_file(path))
