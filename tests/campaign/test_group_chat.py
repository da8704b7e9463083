"""The group chat accepts the usual ordering protocols, and names the cause of the usual mistakes."""

import re
from importlib.resources import files
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.language.setup import HandlerId, Line
from levels.cards.explain.diagnosis import diagnose, steps_of
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import tricks
from levels.format.io.toml_source import source_of
from tests.levels.cards.examples import nights_in, random_orders
from tests.soak import exhaustive

FILE = files("levels") / "archive/retired/group-chat.toml"
HORSE, BRIDGE, REPLY, PIANO, HAT, BUCKET = nights_in(source_of(FILE.read_bytes(), FILE.name))


@pytest.mark.parametrize(
    ("night", "design", "cause"),
    [
        (HORSE, "drop early letters", "threw it away"),
        (HORSE, "empty the tray", "A3 was in the tray, still waiting for A2"),
        (HORSE, "wait for the first", "A3 arrived before A2"),
        (HORSE, "if instead of while", "still lying in the tray"),
        (REPLY, "in reply to", "read A2, A1, but his answer cites only A1"),
        (REPLY, "the two newest", "but his answer cites only"),
        (PIANO, "send them in order", "had not been told"),
        (REPLY, "a single number", "before D1"),
        (REPLY, "the whole history", "A1, A2, D1"),
        (REPLY, "nobody waits for citations", "read B1 anyway"),
        (REPLY, "answer first", "The pigeon left first"),
        (PIANO, "a unique ID", "like no other letter"),
        (BUCKET, "repeat the last letter", "proudly repeated #2"),
        (PIANO, "a clock", "cannot tell"),
        (PIANO, "a count for each writer", "Both letters are stamped #1"),
        (PIANO, "read my own at once", "read their own"),
        (PIANO, "write to everybody", "had no say"),
        (PIANO, "skip the writer", "nobody sent it back to Anna"),
        (BUCKET, "let urgent letters through", "jumped the queue"),
        (BUCKET, "skip the gap", "Nobody told Anna"),
        (BUCKET, "ask once", "was lost too"),
        (BUCKET, "a new number", "came as #3"),
        (BUCKET, "two numbers", "under another number"),
    ],
    ids=lambda value: value if isinstance(value, str) else value.title,
)
def test_a_mistake_is_told_its_cause(night, design, cause):
    assert cause in diagnose(night, night.verdict(night.wrong[design]).attack).cause


def test_the_third_night_leaves_only_the_slate_to_invent():
    opening = REPLY.opening(HORSE.solution)
    assert [block for block in REPLY.open if opening[block] != REPLY.solution[block]] == [
        HandlerId("replier", "MSG")
    ]


def test_letters_that_cross_split_the_movers_with_nothing_left_on_the_road():
    attack = PIANO.verdict(PIANO.opening(REPLY.solution)).attack
    assert (attack.failure.goal, attack.states[-1].in_flight) == ("split", ())


@pytest.mark.parametrize("night", [HORSE, REPLY, PIANO, BUCKET], ids=lambda night: night.title)
def test_a_win_shows_the_tray_filling_and_draining(night):
    run, *_ = victory_runs(night, night.solution, None)
    waiting = [sum(len(each.fields["tray"]) for each in run.world.view(s)["readers"]) for s in run.states]
    assert max(waiting) > 0 == waiting[-1]


@pytest.mark.parametrize("night", [BRIDGE, HAT], ids=["bridge", "hat"])
def test_no_single_trick_wins_an_attack(night):
    attack = night.verdict(night.solution).attack
    calm = play(attack.world)
    assert not calm.failure
    assert not any(each.applied_to(calm).failure for each in tricks(calm))


def test_the_bridge_burns_although_each_writer_is_read_in_order():
    attack = BRIDGE.verdict(BRIDGE.solution).attack
    assert attack.world.view(attack.states[-1])["Guard"].fields["log"] == ("No!", "Burn?", "Yes!")


def test_the_fire_waits_for_small_talk():
    attack = HAT.verdict(HAT.solution).attack
    bruno = attack.world.view(attack.states[-1])["Bruno"].fields
    assert (bruno["log"], bruno["tray"]) == ((), {("#2", "FIRE!", frozenset({"#1"}))})


def test_the_win_of_the_third_night_shows_a_vector():
    [run] = victory_runs(REPLY, REPLY.solution, None)
    assert run.world.view(run.states[-1])["Bruno"].fields["cited"] == ("A2", "D1")


def cause_of(night, **blocks):
    lines = {HandlerId(*name.split("_")): tuple(Line(*each) for each in own) for name, own in blocks.items()}
    return diagnose(night, night.verdict(night.solution | lines).attack).text


def test_a_letter_that_came_is_not_said_to_be_missing():
    reader = [each for each in BUCKET.solution[HandlerId("reader", "MSG")] if each.card != "drain"]
    told = cause_of(BUCKET, reader_MSG=reader, crier_ASK=[("repeat", 0)])
    assert "nothing left to wait for" in told


def claims(trace):
    """Patterns in the diagnoses, each with a check of its groups against the run."""
    steps = [step.fields for step in steps_of(trace)]
    readers = [each.fields for each in trace.world.view(trace.states[-1])["readers"]]

    def came(name, field):
        name = name.replace("the guard", "Guard")
        return [s[field] for s in steps if s["who"] == name and s["event"] == "MSG" and not s["captured"]]

    def in_tray(text):
        return [e[2] - r["seen"] for r in readers for e in r["tray"] if e[1] == text and text not in r["log"]]

    return {
        r"(..) arrived before (..), and (.+) read": lambda early, late, name: (
            late not in (tags := came(name, "tag"))[: tags.index(early)]
        ),
        r"“(.+)” did arrive, and (the guard|\w+)": lambda text, name: text in came(name, "text"),
        r"“(.+)” reached .* to (\w+)": lambda text, name: text not in came(name, "text"),
        r"“(.+)” has nothing left": lambda text: set() in in_tray(text),
        r"“(.+)” lies in the tray": lambda text: any(in_tray(text)),
        r"“(.+)” is stamped": lambda text: any(in_tray(text)),
        r"lost #1, .* and (\w+) is still": lambda name: "#1" not in came(name, "tag"),
        r"#1 never reached (\w+)": lambda name: "#1" not in came(name, "tag"),
        r"(?:B1 cites|read it before) (..)": lambda tag: tag not in readers[0]["seen"],
    }


@pytest.mark.soak
@pytest.mark.parametrize("count", [25, exhaustive("group-chat", 200)])
@pytest.mark.parametrize("night", [HORSE, REPLY, PIANO, BUCKET], ids=lambda night: night.title)
def test_the_diagnoses_of_random_orders_are_true(night, count):
    rng = Random(count)
    for orders in dict.fromkeys(random_orders(night, rng) for _ in range(count)):
        if attack := night.verdict(orders).attack:
            cause = diagnose(night, attack).cause
            for pattern, is_true in claims(attack).items():
                assert not (found := re.search(pattern, cause)) or is_true(*found.groups()), (cause, orders)


def test_letters_that_arrive_in_order_are_not_said_to_overtake():
    reader = [("wait", 1), ("hold", 0), ("read", 0), ("drain", 0)]
    assert "arrived before" not in cause_of(HORSE, reader_MSG=reader)


def test_the_last_win_shows_the_house_saved():
    [run] = victory_runs(BUCKET, BUCKET.solution, None)
    assert "FIRE!" in run.world.view(run.states[-1])["Bruno"].fields["log"]
