"""The drafts, saved protocols, saved results and BREAKIT codes of each release (see `record.py`) still open."""

import json
import shutil
import tomllib
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.friend_code import parse_friend_code
from levels.format.page.page import page_of
from levels.page.protocol_code import puzzle_text
from levels.page.rulings import rule, tidied
from levels.page.saved_tries import saved_ruling, saved_tries
from levels.player_data.home import Home
from levels.player_data.transcript import read_transcript
from levels.session.opening import resume
from tests.soak import soak
from tui.view.page.results import saved_texts

DRAFTS = sorted(Path(__file__).parent.glob("data-*/pages/drafts/*.txt"))
WITH_RESULTS = [each for each in DRAFTS if (each.parents[1] / "verdicts").is_dir()]


def codes(draft):
    return json.loads((draft.parents[1] / "codes.json").read_text(encoding="utf-8"))


WITH_CODES = [each for each in DRAFTS if each.stem in codes(each)]


def for_each(drafts, quick):
    """Run a test on each of these drafts. All but those of the level `quick` are left to `make soak`."""
    cases = [each if each.stem == quick else soak(each) for each in drafts]
    return pytest.mark.parametrize("draft", cases, ids=lambda draft: f"{draft.parents[2].name}-{draft.stem}")


def weathers_passed(draft):
    """The number of weathers that each try survived. Release 40c156d8 recorded only the starter."""
    table = draft.parents[1] / "weathers-passed.json"
    return json.loads(table.read_text(encoding="utf-8"))[draft.stem] if table.exists() else [1]


@for_each(DRAFTS, "first-page")
def test_a_draft_and_its_game_open_whole(draft, tmp_path):
    folder = Path(shutil.copytree(draft.parents[1], tmp_path / "home"))
    home, level = Home(folder), shipped().level(draft.stem)
    assert home.draft(level.id).changed() == draft.read_text(encoding="utf-8")
    game = resume(folder / f"transcripts/{level.id}-0001.jsonl", level, home)
    assert (game.run.now.passed, game.run.now.last.verdict.holds) == (max(weathers_passed(draft)), False)
    assert any(text.startswith("# Not run yet\n") for text in saved_texts(page_of(level), game.step.position))


@for_each([each for each in DRAFTS if "attack" in shipped().level(each.stem).data], "expired-lease")
def test_an_unfinished_attack_by_hand_resumes_at_its_last_move(draft, tmp_path):
    folder, level = Path(shutil.copytree(draft.parents[1], tmp_path / "home")), shipped().level(draft.stem)
    game = resume(folder / f"transcripts/{level.id}-0001.jsonl", level, Home(folder))
    assert game.run.now.attack.decisions == page_of(level).target.solution[:-1]


@for_each(WITH_RESULTS, "one-gate")
def test_the_saved_runs_of_failed_tries_still_fail(draft):
    page = page_of(shipped().level(draft.stem))
    game = read_transcript(draft.parents[1] / f"transcripts/{draft.stem}-0001.jsonl")
    rulings = [saved_ruling(page, each) for each in saved_tries(page, game.moves)]
    assert [ruling and ruling.passed for ruling in rulings] == weathers_passed(draft)


@for_each(WITH_RESULTS, "first-page")
def test_the_cached_verdicts_of_a_release_do_not_change_a_result(draft, tmp_path):
    home = Home(Path(shutil.copytree(draft.parents[1], tmp_path / "home")))
    page = page_of(shipped().level(draft.stem))
    ruling = rule(page, tidied(page.file.page.starter), store=home.verdicts)
    assert (ruling.passed, ruling.verdict.holds) == (weathers_passed(draft)[0], False)


@for_each(WITH_CODES, "first-page")
def test_a_breakit_code_gives_the_same_puzzle(draft):
    code, puzzle = codes(draft)[draft.stem]
    if isinstance(puzzle.get("solution"), str):  # Since 825033cb, a code opens an attack by hand.
        file = tomllib.loads(puzzle_text(parse_friend_code(code)))
        assert file["attack"] == puzzle | {"goal": f"Break “{file['page']['goal']}”"}, "only the wording is new"
        return
    if draft.stem == "treaty":  # A code has no inputs, and since 40c156d8 this one is broken with others.
        puzzle["situation"] = 1
    assert tomllib.loads(puzzle_text(parse_friend_code(code)))["night"] == [puzzle]
