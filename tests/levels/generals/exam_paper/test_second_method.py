"""Recomputes the exam's answers from the question text, without the engine."""

import re
from collections.abc import Callable
from itertools import product

import pytest

from levels.generals.exam_paper.paper import make_question
from levels.generals.exam_paper.question import DataTable, ExamQuestion, Statements
from tests.soak import times_scale

Answers = list[str]


def rows(question: ExamQuestion) -> list[tuple[str, ...]]:
    """The cells of a list."""
    assert isinstance(question.exhibit, DataTable)
    return list(question.exhibit.rows)


def lines(question: ExamQuestion) -> list[str]:
    """The sentences that belong to the text."""
    assert isinstance(question.exhibit, Statements)
    return list(question.exhibit.sentences)


def numbers(text: str) -> list[int]:
    """The numbers in a text."""
    return [int(number) for number in re.findall(r"\d+", text)]


def the_fall(question: ExamQuestion) -> Answers:
    """Each writes all that he knows, once or twice."""
    knows = {cells[0][:2]: {cells[1]} for cells in rows(question)}
    (fallen,) = (cells[0][:2] for cells in rows(question) if cells[2])
    letter = question.text.rpartition(": ")[2]
    reached = set(knows) if letter.startswith("all others") else set(re.findall(r"G\d", letter))
    for time in range(2 if "twice" in question.text else 1):
        before = {name: set(orders) for name, orders in knows.items()}
        for writer, reader in product(knows, knows):
            if writer != fallen or (time == 0 and reader in reached):
                knows[reader] |= before[writer]
    done = {"RETREAT" if len(orders) == 2 else min(orders) for name, orders in knows.items() if name != fallen}
    return ["not all do the same" if len(done) == 2 else f"all {done.pop().lower()}"]


def the_fallacy(question: ExamQuestion) -> Answers:
    """What was seen names the fallacy; who retreats is counted again."""
    *seen, done = lines(question)
    army = [f"L{i + 1}" for i in range(numbers(question.text)[0])]
    silent = {(a, b) for line in seen for a, b in re.findall(r"(\w+) to (\w+):", line)}
    mirrored = {line[:2] for line in seen if "reads the symbol" in line}
    told = {name: ("C", name) not in silent for name in army}
    away = []
    for name in army:
        voices = [told[other] and (other, name) not in silent for other in army if other != name] + [told[name]]
        if name in mirrored or 2 * sum(voices) <= len(voices):
            away.append(name)
    assert away == (army if done == "All lieutenants retreat." else re.findall(r"L\d", done)), question
    return [
        fallacy
        for sign, fallacy in {
            "never came": "the network is reliable",
            "late": "latency is zero",
            "road was cut": "topology does not change",
            "reads the symbol": "the network is homogeneous",
        }.items()
        if any(sign in line for line in seen)
    ]


def the_tally(question: ExamQuestion) -> Answers:
    """Most voices, with his own."""
    voices = [order for _, order in rows(question)]
    return ["ATTACK" if 2 * voices.count("ATTACK") > len(voices) else "RETREAT"]


def the_suspects(question: ExamQuestion) -> Answers:
    """Everybody who can be the traitor: the words of all others then fit together."""
    (_, own), *others = rows(question)
    said = {cells[0][:2]: cells[1] for cells in others}
    can = [{"C"}]
    if all(order == own for order in said.values()):
        can.append(set())
    can += [{name} for name in said if all(said[other] == own for other in said if other != name)]
    return [
        "traitor" if all(ask.about in who for who in can)
        else "cannot tell" if any(ask.about in who for who in can)
        else "loyal"
        for ask in question.asks
    ]  # fmt: skip


def the_false_row(question: ExamQuestion) -> Answers:
    """The one row in which two cells differ from what those men say themselves."""
    assert isinstance(question.exhibit, DataTable)
    names = [column[3:] for column in question.exhibit.headings[1:]]
    table = {label[:2]: dict(zip(names, cells, strict=True)) for label, *cells in question.exhibit.rows}
    own = {name: cells["C"] for name, cells in table.items()}
    assert len(set(own.values())) == 1
    false = [(name, of) for name, cells in table.items() for of in own if of != name and cells[of] != own[of]]
    assert len(false) == 2
    return [name for name in own if [row for row, _ in false] == [name, name]]


