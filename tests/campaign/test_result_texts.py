"""What a result text says about the run is true of every run that shows it.

Texts that only restate the goal, ask a question or explain a theorem need no entry.
"""

import re
from collections.abc import Callable
from functools import cache
from typing import NamedTuple

import pytest

from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage
from tests.campaign.lines import End, ends
from tests.soak import soak

WON, LOST = True, False


class Claim(NamedTuple):
    """A phrase in the texts for one result of a stage, and what it means for a run."""

    level: str
    stage: int
    won: bool
    phrase: str
    holds: Callable[[End], object]


def why(pattern):
    return lambda end: re.search(pattern, end.why)


def plan(*settings):
    return lambda end: end.moves == settings


def events(end, kind):
    return [entry for entry in end.run.journal if entry.kind == kind]


def facts(end, process):
    return dict(end.run.model.machine.facts(process, end.run.now.states[process]))


def survivors(end):
    return end.run.model.loyal(end.run.now)


def decisions(end):
    return [end.run.now.decisions[p] for p in survivors(end)]


def same_decision(end):
    return len(set(decisions(end))) == 1


def retreated_and_crashed(end):
    now = end.run.now
    return "retreat" in [now.decisions[p] for p in now.crashed] and set(decisions(end)) == {"attack"}


def tipped_a_close_vote(end):
    attacks = sum(e.process == 0 and e.peer != 6 and e.payload.order == "attack" for e in events(end, "sent"))
    return attacks == 3 and len({e.payload.order for e in events(end, "sent") if e.process == 6}) == 2


def objected(end):
    dead = ["Anna", "Bruno", "Dora"].index(end.why.split()[3])
    incarnation, _ = end.run.now.states[dead].members[dead]
    return incarnation > 0


def unpaid(sender, receiver):
    return lambda end: any((e.process, e.peer) == (sender, receiver) for e in events(end, "unpaid"))


def shares(end):
    return sorted(facts(end, p)["among"] for p in (1, 2))


def dropped_only_reports(end):
    """Each road has one report to carry for every other lieutenant."""
    reports = [e for e in events(end, "sent") if (e.round, e.process, e.peer) == (3, 1, 2)]
    return len(reports) == len(end.run.now.states) - 3 == 5 and {e.round for e in events(end, "lost")} == {3}


CLAIMS = [
    Claim("one-last-letter", 1, WON, "Narses slept", why("Narses stays")),
    Claim("one-last-letter", 2, WON, "you held his receipt", why("Belisarius stays")),
    Claim("seven-tents", 1, WON, "Caesar made the vote close, and L6 tipped", tipped_a_close_vote),
    Claim("seven-tents", 2, WON, "Seven generals and two rounds", plan("7", "2")),
    Claim("three-all", 2, WON, "a seat from the majority", lambda end: end.moves[0] == "L3"),
    Claim("three-all", 3, WON, "tents that L6 would tip", lambda end: end.moves[0] in ("L2", "L5")),
    Claim("one-bridge-burns", 1, WON, "C has only two roads left", lambda end: end.moves[0] != "none"),
    Claim("dead-mans-order", 2, WON, "retreated and crashed. The survivors attacked", retreated_and_crashed),
    Claim("toss-a-coin", 1, WON, "one day in four", why("is 1/4")),
    Claim("toss-a-coin", 2, WON, "one time in four", why("is 1/4")),
    Claim("four-computers", 1, WON, "two against two", lambda end: decisions(end).count("attack") == 2),
    Claim("honest-for-profit", 1, WON, "abandon the hopeless ones", lambda end: "give up" in end.moves),
    Claim("endless", 1, WON, "seven honest lieutenants retreated", why("L1 to L7 retreat")),
    Claim("endless", 1, WON, "one more note to pass on, and the full roads dropped", dropped_only_reports),
    Claim("free", 1, WON, "The gold ran out", lambda end: events(end, "unpaid")),
    Claim("free", 2, WON, "the coin that L3 needed to warn L2", unpaid(3, 2)),
    Claim("the-receipt", 1, WON, "paid twice", why("carried out twice")),
    Claim("the-receipt", 2, WON, "The rider got nothing", why("never carried out")),
    Claim("the-receipt", 3, WON, "paid twice", why("carried out twice")),
    Claim("buried-alive", 2, WON, "The denial got lost", objected),
    Claim("the-last-hand", 3, WON, "Bruno's list", plan("until a receipt comes, numbered")),
    Claim("the-choir", 1, WON, "the other after", lambda end: shares(end) == ["2 members", "3 members"]),
    Claim("duelling-proposers", 1, WON, "No letter is lost", lambda end: not events(end, "captured")),
    Claim("echo-ready", 1, WON, "The other is still waiting", why("has delivered an order, and L. never does")),
    # These questions assume that the attack changed nothing, or that a certain trick was not used.
    Claim("the-fourth-general", 1, LOST, "votes can you change", same_decision),
    Claim("seven-tents", 1, LOST, "differently in two tents", same_decision),
    Claim("seven-tents", 3, LOST, "survive the check", same_decision),
    Claim("ask-them-twice", 1, LOST, "three votes", same_decision),
    Claim("free", 1, LOST, "if the gold runs out", same_decision),
    Claim("free", 2, LOST, "if the gold runs out", same_decision),
    Claim("all-the-kings", 1, LOST, "the last word", same_decision),
    Claim("all-the-kings", 2, LOST, "obey the king", same_decision),
    Claim("echo-ready", 1, LOST, "need from you", same_decision),
    Claim("echo-ready", 2, LOST, "still need you", same_decision),
]

