"""The level on the gate and the spy keeps the rules of seals, and names its fallacies and each mistake."""

import pytest

from engine.language.setup import Line
from levels.cards.explain.diagnosis import diagnose
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

PASSWORD, REPLAY, BACK_GATE, NAP, _ = NIGHTS = nights_of(shipped().level("swordfish"))


def test_the_spy_can_pass_on_a_sealed_letter_in_every_night():
    assert all(night.faults.copies for night in NIGHTS)


def test_the_password_falls_to_a_fallacy():
    attack = PASSWORD.verdict(PASSWORD.opening(PASSWORD.solution)).attack
    assert "“The network is secure”" in diagnose(PASSWORD, attack).cause


def test_a_second_gate_breaks_orders_that_held_with_one():
    assert REPLAY.verdict(REPLAY.solution).holds
    assert BACK_GATE.opening(REPLAY.solution) == REPLAY.solution
    assert "Titus opens" in diagnose(BACK_GATE, BACK_GATE.verdict(REPLAY.solution).attack).consequence


def test_the_nap_needs_one_line_replaced_and_one_added():
    orders = NAP.opening(REPLAY.solution)
    request, answer = NAP.open
    edited = {
        request: (*orders[request][:-1], Line("ask", 2)),
        answer: (*orders[answer][:-1], Line("forget"), orders[answer][-1]),
    }
    assert NAP.verdict(orders | edited).holds


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (PASSWORD, "a hash", "no idea what the password is"),
        (PASSWORD, "any seal", "the spy's own"),
        (REPLAY, "the date", "seal, date and all"),
        (REPLAY, "no number", "nothing to look up"),
        (REPLAY, "only the last letter", "only at the last number"),
        (REPLAY, "the seal comes last", "of a forged letter"),
        (REPLAY, "one order a day", "took the second for a copy"),
        (NAP, "the list", "“There is one administrator”"),
        (NAP, "any seal on the answer", "the spy's own"),
        (NAP, "ask for anybody", "without first looking"),
        (NAP, "ask for any seal", "his own ring"),
        (NAP, "any word", "passed on YES fig"),
        (NAP, "a counted question", "After his nap, Janus asked “1” again"),
        (NAP, "the word stays good", "went on waiting for “fig”"),
        (NAP, "forget before the seal", "A forged YES made Janus forget"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_each_mistake_is_named(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause
