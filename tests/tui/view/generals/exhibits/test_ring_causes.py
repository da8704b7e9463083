"""The ring's causes of failure, checked against a recount from the journal of seeded random runs."""

import re

import pytest

from levels.game.moves import Dispatch, Draft
from tests.levels.stages import at_stage
from tests.soak import scaled, soak
from tests.tui.view.generals.exhibits.ring_causes_helpers import Recount, losses
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import plain
from tui.view.game_board import board_of

NUMBERS = ["none", "one", "two", "three", "four", "five", "six", "seven"]
SCORE = rf"({'|'.join(NUMBERS)}) to ({'|'.join(NUMBERS)})"

pytestmark = pytest.mark.usefixtures("ring")


def is_score(cause, votes, winner):
    """Whether the cause gives the score of these votes, or calls them a tie."""
    won = list(votes.values()).count(winner)
    if score := re.search(SCORE, cause):
        return [NUMBERS.index(word) for word in score.groups()] == [won, len(votes) - won]
    return "a tie means RETREAT" in cause and 2 * won == len(votes) and winner == "retreat"


def check_votes(cause, run, tent):
    order, votes = run.decisions[tent], run.votes(tent)
    if found := re.match(r"(\w+) compares your (?:note|report about (\w+)).*: .*(ATTACK|RETREAT)", cause):
        (about,) = run.named(found[2]) if found[2] else run.seats[-1:]
        assert run.named(found[1]) == {tent}
        assert is_score(cause, run.votes(tent, (0, about)), found[3].lower())
    elif found := re.match(r"The split is (\w+) against (\w+): only (.*) counted", cause):
        few = {p for p in run.loyal if run.decisions[p] != order}
        assert run.named(found[3]) == few
        assert [NUMBERS.index(found[1]), NUMBERS.index(found[2])] == [len(run.loyal) - len(few), len(few)]
    elif "in every loyal tent" in cause:
        assert order.upper() in cause
        assert all(is_score(cause, run.votes(p), order) for p in run.loyal)
    else:
        start, reason = cause.split(": ")
        assert f"{run.model.name(tent)} {order}s" in start
        assert {run.decisions[p] for p in run.loyal} == {order}
        assert is_score(reason, votes, order)
        winners, _, losers = reason.replace(" beat ", " outvote ").partition(" outvote ")
        if losers and "the late letter" not in losers:
            assert run.named(losers) == {p for p in votes if votes[p] != order}
        if losers and "the votes for" not in winners:
            assert run.named(winners) == {p for p in votes if votes[p] == order}


def check_seals(cause, run, tent):
    holdings = re.findall(r"(\w+) holds (?:only (\w+)|(both)|no order)", cause)
    assert holdings
    for name, only, both in holdings:
        held = {"attack", "retreat"} if both else {only.lower()} - {""}
        assert all(run.orders(p) == held for p in run.named(name) or run.loyal)
    assert cause.endswith(f"{run.decisions[tent]}s.")
    if cause.startswith("No different order"):
        assert {e.payload.order for e in run.on_time if e.peer in run.loyal} == {run.model.inputs[0]}
    if found := re.search(r"(\w+) forwards (\w+) to (\w+)", cause):
        assert run.named(found[3]) == {tent}
        senders = {e.process for e in run.on_time if e.peer == tent and e.payload.order == found[2].lower()}
        assert run.named(found[1]) <= senders & set(run.loyal)


def check_kings(cause, run, tent):
    order, king = run.decisions[tent], 1
    support = {p: len(run.backing(p, order, "holds", 3)) for p in run.loyal if p != king}
    told = next((e.payload.order for e in run.sent if e.round == 4 and e.peer == tent), "retreat")
    if found := re.search(r"ignores you: he counted (\w+) votes", cause):
        assert (NUMBERS.index(found[1]), told != order) == (support[tent], True)
    elif "obeys you" in cause:
        assert (support[tent] < 4, told) == (True, order)
    elif "is loyal" in cause:
        assert tent == king in run.loyal
        assert {e.payload.order for e in run.sent if e.round == 4} == {order}
    else:
        assert re.search("all count (the same|enough) votes", cause)
        assert min(support.values()) >= 4


