"""The codex is complete and contains no spoilers."""

import io
import json

import pytest

from engine.protocols import PROTOCOLS
from levels.codex import CodexEntry, entries, entry_about, level_titles, lines, page, papers, search, wrapped
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from tui.capture.screenshots import MemoryHome
from tui.cli.commands.codex import print_codex
from tui.plain.codex import read_codex
from tui.plain.console import Console
from tui.view.campaign.cards import main_path

pytestmark = pytest.mark.slow

ENTRIES = {entry.id: entry for entry in entries()}

LEVELS = set(shipped().ids)


def said(*, won: frozenset[str] = frozenset(), words: str = "", **given: bool) -> str:
    out = io.StringIO()
    assert print_codex(words, won=won.__contains__, out=out, **given) == 0
    return out.getvalue()


def test_every_level_and_protocol_has_an_entry() -> None:
    assert {id for id in shipped().ids if entry_about(id) is None} == set()
    assert {id for chapter in shipped().chapters for _, ids in chapter.codex for id in ids} <= ENTRIES.keys()
    assert {id for id in PROTOCOLS if entry_about(protocol=id) is None} == set()


@pytest.mark.parametrize("entry", entries(), ids=lambda entry: entry.id)
def test_entries_are_short_and_their_references_exist(entry: CodexEntry) -> None:
    assert len(f"{entry.text} {entry.theorem} {entry.real}".split()) <= 100
    assert set(entry.protocols) <= set(PROTOCOLS)
    assert set(entry.levels) <= LEVELS
    assert set(entry.after) <= LEVELS
    assert set(entry.or_after) <= set(shipped().all_ids)
    # What levels prove is only told once they are won.
    assert bool(entry.after) == bool(entry.theorem or entry.real)


def test_every_paper_has_author_year_and_title_and_belongs_to_an_entry() -> None:
    named = {paper for entry in entries() for paper in entry.papers}
    assert named == set(papers().values())
    for paper in named:
        assert paper.author
        assert 1900 < paper.year < 2100
        assert paper.title
        assert not paper.after or paper.after in shipped().ids
    years = [paper.year for paper in papers().values()]
    assert years == sorted(years)


def test_a_page_hides_spoilers_for_levels_not_yet_won() -> None:
    for entry in entries():
        new = page(entry, shipped(), lambda _: False)
        assert not any(level.idea for level in new.levels)
        if entry.after:
            told = " ".join(text for _, text in lines(new))
            assert entry.theorem not in told or not entry.theorem
            assert entry.real not in told or not entry.real


def test_a_page_reveals_more_once_all_its_levels_are_won() -> None:
    entry, won = ENTRIES["common-knowledge"], {"march-at-dawn"}
    before = page(entry, shipped(), won.__contains__)
    assert before.missing == ("One last letter",)
    assert [bool(level.idea) for level in before.levels] == [True]
    after = page(entry, shipped(), (won | {"one-last-letter"}).__contains__)
    assert (after.missing, after.theorem, after.real) == ((), entry.theorem, entry.real)


def test_a_spoiler_title_is_hidden_until_the_level_is_won() -> None:
    assert "Impossibility" not in said(words="flp")
    assert "Impossibility" in said(words="flp", won=frozenset({"keep-them-guessing"}))


def test_search_matches_word_prefixes_and_ranks_titles_first() -> None:
    titles = level_titles(shipped())
    found = [entry.id for entry in search("Lock", titles)]
    assert found[0] == "locks"
    assert "blockchains" not in found
    assert [entry.id for entry in search("moving DAY", titles)] == [
        "heterogeneity",
        "platform-goals",
        "kinds-of-middleware",
        "directories",
    ]
    assert search("no-such-word", titles) == ()


@pytest.mark.parametrize("words", ["two-generals", "Two Generals", "last-word", "messenger-plan"])
def test_the_command_finds_an_entry_by_id_title_level_and_protocol(words: str) -> None:
    assert said(words=words).startswith("Two Generals\n")


