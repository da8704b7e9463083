"""Skipping mirror images and using helpers make a verdict sooner, and never another."""

import subprocess
from dataclasses import replace
from unittest.mock import patch

import pytest

from engine.checker.search import helpers as _helpers
from engine.checker.search import verdicts
from engine.checker.search.symmetry import is_mirror_image
from engine.oracle.question import SearchLimits
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from tests.soak import soak

pytestmark = pytest.mark.slow

TEXT = shipped().source("the-siege").read_text("utf-8")
FIRST, _, LAST = nights_of(shipped().level("the-siege"))
CHECK = "if name != seals[0]: stop()"


def mirrored(night):
    pairs = ((a, b) for at, a in enumerate(night.setups) for b in night.setups[at + 1 :])
    return [(a, b) for a, b in pairs if is_mirror_image(a, b, night.solution)]


def summary(verdict):
    return (
        verdict.holds,
        verdict.states,
        verdict.attack and (verdict.attack.world.traitors, verdict.attack.moves),
    )


def test_only_geta_gets_an_old_order_so_only_the_other_two_are_alike():
    found = [(*a.faults.traitors, *b.faults.traitors, b.constants["WISH"]) for a, b in mirrored(LAST)]
    assert found == [("Otho", "Numa", "ATTACK"), ("Otho", "Numa", "RETREAT")]


@pytest.mark.parametrize("night", [FIRST, soak(LAST)], ids=lambda night: night.title)
def test_mirror_images_have_the_same_verdict_when_both_are_searched(night):
    for pair in mirrored(night)[:1]:
        for orders in (night.solution, *night.wrong.values()):
            one, other = (verdicts.verdict([replace(each, narrow=())], orders) for each in pair)
            assert one.holds == other.holds
            assert (
                one.states == other.states if one.holds else one.attack.fault_count == other.attack.fault_count
            )


@pytest.mark.parametrize(
    "test",
    [
        "name == Numa",
        "name == 'Otho'",
        "name < me",
        "name == ARMY[2]",
        "name == max(ARMY)",
        "name[0] == 'N'",
        "len(name) == 4",
        "name in 'Numa and Geta'",
        "name == 'Nu' + 'ma'",
        "urn and urn[0][0] == name",
        "sorted((name, me))[0] == me",
        "tuple(each for each in ARMY if each != me) == (name, sender)",
    ],
)
def test_code_that_can_tell_two_names_apart_is_searched_for_both(test):
    assert CHECK in TEXT
    assert not mirrored(nights_of(loads(TEXT.replace(CHECK, f"if {test}: stop()")))[0])


def test_letters_that_keep_their_order_are_searched_for_both():
    assert not mirrored(nights_of(loads(TEXT.replace('order = "any"', 'order = "sent"')))[0])


@pytest.fixture
def eager():
    with patch.object(verdicts, "_WORTH_HELP", -1):
        yield


@pytest.mark.parametrize("design", [soak("solution"), "no second look"])
def test_helpers_give_the_same_verdict(design, eager):
    orders = FIRST.wrong.get(design, FIRST.solution)
    with patch.object(subprocess, "Popen", wraps=subprocess.Popen) as started:
        helped = FIRST.verdict(orders, SearchLimits(helpers=2))
    assert started.call_count == 2
    assert summary(helped) == summary(FIRST.verdict(orders))


@pytest.mark.parametrize("fault", [("_PROGRAM", "raise SystemExit"), ("sys.executable", "/no/such/python")])
def test_a_verdict_needs_no_helper_that_works(fault, eager):
    with patch(f"{_helpers.__name__}.{fault[0]}", fault[1]):
        assert FIRST.verdict(FIRST.wrong["no second look"], SearchLimits(helpers=2)).holds is False


def test_stopping_a_search_ends_its_helpers(eager):
    processes, start = [], subprocess.Popen

    def record(*arguments, **options):
        processes.append(start(*arguments, **options))
        return processes[-1]

    with patch.object(subprocess, "Popen", record):
        assert LAST.verdict(LAST.solution, SearchLimits(stop=lambda: bool(processes), helpers=2)).holds is None
    assert [each.poll() is not None for each in processes] == [True, True]