def check_broadcast(cause, run, tent):
    if found := re.match(r"Nobody (acts|gets ready): that takes three .* (?:more than (\w+)|any)\.", cause):
        kind = "ready" if found[1] == "acts" else "echo"
        counts = {p: max(len(run.backing(p, o, kind)) for o in ("attack", "retreat")) for p in run.loyal}
        assert counts[tent] == max(counts.values()) == NUMBERS.index(found[2] or "none") < 3
    else:
        ready = run.backing(tent, run.decisions[tent], "ready")
        assert len(ready) >= 3
        assert "everyone hears" in cause or run.named(cause) == ready


def check_computers(cause, run, tent):
    attacks = {e.peer for e in run.sent if e.process == 0 and e.payload.order == "attack"}
    told = {p: p in attacks for p in run.loyal}
    if "vote out" in cause:
        assert run.named(cause.split("vote out")[1]) == {tent} == {p for p in told if told[p] == told[tent]}
        assert "three to one" in cause
    else:
        assert set(told.values()) == {"ATTACK" in cause}


def check_vectors(cause, run, tent):
    others = {0, 1, 2} - {tent}
    reports = {p: [*run.votes(tent, (p,)).values()] for p in others}
    assert f"{run.decisions[tent]} together" in cause
    if "conflicting" in cause:
        (voter,) = run.named(cause.split("reports on")[1].replace("your", "you"))
        assert sorted(reports[voter]) == ["attack", "retreat"]
    else:
        assert all(len(set(each)) == 1 for each in reports.values())
        votes = [run.model.inputs[tent], *(each[0] for each in reports.values())]
        won = votes.count(run.decisions[tent])
        assert f"{NUMBERS[won]} to {NUMBERS[3 - won]}" in cause


@pytest.mark.parametrize(
    ("level", "stage", "check"),
    [
        ("the-three-tents", 3, check_vectors),
        ("the-fourth-general", 1, check_votes),
        ("seven-tents", 1, check_votes),
        ("ask-them-twice", 1, check_votes),
        ("shared-seals", 1, check_seals),
        ("all-the-kings", 1, check_kings),
        ("echo-ready", 1, check_broadcast),
        ("four-computers", 1, check_computers),
        soak("the-three-tents", 2, check_vectors),
        soak("retreat-to-be-safe", 1, check_votes),
        soak("seven-tents", 3, check_votes),
        soak("another-round", 1, check_votes),
        soak("three-all", 1, check_votes),
        soak("three-all", 2, check_votes),
        soak("twenty-five-notes", 1, check_votes),
        soak("instant", 1, check_votes),
        soak("secure", 1, check_seals),
        soak("broken-wax", 2, check_seals),
        soak("shared-seals", 2, check_seals),
        soak("the-stolen-seal", 1, check_seals),
        soak("free", 2, check_seals),
        soak("all-the-kings", 2, check_kings),
        soak("echo-ready", 2, check_broadcast),
    ],
)
def test_a_cause_agrees_with_a_recount(level, stage, check):
    checked = 0
    for session in losses(level, stage, scaled(60)):
        scene = board_of(session).scene
        # A split that took too many lies is explained by the goal.
        if "may be spent" not in scene.narration.cause:
            (tent,) = (p for p, each in enumerate(scene.exhibit.tents) if each.marked)
            check(scene.narration.cause, Recount(session.run, scene.exhibit.mine), tent)
            checked += 1
    assert checked


def tents_after(stage, *rounds):
    """The board of `the-three-tents` after these picks, as text, and its cause."""
    session = at_stage("the-three-tents", stage)
    for picks in rounds:
        for place, label in enumerate(picks.split()):
            session.play(Draft(place, label))
        session.play(Dispatch())
    scene = board_of(session).scene
    return "\n".join(map(plain, scene.draw(RenderContext(80, 17)).lines)), scene.narration.cause


def test_a_vote_that_was_never_sent_is_shown_as_silence():
    waiting, _ = tents_after(3, "silence attack")
    assert "silence counts as RETREAT" in waiting
    assert "L1 passes on RETREAT" in waiting
    text, cause = tents_after(3, "silence attack", "")
    assert "RETREAT from you (silent)" in text
    assert "Silence counts as RETREAT." in cause
    assert "you (silent)" in tents_after(2, "L3", "silence retreat")[0]
    assert "ilen" not in "".join(tents_after(3, "retreat attack", ""))
