"""`the-voting-urn` leads to OM(1), which no lone traitor can beat."""

from itertools import product

import pytest

from engine.language.setup import HandlerId, Handlers, Line
from levels.cards.certify import problems_of
from levels.cards.explain.diagnosis import diagnose, explain
from levels.cards.explain.victory import victory_runs
from levels.cards.outcome_table import Toggle, tally
from levels.cards.task import CLAIM, StandingOrders
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.load import loads
from levels.format.orders.stages import nights_of

pytestmark = pytest.mark.slow

SOURCE = shipped().source("the-voting-urn").read_text("utf-8")
FOUR, TERTIUS, CAESAR, WORLDS = nights_of(shipped().level("the-voting-urn"))
LETTERS = ("ATTACK", "RETREAT", "silence")


def changed(night, **blocks):
    """The solution with other lines, each a card and perhaps the index of its setting, as in "late:1"."""

    def line(word):
        card, _, setting = word.partition(":")
        return Line(card, int(setting or 0))

    return night.solution | {
        HandlerId("lieutenant", event): tuple(map(line, words.split())) for event, words in blocks.items()
    }


def letters_to(name, trace):
    world = trace.world
    arrivals = (world.reaction(state, move) for state, move in zip(trace.states, trace.moves, strict=False))
    return [
        each.envelope
        for each in arrivals
        if each and each.envelope and world.machine.names[each.process] == name
    ]


def rows(night, trace, steps=None):
    table = tally(night, trace, steps).table
    return {label: [e.marks[0].text if e.marks else e.says for e in cells] for label, cells in table.rows}


def with_letters(task, letters):
    now = task.initial()
    for box, letter in enumerate(letters):
        for _ in range(LETTERS.index(letter)):
            toggle = Toggle(tally(task.night, now.trace).table.boxes[box].switch.envelope)
            now, _ = task.advance(now, task.actions(now).index(toggle))
    assert tuple(each.text for each in tally(task.night, now.trace).table.boxes) == letters
    return now


def test_every_lieutenant_takes_the_majority_of_caesars_orders_with_silence_as_retreat():
    task = StandingOrders(CAESAR, FOUR.solution)
    for letters in product(LETTERS, repeat=3):
        shown, ayes = rows(CAESAR, with_letters(task, letters).trace), letters.count("ATTACK")
        votes = ["missing" if each == "silence" else each for each in letters]
        assert shown["Caesar's"] == votes
        for at, voter in enumerate(("Geta's", "Numa's", "Otho's")):
            assert shown[voter] == ["" if column == at else votes[at] for column in range(3)]
        assert shown["At dawn"] == ["ATTACK" if ayes > 1 else "RETREAT"] * 3


def test_only_two_silences_frame_secundus_and_every_other_try_is_told_why_not():
    task = StandingOrders(CAESAR, FOUR.solution)
    for letters in product(LETTERS, repeat=3):
        trace = with_letters(task, letters).trace
        assert bool(trace.failure) == (letters == ("silence", "ATTACK", "silence"))
        why = "no case" if letters[1] != "ATTACK" else "statue" if letters.count("ATTACK") > 1 else "trial"
        assert trace.failure or why in explain(CAESAR, trace).cause, letters


def test_the_claim_needs_a_betrayal_that_was_sent():
    task = StandingOrders(TERTIUS, FOUR.solution)
    for letters in product(LETTERS, repeat=2):
        now = with_letters(task, letters)
        assert CLAIM not in task.actions(now)
        now, _ = task.advance(now, 0)
        is_betrayal = letters != ("ATTACK", "ATTACK")
        assert now.phase == "attacking"
        assert (CLAIM in task.actions(now)) == ("2 votes to 1" in task.answer(now)) == is_betrayal


def test_the_win_shows_the_notes_that_convince_geta():
    [run] = victory_runs(FOUR, FOUR.solution, None)
    primus = {label: cells[0] for label, cells in rows(FOUR, run).items()}
    votes = [primus[each] for each in ("ORDER from Caesar", "NOTE from Numa", "NOTE from Otho")]
    assert [each.split()[0] for each in votes] == ["RETREAT", "ATTACK", "ATTACK"]
    assert [primus[each] for each in ("Caesar's", "Numa's", "Otho's")] == ["RETREAT", "ATTACK", "ATTACK"]
    assert {cells[0] for cells in rows(FOUR, run, 0).values()} == {""}


def test_only_the_majority_of_all_notes_wins_and_every_other_design_has_a_diagnosis():
    for design in product(("", "drop", "tell", "drop tell"), ("", "drop", "differs drop"), range(4)):
        orders = changed(FOUR, ORDER=design[0], NOTE=design[1], dawn=f"decide:{design[2]}")
        verdict = FOUR.verdict(orders)
        assert verdict.holds == (design == ("drop tell", "drop", 3))
        assert verdict.holds or diagnose(FOUR, verdict.attack).assumption, design


def test_the_three_worlds_look_alike_to_the_lieutenants():
    first, second, third = victory_runs(WORLDS, WORLDS.solution, None)
    assert letters_to("Primus", first) == letters_to("Primus", second)
    assert letters_to("Secundus", second) == letters_to("Secundus", third)


def test_check_rejects_a_claim_where_an_attack_works():
    two = SOURCE.replace(
        'traitors = 1, suspects = ["Tertius"]', 'traitors = 2, suspects = ["Tertius", "Primus"]'
    )
    [problem] = problems_of(nights_of(loads(two))[1], Handlers())
    assert problem.path == ("night", 1, "claim")


def test_a_table_has_all_three_sections_or_none():
    with pytest.raises(LevelErrors, match="Messages, Votes and Outcome"):
        loads(SOURCE.replace('section = "Votes"', ""))
