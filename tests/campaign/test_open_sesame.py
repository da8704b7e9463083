"""The level on the gate and the spy names each mistake, and its attacks can be played."""

from dataclasses import replace
from importlib.resources import files

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.verdicts import verdict
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import tricks
from levels.format.io.toml_source import source_of
from tests.levels.cards.examples import nights_in

FILE = files("levels") / "archive/retired/open-sesame.toml"
PASSWORD, COPYIST, NAP, BACK_GATE, EXPERT = nights_in(source_of(FILE.read_bytes(), FILE.name))


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (PASSWORD, "a hash", "no idea what the password is"),
        (COPYIST, "random numbers", "the check let it through"),
        (COPYIST, "random numbers must rise", "99, and then 42"),
        (PASSWORD, "any seal", "the spy's own"),
        (COPYIST, "the date", "seal, date and all"),
        (COPYIST, "only the last letter", "the check let it through"),
        (COPYIST, "the seal comes last", "of a forged letter"),
        (COPYIST, "no seal", "The spy wrote that OPEN himself"),
        (COPYIST, "one order a day", "took the second for a copy"),
        (NAP, "open, and ask later", "while the ink was still wet"),
        (NAP, "any word", "The spy copied YES fig"),
        (NAP, "a counted question", "After his nap, Janus asked “1” again"),
        (NAP, "Caesar answers anything", "had no cart waiting"),
        (NAP, "the word stays good", "went on waiting for “fig”"),
        (NAP, "forget before the seal", "A forged YES made Janus forget"),
        (BACK_GATE, "forget before the seal", "A forged YES made Janus forget"),
        (BACK_GATE, "name the asker", "obligingly sealed that name"),
        (BACK_GATE, "always Janus", "It named Janus"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_each_classic_mistake_is_named(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


@pytest.mark.soak
def test_the_word_may_be_forgotten_after_the_gate_has_opened():
    lines = (Line("match"), Line("sealed", 1), Line("open"), Line("forget"))
    assert NAP.verdict(NAP.solution | {HandlerId("keeper", "YES"): lines}).holds


@pytest.mark.parametrize("night", [NAP, BACK_GATE], ids=["nap", "back gate"])
def test_a_win_shows_the_cart_getting_in(night):
    [run] = victory_runs(night, night.solution, None)
    assert run.world.view(run.states[-1])["Janus"].fields["opened"] == 1
    assert "The cart is in." in diagnose(night, run).consequence


def copyist(night):
    """The setup of the narrow enemy who only copies letters."""
    return night.setups[0].narrowed(night.setups[0].narrow[1])


def test_the_named_answer_survives_three_copies_in_any_order():
    setup = copyist(BACK_GATE)
    stronger = replace(setup, faults=replace(setup.faults, lies=3, reorders=True))
    assert verdict([stronger], BACK_GATE.solution).holds


@pytest.mark.parametrize("night", [NAP, BACK_GATE], ids=lambda night: night.title)
def test_a_sealed_blank_word_does_not_open_a_gate_that_has_asked_nothing(night):
    setup = copyist(night)
    blank = {**setup.constants, "WORDS": ("",), "NAMES": ("", "Janus")}
    stronger = replace(setup, faults=replace(setup.faults, lies=3), constants=blank, targets={})
    assert verdict([stronger], night.solution).holds


def with_lie(night, trace, lie, at=None):
    """The run with one more letter from the spy, by default just before Caesar goes to bed."""
    at = len(trace.moves) - 1 if at is None else at
    [trick] = (t for t in tricks(trace) if t.at == at and t.text(night, trace) == f"The spy sends {lie}")
    return trick.applied_to(trace)


@pytest.mark.soak
def test_the_back_gate_opens_only_if_it_asks_first():
    calm = play(BACK_GATE.verdict(BACK_GATE.opening(NAP.solution)).attack.world)
    late = with_lie(BACK_GATE, calm, "OPEN 1 (CS) to Titus")
    assert "no cart waiting" in diagnose(BACK_GATE, late).cause
    early = with_lie(BACK_GATE, calm, "OPEN 1 (CS) to Titus", at=1)
    assert "You have a copy" in diagnose(BACK_GATE, early).cause
    assert "The seal was real" in diagnose(BACK_GATE, with_lie(BACK_GATE, early, "YES yak (CS) to Titus")).cause


@pytest.mark.soak
def test_the_expert_stops_a_reflection_but_not_an_answer_from_the_other_gate():
    trace = play(EXPERT.verdict(EXPERT.solution).attack.world)
    for lie, wins, comment in (
        ("OPEN 1 (CS) to Janus", False, "who else could"),
        ("ASK eel (JS) to Janus", False, "Chapter one"),
        ("ASK eel (JS) to Titus", False, "stopped splashing"),
        ("YES eel Janus (CS) to Janus", True, "Titus answered Janus's question"),
    ):
        trace = with_lie(EXPERT, trace, lie)
        assert bool(trace.failure) is wins
        assert comment in diagnose(EXPERT, trace).cause


def test_a_letter_with_no_number_is_said_to_have_none():
    orders = COPYIST.solution | {HandlerId("commander", "start"): (Line("order", 2),)}
    assert "It has no number" in diagnose(COPYIST, COPYIST.verdict(orders).attack).cause


def test_the_win_that_names_the_replay_attack_shows_one():
    [run] = victory_runs(COPYIST, COPYIST.solution, None)
    assert ("Caesar", "Spy") in [step.fields.get("seals") for step in steps_of(run)]
