"""The exams on the main path. Each answer is worked out again from what the question shows."""

import re
from hashlib import sha256
from itertools import islice

import pytest

from levels.course.variants import exam_variants
from levels.format.campaign import shipped
from levels.format.exam_file import PATH_EXAMS, QUESTIONS, exam_id, exam_seed
from levels.game.today import new_exam
from levels.generals.exam_paper.paper import generators, make_question, questions
from levels.store.home import Home
from tests.levels.generals.exam_paper.questions_helpers import Places, check
from tests.tui.app.screens.player import player
from tui.view.campaign.cards import main_path

pytestmark = pytest.mark.slow

SEEDS = PATH_EXAMS[:24]


def asked(name):
    """Each question, its text with its exhibit, and its right answers."""
    for seed in SEEDS:
        question = make_question(name, seed)
        yield question, " ".join((question.text, *question.exhibit.lines())), [a.right for a in question.asks]


def majority(votes):
    return "A" if votes.count("A") > votes.count("R") else "R"


@pytest.mark.parametrize("name", generators(SEEDS[0]))
def test_questions_are_short_vary_and_point_to_the_main_path(name):
    assert len({check(name, seed, Places()) for seed in SEEDS}) > 1
    # No level of the main path makes the player suffer from bandwidth or from cost.
    assert {question.level for question, _, _ in asked(name)} <= {*main_path(shipped()), "endless", "free"}


def test_a_new_exam_has_signatures_and_flp(tmp_path):
    names = generators(exam_seed(new_exam(Home(tmp_path))))
    assert len(names) == QUESTIONS
    assert {"signatures", "flp"} <= set(names)


def test_a_number_keeps_its_questions():
    answers = [(sorted(a.options), a.right) for seed in SEEDS[:5] for q in questions(seed) for a in q.asks]
    assert sha256(repr(answers).encode()).hexdigest()[:16] == "e4bce544ad360903"


@pytest.mark.parametrize("seed", [17, PATH_EXAMS[17]])
def test_variants_keep_to_their_syllabus(seed):
    variants = islice(exam_variants(shipped().level(exam_id(seed))), 3)
    assert {each["stage"][0]["task"]["seed"] in PATH_EXAMS for each in variants} == {seed in PATH_EXAMS}


def test_the_default_fails_only_against_a_loyal_order_to_attack():
    for _, text, right in asked("default"):
        assert right == ["obedience" if "C orders both to ATTACK" in text else "neither"]


def test_the_table_is_decided_column_by_column():
    ties = 0
    for question, _, right in asked("table"):
        _, *columns = zip(*question.exhibit.rows, strict=True)
        (liar,) = (column for column in columns if {"A", "R"} <= set(column))
        assert [each[0] for each in right] == [majority(liar), majority(list(map(majority, columns)))]
        ties += liar.count("A") == liar.count("R")
    assert ties


def test_an_army_follows_the_bounds():
    for _, text, right in asked("army"):
        d = int(re.search(r"Up to (\d)", text)[1])
        assert list(map(int, right)) == [3 * d + 1, d + 1, 3 * d * (3 * d - 1)]


def test_only_a_limit_on_delays_proves_a_crash():
    for _, text, right in asked("flp"):
        waited, bounded, limit = re.search(r"waited (\d).* (\w+): a live.*? (\d)", text).groups()
        assert right == [bounded if waited > limit else "neither", re.search(r"(\w+): it usually", text)[1]]


def test_traitors_have_only_their_own_seals():
    for question, _, right in asked("signatures"):
        traitors = set(re.findall(r"C|L\d", question.exhibit.lines()[0]))
        assert right == ([o for o in question.asks[0].options if set(o.split("+")) <= traitors] or ["none"])


def test_a_payment_needs_a_retry_a_filter_and_after_a_crash_a_transaction():
    assert {"nothing", "a transaction"} <= {lacks for _, _, (_, lacks) in asked("middleware")}
    for _, text, (paid, lacks) in asked("middleware"):
        if "Nobody ever crashes" not in text:
            assert (paid, lacks) == ("20" if "crashes after paying" in text else "0", "a transaction")
            continue
        retries, filters = "retries" in text, "his list" in text
        arrivals = retries + ("receipt is lost" in text)
        assert int(paid) == 10 * (1 if filters else arrivals)
        assert ("retries" not in lacks, "filter" not in lacks) == (retries, filters)


@pytest.mark.parametrize("seed", SEEDS[:4])
async def test_every_question_is_answered_by_keys_on_a_small_screen(seed, tmp_path):
    async with player(tmp_path, start=exam_id(seed)) as you:
        await you.begin()
        for question in questions(seed):
            shown = you.shown()
            assert question.title in shown
            assert question.asked in shown
            assert you.footer["space"] in ("change", "choose")
            if len(question.asks) > 1:
                assert shown.index("Options:") < shown.index(you.sentence)
            await you.press(" right ".join(["space"] * len(question.asks)))
            assert "enter" in you.footer
            await you.press("enter")
        assert len(you.session.answers) == QUESTIONS
