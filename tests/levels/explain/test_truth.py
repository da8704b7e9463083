"""Every answer can be given, and says only what is true of its run."""

from collections import Counter
from contextlib import suppress

import pytest

from engine.language.parse.syntax import CodeError
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.explain.why.questions import Answer, Finding, SentencePart
from levels.typed.rulings import rule, tidied
from tests.engine.checker.live.protocols_helpers import stored_story
from tests.levels.explain.handlers import any_protocol, with_handler
from tests.levels.explain.runs import Run, with_lie
from tests.levels.explain.truth import Checker
from tests.levels.explain.truth_helpers import checked, text_of
from tests.levels.typed import samples
from tests.levels.typed.odd_protocols import odd_protocol
from tests.levels.typed.service.samples import WRONG
from tests.soak import soak, times_scale

WRONG_SAMPLES = [each for each in samples.NAMES if "-wrong-" in each]


def attacked(page, text):
    ruling = rule(page, tidied(text), full_proof=False)
    return Narrator(page, Story(ruling.program, ruling.verdict.attack))


@pytest.mark.parametrize("name", list(WRONG)[::4])
@pytest.mark.slow
def test_the_answers_about_a_stored_attack_on_a_service_are_true(name):
    counts = checked(Narrator(samples.page_for("chronicle"), stored_story(name)))
    assert counts.keys() >= {"letter_read", "line_skipped", "branch", "values"}


@pytest.mark.parametrize("name", WRONG_SAMPLES[::4])
def test_the_answers_about_a_random_run_are_true_whether_or_not_it_fails(name):
    seed = WRONG_SAMPLES.index(name)
    assert checked(Run(samples.text_of(name), samples.page_for(name), seed).at_random(seed, 15).finished())


@pytest.mark.soak
@pytest.mark.parametrize("name", [each for each in WRONG_SAMPLES[::4] if "road" not in each])
@pytest.mark.usefixtures("first_failure")
def test_the_answers_about_the_enemys_attack_are_true(name):
    assert checked(attacked(samples.page_for(name), samples.text_of(name)))


@pytest.mark.soak
@pytest.mark.parametrize("level", ["fast-track", "forked-chain"])
def test_a_seal_that_a_traitor_copies_is_made_in_a_step_that_is_shown(level):
    page = samples.page_for(level)
    assert checked(attacked(page, page.file.page.starter))["copied_seal"]


@pytest.mark.soak
@pytest.mark.parametrize("use", ["stores", "outputs", "raises"])
@pytest.mark.parametrize("level", ["treaty", "first-page", "chronicle"])
def test_the_answers_about_odd_values_are_true(level, use):
    page = samples.page_for(level)
    assert checked(Run(odd_protocol(page, use), page).at_random(1, 8).finished())


@pytest.mark.parametrize("batch", [0, *map(soak, range(1, times_scale(10)))])
def test_the_answers_about_a_random_program_are_true(batch):
    counts = Counter()
    for seed in range(6 * batch, 6 * batch + 6):
        with suppress(CodeError):
            counts += checked(Run(any_protocol(seed)).at_random(seed, 7).finished())
    assert counts.keys() >= {"line_shown", "line_skipped", "values"}


@pytest.mark.parametrize(
    ("check", "said"),
    [
        ("if heard and sender == Anna:\n    heard = 9", "Line 7: `sender == Anna` is false"),
        ("if sender == Anna or [][heard]:\n    heard = 9", "raises an error, with sender = Dora and heard = 1"),
    ],
)
def test_a_check_that_rejects_a_lie_is_not_said_to_pass_it(check, said):
    inquiry = (narrator := with_lie(check)).inquiry
    [lie] = [each.number for each in narrator.story.steps if each.letter and not each.letter.scene]
    text = text_of(inquiry.answer(inquiry.message(lie)).findings)
    assert said in text
    assert "is true" not in text + text_of(inquiry.about(lie).findings)
    assert checked(narrator)


@pytest.mark.parametrize(
    ("code", "said"),
    [
        (
            "for item in log:\n    if item:\n        term += 1",
            "`term += 1`, is skipped at least once in step 4",
        ),
        ("for item in log:\n    term = item\n    if item == 0:\n        break", "`item == 0` is true"),
        ("while True:\n    term = 1 - term", "has no effect in step 4: in line 13, `True` begins a loop"),
    ],
)
def test_a_line_in_a_loop_is_not_simply_called_skipped(code, said):
    inquiry = (narrator := Run(with_handler(code)).finished()).inquiry
    step = next(each for each in narrator.story.steps if each.letter)
    text = text_of(inquiry.answer(inquiry.value(step.process, "term", step.number)).findings)
    assert said.replace("step 4", f"step {step.number}") in text


def test_a_line_does_not_finish_if_its_helper_raises_an_error():
    narrator = Run(with_handler("term = larger(log, 1)")).finished()
    text = text_of(narrator.inquiry.about(len(narrator.story.steps)).findings)
    assert "`term = larger(log, 1)` does not finish" in text


def test_a_value_that_has_changed_since_it_was_read_says_so():
    run = Run(with_handler("old = term\nterm += 1\nif old > 50:\n    sign()")).finished()
    assert " before line 14)" in text_of(run.inquiry.summary.findings)


def test_the_line_that_names_a_collection_is_shown():
    narrator = Run(with_handler("rows = [log, []]\nrow = rows[0]\nterm = len(row)")).finished()
    inquiry, step = narrator.inquiry, next(each for each in narrator.story.steps if each.letter)
    assert "Line 14: `row = rows[0]`" in text_of(inquiry.answer(inquiry.line(step.number, 15)).findings)


def test_only_the_skipped_call_of_a_conditional_expression_is_quoted():
    summary = Run(with_handler("sign() if number > 5 else log.append(1)")).finished().inquiry.summary
    assert "Line 13, `sign()`, is skipped" in text_of(summary.findings)


@pytest.mark.parametrize(
    "sentence",
    [
        "In step 1, Bruno begins.",
        "In step 4, Bruno reads Carla's NOTE.",
        "Line 13: `number > 5` is true.",
        "Line 13: `number > 5` is false, with |number = 6|.",
        "Line 13: `number > 6` is false.",
        "Line 13 is skipped in step 4: no.",
        "Line 14 runs in step 4.",
        "NOTE, sent in step 1, is lost.",
        "In step 4, Bruno changes term from 1 to 2.",
    ],
)
def test_the_checker_rejects_a_false_sentence(sentence):
    checker = Checker(Run(with_handler("if number > 5:\n    term = 2")).finished().story)
    with pytest.raises(AssertionError):
        checker.check(Answer("", (Finding(tuple(map(SentencePart, sentence.split("|"))), step=4),)))
