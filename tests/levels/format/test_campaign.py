"""Level files and the shipped campaign."""

import subprocess
import sys
from pathlib import Path

import pytest

from levels.format.campaign import FIRST_LESSON, shipped
from levels.format.load import load
from tests.levels import samples


def test_one_file_may_have_any_name(tmp_path: Path) -> None:
    file = tmp_path / "x.toml"
    file.write_text(samples.LEVEL, encoding="utf-8")
    assert load(file).id == "the-fourth-general"
    assert load(str(file)).file == str(file)


def test_the_shipped_chapters() -> None:
    pack = shipped()
    assert [(chapter.number, chapter.title, chapter.slides) for chapter in pack.chapters[:3]] == [
        (1, "Two Armies", "slides 2-5"),
        (2, "Three Tents", "slides 7-17"),
        (3, "Notes and Votes", "slides 18-30"),
    ]
    assert len(set(FIRST_LESSON)) == 4


def test_the_map_is_drawn_without_checking_a_level() -> None:
    """The checker takes half of a cold start, so it is imported only when a level is opened."""
    code = (
        "import sys; from levels.format.campaign import shipped; p = shipped(); p.ids;"
        "[chapter.cards for chapter in p.chapters];"
        "sys.exit('pydantic' in sys.modules)"
    )
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0


@pytest.mark.soak
def test_a_level_of_oral_messages_does_not_load_the_largest_protocols() -> None:
    code = (
        "import sys, tui.app.screens.board.play; from levels.format.campaign import shipped;"
        "from levels.game.opening import open_session;"
        "open_session(shipped().level('the-fourth-general')); print(*sys.modules)"
    )
    loaded = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout
    assert "protocols.oral" in loaded
    assert not [name for name in ("pbft", "raft", "paxos", "longest_chain") if f"protocols.{name}" in loaded]


def test_cards_match_the_validated_levels() -> None:
    for chapter in shipped().chapters:
        for card, level in zip(chapter.cards, chapter.levels, strict=True):
            assert (card.id, card.title, card.source, card.idea) == (
                level.id,
                level.title,
                level.source,
                level.idea,
            )
            assert card.role == ("repairer" if "attack" in level.data else level.stages[0].player.role)
            assert card.before == level.text.before
            assert card.bets == (level.bet is not None)
