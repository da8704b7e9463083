"""The causes of failed runs in rounds and of failed plans, checked against the journal or the map."""

import re
from functools import cache
from itertools import combinations
from random import Random

import pytest

from engine.util.grammar import number_word
from levels.game.moves import Dispatch, Draft
from tests.levels.stages import at_stage
from tests.soak import scaled, soak
from tests.tui.view.generals.exhibits.look import picture
from tests.tui.view.generals.exhibits.ring_causes_helpers import Recount, losses
from tui.view.game_board import board_of


def submitted(session, labels):
    for place, label in enumerate(labels):
        session.play(Draft(place, label))
    return board_of(session.play(Dispatch())).scene


def processes(model, text):
    return [
        p for word in re.findall(r"\w+", text) for p in range(model.machine.processes) if model.name(p) == word
    ]


# Gossip.


@cache
def started(stage):
    session = at_stage("buried-alive", stage)
    return session, session.step


def gossip(stage, captured):
    """The session after a run that captures the letters with these serial numbers."""
    session, first = started(stage)
    session.commit(first)
    while session.status == "playing":
        submitted(session, [c.options[c.subject.path[0] in captured].label for c in session.batch])
    return session


def check_gossip(session):
    run, scene = session.run, board_of(session).scene
    machine, days = run.model.machine, run.model.machine.rounds // run.model.machine.beats
    asked, answered = set(), set()
    for e in (e for e in run.journal if e.kind in ("sent", "delivered")):
        check = (e.round - 1) // machine.beats + 1, e.payload.asker, e.payload.about
        asked.add(check)
        if (e.kind, e.payload.kind, e.peer) == ("delivered", "ack", e.payload.asker):
            answered.add(check)
    began = {(p, q): day for day, p, q in sorted(asked - answered, reverse=True)}
    fatal = {pair for pair, day in began.items() if day + machine.patience <= days}
    if "denial" in scene.narration.cause:
        suspect, accuser = processes(run.model, scene.narration.cause)
        marked = [e for row in scene.content.worlds[0].messages if row.is_marked for e in row.letters]
        assert (accuser, suspect) in fatal
        assert marked
        assert all(f"{run.model.name(suspect)} cleared" in each.text for each in marked)
        assert all(each.column == accuser for each in marked)
    elif late := re.search(r"on day (\d), too late", scene.narration.cause):
        assert began[tuple(processes(run.model, scene.narration.cause))] == int(late[1])
        assert not fatal
    else:
        assert "nobody became a suspect" in scene.narration.cause
        assert not began


def test_the_denial_that_is_blamed_is_the_one_that_prevented_a_burial():
    # Anna has suspected Bruno since day 1. Dora hears the rumour a day later, too late to bury him.
    session = gossip(2, {1, 7, 20})
    assert board_of(session).scene.narration.cause.startswith("Bruno's denial reached Anna")
    check_gossip(session)


@pytest.mark.soak
@pytest.mark.parametrize("stage", [1, 2])
def test_a_failed_rumour_is_explained_by_its_suspicions(stage):
    random, causes = Random(stage), set()
    for _ in range(200):
        # A suspicion takes two captures, so most tries capture a check and a letter of its retry.
        check = random.randrange(1, 7) + random.choice((0, 0, 6))
        session = gossip(stage, {check, random.randrange(6, 14), *random.sample(range(8, 30), stage)})
        if session.status == "lost":
            check_gossip(session)
            causes.add(board_of(session).scene.narration.cause)
    assert any("denial" in cause for cause in causes)


# Crashes.


@pytest.mark.parametrize(
    ("level", "stage"),
    [("dominoes", 2), soak("dominoes", 1), soak("dominoes", 3), *(soak("dead-mans-order", n) for n in (1, 2))],
)
def test_survivors_agree_for_the_reason_given(level, stage):
    checked = 0
    for session in losses(level, stage, scaled(120)):
        run, cause = session.run, board_of(session).scene.narration.cause
        survivors = run.model.loyal(run.now)
        letters = [e for e in run.journal if e.kind == "delivered" and "retreat" in e.payload.orders]
        if told := re.match(r"In round (\d), (\w+) told (.*) of RETREAT, so every survivor knew", cause):
            informed = {e.peer for e in letters if e.round <= int(told[1])}
            (sender,), receivers = processes(run.model, told[2]), processes(run.model, told[3])
            assert {(int(told[1]), sender, p) for p in receivers} <= {
                (e.round, e.process, e.peer) for e in letters
            }
            assert all(p in informed or run.model.inputs[p] == "retreat" for p in survivors)
        else:
            assert cause.startswith("No survivor heard of RETREAT before deciding, so they all attack")
            assert {run.now.decisions[p] for p in survivors} == {"attack"}
        if "nobody acted before crashing" in cause:
            assert not any(run.now.decisions[p] for p in run.now.crashed)
        checked += 1
    assert checked


