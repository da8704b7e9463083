"""The engine's answers to worked examples for each question generator."""

import pytest

from engine.model.orders import ATTACK as A
from engine.model.orders import RETREAT as R
from levels.generals.exam_paper.question import SeededRandom
from levels.generals.exam_paper.questions.the_account import Payment
from levels.generals.exam_paper.questions.the_address import Relocation
from levels.generals.exam_paper.questions.the_fall import ATTACKS, PARTED, RETREATS, CrashRun
from levels.generals.exam_paper.questions.the_fallacy import FaultyRun
from levels.generals.exam_paper.questions.the_false_row import FalseRow
from levels.generals.exam_paper.questions.the_least_army import ArmyFacts
from levels.generals.exam_paper.questions.the_letter import LetterPlan, _plan
from levels.generals.exam_paper.questions.the_office import OfficeFacts
from levels.generals.exam_paper.questions.the_readers import ReadingOrders
from levels.generals.exam_paper.questions.the_suspects import Suspects
from levels.generals.exam_paper.questions.the_tally import TallyFacts
from levels.generals.exam_paper.questions.the_words import MessageCount

CHAIN = ((0, 0), (1, 1), (0, 2), (1, 3))


@pytest.mark.parametrize(
    ("plan", "alone"),
    [
        (LetterPlan(((0, 0), (0, 0), (1, 2), (0, 3)), (1, 2)), 3),
        (LetterPlan(CHAIN, (1, 1)), 2),
        (LetterPlan(CHAIN, (1, 2)), 3),
    ],
)
def test_one_letter_makes_one_army_march_alone(plan: LetterPlan, alone: int) -> None:
    assert plan.alone == (alone,)
    assert plan.is_nontrivial


def test_a_plan_that_no_lost_letter_splits_is_not_used() -> None:
    assert not LetterPlan(((0, 0), (1, 1)), (1, 2)).is_nontrivial


@pytest.mark.parametrize(
    ("fall", "done"),
    [
        (CrashRun((R, A, A, A), 2, 0, ()), ATTACKS),
        (CrashRun((A, R, R, A), 1, 2, (0, 1, 3)), RETREATS),
        (CrashRun((A, A, R, A), 1, 2, (1, 3)), PARTED),
    ],
)
def test_decisions_after_one_crash(fall: CrashRun, done: str) -> None:
    assert fall.answer == done


@pytest.mark.parametrize(
    ("evening", "disobeyed", "fallacy"),
    [
        (FaultyRun(5, "lost", ((0, 2), (3, 1))), (1,), "the network is reliable"),
        (FaultyRun(5, "late", ((0, 4), (1, 2))), (2,), "latency is zero"),
        (FaultyRun(4, "mirrored", ((2, 2),)), (2,), "the network is homogeneous"),
        (FaultyRun(4, "cut", ((0, 1), (0, 3))), (1, 2, 3), "topology does not change"),
        (FaultyRun(5, "lost", ()), (), "the network is reliable"),
    ],
)
def test_who_disobeys_under_each_fallacy(evening: FaultyRun, disobeyed: tuple[int, ...], fallacy: str) -> None:
    assert evening.disobeyed == disobeyed
    assert evening.answer == fallacy


@pytest.mark.parametrize(
    ("tally", "done"),
    [
        (TallyFacts(3, (A, R, R, R, A, A)), R),
        (TallyFacts(5, (A, R, A, R, A)), A),
        (TallyFacts(3, (A, A, R, R)), R),
    ],
)
def test_a_lieutenants_decision_from_the_votes(tally: TallyFacts, done: str) -> None:
    assert tally.answer == done
    assert tally.is_nontrivial


@pytest.mark.parametrize(
    ("suspects", "known"),
    [
        (Suspects(2, (A, A, A, R)), {0: "cannot tell", 1: "loyal", 3: "loyal", 4: "cannot tell"}),
        (Suspects(3, (A, A, R, A)), {0: "traitor", 1: "loyal", 2: "loyal", 4: "loyal"}),
        (Suspects(2, (A, R, A, R)), {0: "traitor", 1: "loyal", 3: "loyal", 4: "loyal"}),
    ],
)
def test_what_the_letters_prove_about_each_general(suspects: Suspects, known: dict[int, str]) -> None:
    assert suspects.answer == known