def test_the_command_lists_and_prints_json() -> None:
    assert [line.split()[0] for line in said().splitlines() if line[:1] == " "] == list(ENTRIES)
    objects = [json.loads(line) for line in said(as_json=True).splitlines()]
    assert [each["id"] for each in objects] == list(ENTRIES)
    assert objects[0]["theorem"] is None
    assert objects[0]["told_after"] == ["One last letter"]
    answered = json.loads(said(words="two-generals", as_json=True, answers=True))
    assert answered["theorem"] == ENTRIES["two-generals"].theorem


def test_an_unknown_entry_suggests_the_closest_name() -> None:
    with pytest.raises(LevelErrors, match="did you mean “paxos”"):
        said(words="paxso")


def test_list_items_wrap_with_a_hanging_indent() -> None:
    assert list(wrapped("One two three\n\n- four five six\n7  eight nine", 10)) == [
        "One two",
        "three",
        "",
        "- four",
        "  five six",
        "7  eight",
        "   nine",
    ]


def test_a_title_finds_its_own_entry() -> None:
    assert said(words="the  Byzantine generals") == said(words="byzantine-generals")
    assert said(words="Lamport's algorithm, OM(m)") == said(words="oral-messages")


@pytest.mark.parametrize(
    ("term", "level"),
    [
        ("timeout", "two-emperors"),
        ("retry", "payday"),
        ("idempotency", "payday"),
        ("at-least-once", "payday"),
        ("TTL", "the-directory"),
        ("lease", "granary-key"),
        ("fencing token", "granary-key"),
        ("replay attack", "who-goes-there"),
        ("quorum", "north-or-south"),
    ],
)
def test_searching_for_a_term_leads_to_its_level(term: str, level: str) -> None:
    assert any(level in entry.levels for entry in search(term, {}))


@pytest.mark.parametrize("id", ["eight-fallacies", "platform-goals", "kinds-of-middleware"])
def test_a_list_names_each_of_its_levels(id: str) -> None:
    entry, titles = ENTRIES[id], level_titles(shipped())
    assert len(entry.levels) >= 6
    assert [level for level in entry.levels if titles[level] not in entry.text] == []


def test_a_level_opens_its_own_entry_instead_of_an_overview() -> None:
    assert entry_about("the-bridge") == ENTRIES["locks"]


def test_the_main_path_unlocks_every_entry_that_it_teaches() -> None:
    path = set(main_path(shipped()))
    taught = [entry for entry in entries() if path.intersection(entry.levels)]
    assert [entry.id for entry in taught if page(entry, shipped(), path.__contains__).missing] == []


def test_the_main_path_reveals_the_flp_paper() -> None:
    flp = (papers()["fischer-1985"],)
    assert not page(ENTRIES["flp"], shipped(), lambda _: False).papers
    assert page(ENTRIES["flp"], shipped(), {"vote-again"}.__contains__).papers == flp
    for earlier in ("long-lunch", "hung-vote", "ballot-after-ballot", "scribes", "keep-them-guessing"):
        assert page(ENTRIES["flp"], shipped(), {earlier}.__contains__).papers == flp


def test_optional_levels_can_unlock_an_entry_too() -> None:
    paxos = ENTRIES["paxos"]
    assert page(paxos, shipped(), {"duelling-proposers"}.__contains__).missing == ("North or south?",)
    assert page(paxos, shipped(), {"duelling-proposers", "already-chosen"}.__contains__).theorem


def test_plain_mode_lists_newer_levels_after_the_released_choices() -> None:
    number = entries().index(ENTRIES["remote-calls"]) + 1
    out = io.StringIO()
    assert read_codex(Console(io.StringIO(f"{number}\n4\n"), out), MemoryHome(), shipped()) == "payday"
    assert "  1  play The receipt\n  3  another entry\n" in out.getvalue()


@pytest.mark.parametrize(
    "id",
    ["council", "sealed-orders", "the-urn", "chain-of-seals", "flight-computers", "pay-once", "granary-key"],
)
def test_a_level_that_has_left_the_main_path_still_unlocks_its_entry(id: str) -> None:
    assert page(entry_about(id), shipped(), {id}.__contains__).theorem
