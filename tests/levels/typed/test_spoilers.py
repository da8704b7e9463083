"""A page does not give away its solution before the player asks for a hint."""

from levels.typed.briefing import sections
from levels.typed.rulings import rule, tidied
from tests.levels.typed.samples import page_for
from tui.view.typed.report import paragraphs


def test_the_first_page_names_neither_its_fix_nor_its_inputs():
    page = page_for("first-page")
    briefing = " ".join(text for section in sections(page) for _, text in section.items)
    for spoiler in ("retries", "duplicate", "seen", "baker", *(each.means for each in page.file.edge_case)):
        assert spoiler not in f"{page.file.text.before} {briefing}"
    failure = list(paragraphs(rule(page, tidied(page.file.page.starter), full_proof=False)))
    assert "“Proved” covers only 6 sets of inputs." in briefing
    assert "“Proved” covers only 6 sets of inputs." in failure


def test_only_a_hint_says_which_reports_break_the_fast_track():
    attack = page_for("the-fast-track").file.attack
    assert "the other two name the other plan" in attack.hints[0]
    assert "other plan" not in f"{attack.story} {attack.so_far} {attack.prompt}"
