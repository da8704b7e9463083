"""A payment by remote procedure call, with one fault: how much is paid?"""

from dataclasses import dataclass
from functools import cache
from typing import Any, Final, Literal

from engine.model.day import Fault, day
from engine.model.faults import Faults
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols import machine
from levels.generals.exam_paper.question import ExamQuestion, QuestionPart, SeededRandom, Statements

CLERK: Final = 1

Rule = Literal["once", "again", "pays first", "notes first"]
FaultKind = Literal[
    "request lost", "receipt lost", "request last", "receipt last", "faints before", "faints between"
]

_STYLES: Final[dict[Rule, dict[str, Any]]] = {
    "once": {"style": "no-retry"},
    "again": {"style": "at-least-once"},
    "pays first": {"style": "at-most-once", "table": "act-first"},
    "notes first": {"style": "at-most-once", "table": "note-first"},
}
_FAULTS: Final[dict[FaultKind, Fault]] = {
    "request lost": Fault(1, "capture"),
    "receipt lost": Fault(2, "capture"),
    "request last": Fault(1, "delay"),
    "receipt last": Fault(2, "delay"),
    "faints before": Fault(1, "crash", CLERK),
    "faints between": Fault(0, "crash", CLERK, 1),
}
_BETWEEN: Final[dict[Rule, str]] = {
    "once": "after paying, but before sending the receipt",
    "again": "after paying, but before sending the receipt",
    "pays first": "after paying, but before writing it down",
    "notes first": "after writing it down, but before paying",
}
_HOW: Final[dict[Rule, tuple[str, ...]]] = {
    "once": ("The treasury sends its request once.", "The clerk pays, then writes a receipt."),
    "again": (
        "The treasury retries until a receipt comes.",
        "The clerk pays every request, then writes a receipt.",
    ),
    "pays first": (
        "The treasury retries until a receipt comes.",
        "The clerk never pays a request already on his list.",
        "He pays, then writes it down, then writes a receipt.",
    ),
    "notes first": (
        "The treasury retries until a receipt comes.",
        "The clerk never pays a request already on his list.",
        "He writes it down, then pays, then writes a receipt.",
    ),
}
_WHY: Final[dict[tuple[bool, int], str]] = {
    (False, 0): "The only request was lost, and nobody retries.",
    (False, 10): "Only one request reached him, and he paid it.",
    (False, 20): "Two requests reached him, and he paid both: he has no list.",
    (True, 0): "The request was on his list when it came again, but he had not paid yet.",
    (True, 10): "He pays the first request that reaches him; any later one is on his list.",
    (True, 20): "He had paid, but it was not on his list yet when the request came again.",
}


@dataclass(frozen=True, slots=True)
class Payment:
    """How the treasury and the clerk work, and what goes wrong."""

    rule: Rule
    mishap: FaultKind

    @property
    def answer(self) -> int:
        return _paid(self.rule, self.mishap)


@cache
def _paid(rule: Rule, mishap: FaultKind) -> int:
    built = machine("remote-call", **_STYLES[rule])
    model = Asynchronous(built, (None,) * built.processes, Faults(captures=1, crashes=1, restarts=1))
    report = built.report(model, day(model, [_FAULTS[mishap]]).run.now)
    return -int(report["balance"])


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick a payment, favouring those with the wrong total."""
    while True:
        payment = Payment(draw.choice(tuple(_STYLES)), draw.choice(tuple(_FAULTS)))
        if payment.answer != 10 or draw.below(3) == 0:
            return build_question(payment)


def build_question(payment: Payment) -> ExamQuestion:
    rule, paid = payment.rule, payment.answer
    has_list = rule in ("pays first", "notes first")
    memory = "has only his list" if has_list else "remembers nothing"
    happens = {
        "request lost": "The first request is lost on the road.",
        "receipt lost": "The first receipt is lost on the road.",
        "request last": "The first request arrives late, after all the other letters.",
        "receipt last": "The first receipt arrives late, after all the other letters.",
        "faints before": "The clerk crashes, misses the first request, and then recovers.",
        "faints between": f"The clerk crashes {_BETWEEN[rule]}. He recovers at once, and {memory}.",
    }[payment.mishap]
    return ExamQuestion(
        "A payment",
        f"The treasury writes to its clerk: pay the rider 10. {happens} Nothing else goes wrong.",
        "How much does the rider get in total?",
        (QuestionPart(("0", "10", "20", "30"), str(paid)),),
        _WHY[has_list, paid],
        "the-receipt",
        exhibit=Statements(_HOW[rule]),
        facts=payment,
    )