def the_least_army(question: ExamQuestion) -> Answers:
    """The bounds of the theorems, which need as many rounds as there are liars."""
    may, after, how = lines(question)
    liars = 1 if may.startswith("One") else 2
    assert numbers(after) == [liars]
    return [str(liars + 2 if how.startswith("Everybody seals") else 3 * liars + 1)]


def the_words(question: ExamQuestion) -> Answers:
    """Every word, one after the other, with the men through whom it has gone."""
    lieutenants = range(numbers(question.text)[0])
    sent = 0
    words: list[tuple[int, ...]] = [()]
    for _ in rows(question):
        words = [(*gone, reader) for gone in words for reader in lieutenants if reader not in gone]
        sent += len(words)
    return [str(sent)]


def the_account(question: ExamQuestion) -> Answers:
    """Each request that reaches the clerk, and whether he faints in the middle of it."""
    how, happens = " ".join(lines(question)), question.text
    faints = "The clerk crashes after" in happens
    lost = "The first request is lost" in happens or "misses the first request" in happens
    assert faints or lost or "The first receipt" in happens or "The first request arrives late" in happens
    reached = ("retries" in how) + (not lost)
    listed, paid = False, 0
    for number in range(reached):
        if listed and "never pays a request already on his list" in how:
            continue
        stopped = faints and number == 0
        notes_first = "writes it down, then pays" in how
        paid += 0 if stopped and notes_first else 10
        listed = notes_first or not stopped
    return [str(paid)]


CAN_FAIL = {
    "very late": {
        "request to pay, sent until a receipt",
        "news, sent until a receipt",
        "key, lent for an hour",
        "questions, numbered by their writer",
    },
    "may crash": {
        "request to pay, sent once",
        "request to pay, sent until a receipt",
        "news, sent once to each reader",
        "key, lent until it is handed back",
    },
}


def the_office(question: ExamQuestion) -> Answers:
    """What was found on paper for each service."""
    (mishap,) = lines(question)
    (broken,) = (services for sign, services in CAN_FAIL.items() if sign in mishap)
    return [option for option in question.asks[0].options if option in broken]


def the_readers(question: ExamQuestion) -> Answers:
    """What stands before what."""
    read = [letters.split() for _, letters in rows(question)]
    own = all(told.index(f"{name}1") < told.index(f"{name}2") for told in read for name in "AB")
    return ["yes" if kept else "no" for kept in (own, read[0] == read[1])]


def the_address(question: ExamQuestion) -> Answers:
    """Who asks on the day on whose evening the directory hears of it still gets the old answer."""
    (_, _), (_, told), (_, believed) = rows(question)
    return [f"day {numbers(told)[0] + numbers(believed)[0]}"]


METHODS: tuple[Callable[[ExamQuestion], Answers], ...] = (
    the_fall, the_fallacy, the_tally, the_suspects, the_false_row, the_least_army,
    the_words, the_account, the_office, the_readers, the_address,
)  # fmt: skip


def check(method: Callable[[ExamQuestion], Answers], seeds: range) -> None:
    """Compare the answers of the generator with the same name."""
    for seed in seeds:
        question = make_question(method.__name__, seed)
        assert [ask.right for ask in question.asks] == method(question), seed


@pytest.mark.parametrize("method", METHODS, ids=lambda method: method.__name__)
def test_a_second_method_finds_the_same_answers(method: Callable[[ExamQuestion], Answers]) -> None:
    check(method, range(15))


@pytest.mark.soak
@pytest.mark.parametrize("method", METHODS, ids=lambda method: method.__name__)
def test_a_second_method_finds_the_same_answers_over_many_seeds(
    method: Callable[[ExamQuestion], Answers],
) -> None:
    check(method, range(15, times_scale(60)))