@pytest.mark.parametrize(
    "row", [FalseRow(A, 5, 4, (1, 3)), FalseRow(R, 3, 5, (1, 2)), FalseRow(R, 4, 2, (1, 3))]
)
def test_only_the_liar_can_explain_the_false_row(row: FalseRow) -> None:
    assert row.suspects == (frozenset({row.liar}),)


@pytest.mark.parametrize(
    ("army", "least"),
    [(ArmyFacts(1), 4), (ArmyFacts(2), 7), (ArmyFacts(1, sealed=True), 3), (ArmyFacts(2, sealed=True), 4)],
)
def test_the_oracle_breaks_every_smaller_army(army: ArmyFacts, least: int) -> None:
    assert army.answer == least


@pytest.mark.parametrize(
    ("words", "sent", "by_round"),
    [
        (MessageCount(6, 1), 25, (5, 20)),
        (MessageCount(6, 2), 85, (5, 20, 60)),
        (MessageCount(7, 3), 516, (6, 30, 120, 360)),
    ],
)
def test_number_of_values_sent(words: MessageCount, sent: int, by_round: tuple[int, ...]) -> None:
    assert words.answer == sent
    assert words.by_round == by_round


@pytest.mark.parametrize(
    ("payment", "paid"),
    [
        (Payment("again", "receipt last"), 20),
        (Payment("notes first", "request last"), 10),
        (Payment("once", "faints before"), 0),
        (Payment("pays first", "faints between"), 20),
        (Payment("notes first", "faints between"), 0),
    ],
)
def test_amount_paid_to_the_rider(payment: Payment, paid: int) -> None:
    assert payment.answer == paid


FIRM = "key to a book, which checks the key's number"


@pytest.mark.parametrize(
    ("offices", "failing"),
    [
        (
            OfficeFacts(
                (
                    FIRM,
                    "news, sent until a receipt",
                    "news, sent once to each reader",
                    "request to pay, sent once",
                ),
                "delay",
            ),
            "news, sent until a receipt",
        ),
        (
            OfficeFacts(
                (
                    "request to pay, sent until a receipt",
                    "key, lent for an hour",
                    "news, sent until a receipt",
                    FIRM,
                ),
                "crash",
            ),
            "request to pay, sent until a receipt",
        ),
        (
            OfficeFacts(
                (
                    "news, sent once to each reader",
                    "request to pay, sent once",
                    FIRM,
                    "questions, numbered by their writer",
                ),
                "delay",
            ),
            "questions, numbered by their writer",
        ),
    ],
)
def test_one_of_four_services_can_fail(offices: OfficeFacts, failing: str) -> None:
    assert offices.failing == (failing,)


@pytest.mark.parametrize(
    ("first", "second", "kept"),
    [
        ("B1 A1 B2 A2", "B2 B1 A2 A1", (False, False)),
        ("A1 B1 A2 B2", "A1 A2 B1 B2", (True, False)),
        ("A1 A2 B1 B2", "A1 A2 B1 B2", (True, True)),
        ("A2 A1 B1 B2", "A2 A1 B1 B2", (False, True)),
    ],
)
def test_which_orderings_were_preserved(first: str, second: str, kept: tuple[bool, bool]) -> None:
    assert ReadingOrders(tuple(first.split()), tuple(second.split())).answer == kept


@pytest.mark.parametrize(
    ("move", "last"), [(Relocation(2, 11, 13), 15), (Relocation(5, 12, 12), 17), (Relocation(3, 10, 12), 15)]
)
def test_the_last_day_of_the_old_address(move: Relocation, last: int) -> None:
    assert move.answer == last


@pytest.mark.soak
def test_the_engine_captures_the_letter_in_the_question() -> None:
    """Recomputed without the engine: a letter arrives if it is not captured and its predecessor arrived."""

    def marches(plan: LetterPlan, taken: int) -> tuple[bool, ...]:
        came, got = set(), [0, 0]
        for number, (writer, after) in enumerate(plan.letters, 1):
            if number != taken and (not after or after in came):
                came.add(number)
                got[1 - writer] += 1
        return tuple(count >= need for count, need in zip(got, plan.needs, strict=True))

    for seed in range(200):
        plan = _plan(SeededRandom(f"plan {seed}"))
        for taken in range(len(plan.letters) + 1):
            assert plan.marching(taken) == marches(plan, taken), (plan, taken)