# Roads.


def reachable(roads, starts, without):
    found = set(starts) - set(without)
    for _ in roads:
        found |= {camp for road in roads if found & set(road) for camp in road} - set(without)
    return found


def have_separate_routes(roads, starts):
    """Menger's theorem: fewer camps than there are starts cannot cut any camp off from them, even without C."""
    camps = set(range(1, 7))
    for camp in camps:
        others = set(starts) - {camp}
        for cut in combinations(camps - {camp}, len(others) - 1):
            if camp not in reachable(roads, others, {0, *cut}):
                return False
    return True


ROADS = ((0, 2), (0, 5), (1, 3), (1, 4), (2, 5), (4, 6))
PLANS = [plan for size in range(6) for plan in combinations(ROADS, size)]


@pytest.mark.parametrize("plans", [[((0, 2), (0, 5), (1, 3), (4, 6)), ((0, 2),), ()], soak(PLANS)])
def test_a_failed_map_is_explained_by_its_own_routes(plans):
    session = at_stage("one-bridge-burns", 2)
    first, notes = session.step, 0
    for plan in plans:
        session.commit(first)
        scene = submitted(session, ["yes" if road in plan else "no" for road in ROADS])
        roads = [*plan, *((camp, (camp + 1) % 7) for camp in range(7))]
        neighbours = [sum(road) for road in roads if 0 in road]
        if session.status != "playing":
            assert any(have_separate_routes(roads, three) for three in combinations(neighbours, 3))
            continue
        assert ("no three of his neighbours have separate routes" in scene.narration.cause) == (
            len(neighbours) > 2
        )
        assert not any(have_separate_routes(roads, three) for three in combinations(neighbours, 3))
        for note in scene.exhibit.evidence[2]:
            start, end, *cut = (int(name[1:] or 0) for name in re.findall(r"\b(?:C|L\d)\b", note))
            assert f"L{end} counts" in scene.narration.cause
            assert end not in reachable(roads, {start}, cut)
            notes += 1
    assert notes


# Armies.


@pytest.mark.parametrize(
    ("level", "stage"), [("endless", 1), soak("seven-tents", 2), soak("whom-do-you-bribe", 1)]
)
def test_a_failed_army_is_explained_by_a_recount(level, stage):
    session = at_stage(level, stage)
    task, first, checked = session.playing.model, session.step, 0
    for _, picks in task.settings:
        session.commit(first)
        cause = submitted(session, task.setting(picks).labels).narration.cause
        if count := re.search(r"(L\d+) (?:still )?counts (?:a tie|(\w+) of (\w+) votes for (\w+))", cause):
            run = task.example(picks)
            (tent,), liars = processes(run.model, count[1]), processes(run.model, cause[: count.start()])
            votes = list(Recount(run, ()).votes(tent).values())
            order = (count[4] or "retreat").lower()
            said = [number_word(votes.count(order)), number_word(len(votes))]
            assert said == [count[2], count[3]] if count[2] else 2 * votes.count(order) == len(votes)
            assert f"and {order}s" in cause
            assert set(liars) == {entry.process for entry in run.journal if entry.kind == "altered"}
            checked += 1
    assert checked


# Others.


def test_a_retry_is_drawn_before_the_receipt_that_would_have_prevented_it():
    scene = submitted(at_stage("the-last-hand", 3), ["until a receipt comes"])
    drawn = picture(scene, height=18)
    assert scene.narration.cause.startswith("Anna stops waiting for an answer and sends “the news” again.")
    assert drawn.index("again: the news") < drawn.index("receipt: the news")


@pytest.mark.usefixtures("ring")
def test_a_genuine_sealed_order_is_not_labelled_a_lie():
    session = at_stage("shared-seals", 1)
    session.play(Dispatch())
    session.play(Dispatch())
    place = next(at for at, choice in enumerate(session.batch) if choice.subject.receiver == 3)
    for order, labelled in (("retreat", True), ("attack", False)):
        scene = board_of(session.play(Draft(place, order))).scene
        assert ("lie" in re.findall(r"\w+", picture(scene))) == labelled
    assert "Round 3 of 3" in picture(scene)
    messages = next(panel for panel in board_of(session.play(Dispatch())).panels if panel.id == "messages")
    assert [section.heading for section in messages.body.sections][:1] == ["True, but against the rules"]
