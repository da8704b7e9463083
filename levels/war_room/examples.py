"""The example scenarios of the war room, one for each protocol."""

from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final

from levels.war_room.setting import Setting, setting_of_file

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
