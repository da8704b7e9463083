"""docs/reference/files.md: its examples are valid, and it names every key and every move."""

import json
import re
from pathlib import Path

import pytest

from engine.model.machine import LEVEL_RULES
from levels.format.campaign import shipped
from levels.game.opening import replay
from levels.store.home import Home
from levels.store.progress import summary_from_entry
from levels.store.transcript import _SHAPES, transcript_of
from tests.docs.pages import blocks, text
from tui.app.input.keymap import BY_ID

PAGE = "docs/reference/files.md"


def example(kind: str, number: int = 0) -> str:
    return blocks(PAGE, kind)[number]


def test_the_example_transcript_replays_on_its_level() -> None:
    transcript = transcript_of(example("jsonl").encode(), "files.md")
    level = shipped().level(transcript.header.level)
    played = replay(transcript, level)
    assert (played.line, played.reason, played.won) == (0, "", True)
    assert (transcript.header.digest, transcript.header.rules) == (level.play_digest, LEVEL_RULES)


def test_progress_and_settings_can_be_read(tmp_path: Path) -> None:
    for entry in json.loads(example("json"))["plays"].values():
        assert summary_from_entry(entry).won
    (tmp_path / "settings.json").write_text(example("json", 2), encoding="utf-8")
    home = Home(tmp_path)
    assert home.settings == json.loads(example("json", 2))
    assert {key[4:] for key in home.settings if key.startswith("key.")} <= set(BY_ID)


NAMES = {*json.loads(example("jsonl").split("\n")[0]), *_SHAPES}


@pytest.mark.parametrize("name", sorted(NAMES))
def test_every_key_and_move_is_named(name: str) -> None:
    assert re.search(rf"`(\[\[?)?{name}(\]\]?)?`", text(PAGE))