NARROWED = {
    ("seven-tents", 1): {"silence": False},  # Silence counts as RETREAT.
    ("seven-tents", 3): {"most": 1},
    ("all-the-kings", 1): {"most": 3},
    ("all-the-kings", 2): {"most": 3},
    ("echo-ready", 2): {"most": 3},
}
QUICK = ("one-last-letter", "the-choir")


@cache
def all_ends(level, stage):
    return list(
        ends(PlayableStage(shipped().level(level).stages[stage - 1]), **NARROWED.get((level, stage), {}))
    )


def text_of(id, stage, won):
    level = shipped().level(id)
    own = level.stages[stage - 1]
    if not won:
        return (own.text and own.text.lost) or level.text.lost
    text = level.text if stage == len(level.stages) else own.text
    return f"{own.goal.done or ''} {(text and text.won) or ''}"


@pytest.mark.parametrize(
    "claim",
    [claim if claim.level in QUICK else soak(claim) for claim in CLAIMS],
    ids=lambda claim: f"{claim.level}-{claim.stage}-{'won' if claim.won else 'lost'}",
)
def test_a_text_is_true_of_every_run_that_shows_it(claim):
    runs = [end for end in all_ends(claim.level, claim.stage) if end.won == claim.won]
    assert runs
    assert [(end.moves, end.why) for end in runs if not claim.holds(end)] == []


def test_every_claim_quotes_its_level():
    assert [claim[:4] for claim in CLAIMS if claim.phrase not in text_of(*claim[:3])] == []


def test_a_stage_that_is_won_by_a_claim_has_a_headline_of_its_own():
    """Otherwise it would end under the lesson of its last case."""
    goals = [(level.id, stage.goal) for level in shipped().levels for stage in level.stages]
    assert [id for id, goal in goals if goal.expect == "impossible" and not goal.done] == []


def test_a_split_with_too_many_lies_is_not_called_agreement():
    playing = PlayableStage(shipped().level("twenty-five-notes").stages[0])
    run = playing.begin()
    while batch := playing.batch(run):
        to_l1 = {place: "retreat" for place, choice in enumerate(batch) if choice.subject.receiver == 1}
        run = playing.dispatch(run, to_l1)
    judged = playing.judge(run)
    assert not judged.reached
    assert judged.why.startswith("L2 attacks, L1 retreats")
