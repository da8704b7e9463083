"""Wrong protocols whose bug is known, and what their explanations must say about it."""

from functools import cache
from pathlib import Path

import pytest

from engine.checker.search.verdict_data import from_data, to_data
from levels.explain.why.questions import Value
from levels.typed.rulings import rule, tidied
from tests.levels.explain.truth_helpers import checked, text_of
from tests.levels.typed import samples
from tui.view.typed.report import report
from tui.view.typed.results import narrator_of

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("protocols")
FILES = {each.stem.partition("-wrong-")[0]: each for each in sorted(FOLDER.iterdir())}


@cache
def ruling_on(level, name=None):
    file = FOLDER / f"{level}-wrong-{name}.txt" if name else FILES[level]
    return rule(samples.page_for(level), tidied(file.read_text(encoding="utf-8")), full_proof=False)


def summary_of(level):
    return narrator_of(ruling_on(level)).text


@pytest.mark.parametrize("level", FILES)
def test_every_answer_is_true(level):
    assert checked(narrator_of(ruling_on(level)))


def test_a_failed_assertion_is_no_error_in_its_expression():
    assert "is false, so the assertion fails" in summary_of("senate")
    assert "Line 60: `view != 0` is true, with view = 1" in summary_of("senate")
    assert "raises an error" not in summary_of("senate")


def test_an_error_shows_where_its_value_came_from_and_offers_no_repair():
    assert "(list index out of range). " in summary_of("five-scribes")
    assert "line 87: `send(sender, STORED, term, len(log))`" in summary_of("five-scribes")


def test_two_computers_differ_in_what_they_fly_on():
    assert "They differ in picks[me]" in summary_of("bad-sensor")
    assert "OTHERS" not in summary_of("bad-sensor")


def test_a_stall_begins_with_the_process_that_stopped_and_names_no_idle_death():
    first, second, *_ = narrator_of(ruling_on("expired-lease")).inquiry.summary.findings
    assert first.text.startswith("Lock sends its last GRANT")
    assert second.text.endswith("line 50 removes A from queue.")
    assert "stops for good" not in summary_of("expired-lease")


def test_a_line_in_a_loop_is_asked_about_in_the_pass_that_gave_the_bad_reply():
    inquiry = (narrator := narrator_of(ruling_on("stale-read"))).inquiry
    last = len(narrator.story.steps)
    for question in inquiry.line(last, 24), inquiry.output(last, 0):
        assert "pending = [47, 83] and committed = 0 (pass 1 of" in text_of(inquiry.answer(question).findings)
    assert "pending = [47] and committed = 0 (pass 2 of" in text_of(
        inquiry.answer(inquiry.output(last, 1)).findings
    )


def test_a_condition_in_a_loop_comes_with_the_values_of_its_own_pass():
    inquiry = (narrator := narrator_of(ruling_on("signed-update"))).inquiry
    text = text_of(inquiry.answer(inquiry.output(len(narrator.story.steps), 0)).findings)
    assert "sealer(each, build) = Anna (pass 2 of line 3).\nLine 5: `who in AUTHORS` is true" in text
    assert "sealer(each, build) = None (pass 3 of line 3).\nLine 5: `who in AUTHORS` is false" in text


def test_a_list_that_only_grows_has_lost_nothing():
    board = "\n".join(
        line for part in report(ruling_on("the-audit")) if isinstance(part, list) for line in part
    )
    assert "[0 7 0]" in board
    assert "removed from" not in board


def test_the_post_that_is_cited_is_the_one_on_the_board_that_is_wrong():
    assert "Ash gets request(29, 1), and calls post(1)" in summary_of("head-count")


def test_a_fault_free_failure_has_only_the_clients_that_it_needs():
    ruling = ruling_on("head-count", "equal-deltas")
    run = ruling.verdict.attack
    assert sum(move.kind == "request" for move in run.moves) == 2
    assert narrator_of(ruling).text.startswith("Ash's board is left at 1, but the changes add up to 2.")
    saved = from_data(to_data(ruling.verdict, ruling.setups), ruling.setups, ruling.program.handlers)
    assert (saved.attack.moves, saved.attack.failure.goal) == (run.moves, run.failure.goal)


def test_a_value_that_a_crash_reset_names_the_restart_that_could_have_set_it():
    inquiry = (narrator := narrator_of(ruling_on("ticket-office"))).inquiry
    last = narrator.story.steps[-1]
    text = text_of(inquiry.answer(Value(last.process, "n", last.number, 0)).findings)
    assert "The restart leaves it so, despite line 6: `n = limit`." in text
