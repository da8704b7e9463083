"""Plain mode's menus keep the numbers of 1.0.0, whatever has been added or unlisted since."""

import io
import re
from dataclasses import replace

import pytest

from levels.codex import entries
from levels.format.campaign import Campaign, shipped
from levels.format.exam_file import with_level_id
from levels.format.io.files import TextFile
from levels.game import opening
from tests.levels.cards.examples import SUPPER
from tui.capture.screenshots import MemoryHome
from tui.plain import Ended, PlainGame
from tui.plain.campaign import campaign
from tui.plain.codex import read_codex
from tui.plain.console import Console
from tui.plain.menu_numbers import numbered_cards


def menu(typed="", scripted=True, won=()):
    out, home = io.StringIO(), MemoryHome(dict.fromkeys(won, 2))
    game = PlainGame(io.StringIO(typed), out, opening.Refused, home=home)
    game.scripted = scripted
    with pytest.raises(Ended):
        campaign(game, opening, home, shipped(), "")
    return out.getvalue()


def lines_of(text):
    return {int(number): line for number, line in re.findall(r"(?m)^ +(\d+)  (.+)", text)}


@pytest.mark.parametrize("scripted", [True, False])
def test_an_unlisted_level_leaves_a_gap_unless_it_is_won(scripted):
    lines = lines_of(menu(scripted=scripted, won=["the-pedlar"]))
    assert sorted(lines)[:3] == [1, 3, 5]
    assert "won, 2 of 3 stars" in lines[3]
    assert lines[5].startswith("Twenty messengers")
    assert lines[70].startswith("The exam")


def test_the_number_of_an_unlisted_level_still_opens_it():
    said = " ".join(menu("4\n").split())
    assert "The tired city" in said
    assert "A better level is “March at dawn” (march-at-dawn)." in said


def test_a_script_has_the_numbers_of_retired_levels_and_a_person_those_of_their_successors():
    people, scripts = (numbered_cards(shipped(), scripted) for scripted in (False, True))
    assert (people[0][0].id, scripts[0][0].id) == ("one-last-letter", "last-word")
    ids = [card.id for part in people for card in part]
    assert sorted(ids) == sorted((*shipped().ids, *shipped().unlisted))


@pytest.mark.parametrize("scripted", [True, False])
def test_a_new_level_comes_last_wherever_it_is_in_its_chapter(scripted):
    first, *others = shipped().chapters
    new = TextFile("new-level.toml", with_level_id(SUPPER, "supper", "new-level"))
    grown = Campaign((replace(first, sources=(new, *first.sources)), *others))
    before, after = (
        [card.id for part in numbered_cards(pack, scripted) for card in part] for pack in (shipped(), grown)
    )
    assert [id for id in after if id != "new-level"] == before
    assert after.index("new-level") > after.index("vote-again")


@pytest.mark.parametrize(
    ("number", "id"), [(1, "one-last-letter"), (3, "acting-on-the-ack"), (9, "march-at-dawn")]
)
def test_a_codex_entry_keeps_its_numbers(number, id):
    assert entries()[0].id == "two-generals"
    console = Console(io.StringIO(f"1\n{number}\n"), io.StringIO())
    assert read_codex(console, MemoryHome(), shipped()) == id
